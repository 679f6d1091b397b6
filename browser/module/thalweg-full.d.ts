/**
 * Everything of `thalweg`, and the data structures that are too large for it. A program imports one of the two: their classes
 * have the same names, but objects of one cannot be passed to the other.
 */
import type { Container, ContainerSchema, ThalwegClient, WaitOptions } from "./thalweg.js";

export * from "./thalweg.js";
export * from "./thalweg-matrix.js";
export * from "./thalweg-string.js";
export * from "./thalweg-text.js";
export * from "./thalweg-tree.js";
export type { Attributes, Edit } from "./thalweg-local.js";

/** The options of {@link duplicate}. */
export interface DuplicateOptions<S extends ContainerSchema> extends WaitOptions {
    /** The id of the new document. By default, the service chooses one. */
    readonly id?: string | undefined;
    /**
     * Changes the copy before it is created. It must not be async. If it throws, nothing is created.
     *
     * To change the comments of the copy, create a `Comments` here, with `copy` as its option `container` and with the option `user`.
     */
    readonly edit?: ((initialObjects: Container<S>["initialObjects"], copy: Container<S>) => void) | undefined;
}

/** What {@link duplicate} has created. */
export interface DuplicateResult {
    /** The id of the new document. */
    readonly id: string;
    /** Describes each place in which the new document still has removed content, such as the quotation of a comment. */
    readonly retained: readonly string[];
}

/**
 * Creates a document with the stored state of another one and its attachments, for example from a template. The new document
 * has no history, and nothing that was removed except what the result lists.
 *
 * The promise rejects with status 409 if the new document exists, and with 422 if a rule rejects it or a data type is not supported.
 *
 * The new document has the comments and pending suggestions of the original, but not its named versions, members or lock. The content must
 * fit into the limit `max-body`. Rules see a new document, so `Comments.rule` accepts the comments of other users only from a moderator.
 *
 * @param id of the original, or its URL; the copy is made at the same service
 */
export function duplicate<S extends ContainerSchema>(
    client: ThalwegClient,
    id: string,
    schema: S,
    options?: DuplicateOptions<S>,
): Promise<DuplicateResult>;
