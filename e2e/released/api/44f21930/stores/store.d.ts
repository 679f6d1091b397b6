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
export declare function all(...subscriptions: (Unsubscribe | undefined)[]): Unsubscribe;
/** Compares plain arrays and objects by their contents, and everything else, such as nodes, by identity. */
export declare function same(one: unknown, other: unknown): boolean;
/** Returns a function that passes a value on, or else the previous one if both are equal. */
export declare function keepingEqual<T>(): (value: T, equal: (one: T, other: T) => boolean) => T;
/** Returns the store of a function that reads mutable objects. */
export declare function storeOf<T>(subscribe: Store<T>["subscribe"], read: () => T, equal?: (one: T, other: T) => boolean): Store<T>;
