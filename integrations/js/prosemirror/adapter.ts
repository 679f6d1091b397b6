import { Selection } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { announce, editorAdapters, type EditorAdapter } from "../internal/adapters.js";
import { toEditorPosition, toTextPosition } from "./index.js";

/* Returns the position of the first outermost block whose box passes a test, which all later ones pass, too. */
function firstBlock(view: EditorView, test: (box: DOMRect) => boolean): number {
    const starts = [0];
    view.state.doc.forEach((node, position) => starts.push(position + node.nodeSize));
    let low = 0;
    let high = starts.length - 1;
    while (low < high) {
        const middle = (low + high) >>> 1;
        // A hidden block has no box, so the next one answers for it.
        let box: DOMRect | undefined;
        for (let i = middle; i < high && !box?.height; i++) {
            box = (view.nodeDOM(starts[i]!) as Element | null)?.getBoundingClientRect();
        }
        [low, high] = !box?.height || test(box) ? [low, middle] : [middle + 1, high];
    }
    return starts[low]!;
}

/** Makes an editor known to `thalweg-threads` until the returned function is called. The plugin must announce its updates. */
export function registerAdapter(
    view: EditorView,
    own: Pick<EditorAdapter, "source" | "text" | "ids" | "hideInternal">,
): () => void {
    const inText = (...ends: number[]) => {
        const [from, to] = ends.map((each) => toTextPosition(view.state, each));
        return from === undefined || to === undefined ? undefined : { from, to };
    };
    const adapter: EditorAdapter = {
        ...own,
        selection: () => inText(view.state.selection.from, view.state.selection.to),
        between: (top, bottom) =>
            inText(
                firstBlock(view, (box) => box.bottom >= top),
                firstBlock(view, (box) => box.top > bottom),
            ),
        domRange(words) {
            const [from, to] = [words.from, words.to].map((each) => toEditorPosition(view.state, each));
            if (from === undefined || to === undefined) {
                return undefined;
            }
            const range = view.dom.ownerDocument.createRange();
            const picture = to === from + 1 && view.state.doc.nodeAt(from)?.isBlock && view.nodeDOM(from);
            if (picture) {
                range.selectNode(picture);
                return range;
            }
            const start = view.domAtPos(from, 1);
            const end = view.domAtPos(to, -1);
            range.setStart(start.node, start.offset);
            range.setEnd(end.node, end.offset);
            return range;
        },
        focus(words) {
            const { state } = view;
            const end = words && toEditorPosition(state, words.to);
            if (end !== undefined) {
                view.dispatch(state.tr.setSelection(Selection.near(state.doc.resolve(end), -1)));
            }
            if (!view.editable) {
                view.dom.focus({ preventScroll: true });
            }
            view.focus();
        },
    };
    const adapters = editorAdapters.get(view.dom) ?? new Set();
    editorAdapters.set(view.dom, adapters.add(adapter));
    announce(view.dom);
    return () => void adapters.delete(adapter);
}
