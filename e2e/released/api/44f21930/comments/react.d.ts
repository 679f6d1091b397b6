import type { Comments, CommentsOptions, Thread } from "./index.js";
/**
 * Returns the threads of a text, and renders the component again when they or the right to comment change. Typing does not
 * render it. `comments` stays the same object while the options have the same values.
 */
export declare function useComments(options: CommentsOptions): {
    readonly comments: Comments;
    readonly threads: readonly Thread[];
    readonly canComment: boolean;
};
