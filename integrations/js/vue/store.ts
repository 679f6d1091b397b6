import {
    computed,
    hasInjectionContext,
    inject,
    shallowRef,
    ssrContextKey,
    toValue,
    triggerRef,
    watch,
    type ComputedRef,
    type MaybeRefOrGetter,
} from "vue";
import type { Store } from "../stores/store.js";

/** Adds `undefined` to a result if its source can be undefined. */
export type Missing<S> = S extends undefined | null ? undefined : never;

/** Starts something for each value of a getter, and ends it before the next one and with the scope. A server starts nothing. */
export function useSubscription<S>(source: () => S, start: (source: NonNullable<S>) => () => void): void {
    // A server never ends the scope of a component.
    if (!(hasInjectionContext() && inject(ssrContextKey, null))) {
        watch(source, (value, _, onCleanup) => value != null && onCleanup(start(value)), {
            immediate: true,
            flush: "sync",
        });
    }
}

/** Follows the store for the present source. */
export function useStore<S, T>(
    source: MaybeRefOrGetter<S>,
    storeFor: (source: NonNullable<S>) => Store<T>,
): ComputedRef<T | Missing<S>> {
    // A getter that returns the same source again keeps its store.
    const current = computed(() => toValue(source));
    const store = computed(() => (current.value == null ? undefined : storeFor(current.value)));
    const changes = shallowRef(false);
    useSubscription(
        () => store.value,
        (each) => {
            const unsubscribe = each.subscribe(() => triggerRef(changes));
            triggerRef(changes);
            return unsubscribe;
        },
    );
    return computed(() => {
        void changes.value;
        return store.value?.get() as T | Missing<S>;
    });
}
