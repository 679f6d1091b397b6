/** What the cache needs of a container or a session. */
export interface Connection {
    readonly dirty: boolean;
    synced(): Promise<void>;
    close(): Promise<void>;
}
export interface Opener<T> {
    /** @param replace continues with another value */
    open(replace: (next: T) => void): Promise<T>;
    connection(value: T): Connection;
    isClosed(value: T): boolean;
}
export type State<T> = {
    readonly opening: Promise<void>;
} | {
    readonly value: T;
} | {
    readonly error: unknown;
};
/** A document that is shared by all components that use it, and closed after the last one. */
declare class Entry<T> {
    #private;
    state: State<T>;
    constructor(opener: Opener<T>, remove: () => void);
    /** Returns the value, or suspends, or throws the failure. */
    read(): T;
    retain(render: () => void): () => void;
}
/** Open documents by key. */
export declare class Cache<T> {
    #private;
    state(key: string): State<T> | undefined;
    entry(key: string, opener: Opener<T>): Entry<T>;
    /** Keeps a document open until the returned function is called. */
    retain(key: string, render: () => void): () => void;
}
export {};
