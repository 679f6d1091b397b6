import type { Edit, Session, TextDocument, TextOptions } from "../thalweg-local.js";
import type { Container, ContainerSchema, OpenOptions, ThalwegClient } from "../thalweg.js";
import { Cache, type Opener } from "./cache.js";
import { type Store } from "./store.js";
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
export declare function documentRequest<S extends ContainerSchema>(client: Pick<ThalwegClient, "open">, id: string, schema: S, options: DocumentOptions<S>): Request<Container>;
export declare function textRequest(name: string, options: Omit<TextOptions, "signal">): Request<OpenText>;
export declare function openingStore<T>({ cache, key, opener }: Request<T>): OpeningStore<T>;
/**
 * Returns the store of a service document, which is opened or created for the first listener. Stores with the same client, id
 * and option `store` share it, with the schema and options of the first. It is closed when none of them has a listener and its
 * work is saved. If the document must be loaded again, the store has the new container.
 */
export declare function documentStore<S extends ContainerSchema>(client: ThalwegClient, id: string, schema: S, options?: DocumentOptions<S>): OpeningStore<Container<S>>;
/**
 * Like {@link documentStore}, for a local-first text. It loads `thalweg/local` when it is first used.
 *
 * @param options those of `openText`. Texts are shared only if they have the same `tokenProvider`
 */
export declare function textStore(name: string, options: Omit<TextOptions, "signal">): OpeningStore<OpenText>;
