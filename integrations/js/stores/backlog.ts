// The work that ended pages have left in a store. It is sent when there is a connection, and `thalweg-status` reports it until then.

import { onConnected } from "../internal/hooks.js";
import type { ThalwegClient } from "../thalweg.js";
import { isSending } from "./senders.js";
import type { Attempt, Listing, StoredWork } from "./stored.js";
import { ENDED_PAGES, page, pageChanged, trackedWork, type DocumentWork } from "./work.js";

/* While there is such work, the store is read again after these growing delays, because another tab may have sent it. */
const CHECK_MILLIS = 1_000;
const MAX_CHECK_MILLIS = 60_000;
/* A page that is reloaded takes its work back within this time. */
const RELOAD_MILLIS = 2_000;
export const SENDING_LIMIT_MILLIS = 30_000;

/** A document with such work. */
export interface WaitingDocument extends Attempt {
    readonly id: string;
    /** Whether nothing but a connection is known to be missing. */
    readonly due: boolean;
    /** Stops reporting it in this page. */
    readonly hide: () => void;
    /** Deletes its edits, comments and typed values. */
    readonly discard: () => Promise<void>;
}

/** Follows one store of a client until that store is cleared. */
export class Backlog {
    /** Whether the store may have work that {@link documents} lacks. */
    checking = false;
    readonly client: ThalwegClient;
    readonly tokenProvider: object;
    readonly #work: StoredWork;
    #listing: Listing = new Map();
    readonly #attempts = new Map<string, Attempt>();
    readonly #hidden = new Set<string>();
    readonly #ended = new AbortController();
    /* The running calls of `sendUnsent`. Two senders of one document would each find its edits claimed by the other. */
    #calls = 0;
    #round: { readonly control: AbortController; readonly done: Promise<void> } | undefined;
    /* Whether the next round sends all documents, or undefined if none is wanted. */
    #next: boolean | undefined;
    #timer: ReturnType<typeof setTimeout> | undefined;
    #delay = CHECK_MILLIS;
    /* Whether a call had no network. Nobody can log in before that returns. */
    #postponed = false;

    static of(work: StoredWork): Backlog {
        return (
            [...page.backlogs].find((each) => each.client === work.client && each.#work.prefix === work.prefix) ??
            new Backlog(work)
        );
    }

    private constructor(work: StoredWork) {
        const { client, prefix } = (this.#work = work);
        const clearings = new BroadcastChannel(prefix);
        const endings = new BroadcastChannel(ENDED_PAGES);
        this.client = client;
        this.tokenProvider = work.tokenProvider;
        page.backlogs.add(this);
        onConnected(client, ({ id = "" }, again) =>
            page.backlogs.forEach((each) => {
                // Listing reads the whole store, which is too much for each link that the user follows.
                if (each.client === client && !isSending(client, id) && (again || each.#listing.size > 0)) {
                    each.checking = true;
                    each.retry();
                }
            }),
        );
        // Without a token so far, the client would accept that of any user who has logged in since.
        globalThis.addEventListener("online", () => (work.hasUser || this.#postponed) && this.retry(), {
            signal: this.#ended.signal,
        });
        endings.addEventListener("message", ({ data }) => {
            if (String(data).startsWith(prefix)) {
                setTimeout(
                    () => this.#request(work.hasUser && navigator.onLine && this.#open.length === 0),
                    RELOAD_MILLIS,
                );
            }
        });
        // The next user may get a store of the same name.
        clearings.addEventListener("message", ({ data }) => {
            if (!data) {
                [clearings, endings].forEach((channel) => channel.close());
                this.#ended.abort();
                this.#round?.control.abort();
                page.backlogs.delete(this);
                pageChanged();
            }
        });
    }

    get #own(): DocumentWork[] {
        return trackedWork().filter(({ client, tokenProvider }) =>
            client ? client === this.client : tokenProvider === this.tokenProvider,
        );
    }

    get #open(): DocumentWork[] {
        return this.#own.filter(({ closed }) => !closed);
    }

    /** The waiting documents that do not report their work themselves. */
    get documents(): WaitingDocument[] {
        return [...this.#listing]
            .filter(
                ([key, { document }]) =>
                    !this.#hidden.has(key) && !this.#own.some((each) => each.id === document.id && each.unsaved),
            )
            .map(
                ([
                    key,
                    {
                        document: { id },
                        names,
                        hasEdits,
                    },
                ]) => ({
                    ...this.#attempts.get(key),
                    id,
                    due: hasEdits && !this.#attempts.has(key),
                    hide: () => void this.#hidden.add(key),
                    discard: () => this.call(() => this.#work.discard(id, names)),
                }),
            );
    }

    /** Sends all documents again. */
    readonly retry = (): void => {
        this.#delay = CHECK_MILLIS;
        this.#request(true);
    };

    /** Runs a task that opens documents of the store, instead of the automatic sending. */
    async call<T>(task: (attempts: Map<string, Attempt>) => Promise<T>): Promise<T> {
        this.#calls++;
        this.#postponed = !navigator.onLine;
        this.checking = true;
        pageChanged();
        try {
            this.#round?.control.abort();
            await this.#round?.done;
            await this.#read();
            const result = await task(this.#attempts);
            if (this.#listing.size + this.#attempts.size > 0) {
                await this.#read();
            }
            return result;
        } finally {
            this.#calls--;
            this.#postponed ||= !navigator.onLine;
            this.#continue();
        }
    }

    async #read(): Promise<Listing> {
        try {
            // Listing would create a cleared database again.
            this.#listing = this.#ended.signal.aborted ? new Map() : await this.#work.listUnclaimed();
        } finally {
            this.checking = false;
            pageChanged();
        }
        for (const known of [this.#attempts, this.#hidden]) {
            [...known.keys()].filter((key) => !this.#listing.has(key)).forEach((key) => known.delete(key));
        }
        return this.#listing;
    }

    #request(all: boolean): void {
        this.#next = all || this.#next === true;
        this.#continue();
    }

    #continue(): void {
        clearTimeout(this.#timer);
        pageChanged();
        if (this.#round || this.#calls > 0 || this.#ended.signal.aborted) {
            return;
        }
        if (this.#next !== undefined) {
            const control = new AbortController();
            const limit = setTimeout(() => control.abort(), SENDING_LIMIT_MILLIS);
            const done = this.#send(this.#next, control.signal)
                .catch((error: unknown) => console.warn("Thalweg could not read a store:", error))
                .finally(() => {
                    clearTimeout(limit);
                    this.#round = undefined;
                    this.#continue();
                });
            this.#round = { control, done };
            this.#next = undefined;
        } else if (this.#listing.size > this.#hidden.size) {
            this.#timer = setTimeout(() => this.#request(false), this.#delay);
            this.#delay = Math.min(2 * this.#delay, MAX_CHECK_MILLIS);
        }
    }

    /* A sender keeps the edits from other openings of their document, so none is started that would only wait for a connection. */
    async #send(all: boolean, signal: AbortSignal): Promise<void> {
        const tried = new Set(this.#attempts.keys());
        const connected = this.#open.some(({ link }) => link.connectionState === "connected");
        // The hooks open such a document again themselves.
        const isStranded = (id: string) => this.#own.some((each) => each.id === id && each.has("stranded"));
        await this.#work.sendAll(
            async () =>
                new Map(
                    [...(await this.#read())].filter(
                        ([key, { document, hasEdits }]) =>
                            hasEdits && !isStranded(document.id) && (all || (connected && !tried.has(key))),
                    ),
                ),
            this.#attempts,
            signal,
        );
        this.#postponed &&= !(all && navigator.onLine);
    }
}
