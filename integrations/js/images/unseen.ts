// An editor that nobody sees, in which the images of a destroyed one keep their places until they are uploaded.

import { EditorState, type Plugin, type Transaction } from "prosemirror-state";
import { EditorView } from "prosemirror-view";
import { key } from "../prosemirror/connection.js";
import { collaboration, type CollaborationOptions } from "../prosemirror/index.js";

/**
 * Continues with the text of an editor, unless that was not bound to one.
 *
 * @param last the last state of that editor
 * @param seed adds the images, whose positions are those of that state
 * @param isDone ends the editor
 */
export function continueUnseen(
    last: EditorState,
    plugin: Plugin,
    seed: (tr: Transaction) => Transaction,
    isDone: (state: EditorState) => boolean,
): void {
    const options = key.get(last)?.spec["thalwegOptions"] as CollaborationOptions | undefined;
    if (!options) {
        return;
    }
    const state = EditorState.create({
        doc: last.doc,
        plugins: [collaboration({ ...options, user: undefined }), plugin],
    });
    // The application's nodes may need its editor, and would load their images.
    const nodeViews = Object.fromEntries(
        Object.keys(last.schema.nodes)
            .filter((name) => name !== "text")
            .map((name) => [name, () => ({ dom: document.createElement("span") })]),
    );
    const view: EditorView = new EditorView(null, {
        state: state.apply(seed(state.tr)),
        nodeViews,
        dispatchTransaction(tr) {
            view.updateState(view.state.apply(tr));
            if (isDone(view.state)) {
                queueMicrotask(() => view.destroy());
            }
        },
    });
}
