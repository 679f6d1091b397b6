/** Connects Quill 2 to a `SharedString` or a local-first text. It stores rich text as `thalweg/tiptap` does. */
import type Quill from "quill";
import type { Op } from "quill";
import { type BindingOptions } from "../internal/binding.js";
import { type ContentOptions } from "../internal/safe.js";
import type { CollaborativeText } from "../thalweg-local.js";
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
/**
 * Makes an editor show and edit a text, with the cursors of other users and with undo of this user's edits. The text
 * replaces the editor's contents. Changes of others have the source `api`.
 */
export declare function collaboration(quill: Quill, options: BindingOptions): Collaboration;
/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @param content a delta of insertions, as `quill.getContents()` and `quill.clipboard.convert({ html })` return it
 * @returns whether the text has changed
 */
export declare function setInitialContent(text: {
    collaborative(): CollaborativeText;
}, content: readonly Op[] | {
    readonly ops: readonly Op[];
}, options?: ContentOptions): boolean;
