/**
 * Real-time collaboration for JavaScript and TypeScript: distributed data structures (DDSes) that are compatible with the
 * protocol and storage format of the Fluid Framework. Where Fluid has the same concept, the names are the same.
 *
 * Local edits apply immediately and are sent automatically; those of one turn of the event loop form a batch. Values are
 * JSON. Reads return copies, and `undefined` if there is no value.
 *
 * Every failure is an {@link Error} with a `code`, see {@link ThalwegError}.
 *
 * Contents: values and errors, client and container, audience, the data structures, typed values, presence, undo and redo.
 *
 * This is one file because it declares one module: the types refer to each other, and other modules extend them by its name.
 */

/**
 * A value that can be stored in a document. It is copied as by `JSON.stringify`: `NaN` and infinite numbers become null,
 * objects with a `toJSON` method, such as dates, become its result, and `undefined` and functions are omitted from objects
 * and become null in arrays.
 *
 * A value is rejected with the code `argument` if it contains a cycle, a `BigInt`, a data structure instead of its handle, a
 * built-in object such as a `Set`, `Map`, `Error` or typed array, or an instance of a class without enumerable members.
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

/** A serializable reference to a data structure or blob, to be stored in a value. See {@link Container.resolve}. */
export type Handle = {
    readonly type: "__fluid_handle__";
    readonly url: string;
};

/** An error of this module. */
export interface ThalwegError extends Error {
    /**
     * The kind of failure:
     *
     * - `argument`: an argument is invalid
     * - `state`: the object does not allow the call in its current state
     * - `unreadable`: data cannot be decoded
     * - `service`: the service rejected a request or did not respond
     * - `internal`: a bug in this module
     */
    readonly code: "argument" | "state" | "unreadable" | "service" | "internal";
    /** For `service`: the HTTP status, or 0 if there was no response. */
    readonly status?: number;
    /** For `service`: whether a retry may succeed. */
    readonly retryable?: boolean;
    /** For `service`: the minimum delay before a retry, or 0 if the service did not specify one. */
    readonly retryAfterMillis?: number;
    /** For `service`, if Thalweg has worded the cause: the name of the elements' text for it, and the values of that text. */
    readonly key?: string;
    readonly arguments?: readonly string[];
    /** For `service`: the cause alone, such as the text of a rule. The message also says what was attempted. */
    readonly sentence?: string;
    /** For a rejected restore: the field that the rule or the link has named. */
    readonly field?: string;
}

/** The argument of an event listener: the name of the event as `type`, and its details. */
export type EventOf<Name extends string, Details = unknown> = { readonly type: Name } & Readonly<Details>;

declare global {
    // Merges with the type of the browser or of Node.js, if there is one.
    interface AbortSignal {}
}

/** Options of methods that wait for the service. */
export interface WaitOptions {
    /**
     * Ends the wait: when it is aborted, the promise rejects with its reason. Edits that were already made still take effect.
     */
    readonly signal?: AbortSignal | undefined;
}

/** An object that emits events. */
export interface Emitter<Events> {
    /**
     * Registers a listener for an event, or for all events if the name is `"*"`.
     *
     * @returns a function that removes the listener
     */
    on<Name extends keyof Events & string>(event: Name, listener: (event: EventOf<Name, Events[Name]>) => void): () => void;
    on(
        event: "*",
        listener: (event: { [Name in keyof Events & string]: EventOf<Name, Events[Name]> }[keyof Events & string]) => void,
    ): () => void;
    /** Removes a listener that was registered with the same arguments of {@link on}. */
    off<Name extends keyof Events & string>(event: Name, listener: (event: EventOf<Name, Events[Name]>) => void): void;
    off(
        event: "*",
        listener: (event: { [Name in keyof Events & string]: EventOf<Name, Events[Name]> }[keyof Events & string]) => void,
    ): void;
}

// ------------------------------------------------------------------------------------------ client and container

/** Provides the access tokens of a client, normally by requesting them from the application's server. */
export interface TokenProvider {
    /**
     * To refuse a user, throws an error with `canRetry: false` and a `statusCode` of 401, 403 (the default) or 404, or with
     * `retryable` and `status`. An open document then closes with status 403, or with 401 if the user has to log in again,
     * in which case a store keeps its edits. After other errors it asks again.
     */
    fetchToken(request: TokenRequest): string | Promise<string>;
}

export interface TokenRequest {
    readonly tenantId: string;
    /** Empty if the document is yet to be created. If that is refused and it has a chosen id, a request with the id follows. */
    readonly documentId: string;
    /** Whether the previous token was rejected or is about to expire, so that a new one is needed. */
    readonly refresh: boolean;
    /** True for a local-first document whose options name no tenant. The token's own tenant is then used, whatever `tenantId` is. */
    readonly anyTenant?: boolean;
}

/** Signs tokens in the client. For development only: with the key, a user can open every document of the tenant. */
export class InsecureTokenProvider implements TokenProvider {
    /**
     * @param tenantKey the tenant's secret key, `12345` for Tinylicious
     * @param user      a name, for which an id is generated, or an object with an `id`
     */
    constructor(tenantKey: string, user: string | { readonly id: string; readonly [name: string]: JsonValue });
    fetchToken(request: TokenRequest): string;
}

export interface ClientOptions {
    /** The address of the service, for example `http://localhost:7070`. Not needed to open documents by their URLs. */
    readonly url?: string | undefined;
    /** The tenant that owns the documents, by default `tinylicious`. */
    readonly tenant?: string;
    readonly tokenProvider: TokenProvider;
    /** The WebSocket class, by default the global one. */
    readonly webSocket?: new (url: string) => object;
    /** `write` (the default), `read` for a client that never edits, or `summarizer` for one that only writes summaries. */
    readonly mode?: "write" | "read" | "summarizer";
    /**
     * Whether this client writes summaries of its documents while it is the elected summarizer. By default, it does so for
     * documents from {@link ThalwegClient.open}, {@link ThalwegClient.openExisting} and {@link ThalwegClient.create}, but only
     * while the service writes none itself. With `true`, it writes them in any case.
     */
    readonly summaries?: boolean;
    /**
     * The default {@link OpenOptions.store} of {@link ThalwegClient.open}, {@link ThalwegClient.openExisting} and
     * {@link ThalwegClient.create}. Other methods use no store.
     */
    readonly store?: string | undefined;
    /**
     * The id of the page's user. A token of another user then counts as an expired login, also after a reload. Without this
     * option, the first opening from a store waits for a token, and a document keeps the user of its earlier tokens only while it has
     * a store or unsent work.
     */
    readonly userId?: string | undefined;
    /**
     * Whether one person's tokens have different user ids, such as a pseudonym for each document. If true, only {@link userId} is
     * compared. By default, the client requests further tokens to find out whether each one has a new id.
     */
    readonly changingUserIds?: boolean | undefined;
}

/** The class of a data structure, as used in a {@link ContainerSchema}. */
export interface Structure<T> {
    /** Returns the URL that identifies the type in documents. */
    type(): string;
    readonly prototype: T;
}

/** A data structure with typed values, as used in a {@link ContainerSchema}. Created by {@link Codec.in}. */
export interface TypedStructure<T> {
    /** Only for type inference; always undefined. */
    readonly view?: T;
}

/** Declares the objects that a document is created with. Their keys are permanent. */
export interface ContainerSchema {
    readonly initialObjects: { readonly [key: string]: Structure<unknown> | TypedStructure<unknown> };
    /**
     * The release of the application, by default 0. A service whose rules have a lower number defers the edits that they
     * would reject, until it has been updated.
     */
    readonly release?: number;
}

/** The objects of a schema: data structures, or typed views of them. */
export type InitialObjects<S extends ContainerSchema> = {
    readonly [Key in keyof S["initialObjects"]]: S["initialObjects"][Key] extends Structure<infer T>
        ? T
        : S["initialObjects"][Key] extends TypedStructure<infer V>
          ? V
          : never;
};

/** Options for opening a document that may not exist yet. */
export interface OpenOptions<S extends ContainerSchema = ContainerSchema> extends WaitOptions {
    /**
     * Sets the initial values of a new document. If several clients create it concurrently, one of them wins. If the function
     * throws, the document is not created, and the promise rejects with the thrown value.
     */
    readonly initialize?: (initialObjects: InitialObjects<S>) => void;
    /**
     * Makes the editors of the document's strings use the steps of {@link Container.undo}, so that their keys also undo other
     * edits. Outside of {@link Container.edit}, a text edit with an `origin` is then recorded only if an `undoManager` of the text
     * records that origin.
     */
    readonly undoAll?: boolean | undefined;
    /**
     * Collects the edits of a `SharedString` for this many milliseconds, at most 10,000, and sends them as one edit. Use it
     * where each edit is expensive, as in a text that is linked to a column. Meanwhile the document is {@link Container.dirty},
     * and the edits of others wait. Any other edit, `synced()`, `stored()`, the end of an input method's composition, and
     * hiding or closing the page end the wait. The default is 0.
     */
    readonly typingInterval?: number | undefined;
    /**
     * Keeps the document and its pending edits on this device: the name of a database in browsers, and a folder in Node.js. A
     * stored document opens without waiting for the service. The promise rejects with status 412 if the store has edits of
     * this document for another service. It opens only for its user, but it is not encrypted. By default, it is
     * {@link ClientOptions.store}. Without a store, a browser's tab keeps the unsaved work across reloads.
     */
    readonly store?: string | undefined;
}

/**
 * Deletes all documents of a store, of both kinds, and closes them in all tabs. Rejects with the status 409, and deletes
 * nothing, while the store has unsent edits. In browsers, the drafts of a client with this store count as its documents.
 *
 * @param store see {@link OpenOptions.store}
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

/** The schema of documents that are opened without one. */
export interface RootSchema extends ContainerSchema {
    readonly initialObjects: { readonly root: typeof SharedMap };
}

/** Options of {@link ThalwegClient.documents}. */
export interface DocumentsOptions extends WaitOptions {
    /** {@link DocumentPage.next} of the previous page. */
    readonly after?: string | undefined;
    /** The maximum number of documents, from 1 to 1000. The default is 50. */
    readonly limit?: number | undefined;
}

/** Some of the documents that a user may open, sorted by id. */
export interface DocumentPage {
    readonly documents: readonly ListedDocument[];
    /** The option `after` for the next page. Missing on the last one. */
    readonly next?: string;
}

/** A document that a user may open. It is of neither kind if it was shared before it was created. */
export interface ListedDocument {
    readonly id: string;
    readonly role: "viewer" | "member" | "admin" | "owner";
    /** Whether a service document has this id. */
    readonly service: boolean;
    /** Whether a local-first document has this id. */
    readonly localFirst: boolean;
}

/** A user in the history of a document. The members are empty if their token had none. */
export interface Author {
    readonly id: string;
    readonly name: string;
}

export interface HistoryOptions extends WaitOptions {
    /** {@link HistoryPage.next} of the previous page. */
    readonly before?: number | undefined;
    /** The maximum number of periods, from 1 to 1000. Without it, a page covers 500 to 1,500 operations. */
    readonly limit?: number | undefined;
}

/** A part of the history of a document. A point is a sequence number; 0 is the initial content. */
export interface HistoryPage {
    /** The latest first. */
    readonly periods: readonly EditingPeriod[];
    /** The option `before` for the next page. Missing on the last one. */
    readonly next?: number;
    /** The point from which on all points are kept. */
    readonly oldest: number;
}

/** Edits that followed each other without a long pause, only a named version, or at the point 0 the creation. */
export interface EditingPeriod {
    /** The point after the last edit. */
    readonly sequenceNumber: number;
    /** That of the last edit. */
    readonly time: Date;
    /** The point before the first edit. */
    readonly from: number;
    /** The time of the first edit. */
    readonly start: Date;
    /** The author of the last edit comes first. */
    readonly users: readonly Author[];
    /** That of the first of its versions. */
    readonly name?: string;
    /** Those with its sequence number. */
    readonly versions: readonly NamedVersion[];
    /** Whether it is the edit of a restore. */
    readonly restore: boolean;
}

/** A point that has a name, and is kept until it is deleted. */
export interface NamedVersion {
    readonly id: string;
    readonly name: string;
    readonly sequenceNumber: number;
    /** That of its point. */
    readonly time: Date;
    /** Who has saved it. */
    readonly user: Author;
}

/** What one user has changed at once. */
export interface StoredEdit {
    /** The point after it. */
    readonly sequenceNumber: number;
    readonly time: Date;
    readonly user: Author;
    /** In the order in which they apply. */
    readonly changes: readonly StoredChange[];
}

/** One effect of an edit. The manual's page on rules lists the changes of each data structure. */
export interface StoredChange {
    /** The name in the schema; empty if no part refers to the data structure. */
    readonly part: string;
    /** The keys and indexes below the part, also through handles. */
    readonly path: readonly string[];
    /** The identifiers of the tree nodes on the path that have one, the outermost first. Missing if there are none. */
    readonly identifiers?: readonly string[];
    /** Where a moved node was: the path of its parent before the edit, and the nearest identifier on that path. */
    readonly oldParent?: { readonly path: readonly string[]; readonly id?: string };
    /** Where a moved node is after the edit. Both changes of a move have both parents. */
    readonly newParent?: { readonly path: readonly string[]; readonly id?: string };
    /** The URL of the handle of the data structure, which stays the same when its path changes. */
    readonly structure?: string;
    /** True for the content of a data structure that the edit has given a new place. That content may be older. */
    readonly listsContent?: boolean;
    /** True if a link lets no user change this field, list or text, so that it cannot be taken back. */
    readonly readOnly?: boolean;
    readonly kind: "set" | "insert" | "remove" | "move" | "format" | "interval" | "schema" | "other";
    /** That of changed text, or of the first inserted or removed row or column. */
    readonly position?: number;
    readonly before?: JsonValue;
    readonly after?: JsonValue;
}

/** What is restored. By default, that is all parts except comments. */
export interface RestoreOptions extends WaitOptions {
    /** The names of parts, or one field, row or text, such as the place of a {@link StoredChange}. */
    readonly parts?: readonly string[] | readonly [Pick<StoredChange, "part" | "path" | "identifiers" | "structure">] | undefined;
    /** The `digest` of a preview. The restore fails with the status 409 if it would now do anything else. */
    readonly digest?: string | undefined;
}

/** What a restore would do. */
export interface RestorePreview extends Pick<RestoreResult, "omitted" | "omissions"> {
    /** In the order in which they would apply to the present state. */
    readonly changes: readonly StoredChange[];
    /** Stands for all this. */
    readonly digest: string;
    /** The read-only columns, lists and texts of a link, which its hooks may change, such as `form.total` or `form.lines.*.price`. Empty without changes. */
    readonly recalculated?: readonly string[];
}

/** A {@link StoredEdit} with all or some of its changes. For one field of an object that a change has set, add its key to the `path`. */
export type RevertedEdit = Pick<StoredEdit, "sequenceNumber" | "changes">;

/** What a revert would do. */
export interface RevertPreview extends RestorePreview {
    /** The later changes that have set a field, a format or a place, which therefore stays. */
    readonly kept: readonly LaterChange[];
    /** The later work that would go with a row. `after` is what its place has now. */
    readonly discarded: readonly LaterChange[];
}

/** The latest change of one user in one place. Its path is that at the time of its edit. */
export interface LaterChange extends Pick<StoredEdit, "sequenceNumber" | "user"> {
    readonly change: StoredChange;
}

/** What a restore or a revert has done. */
export interface RestoreResult {
    /** A point that includes its edit. */
    readonly sequenceNumber: number;
    /** Describes each thing that differs and was not restored. */
    readonly omitted: readonly string[];
    /** The same as keys and arguments, one for each line. */
    readonly omissions?: readonly { readonly key: string; readonly arguments: readonly string[] }[];
    /** True if it has made no edit. */
    readonly unchanged?: boolean;
}

/** What an erasure has done. */
export interface ErasureResult {
    /** The point at which the history now begins. It is later than the requested one if edits overlap that. */
    readonly oldest: number;
    /** The named versions that this request has deleted, the latest point first. */
    readonly deletedVersions: readonly NamedVersion[];
    /**
     * The numbers of removed entries that have stayed because merging needs them, such as the removed elements of a two-phase
     * set, by the key of the part or else by the path of the data structure.
     */
    readonly retainedEntries?: Readonly<Record<string, number>>;
    /** The number of erased attachments of which a bucket keeps versions that the service may not delete. Missing if there are none. */
    readonly retainedAttachments?: number;
}

/** An earlier version of a document. */
export interface DocumentVersion {
    readonly id: string;
    /** When it was stored, if the service says so. */
    readonly time?: Date;
    /** The sequence number of the last edit in it, if the service says so. */
    readonly sequenceNumber?: number;
}

/**
 * Opens the documents of a service.
 *
 * ```ts
 * const client = new ThalwegClient({ url: "http://localhost:7070", tokenProvider });
 * const poll = await client.open("poll", { initialObjects: { votes: SharedCounter } });
 * poll.on("changed", () => console.log(poll.initialObjects.votes.value));
 * poll.initialObjects.votes.increment(1);
 * await poll.synced();
 * await poll.close();
 * ```
 *
 * Wherever a method takes the `id` of a document, this can be its URL: `thalweg://host/tenant/document`, which uses HTTPS, or
 * HTTP on the local machine; the same with `levee://`; or with an explicit `https://` or `http://`.
 */
export class ThalwegClient {
    constructor(options: ClientOptions);
    /** Starts a service for tests, which has any number of clients and uses no server or socket. */
    static inMemory(): InMemoryService;
    /**
     * Gives the stores and the unsent work of this client to another user, for example to a guest who has signed in. Call it
     * as soon as the token provider has that user's tokens. Open documents use their present token until it expires.
     */
    continueAs(userId: string): void;
    /**
     * Opens a document, or creates it if it does not exist. It connects automatically. Without a schema, it has one
     * {@link SharedMap}, named `root`.
     *
     * Opening adds the objects of the schema that the document lacks, as empty ones. Clients that do so concurrently receive the
     * same objects. If this client cannot add one, for example because the document is locked, it is empty and
     * {@link Container.canEdit} is false until any client has added it. The event `channelAttached` announces that.
     *
     * The promise rejects with status 422 if the document cannot be decoded, or has none of the objects.
     */
    open(id: string): Promise<Container<RootSchema>>;
    open<S extends ContainerSchema>(id: string, schema: S, options?: OpenOptions<S>): Promise<Container<S>>;
    /** Like {@link open}, but never creates the document: the promise rejects with status 404 if it does not exist. */
    openExisting(id: string): Promise<Container<RootSchema>>;
    openExisting<S extends ContainerSchema>(
        id: string,
        schema: S,
        options?: Omit<OpenOptions<S>, "initialize">,
    ): Promise<Container<S>>;
    /** Creates a document whose {@link Container.id} the service chooses. */
    create<S extends ContainerSchema>(schema: S, options?: OpenOptions<S>): Promise<Container<S>>;
    /**
     * Lists a page of the documents that the user may open, of both kinds. The service must have accounts.
     *
     * The promise rejects with status 403 if the token does not permit it.
     */
    documents(options?: DocumentsOptions): Promise<DocumentPage>;
    /** Lists a page of the editing periods of a service document, with their users and times. */
    history(id: string, options?: HistoryOptions): Promise<HistoryPage>;
    /**
     * Returns the last point that a document had reached at a time of the service's clock.
     *
     * The promise rejects with status 400 if the document did not exist yet, and with 410 if that history has been deleted.
     */
    pointAt(id: string, time: Date, options?: WaitOptions): Promise<number>;
    /**
     * Lists the edits that lead from one point to a later one, the oldest first.
     *
     * The option `node` is the identifier of a node of a tree. The service then lists only the changes of that node, of the nodes in it,
     * and of the data structures behind their handles. It leaves out the insertion or removal of a node around it.
     */
    changes(id: string, from: number, to: number, options?: WaitOptions & { readonly node?: string | undefined }): Promise<StoredEdit[]>;
    /**
     * Returns a rich text as HTML, with what was inserted, deleted and formatted between two points. All text is escaped.
     *
     * @param text the name of an initial object, or a handle
     */
    changesHtml(id: string, from: number, to: number, text: string | Handle, options?: WaitOptions): Promise<string>;
    /**
     * Opens a document as it was at a point. It is read-only and has no connection.
     *
     * The promise rejects with status 410 and the oldest available point if this one has been deleted.
     */
    openAt(id: string, sequenceNumber: number): Promise<Container<RootSchema>>;
    /** The parts that were added after the point are empty. */
    openAt<S extends ContainerSchema>(id: string, sequenceNumber: number, schema: S, options?: WaitOptions): Promise<Container<S>>;
    /** Opens a private copy of an existing document, for example for a dialog with Save and Cancel. */
    draft(id: string): Promise<Draft<RootSchema>>;
    /** With a `sequenceNumber`, the promise rejects like that of {@link openAt}. */
    draft<S extends ContainerSchema>(id: string, schema: S, options?: DraftOptions): Promise<Draft<S>>;
    /** Lists the named versions of a document, the latest point first. */
    namedVersions(id: string, options?: WaitOptions): Promise<NamedVersion[]>;
    /** Gives a name to a point, by default to the latest one that the service has stored. */
    saveVersion(id: string, name: string, options?: WaitOptions & { readonly sequenceNumber?: number | undefined }): Promise<NamedVersion>;
    /** Changes the name of the {@link NamedVersion} with the id `version`. This needs the scope `doc:manage`. */
    renameVersion(id: string, version: string, name: string, options?: WaitOptions): Promise<NamedVersion>;
    /** Deletes the {@link NamedVersion} with the id `version`. This needs the scope `doc:manage`. */
    deleteVersion(id: string, version: string, options?: WaitOptions): Promise<void>;
    /**
     * Permanently erases the history before a point, by default the latest one, with the earlier named versions and all
     * that had been deleted by then. This needs the scope `doc:manage`. After the status 503, repeat the request.
     * The status 409 means that later edits change or repeat deleted content; the message names the first point that erases it.
     */
    eraseHistory(id: string, options?: WaitOptions & { readonly sequenceNumber?: number | undefined }): Promise<ErasureResult>;
    /** Gives a document, some of its parts, or one field, row or text the content that it had at a point. That is one edit by this user. */
    restore(id: string, sequenceNumber: number, options?: RestoreOptions): Promise<RestoreResult>;
    /** Tells what {@link restore} would change and leave out. It needs the same rights, but runs no rule or hook. */
    previewRestore(id: string, sequenceNumber: number, options?: RestoreOptions): Promise<RestorePreview>;
    /**
     * Takes back the changes of some edits, and keeps all later ones. That is one edit by this user. It rejects with the status 409 if
     * later work would go with a row, unless `digest` is that of a preview which has named it, and with 410 if the history lacks the edits.
     */
    revert(id: string, edits: readonly RevertedEdit[], options?: Omit<RestoreOptions, "parts">): Promise<RestoreResult>;
    /** Tells what {@link revert} would change, keep and discard. It needs the same rights, but runs no rule or hook. */
    previewRevert(id: string, edits: readonly RevertedEdit[], options?: WaitOptions): Promise<RevertPreview>;
    /** Lists earlier versions of a document, latest first, at most 100: its summaries. */
    versions(id: string, options?: WaitOptions): Promise<DocumentVersion[]>;
    /**
     * Opens an earlier version of a document. It is read-only and has no connection.
     *
     * @param version the id of a {@link DocumentVersion}
     */
    openVersion<S extends ContainerSchema>(id: string, version: string, schema: S, options?: WaitOptions): Promise<Container<S>>;
    /**
     * Copies an earlier version of a document into a new one.
     *
     * @param version the id of a {@link DocumentVersion}
     * @param newId the id of the new document, by default chosen by the service
     * @returns the id of the new document
     */
    copy(id: string, version: string, newId?: string, options?: WaitOptions): Promise<string>;
    /** Creates a detached document. It exists only in this client until {@link Container.attach} is called. */
    createContainer<S extends ContainerSchema>(schema: S): Promise<Container<S>>;
    /**
     * Loads a document and connects to it, as in Fluid. Unlike {@link openExisting}, it has neither a store nor undo.
     *
     * The promise rejects with status 404 if the document does not exist, and with 422 if it cannot be decoded or lacks an
     * initial object of the schema.
     */
    getContainer<S extends ContainerSchema>(id: string, schema: S, options?: WaitOptions): Promise<Container<S>>;
}

/**
 * A service for tests, with the sequencer of the real one. Its documents last as long as this object.
 *
 * ```ts
 * const service = ThalwegClient.inMemory();
 * const ada = await service.client("Ada").open("poll");
 * const bob = await service.client("Bob").open("poll");
 * ada.initialObjects.root.set("lunch", "soup");
 * await service.settled();
 * bob.initialObjects.root.get("lunch"); // "soup"
 * service.close();
 * ```
 *
 * The service is a separate file, which is loaded when it is needed. Bundlers leave it out unless the program has
 * `import "thalweg/testing"`.
 */
export class InMemoryService {
    private constructor();
    /**
     * Returns a new client. It opens documents by their ids, and cannot list them.
     *
     * @param user an object with an `id`, or a text that is both `id` and `name`
     * @param options `scopes` are those of a token, such as `["doc:read", "part:write:comments"]`. By default, the client may edit everything.
     */
    client(
        user: string | { readonly id: string; readonly [name: string]: JsonValue },
        options?: Pick<ClientOptions, "mode" | "summaries" | "store"> & { readonly scopes?: readonly string[] },
    ): ThalwegClient;
    /** Holds back what a client sends and receives, or what all existing ones do. Nothing is lost. */
    pause(client?: ThalwegClient): void;
    /** Ends the pause of a client, or of all. */
    resume(client?: ThalwegClient): void;
    /**
     * Resolves when everything is delivered that is not held back, including the edits that listeners make in response.
     * It does not wait for what clients delay, such as summaries and presence updates.
     */
    settled(): Promise<void>;
    /** Disposes of the documents of all clients, so that no timer keeps the process running. */
    close(): void;
}

export type ConnectionState = "disconnected" | "connecting" | "catchingUp" | "connected" | "closed";

export interface ContainerEvents {
    /** Data structures have changed, locally or remotely. Emitted at most once per turn of the event loop. */
    changed: {};
    connected: { clientId: string };
    disconnected: { reason: string };
    connectionStateChanged: { state: ConnectionState; clientId?: string; reason: string };
    /** It can have the `key` and the `sentence` of a {@link ThalwegError}, and so can `closed`. */
    reconnectScheduled: { delayMillis: number; status: number; reason: string; key?: string; sentence?: string };
    /** There are unacknowledged local edits. */
    dirty: {};
    /** All local edits are acknowledged. */
    saved: {};
    attached: { id: string };
    /** A sequenced message, local or remote, was processed. */
    op: {
        sequenceNumber: number;
        minimumSequenceNumber: number;
        clientId?: string;
        messageType: string;
        local: boolean;
    };
    channelAttached: { path: string; channelType: string; local: boolean };
    dataStoreAttached: { path: string; local: boolean };
    /** An operation could not be decoded, so this client no longer updates that data structure. The others keep working. */
    channelQuarantined: { path: string; sequenceNumber: number; reason: string };
    /** An operation was ignored because its address is unknown or cannot be decoded. */
    operationUnreadable: { sequenceNumber: number; reason: string };
    signal: { clientId?: string; signalType: string; content: JsonValue; local: boolean; address?: string };
    audienceChanged: { clientId: string; user: JsonValue; interactive: boolean; present: boolean };
    quorumChanged: {
        clientId: string;
        user: JsonValue;
        interactive: boolean;
        sequenceNumber: number;
        present: boolean;
    };
    proposalAccepted: { key: string; value: JsonValue; sequenceNumber: number };
    nacked: { reason: string };
    summaryAcknowledged: { handle: string; sequenceNumber: number };
    /** An event listener threw an error while a message from the service was processed. */
    listenerFailed: { error: unknown };
    closed: { status: number; reason: string; key?: string; sentence?: string };
}

/**
 * The target of a handle: a data structure, one of an unknown type (`foreign`), a data store, a blob, or `missing` if this
 * client does not have the target.
 */
export type Resolved =
    | { readonly kind: "structure"; readonly object: AnyStructure }
    | { readonly kind: "foreign"; readonly path: string; readonly type: string }
    | { readonly kind: "store"; readonly id: string }
    | { readonly kind: "blob" }
    | { readonly kind: "missing"; readonly path: string };

/** Work that is missing in a document, because the service has rejected it or another user has deleted its place. */
export interface ReturnedWork<S extends ContainerSchema = ContainerSchema> {
    /** The document as the user last saw it with the work: a closed container, which can be read. */
    readonly document: Container<S>;
    /** The operations that had no effect, oldest first, each with its reason. */
    readonly edits: readonly UnsentEdit[];
    /** The same edits as things that the user can repeat or dismiss one by one, oldest first. */
    readonly items: readonly ReturnedItem<S>[];
    /** The reason for the first edit, such as the text of a rule. */
    readonly reason: string;
    /** Deletes the work from the store or the tab. Does nothing after the document was closed. */
    dismiss(): void;
}

/**
 * One thing that a user has done, and that is missing in the document. It has the transactions that have returned together for
 * one reason and one target, and the later ones that needed them. Its `edits` lack the places for which the user has saved a
 * value since, and it goes when none is left. The `code` is `place-deleted` if another user has deleted its place.
 */
export interface ReturnedItem<S extends ContainerSchema = ContainerSchema> extends RejectedEdit {
    /** Tells it from the other items of its document, for example as the key in a list. */
    readonly id: string;
    /** That of its work. */
    readonly document: Container<S>;
    /** The place because of which it is back, or else its first one. */
    readonly target: EditPlace | undefined;
    /**
     * Those whose work it has met. `self` is its own author, for example in another tab. The list is empty after a rule's
     * rejection, and if they are unknown.
     */
    readonly users: readonly { readonly id: string; readonly name: string; readonly self: boolean }[];
    /** Whether {@link repeat} is possible now. */
    readonly canRepeat: boolean;
    /**
     * Makes all of it again as one new edit, on the same nodes and keys, and dismisses it. Rules check that edit, too.
     *
     * @returns false if nothing has changed: it has positions in a text or a matrix, a node or a destination is gone, or the
     * document cannot be edited
     */
    repeat(): boolean;
    /** Deletes it from its work, which goes with its last item. */
    dismiss(): void;
    /** Keeps `thalweg-status` from showing it, because this page does. The status can then say "Saved", but the item stays in the list. */
    takeOver(): void;
    readonly takenOver: boolean;
}

/** What an edit that the document lacks has done, and where. */
export interface EditPlace {
    /** Any other edit, such as a format or an increment, is a `change`. */
    readonly action: "set" | "insert" | "remove" | "move" | "change";
    /** The key of the initial object. It is missing if a handle leads to the data structure. */
    readonly part?: string;
    /** The keys and indexes inside the data structure, as the author saw it. A move has those of its destination. */
    readonly path: readonly (string | number)[];
    /** In a tree: for each step of the path the identifier of the node there, or an empty string. */
    readonly identifiers?: readonly string[];
    /** What was written, or the simple fields of the node that was removed or moved. A secret has none. */
    readonly value?: JsonValue;
    /** In a tree: the simple value that the field had before. */
    readonly replaced?: JsonValue;
    /** The identifiers in a value that was written. */
    readonly contains?: readonly string[];
    /** The position after a removed range of a text or a matrix. */
    readonly end?: number;
    /** Whether the state in which it was made is gone, so that its indexes may be those of other nodes. */
    readonly inexact?: true;
}

/** An edit that the service has rejected, and that the client has therefore taken back. */
export interface RejectedEdit {
    /** The text of the rule, for the author. */
    readonly reason: string;
    /** If Thalweg has worded the reason, the name of the elements' text for it, and the values of that text. */
    readonly key?: string;
    readonly arguments?: readonly string[];
    /** The field that the rule has named. The check of the type names the part and path, like `header.amount`. */
    readonly field?: string;
    /** The code that the rule has named; `invalid-value` for a new value that the type cannot read, `unreadable-value` for an older one. */
    readonly code?: string;
    /** The operations of the edit, followed by those of the later edits that needed it. */
    readonly edits: readonly UnsentEdit[];
}

/** An edit that the service has neither accepted nor rejected. It is sent again, and all later edits wait behind it. */
export interface DeferredEdit {
    /** The reason that the service gave for the latest attempt. */
    readonly reason: string;
    /** The name of the elements' text for that reason, such as `reasonStorageFull`. */
    readonly key?: string;
    /** How often the service has deferred the edit since the document was opened: at least 1. */
    readonly attempts: number;
    /** The operations of the edit. */
    readonly edits: readonly UnsentEdit[];
    /**
     * Gives the edit up. It is taken back and reported like a rejected one as soon as the client has connected again. Does
     * nothing if the service has decided by then.
     */
    readonly discard: () => void;
}

/** An edit that was not added to the document. */
export interface UnsentEdit {
    /** The path of the data structure, as in handles; `/` for acknowledged edits that the service has lost. */
    readonly path: string;
    /** The operation as it would have been sent; null for a new data structure or blob. */
    readonly operation: JsonValue;
    readonly reason: string;
    /** The labels of that reason, as in a {@link RejectedEdit}. A pending edit has the code `pending`. */
    readonly code?: string;
    readonly key?: string;
    readonly arguments?: readonly string[];
    /** It is the same each time this edit is reported, also after a reload. A new data structure or blob may have none. */
    readonly id?: string;
    /** What it has done, and where. */
    readonly places: readonly EditPlace[];
}

/** Options for opening a {@link Draft}. */
export interface DraftOptions extends Pick<OpenOptions, "signal" | "undoAll"> {
    /** The point in the history that is copied. By default, the latest one that the service has stored. */
    readonly sequenceNumber?: number | undefined;
}

/**
 * A private copy of a document. It receives no edits of others, and sends its own only when it is merged. They then merge like
 * edits that were made offline. {@link close} discards it.
 *
 * A draft has no connection and no store. Nobody sees its presence, and {@link synced} waits for the merge. It cannot upload
 * blobs, or edit queues, registers, claims, pacts and tasks.
 */
export class Draft<S extends ContainerSchema = ContainerSchema> extends Container<S> {
    private constructor();
    /**
     * Sends all edits as one batch, which the service stores completely or not at all. This waits while there is no connection.
     * Meanwhile the draft is {@link readOnly}.
     *
     * After a success the draft is closed, and can still be read. After a failure it keeps its edits, and may also show those
     * that others have made. If a rule has rejected it, it can be corrected and merged again.
     *
     * @returns the sequence number of the batch, or that of the draft if it has no edits. It rejects with status 403 because of
     * a rule, a lock or the token, with 410 if the service no longer has the history since the draft's point, and with 413 if
     * the batch is too large. After status 0, for example if the draft was closed meanwhile, the edits may have been stored
     */
    merge(): Promise<number>;
    /**
     * Like {@link merge}, but only if the document has no edit after the point at which the draft was opened.
     *
     * @returns also rejects with status 409 if there is such an edit, and with 501 if the service cannot decide that. The draft
     * can still be merged with {@link merge} then
     */
    mergeIfUnchanged(): Promise<number>;
}

/** A document and its connection to the service. */
export class Container<S extends ContainerSchema = ContainerSchema> implements Emitter<ContainerEvents> {
    protected constructor();
    /**
     * Uploads a detached document to the service and connects to it.
     *
     * @returns the id of the document
     */
    attach(options?: WaitOptions): Promise<string>;
    readonly attachState: "detached" | "attaching" | "attached";
    /** The id of the document, or undefined until it is attached. */
    readonly id: string | undefined;
    /** The objects that the schema declares. Each read returns the same instances. */
    readonly initialObjects: InitialObjects<S>;
    /** Creates a data structure. Other clients can access it once its {@link SharedObject.handle} is stored in the document. */
    create<T>(type: Structure<T>): T;
    /**
     * Creates a data store with empty data structures. It becomes a permanent part of the document once its handle is stored
     * in the document.
     *
     * @param packagePath identifies the purpose of the store; for a data object of a Fluid client, `["rootDO", type]`
     * @param schema      the data structures by their ids
     * @returns the handle of the store; that of a data structure has the same `url` followed by a slash and its id
     */
    addStore(packagePath: readonly string[], schema: ContainerSchema): Handle;
    resolve(handle: Handle): Resolved;
    /**
     * Uploads binary data that is too large for a value.
     *
     * @returns a handle to store in the document. It rejects with the reason if the service refuses the attachment
     */
    uploadBlob(bytes: Uint8Array, options?: WaitOptions): Promise<Handle>;
    /** Whether a call of {@link uploadBlob} has not ended. Neither {@link dirty} nor {@link synced} covers its bytes. */
    readonly uploading: boolean;
    /** Adds a listener for changes of {@link uploading}, and returns a function that removes it. */
    onUploadingChanged(listener: (uploading: boolean) => void): () => void;
    readBlob(handle: Handle, options?: WaitOptions): Promise<Bytes>;
    readonly connectionState: ConnectionState;
    /** The id of the current connection, or undefined while there is none. */
    readonly clientId: string | undefined;
    /** Connects, and reconnects until {@link disconnect} is called. Loading or attaching a document does this automatically. */
    connect(): void;
    /** Disconnects without reconnecting. Edits remain pending until {@link connect} is called. */
    disconnect(): void;
    /**
     * Closes the document permanently. Pending edits are sent before, for at most five seconds and not while disconnected. All
     * promises that are pending then reject. It rejects if an edit is neither at the service nor in a store, and neither a
     * listener nor {@link synced} has reported that. The document is closed nevertheless, and the tab forgets its work. A draft
     * and a detached document never reject.
     *
     * @param options with `discard`, it closes at once, and gives up such edits without an error
     */
    close(options?: { readonly discard?: boolean | undefined }): Promise<void>;
    readonly disposed: boolean;
    /** Whether edits throw, because the user may only read. Without a connection, the last known value. */
    readonly readOnly: boolean;
    /**
     * Adds a listener for changes of {@link readOnly}. Edits that are pending when the user loses the right to write stay
     * pending and are sent if it is granted again. Promises that wait for them reject with status 403.
     *
     * @returns a function that removes the listener
     */
    onReadOnlyChanged(listener: (readOnly: boolean) => void): () => void;
    /**
     * Whether the document is locked. Unless the lock exempts a part that the user may edit, it is {@link readOnly}. If it is
     * then also {@link dirty}, it differs from the locked document by edits that are sent after it is unlocked.
     */
    readonly locked: boolean;
    /** The user claim of the latest access token, also while there is no connection. It is empty if that is unknown. */
    readonly user: { readonly [name: string]: JsonValue };
    /**
     * Whether the user may edit an initial object: the document has it and is not {@link readOnly}, and neither the token nor a
     * lock limits edits to others.
     */
    canEdit(part: string): boolean;
    /** Whether the user may suggest changes to the texts of an initial object: with the scope `part:suggest:NAME`, or if {@link canEdit} is true. */
    canSuggest(part: string): boolean;
    /**
     * Adds a listener for edits that the service has rejected. They are no longer in the document, the store and the undo stack
     * then. It also receives the rejections for which there was no listener, and those in containers that replace this one.
     *
     * @returns a function that removes the listener
     */
    onRejectedEdit(listener: (rejected: RejectedEdit) => void): () => void;
    /**
     * Adds a listener for an edit that the service defers, for example because a rule fails. It receives the edit after each
     * attempt, at once if one waits, and `undefined` when none waits any more. It stays in containers that replace this one.
     *
     * @returns a function that removes the listener
     */
    onDeferredEdit(listener: (deferred: DeferredEdit | undefined) => void): () => void;
    /** Whether there are unacknowledged local edits. */
    readonly dirty: boolean;
    /**
     * The local edits that the service has not acknowledged, for example after the document was closed by an error. Their
     * `reason` is always `not acknowledged`. Without a store, the edits that the client has given up precede them.
     */
    readonly unsentEdits: readonly UnsentEdit[];
    /**
     * Continues in a new container if this one cannot continue. Without this call, it is closed then with the status 410. In
     * both cases it can still be read. Call this method on the new container, too. The `cause` is one of:
     *
     * - `outdated`: it was offline for so long that the service has deleted operations that it missed.
     * - `restored`: the service has lost operations that it had received, for example because a backup was restored. Their edits
     *   exist only in this container.
     * - `recreated`: the document was deleted, and another one has its id. No edit was sent to that one.
     *
     * @param listener receives the new container, which contains the edits of this one, and the edits that could not be added
     */
    replaceWhenOutdated(
        listener: (replacement: {
            container: Container<S>;
            unsentEdits: readonly UnsentEdit[];
            cause: "outdated" | "restored" | "recreated";
        }) => void,
    ): void;
    /** The sequence number of the last processed message. */
    readonly sequenceNumber: number;
    /** The data structures that this client no longer updates, by path, with the reason. */
    readonly quarantined: { readonly [path: string]: string };
    /** Resolves once the document is connected. Rejects if it is closed before. */
    connected(options?: WaitOptions): Promise<void>;
    /**
     * Resolves once the service has stored all local edits. Rejects if the document is closed or becomes read-only before, with
     * status 403 if the service rejects an edit, and while it refuses a blob that is in the store. A rejection that no listener
     * and no waiting call has received makes the next call reject. So does an edit whose place another user has deleted, with
     * status 409, unless a store or a listener for returned work has it.
     */
    synced(options?: WaitOptions): Promise<void>;
    /** Resolves once the {@link OpenOptions.store} has all local edits. Rejects if it fails, or if there is none. */
    stored(options?: WaitOptions): Promise<void>;
    /**
     * Sets the listener for edits that cannot be sent, because an error has closed the document or it was loaded again. The
     * listener also receives those that were reported before it was set, and stays set in a replacing container.
     *
     * With a store, it also receives the edits of earlier openings. An edit stays in the store until the listener has returned,
     * or until the promise that it returns has resolved.
     */
    onUnsentEdit(listener: (edit: UnsentEdit) => unknown): void;
    /**
     * Sets a listener that receives the edits of {@link onUnsentEdit} together with the document as the user last saw it: a
     * closed container, from which the application can show or copy the work. Both stay in the store until the listener has
     * returned, or until the promise that it returns has resolved. If you use both listeners, set this one first.
     *
     * @throws if the document has no store
     */
    onUnsentWork(listener: (work: { readonly document: Container<S>; readonly edits: readonly UnsentEdit[] }) => unknown): void;
    /**
     * Sets the listener for work that the service has rejected, or whose place another user has deleted. It is called once for
     * all edits that were pending together, when the service has decided on them, also for containers that replace this one.
     * With a store, each opening returns the work again until it is dismissed, and {@link onUnsentWork} receives it if this
     * listener is not set. Without a store, the last 20 pieces of work wait for the first listener.
     */
    onReturnedWork(listener: (work: ReturnedWork<S>) => void): void;
    /**
     * Adds a listener for the same work, of which there can be any number. It receives all work that is not dismissed, oldest
     * first: immediately, and whenever that changes. New work is listed before the event `saved`. Without a store, the tab keeps
     * it across reloads until it is dismissed. The list also has the edits that cannot be sent, unless a store passes them to a
     * listener of {@link onUnsentWork} or {@link onUnsentEdit}.
     *
     * @returns a function that removes the listener
     */
    watchReturnedWork(listener: (work: readonly ReturnedWork<S>[]) => void): () => void;
    /**
     * Deletes the edits that the service has not acknowledged, including those of earlier openings and those that wait for
     * {@link onUnsentWork}. Edits that are on their way may still arrive. If this container has pending edits, the document
     * continues in a new one without them: see {@link replaceWhenOutdated}.
     *
     * @returns resolves once the store no longer has the edits; rejects if the document is closed, or has no store and is not
     * connected and {@link locked}. Without a store, the container stays the same
     */
    discardPending(): Promise<void>;
    /**
     * Sets the listener for a full or damaged store, and for blobs in it that the service refuses. It also receives earlier
     * failures. The document remains usable.
     *
     * @throws if the document has no store
     */
    onStoreFailure(listener: (error: Error) => void): void;
    /**
     * Runs a synchronous function whose edits other clients see all at once. If the function throws, its edits are rolled
     * back, the caller gets the thrown value, and what could be redone still can.
     */
    edit<R>(edits: () => R extends PromiseLike<unknown> ? never : R): R;
    /**
     * Like {@link edit}, but makes no step in the stack of the document or of an {@link UndoRedoStackManager}, and neither do the edits
     * that listeners make meanwhile. What could be redone still can, and undo treats these edits like those of another user. Inside
     * `Tree.runTransaction`, it cannot edit that tree.
     */
    editWithoutUndo<R>(edits: () => R extends PromiseLike<unknown> ? never : R): R;
    /**
     * Makes all edits from now on one step of {@link undo}, as for a drag. The step ends with {@link endUndoStep}, an undo, a redo or
     * the next call of this method. Each edit is still sent at once, and one that is returned leaves the step alone.
     */
    beginUndoStep(): void;
    /** Ends the step of {@link beginUndoStep}. Does nothing if none is open. */
    endUndoStep(): void;
    /**
     * Iterates over the initial objects: now, and again after each change, until the document is closed.
     *
     * ```ts
     * for await (const { votes } of poll.changes()) {
     *     console.log(votes.value);
     * }
     * ```
     */
    changes(options?: WaitOptions): AsyncIterableIterator<InitialObjects<S>>;
    /**
     * Undoes the latest edit of this client; a call of {@link edit} counts as one. What others have written since stays.
     *
     * Only for drafts and documents from {@link ThalwegClient.open} and {@link ThalwegClient.create}, which record the edits of
     * all maps, directories, cells, counters, OR-maps, strings, trees and matrices.
     *
     * @returns whether anything was undone
     */
    undo(): boolean;
    /** @returns whether anything was redone */
    redo(): boolean;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** What the latest {@link undo} or {@link redo} has done, and why it has skipped the rest. A step that cannot be undone at all leaves the stack. */
    readonly undoOutcome: UndoOutcome;
    /** Writes a summary, or has the service write it if the document has rules. Only for clients in `summarizer` mode. */
    summarize(options?: WaitOptions): Promise<{ readonly handle: string; readonly sequenceNumber: number }>;
    /** Sends a message to all connected clients, or to one. Signals are neither ordered nor persisted. */
    signal<V>(type: string, content: JsonInput<V>, targetClientId?: string): void;
    /**
     * Proposes a quorum value. Once all writing clients have processed the proposal, it is accepted and `proposalAccepted`
     * is emitted. A proposal is not resent after a disconnect.
     */
    propose<V>(key: string, value: JsonInput<V>): void;
    /** Returns an accepted quorum value. */
    accepted(key: string): JsonValue | undefined;
    readonly audience: Audience;
    /** The presence of this document. This client joins it on the first read. */
    readonly presence: Presence;
    on<Name extends keyof ContainerEvents>(
        event: Name,
        listener: (event: EventOf<Name, ContainerEvents[Name]>) => void,
    ): () => void;
    on(
        event: "*",
        listener: (event: { [Name in keyof ContainerEvents]: EventOf<Name, ContainerEvents[Name]> }[keyof ContainerEvents]) => void,
    ): () => void;
    off: Emitter<ContainerEvents>["off"];
}

// ------------------------------------------------------------------------------------------------------ audience

/** A user with at least one connection to the document. */
export interface Member {
    readonly id: string;
    readonly name: string;
    /** The user claim of the access token. */
    readonly user: { readonly [name: string]: JsonValue };
    readonly connections: readonly { readonly id: string; readonly mode: "write" | "read" }[];
}

export interface AudienceEvents {
    memberAdded: { clientId: string; member: Member };
    memberRemoved: { clientId: string; member: Member };
}

/** The users who are connected to a document. */
export class Audience implements Emitter<AudienceEvents> {
    private constructor();
    members(): Member[];
    /** Returns the user of this client, or undefined while it is disconnected. */
    myself(): Member | undefined;
    on: Emitter<AudienceEvents>["on"];
    off: Emitter<AudienceEvents>["off"];
}

// ----------------------------------------------------------------------------------------------- data structures

/** The base class of all distributed data structures. */
export abstract class SharedObject<Events = {}> implements Emitter<Events> {
    protected constructor();
    readonly id: string;
    /** A reference to this object that can be stored in a value. */
    readonly handle: Handle;
    /** The number of unacknowledged local operations. */
    readonly pendingCount: number;
    on: Emitter<Events>["on"];
    off: Emitter<Events>["off"];
}

/** The base class of the CRDTs. Their operations tolerate reordering and duplicates. */
export abstract class SharedLattice<Events> extends SharedObject<Events> {
    protected constructor();
    /**
     * Merges an operation that was received over another transport than the service.
     *
     * @param operation in its wire format
     * @returns whether the state changed
     */
    merge(operation: JsonValue): boolean;
}

/** Any data structure of this module. */
export type AnyStructure =
    | SharedMap
    | SharedDirectory
    | SharedCell
    | SharedCounter
    | ConsensusRegisterCollection
    | ConsensusQueue
    | TaskManager
    | PactMap
    | SharedClaims
    | SharedPnCounter
    | SharedGCounter
    | SharedGSet
    | SharedTwoPhaseSet
    | SharedOrSet
    | SharedCounterMap
    | SharedRegisterMap;

export interface MapEvents {
    valueChanged: { key: string; previousValue?: JsonValue; local: boolean };
    clear: { local: boolean };
}

/** A key-value map, compatible with Fluid's. Concurrent writes of a key resolve by last writer wins (LWW). */
export class SharedMap extends SharedObject<MapEvents> {
    private constructor();
    static type(): string;
    get(key: string): JsonValue | undefined;
    has(key: string): boolean;
    readonly size: number;
    keys(): string[];
    entries(): [string, JsonValue][];
    /** Whether the current state of a key results from an unacknowledged local edit. */
    pending(key: string): boolean;
    set<V>(key: string, value: JsonInput<V>): void;
    delete(key: string): boolean;
    clear(): void;
}

export interface DirectoryEvents {
    valueChanged: { path: string; key: string; previousValue?: JsonValue; local: boolean };
    /** A remote clear did not affect this key, because it has an unacknowledged local edit. */
    valueKept: { path: string; key: string; clearedValue?: JsonValue; local: boolean };
    clear: { path: string; local: boolean };
    subDirectoryCreated: { path: string; local: boolean };
    subDirectoryDeleted: { path: string; local: boolean };
    disposed: { path: string; local: boolean };
    undisposed: { path: string; local: boolean };
}

/** The operations of the root and of all subdirectories. */
export interface DirectoryVerbs {
    readonly path: string;
    /** Whether this directory or one of its ancestors was deleted. */
    readonly disposed: boolean;
    get(key: string): JsonValue | undefined;
    has(key: string): boolean;
    readonly size: number;
    keys(): string[];
    entries(): [string, JsonValue][];
    pending(key: string): boolean;
    set<V>(key: string, value: JsonInput<V>): void;
    delete(key: string): boolean;
    clear(): void;
    createSubDirectory(name: string): Directory;
    getSubDirectory(name: string): Directory | undefined;
    hasSubDirectory(name: string): boolean;
    pendingSubDirectory(name: string): boolean;
    deleteSubDirectory(name: string): boolean;
    /** Returns the names of the direct subdirectories. */
    subdirectories(): string[];
    getWorkingDirectory(path: string): Directory | undefined;
}

/** A subdirectory of a {@link SharedDirectory}. Each lookup may return a new instance for the same directory. */
export class Directory implements DirectoryVerbs, Emitter<DirectoryEvents> {
    private constructor();
    readonly path: string;
    readonly disposed: boolean;
    get(key: string): JsonValue | undefined;
    has(key: string): boolean;
    readonly size: number;
    keys(): string[];
    entries(): [string, JsonValue][];
    pending(key: string): boolean;
    set<V>(key: string, value: JsonInput<V>): void;
    delete(key: string): boolean;
    clear(): void;
    createSubDirectory(name: string): Directory;
    getSubDirectory(name: string): Directory | undefined;
    hasSubDirectory(name: string): boolean;
    pendingSubDirectory(name: string): boolean;
    deleteSubDirectory(name: string): boolean;
    subdirectories(): string[];
    getWorkingDirectory(path: string): Directory | undefined;
    on: Emitter<DirectoryEvents>["on"];
    off: Emitter<DirectoryEvents>["off"];
}

/** The root of a tree of key-value maps, compatible with Fluid's. It emits the events of the whole tree. */
export class SharedDirectory extends SharedObject<DirectoryEvents> implements DirectoryVerbs {
    private constructor();
    static type(): string;
    readonly path: string;
    readonly disposed: boolean;
    get(key: string): JsonValue | undefined;
    has(key: string): boolean;
    readonly size: number;
    keys(): string[];
    entries(): [string, JsonValue][];
    pending(key: string): boolean;
    set<V>(key: string, value: JsonInput<V>): void;
    delete(key: string): boolean;
    clear(): void;
    createSubDirectory(name: string): Directory;
    getSubDirectory(name: string): Directory | undefined;
    hasSubDirectory(name: string): boolean;
    pendingSubDirectory(name: string): boolean;
    deleteSubDirectory(name: string): boolean;
    subdirectories(): string[];
    getWorkingDirectory(path: string): Directory | undefined;
}

export interface CellEvents {
    valueChanged: { value: JsonValue; local: boolean };
    delete: { local: boolean };
}

/** A single value, compatible with Fluid's. Concurrent writes resolve by last writer wins (LWW). */
export class SharedCell extends SharedObject<CellEvents> {
    private constructor();
    static type(): string;
    get(): JsonValue | undefined;
    readonly empty: boolean;
    readonly pending: boolean;
    set<V>(value: JsonInput<V>): void;
    delete(): void;
}

/** A counter, compatible with Fluid's. Concurrent increments add up. */
export class SharedCounter extends SharedObject<{
    incremented: { incrementAmount: number; newValue: number; local: boolean };
}> {
    private constructor();
    static type(): string;
    readonly value: number;
    /** The value without unacknowledged local edits. */
    readonly sequencedValue: number;
    /** @param amount a safe integer, negative to decrement */
    increment(amount: number): void;
}

/** The outcome of an operation whose result will never be known. */
export type Unsettled =
    /** The operation was rolled back before it was sent. */
    | { readonly status: "aborted" }
    /** The document was closed before the operation was acknowledged; it may or may not take effect. */
    | { readonly status: "unknown"; readonly reason: string };

export type WriteOutcome =
    | { readonly status: "won" }
    /** A concurrent write was sequenced first; `value` is the agreed value. */
    | { readonly status: "lost"; readonly value: JsonValue }
    | Unsettled;

/** Registers whose writes take effect only once they are sequenced, compatible with Fluid's. */
export class ConsensusRegisterCollection extends SharedObject<{
    atomicChanged: { key: string; value: JsonValue; local: boolean };
    versionChanged: { key: string; value: JsonValue; atomic: boolean; local: boolean };
    aborted: { key: string; value: JsonValue; local: boolean };
}> {
    private constructor();
    static type(): string;
    /** @param policy of concurrent writes, `atomic` (the default) returns the first that was sequenced, `lww` the last */
    read(key: string, policy?: "atomic" | "lww"): JsonValue | undefined;
    /** Returns the values of concurrent writes in the order in which they were sequenced. */
    readVersions(key: string): JsonValue[];
    keys(): string[];
    write<V>(key: string, value: JsonInput<V>, options?: WaitOptions): Promise<WriteOutcome>;
}

export type AcquireOutcome =
    | { readonly status: "acquired"; readonly acquisition: Acquisition }
    | { readonly status: "empty" }
    | Unsettled;

export type CompleteOutcome =
    | { readonly status: "completed" }
    /** The connection was lost, so that the item returns to the queue. */
    | { readonly status: "returned" }
    | Unsettled;

/** A queue that hands each item to one client, compatible with Fluid's. */
export class ConsensusQueue extends SharedObject<{
    add: { value: JsonValue; newlyAdded: boolean; returnedFrom?: string; local: boolean };
    acquire: { acquireId: string; value: JsonValue; clientId?: string; local: boolean };
    complete: { acquireId: string; value: JsonValue; local: boolean };
    localRelease: { acquireId: string; value: JsonValue; intentional: boolean; local: boolean };
    missed: { local: boolean };
    aborted: { local: boolean };
}> {
    private constructor();
    static type(): string;
    readonly size: number;
    items(): JsonValue[];
    /** Returns the items that clients have acquired and neither completed nor released. */
    jobs(): { readonly acquireId: string; readonly value: JsonValue; readonly clientId?: string }[];
    add<V>(value: JsonInput<V>, options?: WaitOptions): Promise<{ readonly status: "added" } | Unsettled>;
    acquire(options?: WaitOptions): Promise<AcquireOutcome>;
    /** Like {@link acquire}, but waits for an item while the queue is empty. */
    waitAndAcquire(options?: WaitOptions): Promise<AcquireOutcome>;
}

/** A queue item that this client has acquired, until it is completed or released, or the connection is lost. */
export class Acquisition {
    private constructor();
    readonly id: string;
    readonly value: JsonValue;
    /** Whether this client has completed or released the item. */
    readonly over: boolean;
    complete(options?: WaitOptions): Promise<CompleteOutcome>;
    release(): void;
}

export type TaskOutcome =
    | { readonly status: "assigned" }
    | { readonly status: "completed" }
    | { readonly status: "abandoned" }
    | { readonly status: "disconnected" }
    | Unsettled;

/** Assigns each task to one client at a time, compatible with Fluid's. */
export class TaskManager extends SharedObject<{
    queued: { taskId: string; clientId: string; local: boolean };
    left: { taskId: string; clientId: string; local: boolean };
    completed: { taskId: string; local: boolean };
    assigned: { taskId: string; local: boolean };
    lost: { taskId: string; local: boolean };
    rolledBack: { taskId: string; local: boolean };
}> {
    private constructor();
    static type(): string;
    assigned(taskId: string): boolean;
    queued(taskId: string): boolean;
    subscribed(taskId: string): boolean;
    readonly canVolunteer: boolean;
    /** Returns the tasks that are assigned to a client. */
    tasks(): string[];
    /** Returns the client ids in the queue for a task. The first one has the task. */
    queue(taskId: string): string[];
    volunteerForTask(taskId: string, options?: WaitOptions): Promise<TaskOutcome>;
    /** Volunteers now and after each reconnect, until the task is abandoned or completed. */
    subscribeToTask(taskId: string): void;
    abandon(taskId: string): void;
    complete(taskId: string): void;
}

export type PactOutcome = { readonly status: "accepted" } | { readonly status: "refused" } | Unsettled;

/** A key-value map whose writes take effect once all connected clients have accepted them, compatible with Fluid's. */
export class PactMap extends SharedObject<{
    pending: { key: string; value?: JsonValue; local: boolean };
    signedOff: { key: string; clientId: string; local: boolean };
    accepted: { key: string; value?: JsonValue; previousValue?: JsonValue; local: boolean };
    refused: { key: string; value?: JsonValue; local: boolean };
    aborted: { key: string; value?: JsonValue; local: boolean };
}> {
    private constructor();
    static type(): string;
    get(key: string): JsonValue | undefined;
    getWithDetails(key: string): { readonly value?: JsonValue; readonly acceptedSequenceNumber: number } | undefined;
    isPending(key: string): boolean;
    getPending(key: string): JsonValue | undefined;
    /** Returns the ids of the clients that have not yet accepted the pending value. */
    expectedSignoffs(key: string): string[];
    keys(): string[];
    set<V>(key: string, value: JsonInput<V>, options?: WaitOptions): Promise<PactOutcome>;
    delete(key: string, options?: WaitOptions): Promise<PactOutcome>;
}

export type ClaimOutcome =
    | { readonly status: "accepted"; readonly value: JsonValue }
    | { readonly status: "lost"; readonly holder: JsonValue }
    | { readonly status: "alreadyClaimed"; readonly holder: JsonValue }
    | { readonly status: "alreadyPending" }
    | Unsettled;

/** Exclusive claims: each key belongs to the claim that was sequenced first. */
export class SharedClaims extends SharedObject<{
    claimed: { key: string; value: JsonValue; previousValue?: JsonValue; local: boolean };
    released: { key: string; previousValue?: JsonValue; local: boolean };
    filed: { key: string; value: JsonValue; local: boolean };
    lost: { key: string; value: JsonValue; holder: JsonValue; local: boolean };
    aborted: { key: string; value: JsonValue; local: boolean };
}> {
    private constructor();
    static type(): string;
    /** Returns the value of the accepted claim, or undefined if the key is free. */
    holder(key: string): JsonValue | undefined;
    keys(): string[];
    pending(key: string): boolean;
    /**
     * Claims a free key.
     *
     * @param value identifies the holder; not null
     */
    claim<V>(key: string, value: JsonInput<V>, options?: WaitOptions): Promise<ClaimOutcome>;
    /**
     * Replaces the current holder, unless another client does so first.
     *
     * @param value the new holder, or null to release the key
     */
    compareAndSet<V>(key: string, value: JsonInput<V>, options?: WaitOptions): Promise<ClaimOutcome>;
    release(key: string, options?: WaitOptions): Promise<ClaimOutcome>;
}

/** A counter that can be incremented and decremented (PN-counter). */
export class SharedPnCounter extends SharedLattice<{
    updated: { amount: number; newValue: number; local: boolean };
}> {
    private constructor();
    static type(): string;
    readonly value: number;
    /** The sum of all increments. */
    readonly increments: number;
    /** The sum of all decrements, 0 or more. */
    readonly decrements: number;
    /** The value without unacknowledged local edits. */
    readonly sequencedValue: number;
    /** @param amount a safe integer, negative to decrement */
    update(amount: number): void;
}

/** A counter that can only be incremented (G-counter). */
export class SharedGCounter extends SharedLattice<{
    incremented: { amount: number; newValue: number; local: boolean };
}> {
    private constructor();
    static type(): string;
    readonly value: number;
    /** The value without unacknowledged local edits. */
    readonly sequencedValue: number;
    /** @param amount a safe integer, 0 or more */
    increment(amount: number): void;
}

export interface SetEvents {
    added: { element: string; local: boolean };
    removed: { element: string; local: boolean };
}

/** The base class of the sets of strings. */
export abstract class SharedSet extends SharedLattice<SetEvents> {
    protected constructor();
    has(element: string): boolean;
    pending(element: string): boolean;
    elements(): string[];
    /** Returns the elements without unacknowledged local edits. */
    sequencedElements(): string[];
}

/** A set from which elements cannot be removed (G-set). */
export class SharedGSet extends SharedSet {
    private constructor();
    static type(): string;
    add(element: string): boolean;
}

/** A set to which removed elements cannot be added again (2P-set). */
export class SharedTwoPhaseSet extends SharedSet {
    private constructor();
    static type(): string;
    add(element: string): boolean;
    remove(element: string): boolean;
    /** Whether an element was removed and therefore cannot be added again. */
    removed(element: string): boolean;
}

/** An observed-remove set (OR-set): an element that is added and removed concurrently stays. */
export class SharedOrSet extends SharedSet {
    private constructor();
    static type(): string;
    add(element: string): void;
    remove(element: string): boolean;
}

export interface OrMapEvents {
    /** A key was added. */
    opened: { key: string; value: JsonValue; local: boolean };
    /** A counter changed. */
    tallied: { key: string; amount: number; newValue: number; local: boolean };
    /** A register was written, or a write was taken back. */
    written: { key: string; value: JsonValue; previousValue?: JsonValue; local: boolean };
    /** The result of {@link SharedOrMap.removing} changed. */
    striking: { key: string; striking: boolean; local: boolean };
    removed: { key: string; local: boolean };
}

/**
 * An observed-remove map (OR-map): a key that is added and removed concurrently stays.
 *
 * Removals are not optimistic: a key remains until its removal is sequenced. If a key is added again, it has the value that
 * it had before.
 */
export abstract class SharedOrMap extends SharedLattice<OrMapEvents> {
    protected constructor();
    keys(): string[];
    readonly size: number;
    has(key: string): boolean;
    pending(key: string): boolean;
    /** Whether this client has removed a key and the removal is not yet acknowledged. */
    removing(key: string): boolean;
    add(key: string): void;
    remove(key: string): boolean;
}

/** An OR-map of counters. */
export class SharedCounterMap extends SharedOrMap {
    private constructor();
    static type(): string;
    get(key: string): number;
    /** Returns the value without unacknowledged local edits. */
    sequenced(key: string): number;
    /** @param amount a safe integer, negative to decrement */
    increment(key: string, amount: number): void;
    /** Sets a count to 0. Concurrent increments are kept, and concurrent resets give 0. It neither adds nor removes the key. */
    reset(key: string): void;
}

/** An OR-map of values. Concurrent writes of a key resolve by last writer wins (LWW). */
export class SharedRegisterMap extends SharedOrMap {
    private constructor();
    static type(): string;
    get(key: string): JsonValue | undefined;
    set<V>(key: string, value: JsonInput<V>): void;
}

// ------------------------------------------------------------------------------------------------ typed values

/**
 * The result of a typed read. Other programs, or other versions of the same one, may write values of another type. Such a
 * value is `notDecoded`, and remains in the document until it is overwritten.
 */
export type Reading<T> =
    | { readonly kind: "absent" }
    | { readonly kind: "decoded"; readonly value: T }
    | { readonly kind: "notDecoded"; readonly raw: JsonValue; readonly reason: string };

/** The type of the values of a codec. */
export type TypeOf<C> = C extends Codec<infer T> ? T : never;

/** Flattens an intersection of object types. */
type Flat<T> = { readonly [Name in keyof T]: T[Name] };

/**
 * A runtime schema of values. It rejects writes of values that do not match, and gives reads their type.
 *
 * ```ts
 * const NOTE = Codec.object({ text: Codec.string(), rank: Codec.integer(0, 9) }, { due: Codec.string() });
 * const schema = { initialObjects: { notes: NOTE.in(SharedMap), votes: SharedCounter } };
 * // container.initialObjects.notes is a TypedMap of { text: string; rank: number; due?: string }
 * ```
 */
export class Codec<T> {
    private constructor();
    static string(): Codec<string>;
    /** Returns a codec of finite numbers. */
    static number(): Codec<number>;
    /** Returns a codec of 32-bit integers from `min` to `max`, both inclusive. */
    static integer(min: number, max: number): Codec<number>;
    static bool(): Codec<boolean>;
    /** Returns a codec that accepts any value. */
    static json(): Codec<JsonValue>;
    /** Returns a codec of a union of strings. */
    static choice<const Words extends readonly string[]>(words: Words): Codec<Words[number]>;
    static list<T>(element: Codec<T>): Codec<readonly T[]>;
    /** Returns a codec of objects with arbitrary member names. */
    static dictionary<T>(element: Codec<T>): Codec<{ readonly [name: string]: T }>;
    /**
     * Returns a codec of objects. Reads omit members that are not declared.
     *
     * @param members  the required members
     * @param optional the members that may be missing or null
     */
    static object<M extends object, O extends object = {}>(
        members: { readonly [Name in keyof M]: Codec<M[Name]> },
        optional?: { readonly [Name in keyof O]: Codec<O[Name]> },
    ): Codec<Flat<M & Partial<O>>>;
    /**
     * Returns a codec of a discriminated union.
     *
     * @param tag      the name of the discriminator, for example `type`
     * @param variants codecs of the other members, by value of the discriminator
     */
    static oneOf<const Tag extends string, V extends object>(
        tag: Tag,
        variants: { readonly [Word in keyof V]: Codec<V[Word]> },
    ): Codec<{ [Word in keyof V]: Flat<{ readonly [Name in Tag]: Word } & V[Word]> }[keyof V]>;
    /** Decodes a value. */
    read(value: JsonValue | undefined): Reading<T>;
    /** Returns a data structure with values of this type, for use in a {@link ContainerSchema}. */
    in(structure: Structure<SharedCell>): TypedStructure<TypedCell<T>>;
    in(structure: Structure<SharedMap | SharedDirectory | SharedRegisterMap>): TypedStructure<TypedMap<T>>;
}

/** The events of all data structures that a {@link TypedMap} can view. */
type KeyValueEvents = MapEvents & Omit<DirectoryEvents, keyof MapEvents> & OrMapEvents;

/** A typed view of a key-value data structure. Events are emitted by the underlying {@link structure}. */
export class TypedMap<T> {
    private constructor();
    /** Returns a typed view of a data structure. That of a directory does not include its subdirectories. */
    static over<T>(structure: SharedMap | SharedDirectory | Directory | SharedRegisterMap, codec: Codec<T>): TypedMap<T>;
    /** Emits only the events of its own class: `valueChanged` for maps and directories, `written` for a map of registers. */
    readonly structure: (SharedMap | SharedDirectory | Directory | SharedRegisterMap) & Emitter<KeyValueEvents>;
    get(key: string): Reading<T>;
    /** Throws an error with the code `argument` if the value does not match the codec. */
    set(key: string, value: T): void;
    /** @returns whether the map changed */
    delete(key: string): boolean;
    /** Returns all keys, including those whose value does not match the codec. */
    keys(): string[];
}

/** A typed view of a {@link SharedCell}. */
export class TypedCell<T> {
    private constructor();
    static over<T>(structure: SharedCell, codec: Codec<T>): TypedCell<T>;
    readonly structure: SharedCell;
    get(): Reading<T>;
    /** Throws an error with the code `argument` if the value does not match the codec. */
    set(value: T): void;
    delete(): void;
}

// ---------------------------------------------------------------------------------------------------- presence

/** A client that participates in the presence of a document. Unlike the client id, its `id` survives reconnects. */
export interface Attendee {
    readonly id: string;
    readonly clientId: string;
    readonly connected: boolean;
}

export interface PresenceEvents {
    attendeeConnected: { attendee: Attendee };
    attendeeDisconnected: { attendee: Attendee };
    /** A disconnected attendee did not return in time, and its values were removed. */
    attendeeForgotten: { attendee: Attendee };
    /** @param key of the entry of a {@link LatestMap}; empty for a {@link Latest} */
    valueChanged: { attendee: Attendee; workspace: string; name: string; key: string };
}

/** The clients at a document and their ephemeral values, such as cursor positions. Nothing of it is persisted. */
export class Presence implements Emitter<PresenceEvents> {
    private constructor();
    /** The attendee id of this client. */
    readonly myself: string;
    /** Returns the other attendees. */
    attendees(): Attendee[];
    /**
     * Returns the ephemeral value with a name, for example the selection of each user. Java clients use it with
     * `SharedDocument.presence`.
     *
     * @param ttlMillis how long other clients keep a value that is not set again; by default, forever
     */
    latest(name: string, ttlMillis?: number): Latest;
    /** Returns a named group of values, for programs whose parts could use the same names. */
    workspace(name: string): Workspace;
    /** Notifies the other attendees and leaves the presence. */
    dispose(): void;
    on: Emitter<PresenceEvents>["on"];
    off: Emitter<PresenceEvents>["off"];
}

/** A named group of ephemeral values. */
export class Workspace {
    private constructor();
    /**
     * Returns the ephemeral value with a name.
     *
     * @param ttlMillis how long other clients keep a value that is not set again; by default, forever
     */
    latest(name: string, ttlMillis?: number): Latest;
    /** Returns the ephemeral map with a name. For `ttlMillis` see {@link latest}. */
    latestMap(name: string, ttlMillis?: number): LatestMap;
}

/** An ephemeral value, of which each attendee has its own. */
export class Latest {
    private constructor();
    /** The value of this client. */
    readonly local: JsonValue | undefined;
    set<V>(value: JsonInput<V>): void;
    clear(): void;
    /** Returns the value of another attendee. */
    remote(attendeeId: string): JsonValue | undefined;
    /** Returns the values of all other connected attendees, with the names of their users. */
    others(): { readonly id: string; readonly name: string; readonly value: JsonValue }[];
}

/** An ephemeral key-value map, of which each attendee has its own. */
export class LatestMap {
    private constructor();
    /** Returns a value of this client. */
    local(key: string): JsonValue | undefined;
    keys(): string[];
    set<V>(key: string, value: JsonInput<V>): void;
    delete(key: string): void;
    /** Returns a value of another attendee. */
    remote(attendeeId: string, key: string): JsonValue | undefined;
    remoteKeys(attendeeId: string): string[];
}

// ------------------------------------------------------------------------------------------------ undo and redo

export interface UndoOutcome {
    /** The number of edits that were undone or redone. */
    readonly done: number;
    /** The edits that were skipped, with the id of their data structure and the reason. */
    readonly skipped: readonly {
        readonly id: string;
        readonly what: string;
        readonly reason: "overwritten" | "gone" | "untracked";
    }[];
}

/** Undoes and redoes the edits of this client, never those of others. A transaction is one step. */
export class UndoRedoStackManager implements Emitter<{ changed: { canUndo: boolean; canRedo: boolean } }> {
    /** @param limit the maximum number of steps, by default 100 */
    constructor(container: Container<ContainerSchema>, limit?: number);
    /**
     * Starts recording the edits that this client makes to a data structure. The document's own undo, or another manager, then no
     * longer records them.
     *
     * @returns a function that stops recording
     */
    track(structure: SharedMap | SharedDirectory | SharedCell | SharedCounter | SharedCounterMap | SharedRegisterMap): () => void;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** Like {@link Container.beginUndoStep}, for this stack. */
    beginUndoStep(): void;
    endUndoStep(): void;
    undoOperation(): UndoOutcome;
    redoOperation(): UndoOutcome;
    /** Removes all steps. */
    clear(): void;
    on: Emitter<{ changed: { canUndo: boolean; canRedo: boolean } }>["on"];
    off: Emitter<{ changed: { canUndo: boolean; canRedo: boolean } }>["off"];
}

export {};
