// Editors move a caret out of deleted text. If another user undoes that deletion, the caret belongs in the text again.
import type { CollaborativeText, Edit, JsonValue } from "../thalweg-local.js";
import { cursorAt, type TextSelection } from "./cursors.js";

const deletes = (edits: readonly Edit[]) => edits.some((edit) => "delete" in edit);

function insertsAt(edits: readonly Edit[], position: number): boolean {
    let end = 0;
    return edits.some((edit) => {
        const start = end;
        end += "retain" in edit ? edit.retain : "insert" in edit ? edit.insert.length : 0;
        return "insert" in edit && start <= position && position < end;
    });
}

/** Follows the character behind the caret, or the first selected one, in an editor with the focus. */
export class Caret {
    #cursor: JsonValue | undefined;
    /* Whether the character may be deleted. */
    #doubtful = false;
    #due = false;

    constructor(
        private readonly text: CollaborativeText,
        private readonly selection: () => TextSelection | undefined,
        private readonly select: (position: number) => void,
    ) {}

    #position(): number | undefined {
        return this.#cursor === undefined || this.#due ? undefined : this.text.position(this.#cursor);
    }

    /** Called when the selection has changed. It is read when the editor has finished its update. */
    moved(): void {
        this.#due = true;
        queueMicrotask(() => {
            if (this.#due) {
                this.#due = false;
                this.#attach();
            }
        });
    }

    #attach(): void {
        const selection = this.selection();
        const start = selection && Math.min(selection.anchor, selection.head);
        if (start === undefined) {
            this.forget();
        } else if (this.#position() !== start) {
            this.#cursor = cursorAt(this.text, start, "after");
            this.#doubtful = false;
        }
    }

    /** Called when the user edits, clicks or navigates, and so continues there even if the caret has not moved. */
    confirmed(edits: readonly Edit[] = []): void {
        if ((this.#doubtful || deletes(edits)) && this.#cursor !== undefined) {
            this.forget();
            this.moved();
        }
    }

    forget(): void {
        this.#cursor = undefined;
        this.#due = false;
    }

    /** Called for any other change. If it brings the character back, the caret follows after the changes of this turn. */
    changed(edits: readonly Edit[]): void {
        this.#doubtful ||= deletes(edits);
        const position = this.#doubtful ? this.#position() : undefined;
        if (position !== undefined && insertsAt(edits, position)) {
            queueMicrotask(() => {
                const latest = this.#position();
                const { anchor, head } = this.selection() ?? {};
                if (latest !== undefined && latest !== head && anchor === head) {
                    this.select(latest);
                }
            });
        }
    }
}
