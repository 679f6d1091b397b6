// The internal document beside a service document. Nothing about it is written to the shared one.

import { reservedOpening, storesOf, tenantOf } from "../internal/hooks.js";
import type { Container, ContainerSchema, OpenOptions, SharedMap, ThalwegClient } from "../thalweg.js";
import { Comments, type CommentedContainer, type CommentsOptions } from "./index.js";
import { Places } from "./places.js";
import { anchorsOf, INTERNAL, invalid, sharedOf } from "./shared.js";

/** The options of {@link openInternal}. */
export type InternalOptions<S extends ContainerSchema = ContainerSchema> = Pick<
    OpenOptions<S>,
    "initialize" | "store" | "signal"
>;

/** What staff keep beside a document. It is closed with that one. */
export interface InternalDocument<S extends ContainerSchema = ContainerSchema> {
    /** Has the objects of the schema, for example for a second form. */
    readonly container: Container<S>;
    /**
     * Returns the internal threads on a text of the shared document, or without a text those on its fields and rows.
     * It first follows their words through the edits since they were last seen, which an editor should not wait for.
     *
     * Offline, and after the shared history was deleted, a thread is found by its quotation. One whose words were edited can then be
     * orphaned.
     */
    comments(options?: Pick<CommentsOptions, "text" | "user">): Promise<Comments>;
    /** Closes only the internal document. */
    close(): Promise<void>;
}

const OWN_PARTS = ["comments", "places"];
/* The type in place of a class, because each program of the package has its own. */
const MAP = "https://graph.microsoft.com/types/map";
const SCOPES = ["doc:internal", "doc:manage"];
/* A device that may have the document does not wait longer for a token. */
const TOKEN_WAIT_MILLIS = 2000;
const RETRY_MILLIS = 5000;

const pause = (millis: number) => new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), millis));

function statusOf(error: unknown): number | undefined {
    const { status, statusCode } = Object(error) as { status?: number; statusCode?: number };
    return status ?? statusCode;
}

/* A backend that signs a token for every id does not add the scope. */
function hasScope(token: string): boolean {
    const claims = atob(token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/"));
    return (JSON.parse(claims) as { scopes: string[] }).scopes.some((scope) => SCOPES.includes(scope));
}

/* Returns whether the user has access, or undefined if the backend does not tell. A user without access sends the service no request. */
async function hasAccess(
    client: ThalwegClient,
    documentId: string,
    store: string | undefined,
): Promise<boolean | undefined> {
    const [options, tenantId] = storesOf(client) ?? [];
    if (!options) {
        return undefined;
    }
    const answer = (async () =>
        hasScope(await options.tokenProvider.fetchToken({ tenantId: tenantId!, documentId, refresh: false })))().catch(
        (error: unknown) => {
            const { canRetry, retryable } = Object(error) as { canRetry?: boolean; retryable?: boolean };
            return (canRetry ?? retryable) === false && statusOf(error) !== 401 ? false : undefined;
        },
    );
    return (store ?? options.store) === undefined ? answer : Promise.race([answer, pause(TOKEN_WAIT_MILLIS)]);
}

function beside<S extends ContainerSchema>(
    client: ThalwegClient,
    shared: Container,
    container: Container,
): InternalDocument<S> {
    const all = new Map<object, Places>();
    const close = () => {
        stop();
        all.forEach((places) => places.finish());
        return container.close();
    };
    const stop = shared.on(
        "closed",
        () =>
            void close().catch((error: unknown) =>
                console.warn("Thalweg could not close an internal document:", error),
            ),
    );
    sharedOf.set(container, shared);
    return {
        container: container as Container<S>,
        async comments(options = {}) {
            const comments = new Comments({ ...options, container, part: undefined });
            const anchors = anchorsOf.get(comments);
            if (anchors) {
                const places =
                    all.get(anchors) ??
                    new Places(client, shared, anchors, container.initialObjects.places as unknown as SharedMap);
                all.set(anchors, places);
                await places.loaded;
            }
            return comments;
        },
        close,
    };
}

/**
 * Opens the internal document beside a service document, or creates it. Without a connection, it waits for one unless the
 * store has the document.
 *
 * Until the promise resolves, `thalweg-threads` lists the shared threads. When the internal document opens, an unsent new thread
 * becomes internal, unless the user has chosen "Everyone". A user who may only read the internal document sees both kinds of threads. A
 * user who has left the staff gets the customer's page after a reload.
 *
 * @param client the one that has opened `container`, with the options `url` and `tenant`
 * @param schema further objects, such as hidden fields. Their names must differ from those in `container`, and from `comments` and `places`
 * @returns undefined if the user has no access, if they may only read and there is no internal document, or if `container` is closed
 */
export async function openInternal<S extends ContainerSchema = ContainerSchema>(
    client: ThalwegClient,
    container: CommentedContainer,
    schema?: S,
    options: InternalOptions<S> = {},
): Promise<InternalDocument<S> | undefined> {
    const shared = container as unknown as Container;
    if (typeof shared?.resolve !== "function" || typeof shared.id !== "string" || shared.id.startsWith(INTERNAL)) {
        throw invalid("container must be a service document that has an id and is not internal");
    }
    const tenant = storesOf(client)?.[1];
    if (tenant !== undefined && tenant !== tenantOf(shared)) {
        throw invalid(`the client must have the tenant of the document, ${tenantOf(shared)}, had ${tenant}`);
    }
    // Threads and forms tell the objects of the two documents apart by their names.
    const taken = Object.keys(schema?.initialObjects ?? {}).find(
        (name) => OWN_PARTS.includes(name) || Object.hasOwn(shared.initialObjects, name),
    );
    if (taken !== undefined) {
        throw invalid(`the objects of an internal document need names of their own, but "${taken}" is taken`);
    }
    const id = INTERNAL + shared.id;
    const parts = { ...schema, initialObjects: { ...schema?.initialObjects, comments: MAP, places: MAP } };
    while (!shared.disposed && (await hasAccess(client, id, options.store)) !== false) {
        try {
            const opened = await client.open(id, parts as unknown as ContainerSchema, {
                ...(options as OpenOptions),
                ...reservedOpening(),
            });
            if (!shared.disposed) {
                return beside(client, shared, opened);
            }
            await opened.close();
        } catch (error) {
            if (statusOf(error) === 403 || statusOf(error) === 404) {
                break;
            }
            if (options.signal?.aborted || (error as { retryable?: boolean }).retryable !== true) {
                throw error;
            }
            await pause(RETRY_MILLIS);
        }
    }
    return undefined;
}
