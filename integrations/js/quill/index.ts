/** Connects Quill 2 to a `SharedString` or a local-first text. It stores rich text as `thalweg/tiptap` does. */

import type Quill from "quill";
import type { Op } from "quill";
import { Binding, initializeText, type BindingOptions } from "../internal/binding.js";
import { BLOCK_END } from "../internal/blocks.js";
import { keepRaw } from "../internal/proxies.js";
import { Policy, type ContentOptions } from "../internal/safe.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import type { Registry } from "./formats.js";
import { isInsideItem } from "./line-formats.js";
import { Overlay } from "./overlay.js";
import { registryOf } from "./registry.js";
import {
    EMPTY,
    View,
    appendDifference,
    changedRange,
    insertUnits,
    shownLength,
    storedLength,
    sum,
    unitsOf,
    unitsOfDelta,
    type Delta,
    type DeltaClass,
    type Section,
} from "./view.js";
import { editsOf } from "./write.js";

export type { BindingOptions as CollaborationOptions, Text } from "../internal/binding.js";
export type { User } from "../internal/cursors.js";
export type { ContentOptions, Removal } from "../internal/safe.js";

/** The connection of an editor with a text. `quill.history.undo()` and `redo()` revert only this user's edits meanwhile. */
export interface Collaboration {
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** Ends the connection. The editor keeps its contents. */
    destroy(): void;
}

const connected = new WeakSet<Quill>();

/**
 * Makes an editor show and edit a text, with the cursors of other users and with undo of this user's edits. The text
 * replaces the editor's contents. Changes of others have the source `api`.
 *
 * Formats are stored under these names:
 *
 * - `bold`, `italic`, `underline`, `strike`, `code` and `link` are the marks of those names. `script` is `subscript` or `superscript`.
 * - `color`, `background`, `font` and `size` are `color`, `backgroundColor`, `fontFamily` and `fontSize` of the mark `textStyle`.
 * - `header` is the block `heading`, and `blockquote` is the container of that name. Adjacent lines of `code-block` are one
 *   `codeBlock`.
 * - `list` and its `indent` are nested containers of the types `bulletList`, `orderedList` or `taskList`.
 * - `align`, `direction` and the `indent` of other lines are the block's attributes `textAlign`, `dir` and `indent`.
 * - `image` is an inline `image`. To show it inline in Tiptap, use `Image.configure({ inline: true })`.
 * - Your own inline format is a mark of its name, with the value `true` or `{ value }`. Your own block attributor is a block attribute
 *   of its name.
 * - `formula` and your own inline embeds are embeds of their names, with the attribute `value`.
 *
 * Content that Quill lacks stays stored, and is shown like this:
 *
 * - A mention, a rule, a line break inside a paragraph and an unknown embed are the embed `thalweg`, with the class `thalweg-embed`. It
 *   can be deleted, copied and pasted.
 * - A table is one paragraph for each block in its cells. Deleting the line break between two cells joins their text in one cell.
 * - An unknown block is a paragraph. The further paragraphs of a list item are indented paragraphs.
 * - A heading or code inside a list or quote, and a list inside a quote, are shown without what surrounds them.
 * - Text with an unknown mark is plain. What is typed inside it gets the mark.
 * - Formats that Quill's option `formats` leaves out, and links and images with unsafe URLs, are not shown.
 *
 * Other users see the caret at the end of a selection, because Quill's selections have no direction.
 *
 * Undo has the source `api`, too. The binding needs no CSS of its own, and Quill may come from a script tag.
 */
export function collaboration(quill: Quill, options: BindingOptions): Collaboration {
    if (connected.has(quill)) {
        throw Object.assign(new Error("this editor is connected to a text already; call destroy() first"), {
            code: "state",
        });
    }
    return new Connection(quill, options);
}

/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @param content a delta of insertions, as `quill.getContents()` and `quill.clipboard.convert({ html })` return it
 * @returns whether the text has changed
 */
export function setInitialContent(
    text: { collaborative(): CollaborativeText },
    content: readonly Op[] | { readonly ops: readonly Op[] },
    options?: ContentOptions,
): boolean {
    const ops = "ops" in content ? content.ops : content;
    const other = ops.find(({ insert }) => insert === undefined);
    if (other) {
        throw Object.assign(
            new TypeError(`initial content must consist of insertions, but has ${JSON.stringify(other)}`),
            { code: "argument" },
        );
    }
    const registry: Registry = {
        policy: new Policy(options),
        format: (_name, value) => value,
        hasEmbed: () => true,
        isBlockEmbed: (name) => name === "video",
    };
    const inserted = ops.map((op) =>
        typeof op.insert === "string" ? { ...op, insert: op.insert.replace(/\r\n?/g, BLOCK_END) } : op,
    );
    return initializeText(text, ops.length === 0 ? [] : editsOf([EMPTY], [], [...inserted, { delete: 1 }], registry));
}

class Connection implements Collaboration {
    readonly #Delta: DeltaClass;
    readonly #registry: Registry;
    readonly #binding: Binding;
    readonly #view: View;
    readonly #overlay: Overlay;
    readonly #ends: (() => void)[] = [];
    /* The edits that the text has and the editor lacks. Quill cannot be changed while an input method composes text. */
    #missing: Delta;
    #composing = false;
    #writing = false;
    /* Whether the next change with the source api shows the text. Later ones come from listeners. */
    #showing = false;
    #disabled = false;

    static {
        keepRaw(this);
    }

    constructor(
        private readonly quill: Quill,
        options: BindingOptions,
    ) {
        this.#Delta = (quill.constructor as typeof Quill).import("delta") as unknown as DeltaClass;
        this.#registry = registryOf(quill, new Policy(options));
        this.#view = new View(this.#Delta);
        this.#missing = new this.#Delta();
        this.#binding = new Binding(options, {
            dom: quill.root,
            policy: this.#registry.policy,
            changed: (changes) => {
                this.#missing = changes.reduce(
                    (missing, edits) => missing.compose(new this.#Delta([...edits])),
                    this.#missing,
                );
                this.#catchUp();
            },
            selection: () => this.#selection(),
            select: (position) => {
                if (!this.#composing) {
                    quill.setSelection(this.#view.index(position), 0, "user");
                }
            },
            cursorsChanged: () => this.#overlay.update(),
            readOnlyChanged: () => this.#followRights(),
            focus: () => quill.focus({ preventScroll: true }),
        });
        this.#overlay = new Overlay(quill, () =>
            this.#composing
                ? undefined
                : this.#binding.cursors().map((cursor) => ({
                      ...cursor,
                      anchor: this.#view.index(cursor.anchor),
                      head: this.#view.index(cursor.head),
                  })),
        );
        connected.add(quill);
        this.#replaceHistory();
        this.#followRights();
        quill.update();
        // Unlike text-change, this event includes silent changes.
        this.#on("editor-change", (event, change, _before, source) =>
            this.#editorChanged(event === "text-change" ? change : undefined, source),
        );
        this.#on("composition-start", () => (this.#composing = true));
        this.#on("composition-end", () => {
            this.#composing = false;
            this.#catchUp();
            this.#overlay.update();
        });
        this.#view.load(this.#binding.load());
        this.#show(() =>
            quill.setContents(insertUnits(new this.#Delta(), unitsOf(this.#view.blocks, this.#registry)), "api"),
        );
    }

    get canUndo(): boolean {
        return this.#binding.canUndo;
    }

    get canRedo(): boolean {
        return this.#binding.canRedo;
    }

    #on(event: string, listener: (event: string, change: Delta, before: Delta, source: string) => unknown): void {
        this.quill.on(event, listener);
        this.#ends.push(() => this.quill.off(event, listener));
    }

    /* Quill's keys and the toolbars of applications all call its history module. */
    #replaceHistory(): void {
        const { history } = this.quill;
        const methods = {
            change: (step: "undo" | "redo") => void (this.quill.isEnabled() && this.#binding[step]()),
            cutoff: () => this.#binding.stopCapturing(),
            record: () => {},
        };
        history.clear();
        Object.assign(history, methods);
        this.#ends.push(() => Object.keys(methods).forEach((name) => Reflect.deleteProperty(history, name)));
    }

    /* An editor that the application has disabled stays so. */
    #followRights(readOnly = this.#binding.readOnly): void {
        if (readOnly ? this.quill.isEnabled() : this.#disabled) {
            this.#disabled = readOnly;
            this.quill.enable(!readOnly);
        }
    }

    #selection(): { anchor: number; head: number } | undefined {
        const range = this.quill.getSelection();
        const position = (index: number) => this.#missing.transformPosition(this.#view.position(index), true);
        return range ? { anchor: position(range.index), head: position(range.index + range.length) } : undefined;
    }

    #editorChanged(change: Delta | undefined, source: string): void {
        if (change && this.#showing) {
            // Before it, Quill may report as the user's that it has added the line which it lacked.
            this.#showing = source !== "api";
            return;
        }
        if (change) {
            this.#write(change);
            this.#overlay.update();
        }
        if (this.quill.hasFocus()) {
            this.#binding.selectionChanged();
        }
    }

    /* The blocks that a change may affect: its neighbours, and the items below a list item whose line has changed. */
    #affectedBy(change: Delta): Section {
        const { blocks } = this.#view;
        const { head, tail } = this.#view.around(...changedRange(change.ops), shownLength);
        const typing =
            head + tail === blocks.length - 1 &&
            change.ops.every((op) =>
                op.insert === undefined ? !op.attributes : !String(op.insert).includes(BLOCK_END),
            );
        let end = blocks.length - tail;
        while (!typing && end < blocks.length && isInsideItem(blocks[end]!)) {
            end++;
        }
        return { head: Math.max(0, head - 1), tail: Math.max(0, blocks.length - end - 1) };
    }

    #write(change: Delta): void {
        const view = this.#view;
        let section = this.#affectedBy(change);
        this.#writing = true;
        try {
            const ops = change.slice(sum(view.blocks, shownLength, 0, section.head)).ops;
            const edits = this.#binding.readOnly
                ? []
                : editsOf(view.slice(section), view.blocks[section.head - 1]?.containers ?? [], ops, this.#registry);
            if (edits.length > 0) {
                const own = new this.#Delta()
                    .retain(sum(view.blocks, storedLength, 0, section.head))
                    .concat(new this.#Delta(edits));
                const missing = this.#missing;
                this.#missing = own.transform(missing, true);
                const { head, tail } = view.apply(own.ops as Edit[]).section;
                section = { head: Math.min(head, section.head), tail: Math.min(tail, section.tail) };
                this.#binding.apply(missing.transform(own, false).ops as Edit[]);
            }
        } catch (error) {
            // The editor must not go on showing what the text has refused.
            this.#missing = new this.#Delta();
            view.load(this.#binding.load());
            section = { head: 0, tail: 0 };
            throw error;
        } finally {
            this.#writing = false;
            this.#update(section);
            this.#catchUp();
        }
    }

    #catchUp(): void {
        if (this.#composing || this.#writing || this.#missing.ops.length === 0) {
            return;
        }
        // This writes what the user has just typed, and then catches up.
        const range = this.quill.getSelection();
        const view = this.#view;
        const missing = this.#missing;
        if (missing.ops.length === 0) {
            return;
        }
        this.#missing = new this.#Delta();
        const { index, length } = range ?? this.quill.selection.savedRange;
        const from = missing.transformPosition(view.position(index), length === 0);
        const to = missing.transformPosition(view.position(index + length), true);
        const { section, replaced } = view.apply(missing.ops as Edit[]);
        const moved = newPositions(missing.slice(sum(view.blocks, storedLength, 0, section.head)).ops);
        const blocks = view.blocks;
        this.#update(
            section,
            unitsOf(replaced, this.#registry).map(({ at }) => (at === undefined ? at : moved(at))),
        );
        // Quill's own mapping cannot tell a line feed that ends the user's block from one that ends a new block before it.
        if (view.blocks === blocks) {
            const wanted = { index: view.index(from), length: Math.max(0, view.index(to) - view.index(from)) };
            const shown = range && this.quill.getSelection();
            if (!range) {
                this.quill.selection.savedRange = wanted;
            } else if (shown?.index !== wanted.index || shown.length !== wanted.length) {
                this.quill.setSelection(wanted, "silent");
            }
        }
    }

    /**
     * Makes the editor show some blocks as they are stored.
     *
     * @param positions where the units that it shows now are in the text, if that is known
     */
    #update(section: Section, positions: readonly (number | undefined)[] = []): void {
        const { blocks } = this.#view;
        const index = sum(blocks, shownLength, 0, section.head);
        const following = sum(blocks, shownLength, blocks.length - section.tail);
        const wanted = unitsOf(this.#view.slice(section), this.#registry);
        // Quill applies some changes only in part, such as text with formats in a line that was code.
        for (const known of [positions, []]) {
            const shown = unitsOfDelta(
                this.quill.getContents(index, this.quill.getLength() - index - following).ops,
            ).map(({ value, formats }, i) => ({ value, formats, at: known[i] }));
            const change = appendDifference(new this.#Delta().retain(index), shown, wanted);
            if (change.ops.length === 0) {
                break;
            }
            this.#show(() => this.quill.updateContents(change, "api"));
            if (this.#view.blocks !== blocks) {
                // A listener has made another change.
                break;
            }
        }
        this.#overlay.update();
    }

    #show(change: () => void): void {
        this.#showing = true;
        try {
            change();
        } finally {
            this.#showing = false;
        }
    }

    destroy(): void {
        if (this.#ends.length > 0) {
            this.#ends.splice(0).forEach((end) => end());
            this.#overlay.destroy();
            this.#binding.destroy();
            this.#followRights(false);
            connected.delete(this.quill);
        }
    }
}

/** Returns a function that maps ascending positions of characters through edits, and deleted ones to undefined. */
function newPositions(edits: readonly Op[]): (at: number) => number | undefined {
    let next = 0;
    let before = 0;
    let after = 0;
    return (at) => {
        for (let edit = edits[next]; edit; edit = edits[++next]) {
            const length = edit.delete ?? (edit.retain as number | undefined) ?? 0;
            if (at < before + length) {
                return edit.delete ? undefined : after + at - before;
            }
            before += length;
            after += edit.delete ? 0 : length || (edit.insert as string).length;
        }
        return after + at - before;
    };
}
