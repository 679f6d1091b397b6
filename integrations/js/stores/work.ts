// Knows all unsaved work of a page, in the documents that it shows and in those that it has left. The hooks, the status and the
// question before leaving all ask here.

import { setTracked, storagePrefixOf, storeHealthOf, storesOf, workHooksOf } from "../internal/hooks.js";
import { listen } from "../internal/listen.js";
import { getOrAdd } from "../internal/maps.js";
import { soon } from "../internal/soon.js";
import type { Session } from "../thalweg-local.js";
import type { Container, ReturnedWork } from "../thalweg.js";
import { addViewer, belongsTo, expectViewer, type Author } from "./authors.js";
import type { Backlog } from "./backlog.js";
import { piecesOf, type Piece } from "./pieces.js";
import { isAwaited, isRequestWaiting, isSentAnyway, isSubmissionWaiting, waitFor } from "./saving.js";
import { displaysOf } from "./shown.js";
import type { LocalFirst, Status } from "./status.js";
import { addListener, all, type Unsubscribe } from "./store.js";
import { holdLinks, holdSubmissions } from "./submissions.js";
import { typedValuesOf } from "./typed.js";

export type Link = Container | Session<unknown>;

/** Work that the user has done for a document, and that is not among its edits. */
export type Item =
    /** A comment that is not sent. It is `stored` if it would survive a reload. If it `lacksThread`, only the status can show it. */
    | {
          readonly kind: "comment";
          readonly text: string;
          readonly stored: boolean;
          readonly discard: () => void;
          readonly lacksThread?: true;
      }
    /** Images on their way into a text. */
    | { readonly kind: "images" }
    /** An image that could not be added. */
    | { readonly kind: "file"; readonly file: Blob }
    /** The values in the document's forms, which tell themselves whether there are any, and whether they would end with the page. */
    | { readonly kind: "values"; readonly exist: () => boolean; readonly atRisk: () => boolean };

/** The key with which `clearStore` closes containers. */
export const CLEARED = "storeCleared";
/** The channel on which an ending page announces the work that it leaves in a store, with the document's prefix. */
export const ENDED_PAGES = "thalweg/ended";
const GONE = 410;
/* What a user gives up by sending a form although the page has told them of unsaved changes. */
const SENT_WITHOUT: readonly Piece["kind"][] = ["edits", "upload", "values", "returned", "file"];

const works = new WeakMap<Link, DocumentWork>();
// Documents report this only as an event, which may come before a component asks.
const closings = new WeakMap<Link, NonNullable<Status["closed"]>>();
const tracked = new Set<DocumentWork>();
const listeners = new Set<() => void>();
let endWarning: Unsubscribe | undefined;

/** What the parts of this package know about the page. */
export const page = {
    /** Whether it has had a `thalweg-status`. Without one, nobody could dismiss some kinds of work. */
    hasStatus: false,
    /** Whether hooks or `thalweg-document` open its documents, so that it may have none. */
    opensOnDemand: false,
    /** Whether it has left a document of the hooks. */
    hasNavigated: false,
    /** The stores for which it has called `sendUnsent`. */
    backlogs: new Set<Backlog>(),
};

export const closingOf = (link: Link): Status["closed"] =>
    link.connectionState === "closed" ? closings.get(link) : undefined;

export function recordClosing(link: Link): Unsubscribe {
    return "state" in link
        ? link.on(
              "failed",
              ({ status, message, retryable, key, sentence = "" }) =>
                  retryable || closings.set(link, { status, reason: message, ...(key && { key, sentence }) }),
          )
        : link.on("closed", ({ status, reason, key, sentence = "" }) =>
              closings.set(link, { status, reason, ...(key && { key, sentence }) }),
          );
}

/** The unsaved work of one container or session. */
export class DocumentWork implements Author {
    readonly link: Link;
    /** Undefined for a local-first document. */
    readonly container: Container | undefined;
    id: string | undefined;
    client: object | undefined;
    /** Whether it was opened with a store. A session does not tell. */
    hasStore: boolean;
    /** Its returned work, if the page watches that. */
    returned: readonly ReturnedWork[] | undefined;
    /** Whether the user has dismissed the edits that it had when it was closed. */
    dismissed = false;
    readonly #items = new Map<object, Item>();
    #tokenProvider: object | undefined;
    #views = 0;
    #ofHooks = false;
    #superseded = false;
    #cleared = false;
    #untrack: Unsubscribe | undefined;
    #clearings: BroadcastChannel | undefined;

    constructor(readonly document: Container | LocalFirst) {
        this.container = "session" in document ? undefined : document;
        this.link = "session" in document ? document.session : document;
        this.id = this.container?.id;
        this.client = workHooksOf(this.link)?.client;
        this.hasStore = !this.container || storagePrefixOf(this.container) !== undefined;
    }

    get userId(): unknown {
        const id = this.container?.user?.["id"];
        return typeof id === "string" && workHooksOf(this.link)?.isChangingId(id) ? undefined : id;
    }

    get tokenProvider(): object | undefined {
        return this.#tokenProvider ?? storesOf(this.client ?? {})?.[0].tokenProvider;
    }

    set tokenProvider(provider: object | undefined) {
        this.#tokenProvider = provider;
    }

    get closed(): boolean {
        return this.link.connectionState === "closed";
    }

    get shown(): boolean {
        return this.#views > 0;
    }

    get isDraft(): boolean {
        return "merge" in this.link;
    }

    /** Whether an attachment or an image is on its way. */
    get uploading(): boolean {
        return this.container?.uploading === true || this.items("images").length > 0;
    }

    /** Whether its edits survive a reload: it has a store, and the last write has succeeded. */
    get storeWorks(): boolean {
        return this.hasStore && storeHealthOf(this.link)?.failing !== true;
    }

    /** Its work that the service lacks. */
    get pieces(): Piece[] {
        const status = closingOf(this.link)?.status ?? 0;
        const isReplaced =
            status === GONE &&
            this.container !== undefined &&
            (this.hasStore || workHooksOf(this.link)?.isLeft() !== false);
        return piecesOf({
            hasStatus: page.hasStatus,
            storeWorks: this.storeWorks,
            closed: this.closed,
            error: status < 400 || isReplaced ? undefined : status,
            superseded: this.#superseded,
            cleared: this.#cleared,
            dirty: this.link.dirty && !this.dismissed,
            uploading: this.uploading,
            returned: (this.returned?.length ?? 0) > 0,
            failedFiles: this.items("file").length > 0,
            typing: typedValuesOf(this.link).unsaved,
            comments: this.items("comment").map(({ stored }) => stored),
            values: this.items("values")
                .filter(({ exist }) => exist())
                .map(({ atRisk }) => !atRisk()),
        });
    }

    has(...kinds: Piece["kind"][]): boolean {
        return this.pieces.some(({ kind }) => kinds.includes(kind));
    }

    get unsaved(): boolean {
        return this.pieces.length > 0;
    }

    /** Whether it has work that is saved without the user. */
    get sending(): boolean {
        return this.pieces.some(({ needsUser }) => !needsUser);
    }

    /**
     * Returns whether some of the work would end with the page.
     *
     * @param except the kinds that do not count
     */
    atRisk(except: readonly Piece["kind"][] = []): boolean {
        return this.pieces.some(({ kind, stored }) => !stored && !except.includes(kind));
    }

    items<Kind extends Item["kind"]>(kind: Kind): Extract<Item, { kind: Kind }>[] {
        return [...this.#items.values()].filter((item): item is Extract<Item, { kind: Kind }> => item.kind === kind);
    }

    /** Adds or replaces an item, or removes it. It stays when its view ends, and when the document closes. */
    set(key: object, item: Item | undefined): void {
        if (item ? this.#items.set(key, item) : this.#items.delete(key)) {
            this.changed();
        }
    }

    /** Removes the images that could not be added, because the user has dismissed them. */
    dismissFiles(): void {
        this.#items.forEach(({ kind }, key) => kind === "file" && this.set(key, undefined));
    }

    /** Notes that the store has passed the work of the closed document on to another container or session. */
    supersede(): void {
        this.#superseded = true;
        this.changed();
    }

    /** Follows a document of the hooks until it closes, also if no view ever shows it. */
    adopt(): void {
        this.#ofHooks = true;
        this.changed();
    }

    /** Counts the document as shown, and its user as that of the page, until the returned function is called. */
    show(): Unsubscribe {
        const remove = addViewer(this);
        let shown = true;
        this.#views++;
        this.changed();
        return () => {
            this.#views -= Number(shown);
            shown = false;
            remove();
            this.changed();
        };
    }

    /** Call it when the result of an item's function may have changed. */
    readonly changed = (): void => {
        this.id ??= this.container?.id;
        this.#cleared ||= closingOf(this.link)?.key === CLEARED;
        const { unsaved, closed } = this;
        workHooksOf(this.link)?.setUnsaved(unsaved);
        // An edit can be rejected after its view has ended.
        if (this.shown || unsaved || (!closed && (this.#ofHooks || (this.#untrack && !this.link.readOnly)))) {
            this.#untrack ??= this.#track();
            if (closed) {
                this.#clearings ??= this.#watchClearing();
            }
        } else {
            this.#untrack?.();
            this.#clearings?.close();
            this.#untrack = this.#clearings = undefined;
        }
        pageChanged();
    };

    #track(): Unsubscribe {
        const { container, link, changed } = this;
        const session = link as Session<unknown>;
        const later = () => queueMicrotask(changed);
        takeOver(link);
        Object.assign(storeHealthOf(link) ?? {}, { changed });
        tracked.add(this);
        setTracked(link, true);
        endWarning ??= warnBeforeLeaving();
        return all(
            recordClosing(link),
            ...(container
                ? (["dirty", "saved", "connected", "closed"] as const).map((event) => container.on(event, changed))
                : // The reason of its closing follows the change of its state.
                  [session.on("connectionStateChanged", later), session.on("failed", later)]),
            container?.onUploadingChanged(changed),
            () => {
                tracked.delete(this);
                setTracked(link, false);
                if (tracked.size === 0) {
                    endWarning?.();
                    endWarning = undefined;
                }
            },
        );
    }

    /* `clearStore` announces itself with an empty message: DatabaseStore.java. Only open documents learn of it otherwise. */
    #watchClearing(): BroadcastChannel | undefined {
        const prefix = storagePrefixOf(this.link);
        const channel =
            prefix === undefined ? undefined : new BroadcastChannel(prefix.slice(0, prefix.lastIndexOf("typed/doc/")));
        channel?.addEventListener("message", ({ data }) => {
            this.#cleared ||= !data;
            this.changed();
        });
        return channel;
    }
}

export function workOf(document: Container | LocalFirst): DocumentWork {
    const link = "session" in document ? document.session : document;
    return getOrAdd(works, link, () => new DocumentWork(document));
}

/** Returns the documents that are shown, that have unsaved work, or whose edits can still be returned, of all users. */
export const trackedWork = (): DocumentWork[] => [...tracked];

/** Notes that an open container has the work that closed ones have left in its store. */
export function takeOver(link: Link): void {
    const prefix = link.connectionState === "closed" ? undefined : storagePrefixOf(link);
    for (const other of prefix === undefined ? [] : trackedWork()) {
        if (other.closed && storagePrefixOf(other.link) === prefix) {
            other.supersede();
        }
    }
}

/** Notes the client with which the hooks of a page open documents. A server has no page. */
export function provideClient(client: object): void {
    if (globalThis.document) {
        page.opensOnDemand = true;
        expectViewer({ client, tokenProvider: storesOf(client)?.[0].tokenProvider });
        pageChanged();
    }
}

/** Adds a listener for changes of any document's work. It is called in a microtask, because an editor may be in the middle of an update. */
export function watchPage(listener: () => void): Unsubscribe {
    return addListener(listeners, () => listener());
}

export const pageChanged = soon(() => [...listeners].forEach((listener) => listener()));

const ownWork = () => trackedWork().filter((work) => belongsTo(work));

/**
 * Call it before a request that acts on what the page shows. It writes the values that the user is typing, and waits until the service has
 * the edits of all open containers. If one cannot be saved or takes long, it asks the user whether to send the request anyway.
 *
 * @param key a later call with the same key replaces this one, so that a double click sends once
 * @param source the element that makes the request
 * @param target the element that the response replaces, if the request only reads
 * @returns undefined if there is nothing to wait for, and otherwise whether to send the request
 */
export function awaitEdits(
    key: object,
    source = "nodeType" in key ? (key as Element) : undefined,
    target?: Element,
): Promise<boolean> | undefined {
    // A search acts on no edit, so it need not wait for the connection.
    const isSearch = source?.closest("search, form[role~=search]") != null;
    return waitFor(
        { key, source, target },
        ownWork().filter((work) => !(isSearch && work.storeWorks && work.link.connectionState !== "connected")),
        watchPage,
    );
}

/**
 * Waits as the submission of a form does. Call it before your own request that acts on what the page shows.
 *
 * It writes the values that the user is typing, and waits until the service has the edits of all open documents. If a change cannot be
 * saved, or takes more than three seconds, a dialog lets the user cancel or send anyway.
 *
 * @returns whether to send the request. It never rejects
 */
export function whenSaved(): Promise<boolean> {
    try {
        return awaitEdits({}) ?? Promise.resolve(true);
    } catch (error) {
        // An option of a form has thrown it, so a typed value may be unsaved.
        console.error(error);
        return Promise.resolve(false);
    }
}

/* Returns whether the browser must ask before the page ends. */
function isAtRisk(agreed: boolean): boolean {
    ownWork().forEach(({ link }) => displaysOf(link).forms?.scripts.check());
    return isRequestWaiting() || ownWork().some((work) => work.atRisk(agreed && isAwaited(work) ? SENT_WITHOUT : []));
}

/* A link would cancel a submission that is waiting, so the browser asks then. */
function awaitEditsForLink(key: object): Promise<boolean> | undefined {
    const helps = () =>
        isRequestWaiting() || ownWork().some((work) => isAwaited(work) && (!work.storeWorks || work.uploading));
    return !isSubmissionWaiting() && isAtRisk(false) && helps()
        ? waitFor({ key, isLink: true }, ownWork(), watchPage)
        : undefined;
}

function announceEnd(): void {
    for (const { link, unsaved } of tracked) {
        const prefix = storagePrefixOf(link);
        if (unsaved && prefix !== undefined) {
            const channel = new BroadcastChannel(ENDED_PAGES);
            channel.postMessage(prefix);
            channel.close();
        }
    }
}

function warnBeforeLeaving(): Unsubscribe {
    const view = (globalThis.document as Document | undefined)?.defaultView;
    let agreed = false;
    const warn = (event: Event) => {
        if (isAtRisk(agreed)) {
            event.preventDefault();
        }
        agreed = false;
    };
    const leaving = () => (agreed = isSentAnyway());
    const holds = view
        ? [
              holdSubmissions(view, (form) => awaitEdits(view, form), leaving),
              holdLinks(view, () => awaitEditsForLink(view), leaving),
          ]
        : [];
    return all(...holds, listen(view, ["beforeunload"], warn), listen(view, ["pagehide"], announceEnd));
}
