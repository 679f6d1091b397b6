// What editors and forms tell thalweg-threads. It is apart from all three, so that none of them loads the others.

import type { TextRange } from "../comments/characters.js";
import type { Proposal } from "../comments/index.js";
import type { SharedString } from "../thalweg-string.js";

/** One plugin of an editor. Its ranges have the positions of the text. */
export interface EditorAdapter {
    /** The `Comments` or `Suggestions` that the plugin highlights. */
    readonly source: object;
    /** Their `SharedString`. */
    readonly text: object;
    /** Returns the ids of the threads or suggestions at the selection. */
    ids(): readonly string[];
    /** Returns an empty range for a caret. */
    selection(): TextRange | undefined;
    /** Returns the range of the outermost blocks that reach between two heights in the window. */
    between(top: number, bottom: number): TextRange | undefined;
    /** Returns undefined while the editor is behind the text. */
    domRange(range: TextRange): Range | undefined;
    /** @param words the caret moves to their end */
    focus(words?: TextRange): void;
    /** Hides or shows the highlights of internal threads. */
    hideInternal?(hidden: boolean): void;
}

/** A proposed value for a bound field, with both values as its control shows them. */
export interface Offer {
    readonly from: string | boolean;
    readonly to: string | boolean;
    /** Why it cannot be applied: the field has another value, the user may not edit it, or could not enter the value. */
    readonly obstacle: "stale" | "blocked" | "invalid" | undefined;
    /** Writes the value unless there is an obstacle, and returns whether it has. */
    apply(): boolean;
}

/** What a bound control or a row edits. */
export interface Edited {
    readonly node: object;
    /** Missing for a row or a form. */
    readonly field?: string;
    /** Returns the string into which the user types, if there is one. */
    readonly text?: () => SharedString | undefined;
    /** @param changed is called once, when the result may differ */
    readonly offer?: (proposal: Proposal, changed: () => void) => Offer | undefined;
}

/** By the editable elements. */
export const editorAdapters = new WeakMap<Element, Set<EditorAdapter>>();
export const editedBy = new WeakMap<Element, Edited>();
/** By the results of `bindForm` and `bindInput`. */
export const formRoots = new WeakMap<object, Element>();

/** The `Comments` and `Suggestions` that a `thalweg-editor` has created, and that the page therefore cannot pass on. */
export const madeByEditors = new WeakSet<object>();

/** Each hides the selection of an editor from other users, if that edits one of the given containers or strings. */
export const selectionHiders = new Set<(shown: readonly unknown[]) => void>();

export const adapterListeners = new Set<(element: Element) => void>();

/** Reports that an editor has changed, or the controls or rows inside an element. */
export const announce = (element: Element): void => adapterListeners.forEach((listener) => listener(element));
