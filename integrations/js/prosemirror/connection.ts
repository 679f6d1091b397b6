// Keeps one editor view and one text equal.

import type { Node } from "prosemirror-model";
import {
    AllSelection,
    EditorState,
    Plugin,
    PluginKey,
    Selection,
    TextSelection,
    type Transaction,
} from "prosemirror-state";
import { Transform, type Step } from "prosemirror-transform";
import { Decoration, DecorationSet, type EditorView } from "prosemirror-view";
import { Binding, type BindingOptions } from "../internal/binding.js";
import type { Span } from "../internal/blocks.js";
import { COMPOSITION_END_MILLIS } from "../internal/composition.js";
import { caretElement, selectionColor } from "../internal/cursors.js";
import { transformPosition } from "../internal/edits.js";
import type { Policy } from "../internal/safe.js";
import type { Suggester } from "../internal/suggested.js";
import type { Edit } from "../thalweg-local.js";
import { KeptCells } from "./cells.js";
import { DELETED_CELL, deletedCellAfter, emptiedCell, followCell, type DeletedCell } from "./deleted.js";
import type { Drag } from "./dragging.js";
import { Mirror } from "./mirror.js";
import { taggedUnits, type Excerpt, type Paste } from "./moves.js";
import { replaceChildren } from "./steps.js";
import { storedLines, unitsOf } from "./units.js";
import { write, writeSimple } from "./write.js";

export interface PluginState {
    /** The last document that was equal to the text, and the steps of the user since then. */
    readonly base: Node | undefined;
    readonly steps: readonly Step[];
    readonly undoable: boolean;
    readonly cursors: DecorationSet;
    readonly drag?: Drag | undefined;
    readonly deletedCell?: DeletedCell | undefined;
    readonly connection: () => Connection | undefined;
}

/** Transactions of the binding have the decorations of the remote cursors under this key. */
export const key = new PluginKey<PluginState>("thalweg");

/* Returns the result of a transaction without passing it to the plugins, which start anew. */
const restarted = ({ plugins }: EditorState, { doc, selection }: Transaction) =>
    EditorState.create({ doc, selection, plugins });

const redrawKey = new PluginKey("thalwegRedraw");

/* An error in the middle of drawing leaves parts of the page outdated. A view draws everything again if its node views change. */
function redrawn(state: EditorState): EditorState {
    const plugin = new Plugin({ key: redrawKey, props: { nodeViews: { thalwegRedraw: (_, { dom }) => ({ dom }) } } });
    return state.reconfigure({ plugins: [...state.plugins.filter(({ spec }) => spec.key !== redrawKey), plugin] });
}

export class Connection {
    readonly binding: Binding;
    mirror: Mirror;
    readonly #cells: KeptCells;
    /** Whether one of the binding's transactions is being dispatched. */
    dispatching = false;
    /** False from the end of a plugin view to the start of the next. ProseMirror replaces them when its plugins change. */
    attached = false;
    /** Whether the editor has no view at present, so that `view` only stands in for one. */
    unmounted = false;
    /** Whether an error has left the mirror or the editor behind the text. Edits are refused until that has been read again. */
    outdated = false;
    /* Whether the caret goes behind text that comes back at it. Otherwise the Delete key would strike one character for ever. */
    #passing = false;
    #paste: Paste | undefined;
    /* The block that had the caret before the running undo or redo. */
    #caretBlock: Node | undefined;
    /* The ids of the cursors that are in the way of an input method. */
    readonly #hidden = new Set<string>();

    constructor(
        public view: EditorView,
        options: BindingOptions,
        private readonly policy: Policy,
        private readonly suggester: Suggester | undefined,
    ) {
        const whileAttached =
            <Arguments extends unknown[]>(action: (...args: Arguments) => void) =>
            (...args: Arguments) => {
                if (this.attached) {
                    action(...args);
                }
            };
        const dom = () => this.view.dom;
        this.binding = new Binding(
            options,
            {
                get dom() {
                    return dom();
                },
                followsDrags: true,
                policy: suggester ? undefined : policy,
                changed: (changes) => this.#receive(changes),
                follow: (edits) => this.#cells.follow(edits),
                selection: () => {
                    const { anchor, head } = this.view.state.selection;
                    return this.#isCurrent()
                        ? { anchor: this.mirror.toText(anchor), head: this.mirror.toText(head) }
                        : undefined;
                },
                draftRange: () => this.mirror.childAt(this.view.state.selection.head),
                select: whileAttached((offset) => this.#select(offset)),
                cursorsChanged: whileAttached(() => this.#showCursors()),
                // Updating the view evaluates the property "editable".
                readOnlyChanged: whileAttached(() => this.#dispatch(this.view.state.tr)),
                focus: whileAttached(() => this.view.focus()),
            },
            suggester,
        );
        this.#cells = new KeptCells(this.binding, () => this.mirror);
        try {
            this.mirror = this.#read();
        } catch (error) {
            this.binding.destroy();
            throw error;
        }
    }

    #read(): Mirror {
        return new Mirror(this.view.state.schema, this.binding.load(), this.policy);
    }

    #isCurrent(): boolean {
        return !this.outdated && this.view.state.doc === this.mirror.doc;
    }

    /* Whether the editor and the mirror must be made equal. */
    #differs(): boolean {
        return !this.#isCurrent() && !this.outdated && !this.binding.paused;
    }

    /** Whether the editor and the mirror show the present text, so that positions can be converted. */
    get hasText(): boolean {
        return this.#isCurrent() && this.#mirrorsText();
    }

    #mirrorsText(): boolean {
        return !this.binding.delaying && this.mirror.length === this.binding.text.length;
    }

    /** Returns what is selected, unless the editor lacks the present text. */
    excerpt({ ranges }: Selection): Excerpt | undefined {
        const { mirror } = this;
        if (!this.hasText) {
            return undefined;
        }
        const ends = ranges.flatMap(({ $from, $to }) => [$from.pos, $to.pos]).sort((one, other) => one - other);
        const region = mirror.around(mirror.leafAt(ends[0]!), mirror.leafAt(ends.at(-1)!));
        const units = unitsOf(mirror.vocabulary, storedLines(mirror, region)).filter(({ position }) =>
            ranges.some(({ $from, $to }) => $from.pos <= position && position < $to.pos),
        );
        return {
            units,
            tagged: taggedUnits(
                region,
                units,
                this.binding.text.contents(region.start.offset, region.end.offset) as Span[],
            ),
        };
    }

    /** Undoes a step, or with `again` redoes one. Returns whether that had an effect. */
    revert(again: boolean): boolean {
        if (this.binding.paused) {
            return false;
        }
        // Otherwise the changes of others would count as a part of the step.
        this.binding.showBatch();
        this.#caretBlock = this.view.state.selection.$head.parent;
        try {
            return this.#cells.revert(again);
        } finally {
            this.#caretBlock = undefined;
        }
    }

    /** Announces that the next change in this turn comes from the clipboard or from dragging. */
    expectPaste(paste: Paste): void {
        this.#paste = paste;
        queueMicrotask(() => (this.#paste = undefined));
    }

    /**
     * Runs a command while the editor lacks some text, and returns whether it has applied.
     *
     * @param passing whether the caret goes behind the text if that comes back at it
     */
    without(removal: readonly Edit[], back: readonly Edit[], passing: boolean, command: () => boolean | void): boolean {
        let applied = false;
        try {
            this.binding.without(removal, back, () => {
                applied = command() === true;
                this.#passing = passing;
            });
        } finally {
            this.#passing = false;
        }
        return applied;
    }

    /** Shows an earlier state of the editor again. Until `release`, nothing is written, and the changes of the text wait. */
    hold({ doc, selection }: EditorState): void {
        this.binding.paused = true;
        const { tr } = this.view.state;
        replaceChildren(tr, 0, tr.doc.content.size, doc.content);
        this.#dispatch(tr.setSelection(Selection.fromJSON(tr.doc, selection.toJSON())));
    }

    /** Writes what the editor has beyond the text, or drops that. */
    release(writes: boolean): void {
        const { doc } = this.view.state;
        const difference = new Transform(this.mirror.doc);
        try {
            if (writes) {
                replaceChildren(difference, 0, difference.doc.content.size, doc.content);
            }
            if (difference.docChanged) {
                // The step also covers the words between its changes, which must not be replaced.
                this.#write(difference.steps, doc, true, false);
            } else {
                this.#dispatch(this.#catchUp());
            }
        } finally {
            this.binding.paused = false;
        }
    }

    /** Continues in another view of the same editor, with the undo steps. */
    moveTo(view: EditorView, unmounted: boolean): void {
        const { dom } = this.view;
        this.view = view;
        this.unmounted = unmounted;
        this.binding.movedFrom(dom);
    }

    /** Shows the text in a new plugin view. The application cannot dispatch yet if that is part of a new editor view. */
    attach(): void {
        this.attached = true;
        if (this.view.state.schema !== this.mirror.vocabulary.schema) {
            this.mirror = this.#read();
        }
        if (this.#differs()) {
            const tr = this.#catchUp();
            if (key.getState(this.view.state)?.base === undefined) {
                tr.setSelection(Selection.atStart(tr.doc));
            }
            this.#dispatch(tr, () => this.view.updateState(this.view.state.apply(tr)));
        }
    }

    /** Writes what the user has changed. */
    update(previous: EditorState): void {
        const { state } = this.view;
        if (this.#differs()) {
            const { base, steps, undoable } = key.getState(state)!;
            // The text is ahead of the mirror while earlier listeners are notified of a change.
            if (base === this.mirror.doc && this.binding.shownLength === this.mirror.length) {
                this.#passing = !previous.selection.empty || state.selection.head >= previous.selection.head;
                try {
                    this.#write(steps, state.doc, undoable);
                } finally {
                    this.#passing = false;
                }
            } else if (!this.dispatching) {
                this.#dispatch(this.#catchUp());
            }
        }
        if (!this.dispatching && !state.selection.eq(previous.selection) && this.view.hasFocus()) {
            this.binding.selectionChanged();
        }
    }

    #write(steps: readonly Step[], doc: Node, undoable: boolean, mayBeTyped = true): void {
        const { mirror, binding } = this;
        const paste = this.#paste;
        this.#paste = undefined;
        if (undoable) {
            this.#cells.edited();
        }
        try {
            const typed =
                mayBeTyped && steps.length === 1 && !paste?.source ? writeSimple(mirror, steps[0]!, doc) : undefined;
            if (typed) {
                binding.apply(typed, undoable);
                return;
            }
            const contents = (from: number, to: number) =>
                this.#mirrorsText() ? (binding.text.contents(from, to) as Span[]) : [];
            const { edits, revision, exact, moves } = write(mirror, steps, doc, {
                contents,
                paste,
                suggesting: this.suggester?.suggesting() === true,
            });
            // The text cannot hold everything, for example a link that runs a script. All editors must show the same.
            const corrected = new Transform(doc);
            if (!exact) {
                const end = revision.end.position + doc.content.size - mirror.doc.content.size;
                replaceChildren(corrected, revision.start.position, end, revision.nodes);
            }
            mirror.commit(revision);
            mirror.doc = corrected.doc;
            binding.apply(edits, undoable, moves);
        } catch (error) {
            this.mirror = this.#read();
            this.#dispatch(this.#catchUp());
            throw error;
        }
        if (this.#isCurrent()) {
            this.#showCursors();
        } else {
            this.#dispatch(this.#catchUp());
        }
    }

    /* Returns a transaction that makes the editor show the mirror's document. */
    #catchUp(): Transaction {
        const { tr } = this.view.state;
        replaceChildren(tr, 0, tr.doc.content.size, this.mirror.doc.content);
        this.mirror.doc = tr.doc;
        return tr;
    }

    #receive(changes: readonly (readonly Edit[])[]): void {
        try {
            if (!this.outdated) {
                this.#show(changes);
            }
        } catch (error) {
            this.outdated = true;
            throw error;
        } finally {
            if (this.outdated) {
                // The text can have changes that it has not announced yet. If it were read at once, they would be shown twice.
                queueMicrotask(() => this.outdated && this.attached && this.#rebuild());
            }
        }
    }

    #rebuild(): void {
        const { view } = this;
        try {
            this.mirror = this.#read();
            this.outdated = false;
            const tr = this.#catchUp();
            try {
                this.#dispatch(tr);
            } catch {
                // The application has failed again, and the text has reported its first error.
            }
            view.updateState(redrawn(this.#isCurrent() ? view.state : restarted(view.state, tr)));
        } catch (error) {
            this.outdated = true;
            console.error("Thalweg cannot show the text in its editor:", error);
        }
    }

    #show(changes: readonly (readonly Edit[])[]): void {
        const { mirror } = this;
        if (!this.attached || !this.#isCurrent()) {
            for (const edits of changes) {
                this.#cells.receive(edits);
                mirror.receive(edits, new Transform(mirror.doc));
            }
            if (this.attached) {
                this.#dispatch(this.#catchUp());
            }
            return;
        }
        const { tr } = this.view.state;
        changes.forEach((edits) => this.#addChange(tr, edits));
        this.#dispatch(tr);
    }

    #addChange(tr: Transaction, edits: readonly Edit[]): void {
        const { mirror } = this;
        const {
            selection,
            doc: before,
            steps: { length: firstStep },
        } = tr;
        this.#cells.receive(edits);
        // Steps do not tell where the text of a changed block has gone, but the edits do.
        const { anchor, head } = selection;
        const isStored = (position: number) => {
            const { block, moved } = mirror.leaves[mirror.leafAt(position).index]!;
            return (block ?? moved) !== undefined;
        };
        const follow = (position: number, other: number) =>
            transformPosition(
                mirror.toText(position),
                edits,
                position === other ? this.#passing && this.binding.correcting : position < other,
            );
        const ends = selection instanceof TextSelection &&
            isStored(anchor) &&
            isStored(head) && [follow(anchor, head), follow(head, anchor)];
        const cell =
            deletedCellAfter(tr, key.getState(this.view.state)?.deletedCell) ??
            emptiedCell(mirror, selection.$from, edits);
        mirror.receive(edits, tr);
        if (ends) {
            const mapping = tr.mapping.slice(firstStep);
            // Between two cells without delimiters, one position of the text stands for two of the editor.
            const nearest = (mapped: number, offset: number) =>
                mirror.leaves[mirror.leafAt(mapped).index]!.block?.placedBy &&
                tr.doc.resolve(mapped).parent.inlineContent &&
                mirror.toText(mapped) === offset
                    ? mapped
                    : mirror.toEditor(offset);
            const newAnchor = nearest(mapping.map(anchor), ends[0]!);
            const newHead = nearest(mapping.map(head), ends[1]!);
            if (newAnchor !== mapping.map(anchor) || newHead !== mapping.map(head)) {
                tr.setSelection(TextSelection.between(tr.doc.resolve(newAnchor), tr.doc.resolve(newHead), -1));
            }
        } else if (
            selection instanceof AllSelection &&
            Selection.atStart(before).empty &&
            Selection.atStart(before).eq(Selection.atEnd(before))
        ) {
            // It has looked like a caret, and the next key would replace what has arrived.
            tr.setSelection(Selection.atStart(tr.doc));
        }
        if (cell) {
            followCell(mirror, tr, cell, edits);
        }
    }

    #select(offset: number): void {
        const { tr, selection } = this.view.state;
        if (this.#isCurrent()) {
            const position = this.mirror.toEditor(offset);
            const resolved = tr.doc.resolve(position);
            const { content } = selection.$head.parent;
            // Between blocks, the caret stays at the start of the second one if it was there before, or else goes to the end of the first.
            const stays =
                selection.empty &&
                selection.head === position + 1 &&
                content.size > 0 &&
                content.eq(this.#caretBlock?.content ?? content);
            if (resolved.parent.inlineContent || !stays) {
                tr.setSelection(Selection.near(resolved, -1));
            }
            this.#dispatch(tr.scrollIntoView().setMeta(DELETED_CELL, null));
            this.binding.selectionChanged();
        }
    }

    /** Hides the cursors that have some of the shown decorations, until a composition has ended or failed to start. */
    hideCursors(decorations: readonly Decoration[]): void {
        if (this.#isCurrent() && decorations.length > 0) {
            decorations.forEach(({ spec }) => this.#hidden.add((spec as { cursor: string }).cursor));
            this.#dispatch(this.view.state.tr);
        }
    }

    showHiddenCursorsSoon(): void {
        if (this.#hidden.size > 0) {
            setTimeout(() => this.attached && this.#showCursors(), COMPOSITION_END_MILLIS);
        }
    }

    #showCursors(): void {
        const shown = key.getState(this.view.state)?.cursors;
        if (this.#isCurrent() && !this.binding.composing) {
            this.#hidden.clear();
            if (shown !== DecorationSet.empty || this.binding.cursors().length > 0) {
                this.#dispatch(this.view.state.tr);
            }
        }
    }

    #decorations(doc: Node): DecorationSet {
        const decorations = this.binding
            .cursors()
            .filter(({ id }) => !this.#hidden.has(id))
            .flatMap((cursor) => {
                const [anchor, head] = [cursor.anchor, cursor.head].map((offset) =>
                    doc.resolve(this.mirror.toEditor(offset)),
                );
                const { from, to, head: caret } = TextSelection.between(anchor!, head!);
                // Without ignoreSelection, ProseMirror takes the selection out of the widget, where Firefox puts it for Home.
                const widget = Decoration.widget(caret, (view) => caretElement(view, cursor), {
                    cursor: cursor.id,
                    key: JSON.stringify([cursor.id, cursor.name, cursor.color]),
                    side: 1,
                });
                const style = `background-color: ${selectionColor(cursor)}`;
                return from < to
                    ? [
                          widget,
                          Decoration.inline(from, to, { class: "thalweg-selection", style }, { cursor: cursor.id }),
                      ]
                    : [widget];
            });
        return DecorationSet.create(doc, decorations);
    }

    #dispatch(tr: Transaction, dispatch = () => this.view.dispatch(tr)): void {
        const { view, dispatching } = this;
        const { state } = view;
        tr.setMeta(key, tr.doc === this.mirror.doc ? this.#decorations(tr.doc) : DecorationSet.empty).setMeta(
            "addToHistory",
            false,
        );
        if (state.storedMarks && !view.composing) {
            tr.setStoredMarks(state.storedMarks);
        }
        this.dispatching = true;
        try {
            dispatch();
            // A plugin that filters transactions, such as a limit of characters, must not hide the edits of others.
            if (tr.docChanged && view.state === state && state.apply(tr) === state) {
                view.updateState(restarted(state, tr));
            }
        } finally {
            this.dispatching = dispatching;
        }
    }
}
