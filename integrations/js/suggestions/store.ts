import { storeOf, type Store } from "../stores/store.js";
import { Suggestions, type Suggestion, type SuggestionsOptions } from "./index.js";

/** The suggestions of a text at one moment, with the object that changes them. */
export interface SuggestionsState {
    readonly suggestions: Suggestions;
    readonly list: readonly Suggestion[];
    readonly suggesting: boolean;
    readonly canSuggest: boolean;
    readonly canEdit: boolean;
}

export function suggestionsStore(options: SuggestionsOptions): Store<SuggestionsState> {
    const suggestions = new Suggestions(options);
    const read = () => {
        const { suggesting, canSuggest, canEdit } = suggestions;
        return { suggestions, list: suggestions.list(), suggesting, canSuggest, canEdit };
    };
    return storeOf(
        (changed) => suggestions.on("changed", changed),
        read,
        (one, other) =>
            one.list === other.list &&
            one.suggesting === other.suggesting &&
            one.canSuggest === other.canSuggest &&
            one.canEdit === other.canEdit,
    );
}
