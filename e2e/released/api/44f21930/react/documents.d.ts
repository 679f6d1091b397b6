import { type ReactElement, type ReactNode } from "react";
import { type DocumentOptions, type OpenText } from "../stores/documents.js";
import type { TextOptions } from "../thalweg-local.js";
import type { Container, ContainerSchema, ThalwegClient } from "../thalweg.js";
/**
 * Provides the client of {@link useDocument}. Create the client outside of rendering: another client opens the documents
 * again. It may be undefined during server rendering.
 */
export declare function ThalwegProvider(props: {
    readonly client: ThalwegClient | undefined;
    readonly children?: ReactNode;
}): ReactElement;
/** Returns the client of the nearest {@link ThalwegProvider}, for example for its `history`. Throws if there is none. */
export declare function useClient(): ThalwegClient;
/** Like `Suspense`, but a server renders only the fallback. */
export declare function ClientSuspense(props: {
    readonly fallback?: ReactNode;
    readonly children?: ReactNode;
}): ReactElement;
/**
 * Opens or creates a service document, and suspends until it is open. Components that pass the same id and store share it,
 * with the schema and options of the first. It is closed when none of them is left and its work is saved.
 *
 * If the document must be loaded again, the component renders with the new container: see `Status.replaced`. If it
 * cannot be opened, the error goes to the nearest error boundary: see {@link useRetry}.
 */
export declare function useDocument<S extends ContainerSchema>(id: string, schema: S, options?: DocumentOptions<S>): Container<S>;
/**
 * Like {@link useDocument}, for a local-first text. It needs no provider, and loads `thalweg/local` when it is first used.
 *
 * @param options those of `openText`. Create the `tokenProvider` outside of rendering: another one opens the text again
 */
export declare function useText(name: string, options: Omit<TextOptions, "signal">): OpenText;
/**
 * Returns a function that opens a document again, for example after a new login. In the fallback of an error boundary, this hook
 * also repeats an opening that has failed for a temporary cause, and lets `thalweg-status` explain the failure.
 *
 * @param failed the error that {@link useDocument} or {@link useText} has thrown, or their document, which an error may close.
 *     With other errors, the function does nothing
 * @param onOpened is called when the document of an error is open. It should reset the boundary
 */
export declare function useRetry(failed: unknown, onOpened?: () => void): () => void;
