// Opens the documents of thalweg-document. The cache repeats a failed opening, and closes a left document once its work is saved.

import { noteOversized } from "../internal/oversized.js";
import type { LinkedRequest } from "../internal/scopes.js";
import { isOfOtherUser, noteAuthor } from "../stores/authors.js";
import { Cache, isTemporary } from "../stores/cache.js";
import { documentRequest, openingStore, type OpeningStore } from "../stores/documents.js";
import { checkLeftWork, userIdOf } from "../stores/logins.js";
import { workOf } from "../stores/work.js";
import type { Container, ThalwegClient, TokenProvider } from "../thalweg.js";
import { declare } from "./description.js";
import { watchFormats } from "./formats.js";
import type { Load } from "./modules.js";
import { recordView, type RecordView } from "./record.js";
import type { Refusal, Responses, RowLink } from "./requests.js";

/** What an element knows of its document before any module has arrived. */
export interface DocumentRequest {
    readonly name: string;
    readonly tenant: string | undefined;
    readonly store: string | undefined;
    /** The responses to the requests that were made when the element was connected. */
    readonly first: Promise<Responses>;
    /** Makes these requests again. */
    readonly ask: () => Promise<Responses>;
    readonly load: Load;
}

export interface Opened {
    readonly client: ThalwegClient;
    readonly link: RowLink;
    readonly record: RecordView;
    readonly user: unknown;
}

interface Connection {
    readonly client: ThalwegClient;
    /** The tokens that have been fetched for the documents that are being opened. */
    readonly tokens: Map<string, string>;
    /** The parts that the page has linked in each document. Its tokens name them, whichever release issues them. */
    readonly linked: Map<string, string | undefined>;
    /** Fetches all other tokens. */
    backend: TokenProvider;
}

/* Each edit of a text writes its whole column. */
const TYPING_MILLIS = 500;

const opened = new WeakMap<Container, Opened>();
const connections = new Map<string, Connection>();
let cache = new Cache<Container>();

export const detailsOf = (container: Container): Opened => opened.get(container)!;

/* With Turbo and htmx, a page outlives a login. The status shows the work of a client's documents together, so each user has their own. */
function connectionOf(
    Client: typeof ThalwegClient,
    options: Responses["options"],
    user: unknown,
    full: boolean,
    store: string | undefined,
): Connection {
    const key = JSON.stringify([options.url, options.tenant, user, full, store]);
    let connection = connections.get(key);
    if (!connection) {
        const tokens = new Map<string, string>();
        const tokenProvider: TokenProvider = {
            fetchToken(request) {
                const { backend, linked } = connection!;
                // A client with a store also sends the edits of documents that the page does not show.
                return (
                    (request.refresh ? undefined : tokens.get(request.documentId)) ??
                    backend.fetchToken({
                        ...request,
                        linked: linked.has(request.documentId) ? linked.get(request.documentId) : "own",
                    } as LinkedRequest)
                );
            },
        };
        const client = new Client({ ...options, tokenProvider, store });
        connections.set(key, (connection = { client, tokens, linked: new Map(), backend: options.tokenProvider }));
    }
    // With Turbo and htmx, a page can also change its language.
    connection.backend = options.tokenProvider;
    return connection;
}

async function open(
    { name, store, load }: DocumentRequest,
    responses: Responses,
    replace: (next: Container) => void,
    wanted: boolean,
): Promise<Container> {
    const { link, token } = responses;
    const module = await load(link.full ? "thalweg-full.js" : "thalweg-app.js");
    const { schema, configurations } =
        typeof responses.schema === "function" ? responses.schema(module) : declare(responses.schema, module);
    const { client, tokens, linked } = connectionOf(
        module.ThalwegClient,
        responses.options,
        userIdOf(token),
        link.full,
        store,
    );
    const note = (container: Container) => {
        opened.set(container, {
            client,
            link,
            record: recordView(container, link.tree, configurations[link.tree]),
            user: userIdOf(token),
        });
        watchFormats(container);
        noteOversized(container, token);
        return container;
    };
    tokens.set(name, token);
    linked.set(name, link.parts);
    try {
        const options = { typingInterval: TYPING_MILLIS };
        // Only the link may create a document. It cannot add a part to a locked one, nor one that only the page's release has.
        const { opener } = documentRequest(client, name, schema, options, () =>
            client.openExisting(name, schema, options),
        );
        return note(await opener.open((next) => replace(note(next)), wanted));
    } finally {
        tokens.delete(name);
    }
}

/* The tab may have work for a document that was deleted. A client lists it for the status once its own token has been refused. */
async function findLeftWork({ name, store, load }: DocumentRequest, { userId, options }: Refusal): Promise<void> {
    if (userId !== undefined && Object.keys(sessionStorage).some((key) => key.startsWith("thalweg/"))) {
        const { client } = connectionOf(
            (await load("thalweg-app.js")).ThalwegClient,
            await options,
            userId,
            false,
            store,
        );
        await (await client.openExisting(name, { initialObjects: {} })).close();
    }
}

/* Offline, a user gets back the document that they have left. */
function mayTakeOver(container: Container, responses: Promise<Responses>): Promise<boolean> {
    const work = workOf(container);
    return responses.then(
        ({ token }) => {
            const isAuthor = userIdOf(token) === detailsOf(container).user;
            if (isAuthor) {
                noteAuthor(work);
                checkLeftWork(work);
            }
            return isAuthor;
        },
        (error: unknown) => isTemporary(error) && !isOfOtherUser(work),
    );
}

/** Returns the store of a document. It takes over a container that is still open, unless that is another user's. */
export async function openingOf(source: DocumentRequest): Promise<OpeningStore<Container>> {
    const key = JSON.stringify([source.tenant, source.name, source.store]);
    const state = cache.state(key);
    if (state && "value" in state && !(await mayTakeOver(state.value, source.first))) {
        // Its documents stay open until their work is saved.
        cache = new Cache();
    }
    let first: Promise<Responses> | undefined = source.first;
    const store = openingStore<Container>({
        cache,
        key,
        opener: {
            async open(replace, wanted) {
                const responses = first ?? source.ask();
                first = undefined;
                responses.catch((error: Refusal) => findLeftWork(source, error)).catch(() => {});
                return open(source, await responses, replace, wanted);
            },
            work: workOf,
        },
    });
    return {
        ...store,
        subscribe(listener) {
            const failedBefore = store.get().error !== undefined;
            const unsubscribe = store.subscribe(listener);
            // The cache remembers a failure for a moment, but the user may have logged in since.
            if (failedBefore) {
                store.retry();
            }
            first = undefined;
            return unsubscribe;
        },
    };
}
