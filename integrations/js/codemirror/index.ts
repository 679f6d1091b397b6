/** Connects CodeMirror 6 to a `SharedString` or a local-first text. Positions in the editor are those of the text. */

import {
    Annotation,
    ChangeSet,
    EditorSelection,
    EditorState,
    Facet,
    Prec,
    StateEffect,
    StateField,
    Text as Lines,
    Transaction,
    type ChangeSpec,
    type Extension,
    type Range,
    type TransactionSpec,
} from "@codemirror/state";
import {
    Decoration,
    EditorView,
    ViewPlugin,
    WidgetType,
    keymap,
    type DecorationSet,
    type PluginValue,
    type ViewUpdate,
} from "@codemirror/view";
import { Binding, initializeText, readOnlyCheck, type BindingOptions } from "../internal/binding.js";
import { cleanText, type Span } from "../internal/blocks.js";
import { caretElement, selectionColor, type RemoteCursor } from "../internal/cursors.js";
import { Policy } from "../internal/safe.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { editsOf, lineEndsAtCarets, withPresentText, withValidText, withWholeLineEnds } from "./changes.js";

export type { BindingOptions as CollaborationOptions, Text } from "../internal/binding.js";
export type { User } from "../internal/cursors.js";
export type { Removal } from "../internal/safe.js";

/** Marks the transactions that show the text. They are not written to it. */
const shown = Annotation.define<true>();
const setReadOnly = StateEffect.define<boolean>();
const plugins = Facet.define<ViewPlugin<Connection>>();

/**
 * Returns the extension that makes an editor show and edit a text, with the cursors of other users and with undo of this
 * user's edits.
 *
 * If the editor's `doc` is missing or differs from the text, the text replaces it in a microtask after the editor was created.
 * Changes that a program dispatches before that are replaced, too.
 *
 * The line separator is `\n`, and a stored `\r` stays a character. In pasted text, `\r\n` becomes `\n`. A stored `\r\n` is one line
 * end: the caret passes it, and nothing is inserted inside it.
 *
 * U+FFFC and halves of surrogate pairs are removed from a change, and reported to `onRemoved`. Deleting one half deletes the pair.
 *
 * To show another text, or to change `readOnly`, replace the extension in a `Compartment`. It needs no CSS. Other users see only the main
 * selection.
 *
 * The editor shows no formatting. The attributes and markers of a rich text stay stored, and a marker is shown as the character U+FFFC. Typed
 * text has no attributes.
 *
 * CodeMirror's history may stay installed, as in `basicSetup`, but do not call its `undo` and `redo`. Transactions for the edits of others
 * and for undo have the annotation `Transaction.remote`, and skip filters. Annotate your own with `Transaction.addToHistory.of(false)` to
 * keep them out of undo.
 */
export function collaboration(options: BindingOptions): Extension {
    const policy = new Policy(options);
    const isReadOnly = readOnlyCheck(options);
    const readOnly = StateField.define<boolean>({
        create: isReadOnly,
        update: (value, { effects }) => effects.findLast((effect) => effect.is(setReadOnly))?.value ?? value,
    });
    const plugin = ViewPlugin.define((view) => new Connection(view, options, policy, view.state.field(readOnly)), {
        decorations: ({ cursors }) => cursors,
    });
    // Before the keys of CodeMirror's own history, and before listeners of the application.
    return Prec.highest([
        plugin,
        plugins.of(plugin),
        readOnly,
        EditorState.readOnly.computeN([readOnly], (state) => (state.field(readOnly) ? [true] : [])),
        EditorState.changeFilter.of(() => !isReadOnly()),
        // Otherwise CodeMirror drops carriage returns, and all later positions differ.
        EditorState.lineSeparator.of("\n"),
        EditorView.clipboardInputFilter.of((input) => {
            policy.checkText(input);
            return cleanText(withLineFeeds(input));
        }),
        EditorState.transactionFilter.of((transaction) => withValidText(transaction, policy)),
        EditorState.transactionFilter.of(withWholeLineEnds),
        // The last filter runs first.
        EditorState.transactionFilter.of(withPresentText),
        EditorView.atomicRanges.of(lineEndsAtCarets),
        EditorView.updateListener.of(({ view }) => view.plugin(plugin)?.write()),
        keymap.of([
            { key: "Mod-z", run: always(undo) },
            { key: "Mod-Shift-z", run: always(redo) },
            { win: "Ctrl-y", linux: "Ctrl-y", run: always(redo) },
        ]),
        EditorView.domEventHandlers({
            beforeinput: ({ inputType }, view) =>
                inputType === "historyUndo" ? always(undo)(view) : inputType === "historyRedo" && always(redo)(view),
        }),
    ]);
}

/** Undoes the latest edits of this user, and returns whether there were any. It is a command of CodeMirror. */
export function undo(view: EditorView): boolean {
    return canUndo(view) && bindingOf(view)!.undo();
}

/** Redoes what {@link undo} has undone last, and returns whether the text has changed. */
export function redo(view: EditorView): boolean {
    return canRedo(view) && bindingOf(view)!.redo();
}

export function canUndo(view: EditorView): boolean {
    return !view.state.readOnly && bindingOf(view)?.canUndo === true;
}

export function canRedo(view: EditorView): boolean {
    return !view.state.readOnly && bindingOf(view)?.canRedo === true;
}

/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @returns whether the text has changed
 */
export function setInitialContent(text: { collaborative(): CollaborativeText }, content: string): boolean {
    new Policy().checkText(content);
    const insert = cleanText(withLineFeeds(content));
    return initializeText(text, insert ? [{ insert }] : []);
}

function bindingOf(view: EditorView): Binding | undefined {
    const [plugin] = view.state.facet(plugins);
    return plugin && view.plugin(plugin)?.binding;
}

/* With nothing to undo, the key must still not reach CodeMirror's history or that of the browser. */
function always(command: (view: EditorView) => boolean): (view: EditorView) => true {
    return (view) => {
        command(view);
        return true;
    };
}

function withLineFeeds(input: string): string {
    return input.replace(/\r\n?/g, "\n");
}

function changesOf(edits: readonly Edit[], length: number): ChangeSet {
    const changes: ChangeSpec[] = [];
    let from = 0;
    for (const edit of edits) {
        if ("insert" in edit) {
            changes.push({ from, insert: Lines.of(edit.insert.split("\n")) });
        } else if ("delete" in edit) {
            changes.push({ from, to: from + edit.delete });
            from += edit.delete;
        } else {
            from += edit.retain;
        }
    }
    return ChangeSet.of(changes, length);
}

class Caret extends WidgetType {
    constructor(private readonly cursor: RemoteCursor) {
        super();
    }

    override eq({ cursor }: Caret): boolean {
        return cursor.name === this.cursor.name && cursor.color === this.cursor.color;
    }

    override toDOM(view: EditorView): HTMLElement {
        return caretElement(view, this.cursor);
    }
}

class Connection implements PluginValue {
    readonly binding: Binding;
    cursors: DecorationSet = Decoration.none;
    /* Listeners of the text may dispatch transactions, so edits are written when the update of the editor has ended. */
    readonly #unwritten: Transaction[] = [];
    /* Whether the editor's document is about to be replaced by the text. */
    #outdated = false;
    #destroyed = false;

    /** @param readOnly what the editor's state was created with */
    constructor(
        private readonly view: EditorView,
        options: BindingOptions,
        policy: Policy,
        readOnly: boolean,
    ) {
        this.binding = new Binding(options, {
            dom: view.contentDOM,
            followsDrags: true,
            policy,
            changed: (changes) => this.#changed(changes),
            selection: () => (this.#outdated ? undefined : view.state.selection.main),
            draftRange: () => {
                const { from, to } = view.state.doc.lineAt(view.state.selection.main.head);
                return [from, to];
            },
            select: (position) => {
                if (!this.#outdated) {
                    this.#show({
                        selection: EditorSelection.cursor(Math.min(position, view.state.doc.length)),
                        scrollIntoView: true,
                    });
                }
            },
            cursorsChanged: () => this.#show({}),
            readOnlyChanged: () => this.#show({ effects: setReadOnly.of(this.binding.readOnly) }),
        });
        if (view.state.doc.toString() !== this.#contents() || this.binding.readOnly !== readOnly) {
            this.#reload();
        } else {
            this.cursors = this.#decorate();
        }
    }

    #contents(): string {
        return (this.binding.load() as Span[]).map(({ insert }) => insert).join("");
    }

    #show(spec: TransactionSpec): void {
        const annotations = [shown.of(true), Transaction.remote.of(true), Transaction.addToHistory.of(false)];
        this.view.dispatch({ ...spec, annotations, filter: false });
    }

    #changed([first = [], ...others]: readonly (readonly Edit[])[]): void {
        if (this.#outdated) {
            return;
        }
        try {
            const { doc, selection: before } = this.view.state;
            let changes = changesOf(first, doc.length);
            let selection = before.map(changes);
            for (const edits of others) {
                const next = changesOf(edits, changes.newLength);
                changes = changes.compose(next);
                selection = selection.map(next);
            }
            // A deletion and an insertion are composed to a replacement, which can leave the new text selected.
            this.#show(selection.eq(before.map(changes)) ? { changes } : { changes, selection });
        } catch {
            // The program has edited the text during an update of the editor.
            this.#reload();
        }
    }

    #reload(): void {
        this.#outdated = true;
        this.#unwritten.length = 0;
        queueMicrotask(() => {
            if (this.#destroyed) {
                return;
            }
            this.#outdated = false;
            const { doc, selection } = this.view.state;
            const contents = this.#contents();
            const effects = setReadOnly.of(this.binding.readOnly);
            this.#show(
                contents === doc.toString()
                    ? { effects }
                    : {
                          effects,
                          changes: { from: 0, to: doc.length, insert: Lines.of(contents.split("\n")) },
                          selection: { anchor: Math.min(selection.main.head, contents.length) },
                      },
            );
        });
    }

    update({ transactions, changes, selectionSet, docChanged, view }: ViewUpdate): void {
        if (this.#outdated) {
            this.cursors = Decoration.none;
            return;
        }
        this.#unwritten.push(...transactions.filter((each) => each.docChanged && !each.annotation(shown)));
        const edited = this.#unwritten.length > 0;
        this.cursors =
            !edited && transactions.some((each) => each.annotation(shown))
                ? this.#decorate()
                : this.cursors.map(changes);
        if (!docChanged && transactions.some((each) => each.isUserEvent("select")) && !this.binding.composing) {
            this.binding.stopCapturing();
        }
        if ((edited || selectionSet) && view.hasFocus) {
            this.binding.selectionChanged();
        }
    }

    write(): void {
        if (this.#unwritten.length > 0 && this.binding.readOnly) {
            // The transaction has skipped the filters.
            this.#reload();
        }
        for (let next = this.#unwritten.shift(); next; next = this.#unwritten.shift()) {
            try {
                this.binding.apply(editsOf(next), next.annotation(Transaction.addToHistory) !== false);
            } catch (error) {
                // The editor must not go on showing what the text has refused.
                this.#reload();
                throw error;
            }
        }
    }

    #decorate(): DecorationSet {
        const ranges: Range<Decoration>[] = [];
        const { length } = this.view.state.doc;
        for (const cursor of this.binding.cursors()) {
            const from = Math.min(cursor.anchor, cursor.head, length);
            const to = Math.min(Math.max(cursor.anchor, cursor.head), length);
            ranges.push(Decoration.widget({ widget: new Caret(cursor), side: 1 }).range(Math.min(cursor.head, length)));
            if (from < to) {
                const attributes = { style: `background-color: ${selectionColor(cursor)}` };
                ranges.push(Decoration.mark({ class: "thalweg-selection", attributes }).range(from, to));
            }
        }
        return Decoration.set(ranges, true);
    }

    destroy(): void {
        this.#destroyed = true;
        this.binding.destroy();
    }
}
