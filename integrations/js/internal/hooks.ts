// The members by which the programs of this package and its subpaths communicate. They are not API, but a page can combine
// files of this release and the last one, so a changed key or meaning must still work with that release.
// The comments name the Java classes that define them.

import type { TextDocument } from "../thalweg-local.js";
import type { ClientOptions, EditPlace, UnsentEdit } from "../thalweg.js";

const PLACE = Symbol.for("thalweg.place");

/* Returns a member of an object. A function is bound to the object. */
function hookOf<T>(owner: object | undefined, key: string): T | undefined {
    const member = (owner as Record<symbol, unknown> | undefined)?.[Symbol.for(key)];
    return (typeof member === "function" ? member.bind(owner) : member) as T | undefined;
}

// Nodes of trees: TreeClasses.

/** Where a node is. */
export interface Place<Node> {
    readonly parent?: Node;
    readonly key?: string | number;
    /** The id of its tree, unless the node is new. */
    readonly tree?: string;
}

export interface Placed<Node> {
    [PLACE](): Place<Node>;
}

export const isTreeNode = (value: unknown): boolean => typeof value === "object" && value !== null && PLACE in value;

export const placeOf = <Node extends object>(node: Node): Place<Node> => (node as Placed<Node>)[PLACE]();

/** Returns a node and its ancestors, and nothing for another value. */
export const lineageOf = (value: unknown): object[] =>
    isTreeNode(value) ? [value as object, ...lineageOf(placeOf(value as object).parent)] : [];

/** Returns the root of a node's tree, or its ancestor that was removed. */
export const topOf = (node: unknown): object => lineageOf(node).at(-1)!;

/** Returns the function that adds a listener to a node, or undefined for another object. */
export const nodeEventsOf = (source: object | undefined) =>
    hookOf<(event: string, listener: () => void) => () => void>(source, "thalweg.on");

/** Sets whether the content of the next new node below this one goes to the node that another user has created concurrently. */
export const setCreates = (node: object, next?: true): void =>
    hookOf<(next?: true) => void>(node, "thalweg.creates")!(next);

/** Marks the edits of a tree, a map or a directory as the writes of a form, which never replace a value that their user has not seen. */
export function asFormWrite<T>(owner: object, write: () => T): T {
    // FormWrites defines it for nodes, maps and directories. It returns the previous setting.
    const mark = hookOf<(marked: boolean) => boolean>(owner, "thalweg.formWrite");
    const before = mark?.(true);
    try {
        return write();
    } finally {
        mark?.(before!);
    }
}

/** Marks the edits of a map as being about the node with an identifier, or else about a text, so that no removal can miss them. */
export function asWriteAbout(map: object, identifier: string, path: string, write: () => void): void {
    // CommentWrites defines it.
    const mark = hookOf<(identifier: string, path: string) => void>(map, "thalweg.about");
    mark?.(identifier, path);
    try {
        write();
    } finally {
        mark?.("", "");
    }
}

// Containers and clients: JsStore, WorkHooks, DocumentUser and PageEvents.

/** Returns the option with which a client opens a reserved id, such as that of an internal document: JsClient. */
export const reservedOpening = (): object => ({ [Symbol.for("thalweg.reserved")]: true });

/** Returns the option with which a document is opened with the stored work of any user. */
export const anyUsersOpening = (): object => ({ [Symbol.for("thalweg.anyUser")]: true });

/** Sets whether `stores/work.ts` decides on the question before leaving for a container or a session. Otherwise its client does. */
export const setTracked = (link: object, tracked: boolean): void =>
    void Reflect.set(link, Symbol.for("thalweg.tracked"), tracked);

/** Lets a function decide when and how often `synced()`, or the merge of a draft, does its work: JsPromises. */
export const setAround = (
    container: object,
    method: "synced" | "merge",
    around: (call: () => Promise<void>) => Promise<void>,
): void => void Reflect.set(container, Symbol.for(`thalweg.${method}`), around);

interface EditHooks {
    setSecrets(test: (edit: UnsentEdit) => boolean): void;
    /** @param ids as JSON */
    settle(ids: string): void;
    /** Returns what the ids of edits begin with, and the number of the last one. */
    lastId(): readonly [origin: string, number: number];
    placesOf(edit: UnsentEdit): readonly EditPlace[];
}

const editHooksOf = (container: object) => hookOf<EditHooks>(container, "thalweg.edits")!;

/** Returns a function that lists the ids of the edits which have been made since this call. */
export function recordIds(container: object): () => string[] {
    const hooks = editHooksOf(container);
    const [origin, before] = hooks.lastId();
    return () => Array.from({ length: hooks.lastId()[1] - before }, (_, i) => origin + String(before + i + 1));
}

/** Returns whether another opening of the document has made an edit, for example before a reload. */
export const isEarlier = (container: object, { id }: UnsentEdit): boolean =>
    id?.startsWith(editHooksOf(container).lastId()[0]) === false;

/** Sets the test for the new edits that have a secret. No returned work has their values. */
export const setSecrets = (container: object, test: (edit: UnsentEdit) => boolean): void =>
    editHooksOf(container).setSecrets(test);

/** Takes edits out of the items of returned work. An item goes with its last one. */
export const settleEdits = (container: object, edits: readonly UnsentEdit[]): void =>
    editHooksOf(container).settle(JSON.stringify(edits.map(({ id }) => id)));

/** Returns the places of an edit. Those of a stored one may have to be read from its operation. */
export const placesOf = (container: object, edit: UnsentEdit): readonly EditPlace[] =>
    edit.places?.length > 0 ? edit.places : editHooksOf(container).placesOf(edit);

/** Tells a listener when another client removes the last handle that leads to a string, and when one is back: ShownChannels. */
export function watchRemoval(
    container: object,
    path: string,
    listener: (removed: boolean) => void,
): (() => void) | undefined {
    return hookOf<(path: string, listener: (removed: boolean) => void) => () => void>(
        container,
        "thalweg.watchRemoval",
    )?.(path, listener);
}

/** Returns whether the token permits editing a string, or suggesting in it, in all parts that lead to it: StructureRights. */
export function permits(container: object | undefined, text: object, suggesting: boolean): boolean {
    const path = (text as { handle?: { url: string } }).handle?.url;
    return (
        path === undefined ||
        (hookOf<(path: string, suggesting: boolean) => boolean>(container, "thalweg.permits")?.(path, suggesting) ??
            true)
    );
}

export const tenantOf = (container: object) => hookOf<string>(container, "thalweg.tenant");

/** Returns the beginning of a container's keys in the local storage, or undefined if it has no store. */
export const storagePrefixOf = (container: object) => hookOf<string>(container, "thalweg.typed");

/** Returns the keys of why an upload waits in the store, and of why the last one has failed. */
export const uploadRefusalsOf = (document: object): { readonly stored?: string; readonly failed?: string } =>
    hookOf<() => object>(document, "thalweg.uploadRefusals")?.() ?? {};

export const discardUploads = (container: object): void => hookOf<() => void>(container, "thalweg.discardUploads")!();

export interface WorkHooks {
    readonly client: object;
    /** Sets whether the page has work for the document beside its edits. The client then keeps its user. */
    setUnsaved(unsaved: boolean): void;
    /** Returns whether the person with a user id may have another one in the next token. */
    isChangingId(userId: string): boolean;
    /** Returns what a record on the device names as its owner, or undefined while the user is unknown. */
    owner(): object | undefined;
    /** Returns whether the user may take over a record with an owner. */
    owns(owner: object): boolean;
    /** Call it after an edit with a secret. The tab then keeps nothing until the present work is saved. */
    keepNothing(): void;
    /** Returns whether the application has closed the container, or has received one that replaces it. */
    isLeft(): boolean;
    /** Keeps other pages from taking the record with a key, until the returned function is called. */
    hold(key: string): () => void;
    /** Finds out whether the page of a record has ended. If so, no other page learns that before the listener has returned. */
    whenLeft(key: string, listener: (isLeft: boolean) => void): void;
}

export interface StoreHealth {
    /** Whether the last write has failed. */
    readonly failing: boolean;
    /** A container calls it when that has changed. */
    changed?: () => void;
}

/** A session has none until its store has failed. */
export const storeHealthOf = (document: object) => hookOf<StoreHealth>(document, "thalweg.storeHealth");

/** Sets the listener for the connections of a client's documents. `again` is false if one has succeeded at the first attempt. */
export const onConnected = (
    client: object,
    listener: (container: { readonly id: string | undefined }, again: boolean) => void,
): void => void Reflect.set(client, Symbol.for("thalweg.connected"), listener);

export const workHooksOf = (container: object) => hookOf<WorkHooks>(container, "thalweg.work");

export type ClientStores = readonly [
    options: ClientOptions,
    tenant: string,
    listStreams: (store: string, onlyOwn: boolean) => Promise<string>,
    userIdOf: (store: string) => string | undefined,
];

/** Returns what lists the stores of a client, or undefined if it has no service. */
export const storesOf = (client: object) => hookOf<() => ClientStores>(client, "thalweg.stores")?.();

/** A key of the session storage with work of a document that is not open. */
export interface LeftRecord {
    readonly id: string;
    /** An entry without these stands for the document that is being sent. */
    readonly key?: string;
    readonly edits?: readonly UnsentEdit[];
    /** An empty container, because the real document may be deleted. */
    readonly document?: object;
}

/** The work that a client's user has left in the tab: TabBacklog. */
export interface TabBacklog {
    readonly client: object;
    /** Whether the client is finding out whose the records are. */
    readonly checking: boolean;
    /** The documents that it has tried to send, each with the error of its opening, if any. */
    readonly attempts: ReadonlyMap<string, { readonly retryable?: boolean } | undefined>;
    records(): readonly LeftRecord[];
    /** Asks again who the user is, and sends their records. */
    readonly check: () => void;
}

/** The event of the window that follows each change of these, or of `isTabFull`. */
export const TAB_CHANGED = "thalweg-tab";

export const tabBacklogs = (): TabBacklog[] => [...(hookOf<Set<TabBacklog>>(globalThis, "thalweg.left") ?? [])];

/** Returns whether a reload would lose edits, because the session storage has refused them: TabStorage. */
export const isTabFull = (): boolean => !!hookOf<Set<string>>(globalThis, "thalweg.full")?.size;

// Drafts and maps: JsDraft and JsMap.

/** Keeps the store of a draft's client from being cleared. On a client, this key has the meaning of {@link storesOf}. */
export const markEdited = (draft: object): void => hookOf<() => void>(draft, "thalweg.stores")?.();

/** Keeps the undo keys of editors from taking back the edits of a map. It has an effect only with `undoAll`. */
export const hideFromEditors = (map: object): void => hookOf<() => void>(map, "thalweg.hideFromEditors")?.();

// Local-first texts. Each program has its own class of them, and thalweg-local.js sets this member, too.

export const textClassOf = (text: object) =>
    Reflect.get(text, Symbol.for("thalweg.class")) as typeof TextDocument | undefined;

export const setTextClass = (type: { readonly prototype: object }): void =>
    void Reflect.set(type.prototype, Symbol.for("thalweg.class"), type);

// The page.

/** Gives `ThalwegClient.inMemory()` its service: JsInMemory. */
export const setInMemoryService = (module: { readonly startService: unknown }): void =>
    void Reflect.set(globalThis, Symbol.for("thalweg.inMemory"), module);

/** Returns the class of a tree's node. A field can have the name "constructor", so the node itself cannot be asked. */
export const classOf = <S>(node: object): S => (Object.getPrototypeOf(node) as { constructor: S }).constructor;
