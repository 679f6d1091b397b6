import type { ThalwegClient } from "../thalweg.js";
import type { Attempt, StoredWork } from "./stored.js";
export declare const PATIENCE_MILLIS = 30000;
/** A document with such work. */
export interface WaitingDocument extends Attempt {
    readonly id: string;
    /** Whether nothing but a connection is known to be missing. */
    readonly due: boolean;
    /** Stops reporting it in this page. */
    readonly hide: () => void;
    /** Deletes its edits. */
    readonly discard: () => Promise<void>;
}
/** Follows one store of a client until that store is cleared. */
export declare class Backlog {
    #private;
    /** Whether the store may have work that {@link documents} lacks. */
    checking: boolean;
    readonly client: ThalwegClient;
    readonly tokenProvider: object;
    static of(work: StoredWork): Backlog;
    private constructor();
    /** Those that do not report their work themselves. */
    get documents(): WaitingDocument[];
    /** Sends all documents again. */
    readonly retry: () => void;
    /** Runs a task that opens documents of the store, instead of the automatic sending. */
    call<T>(task: (attempts: Map<string, Attempt>) => Promise<T>): Promise<T>;
}
