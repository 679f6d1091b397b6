// Undo and redo of one editor: which edits form a step, and where the caret goes afterwards.

import type { CollaborativeText, Edit, TextUndo } from "../thalweg-local.js";
import type { TextSelection } from "./cursors.js";
import type { Adopted, Suggester, SuggestingUndo } from "./suggested.js";

/** The event of an editor whose latest step has been removed or replaced by other edits. A listener that tells the user cancels it. */
export const UNDO_REFUSED = "thalweg-undo-refused";

const UNDO_PAUSE_MILLIS = 500;

interface Editor {
    selection(): TextSelection | undefined;
    select(position: number): void;
}

/** The steps of one editor. While the user suggests, they are undone by suggestions. */
export class UndoSteps {
    readonly #text: CollaborativeText;
    readonly #own: object;
    readonly #editor: Editor;
    readonly #suggester: Suggester | undefined;
    readonly #beforeRevert: () => void;
    readonly #undo: TextUndo;
    /* It has the same steps, and is used while the user suggests. */
    readonly #history: SuggestingUndo | undefined;
    /* The origin of edits that can be undone here, but that the editor has not made. */
    readonly #adopted = {};
    #lastEdit = 0;
    /* The changes of the running undo or redo. */
    #undone: (readonly Edit[])[] | undefined;

    /**
     * @param own the origin of the editor's edits that can be undone
     * @param beforeRevert brings the editor up to date with the text
     */
    constructor(text: CollaborativeText, own: object, editor: Editor, suggester: Suggester | undefined, beforeRevert: () => void) {
        this.#text = text;
        this.#own = own;
        this.#editor = editor;
        this.#suggester = suggester;
        this.#beforeRevert = beforeRevert;
        this.#undo = text.undoManager([own, this.#adopted]);
        this.#history = suggester?.undoManager();
    }

    /** Must be called for every change of the text. */
    follow(edits: readonly Edit[], origin: unknown, local: boolean): void {
        if (this.#suggester && local && [this.#own, this.#undo, this.#adopted, undefined].includes(origin as object)) {
            this.#suggester.revertLatest = undefined;
        }
        if (origin === this.#undo || origin === this.#adopted) {
            this.#undone?.push(edits);
        }
        if (origin === this.#undo || local && origin === undefined) {
            // This may have reverted a step: it can be an undo of the document, or a rejection.
            this.#history?.clear();
        } else if (origin !== this.#own && origin !== this.#adopted) {
            this.#history?.follow(edits);
        }
    }

    /** Notes that the user begins an edit. After a pause, it begins a step, unless it changes the draft of an input method. */
    begin(recomposes: boolean): void {
        const now = Date.now();
        if (now - this.#lastEdit > UNDO_PAUSE_MILLIS && !recomposes) {
            this.stopCapturing();
        }
        this.#lastEdit = now;
    }

    /** Adds edits to the present step, and calls `write` to apply them. */
    record(edits: readonly Edit[], write: () => void, decideAgain?: Adopted["decideAgain"]): void {
        try {
            this.#history?.record(edits, decideAgain);
            write();
        } catch (error) {
            // The steps may no longer fit the text.
            this.#history?.clear();
            throw error;
        }
    }

    /** Ends the present step, and adds one that the suggester has made. */
    adopt(step: Adopted | undefined): void {
        this.stopCapturing();
        if (step) {
            this.record(step.edits, () => step.write(this.#adopted), step.decideAgain);
            this.stopCapturing();
            this.#suggester!.revertLatest = (again) => this.revert(again, false);
        }
    }

    stopCapturing(): void {
        this.#undo.stopCapturing();
        this.#history?.stopCapturing();
    }

    #suggestingUndo(): SuggestingUndo | undefined {
        return this.#suggester?.suggesting() ? this.#history : undefined;
    }

    canRevert(again: boolean): boolean {
        return this.#suggestingUndo()?.canRevert(again) ?? (again ? this.#undo.canRedo : this.#undo.canUndo);
    }

    /** Undoes the latest step, or with `again` redoes it. Returns whether the text has changed. */
    revert(again: boolean, selects = true): boolean {
        this.#beforeRevert();
        const history = this.#suggestingUndo();
        const changes: (readonly Edit[])[] = this.#undone = [];
        this.stopCapturing();
        const changed = history ? history.revert(again, this.#adopted) : again ? this.#undo.redo() : this.#undo.undo();
        this.stopCapturing();
        this.#undone = undefined;
        // A suggestion is written in several changes, of which the last can only remove an attribute.
        const last = changes.findLast((edits) => edits.some((edit) => !("retain" in edit))) ?? changes.at(-1);
        if (last && selects) {
            this.#selectChange(last);
        }
        return changed;
    }

    /* The caret goes after the last insertion or deletion. After a change of formatting, a selection stays if it is there. */
    #selectChange(edits: readonly Edit[]): void {
        const selection = this.#editor.selection();
        let [position, isThere] = [0, false];
        let edited: number | undefined;
        let formatted: number | undefined;
        let marker: number | undefined;
        for (const edit of edits) {
            const start = position;
            position += "retain" in edit ? edit.retain : "insert" in edit ? edit.insert.length : 0;
            if (!("retain" in edit)) {
                edited = position;
            } else if (edit.attributes) {
                formatted = position;
                if (selection && start <= selection.head) {
                    isThere ||= selection.head <= position;
                    marker = Object.keys(edit.attributes).some((name) => name.startsWith("$")) ? position : marker;
                }
            }
        }
        // The attributes of a block are those of its marker.
        isThere ||= edited === undefined && marker !== undefined
            && !this.#text.contents(marker, selection!.head).some((span) => "insert" in span && span.insert.includes("\n"));
        const target = edited ?? (!isThere ? formatted : selection!.anchor === selection!.head ? selection!.head : undefined);
        if (target !== undefined) {
            this.#editor.select(target);
        }
    }

    close(): void {
        this.#undo.close();
    }
}
