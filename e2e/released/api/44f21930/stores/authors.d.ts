import type { Unsubscribe } from "./store.js";
/** What is known of the user of a document. */
export interface Author {
    readonly userId?: unknown;
    /** The client of a service document. */
    readonly client?: object | undefined;
    readonly tokenProvider?: object | undefined;
    readonly closed?: boolean;
}
/** Returns whether some work belongs to the user of a document, by default of any that the page shows or has shown last. */
export declare function belongsTo(work: Author, viewer?: Author): boolean;
/** Counts an author as the user of the page until the returned function is called. */
export declare function addViewer(author: Author): Unsubscribe;
/** Notes that the page has begun to use a client, whose user may be another one. */
export declare function expectViewer(author: Author): void;
