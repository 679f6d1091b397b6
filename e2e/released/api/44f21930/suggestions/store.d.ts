import { type Store } from "../stores/store.js";
import { Suggestions, type Suggestion, type SuggestionsOptions } from "./index.js";
/** The suggestions of a text at one moment, with the object that changes them. */
export interface SuggestionsState {
    readonly suggestions: Suggestions;
    readonly list: readonly Suggestion[];
    readonly suggesting: boolean;
    readonly canSuggest: boolean;
    readonly canEdit: boolean;
}
export declare function suggestionsStore(options: SuggestionsOptions): Store<SuggestionsState>;
