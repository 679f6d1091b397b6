// What the bindings know of suggestions. The rest is in thalweg/suggestions, which most pages do not load.

import type { CollaborativeText, Edit } from "../thalweg-local.js";

/** Returns whether an attribute is reserved for suggestions. */
export const isSuggestionKey = (key: string): boolean => /^\$(?:insertion$|decided$|deletion:|format:)/.test(key);

/** Returns whether edits insert, set or remove an attribute of a suggestion. */
export function hasSuggestionKeys(edits: readonly Edit[]): boolean {
    return edits.some((edit) => "attributes" in edit && Object.keys(edit.attributes ?? {}).some(isSuggestionKey));
}

/** What is stored for an edit that is only suggested. */
export interface Translation {
    readonly stored: readonly Edit[];
    /** What turns the result of the edit into that of `stored`, apart from tags: above all, it brings struck text back. */
    readonly correction: readonly Edit[];
}

/** What a binding needs of a `Suggestions`. */
export interface Suggester {
    readonly text: CollaborativeText;
    readonly part: string | undefined;
    /** Whether the user may edit or suggest. */
    writable(): boolean;
    /** Returns undefined unless the user is suggesting. */
    translate(edits: readonly Edit[]): Translation | undefined;
    /** The open editors. Each runs a function as one of its undo steps, with the origin for its edits. */
    readonly editors: Set<(step: (origin: unknown) => void) => void>;
}

export const suggesters = new WeakMap<object, Suggester>();
