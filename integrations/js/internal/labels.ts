// What an editor with clause numbers tells thalweg-threads. It is apart from both, so that neither loads the other.

import type { TextRange } from "../comments/characters.js";
import type { SuggestedNode } from "../suggestions/index.js";

export interface Labeler {
    /** Returns the label of a reference or a note, and undefined for other nodes. */
    node(node: SuggestedNode, struck: boolean): string | undefined;
    /** Returns a quotation with the labels that its references and notes have in a range of the text. */
    quote(quote: string, range: () => TextRange | undefined): string;
}

/** By the `SharedString`. */
export const labelers = new WeakMap<object, Labeler>();

/** They are called when labels may have changed. */
export const labelListeners = new Set<() => void>();
