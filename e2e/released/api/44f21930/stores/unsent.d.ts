import type { ThalwegClient } from "../thalweg.js";
/** A document whose store has work that the service lacks. */
export interface UnsentDocument {
    /** `doc` for a service document; otherwise `text`, `tables`, `list`, `signed-text` or `signed-tables`. */
    readonly kind: string;
    readonly tenant: string;
    /** The id of a service document, or the name of a local-first one. */
    readonly id: string;
    /** Whether it has returned work or unfinished values of a form, which the user sees when the document is opened. */
    readonly returned: boolean;
    /** Why {@link sendUnsent} could not send it, if there was an error. */
    readonly error?: unknown;
}
export interface UnsentOptions {
    /** By default, the store of the client. */
    readonly store?: string | undefined;
}
/**
 * Lists the documents of a browser's store that have unsent edits, returned work or an edited draft, without opening them and
 * without a network. These are the documents because of which `clearStore` fails.
 */
export declare function unsentDocuments(client: ThalwegClient, options?: UnsentOptions): Promise<UnsentDocument[]>;
/**
 * Sends the unsent edits of all documents in a browser's store. Nothing is deleted: what the service rejects becomes returned
 * work. It waits for the documents that this page has open. Other pages send their own edits, and signed
 * documents need to be opened.
 *
 * From then on, the client repeats this whenever a document reconnects, and `thalweg-status` reports what closed pages have left.
 * That ends when the store is cleared, and does not apply if the client has another store.
 *
 * @param client from the module, such as `thalweg/app`, with which the documents were edited
 * @param options `signal` ends the attempt, by default after 30 seconds, and the promise then resolves
 * @returns the documents that {@link unsentDocuments} still lists. If there are none, `clearStore` loses nothing
 */
export declare function sendUnsent(client: ThalwegClient, options?: UnsentOptions & {
    readonly signal?: AbortSignal | undefined;
}): Promise<UnsentDocument[]>;
