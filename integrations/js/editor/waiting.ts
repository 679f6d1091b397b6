// Keeps the user's words in the editor while an invalid linked row makes the service reject them. The page's forms mark that row, and
// tell when it has been corrected: forms/saving/invalid-row.ts.

import type { EditorState } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { labelOf } from "../internal/origin.js";
import { key, type Connection } from "../prosemirror/connection.js";
import type { Kept } from "../stores/kept.js";
import { displaysOf, type WaitingWork } from "../stores/shown.js";
import { all, type Unsubscribe } from "../stores/store.js";
import type { Suggestions } from "../suggestions/index.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container } from "../thalweg.js";

/** Create it before the editor, whose state it needs before a change of the text is shown. */
export class WaitingWords implements WaitingWork {
    readonly isShown = true;
    readonly close: Unsubscribe;
    /* The state before the local changes of this turn that the editor has not made. A rejection is reported in the same turn. */
    #before: EditorState | undefined;
    /* Whether another user's change has arrived in this turn. An earlier state would take that back. */
    #isOvertaken = false;
    /* Whether all pending edits of the text are the user's typing. A suggestion or a decision could not be made again from a state. */
    #isTyped = true;
    #isWaiting = false;

    constructor(
        private readonly container: Container,
        private readonly name: string,
        text: SharedString,
        private readonly suggestions: Suggestions | undefined,
        private readonly view: () => EditorView | undefined,
    ) {
        const { editors } = displaysOf(container);
        const hold = () => this.#hold();
        editors.set(text.id, hold);
        this.close = all(
            () => this.#finish("return"),
            () => editors.get(text.id) === hold && editors.delete(text.id),
            text.collaborative().on("changed", ({ local, origin }) => this.#follow(local, origin)),
            // A rejection can be reported in the same turn.
            container.on("saved", () => queueMicrotask(() => (this.#isTyped ||= !container.dirty))),
        );
    }

    get control(): Element {
        return this.view()!.dom;
    }

    get #connection(): Connection | undefined {
        const view = this.view();
        return view && key.getState(view.state)?.connection();
    }

    get value(): Kept {
        const {
            view: {
                state: { doc },
            },
            mirror,
        } = this.#connection!;
        const start = doc.content.findDiffStart(mirror.doc.content) ?? 0;
        const { a: end = 0, b: storedEnd = 0 } = doc.content.findDiffEnd(mirror.doc.content) ?? {};
        // The equal start and the equal end can overlap.
        const text = doc.textBetween(start, end + Math.max(0, start - Math.min(end, storedEnd)), "\n");
        return { name: this.name, label: labelOf(this.control) || undefined, text };
    }

    #follow(local: boolean, origin: unknown): void {
        const connection = this.#connection;
        if (!connection || origin === connection.binding) {
            this.#isTyped &&= this.suggestions?.suggesting !== true;
            return;
        }
        if (local) {
            connection.binding.showBatch();
            this.#before ??= connection.view.state;
        } else {
            this.#isOvertaken ||= this.#before !== undefined || this.#isWaiting;
        }
        if (this.#before || this.#isOvertaken) {
            queueMicrotask(() => this.#endTurn());
        }
    }

    /* The editor shows other changes only after it has written its words. If the row is still invalid, they come back. */
    #endTurn(): void {
        const hasChanged = this.#before !== undefined || this.#isOvertaken;
        this.#isTyped &&= this.#before === undefined || !this.container.dirty;
        this.#before = undefined;
        this.#isOvertaken = false;
        if (hasChanged) {
            this.#finish("write");
        }
    }

    #hold(): WaitingWork | undefined {
        const connection = this.#connection;
        const before = this.#before;
        // An input method delays the change, and would show it later.
        if (
            !connection ||
            !before ||
            this.#isOvertaken ||
            !this.#isTyped ||
            (connection.binding.delaying && !this.#isWaiting)
        ) {
            return undefined;
        }
        this.#before = undefined;
        this.#isWaiting = false;
        connection.hold(before);
        this.#isWaiting = true;
        return this;
    }

    #finish(how: "write" | "return"): void {
        displaysOf(this.container).forms?.invalidRow.end(this, how);
    }

    /** Call it when the editor's document has changed. */
    update(): void {
        if (this.#isWaiting) {
            displaysOf(this.container).forms!.invalidRow.update(this);
        }
    }

    end(writes: boolean): boolean {
        const connection = this.#connection!;
        const isWritten = writes && !connection.binding.readOnly;
        this.#isWaiting = false;
        connection.release(isWritten);
        return isWritten;
    }
}
