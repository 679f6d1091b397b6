// What the undo of an editor has beyond that of a control: suggestions and formats.

import type { CollaborativeText, Edit } from "../thalweg-local.js";
import type { TextSelection } from "./cursors.js";
import type { Adopted, Suggester, SuggestingUndo } from "./suggested.js";
import { UndoSteps } from "./undo.js";

/** The steps of one editor. While the user suggests, they are undone by suggestions. */
export class EditorSteps extends UndoSteps {
    readonly #text: CollaborativeText;
    readonly #own: object;
    readonly #editor: { selection(): TextSelection | undefined };
    readonly #suggester: Suggester | undefined;
    /* It has the same steps, and is used while the user suggests. */
    readonly #history: SuggestingUndo | undefined;
    /* The origin of edits that can be undone here, but that the editor has not made. */
    readonly #adopted: object;

    /** @param own the origin of the editor's edits that can be undone */
    constructor(
        text: CollaborativeText,
        own: object,
        editor: { selection(): TextSelection | undefined },
        suggester: Suggester | undefined,
    ) {
        const adopted = {};
        super(text, [own, adopted]);
        this.#text = text;
        this.#own = own;
        this.#editor = editor;
        this.#suggester = suggester;
        this.#history = suggester?.undoManager();
        this.#adopted = adopted;
    }

    override follow(edits: readonly Edit[], origin: unknown, local: boolean): void {
        if (this.#suggester && local && [this.#own, this.undo, this.#adopted, undefined].includes(origin as object)) {
            this.#suggester.revertLatest = undefined;
        }
        super.follow(edits, origin, local);
        if (origin === this.#adopted) {
            this.undone?.push(edits);
        } else if (origin === this.undo || (local && origin === undefined)) {
            // This may have reverted a step: it can be an undo of the document, or a rejection.
            this.#history?.clear();
        } else if (origin !== this.#own) {
            this.#history?.follow(edits);
        }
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

    /**
     * Ends the present step, and adds one that the suggester has made.
     *
     * @param revert lets the suggester undo and redo it
     */
    adopt(step: Adopted | undefined, revert: (again: boolean) => boolean): void {
        this.stopCapturing();
        if (step) {
            this.record(step.edits, () => step.write(this.#adopted), step.decideAgain);
            this.stopCapturing();
            this.#suggester!.revertLatest = revert;
        }
    }

    override stopCapturing(): void {
        super.stopCapturing();
        this.#history?.stopCapturing();
    }

    #suggestingUndo(): SuggestingUndo | undefined {
        return this.#suggester?.suggesting() ? this.#history : undefined;
    }

    override canRevert(again: boolean): boolean {
        return this.#suggestingUndo()?.canRevert(again) ?? super.canRevert(again);
    }

    protected override run(again: boolean): boolean {
        return this.#suggestingUndo()?.revert(again, this.#adopted) ?? super.run(again);
    }

    protected override caretAfter(changes: readonly (readonly Edit[])[]): number | undefined {
        return super.caretAfter(changes) ?? this.#caretAfterFormats(changes.at(-1) ?? []);
    }

    /* A selection stays if it is at the change. */
    #caretAfterFormats(edits: readonly Edit[]): number | undefined {
        const selection = this.#editor.selection();
        let position = 0;
        let isThere = false;
        let formatted: number | undefined;
        let marker: number | undefined;
        for (const { retain, attributes } of edits.filter((edit) => "retain" in edit)) {
            const start = position;
            position += retain;
            if (attributes) {
                formatted = position;
                if (selection && start <= selection.head) {
                    isThere ||= selection.head <= position;
                    marker = Object.keys(attributes).some((name) => name.startsWith("$")) ? position : marker;
                }
            }
        }
        // The attributes of a block are those of its marker.
        isThere ||=
            marker !== undefined &&
            !this.#text
                .contents(marker, selection!.head)
                .some((span) => "insert" in span && span.insert.includes("\n"));
        return !isThere ? formatted : selection!.anchor === selection!.head ? selection!.head : undefined;
    }
}
