// The compiled sync server behind `thalweg/cloudflare` and `thalweg/deno`. Not part of the API.

/** A stored value. Its stamp changes whenever the key is set. */
export interface Stored {
    key: string;
    value: Int8Array;
    stamp: string;
}

/** What the runtime provides. Callbacks are called only after the method has returned. */
export interface Host {
    /** Returns milliseconds since 1970. */
    now(): number;
    /** Returns the number of the timer. */
    schedule(millis: number, task: () => void): number;
    /** Reports that keys may have changed, until the returned number is passed to `cancel`. */
    watch(keys: string[], changed: () => void): number;
    cancel(timer: number): void;
    uuid(): string;
    warn(message: string): void;
    /** Reads the first entries whose keys are at least `from` and less than `to`. */
    list(from: string, to: string, limit: number, listed: (entries: Stored[], error: string | null) => void): void;
    /**
     * Sets and deletes keys atomically and durably if `key` has `stamp`. An empty key means no condition, and an empty
     * stamp that the key does not exist.
     */
    commit(
        key: string,
        stamp: string,
        keys: string[],
        values: Int8Array[],
        deletions: string[],
        committed: (done: boolean, error: string | null) => void,
    ): void;
}

/** An accepted WebSocket. Its methods do not throw. */
export interface Socket {
    sendText(text: string): void;
    sendBytes(bytes: Int8Array): void;
    close(code: number, reason: string): void;
    /** Keeps a text for `resume` with the socket. */
    save(state: string): void;
}

/** Receives what happens to a WebSocket. */
export interface Connection {
    receivedText(text: string): void;
    receivedBytes(bytes: Int8Array): void;
    closed(): void;
}

/** Sends the response to an HTTP request. */
export type Respond = (status: number, json: string, retrySeconds: number) => void;

/** The documents of one process or Durable Object. The stream of a document is `tenant/name`. */
export interface Service {
    /** Returns the stream of a request, or responds with an error and returns null. */
    locateRequest(method: string, path: string, authorization: string, respond: Respond): string | null;
    /** Returns the stream of the first message of a socket, or closes the socket and returns null. */
    locateJoin(text: string, socket: Socket): string | null;
    request(method: string, path: string, authorization: string, body: string, respond: Respond): void;
    /** Responds with `{"deleted"}`. */
    deleteDocument(tenant: string, name: string, respond: Respond): void;
    /** Accepts a socket that may join only `stream`, or any if that is empty. */
    connect(peer: string, stream: string, socket: Socket): Connection;
    /** Continues with the socket of an earlier instance. */
    resume(state: string, socket: Socket): Connection;
}

/** Returns the text with which clients check a connection. */
export function ping(): string;
/** Returns the response to it. */
export function pong(): string;
/** Returns by when a socket with a saved state must be resumed, in milliseconds since 1970. */
export function due(state: string): number;
/** Returns what is wrong with `{"tenants":{id:[key]},"maxMemory","pollInterval"}`, or null. */
export function settingsError(settings: string): string | null;
export function createService(settings: string, host: Host): Service;
