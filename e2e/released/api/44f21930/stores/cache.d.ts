import { type DocumentWork } from "./work.js";
export interface Opener<T> {
    /**
     * @param replace continues with another value
     * @param wanted whether a component has asked for the document
     */
    open(replace: (next: T) => void, wanted: boolean): Promise<T>;
    work(value: T): DocumentWork;
}
export type State<T> = {
    readonly opening: Promise<void>;
} | {
    readonly value: T;
} | {
    readonly error: unknown;
};
/** A document that a component wants. */
export interface Wanted {
    readonly state: State<unknown>;
    /** Undefined until it is open. */
    readonly work: DocumentWork | undefined;
    retry(): void;
}
/** Returns the documents that components show or wait for, the latest last. Listeners of `watchPage` learn of changes. */
export declare const wantedDocuments: () => Wanted[];
export declare const isTemporary: (error: unknown) => boolean;
/** What an entry needs of its cache. */
interface Owner {
    /** @param work that of a closed document whose edits wait in its store for the next login */
    remove(work?: DocumentWork): void;
    connected(): void;
}
/** A document that is shared by all components that use it. It is closed after the last one, when its work is saved or dismissed. */
declare class Entry<T> implements Wanted {
    #private;
    state: State<T>;
    constructor(opener: Opener<T>, owner: Owner, left: boolean);
    get work(): DocumentWork | undefined;
    /** Whether it has closed since its last component has left, so that the next one needs another entry. */
    get ended(): boolean;
    /** Opens the document again if that has failed, or if an error has closed it. A failure stays until there is a result. */
    readonly retry: () => void;
    /** Returns the value, or suspends, or throws the failure. */
    read(): T;
    retain(render: () => void): () => void;
    close(): Promise<void>;
}
/** The open documents of one user, by key. */
export declare class Cache<T> {
    #private;
    state(key: string): State<T> | undefined;
    /** @param left whether no component is going to use it */
    entry(key: string, opener: Opener<T>, left?: boolean): Entry<T>;
    retry(key: string): void;
    /** Keeps a document open until the returned function is called. */
    retain(key: string, render: () => void): () => void;
}
export {};
