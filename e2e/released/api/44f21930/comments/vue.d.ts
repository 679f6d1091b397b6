import type { ComputedRef, MaybeRefOrGetter } from "vue";
import { type Missing } from "../vue/store.js";
import type { CommentsOptions } from "./index.js";
import { type Threads } from "./threads.js";
export type { Threads };
/** Returns the threads of a text. They change with the comments and with the right to comment, but not with typing. */
export declare function useComments<O extends CommentsOptions | undefined>(options: MaybeRefOrGetter<O>): ComputedRef<Threads | Missing<O>>;
