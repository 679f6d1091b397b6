// The threads of a text in Vue.

import type { ComputedRef, MaybeRefOrGetter } from "vue";
import { useStore, type Missing } from "../vue/store.js";
import type { CommentsOptions } from "./index.js";
import { threadsStore, type Threads } from "./threads.js";

export type { Threads };

/** Returns the threads of a text. They change with the comments and with the right to comment, but not with typing. */
export function useComments<O extends CommentsOptions | undefined>(
    options: MaybeRefOrGetter<O>,
): ComputedRef<Threads | Missing<O>> {
    return useStore(options, threadsStore);
}
