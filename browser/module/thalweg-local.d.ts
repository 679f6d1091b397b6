/**
 * Local-first documents: texts, tables and lists that replicas edit without a server and merge later.
 *
 * Replicas exchange their events over any transport, in any order and with duplicates; replicas with the same events have
 * the same document. Nothing is sent automatically, unless the document has a {@link Session}.
 *
 * Every failure is an `Error` with a `code`:
 *
 * - `argument`: an argument is invalid
 * - `state`: the object does not allow the call in its current state
 * - `unreadable`: bytes or JSON cannot be decoded
 * - `service`: the server rejected a request or did not respond
 *
 * A call that fails changes nothing.
 */
import type { CollaborativeText } from "./thalweg-text.js";

export * from "./thalweg-signed.js";
export * from "./thalweg-text.js";

/**
 * A value that can be represented in JSON. It is copied as by `JSON.stringify`: `NaN` and infinite numbers become null, and
 * objects with a `toJSON` method become its result. Cycles, a `BigInt` and objects whose contents would be lost, such as a
 * `Set` or `Map`, are rejected with the code `argument`.
 */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | { readonly [name: string]: JsonValue };

/**
 * What can be written where a {@link JsonValue} is stored. TypeScript does not assign an interface to `JsonValue`, so this type
 * checks the members of `T` instead.
 */
export type JsonInput<T> = JsonValue | (T & JsonMembers<T>);

type JsonMembers<T> = T extends JsonValue ? T
    : T extends (...parameters: never[]) => unknown ? never
    : T extends object ? { readonly [Name in keyof T]: JsonMembers<T[Name]> | undefined }
    : never;

/** Bytes that `Blob` and `fetch` accept: `Uint8Array<ArrayBuffer>`, written so that TypeScript before 5.7 can read it. */
type Bytes = ReturnType<Uint8Array["slice"]>;

/** Formatting attributes of a text range by name, for example `{ "bold": true }`. */
export type Attributes = { readonly [name: string]: JsonValue };

/**
 * One step of a text change, like an operation of a Quill delta. The text after the last step is unchanged.
 *
 * The `attributes` of `retain` are those that changed, with null for a removed one; those of `insert` are complete.
 */
export type Edit =
    | { readonly retain: number; readonly attributes?: Attributes }
    | { readonly insert: string; readonly attributes?: Attributes }
    | { readonly delete: number };

/** The number of the last known event of each agent, starting at 0. Yjs calls this a state vector. */
export type VersionVector = { readonly [agent: string]: number };

/** A stable position in a text, like a relative position in Yjs. It resolves to the same place at every replica. */
export interface Cursor {
    /** The agent and number of the event that inserted the adjacent character; absent at the start or end of the text. */
    readonly unit?: readonly [string, number];
    /** Whether the position is attached to the character `before` or `after` it. */
    readonly affinity: "before" | "after";
}

/** Consecutive events of one agent, as JSON. */
export interface Run {
    readonly peer: string;
    readonly counter_start: number;
    readonly lamport_start: number;
    readonly deps: readonly (readonly [string, number])[];
    readonly ops: readonly JsonValue[];
}

/** The author of a text range: `length` characters, inserted by the events of `agent` from number `first` on. */
export interface Authorship {
    readonly agent: string;
    readonly first: number;
    readonly length: number;
}

/**
 * A collaborative rich text with history and undo.
 *
 * Positions and lengths count UTF-16 code units, as those of strings do. An edit must not split a surrogate pair. Two
 * replicas must never edit under the same agent name.
 */
export class TextDocument {
    /**
     * @param agent the unique name of this replica
     * @param file the document to load, as returned by {@link encode} of this replica
     */
    constructor(agent: string, file?: Uint8Array);
    readonly agent: string;
    readonly length: number;
    readonly text: string;
    /** The number of events in the history. */
    readonly events: number;
    /**
     * Returns this text with the interface that editors use, always the same object. During its `holdRemote`, {@link merge} and
     * {@link mergeRuns} return no edits and take effect when the hold ends.
     */
    collaborative(): CollaborativeText;
    /** Returns the text as a list of insertions with their attributes. */
    contents(): Edit[];
    /** @returns the attributes that the inserted text inherits from its surroundings, or undefined if it has none */
    insert(position: number, text: string): Attributes | undefined;
    delete(position: number, length: number): void;
    /**
     * Sets an attribute of a text range.
     *
     * @param value null to remove the attribute
     * @param expand at which edges of the range inserted text gets the attribute, too; by default `after`
     */
    mark<V>(from: number, to: number, name: string, value: JsonInput<V>, expand?: "none" | "before" | "after" | "both"): Edit[];
    /**
     * Merges events of another replica.
     *
     * @param bytes the result of {@link encode}, {@link encodeSince} or {@link encodeFrom} at that replica
     * @returns the resulting change of the text
     */
    merge(bytes: Uint8Array): Edit[];
    /** Encodes the whole document, to store it or to send it to another replica. */
    encode(): Bytes;
    /** Encodes the events that a replica with the given version vector is missing. */
    encodeSince(versionVector: VersionVector): Bytes;
    /**
     * Encodes the events that were added here after the first `events` ones, for example those of the latest edit.
     *
     * @param events an earlier value of {@link TextDocument.events}, less than the current one
     */
    encodeFrom(events: number): Bytes;
    /** Returns the version vector of this replica, for {@link encodeSince} at another one. */
    versionVector(): VersionVector;
    /** Like {@link encodeSince}, but returns readable JSON. */
    runsSince(versionVector: VersionVector): Run[];
    /**
     * Merges events in the form of {@link runsSince}.
     *
     * @returns the resulting change of the text
     */
    mergeRuns(runs: readonly Run[]): Edit[];
    /**
     * Returns a stable position.
     *
     * @param affinity whether it is attached to the character `before` (the default) or `after` it
     */
    cursor(position: number, affinity?: "before" | "after"): Cursor;
    /** Returns the current index of a stable position. */
    position(cursor: Cursor): number;
    /** Returns the authors of a text range. */
    blame(from: number, to: number): Authorship[];
    /**
     * Moves {@link checkedOutText} to an earlier or later version. The document itself does not change.
     *
     * @param events the version, as the number of events that it includes
     * @returns the resulting change of {@link checkedOutText}
     */
    checkout(events: number): Edit[];
    /** The text at the version of the last {@link checkout}. */
    readonly checkedOutText: string;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** Ends the current undo step: later edits are undone separately. */
    stopCapturing(): void;
    /**
     * Runs a synchronous function whose edits belong to no step, also if it throws. What could be redone still can, and undo treats
     * them like the edits of another replica.
     */
    editWithoutUndo<R>(edits: () => R extends PromiseLike<unknown> ? never : R): R;
    /**
     * Undoes the latest step of this replica. Edits of other replicas are never undone.
     *
     * @returns the resulting change of the text
     */
    undo(): Edit[];
    /** @returns the resulting change of the text */
    redo(): Edit[];
}

declare global {
    // Merges with the type of the browser or of Node.js, if there is one.
    interface AbortSignal {}
}

/** Options of methods that wait. */
export interface WaitOptions {
    /** Ends the wait: when it is aborted, the promise rejects with its reason. */
    readonly signal?: AbortSignal | undefined;
}

/** Provides the access tokens of a session, normally by requesting them from the application's server. */
export interface TokenProvider {
    fetchToken(request: TokenRequest): string | Promise<string>;
}

export interface TokenRequest {
    readonly tenantId: string;
    readonly documentId: string;
    /** Whether the previous token was rejected or is about to expire, so that a new one is needed. */
    readonly refresh: boolean;
    /** True for a local-first document whose options name no tenant. The token's own tenant is then used, whatever `tenantId` is. */
    readonly anyTenant?: boolean;
}

/** Signs tokens in the client. For development only: with the key, a user can open every document of the tenant. */
export class InsecureTokenProvider implements TokenProvider {
    /**
     * @param tenantKey the tenant's secret key, `12345` for development
     * @param user a name, or an object with an `id`
     */
    constructor(tenantKey: string, user: string | { readonly id: string; readonly [name: string]: JsonValue });
    fetchToken(request: TokenRequest): string;
}

export interface SessionOptions {
    readonly tokenProvider: TokenProvider;
    /** The tenant that owns the document, by default `tinylicious`. */
    readonly tenant?: string;
    /** The id of the page's user. A token of another user then counts as an expired login. */
    readonly userId?: string | undefined;
    /** Whether one person's tokens have different user ids. By default, a session with a store requests further tokens to find out. */
    readonly changingUserIds?: boolean | undefined;
    /**
     * The WebSocket class, by default the global one.
     * A socket without the property `binaryType` gets only text, and edits are then sent over HTTP.
     */
    readonly webSocket?: new (url: string) => object;
}

/** Options of {@link openText}, {@link openTables} and {@link openList}. */
export interface TextOptions extends SessionOptions, WaitOptions {
    /** The server, for example `http://localhost:7070`. Not needed if the document is named by its URL. */
    readonly url?: string | undefined;
    /**
     * Where the document is stored, so that it can be edited without a connection: the name of a database in browsers, a folder
     * in Node.js. By default, it is only in memory.
     *
     * All tabs of a browser can use a database at the same time, but only one process can use a folder. A store keeps
     * documents by tenant, name and user. It is not encrypted. If the browser blocks site data, the document works only online.
     */
    readonly store?: string | undefined;
    /**
     * Sends the stored document to this server even if it belongs to another one. Without this option, nothing is exchanged
     * then, and the status of the failure is 412.
     */
    readonly adopt?: boolean | undefined;
}

/**
 * The state of a session:
 *
 * - `connecting`: there is no connection, or the last edits were not accepted; the session retries
 * - `online`: the document is synchronized, except for edits in transit
 * - `offline`: {@link Session.disconnect} was called
 * - `closed`: {@link Session.close} was called, or the session failed with an error that retrying cannot fix, such as an invalid key
 */
export type SessionState = "connecting" | "online" | "offline" | "closed";

/** A change of a table. */
export type TableChange =
    | { readonly type: "insert_row"; readonly tbl: string; readonly row_id: string; readonly values: readonly (readonly [string, JsonValue])[] }
    | { readonly type: "set_cell"; readonly tbl: string; readonly row_id: string; readonly col: string; readonly value: JsonValue }
    | { readonly type: "delete_row"; readonly tbl: string; readonly row_id: string };

/**
 * The events of a session by name.
 *
 * @typeParam Change the type of the document's changes
 */
export interface SessionEvents<Change> {
    /** Remote edits were merged into the document. */
    readonly changed: { readonly changes: readonly Change[] };
    readonly state: { readonly state: SessionState };
    /**
     * A request failed, or the store is full or damaged. The session continues if `retryable` is true. `status` is the HTTP
     * status, or 0 without a response. After 410 (the document was deleted) and 409 (the server has another kind of document,
     * or other edits with the same ids), the document can still be read. Opening it again gives the one that the server has.
     */
    readonly failed: { readonly message: string; readonly status: number; readonly retryable: boolean; readonly key?: string; readonly sentence?: string };
    /** A presence value was set, or removed if there is no `value`. */
    readonly present: { readonly namespace: string; readonly key: string; readonly value?: JsonValue };
}

/**
 * The events that a session has in common with a service document. They repeat what {@link SessionEvents} report, so
 * listeners for `"*"` do not receive them.
 */
export interface SessionConnectionEvents {
    readonly connectionStateChanged: { readonly state: Session["connectionState"] };
    /** The session has ended: with the status 0 after {@link Session.close}, and otherwise with that of the failure. */
    readonly closed: { readonly status: number; readonly reason: string; readonly key?: string; readonly sentence?: string };
}

/** Synchronizes a document through a server. Local edits are sent at the end of the current turn of the event loop. */
export class Session<Change = Edit | TableChange> {
    private constructor();
    readonly state: SessionState;
    /** The {@link state} as a service document names it: `connected` for `online`, and `disconnected` for `offline`. */
    readonly connectionState: "disconnected" | "connecting" | "connected" | "closed";
    /**
     * Resolves once the server has all current local edits and this replica has all those of the server. While the session
     * is offline, the promise stays pending. It rejects when the session is closed, and when the token does not allow the
     * pending edits. If the document has a store, all edits are in it then, too, unless the store has failed.
     */
    synced(options?: WaitOptions): Promise<void>;
    /** Resolves once the store on this device has all current edits. Rejects if the store fails, or if there is none. */
    stored(options?: WaitOptions): Promise<void>;
    /** Whether there are edits that the server has not acknowledged, including those from the store. */
    readonly dirty: boolean;
    /** Whether edits throw, because the user may only read. Without a connection, the last known value. */
    readonly readOnly: boolean;
    /**
     * Adds a listener for changes of {@link readOnly}. Edits that are pending when the user loses the right to write stay
     * pending and are sent if it is granted again.
     *
     * @returns a function that removes the listener
     */
    onReadOnlyChanged(listener: (readOnly: boolean) => void): () => void;
    /**
     * The texts that the store keeps because they can never be sent as edits, oldest first: copies of this document that the
     * server has rejected or deleted, and what edits inserted that depend on a damaged record. Those of tables and lists are JSON.
     */
    readonly unsentTexts: readonly string[];
    /** Deletes the {@link unsentTexts} from the store. */
    discardUnsentTexts(): Promise<void>;
    /** Closes the connection. The document remains editable. */
    disconnect(): void;
    /** Connects again after {@link disconnect}. */
    connect(): void;
    /**
     * Closes the session permanently. Pending edits are stored and sent before, for at most five seconds and not while
     * disconnected. All promises that are pending then reject. The document remains usable, but later edits are not stored.
     * The promise rejects if an edit is neither at the server nor in a store, unless {@link synced} has reported that. Within the
     * five seconds, it also waits until the session no longer uses its folder.
     *
     * @param options with `discard`, it does not wait for the server, and gives up such edits without an error
     */
    close(options?: { readonly discard?: boolean | undefined }): Promise<void>;
    /**
     * Sets an ephemeral value, such as a cursor position, that all connected replicas receive. It is not persisted.
     *
     * @param value `undefined` to remove it
     */
    setPresence<V>(namespace: string, key: string, value: JsonInput<V> | undefined): void;
    /** Returns the current ephemeral values of a namespace by key. */
    presence(namespace: string): { readonly [key: string]: JsonValue };
    /**
     * Registers a listener for an event, or for all events if the name is `"*"`.
     *
     * @returns a function that removes the listener
     */
    on<Name extends keyof SessionEvents<Change>>(
        event: Name,
        listener: (event: { readonly type: Name } & SessionEvents<Change>[Name]) => void,
    ): () => void;
    on<Name extends keyof SessionConnectionEvents>(
        event: Name,
        listener: (event: { readonly type: Name } & SessionConnectionEvents[Name]) => void,
    ): () => void;
    on(
        event: "*",
        listener: (
            event: { [Name in keyof SessionEvents<Change>]: { readonly type: Name } & SessionEvents<Change>[Name] }[keyof SessionEvents<Change>],
        ) => void,
    ): () => void;
    /** Removes a listener that was registered with the same arguments of {@link on}. */
    off<Name extends keyof SessionEvents<Change>>(
        event: Name,
        listener: (event: { readonly type: Name } & SessionEvents<Change>[Name]) => void,
    ): void;
    off<Name extends keyof SessionConnectionEvents>(
        event: Name,
        listener: (event: { readonly type: Name } & SessionConnectionEvents[Name]) => void,
    ): void;
    off(
        event: "*",
        listener: (
            event: { [Name in keyof SessionEvents<Change>]: { readonly type: Name } & SessionEvents<Change>[Name] }[keyof SessionEvents<Change>],
        ) => void,
    ): void;
}

/**
 * Opens a text of a server, or creates it, and synchronizes it.
 *
 * ```ts
 * const { text, session } = await openText("minutes", { url: "http://localhost:7070", tokenProvider, store: "notes" });
 * session.on("changed", () => console.log(text.text));
 * text.insert(text.length, "Also without a connection.\n");
 * await session.synced();
 * await session.close();
 * ```
 *
 * The promise resolves when the text has been fetched. With a `store`, it resolves immediately if the text is in it, and without
 * a connection, too.
 *
 * @param name of the text, or its URL: `thalweg://host/tenant/text`, which uses HTTPS, or HTTP on the local machine; the same
 *     with `levee://`; or with an explicit `https://` or `http://`
 */
export function openText(name: string, options: TextOptions): Promise<{ readonly text: TextDocument; readonly session: Session<Edit> }>;

/** A step of a change of a list. Indexes refer to the list after the previous steps; `to` is the index after the move. */
export type ListChange<Element = JsonValue> =
    | { readonly type: "insert" | "set"; readonly index: number; readonly value: Element }
    | { readonly type: "delete"; readonly index: number }
    | { readonly type: "move"; readonly from: number; readonly to: number };

/** The event of an {@link Editable} whose contents have changed. */
export interface ChangedEvent<Change> {
    readonly type: "changed";
    /** The steps to apply to a copy of the contents, in order. */
    readonly changes: readonly Change[];
    /** Whether they were made through this object, by an edit or an undo. */
    readonly local: boolean;
}

/**
 * Change events and undo of {@link Tables}, a {@link List} or a signed text.
 *
 * Edits without an `await` in between are one undo step. Edits of other replicas and of earlier openings are never undone.
 * Edits throw an error with the code `state` if the token allows reading only, and with the code `argument` if a row or
 * element has more than 1,000,000 characters as JSON.
 */
export abstract class Editable<Change> {
    protected constructor();
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** Ends the current undo step now. */
    stopCapturing(): void;
    /** Makes all edits from now on one step, until {@link endUndoStep}, an undo, a redo or the next call of this method. */
    beginUndoStep(): void;
    /** The same as {@link stopCapturing}. */
    endUndoStep(): void;
    /**
     * Runs a synchronous function whose edits belong to no step, also if it throws. What could be redone still can, and undo treats
     * them like the edits of another replica.
     */
    editWithoutUndo<R>(edits: () => R extends PromiseLike<unknown> ? never : R): R;
    /** @returns whether anything was undone */
    undo(): boolean;
    /** @returns whether anything was redone */
    redo(): boolean;
    /**
     * Registers a listener for local and remote changes.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: (event: ChangedEvent<Change>) => void): () => void;
    off(event: "changed", listener: (event: ChangedEvent<Change>) => void): void;
}

/** A row of a table: its values by column. */
export type Row = { readonly [column: string]: JsonValue };

/**
 * The tables of a document.
 *
 * @typeParam Rows the type of a row by the name of its table. It is not checked at run time: other clients may write other rows
 */
export class Tables<Rows extends { [Name in keyof Rows]: object } = Record<string, Row>> extends Editable<TableChange> {
    private constructor();
    /** Returns a table, which is empty if nothing was written to it. */
    table<Name extends keyof Rows & string>(name: Name): Table<Rows[Name]>;
    /** Returns the names of all tables that were ever written to, sorted. */
    names(): string[];
}

/** Rows by id. Of concurrent writes of a cell, the one after the longer chain of edits wins. Rows are copied when they are written and read. */
export class Table<R = Row> {
    private constructor();
    get(id: string): R | undefined;
    /** Returns the ids of all rows, sorted. */
    ids(): string[];
    /** Returns all rows, sorted by id. */
    entries(): [id: string, row: R][];
    /** Returns who wrote a cell, which must exist: the verified public key in signed tables, and else the name of a replica. */
    writtenBy(id: string, column: keyof R & string): string;
    /** Inserts a row, or {@link update}s it if it exists. */
    upsert(id: string, row: R): void;
    /** Sets those of the given columns that differ, and keeps the others. The row must exist. To clear a cell, set it to null. */
    update(id: string, columns: Partial<R>): void;
    /** @returns whether the row existed */
    delete(id: string): boolean;
}

/**
 * JSON values in an order. They are copied when they are written and read. An index outside the list is an error.
 *
 * @typeParam Element is not checked at run time: other clients may write other values
 */
export class List<Element = JsonValue> extends Editable<ListChange<Element>> {
    private constructor();
    readonly length: number;
    get(index: number): Element;
    toArray(): Element[];
    /** @param index {@link length} for the end */
    insert(index: number, element: Element): void;
    /** Replaces an element. */
    set(index: number, element: Element): void;
    /** @param to the index of the element after the move */
    move(from: number, to: number): void;
    /** @param count by default 1 */
    delete(index: number, count?: number): void;
}

/**
 * Like {@link openText}, for tables. Rejects with the status 409 if the server has another kind of document under the name.
 *
 * ```ts
 * const { tables, session } = await openTables<{ scores: { name: string; points: number } }>("game", options);
 * tables.table("scores").upsert("ada", { name: "Ada", points: 3 });
 * await session.synced();
 * ```
 */
export function openTables<Rows extends { [Name in keyof Rows]: object } = Record<string, Row>>(
    name: string,
    options: TextOptions,
): Promise<{ readonly tables: Tables<Rows>; readonly session: Session<TableChange> }>;

/** Like {@link openText}, for a list. Rejects with the status 409 if the server has another kind of document under the name. */
export function openList<Element = JsonValue>(
    name: string,
    options: TextOptions,
): Promise<{ readonly list: List<Element>; readonly session: Session<ListChange<Element>> }>;

/**
 * Deletes all documents of a store, for example at logout, and closes their sessions in all tabs. Rejects with the status 409,
 * and deletes nothing, while the store has unsent edits.
 *
 * @param store see {@link TextOptions.store}
 * @param options with `force`, unsent edits are deleted, too
 */
export function clearStore(store: string, options?: { readonly force?: boolean | undefined }): Promise<void>;

/**
 * Asks the browser never to evict the stores of this origin, which it may otherwise do with their unsent edits. Firefox asks
 * the user, so call it in response to a click.
 *
 * @returns whether the stores are safe from eviction: always in Node.js, and never on an insecure origin (`http://`)
 */
export function requestPersistentStorage(): Promise<boolean>;

/**
 * Synchronizes a text, or tables by handle, with all replicas that connect to the same document name. The session retries
 * until the server is available; the document remains editable meanwhile. A document has one session: connecting it again
 * closes the previous one.
 *
 * If the token allows reading only, local edits throw an error with the code `state`, and remote edits are still merged.
 *
 * **Warning:** use a new agent name whenever you load a document, as {@link openText} does. Otherwise a replica that starts
 * from an older copy reuses the ids of events that other replicas already have.
 *
 * @param url the server, for example `http://localhost:7070`
 * @param name the name of the document on the server
 */
export function connect(text: TextDocument, url: string, name: string, options: SessionOptions): Session<Edit>;
export function connect(tables: number, url: string, name: string, options: SessionOptions): Session<TableChange>;

/*
 * Tables and ephemeral stores by handle, with the functions of mizchi/converge. Parameters named `…_json` and all returned
 * strings are JSON. A cell value is null, a boolean, a number or a string; values of a row are `[["col", value], …]`.
 */

/**
 * Creates an empty document with an ephemeral store.
 *
 * @returns its handle
 */
export function create_doc(peer_id: string): number;
/** Releases a document and its handle. */
export function free_doc(handle: number): void;
/** @returns the event: `{"id","deps","lamport","op"}` */
export function doc_insert(handle: number, tbl: string, row_id: string, values_json: string): string;
/** @returns the event */
export function doc_update(handle: number, tbl: string, row_id: string, col: string, value_json: string): string;
/** @returns the event */
export function doc_delete(handle: number, tbl: string, row_id: string): string;
/**
 * Merges events of another replica.
 *
 * @param runs_json the result of {@link doc_get_pending} at that replica
 * @returns the changes to apply to a copy of the tables, see {@link TableChange}
 */
export function doc_merge_remote(handle: number, runs_json: string): string;
/**
 * Returns the events that another replica is missing.
 *
 * @param known_json that replica's {@link VersionVector}
 * @returns a list of {@link Run}
 */
export function doc_get_pending(handle: number, known_json: string): string;
/** @returns the current version: `{"frontier","versions"}` */
export function doc_sync_state(handle: number): string;
/** @returns the entry: `{"key","value","timestamp","peer"}` */
export function ephemeral_set(handle: number, ns: string, key: string, value_json: string, timestamp: number): string;
/** @returns the entry, or `null` */
export function ephemeral_get(handle: number, ns: string, key: string): string;
/** @returns the entries of a namespace by key */
export function ephemeral_get_all(handle: number, ns: string): string;
/**
 * Merges entries of another replica.
 *
 * @param entries_json entries by namespace and key
 * @returns the entries that were new
 */
export function ephemeral_merge(handle: number, entries_json: string): string;

export {};
