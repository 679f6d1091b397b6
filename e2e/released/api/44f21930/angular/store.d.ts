import { type Signal } from "@angular/core";
import type { Store } from "../stores/store.js";
/** A value, or a signal or another function that returns it. */
export type MaybeSignal<T> = T | (() => T);
/** Adds `undefined` to a result if its source can be undefined. */
export type Missing<S> = S extends undefined | null ? undefined : never;
/** Returns a signal that changes only when the source returns another object. */
export declare function toSignal<T>(source: MaybeSignal<T>): Signal<T>;
/** Starts something for each value of a signal, and ends it before the next one and with the injector. A server starts nothing. */
export declare function injectSubscription<S>(source: Signal<S>, start: (source: NonNullable<S>) => () => void): void;
/** Follows the store for the present source. The source is first read after the constructor, so it can be a required input. */
export declare function injectStore<S, T>(source: MaybeSignal<S>, storeFor: (source: NonNullable<S>) => Store<T>): Signal<T | Missing<S>>;
