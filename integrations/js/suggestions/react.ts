"use client";
// The suggestions of a text in React.

import { useMemo } from "react";
import { useStore } from "../react/values.js";
import type { SuggestionsOptions } from "./index.js";
import { suggestionsStore, type SuggestionsState } from "./store.js";

export type { SuggestionsState };

/**
 * Returns the suggestions of a text, and renders the component again when they, the mode or the user's rights change. Typing
 * outside of suggestions does not render it. `suggestions` stays the same object while the options have the same values.
 */
export function useSuggestions(options: SuggestionsOptions): SuggestionsState {
    const { container, text, user, part, counterOffers } = options;
    return useStore(
        useMemo(() => suggestionsStore(options), [container, text, user?.id, user?.name, part, counterOffers]),
    );
}
