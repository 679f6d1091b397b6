import type { Signal } from "@angular/core";
import { type MaybeSignal, type Missing } from "../angular/store.js";
import type { CommentsOptions } from "./index.js";
import { type Threads } from "./threads.js";
export type { Threads };
/** Returns the threads of a text. They change with the comments and with the right to comment, but not with typing. */
export declare function injectComments<O extends CommentsOptions | undefined>(options: MaybeSignal<O>): Signal<Threads | Missing<O>>;
