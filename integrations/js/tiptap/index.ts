// The binding of Tiptap to a SharedString or a local-first text.

import {
    createDocument,
    Extension,
    getSchema,
    type CommandProps,
    type Content,
    type Editor,
    type Extensions,
} from "@tiptap/core";
import type { Command, Plugin } from "prosemirror-state";
import { isHarmlessScheme, type ContentOptions } from "../internal/safe.js";
import { withoutSuggestedIds } from "../prosemirror/ids.js";
import {
    collaboration,
    redo,
    setInitialContent as setInitialDocument,
    undo,
    type CollaborationOptions,
} from "../prosemirror/index.js";
import type { CollaborativeText } from "../thalweg-local.js";
import { outlastViews, pluginsOnce } from "./mounts.js";

export {
    isRemote,
    toEditorPosition,
    toTextPosition,
    type CollaborationOptions,
    type ContentOptions,
    type Removal,
} from "../prosemirror/index.js";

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

const adapt =
    (command: Command) =>
    () =>
    ({ editor, tr, dispatch }: CommandProps) => {
        if (!dispatch) {
            return command(editor.state);
        }
        // The binding dispatches its own transaction, after which Tiptap's would no longer apply.
        tr.setMeta("preventDispatch", true);
        return command(editor.state, editor.view.dispatch);
    };

function pluginsOf(editor: Editor, options: CollaborationOptions): Plugin[] {
    const { extensions } = editor.extensionManager;
    if (extensions.some(({ name }) => name === "undoRedo")) {
        console.warn("thalweg/tiptap has its own undo: use StarterKit.configure({ undoRedo: false })");
    }
    const { schemes, suggestions } = options;
    const link = extensions.find(({ name }) => name === "link")?.options as
        | { protocols?: (string | { scheme: string })[] }
        | undefined;
    const protocols = (link?.protocols ?? [])
        .map((each) => (typeof each === "string" ? each : each.scheme))
        .filter(isHarmlessScheme);
    const ids = extensions.flatMap(({ name, options: own }) =>
        name === "uniqueID"
            ? [(own as { attributeName: string }).attributeName]
            : name === "tableOfContents"
              ? ["id", "data-toc-id"]
              : [],
    );
    outlastViews(editor);
    return [
        collaboration({ ...options, schemes: { ...schemes, link: protocols.concat(schemes?.link ?? []) } }),
        ...(suggestions && ids.length > 0 ? [withoutSuggestedIds(ids, suggestions)] : []),
    ];
}

/**
 * Makes an editor show and edit a text. It replaces the option `content`, and the extension `UndoRedo`.
 *
 * ```ts
 * const extensions = [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, session, user: { name: "Ada" } })];
 * new Editor({ element, extensions });
 * ```
 *
 * It affects these extensions:
 *
 * - `Link`: links may have its `protocols`, besides those of the option `schemes`.
 * - `TrailingNode` adds its paragraph only after an edit of this user. Opening a document or clicking into it writes nothing, unless an
 *   extension dispatches an edit of its own, for example in `onCreate`.
 * - `UniqueID` and `TableOfContents` dispatch such an edit for blocks without ids, such as those that a backend has written. While the
 *   user suggests, no extension or command can change the ids of existing blocks, so these get their ids when a writer opens the text.
 *   If lists or tables need ids too, that waits until suggested changes of their structure are decided. Until then, the entries in a
 *   reviewer's table of contents have `pos` and `dom`, but no `id`.
 *
 * Between `unmount` and `mount`, the editor keeps its undo steps and follows the text, without events for the edits of others. Only
 * `destroy` ends that.
 *
 * See also `collaboration` and `undo` of `thalweg/prosemirror`, on which it is built.
 */
export const Collaboration = Extension.create<CollaborationOptions>({
    name: "thalweg",
    priority: 1000,

    addProseMirrorPlugins() {
        return pluginsOnce(this, () => pluginsOf(this.editor, this.options));
    },

    dispatchTransaction({ transaction, next }) {
        // TrailingNode would add a paragraph for each user who only clicks into the editor.
        next(transaction.docChanged ? transaction : transaction.setMeta("skipTrailingNode", true));
    },

    addCommands: () => ({ undo: adapt(undo), redo: adapt(redo) }),

    addKeyboardShortcuts() {
        const run = (command: Command) => () => {
            command(this.editor.state, this.editor.view.dispatch);
            // Otherwise the browser would undo something.
            return true;
        };
        return { "Mod-z": run(undo), "Shift-Mod-z": run(redo), "Mod-y": run(redo) };
    },
});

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
export function setInitialContent(
    text: { collaborative(): CollaborativeText },
    content: Content,
    extensions: Extensions,
    options?: ContentOptions,
): boolean {
    // Tiptap would replace invalid JSON by nothing. Its check of HTML rejects even the tbody of a table.
    const errorOnInvalidContent = typeof content !== "string";
    return setInitialDocument(
        text,
        createDocument(content, getSchema(extensions), {}, { errorOnInvalidContent }),
        options,
    );
}
