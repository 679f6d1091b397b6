import type { EditorView } from "prosemirror-view";
import { announce, editorAdapters, type EditorAdapter } from "../internal/adapters.js";
import { toEditorPosition, toTextPosition } from "./index.js";

/** Makes an editor known to `thalweg-threads` until the returned function is called. The plugin must announce its updates. */
export function registerAdapter(view: EditorView, own: Pick<EditorAdapter, "text" | "ids">): () => void {
    const adapter: EditorAdapter = {
        ...own,
        selection() {
            const { state } = view;
            const [from, to] = state.selection.empty ? [] : [state.selection.from, state.selection.to].map((each) => toTextPosition(state, each));
            return from === undefined || to === undefined ? undefined : { from, to };
        },
        domRange(words) {
            const [from, to] = [words.from, words.to].map((each) => toEditorPosition(view.state, each));
            if (from === undefined || to === undefined) {
                return undefined;
            }
            const [start, end, range] = [view.domAtPos(from, 1), view.domAtPos(to, -1), view.dom.ownerDocument.createRange()];
            range.setStart(start.node, start.offset);
            range.setEnd(end.node, end.offset);
            return range;
        },
        focus: () => (view.editable ? view.focus() : view.dom.focus({ preventScroll: true })),
    };
    const adapters = editorAdapters.get(view.dom) ?? new Set();
    editorAdapters.set(view.dom, adapters.add(adapter));
    announce(view.dom);
    return () => void adapters.delete(adapter);
}
