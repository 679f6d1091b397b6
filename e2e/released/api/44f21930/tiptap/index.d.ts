import { Extension, type Content, type Extensions } from "@tiptap/core";
import { type ContentOptions } from "../internal/safe.js";
import { type CollaborationOptions } from "../prosemirror/index.js";
import type { CollaborativeText } from "../thalweg-local.js";
export { isRemote, toEditorPosition, toTextPosition, type CollaborationOptions, type ContentOptions, type Removal } from "../prosemirror/index.js";
declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalweg: {
            /** Undoes this user's last step. What others have written stays. */
            undo: () => ReturnType;
            /** Redoes the step that was undone last. */
            redo: () => ReturnType;
        };
    }
}
/**
 * Makes an editor show and edit a text. It replaces the option `content`, and the extension `UndoRedo`.
 *
 * ```ts
 * const extensions = [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, session, user: { name: "Ada" } })];
 * new Editor({ element, extensions });
 * ```
 */
export declare const Collaboration: Extension<CollaborationOptions, any>;
/**
 * Gives a new text its first content, which cannot be undone.
 *
 * A local-first text gets it if it has no history. It appears once, however many replicas do this with equal content.
 * A `SharedString` gets it if it is empty, so call this only where the string is created, for example in `initialize`.
 *
 * @param content Tiptap's JSON, or HTML, which needs a DOM
 * @param extensions those of the editor
 * @returns whether the text has changed
 * @throws if JSON has types that the extensions lack
 */
export declare function setInitialContent(text: {
    collaborative(): CollaborativeText;
}, content: Content, extensions: Extensions, options?: ContentOptions): boolean;
