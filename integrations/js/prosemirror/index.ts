// The binding of ProseMirror to a SharedString or a local-first text.

import type { Node, Schema } from "prosemirror-model";
import { Plugin, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { DecorationSet, type EditorView } from "prosemirror-view";
import {
    collaborativeText,
    initializeText,
    readOnlyCheck,
    type BindingOptions,
    type Text,
} from "../internal/binding.js";
import { Policy, type ContentOptions } from "../internal/safe.js";
import { suggesters } from "../internal/suggested.js";
import { uploadsOf } from "../internal/uploads.js";
import type { Suggestions } from "../suggestions/index.js";
import { acceptedOf, baseOf } from "../suggestions/tags.js";
import type { CollaborativeText } from "../thalweg-local.js";
import { clipboardProps } from "./clipboard.js";
import { Connection, key, type PluginState } from "./connection.js";
import { actsAtCaret, DELETED_CELL, deletedCellAfter, movesCaret, redirected, replaceCell } from "./deleted.js";
import { followDrag, prepareDrop } from "./dragging.js";
import { Mirror } from "./mirror.js";
import { Vocabulary } from "./schema.js";
import { inputProps, isUnwanted } from "./struck.js";
import { compositionHandlers, startsComposition, styleCodeBlocks } from "./widgets.js";
import { contentsOf } from "./write.js";

export type { ContentOptions, Removal } from "../internal/safe.js";

export interface CollaborationOptions extends BindingOptions {
    /** The suggestions of the same text. While they are `suggesting`, the user's edits become suggestions. */
    readonly suggestions?: Suggestions | undefined;
}

/**
 * Returns a plugin that makes one editor show and edit a text. It replaces the editor's document, and the plugin `history`.
 *
 * ```ts
 * const plugins = [collaboration({ text, session, user: { name: "Ada" } }), keymap({ "Mod-z": undo, "Mod-y": redo })];
 * new EditorView(element, { state: EditorState.create({ schema, plugins }) });
 * ```
 *
 * The schema is handled as follows:
 *
 * - Types are stored under Tiptap's names: `code_block` as `codeBlock`, `strong` as `bold`, `em` as `italic`.
 * - An unknown block is shown as a paragraph. Unknown containers, marks, inline nodes and attributes are hidden, and stay stored. A
 *   hidden inline node is deleted only with the text on both sides of it.
 * - Attributes are validated with their `validate` and the type of their default. An invalid one gets its default.
 * - Tables are always shown rectangular, so `fixTables` has nothing to do.
 *
 * A remote edit keeps the decorations and node views that the same command keeps locally. Where it changes more than text, its step has
 * a map of only the positions that differ. The range of a step covers whole code blocks, so that `CodeBlockLowlight` highlights them
 * again. The cursors of other users are hidden while they touch the unfinished word of an input method.
 *
 * An error while a remote change is shown is reported like that of any listener, and the view is built again from the text in a
 * microtask. If a plugin throws again, the states of all plugins can be reset. If that fails too, the editor logs the error, refuses
 * edits, and tries again at the next change.
 *
 * Edits other than typing, such as Enter or formatting, read the changed child of the document and its two neighbours again, even if these
 * are long lists or tables.
 */
export function collaboration(options: CollaborationOptions): Plugin {
    const suggester = options.suggestions && suggesters.get(options.suggestions);
    if (
        options.suggestions !== undefined &&
        (suggester?.text !== collaborativeText(options.text) || (options.part ?? suggester.part) !== suggester.part)
    ) {
        throw Object.assign(
            new TypeError("suggestions must be an instance of Suggestions for the same text and part"),
            { code: "argument" },
        );
    }
    const isReadOnly = readOnlyCheck(options, suggester);
    const policy = new Policy(options);
    let connection: Connection | undefined;
    const props = suggester && {
        ...clipboardProps(suggester, () => connection),
        ...inputProps(suggester, () => connection),
    };
    const composition = compositionHandlers(() => connection);
    return new Plugin<PluginState>({
        key,
        // For images/unseen.ts.
        thalwegOptions: options,
        state: {
            init: () => ({
                base: undefined,
                steps: [],
                undoable: true,
                cursors: DecorationSet.empty,
                connection: () => connection,
            }),
            apply(tr, value, before) {
                const cursors = tr.getMeta(key) as DecorationSet | undefined;
                const drag = tr.docChanged ? followDrag(value.drag, connection?.view, tr, before) : value.drag;
                const deletedCell = deletedCellAfter(tr, value.deletedCell);
                if (cursors) {
                    return { ...value, base: tr.doc, steps: [], undoable: true, cursors, drag, deletedCell };
                }
                if (!tr.docChanged) {
                    return deletedCell === value.deletedCell ? value : { ...value, deletedCell };
                }
                const { base, steps, undoable } =
                    before.doc === connection?.mirror.doc ? { base: before.doc, steps: [], undoable: true } : value;
                return {
                    base,
                    steps: [...steps, ...tr.steps],
                    undoable: undoable && (tr.getMeta("addToHistory") !== false || steps.length > 0),
                    cursors: value.cursors.map(tr.mapping, tr.doc),
                    drag,
                    connection: value.connection,
                };
            },
        },
        filterTransaction(tr, state) {
            if (!tr.docChanged || tr.getMeta(key)) {
                return true;
            }
            // If plugins repaired the edits of others, each client would write the same repair.
            const isRepair =
                connection?.dispatching && state !== connection.view.state && state.doc === connection.mirror.doc;
            return (
                !isRepair &&
                !isReadOnly() &&
                !connection?.outdated &&
                !(suggester && connection && isUnwanted(tr, state, connection, suggester))
            );
        },
        appendTransaction(transactions, before, after) {
            const cell = key.getState(before)?.deletedCell;
            return cell && connection?.mirror.doc === before.doc
                ? redirected(connection.mirror, transactions, before, after, cell)
                : undefined;
        },
        props: {
            ...props,
            editable: () => !isReadOnly(),
            attributes: (state): Record<string, string> =>
                key.getState(state)?.deletedCell ? { style: "caret-color: transparent" } : {},
            decorations: (state) => key.getState(state)?.cursors,
            handleDOMEvents: {
                ...props?.handleDOMEvents,
                ...composition,
                keydown(view, event) {
                    if (
                        (event.key === "Backspace" || event.key === "Delete") &&
                        key.getState(view.state)?.deletedCell
                    ) {
                        event.preventDefault();
                    } else if (actsAtCaret(event) || startsComposition(view, event)) {
                        prepareInput(view);
                    } else if (movesCaret(event)) {
                        showCaret(view);
                    }
                    return composition?.keydown?.call(this, view, event);
                },
                compositionstart(view, event) {
                    prepareInput(view);
                    return composition?.compositionstart?.call(this, view, event);
                },
                paste: prepareInput,
                mousedown: showCaret,
                drop(view, event) {
                    return (
                        prepareDrop(key.getState(view.state)?.drag, view, event) ||
                        props?.handleDOMEvents?.drop?.call(this, view, event)
                    );
                },
                beforeinput(view, event) {
                    const command =
                        event.inputType === "historyUndo" ? undo : event.inputType === "historyRedo" ? redo : undefined;
                    if (command) {
                        event.preventDefault();
                        command(view.state, view.dispatch);
                    } else {
                        prepareInput(view);
                    }
                    return command !== undefined || typeAcrossBlocks(view, event);
                },
            },
        },
        view(view) {
            if (connection?.unmounted) {
                connection.moveTo(view, false);
            }
            if (connection?.attached && connection.view !== view) {
                throw Object.assign(
                    new Error("another editor uses this plugin: call collaboration() for each editor"),
                    { code: "state" },
                );
            }
            if (connection?.view !== view) {
                connection?.binding.destroy();
                connection = new Connection(view, options, policy, suggester);
            }
            const own = connection;
            own.attach();
            styleCodeBlocks(view);
            return {
                update(_, previous) {
                    // The editor may have been put into a shadow tree since.
                    styleCodeBlocks(view);
                    own.update(previous);
                },
                destroy() {
                    own.attached = false;
                    // If only the list of plugins changes, a new plugin view takes over at once, with the undo steps.
                    queueMicrotask(() => {
                        if (connection === own && !own.attached) {
                            connection = undefined;
                            own.binding.destroy();
                        }
                    });
                },
            };
        },
    });
}

/* Gives the caret a new cell if others have deleted its own. */
function prepareInput(view: EditorView): void {
    const { deletedCell, connection } = key.getState(view.state)!;
    const mirror = connection()?.mirror;
    if (deletedCell && mirror?.doc === view.state.doc) {
        view.dispatch(replaceCell(mirror, view.state.tr, deletedCell));
    }
}

/* The user may choose the very place of the hidden caret, which changes no selection. */
function showCaret(view: EditorView): void {
    if (key.getState(view.state)?.deletedCell) {
        view.dispatch(view.state.tr.setMeta(DELETED_CELL, null));
    }
}

/*
 * If text that comes without a key, such as an emoji, joins blocks, the browser copies the pilcrows and the names at carets, and
 * the editor would read them as text.
 */
function typeAcrossBlocks(view: EditorView, event: InputEvent): boolean {
    const { $from, $to } = view.state.selection;
    const text = event.inputType === "insertText" && event.cancelable && !view.composing ? event.data : null;
    if (!text || /[\r\n]/.test(text) || ($from.sameParent($to) && $from.parent.inlineContent)) {
        return false;
    }
    event.preventDefault();
    const typed = () => view.state.tr.insertText(text).scrollIntoView();
    if (!view.someProp("handleTextInput", (handle) => handle(view, $from.pos, $to.pos, text, typed))) {
        view.dispatch(typed());
    }
    return true;
}

/**
 * Undoes this user's last step. What others have written stays.
 *
 * It skips transactions with the meta `addToHistory: false`. Undoing a new row or column keeps the cells in which other users have
 * written while the editor was open. Undo and redo of an attribute leave the attributes of other users alone.
 *
 * While the user makes suggestions, the editor has an undo stack of its own. `document.undo()` then treats an undo of the editor as an
 * ordinary edit, and clears the editor's stack.
 */
export const undo: Command = (state, dispatch) => {
    const connection = key.getState(state)?.connection();
    return (
        connection !== undefined &&
        (uploadsOf(state)?.undo(!dispatch) || (dispatch ? connection.revert(false) : connection.binding.canUndo))
    );
};

/** Redoes the step that was undone last. */
export const redo: Command = (state, dispatch) => {
    const connection = key.getState(state)?.connection();
    return connection !== undefined && (dispatch ? connection.revert(true) : connection.binding.canRedo);
};

/** Returns whether a transaction comes from the binding: it shows edits of others, undo, redo, or cursors. */
export function isRemote(tr: Transaction): boolean {
    return tr.getMeta(key) !== undefined;
}

/* Returns the mirror of an editor, if both show the present text. */
function mirrorOf(state: EditorState): Mirror | undefined {
    const { mirror, binding } = key.getState(state)?.connection() ?? {};
    return binding && mirror?.doc === state.doc && !binding.delaying && mirror.length === binding.text.length
        ? mirror
        : undefined;
}

function requirePosition(position: number, length: number): number {
    if (!Number.isInteger(position) || position < 0 || position > length) {
        throw Object.assign(new RangeError(`position must be an integer from 0 to ${length}, was ${position}`), {
            code: "argument",
        });
    }
    return position;
}

/**
 * Returns the position in the text for one in an editor with the plugin {@link collaboration}.
 *
 * @returns undefined if the state does not have the present text: it is an earlier one, an input method delays changes, or the
 *     editor is catching up
 */
export function toTextPosition(state: EditorState, position: number): number | undefined {
    return mirrorOf(state)?.toText(requirePosition(position, state.doc.content.size));
}

/** Returns the position in an editor for one in the text, or undefined in the same cases as {@link toTextPosition}. */
export function toEditorPosition(state: EditorState, position: number): number | undefined {
    const mirror = mirrorOf(state);
    return mirror?.toEditor(requirePosition(position, mirror.length));
}

/**
 * Returns the document that an editor with a schema shows for a text, with all suggestions declined. It needs no DOM.
 *
 * @param options with `accepted`, the document is as if all were accepted. Otherwise, with `withSuggestions`, it has both the
 *     suggested and the struck content, as in an editor
 */
export function readDocument(
    text: Text,
    schema: Schema,
    options?: ContentOptions & {
        readonly withSuggestions?: boolean | undefined;
        readonly accepted?: boolean | undefined;
    },
): Node {
    const contents = collaborativeText(text).contents();
    return new Mirror(
        schema,
        options?.accepted ? acceptedOf(contents) : options?.withSuggestions ? contents : baseOf(contents),
        new Policy(options),
    ).doc;
}

/**
 * Gives a new text its first content, which cannot be undone.
 *
 * A local-first text gets it if it has no history. It appears once, however many replicas do this with equal content.
 * A `SharedString` gets it if it is empty, so call this only where the string is created, for example in `initialize`.
 *
 * @returns whether the text has changed
 */
export function setInitialContent(
    text: { collaborative(): CollaborativeText },
    doc: Node,
    options?: ContentOptions,
): boolean {
    return initializeText(text, contentsOf(new Vocabulary(doc.type.schema, new Policy(options)), doc));
}
