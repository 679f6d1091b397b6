import type { CollaborativeText, Edit } from "../thalweg-local.js";
/** Returns whether an attribute is reserved for suggestions. */
export declare const isSuggestionKey: (key: string) => boolean;
/** Returns whether edits insert, set or remove an attribute of a suggestion. */
export declare function hasSuggestionKeys(edits: readonly Edit[]): boolean;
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
export declare const suggesters: WeakMap<object, Suggester>;
