// Reads and sends the work in a store of a browser. docs/specifications/storage.md has the names that are read here.

import { anyUsersOpening, reservedOpening, storesOf, type ClientStores } from "../internal/hooks.js";
import type { openText, TextOptions } from "../thalweg-local.js";
import type { ClientOptions, Container, ThalwegClient, UnsentEdit } from "../thalweg.js";
import { parse, type Kept } from "./kept.js";
import { isSending, sendUntilShown } from "./senders.js";
import type { UnsentDocument } from "./unsent.js";
import { takeOver } from "./work.js";

/** Documents by key, each with the streams that have its work. Without `hasEdits`, all of that waits for the user. */
export type Listing = Map<
    string,
    { readonly document: UnsentDocument; readonly names: readonly string[]; readonly hasEdits: boolean }
>;

/** The result of sending a document. */
export interface Attempt {
    readonly error?: unknown;
    /** Its edits, if it was deleted or the user has lost access. */
    readonly refused?: { readonly document: Container; readonly edits: readonly UnsentEdit[] };
    /** In that case, also the user's unsent comments and typed values, which the document can no longer show. */
    readonly typed?: readonly Kept[];
}

const FORBIDDEN = 403;
const NOT_FOUND = 404;
const GONE = 410;
const CONCURRENT_DOCUMENTS = 4;
const OPENERS = { text: "openText", tables: "openTables", list: "openList" } as const;

const statusOf = (error: unknown) => (error as { status?: number } | undefined)?.status ?? 0;
const isRefusal = (error: unknown) => [FORBIDDEN, NOT_FOUND].includes(statusOf(error));
const isTyped = (name: string) => name.startsWith("typed/");
const keyOf = ({ kind, tenant, id }: UnsentDocument) => JSON.stringify([kind, tenant, id]);

function storageKeys(prefix: string): string[] {
    try {
        return Object.keys(localStorage)
            .filter((key) => key.startsWith(prefix))
            .map((key) => key.slice(prefix.length));
    } catch {
        // Workers have no local storage.
        return [];
    }
}

async function heldLocks(prefix: string): Promise<string[]> {
    // Insecure origins have no locks, and a browser can refuse to use them.
    const { held = [] } = (await (navigator as Partial<Navigator>).locks?.query().catch(() => undefined)) ?? {};
    return held.flatMap(({ name = "" }) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []));
}

/** Returns the document of a stream, of a key in the local storage, or of the lock of a draft. */
function documentOf(name: string, returned: boolean): UnsentDocument {
    const [kind = "", tenant = "", id = ""] = name
        .replace(/^(stored\/\w+|typed|draft)\//, "")
        .split("/")
        .map(decodeURIComponent);
    return {
        kind: kind === "returned" ? "doc" : kind,
        tenant,
        id,
        returned: returned || kind === "returned" || /^(stored\/unsent|typed)\//.test(name),
    };
}

function listingOf(names: readonly string[]): Listing {
    const all: Listing = new Map();
    for (const name of names) {
        const own = documentOf(name, false);
        const known = all.get(keyOf(own));
        const document = documentOf(name, known?.document.returned ?? false);
        all.set(keyOf(own), {
            document,
            names: [...(known?.names ?? []), name],
            hasEdits: known?.hasEdits === true || !own.returned,
        });
    }
    return all;
}

/* Without edits, a document is synced before the service has been asked. An outage is no refusal, so this does not wait for its end. */
async function checkAccess(container: Container, signal: AbortSignal): Promise<void> {
    const failed = new Promise((resolve) => container.on("reconnectScheduled", resolve));
    await Promise.race([container.connected({ signal }), failed]);
}

export class StoredWork {
    readonly client: ThalwegClient;
    /** The start of the store's keys in the local storage, and of the names of its locks. */
    readonly prefix: string;
    readonly #userId: () => string | undefined;
    readonly #options: ClientOptions & { readonly store: string };
    readonly #tenant: string;
    /* Another store than the client's is that of a guest who has signed in. */
    readonly #opening: object;
    readonly #listStreams: ClientStores[2];

    constructor(client: ThalwegClient, given: string | undefined) {
        const stores = storesOf(client);
        if (!stores || typeof indexedDB === "undefined") {
            throw new TypeError("only the stores of browsers can be listed, with a client of a service");
        }
        const [options, tenant, listStreams, userIdOf] = stores;
        const store = given ?? options.store;
        if (typeof store !== "string") {
            throw new TypeError(`store must be a string unless the client has one, was ${String(store)}`);
        }
        this.client = client;
        this.prefix = `thalweg/${store.length}/${store}/`;
        this.#userId = () => userIdOf(store);
        this.#options = { ...options, store };
        this.#tenant = tenant;
        this.#opening = store === (options.store ?? store) ? {} : anyUsersOpening();
        this.#listStreams = listStreams;
    }

    get tokenProvider(): object {
        return this.#options.tokenProvider;
    }

    /** Whether the client refuses the tokens of other users for this store. */
    get hasUser(): boolean {
        return this.#userId() !== undefined;
    }

    async list(): Promise<Listing> {
        return listingOf([
            ...(await this.#names(false)),
            ...(await heldLocks(this.prefix)).filter((name) => name.startsWith("draft/")),
        ]);
    }

    /** Lists the work of the client's user and tenant that no page has open, except to send it. */
    async listUnclaimed(): Promise<Listing> {
        const names = await this.#names(true);
        const held = await heldLocks(this.prefix);
        return listingOf(
            names.filter((name) => {
                const { tenant, id } = documentOf(name, false);
                return tenant === this.#tenant && (!held.includes(name) || isSending(this.client, id));
            }),
        );
    }

    async #names(onlyOwn: boolean): Promise<string[]> {
        const { store } = this.#options;
        const own = `text/${encodeURIComponent(this.#tenant)}/`;
        // The earliest format of texts has the streams text/NAME/REPLICA, whereas the key of an open text has its tenant.
        const streams = (await this.#listStreams(store, onlyOwn))
            .split("\n")
            .filter(Boolean)
            .map((name) =>
                name.startsWith("text/") && !name.startsWith(own) ? own + name.slice("text/".length) : name,
            );
        // Listing has moved the last edits of service documents from the local storage to their streams, unless the database is full.
        return [...streams, ...storageKeys(this.prefix)];
    }

    /** Sends the documents that a function lists, and records the result of each. Returns those that remain. */
    async sendAll(
        list: () => Promise<Listing>,
        attempts: Map<string, Attempt>,
        signal: AbortSignal,
    ): Promise<UnsentDocument[]> {
        const own = new Map<string, Attempt>();
        // One opening may leave the streams of other tabs, so a document is opened again while it gets fewer of them.
        const streams = new Map<string, number>();
        for (;;) {
            const all = [...(await list())];
            const due = all.filter(([key, { names }]) => names.length < (streams.get(key) ?? Infinity));
            if (due.length === 0 || signal.aborted) {
                return all.map(([key, { document }]) => {
                    const attempt = own.get(key);
                    if (attempt) {
                        attempts.set(key, attempt);
                    }
                    return attempt && "error" in attempt ? { ...document, error: attempt.error } : document;
                });
            }
            await Promise.all(
                Array.from({ length: CONCURRENT_DOCUMENTS }, async () => {
                    for (let next; !signal.aborted && (next = due.shift());) {
                        const [key, { document, names }] = next;
                        const attempt = await this.#send(document, names.some(isTyped), signal).catch(
                            (error: unknown) => ({ error }),
                        );
                        // The document was loaded again, and the next opening continues there.
                        const repeats = statusOf(attempt.error) === GONE && own.get(key)?.error === undefined;
                        streams.set(key, repeats ? Infinity : names.length);
                        own.set(
                            key,
                            isRefusal(attempt.error)
                                ? { ...attempt, typed: [...this.#recordsIn(names).values()].flat() }
                                : attempt,
                        );
                    }
                }),
            );
        }
    }

    /* Returns the user's records of comments and typed values, by their keys. */
    #recordsIn(names: readonly string[]): Map<string, Kept[]> {
        const user = this.#userId();
        const records = names
            .filter(isTyped)
            .map((name) => [this.prefix + name, parse(localStorage.getItem(this.prefix + name))] as const);
        return new Map(
            records.filter(
                ([, values]) => user !== undefined && values.every(({ owner }) => !owner || owner.id === user),
            ),
        );
    }

    /** Deletes the edits of a service document, and the user's records among its names. */
    async discard(id: string, names: readonly string[]): Promise<void> {
        this.#recordsIn(names).forEach((_, key) => localStorage.removeItem(key));
        if (!names.every(isTyped)) {
            const container = await this.#open(id);
            container.disconnect();
            await container.discardPending().finally(() => container.close());
        }
    }

    #open(id: string, signal?: AbortSignal): Promise<Container> {
        return this.client.openExisting(
            id,
            { initialObjects: {} },
            { store: this.#options.store, ...(signal && { signal }), ...reservedOpening(), ...this.#opening },
        );
    }

    async #send({ kind, tenant, id }: UnsentDocument, hasTyped: boolean, signal: AbortSignal): Promise<Attempt> {
        if (tenant !== this.#tenant) {
            throw new Error(`the document ${id} belongs to the tenant ${tenant}, but the client to ${this.#tenant}`);
        }
        if (kind === "doc") {
            return sendUntilShown(this.client, id, signal, (own) => this.#sendDocument(id, hasTyped, own));
        }
        if (!Object.hasOwn(OPENERS, kind)) {
            throw new Error(`the document ${id} of the kind ${kind} can only be sent by opening it with its key`);
        }
        const open = (await import("../thalweg-local.js"))[OPENERS[kind as keyof typeof OPENERS]] as typeof openText;
        const { session } = await open(id, {
            ...this.#options,
            ...this.#opening,
            userId: this.#userId(),
            signal,
        } as TextOptions);
        await session.synced({ signal }).finally(() => session.close());
        return {};
    }

    async #sendDocument(id: string, hasTyped: boolean, signal: AbortSignal): Promise<Attempt> {
        const container = await this.#open(id, signal);
        try {
            // With a listener, the store keeps all rejected work until the user has seen it.
            container.watchReturnedWork(() => {});
            let rejections = 0;
            container.onRejectedEdit(() => rejections++);
            for (let before = -1; before < rejections;) {
                before = rejections;
                await container
                    .synced({ signal })
                    .catch((error: unknown) => (rejections > before ? undefined : Promise.reject(error)));
            }
            if (hasTyped) {
                await checkAccess(container, signal);
            }
            takeOver(container);
            return {};
        } catch (error) {
            const isRefused = container.connectionState === "closed" && isRefusal(error);
            return { error, ...(isRefused && { refused: { document: container, edits: container.unsentEdits } }) };
        } finally {
            // Closing would wait for edits that cannot be sent now.
            container.disconnect();
            await container.close();
        }
    }
}
