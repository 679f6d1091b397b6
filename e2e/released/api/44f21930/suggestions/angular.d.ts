import type { Signal } from "@angular/core";
import { type MaybeSignal, type Missing } from "../angular/store.js";
import type { SuggestionsOptions } from "./index.js";
import { type SuggestionsState } from "./store.js";
export type { SuggestionsState };
/** Returns the suggestions of a text. They also change with the mode and the user's rights, but not with typing elsewhere. */
export declare function injectSuggestions<O extends SuggestionsOptions | undefined>(options: MaybeSignal<O>): Signal<SuggestionsState | Missing<O>>;
