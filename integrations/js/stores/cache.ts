import { listen } from "../internal/listen.js";
import { RESUME } from "../internal/unattended.js";
import { isOfOtherUser } from "./authors.js";
import { canCheckAuthor, checkLeftWork } from "./logins.js";
import { all, type Unsubscribe } from "./store.js";
import { CLEARED, closingOf, page, pageChanged, type DocumentWork } from "./work.js";

/** How long a document stays open without components, so that the next page of an application can take it over. */
const UNUSED_MILLIS = 1_000;
/** How long it waits for its first component. React does not report that it has abandoned a suspended render. */
const UNMOUNTED_MILLIS = 30_000;
/** The delay before an opening is repeated begins with the first of these, and doubles up to the second. */
const RETRY_MILLIS = 1_000;
const MAX_RETRY_MILLIS = 16_000;
const UNAUTHORIZED = 401;

export interface Opener<T> {
    /**
     * @param replace continues with another value
     * @param wanted whether a component has asked for the document
     */
    open(replace: (next: T) => void, wanted: boolean): Promise<T>;
    /** Returns whether the present user may continue with a document that was left open for its work. Without it, anybody may. */
    mayTakeOver?(work: DocumentWork): Promise<boolean>;
    work(value: T): DocumentWork;
}

export type State<T> = { readonly opening: Promise<void> } | { readonly value: T } | { readonly error: unknown };

/** A document that a component wants. */
export interface Wanted {
    readonly state: State<unknown>;
    /** Undefined until it is open. */
    readonly work: DocumentWork | undefined;
    retry(): void;
}

/** The openings that have not ended, with the time at which a render last waited for each. */
const awaited = new Map<Promise<void>, number>();
const wanted = new Set<Wanted>();

/** Returns the documents that components show or wait for, the latest last. Listeners of `watchPage` learn of changes. */
export const wantedDocuments = (): Wanted[] => [...wanted];

export const isTemporary = (error: unknown): boolean =>
    (error as { retryable?: unknown } | undefined)?.retryable === true;

/** What an entry needs of its cache. */
interface Owner<T> {
    /** @param work that of a closed document whose edits wait in its store for the next login */
    remove(work?: DocumentWork): void;
    connected(): void;
    /** Returns the entries of the same document that were set aside, the latest first. */
    earlier(): Entry<T>[];
}

/** A document that is shared by all components that use it. It is closed after the last one, when its work is saved or dismissed. */
class Entry<T> implements Wanted {
    state: State<T>;
    readonly #opener: Opener<T>;
    readonly #owner: Owner<T>;
    readonly #components = new Set<() => void>();
    #timer: ReturnType<typeof setTimeout> | undefined;
    #reported = false;
    #settledAt = 0;
    #opening = false;
    #failures = 0;
    /* Whether it is open only because of its work, and whether it had some at the last check. */
    #left: boolean;
    #busy = false;
    /* Ends the showing of the document, or the wait for the next attempt to open it. */
    #endUse: Unsubscribe | undefined;
    /* The entry that has taken the document over, and gets its replacements. */
    #successor: Entry<T> | undefined;

    constructor(opener: Opener<T>, owner: Owner<T>, left: boolean) {
        this.#opener = opener;
        this.#owner = owner;
        this.#left = left;
        this.state = { opening: this.#open() };
    }

    get work(): DocumentWork | undefined {
        return "value" in this.state ? this.#opener.work(this.state.value) : undefined;
    }

    /** Whether it has closed since its last component has left, so that the next one needs another entry. */
    get ended(): boolean {
        return this.#left && this.work?.closed === true;
    }

    /** Whether it is open only because of its work, and another user may have logged in since. */
    get needsCheck(): boolean {
        const work = this.#left && this.#opener.mayTakeOver ? this.work : undefined;
        return work !== undefined && (canCheckAuthor(work) || isOfOtherUser(work));
    }

    async #open(after?: Promise<unknown>): Promise<void> {
        this.#opening = true;
        const anew = () => this.#opener.open((value) => this.#settle({ value }), !this.#left);
        const open = () =>
            this.#left || this.#owner.earlier().length === 0
                ? anew()
                : this.#takeOver().then((value) => value ?? anew());
        const state = await (after ? after.then(open, open) : open()).then(
            (value) => ({ value }),
            (error: unknown) => ({ error }),
        );
        this.#settle(state);
        // After 401, the page asks its own user to log in again.
        if (
            !("error" in state) ||
            (!isTemporary(state.error) && (state.error as { status?: unknown } | undefined)?.status !== UNAUTHORIZED)
        ) {
            checkLeftWork(this.work);
        }
    }

    /* Returns the document that the present user has left open, if there is one. Those of others stay open for their work. */
    async #takeOver(): Promise<T | undefined> {
        for (const other of this.#owner.earlier()) {
            const isAuthor = !other.ended && (await this.#opener.mayTakeOver?.(other.work!));
            if (other.ended) {
                await other.close();
            } else if (isAuthor && this.#owner.earlier().includes(other) && "value" in other.state) {
                clearTimeout(other.#timer);
                other.#successor = this;
                other.#owner.remove();
                return other.state.value;
            }
        }
        return undefined;
    }

    #settle(state: State<T>): void {
        if (this.#successor) {
            return this.#successor.#settle(state);
        }
        if ("opening" in this.state) {
            awaited.delete(this.state.opening);
        }
        this.state = state;
        this.#opening = false;
        this.#failures = "error" in state ? this.#failures + 1 : 0;
        this.#settledAt = performance.now();
        const link = this.work?.link;
        if (link) {
            const tell = () => link.connectionState === "connected" && this.#owner.connected();
            (link as { on(event: "connectionStateChanged", listener: () => void): unknown }).on(
                "connectionStateChanged",
                tell,
            );
            queueMicrotask(tell);
        }
        this.#expireIn(this.#left ? UNUSED_MILLIS : UNMOUNTED_MILLIS);
        this.#changed();
    }

    #changed(): void {
        this.#use();
        [...this.#components].forEach((render) => render());
    }

    #use(): void {
        const { state, work } = this;
        const used = this.#components.size > 0;
        const end = this.#endUse;
        this.#endUse = used
            ? (work?.show() ?? ("error" in state ? this.#repeatLater(state.error) : undefined))
            : undefined;
        end?.();
        wanted[used ? "add" : "delete"](this);
        pageChanged();
    }

    #repeatLater(error: unknown): Unsubscribe | undefined {
        if (!isTemporary(error)) {
            return undefined;
        }
        // After an outage, the pages of all users would otherwise return at the same moment.
        const delay = Math.min(MAX_RETRY_MILLIS, RETRY_MILLIS * 2 ** (this.#failures - 1)) * (0.5 + Math.random() / 2);
        const asked = (error as { retryAfterMillis?: number }).retryAfterMillis || 0;
        const earliest = performance.now() + asked;
        let timer = setTimeout(this.retry, Math.max(delay, asked));
        const wakeUp = ({ type }: Event) => {
            if (type !== "visibilitychange" || !document.hidden) {
                clearTimeout(timer);
                timer = setTimeout(this.retry, Math.max(0, earliest - performance.now()));
            }
        };
        return all(listen(globalThis, ["online", "visibilitychange", RESUME], wakeUp, true), () => clearTimeout(timer));
    }

    /** Opens the document again if that has failed, or if an error has closed it. A failure stays until there is a result. */
    readonly retry = (): void => {
        const { work } = this;
        if ("error" in this.state && !this.#opening) {
            void this.#open();
        } else if (work?.closed && closingOf(work.link)?.key !== CLEARED) {
            // Closing waits until the store has passed on the edits. Without one, the page goes on showing them.
            this.state = { opening: this.#open(work.link.close({ discard: true })) };
            this.#changed();
        }
    };

    /** Returns the value, or suspends, or throws the failure. */
    read(): T {
        if ("opening" in this.state) {
            awaited.set(this.state.opening, performance.now());
            wanted.add(this);
            pageChanged();
            throw this.state.opening;
        }
        if ("value" in this.state) {
            this.#expireIn(UNMOUNTED_MILLIS);
            return this.state.value;
        }
        // React renders again before it shows an error. Only a later attempt may open the document again.
        if (!this.#reported) {
            this.#reported = true;
            this.#expireIn(UNUSED_MILLIS);
        }
        throw this.state.error;
    }

    retain(render: () => void): () => void {
        this.#components.add(render);
        this.#left = false;
        clearTimeout(this.#timer);
        if (this.#components.size === 1) {
            this.#use();
        }
        return () => {
            if (this.#components.delete(render) && this.#components.size === 0) {
                page.hasNavigated = true;
                this.#use();
            }
            this.#expireIn(this.work?.closed ? 0 : UNUSED_MILLIS);
        };
    }

    #expireIn(millis: number): void {
        clearTimeout(this.#timer);
        if (this.#components.size === 0) {
            const timer = setTimeout(() => void this.#expire(timer), millis);
            this.#timer = timer;
        } else {
            this.#timer = undefined;
        }
    }

    async #expire(timer: unknown): Promise<void> {
        // React discards a render that threw the error if another document below the same Suspense is still opening, and
        // repeats it when that has ended. If the error were forgotten by then, each document would wait for the other.
        const others = "error" in this.state ? [...awaited].filter(([, time]) => time >= this.#settledAt) : [];
        if (others.length > 0) {
            await Promise.all(others.map(([opening]) => opening));
            if (this.#timer === timer) {
                this.#expireIn(UNUSED_MILLIS);
            }
            return;
        }
        const { work } = this;
        const wasBusy = this.#busy;
        this.#left = true;
        this.#busy = work?.pieces.some(({ needsDocument }) => needsDocument) === true;
        // A rejected edit is returned a moment after it has stopped being pending.
        if (this.#busy || (wasBusy && !work?.closed)) {
            this.#expireIn(UNUSED_MILLIS);
        } else {
            await this.close();
        }
    }

    async close(): Promise<void> {
        const { work } = this;
        clearTimeout(this.#timer);
        this.#owner.remove(
            work?.unsaved && work.hasStore && closingOf(work.link)?.status === UNAUTHORIZED ? work : undefined,
        );
        // The tab keeps the work of a document that an error has closed, until the user has dismissed it.
        if (work && (work.hasStore || !work.has("stranded"))) {
            await work.link.close().catch((error: unknown) => console.error(error));
        }
    }
}

/** The open documents of one client, by key. */
export class Cache<T> {
    readonly #entries = new Map<string, Entry<T>>();
    /* The left documents that were wanted again, with their keys. Each waits here for its author, or until its work is saved. */
    readonly #setAside = new Map<Entry<T>, string>();
    /* The left documents whose edits wait in their store, because the login has expired. */
    readonly #signedOut = new Map<string, { readonly opener: Opener<T>; readonly work: DocumentWork }>();

    state(key: string): State<T> | undefined {
        return this.#usable(key)?.state;
    }

    #usable(key: string): Entry<T> | undefined {
        const entry = this.#entries.get(key);
        return entry?.needsCheck ? undefined : entry;
    }

    /** @param left whether no component is going to use it */
    entry(key: string, opener: Opener<T>, left = false): Entry<T> {
        if (this.#entries.get(key)?.ended) {
            void this.#entries.get(key)!.close();
        }
        let entry = this.#entries.get(key);
        if (!entry || (!left && entry.needsCheck)) {
            if (entry) {
                this.#setAside.set(entry, key);
            }
            const remove = (work?: DocumentWork) => {
                if (
                    (this.#setAside.delete(entry!) ||
                        (this.#entries.get(key) === entry && this.#entries.delete(key))) &&
                    work
                ) {
                    this.#signedOut.set(key, { opener, work });
                }
            };
            const earlier = () =>
                [...this.#setAside.keys()].filter((each) => this.#setAside.get(each) === key).toReversed();
            this.#entries.set(
                key,
                (entry = new Entry(opener, { remove, earlier, connected: () => this.#resume(key) }, left)),
            );
        }
        return entry;
    }

    /* A document has connected, so the user is logged in. */
    #resume(connected: string): void {
        for (const [key, { opener, work }] of this.#signedOut) {
            if (key === connected || !work.unsaved) {
                this.#signedOut.delete(key);
                // A session does not find out by itself that another one has its edits.
                work.supersede();
            } else {
                this.entry(key, opener, true);
            }
        }
    }

    retry(key: string): void {
        this.#entries.get(key)?.retry();
    }

    /** Keeps a document open until the returned function is called. */
    retain(key: string, render: () => void): () => void {
        const entry = this.#usable(key);
        if (!entry) {
            // It was closed or left while the component was hidden. Rendering opens it again.
            render();
        }
        return entry?.retain(render) ?? (() => {});
    }
}
