import type { SuggestionsOptions } from "./index.js";
import { type SuggestionsState } from "./store.js";
export type { SuggestionsState };
/**
 * Returns the suggestions of a text, and renders the component again when they, the mode or the user's rights change. Typing
 * outside of suggestions does not render it. `suggestions` stays the same object while the options have the same values.
 */
export declare function useSuggestions(options: SuggestionsOptions): SuggestionsState;
