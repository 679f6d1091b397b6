import { computed, effect, inject, NgZone, PLATFORM_ID, signal, untracked, type Signal } from "@angular/core";
import type { Store } from "../stores/store.js";

/** A value, or a signal or another function that returns it. */
export type MaybeSignal<T> = T | (() => T);

/** Adds `undefined` to a result if its source can be undefined. */
export type Missing<S> = S extends undefined | null ? undefined : never;

/** Returns a signal that changes only when the source returns another object. */
export function toSignal<T>(source: MaybeSignal<T>): Signal<T> {
    return computed(() => (typeof source === "function" ? (source as () => T)() : source));
}

/**
 * Returns a function that runs tasks outside Angular's zone. With Zone.js, the timers of a document would keep the application from
 * becoming stable, and each of its messages would have all components checked. Signals need no zone.
 */
export function injectOutside(): <T>(task: () => T) => T {
    const zone = inject(NgZone, { optional: true });
    return (task) => (zone ? zone.runOutsideAngular(task) : task());
}

/** Starts something for each value of a signal, and ends it before the next one and with the injector. A server starts nothing. */
export function injectSubscription<S>(source: Signal<S>, start: (source: NonNullable<S>) => () => void): void {
    // A server would keep a connection for each request, and could share a document between users.
    if (inject(PLATFORM_ID, { optional: true }) !== "server") {
        const outside = injectOutside();
        effect((onCleanup) => {
            const value = source();
            if (value != null) {
                const end = outside(() => untracked(() => start(value)));
                onCleanup(() => outside(end));
            }
        });
    }
}

/** Follows the store for the present source. The source is first read after the constructor, so it can be a required input. */
export function injectStore<S, T>(
    source: MaybeSignal<S>,
    storeFor: (source: NonNullable<S>) => Store<T>,
): Signal<T | Missing<S>> {
    const current = toSignal(source);
    const outside = injectOutside();
    const store = computed(() => {
        const value = current();
        return value == null ? undefined : outside(() => storeFor(value));
    });
    const changes = signal(0);
    const changed = () => untracked(() => changes.update((count) => count + 1));
    injectSubscription(store, (each) => {
        const unsubscribe = each.subscribe(changed);
        changed();
        return unsubscribe;
    });
    return computed(() => {
        changes();
        return store()?.get() as T | Missing<S>;
    });
}
