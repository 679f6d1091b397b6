// The suggestions of a text in Angular.

import type { Signal } from "@angular/core";
import { injectStore, type MaybeSignal, type Missing } from "../angular/store.js";
import type { SuggestionsOptions } from "./index.js";
import { suggestionsStore, type SuggestionsState } from "./store.js";

export type { SuggestionsState };

/** Returns the suggestions of a text. They also change with the mode and the user's rights, but not with typing elsewhere. */
export function injectSuggestions<O extends SuggestionsOptions | undefined>(
    options: MaybeSignal<O>,
): Signal<SuggestionsState | Missing<O>> {
    return injectStore(options, suggestionsStore);
}
