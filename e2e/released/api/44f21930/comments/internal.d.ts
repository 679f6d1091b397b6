import type { Container, ContainerSchema, OpenOptions, ThalwegClient } from "../thalweg.js";
import { Comments, type CommentedContainer, type CommentsOptions } from "./index.js";
/** The options of {@link openInternal}. */
export type InternalOptions<S extends ContainerSchema = ContainerSchema> = Pick<OpenOptions<S>, "initialize" | "store" | "signal">;
/** What staff keep beside a document. It is closed with that one. */
export interface InternalDocument<S extends ContainerSchema = ContainerSchema> {
    /** Has the objects of the schema, for example for a second form. */
    readonly container: Container<S>;
    /**
     * Returns the internal threads on a text of the shared document, or without a text those on its fields and rows.
     * It first follows their words through the edits since they were last seen, which an editor should not wait for.
     */
    comments(options?: Pick<CommentsOptions, "text" | "user">): Promise<Comments>;
    /** Closes only the internal document. */
    close(): Promise<void>;
}
/**
 * Opens the internal document beside a service document, or creates it. Without a connection, it waits for one unless the
 * store has the document.
 *
 * @param client the one that has opened `container`, with the options `url` and `tenant`
 * @param schema further objects, such as hidden fields. Their names must differ from those in `container`, and from `comments` and `places`
 * @returns undefined if the user has no access, if they may only read and there is no internal document, or if `container` is closed
 */
export declare function openInternal<S extends ContainerSchema = ContainerSchema>(client: ThalwegClient, container: CommentedContainer, schema?: S, options?: InternalOptions<S>): Promise<InternalDocument<S> | undefined>;
