// A drop deletes the dragged content as it is then, but inserts it as it was when the drag began. Others can edit it meanwhile.

import type { Slice } from "prosemirror-model";
import { NodeSelection, type EditorState, type Selection, type Transaction } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";

/** A drag during which the document has changed. */
export interface Drag {
    /** The slice of `EditorView.dragging`, which identifies the drag. */
    readonly slice: Slice;
    /** What the source had when the drag began. */
    readonly original: Slice;
    /** Whether the source is a node, which need not be selected. Otherwise it is the selection. */
    readonly isNode: boolean;
    /** Where that node is, unless it has been deleted. */
    readonly node: NodeSelection | undefined;
}

/** Returns what the user drags, if that is not simply the selection. */
export const draggedNode = (view: EditorView): Selection | undefined =>
    (view.dragging as { node?: Selection } | null)?.node;

export function dragCopies(view: EditorView, event: DragEvent): boolean {
    let copies: boolean | undefined;
    view.someProp("dragCopies", (test) => void (copies ||= test(event)));
    return copies ?? (/Mac|iP/.test(navigator.platform) ? event.altKey : event.ctrlKey);
}

/** Returns the present drag after a change of the document. ProseMirror itself loses a dragged node whose content changes. */
export function followDrag(
    last: Drag | undefined,
    view: EditorView | undefined,
    tr: Transaction,
    before: EditorState,
): Drag | undefined {
    const slice = view?.dragging?.slice;
    if (!slice) {
        return undefined;
    }
    const source = draggedNode(view) ?? before.selection;
    const isNode = source instanceof NodeSelection;
    const drag =
        last?.slice === slice ? last : { slice, original: source.content(), isNode, node: isNode ? source : undefined };
    const start = drag.node && tr.mapping.mapResult(drag.node.from);
    // Changing the type or the attributes of a node replaces its start.
    const remains =
        start &&
        tr.mapping.map(drag.node!.to, -1) > start.pos &&
        tr.doc.nodeAt(start.pos)?.isBlock === drag.node!.node.isBlock;
    return { ...drag, node: remains ? NodeSelection.create(tr.doc, start.pos) : undefined };
}

/**
 * Lets a drop move what its source has now. A drop that copies keeps the content from the start of the drag.
 *
 * @returns whether it has cancelled the drop, because nothing is left
 */
export function prepareDrop(drag: Drag | undefined, view: EditorView, event: DragEvent): boolean {
    const { dragging } = view;
    // A program can let the user drag something else than the selection.
    if (
        !drag ||
        drag.slice !== dragging?.slice ||
        drag.original.size === 0 ||
        dragCopies(view, event) ||
        (!dragging.move && !drag.slice.eq(drag.original))
    ) {
        return false;
    }
    const source = drag.isNode ? drag.node : view.state.selection;
    if (!source || source.empty) {
        event.preventDefault();
        view.dragging = null;
        return true;
    }
    let slice = source.content();
    if (slice.eq(drag.original)) {
        slice = drag.slice;
    } else {
        view.someProp("transformCopied", (transform) => void (slice = transform(slice, view)));
    }
    view.dragging = { ...dragging, slice, ...(drag.isNode && { node: source }) };
    return false;
}
