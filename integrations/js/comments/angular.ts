// The threads of a text in Angular.

import type { Signal } from "@angular/core";
import { injectStore, type MaybeSignal, type Missing } from "../angular/store.js";
import type { CommentsOptions } from "./index.js";
import { threadsStore, type Threads } from "./threads.js";

export type { Threads };

/** Returns the threads of a text. They change with the comments and with the right to comment, but not with typing. */
export function injectComments<O extends CommentsOptions | undefined>(
    options: MaybeSignal<O>,
): Signal<Threads | Missing<O>> {
    return injectStore(options, threadsStore);
}
