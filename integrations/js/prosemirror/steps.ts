// Changes a document in small steps, so that decorations, node views and positions outside of the differences survive.

import { Slice, type Fragment, type Node } from "prosemirror-model";
import { ReplaceStep, type Transform } from "prosemirror-transform";

/* Each step copies the list of its parent's children. */
const MAX_STEPS = 100;

/** Replaces the children of the document between two positions. */
export function replaceChildren(tr: Transform, from: number, to: number, nodes: Fragment): void {
    const after = tr.doc.content.size - to;
    const present = () => tr.doc.content.cut(from, tr.doc.content.size - after);
    try {
        patch(tr, from, present(), nodes, tr.steps.length + MAX_STEPS);
    } catch {
        // The schema can forbid a state between two steps.
    }
    if (!present().eq(nodes)) {
        tr.step(new ReplaceStep(from, tr.doc.content.size - after, new Slice(nodes, 0, 0)));
    }
}

function patch(tr: Transform, start: number, old: Fragment, nodes: Fragment, limit: number): void {
    if (old.childCount !== nodes.childCount) {
        replaceDifference(tr, start, old, nodes);
        return;
    }
    let position = start;
    for (let i = 0; i < old.childCount && tr.steps.length < limit; position += nodes.child(i++).nodeSize) {
        const [before, after] = [old.child(i), nodes.child(i)];
        if (before.eq(after)) {
            continue;
        }
        const same = before.sameMarkup(after);
        if (!same && (before.isLeaf || after.isLeaf || !after.type.validContent(before.content))) {
            tr.step(new ReplaceStep(position, position + before.nodeSize, new Slice(nodes.cut(position - start, position - start + after.nodeSize), 0, 0)));
            continue;
        }
        if (!same) {
            tr.setNodeMarkup(position, after.type, after.attrs, after.marks);
        }
        if (after.isTextblock) {
            patchInline(tr, position + 1, before, after);
        } else {
            patch(tr, position + 1, before.content, after.content, limit);
        }
    }
}

function patchInline(tr: Transform, start: number, before: Node, after: Node): void {
    if (before.content.size === after.content.size && before.textContent === after.textContent) {
        after.forEach((node, offset) => before.nodesBetween(offset, offset + node.nodeSize, (old, position) => {
            const [from, to] = [start + Math.max(offset, position), start + Math.min(offset + node.nodeSize, position + old.nodeSize)];
            old.marks.filter((mark) => !mark.isInSet(node.marks)).forEach((mark) => tr.removeMark(from, to, mark));
            node.marks.filter((mark) => !mark.isInSet(old.marks)).forEach((mark) => tr.addMark(from, to, mark));
            return false;
        }));
    }
    replaceDifference(tr, start, tr.doc.nodeAt(start - 1)!.content, after.content);
}

function replaceDifference(tr: Transform, start: number, old: Fragment, nodes: Fragment): void {
    const from = old.findDiffStart(nodes);
    if (from !== null) {
        const { a, b } = old.findDiffEnd(nodes)!;
        const overlap = Math.max(0, from - Math.min(a, b));
        const slice = tr.doc.resolve(start).parent.copy(nodes).slice(from, b + overlap);
        tr.step(new ReplaceStep(start + from, start + a + overlap, slice));
    }
}
