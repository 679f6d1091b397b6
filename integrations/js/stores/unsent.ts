// Lists and sends the work in a store of a browser. docs/specifications/storage.md has the names that are read here.

import { reservedOpening, storesOf, type ClientStores } from "../internal/hooks.js";
import type { openText, TextOptions } from "../thalweg-local.js";
import type { ClientOptions, ThalwegClient } from "../thalweg.js";
import { sendUntilShown } from "./senders.js";
import { takeOver, trackedWork } from "./work.js";

/** A document whose store has work that the service lacks. */
export interface UnsentDocument {
    /** `doc` for a service document; otherwise `text`, `tables`, `list`, `signed-text` or `signed-tables`. */
    readonly kind: string;
    readonly tenant: string;
    /** The id of a service document, or the name of a local-first one. */
    readonly id: string;
    /** Whether it has returned work or unfinished values of a form, which the user sees when the document is opened. */
    readonly returned: boolean;
    /** Why {@link sendUnsent} could not send it, if there was an error. */
    readonly error?: unknown;
}

export interface UnsentOptions {
    /** By default, the store of the client. */
    readonly store?: string | undefined;
}

const PATIENCE_MILLIS = 30_000;
const POLL_MILLIS = 100;
const CONCURRENT_DOCUMENTS = 4;
const OPENERS = { text: "openText", tables: "openTables", list: "openList" } as const;

const keyOf = ({ kind, tenant, id }: UnsentDocument) => JSON.stringify([kind, tenant, id]);

function storageKeys(prefix: string): string[] {
    try {
        return Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
    } catch {
        // Workers have no local storage.
        return [];
    }
}

async function editedDrafts(prefix: string): Promise<string[]> {
    // Insecure origins have no locks, and a browser can refuse to use them.
    const { held = [] } = await (navigator as Partial<Navigator>).locks?.query().catch(() => undefined) ?? {};
    return held.flatMap(({ name = "" }) => (name.startsWith(`${prefix}draft/`) ? [name.slice(prefix.length)] : []));
}

/** Returns the document of a stream, of a key in the local storage, or of the lock of a draft. */
function documentOf(name: string, returned: boolean): UnsentDocument {
    const [kind = "", tenant = "", id = ""] = name.replace(/^(stored\/\w+|typed|draft)\//, "").split("/").map(decodeURIComponent);
    return {
        kind: kind === "returned" ? "doc" : kind,
        tenant,
        id,
        returned: returned || kind === "returned" || /^(stored\/unsent|typed)\//.test(name),
    };
}

class UnsentWork {
    readonly #client: ThalwegClient;
    readonly #options: ClientOptions & { readonly store: string };
    readonly #tenant: string;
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
        this.#client = client;
        this.#options = { ...options, store, userId: userIdOf?.(store) };
        this.#tenant = tenant;
        this.#listStreams = listStreams;
    }

    /** Returns the documents by key, each with the streams that have its work. */
    async list(): Promise<Map<string, { document: UnsentDocument; names: string[] }>> {
        const { store } = this.#options;
        const own = `text/${encodeURIComponent(this.#tenant)}/`;
        // The earliest format of texts has the streams text/NAME/REPLICA, whereas the key of an open text has its tenant.
        const streams = (await this.#listStreams(store)).split("\n").filter(Boolean)
            .map((name) => (name.startsWith("text/") && !name.startsWith(own) ? own + name.slice("text/".length) : name));
        const prefix = `thalweg/${store.length}/${store}/`;
        // Listing has moved the last edits of service documents to their streams.
        const keys = storageKeys(prefix).filter((key) => !key.startsWith("stored/"));
        const all = new Map<string, { document: UnsentDocument; names: string[] }>();
        for (const name of [...streams, ...keys, ...await editedDrafts(prefix)]) {
            const key = keyOf(documentOf(name, false));
            const known = all.get(key);
            all.set(key, { document: documentOf(name, known?.document.returned ?? false), names: [...known?.names ?? [], name] });
        }
        return all;
    }

    async send({ kind, tenant, id }: UnsentDocument, signal: AbortSignal): Promise<void> {
        if (tenant !== this.#tenant) {
            throw new Error(`the document ${id} belongs to the tenant ${tenant}, but the client to ${this.#tenant}`);
        }
        if (kind === "doc") {
            return sendUntilShown(this.#client, id, signal, (own) => this.#sendDocument(id, own));
        }
        if (!Object.hasOwn(OPENERS, kind)) {
            throw new Error(`the document ${id} of the kind ${kind} can only be sent by opening it with its key`);
        }
        const open = (await import("../thalweg-local.js"))[OPENERS[kind as keyof typeof OPENERS]] as typeof openText;
        const { session } = await open(id, { ...this.#options, signal } as TextOptions);
        await session.synced({ signal }).finally(() => session.close());
    }

    async #sendDocument(id: string, signal: AbortSignal): Promise<void> {
        const container = await this.#client.openExisting(id, { initialObjects: {} }, { store: this.#options.store, signal, ...reservedOpening() });
        try {
            // With a listener, the store keeps all rejected work until the user has seen it.
            container.watchReturnedWork(() => {});
            let rejections = 0;
            container.onRejectedEdit(() => rejections++);
            for (let before = -1; before < rejections;) {
                before = rejections;
                await container.synced({ signal }).catch((error: unknown) => (rejections > before ? undefined : Promise.reject(error)));
            }
            takeOver(container);
        } finally {
            // Closing would wait for edits that cannot be sent now.
            container.disconnect();
            await container.close();
        }
    }
}

/* Waits for the uploads and edits of this page's connected documents, whose streams nobody else can send. */
async function sendOpen(client: ThalwegClient, signal: AbortSignal): Promise<void> {
    await Promise.allSettled(trackedWork().filter((work) => work.client === client && work.sending && !work.isDraft).map(async (work) => {
        const isConnected = () => !work.closed && work.link.connectionState !== "disconnected";
        while (work.uploading && isConnected() && !signal.aborted) {
            await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
        }
        if (isConnected()) {
            await work.link.synced({ signal });
            await work.link.stored({ signal });
        }
    }));
}

/**
 * Lists the documents of a browser's store that have unsent edits, returned work or an edited draft, without opening them and
 * without a network. These are the documents because of which `clearStore` fails.
 */
export async function unsentDocuments(client: ThalwegClient, options: UnsentOptions = {}): Promise<UnsentDocument[]> {
    return [...(await new UnsentWork(client, options.store).list()).values()].map(({ document }) => document);
}

/**
 * Sends the unsent edits of all documents in a browser's store. Nothing is deleted: what the service rejects becomes returned
 * work. It waits for the documents that this page has open. Other pages send their own edits, and signed
 * documents need to be opened.
 *
 * @param client from the module, such as `thalweg/app`, with which the documents were edited
 * @param options `signal` ends the attempt, by default after 30 seconds, and the promise then resolves
 * @returns the documents that {@link unsentDocuments} still lists. If there are none, `clearStore` loses nothing
 */
export async function sendUnsent(
    client: ThalwegClient, options: UnsentOptions & { readonly signal?: AbortSignal | undefined } = {},
): Promise<UnsentDocument[]> {
    const work = new UnsentWork(client, options.store);
    const signal = options.signal ?? AbortSignal.timeout(PATIENCE_MILLIS);
    await sendOpen(client, signal);
    const errors = new Map<string, unknown>();
    // One opening may leave the streams of other tabs, so a document is opened again while it gets fewer of them.
    const streams = new Map<string, number>();
    for (;;) {
        const all = [...await work.list()];
        const due = all.filter(([key, { names }]) => names.length < (streams.get(key) ?? Infinity));
        if (due.length === 0 || signal.aborted) {
            return all.map(([key, { document }]) => (errors.has(key) ? { ...document, error: errors.get(key) } : document));
        }
        await Promise.all(Array.from({ length: CONCURRENT_DOCUMENTS }, async () => {
            for (let next; !signal.aborted && (next = due.shift());) {
                const [key, { document, names }] = next;
                const first = !errors.has(key);
                streams.set(key, names.length);
                await work.send(document, signal).then(() => errors.delete(key), (error: unknown) => {
                    errors.set(key, error);
                    // The document was loaded again, and the next opening continues there.
                    if (first && (error as { status?: number }).status === 410) {
                        streams.delete(key);
                    }
                });
            }
        }));
    }
}
