// What the bindings know of suggestions. The rest is in thalweg/suggestions, which most pages do not load.

import type { CollaborativeText, Edit } from "../thalweg-local.js";

/** Returns whether an attribute is reserved for suggestions. */
export const isSuggestionKey = (key: string): boolean => /^\$(?:insertion$|decided$|deletion:|format:)/.test(key);

/** Returns whether edits insert, set or remove an attribute of a suggestion. */
export function hasSuggestionKeys(edits: readonly Edit[]): boolean {
    return edits.some((edit) => "attributes" in edit && Object.keys(edit.attributes ?? {}).some(isSuggestionKey));
}

/** What is stored for an edit of a text with suggestions. */
export interface Translation {
    readonly stored: readonly Edit[];
    /** What turns the result of the edit into that of `stored`, apart from tags: above all, it brings struck text back. */
    readonly correction: readonly Edit[];
}

/** The steps of one editor, which are undone by suggestions. */
export interface SuggestingUndo {
    /** Adds edits that are about to be applied. */
    record(stored: readonly Edit[], decideAgain?: () => Adopted): void;
    /** Follows a change that is no step. */
    follow(edits: readonly Edit[]): void;
    stopCapturing(): void;
    clear(): void;
    canRevert(again: boolean): boolean;
    /** Undoes, or with `again` redoes, the latest step, and returns whether that had an effect. Otherwise it drops the step. */
    revert(again: boolean, origin: unknown): boolean;
}

/** An undo step that an editor has not made itself. */
export interface Adopted {
    /** What it changes. */
    readonly edits: readonly Edit[];
    /** For a decision, returns the same one on the suggestions as they are now. */
    readonly decideAgain?: () => Adopted;
    write(origin: unknown): void;
}

/** What a binding needs of a `Suggestions`. */
export interface Suggester {
    /** The `SharedString` of the text. */
    readonly string: object;
    readonly text: CollaborativeText;
    readonly part: string | undefined;
    /** Whether the user may edit or suggest. */
    writable(): boolean;
    suggesting(): boolean;
    /** Returns how many characters have a tag of a suggestion. */
    sizeOf(id: string): number;
    /**
     * @param moved whether the edits insert what was deleted elsewhere, with the tags that it had there
     * @param recomposes whether they change the draft of an input method
     */
    translate(edits: readonly Edit[], moved: boolean, recomposes: boolean): Translation;
    /** Applies what `translate` has returned. */
    write(stored: readonly Edit[], origin: unknown): void;
    undoManager(): SuggestingUndo;
    /** The open editors. Each ends its undo step, and adds the given one. */
    readonly editors: Set<(step?: Adopted) => void>;
    /** Whether an editor is cutting text, which a paste can then move. */
    cutting?: boolean;
    /** Undoes the latest adopted step, or with `again` redoes it. It is removed when that is no longer the next step to undo. */
    revertLatest?: ((again: boolean) => boolean) | undefined;
}

export const suggesters = new WeakMap<object, Suggester>();
