// Remembers for the tab that a user has ticked "Suggest changes". After a reload, they would otherwise edit directly without noticing.

import type { Suggestions } from "./index.js";
import { identitiesOf } from "./shared.js";

const restored = new WeakSet<Suggestions>();

function withStorage(suggestions: Suggestions, use: (storage: Storage, key: string) => void): void {
    const identity = identitiesOf.get(suggestions)?.();
    try {
        if (identity) {
            use(sessionStorage, `thalweg-suggesting:${JSON.stringify(identity)}`);
        }
    } catch {
        // The storage is full or forbidden, so the choice ends with the page.
    }
}

/** Follows the checkbox. What the application sets is not remembered. */
export function chooseSuggesting(suggestions: Suggestions, suggesting: boolean): void {
    suggestions.suggesting = suggesting;
    withStorage(suggestions, (storage, key) => (suggesting ? storage.setItem(key, "") : storage.removeItem(key)));
}

/** Applies the user's earlier tick, once. Call it only where the checkbox is shown, so that they can take it back. */
export function restoreSuggesting(suggestions: Suggestions): void {
    if (!restored.has(suggestions)) {
        restored.add(suggestions);
        withStorage(suggestions, (storage, key) => storage.getItem(key) !== null && (suggestions.suggesting = true));
    }
}
