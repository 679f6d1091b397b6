import type { JsonValue } from "../thalweg.js";
import type { Anchors, CommentedContainer } from "./anchors.js";
import type { TextRange } from "./characters.js";
import type { Author, CommentOptions } from "./index.js";
import type { Targets } from "./targets.js";

export const MAX_BODY = 10_000;
export const MAX_QUOTE = 1000;

/** How the id of an internal document begins. */
export const INTERNAL = "thalweg#internal:";

/** The shared document of each internal one. */
export const sharedOf = new WeakMap<object, CommentedContainer>();

export const invalid = (message: string): TypeError => Object.assign(new TypeError(message), { code: "argument" });

/** The anchors of each `Comments`, for the highlights. They are not API. */
export const anchorsOf = new WeakMap<object, Anchors>();

/** For each `Comments`, what its threads are attached to and who writes them, for `thalweg-threads`. */
export const internalsOf = new WeakMap<object, { readonly anchors: Anchors | Targets; user(): Author | undefined }>();

/** Returns whether threads are internal and their document is closed, as after a lost role. A page no longer shows them. */
export function isWithdrawn(comments: object): boolean {
    const { container } = internalsOf.get(comments)!.anchors;
    return sharedOf.has(container) && container.disposed;
}

/** Keeps internal threads and their highlights off paper, also in a page without the stylesheet of the elements. */
export const INTERNAL_NOT_PRINTED =
    "@media print { .thalweg-internal:not([data-thalweg-print-internal] *) { background: none !important; box-shadow: none !important }" +
    " thalweg-threads [data-internal]:not([data-thalweg-print-internal] *) { display: none !important } }";

/** For each `Comments`, what adds a thread whose id has a prefix. Suggestions find their threads by it. */
export const addersOf = new WeakMap<
    object,
    (range: TextRange, body: string, prefix: string, options: CommentOptions, suggestion: JsonValue) => string
>();

/**
 * Returns who writes comments and suggestions now. The service checks the name against the token, in which it can change.
 *
 * @param given the option `user`. It keeps its name if the token is another user's, or has no name but the id
 */
export function authorIn(
    container: { readonly user?: { readonly [name: string]: unknown } },
    given?: Author,
): Author | undefined {
    const { id, name } = container.user ?? {};
    const user = typeof id === "string" && id !== "" ? { id, name: typeof name === "string" ? name : id } : undefined;
    return !given || (user?.id === given.id && user.name !== user.id) ? user : given;
}
