/** Connects CodeMirror 6 to a `SharedString` or a local-first text. Positions in the editor are those of the text. */
import { type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { type BindingOptions } from "../internal/binding.js";
import type { CollaborativeText } from "../thalweg-local.js";
export type { BindingOptions as CollaborationOptions, Text } from "../internal/binding.js";
export type { User } from "../internal/cursors.js";
export type { Removal } from "../internal/safe.js";
/**
 * Returns the extension that makes an editor show and edit a text, with the cursors of other users and with undo of this
 * user's edits.
 *
 * If the editor's `doc` differs from the text, the text replaces it in a microtask after the editor was created.
 */
export declare function collaboration(options: BindingOptions): Extension;
/** Undoes the latest edits of this user, and returns whether there were any. It is a command of CodeMirror. */
export declare function undo(view: EditorView): boolean;
/** Redoes what {@link undo} has undone last, and returns whether the text has changed. */
export declare function redo(view: EditorView): boolean;
export declare function canUndo(view: EditorView): boolean;
export declare function canRedo(view: EditorView): boolean;
/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @returns whether the text has changed
 */
export declare function setInitialContent(text: {
    collaborative(): CollaborativeText;
}, content: string): boolean;
