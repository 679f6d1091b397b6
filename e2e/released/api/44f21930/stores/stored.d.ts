import type { Container, ThalwegClient, UnsentEdit } from "../thalweg.js";
import type { UnsentDocument } from "./unsent.js";
/** Documents by key, each with the streams that have its work. Without `hasEdits`, all of that waits for the user. */
export type Listing = Map<string, {
    readonly document: UnsentDocument;
    readonly names: readonly string[];
    readonly hasEdits: boolean;
}>;
/** The result of sending a document. */
export interface Attempt {
    readonly error?: unknown;
    /** Its edits, if it was deleted or the user has lost access. */
    readonly refused?: {
        readonly document: Container;
        readonly edits: readonly UnsentEdit[];
    };
}
export declare class StoredWork {
    #private;
    readonly client: ThalwegClient;
    /** The start of the store's keys in the local storage, and of the names of its locks. */
    readonly prefix: string;
    constructor(client: ThalwegClient, given: string | undefined);
    get tokenProvider(): object;
    /** Whether the client refuses the tokens of other users for this store. */
    get hasUser(): boolean;
    list(): Promise<Listing>;
    /** Lists the work of the client's tenant that no page has open, except to send it. */
    listUnclaimed(): Promise<Listing>;
    /** Sends the documents that a function lists, and records the result of each. Returns those that remain. */
    sendAll(list: () => Promise<Listing>, attempts: Map<string, Attempt>, signal: AbortSignal): Promise<UnsentDocument[]>;
    /** Deletes the edits of a service document. */
    discard(id: string): Promise<void>;
}
