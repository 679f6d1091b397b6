// The suggestions of a text in Vue.

import type { ComputedRef, MaybeRefOrGetter } from "vue";
import { useStore, type Missing } from "../vue/store.js";
import type { SuggestionsOptions } from "./index.js";
import { suggestionsStore, type SuggestionsState } from "./store.js";

export type { SuggestionsState };

/** Returns the suggestions of a text. They also change with the mode and the user's rights, but not with typing elsewhere. */
export function useSuggestions<O extends SuggestionsOptions | undefined>(
    options: MaybeRefOrGetter<O>,
): ComputedRef<SuggestionsState | Missing<O>> {
    return useStore(options, suggestionsStore);
}
