// Undo and redo of one editor or control: which edits form a step, and where the caret goes afterwards.

import type { CollaborativeText, Edit, TextUndo } from "../thalweg-local.js";

/** The event of an editor whose latest step has been removed or replaced by other edits. A listener that tells the user cancels it. */
export const UNDO_REFUSED = "thalweg-undo-refused";

const UNDO_PAUSE_MILLIS = 500;

/* Returns the position after the last insertion or deletion of some edits. */
function endOfChange(edits: readonly Edit[]): number | undefined {
    let position = 0;
    let end: number | undefined;
    for (const edit of edits) {
        position += "retain" in edit ? edit.retain : "insert" in edit ? edit.insert.length : 0;
        end = "retain" in edit ? end : position;
    }
    return end;
}

/** The steps of one binding of a text. */
export class UndoSteps {
    protected readonly undo: TextUndo;
    /** The changes of the running undo or redo. */
    protected undone: (readonly Edit[])[] | undefined;
    #lastEdit = 0;

    /** @param origins those of the edits that can be undone */
    constructor(text: CollaborativeText, origins: object[]) {
        this.undo = text.undoManager(origins);
    }

    /** Must be called for every change of the text. */
    follow(edits: readonly Edit[], origin: unknown, _local: boolean): void {
        if (origin === this.undo) {
            this.undone?.push(edits);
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

    stopCapturing(): void {
        this.undo.stopCapturing();
    }

    canRevert(again: boolean): boolean {
        return again ? this.undo.canRedo : this.undo.canUndo;
    }

    /**
     * Undoes the latest step, or with `again` redoes it. Returns whether the text has changed.
     *
     * @param select moves the caret to the change
     */
    revert(again: boolean, select?: (position: number) => void): boolean {
        const changes: (readonly Edit[])[] = (this.undone = []);
        this.stopCapturing();
        const changed = this.run(again);
        this.stopCapturing();
        this.undone = undefined;
        const caret = select && this.caretAfter(changes);
        if (caret !== undefined) {
            select!(caret);
        }
        return changed;
    }

    protected run(again: boolean): boolean {
        return again ? this.undo.redo() : this.undo.undo();
    }

    /** A suggestion is written in several changes, of which the last can only remove an attribute. */
    protected caretAfter(changes: readonly (readonly Edit[])[]): number | undefined {
        return changes.map(endOfChange).findLast((end) => end !== undefined);
    }

    close(): void {
        this.undo.close();
    }
}
