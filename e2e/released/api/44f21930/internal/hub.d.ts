import type * as compiled from "../hub.js";
import type { HubOptions } from "./options.js";
/** A durable, sorted map; see `Host` in hub.d.ts. */
export interface Store {
    list(from: string, to: string, limit: number): Promise<{
        key: string;
        value: Uint8Array;
        stamp: string;
    }[]>;
    commit(key: string, stamp: string, values: [string, Uint8Array][], deletions: string[]): Promise<boolean>;
    /** Only for a store that several processes share. */
    watch?: Watch;
}
/** Reports that keys may have changed, and returns a function that ends this. */
export type Watch = (keys: string[], changed: () => void) => () => void;
/** Runs a task later, and returns a function that cancels it. */
export type Schedule = (millis: number, task: () => void) => () => void;
/** Passes the events of a WebSocket to the hub. */
export interface Client {
    received(message: string | ArrayBuffer): void;
    closed(): void;
}
export declare const timeout: Schedule;
/** Returns the settings of the compiled hub, or throws if the options are invalid. */
export declare function settingsOf(module: typeof compiled, options: HubOptions, maxMemory: number, pollInterval?: number): string;
/**
 * Runs the compiled hub on a store. After an unexpected exception, its memory cannot be trusted: all clients are then
 * told to try again, and a new instance loads the documents from the store.
 */
export declare class Hub {
    #private;
    constructor(module: typeof compiled, settings: string, store: Store, schedule: Schedule);
    /** The number of open WebSockets. */
    get sockets(): number;
    /** Returns the stream of the document of an HTTP request, or the response that rejects the request. */
    locateRequest(request: Request, path: string): string | Response;
    /** Returns the stream that the first message of a socket joins, or closes the socket and returns null. */
    locateJoin(text: string, socket: compiled.Socket): string | null;
    /** Answers an HTTP request of the sync API. */
    fetch(request: Request, path: string): Promise<Response>;
    deleteDocument(tenant: string, name: string): Promise<Response>;
    /** Accepts a socket that may join only `stream`, or any if that is empty. */
    connect(peer: string, stream: string, socket: compiled.Socket): Client;
    /** Continues with a socket after hibernation. */
    resume(state: string, socket: compiled.Socket): Client;
    /** Tells all clients to try again, and unloads all documents. */
    reset(reason: string): void;
}
