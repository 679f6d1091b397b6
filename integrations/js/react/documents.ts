import {
    createContext,
    createElement,
    Fragment,
    Suspense,
    useCallback,
    useContext,
    useEffect,
    useMemo,
    useSyncExternalStore,
    type ReactElement,
    type ReactNode,
} from "react";
import {
    documentRequest,
    openingStore,
    textRequest,
    type DocumentOptions,
    type OpenText,
    type Request,
} from "../stores/documents.js";
import { provideClient } from "../stores/work.js";
import type { TextOptions } from "../thalweg-local.js";
import type { Container, ContainerSchema, ThalwegClient } from "../thalweg.js";

const ClientContext = createContext<ThalwegClient | undefined>(undefined);

/**
 * Provides the client of {@link useDocument}. Create the client outside of rendering: another client opens the documents
 * again. It may be undefined during server rendering.
 */
export function ThalwegProvider(props: {
    readonly client: ThalwegClient | undefined;
    readonly children?: ReactNode;
}): ReactElement {
    useEffect(() => props.client && provideClient(props.client), [props.client]);
    return createElement(ClientContext.Provider, { value: props.client }, props.children);
}

/** Returns the client of the nearest {@link ThalwegProvider}, for example for its `history`. Throws if there is none. */
export function useClient(): ThalwegClient {
    const client = useContext(ClientContext);
    if (!client) {
        throw new Error("useClient needs a <ThalwegProvider> with a client above it");
    }
    return client;
}

const constant = () => () => {};

/** Returns false on a server and while its HTML is hydrated. */
function useIsClient(): boolean {
    return useSyncExternalStore(
        constant,
        () => true,
        () => false,
    );
}

/**
 * Like `Suspense`, but a server renders only the fallback, and so does hydration. Inside a plain `Suspense` the result is the same, but
 * React logs an error. `useValue`, `useTree` and `useStatus` also render on a server, for a document that your code has opened there.
 */
export function ClientSuspense(props: { readonly fallback?: ReactNode; readonly children?: ReactNode }): ReactElement {
    return useIsClient()
        ? createElement(Suspense, { fallback: props.fallback }, props.children)
        : createElement(Fragment, null, props.fallback);
}

/* By the documents and errors that they have led to. */
const requests = new WeakMap<object, Request<unknown>>();

function useCached<T>(request: Request<T>): T {
    const { cache, key, opener } = request;
    if (!useIsClient()) {
        // A server would keep a connection for each request, and could share a document between users.
        throw new Error("Thalweg opens documents only in the client: put this component inside <ClientSuspense>");
    }
    const entry = cache.entry(key, opener);
    // The entry is a dependency because a document that was closed gets a new one, which must be retained.
    const subscribe = useCallback((render: () => void) => cache.retain(key, render), [cache, key, entry]);
    useSyncExternalStore(subscribe, () => cache.state(key));
    const result: unknown =
        "value" in entry.state ? entry.state.value : "error" in entry.state ? entry.state.error : undefined;
    requests.set(Object(result) as object, request as Request<unknown>);
    return entry.read();
}

const NO_CLIENT = {
    open: () => Promise.reject(new Error("useDocument needs a <ThalwegProvider> with a client above it")),
};

/**
 * Opens or creates a service document, and suspends until it is open. Components that pass the same id and store share it, with the
 * schema and options of the first.
 *
 * It is closed a second after the last of them has unmounted, but stays open while it has edits, uploads or images on their way. It also
 * stays open for returned work that is not dismissed, unless a store keeps that work and the page has no `thalweg-status`. Meanwhile this
 * hook reuses the document, but only for the same user.
 *
 * If the document must be loaded again, the component renders with the new container: see `Status.replaced`. If it cannot be opened, the
 * error goes to the nearest error boundary: see {@link useRetry}. Without that hook, this one tries again if the boundary is reset more
 * than a second later, unless React is still waiting for another document.
 */
export function useDocument<S extends ContainerSchema>(
    id: string,
    schema: S,
    options: DocumentOptions<S> = {},
): Container<S> {
    return useCached(documentRequest(useContext(ClientContext) ?? NO_CLIENT, id, schema, options)) as Container<S>;
}

/**
 * Like {@link useDocument}, for a local-first text. It needs no provider, and loads `thalweg/local` when it is first used.
 *
 * @param options those of `openText`. Create the `tokenProvider` outside of rendering: another one opens the text again
 */
export function useText(name: string, options: Omit<TextOptions, "signal">): OpenText {
    return useCached(textRequest(name, options));
}

/**
 * Returns a function that opens a document again, for example after a new login. In the fallback of an error boundary, this hook also
 * lets `thalweg-status` explain the failure. If the error is `retryable`, it repeats the opening after up to 16 seconds, and when the
 * browser goes online.
 *
 * @param failed the error that {@link useDocument} or {@link useText} has thrown, or their document, which an error may close. With
 *     other errors, the function does nothing
 * @param onOpened is called when the document of an error is open. It should reset the boundary
 */
export function useRetry(failed: unknown, onOpened?: () => void): () => void {
    const store = useMemo(() => {
        const request = requests.get(Object(failed) as object);
        return request && openingStore(request);
    }, [failed]);
    const opened = useSyncExternalStore(
        store?.subscribe ?? constant,
        () => store?.get().document,
        () => undefined,
    );
    useEffect(() => {
        if (opened !== undefined && opened !== failed) {
            onOpened?.();
        }
    }, [opened, failed]);
    return useCallback(() => store?.retry(), [store]);
}
