// What editors and the text controls of forms share: input methods, batches of remote changes, undo and dragging.

import type { CollaborativeText, Edit } from "../thalweg-local.js";
import type { Span } from "./blocks.js";
import { Composition } from "./composition.js";
import type { TextSelection } from "./cursors.js";
import { guardDrop } from "./drops.js";
import { transformEdits, transformPosition } from "./edits.js";
import { invalidArgument } from "./errors.js";
import { listen } from "./listen.js";
import { soon } from "./soon.js";
import { UNDO_REFUSED, type UndoSteps } from "./undo.js";

/* So many remote changes that arrive at once are shown one by one. Further ones are shown in batches. */
const MAX_UNBATCHED = 50;
/* Some plugins of ProseMirror need quadratic time in the steps of a transaction. */
const MAX_BATCH = 100;

/** A `SharedString`, a local-first `TextDocument`, or what their method `collaborative` returns. */
export type Text = CollaborativeText | { collaborative(): CollaborativeText };

/** What a {@link TextBinding} needs of an editor or a control. All positions are those of the text. */
export interface BoundText {
    /** The element that receives the events of input methods. */
    readonly dom: EventTarget;
    /** Whether a drop within the editor moves the text as others have changed it during the drag. Otherwise it is cancelled then. */
    readonly followsDrags?: boolean;
    /** Shows in one update consecutive changes that did not come from {@link TextBinding.apply}: those of other users, the program, or undo. */
    changed(changes: readonly (readonly Edit[])[]): void;
    selection(): TextSelection | undefined;
    /** Moves the caret to where undo or redo has changed the text. */
    select(position: number): void;
}

/** A change of a text, as its event has it. */
export interface TextChange {
    readonly edits: readonly Edit[];
    readonly origin?: unknown;
    readonly local: boolean;
}

export function collaborativeText(text: Text): CollaborativeText {
    const found = typeof text === "object" && text !== null && "collaborative" in text ? text.collaborative() : text;
    if (typeof found?.holdRemote !== "function") {
        throw invalidArgument(
            `text must be a SharedString, a TextDocument or a CollaborativeText, was ${String(text)}`,
        );
    }
    return found;
}

/**
 * Connects one editor to a text.
 *
 * While an input method composes a word, the edits of others wait, for at most five seconds at a time. If an edit arrives near the
 * unfinished word, the editor shows that edit and all later ones only when the word is complete. Other users see the unfinished word.
 *
 * If other users change a text while it is dragged, a drop outside its editor has no effect, and the user has to drag it again. For the
 * text of a bound input or textarea, no drop has an effect in that case.
 */
export class TextBinding<Steps extends UndoSteps = UndoSteps> {
    readonly text: CollaborativeText;
    protected readonly steps: Steps;
    protected readonly composition: Composition;
    protected readonly ends: (() => void)[] = [];
    /** The changes that the text has and the editor lacks, because they would end a composition or are part of a batch. */
    protected delayed: (readonly Edit[])[] = [];
    /** Whether they include struck text, which stays before what the user types at its place. */
    protected striking = false;
    /** The remote changes since microtasks last ran, or since the document began to catch up. */
    protected arrived = 0;
    readonly #showBatchSoon = soon(() => {
        this.endArrivals();
        this.showBatch();
    });
    /* Whether the delayed changes are a batch, and how many it had before any were joined. */
    #batching = false;
    #size = 0;
    /* A local-first text needs no batches, because a merge is one change. */
    readonly #isShared: boolean;
    #endDrag: (() => void) | undefined;

    /** @param stepsOf receives the origin of the edits that can be undone */
    constructor(
        text: Text,
        protected readonly editor: BoundText,
        stepsOf: (text: CollaborativeText, own: object) => Steps,
    ) {
        this.text = collaborativeText(text);
        this.#isShared = (text as { handle?: unknown }).handle !== undefined;
        this.steps = stepsOf(this.text, this);
        this.composition = new Composition(
            this.text,
            (event, listener) => this.listen(event, listener),
            () => this.showDelayed(),
        );
        this.ends.push(this.text.on("changed", (change) => this.follow(change)));
        this.listen(
            "dragstart",
            (event) =>
                (this.#endDrag = guardDrop(
                    event,
                    () => this.#selectedText(),
                    editor.followsDrags ? editor.dom : undefined,
                )),
        );
    }

    /** @param isShown whether the editor has the change already */
    protected follow({ edits, origin, local }: TextChange, isShown = origin === this): void {
        this.steps.follow(edits, origin, local);
        if (!isShown) {
            this.changed(edits, !local && this.#isShared && this.#arrive());
        }
    }

    /* Counts a remote change, and returns whether it may wait for further ones. */
    #arrive(): boolean {
        this.#showBatchSoon();
        return ++this.arrived > MAX_UNBATCHED;
    }

    /** Lets the next changes be shown one by one. */
    protected endArrivals(): void {
        this.arrived = 0;
    }

    protected addToBatch(edits: readonly Edit[]): void {
        this.delayed.push(edits);
    }

    #selectedText(): string {
        const { anchor = 0, head = 0 } = this.selection() ?? {};
        return (this.text.contents(Math.min(anchor, head), Math.max(anchor, head)) as Span[])
            .map(({ insert }) => insert)
            .join("");
    }

    /** Shows the remote changes that wait only for further ones. The editor then has the present text. */
    showBatch(): void {
        const batch = this.#batching ? this.delayed.splice(0) : [];
        this.#batching = false;
        if (batch.length > 0) {
            this.editor.changed(batch);
        }
    }

    protected changed(edits: readonly Edit[], mayWait: boolean): void {
        this.#batching ||= mayWait && !this.composing && !this.delaying;
        if (this.#batching && mayWait) {
            this.#size = this.delaying ? this.#size + 1 : 1;
            this.addToBatch(edits);
            if (this.#size >= MAX_BATCH) {
                this.showBatch();
            }
        } else if (this.#batching || this.delaying || (this.composition.hasDraft && this.endsDraft(edits))) {
            this.delayed.push(edits);
            this.showBatch();
        } else {
            this.editor.changed([edits]);
        }
    }

    /** Whether showing some edits would end a composition. In a control, any change of the value does. */
    protected endsDraft(_edits: readonly Edit[]): boolean {
        return true;
    }

    protected showDelayed(): void {
        this.#batching = false;
        for (let edits = this.delayed.shift(); edits; edits = this.delayed.shift()) {
            this.editor.changed([edits]);
        }
        this.striking = false;
    }

    protected selection(): TextSelection | undefined {
        const selection = this.editor.selection();
        const follow = (position: number) =>
            this.delayed.reduce((at, edits) => transformPosition(at, edits, false), position);
        return selection && { anchor: follow(selection.anchor), head: follow(selection.head) };
    }

    /** Returns the whole text for an editor that starts anew. Delayed changes are part of it. */
    load(): Edit[] {
        this.delayed = [];
        this.striking = false;
        return this.text.contents();
    }

    /** Whether the editor lacks changes of the text. */
    get delaying(): boolean {
        return this.delayed.length > 0;
    }

    protected listen(event: string, listener: (event: Event) => void, target = this.editor.dom): void {
        this.ends.push(listen(target, [event], listener, true));
    }

    /** Whether an input method is composing text. */
    get composing(): boolean {
        return this.composition.active;
    }

    get readOnly(): boolean {
        return this.text.readOnly;
    }

    /** Writes an edit of the user. Edits without a pause of 500 ms, and those of one composition, are one undo step. */
    apply(edits: readonly Edit[]): void {
        this.text.apply(this.prepare(edits, true), { origin: this });
    }

    /** Notes an edit of the user, and returns it with the positions of the text. */
    protected prepare(edits: readonly Edit[], undoable: boolean): readonly Edit[] {
        if (undoable) {
            this.steps.begin(this.composition.changesDraft);
            this.composition.edited();
        }
        let own = edits;
        this.delayed = this.delayed.map((others) => {
            const remaining = transformEdits(others, own, this.striking);
            own = transformEdits(own, others, !this.striking);
            return remaining;
        });
        return own;
    }

    get canUndo(): boolean {
        return !this.readOnly && this.steps.canRevert(false);
    }

    get canRedo(): boolean {
        return !this.readOnly && this.steps.canRevert(true);
    }

    undo(): boolean {
        return this.canUndo && this.#revert(false);
    }

    redo(): boolean {
        return this.canRedo && this.#revert(true);
    }

    /** Brings the editor up to date, and reverts a step. */
    protected revert(redo: boolean, select?: (position: number) => void): boolean {
        this.composition.reverted();
        this.showDelayed();
        return this.steps.revert(redo, select);
    }

    #revert(redo: boolean): boolean {
        const changed = this.revert(redo, (position) => this.editor.select(position));
        const { dom } = this.editor;
        const view = (dom as Partial<Element>).ownerDocument?.defaultView;
        if (!changed && view) {
            dom.dispatchEvent(
                new view.CustomEvent(UNDO_REFUSED, {
                    bubbles: true,
                    composed: true,
                    cancelable: true,
                    detail: { redo },
                }),
            );
        }
        return changed;
    }

    destroy(): void {
        this.ends.splice(0).forEach((end) => end());
        this.#endDrag?.();
        this.steps.close();
        this.delayed = [];
        this.composition.endHold();
    }
}
