import { type ComputedRef, type MaybeRefOrGetter } from "vue";
import type { Store } from "../stores/store.js";
/** Adds `undefined` to a result if its source can be undefined. */
export type Missing<S> = S extends undefined | null ? undefined : never;
/** Starts something for each value of a getter, and ends it before the next one and with the scope. A server starts nothing. */
export declare function useSubscription<S>(source: () => S, start: (source: NonNullable<S>) => () => void): void;
/** Follows the store for the present source. */
export declare function useStore<S, T>(source: MaybeRefOrGetter<S>, storeFor: (source: NonNullable<S>) => Store<T>): ComputedRef<T | Missing<S>>;
