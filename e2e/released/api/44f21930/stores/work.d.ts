import type { Session } from "../thalweg-local.js";
import type { Container, ReturnedWork } from "../thalweg.js";
import { type Author } from "./authors.js";
import type { Backlog } from "./backlog.js";
import { type Piece } from "./pieces.js";
import type { LocalFirst, Status } from "./status.js";
import { type Unsubscribe } from "./store.js";
export type Link = Container | Session<unknown>;
/** Work that the user has done for a document, and that is not among its edits. */
export type Item = 
/** A comment that is not sent. It is `stored` if it would survive a reload. */
{
    readonly kind: "comment";
    readonly text: string;
    readonly stored: boolean;
    readonly discard: () => void;
}
/** Images on their way into a text. */
 | {
    readonly kind: "images";
}
/** An image that could not be added. */
 | {
    readonly kind: "file";
    readonly file: Blob;
}
/** The values in the document's forms, which tell themselves whether there are any, and whether they would end with the page. */
 | {
    readonly kind: "values";
    readonly exist: () => boolean;
    readonly atRisk: () => boolean;
}
/** Edits that only the container has that this one has replaced. */
 | {
    readonly kind: "replaced";
};
/** The reason with which `clearStore` closes containers. */
export declare const CLEARED = "the store was cleared";
/** The channel on which an ending page announces the work that it leaves in a store, with the document's prefix. */
export declare const ENDED_PAGES = "thalweg/ended";
/** What the parts of this package know about the page. */
export declare const page: {
    /** Whether it has had a `thalweg-status`. Without one, nobody could dismiss some kinds of work. */
    hasStatus: boolean;
    /** Whether it has provided a client to the hooks. */
    hasHooks: boolean;
    /** Whether it has left a document of the hooks. */
    hasNavigated: boolean;
    /** The stores for which it has called `sendUnsent`. */
    backlogs: Set<Backlog>;
};
export declare const closingOf: (link: Link) => Status["closed"];
export declare function recordClosing(link: Link): Unsubscribe;
/** The unsaved work of one container or session. */
export declare class DocumentWork implements Author {
    #private;
    readonly document: Container | LocalFirst;
    readonly link: Link;
    /** Undefined for a local-first document. */
    readonly container: Container | undefined;
    id: string | undefined;
    client: object | undefined;
    /** Whether it was opened with a store. A session does not tell. */
    hasStore: boolean;
    constructor(document: Container | LocalFirst);
    get userId(): unknown;
    get tokenProvider(): object | undefined;
    set tokenProvider(provider: object | undefined);
    get closed(): boolean;
    get shown(): boolean;
    get isDraft(): boolean;
    /** Whether an attachment or an image is on its way. */
    get uploading(): boolean;
    /** Whether its edits survive a reload: it has a store, and the last write has succeeded. */
    get storeWorks(): boolean;
    /** Its work that the service lacks. */
    get pieces(): Piece[];
    has(...kinds: Piece["kind"][]): boolean;
    get unsaved(): boolean;
    /** Whether it has work that is saved without the user. */
    get sending(): boolean;
    get needsDocument(): boolean;
    /** The edits that wait in the store because they cannot be sent, while the application has no listener for them. */
    get unsendable(): ReturnedWork | undefined;
    /**
     * Returns whether some of the work would end with the page.
     *
     * @param submitted whether a form is being submitted. It has only just made its last edit, which will arrive
     */
    atRisk(submitted?: boolean): boolean;
    items<Kind extends Item["kind"]>(kind: Kind): Extract<Item, {
        kind: Kind;
    }>[];
    /** Adds or replaces an item, or removes it. It stays when its view ends, and when the document closes. */
    set(key: object, item: Item | undefined): void;
    /** Removes the items of a kind, because the user has dismissed them. */
    dismiss(kind: "file" | "replaced"): void;
    /** Stops counting the edits of the closed document. */
    dismissEdits(): void;
    /** Notes that the store has passed the work of the closed document on to another container or session. */
    supersede(): void;
    /** Follows a document of the hooks until it closes, also if no view ever shows it. */
    adopt(): void;
    /** Counts the document as shown, and its user as that of the page, until the returned function is called. */
    show(): Unsubscribe;
    /** Counts the returned work from now on. That is not done unasked, because a store keeps such work only if it has a listener. */
    watchReturned(): void;
    /** Counts the edits that cannot be sent. Only `thalweg-status` shows them. */
    watchUnsendable(): void;
    /** Call it when the result of an item's function may have changed. */
    readonly changed: () => void;
}
export declare function workOf(document: Container | LocalFirst): DocumentWork;
/** Returns the documents that are shown, that have unsaved work, or whose edits can still be returned, of all users. */
export declare const trackedWork: () => DocumentWork[];
/** Notes that an open container has the work that closed ones have left in its store. */
export declare function takeOver(link: Link): void;
/** Notes the client with which the hooks of a page open documents. A server has no page. */
export declare function provideClient(client: object): void;
/** Adds a listener for changes of any document's work. It is called in a microtask, because an editor may be in the middle of an update. */
export declare function watchPage(listener: () => void): Unsubscribe;
export declare function pageChanged(): void;
