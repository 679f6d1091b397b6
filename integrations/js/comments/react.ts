"use client";
// The threads of a text in React.

import { useMemo } from "react";
import { useStore } from "../react/values.js";
import type { Comments, CommentsOptions, Thread } from "./index.js";
import { threadsStore } from "./threads.js";

/**
 * Returns the threads of a text, and renders the component again when they or the right to comment change. Typing does not
 * render it. `comments` stays the same object while the options have the same values.
 */
export function useComments(options: CommentsOptions): {
    readonly comments: Comments;
    readonly threads: readonly Thread[];
    readonly canComment: boolean;
} {
    const { container, text, user, part } = options;
    return useStore(useMemo(() => threadsStore(options), [container, text, user?.id, user?.name, part]));
}
