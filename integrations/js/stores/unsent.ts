// Lists and sends the work in a store of a browser.

import { storesOf } from "../internal/hooks.js";
import type { ThalwegClient } from "../thalweg.js";
import { Backlog, SENDING_LIMIT_MILLIS } from "./backlog.js";
import { StoredWork, type Attempt } from "./stored.js";
import { trackedWork } from "./work.js";

/**
 * A document whose store has work that the service lacks.
 *
 * `thalweg-status` has a notice for such work if it cannot be sent. It shows the edits, typed values and unsent comments of a deleted or
 * withdrawn document, and offers to discard them. After other errors, it offers to try again. For all other work, it asks the user to open
 * the document.
 */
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

const POLL_MILLIS = 100;

/* Waits for the uploads and edits of this page's connected documents, whose streams nobody else can send. */
async function sendOpen(client: ThalwegClient, signal: AbortSignal): Promise<void> {
    await Promise.allSettled(
        trackedWork()
            .filter((work) => work.client === client && work.sending && !work.isDraft)
            .map(async (work) => {
                const isConnected = () => !work.closed && work.link.connectionState !== "disconnected";
                while (work.uploading && isConnected() && !signal.aborted) {
                    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
                }
                if (isConnected()) {
                    await work.link.synced({ signal });
                    await work.link.stored({ signal });
                }
            }),
    );
}

/**
 * Lists the documents of a browser's store that have unsent edits, returned work or an edited draft, without opening them and
 * without a network. These are the documents because of which `clearStore` fails; its message names one of them. The list covers all
 * tenants of the store.
 */
export async function unsentDocuments(client: ThalwegClient, options: UnsentOptions = {}): Promise<UnsentDocument[]> {
    return [...(await new StoredWork(client, options.store).list()).values()].map(({ document }) => document);
}

/**
 * Sends the unsent edits of all documents in a browser's store. Nothing is deleted: what the service rejects becomes returned
 * work. It waits for the documents that this page has open. Other pages send their own edits, and signed
 * documents need to be opened.
 *
 * Only the work of the client's user and tenant is sent; the rest is returned, that of other tenants with an error. From another store
 * than the client's, such as that of a guest, the work of any user is sent.
 *
 * From then on, the client repeats this whenever a document reconnects, and `thalweg-status` reports what closed pages have left.
 * That ends when the store is cleared, and does not apply if the client has another store. The event `online` also starts an attempt,
 * once the client knows its user from `userId` or a token, or if the browser was offline during this call. A tab that has crashed, or that
 * uses neither hooks, forms nor elements, is noticed only at the next reconnect. Dismissing a notice of the status keeps the work.
 *
 * With esbuild, pass `--splitting`. Otherwise this function adds `thalweg/local` to the bundle, although only local-first documents need it.
 *
 * @param client from the module, such as `thalweg/app`, with which the documents were edited
 * @param options `signal` ends the attempt, by default after 30 seconds, and the promise then resolves
 * @returns the documents that {@link unsentDocuments} still lists. If there are none, `clearStore` loses nothing
 */
export async function sendUnsent(
    client: ThalwegClient,
    options: UnsentOptions & { readonly signal?: AbortSignal | undefined } = {},
): Promise<UnsentDocument[]> {
    const work = new StoredWork(client, options.store);
    const signal = options.signal ?? AbortSignal.timeout(SENDING_LIMIT_MILLIS);
    const send = async (attempts: Map<string, Attempt>) => {
        await sendOpen(client, signal);
        return work.sendAll(() => work.list(), attempts, signal);
    };
    // Another store than the client's, such as that of a guest, may later get the work of another person.
    const own = storesOf(client)![0].store;
    return own === undefined || own === (options.store ?? own) ? Backlog.of(work).call(send) : send(new Map());
}
