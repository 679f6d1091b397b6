export type Unsubscribe = () => void;

/** A value that changes, for a user interface. It needs no closing once its listeners are removed. */
export interface Store<T> {
    /** Reads the value. The result is the same object as before unless its contents differ. */
    get(): T;
    /**
     * Adds a listener that is called when the value may have changed. Call {@link get} after subscribing, not before.
     *
     * @returns a function that removes the listener
     */
    subscribe(listener: () => void): () => void;
}

/** Combines subscriptions. */
export function all(...subscriptions: (Unsubscribe | undefined)[]): Unsubscribe {
    return () => subscriptions.forEach((unsubscribe) => unsubscribe?.());
}

/** Adds a listener to a set until the returned function is called. */
export function addListener<T>(listeners: Set<T>, listener: T): Unsubscribe {
    listeners.add(listener);
    return () => void listeners.delete(listener);
}

/** Compares plain arrays and objects by their contents, and everything else, such as nodes, by identity. */
export function same(one: unknown, other: unknown): boolean {
    if (Object.is(one, other)) {
        return true;
    }
    if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) {
        return false;
    }
    const prototype: unknown = Object.getPrototypeOf(one);
    if (
        prototype !== Object.getPrototypeOf(other) ||
        (prototype !== Array.prototype && prototype !== Object.prototype)
    ) {
        return false;
    }
    const entries = Object.entries(one);
    return (
        entries.length === Object.keys(other).length &&
        entries.every(([key, value]) => Object.hasOwn(other, key) && same(value, Reflect.get(other, key)))
    );
}

/** Returns a function that passes a value on, or else the previous one if both are equal. */
export function keepingEqual<T>(): (value: T, equal: (one: T, other: T) => boolean) => T {
    let last: { value: T } | undefined;
    return (value, equal) => (last = last && equal(last.value, value) ? last : { value }).value;
}

/** Returns the store of a function that reads mutable objects. */
export function storeOf<T>(
    subscribe: Store<T>["subscribe"],
    read: () => T,
    equal: (one: T, other: T) => boolean = same,
): Store<T> {
    const keep = keepingEqual<T>();
    return { get: () => keep(read(), equal), subscribe };
}
