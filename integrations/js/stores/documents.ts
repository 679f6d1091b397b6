import type { Edit, Session, TextDocument, TextOptions } from "../thalweg-local.js";
import type { Container, ContainerSchema, OpenOptions, ThalwegClient } from "../thalweg.js";
import { Cache, type Opener } from "./cache.js";
import { checkAuthor, recordingLogin } from "./logins.js";
import { stopSenders } from "./senders.js";
import { recordReplacement } from "./status.js";
import { storeOf, type Store } from "./store.js";
import { provideClient, recordClosing, workOf } from "./work.js";

export type DocumentOptions<S extends ContainerSchema> = Omit<OpenOptions<S>, "signal">;

/** A local-first text with its connection. */
export interface OpenText {
    readonly text: TextDocument;
    readonly session: Session<Edit>;
}

/** An open document, or why it cannot be opened. Neither member is set while it opens. */
export interface Opening<T> {
    readonly document?: T;
    readonly error?: unknown;
}

/** The store of a document that is being opened. An opening that fails for a temporary cause is repeated while the store has a listener. */
export interface OpeningStore<T> extends Store<Opening<T>> {
    /** Opens the document again if that has failed, or if an error has closed it, for example after a new login. */
    readonly retry: () => void;
}

/** Where a document is kept, and how it is opened if it is not there. */
export interface Request<T> {
    readonly cache: Cache<T>;
    readonly key: string;
    readonly opener: Opener<T>;
}

/** A cache for each client or token provider, so that users never share a document. */
function cacheOf<T>(caches: WeakMap<object, Cache<T>>, owner: object): Cache<T> {
    const cache = caches.get(owner) ?? new Cache<T>();
    caches.set(owner, cache);
    return cache;
}

const containers = new WeakMap<object, Cache<Container>>();
const texts = new WeakMap<object, Cache<OpenText>>();

/** @param open by default, it also creates the document */
export function documentRequest<S extends ContainerSchema>(
    client: Pick<ThalwegClient, "open">,
    id: string,
    schema: S,
    options: DocumentOptions<S>,
    open = (): Promise<Container> => client.open(id, schema, options),
): Request<Container> {
    return {
        cache: cacheOf(containers, client),
        key: JSON.stringify([id, options.store]),
        opener: {
            async open(replace, wanted) {
                if (wanted) {
                    provideClient(client);
                }
                const follow = (document: Container): Container => {
                    recordClosing(document);
                    Object.assign(workOf(document), { client }).adopt();
                    document.replaceWhenOutdated(({ container, cause, unsentEdits }) => {
                        recordReplacement(container, { previous: document, cause, unsentEdits });
                        replace(follow(container));
                    });
                    return document;
                };
                await stopSenders(client, id);
                return follow(await open());
            },
            mayTakeOver: checkAuthor,
            work: workOf,
        },
    };
}

export function textRequest(name: string, options: Omit<TextOptions, "signal">): Request<OpenText> {
    return {
        cache: cacheOf(texts, options.tokenProvider),
        key: JSON.stringify([name, options.url, options.tenant, options.store]),
        opener: {
            async open() {
                const [tokenProvider, record] = recordingLogin(options.tokenProvider);
                const opened = await (
                    await import("../thalweg-local.js")
                ).openText(name, { ...options, tokenProvider });
                record(workOf(opened));
                recordClosing(opened.session);
                Object.assign(workOf(opened), {
                    id: name,
                    tokenProvider: options.tokenProvider,
                    hasStore: options.store !== undefined,
                }).adopt();
                return opened;
            },
            mayTakeOver: checkAuthor,
            work: workOf,
        },
    };
}

export function openingStore<T>({ cache, key, opener }: Request<T>): OpeningStore<T> {
    const store = storeOf(
        (listener) => cache.entry(key, opener).retain(() => listener()),
        (): Opening<T> => {
            const state = cache.state(key);
            return !state || "opening" in state
                ? {}
                : "value" in state
                  ? { document: state.value }
                  : { error: state.error };
        },
        (one, other) => one.document === other.document && one.error === other.error,
    );
    return { ...store, retry: () => cache.retry(key) };
}

/**
 * Returns the store of a service document, which is opened or created for the first listener. Stores with the same client, id
 * and option `store` share it, with the schema and options of the first. It is closed when none of them has a listener and its
 * work is saved. If the document must be loaded again, the store has the new container.
 *
 * When the user goes to another document, the hooks that are built on this store act as follows:
 *
 * - The previous document stays open until the service has its edits, uploads and images. `thalweg-status` gives back what cannot be saved,
 *   and shows a value that was being typed.
 * - A comment that is not sent is kept until the user comes back, and `thalweg-status` shows it.
 * - The controls of a form are disabled while the next document is opening.
 * - If the opening fails, `error` is set. The store tries again if the cause is temporary, and otherwise `thalweg-status` explains it.
 * - If the login has expired, the stored edits of the documents that the user has left are sent as soon as another one connects. Call
 *   `retry` for the shown one after the login.
 */
export function documentStore<S extends ContainerSchema>(
    client: ThalwegClient,
    id: string,
    schema: S,
    options: DocumentOptions<S> = {},
): OpeningStore<Container<S>> {
    return openingStore(documentRequest(client, id, schema, options)) as OpeningStore<Container<S>>;
}

/**
 * Like {@link documentStore}, for a local-first text. It loads `thalweg/local` when it is first used.
 *
 * @param options those of `openText`. Texts are shared only if they have the same `tokenProvider`
 */
export function textStore(name: string, options: Omit<TextOptions, "signal">): OpeningStore<OpenText> {
    return openingStore(textRequest(name, options));
}
