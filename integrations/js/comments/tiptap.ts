// Shows the threads of a text in Tiptap, and adds one to the selection.

import { Extension } from "@tiptap/core";
import { pluginsOnce } from "../tiptap/mounts.js";
import { addComment, commentHighlights, selectThread, type AddOptions, type HighlightOptions } from "./prosemirror.js";

export { threadsAt, type AddOptions, type HighlightOptions } from "./prosemirror.js";

declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalwegComments: {
            /** Adds a thread to the selection, also in a read-only editor. It applies if words are selected and the user may comment. */
            addComment: (body: string, options?: AddOptions) => ReturnType;
            /** Selects the words of a thread and scrolls to them. It does not apply if they are gone. For an internal thread it only scrolls. */
            selectThread: (threadId: string) => ReturnType;
        };
    }
}

/**
 * Highlights the words of open threads. The editor also needs the extension `Collaboration`.
 *
 * ```ts
 * const comments = new Comments({ container, text, user });
 * const extensions = [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, container }), CommentHighlights.configure({ comments })];
 * ```
 */
export const CommentHighlights = Extension.create<HighlightOptions>({
    name: "thalwegComments",

    addProseMirrorPlugins() {
        return pluginsOnce(this, () => [commentHighlights(this.options)]);
    },

    addCommands: () => ({
        addComment:
            (body, options) =>
            ({ state, dispatch }) =>
                addComment(body, options)(state, dispatch),
        selectThread:
            (threadId) =>
            ({ state, dispatch, view }) =>
                selectThread(threadId)(state, dispatch, view),
    }),
});
