import type { Node, Schema } from "prosemirror-model";
import { Plugin, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { type BindingOptions, type Text } from "../internal/binding.js";
import { type ContentOptions } from "../internal/safe.js";
import type { Suggestions } from "../suggestions/index.js";
import type { CollaborativeText } from "../thalweg-local.js";
export type { ContentOptions, Removal } from "../internal/safe.js";
export interface CollaborationOptions extends BindingOptions {
    /** Those of the same text. While they are `suggesting`, the user's edits become suggestions. */
    readonly suggestions?: Suggestions | undefined;
}
/**
 * Returns a plugin that makes one editor show and edit a text. It replaces the editor's document, and the plugin `history`.
 *
 * ```ts
 * const plugins = [collaboration({ text, session, user: { name: "Ada" } }), keymap({ "Mod-z": undo, "Mod-y": redo })];
 * new EditorView(element, { state: EditorState.create({ schema, plugins }) });
 * ```
 */
export declare function collaboration(options: CollaborationOptions): Plugin;
/** Undoes this user's last step. What others have written stays. */
export declare const undo: Command;
/** Redoes the step that was undone last. */
export declare const redo: Command;
/** Returns whether a transaction comes from the binding: it shows edits of others, undo, redo, or cursors. */
export declare function isRemote(tr: Transaction): boolean;
/**
 * Returns the position in the text for one in an editor with the plugin {@link collaboration}.
 *
 * @returns undefined if the state does not have the present text: it is an earlier one, or an input method delays changes
 */
export declare function toTextPosition(state: EditorState, position: number): number | undefined;
/** Returns the position in an editor for one in the text, or undefined in the same cases as {@link toTextPosition}. */
export declare function toEditorPosition(state: EditorState, position: number): number | undefined;
/**
 * Returns the document that an editor with a schema shows for a text, with all suggestions declined. It needs no DOM.
 *
 * @param options with `accepted`, the document is as if all were accepted. Otherwise, with `withSuggestions`, it has both the
 *     suggested and the struck content, as in an editor
 */
export declare function readDocument(text: Text, schema: Schema, options?: ContentOptions & {
    readonly withSuggestions?: boolean | undefined;
    readonly accepted?: boolean | undefined;
}): Node;
/**
 * Gives a new text its first content, which cannot be undone.
 *
 * A local-first text gets it if it has no history. It appears once, however many replicas do this with equal content.
 * A `SharedString` gets it if it is empty, so call this only where the string is created, for example in `initialize`.
 *
 * @returns whether the text has changed
 */
export declare function setInitialContent(text: {
    collaborative(): CollaborativeText;
}, doc: Node, options?: ContentOptions): boolean;
