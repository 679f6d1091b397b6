// When others delete the cell with the caret, the editor must put its selection somewhere else. The user has not chosen that place,
// so the caret is hidden, and the next input gets a new row, column or table where the deleted one was.

import type { ResolvedPos } from "prosemirror-model";
import { Selection, type EditorState, type Transaction } from "prosemirror-state";
import { ReplaceStep } from "prosemirror-transform";
import { BLOCK_END, blockMarker, continued, MARKER, NO_ATTRIBUTES, type Enclosure } from "../internal/blocks.js";
import { transformPosition } from "../internal/edits.js";
import type { Edit } from "../thalweg-local.js";
import type { Mirror } from "./mirror.js";
import type { Leaf } from "./read.js";
import { storedName } from "./schema.js";
import { colspan, isCell, rowspan, slotsOf } from "./tables.js";
import { storedLines } from "./units.js";

export interface DeletedCell {
    /** They end with the table, the row and the cell. */
    readonly containers: readonly Enclosure[];
    /** Where it was in the text. */
    readonly offset: number;
}

/** Transactions have the {@link DeletedCell} under this key, or null if the selection is the user's own again. */
export const DELETED_CELL = "thalwegDeletedCell";

/** Returns the deleted cell of the caret after a transaction. */
export function deletedCellAfter(tr: Transaction, before: DeletedCell | undefined): DeletedCell | undefined {
    const cell = tr.getMeta(DELETED_CELL) as DeletedCell | null | undefined;
    return (
        cell ??
        (cell === null || tr.docChanged || (tr.selectionSet && !tr.getMeta("appendedTransaction")) ? undefined : before)
    );
}

/** Returns the cell around a position, unless something of its block outlives edits that the mirror does not have yet. */
export function emptiedCell(mirror: Mirror, position: ResolvedPos, edits: readonly Edit[]): DeletedCell | undefined {
    let { depth } = position;
    while (depth > 0 && !isCell(position.node(depth).type)) {
        depth--;
    }
    if (depth === 0) {
        return undefined;
    }
    const at = mirror.leafAt(position.pos);
    const { block, offset } = mirror.blockOf(at);
    const deletions = edits.filter((edit) => !("insert" in edit));
    if (
        block &&
        transformPosition(offset, deletions, false) < transformPosition(offset + block.length, deletions, false)
    ) {
        return undefined;
    }
    const containers = continued(
        mirror.leaves[at.index]!.entries.slice(0, depth).map((entry, i) => ({
            ...entry,
            type: storedName(position.node(i + 1).type),
            ...(i === depth - 1 && { attrs: NO_ATTRIBUTES }),
        })),
    );
    return containers.at(-2)?.id === undefined ? undefined : { containers, offset };
}

const isInRow = ({ entries }: Leaf, { containers }: DeletedCell) =>
    entries[containers.length - 2]?.id === containers.at(-2)!.id;
const isInColumn = ({ entries }: Leaf, { containers }: DeletedCell) =>
    entries[containers.length - 1]?.id === containers.at(-1)!.id;
const isIn = (leaf: Leaf, cell: DeletedCell) => isInRow(leaf, cell) && isInColumn(leaf, cell);

/* Returns the end of the cell that is shown in the same row and column. It can be an empty, a restored or a merged one. */
function endOfSuccessor(mirror: Mirror, cell: DeletedCell): number | undefined {
    const depth = cell.containers.length - 1;
    const lines = storedLines(mirror, mirror.aroundText(cell.offset, 0));
    const inRow = lines.find(({ stored }) => isInRow(stored!.leaf, cell));
    const table = inRow?.path[depth - 2];
    const inColumn =
        table && lines.find(({ stored, path }) => path[depth - 2] === table && isInColumn(stored!.leaf, cell));
    if (!inColumn) {
        return undefined;
    }
    const slots = slotsOf(table.node, table.position);
    const { x } = slots.get(inColumn.path[depth]!.position)!;
    const { y } = slots.get(inRow.path[depth]!.position)!;
    const found = lines
        .flatMap(({ path }) => path[depth] ?? [])
        .find(({ node, position }) => {
            const slot = slots.get(position);
            return slot && slot.x <= x && x < slot.x + colspan(node) && slot.y <= y && y < slot.y + rowspan(node);
        });
    return found && found.position + found.node.nodeSize - 1;
}

/** Keeps the selection in a cell after edits that the mirror and a transaction have, or notes there that the cell is gone. */
export function followCell(mirror: Mirror, tr: Transaction, before: DeletedCell, edits: readonly Edit[]): void {
    const offset = transformPosition(before.offset, edits, false);
    // A first row stays below the blocks that are inserted above its table.
    const isFirst =
        offset === 0 || mirror.blockAt(offset - 1).block?.containers[before.containers.length - 2]?.type !== "tableRow";
    const cell = { ...before, offset: transformPosition(before.offset, edits, isFirst) };
    if (isIn(mirror.leaves[mirror.leafAt(tr.selection.from).index]!, cell)) {
        tr.setMeta(DELETED_CELL, null);
    } else {
        const end = endOfSuccessor(mirror, cell);
        tr.setSelection(
            end === undefined ? Selection.near(tr.selection.$from) : Selection.near(tr.doc.resolve(end), -1),
        );
        tr.setMeta(DELETED_CELL, end === undefined ? cell : null);
    }
}

/**
 * Adds an empty cell with the caret in place of a deleted one, to a transaction that has the mirror's document. It is written
 * like any new row or column, with a new id, so that undoing the deletion does not mix the two.
 */
export function replaceCell(mirror: Mirror, tr: Transaction, cell: DeletedCell): Transaction {
    const { block, offset } = mirror.blockAt(cell.offset);
    const { start, leaves } = mirror.preview(
        mirror.aroundText(cell.offset, 0),
        offset < cell.offset ? offset + (block?.length ?? 0) : offset,
        [
            { insert: MARKER, attributes: blockMarker("paragraph", NO_ATTRIBUTES, cell.containers) },
            { insert: BLOCK_END },
        ],
        tr,
    );
    let { position } = start;
    for (const leaf of leaves) {
        if (isIn(leaf, cell)) {
            return tr.setSelection(Selection.near(tr.doc.resolve(position + leaf.lead)));
        }
        position += leaf.extent;
    }
    return tr;
}

/** Returns a transaction that moves what a command has inserted at the hidden caret, such as a mention, into a new cell. */
export function redirected(
    mirror: Mirror,
    transactions: readonly Transaction[],
    before: EditorState,
    after: EditorState,
    cell: DeletedCell,
): Transaction | undefined {
    const [step, ...others] = transactions.flatMap(({ steps }) => steps);
    const { from, to } = before.selection;
    return step instanceof ReplaceStep &&
        others.length === 0 &&
        step.from === from &&
        step.to === to &&
        step.slice.content.firstChild?.isInline
        ? replaceCell(mirror, after.tr.step(step.invert(before.doc)), cell).replaceSelection(step.slice)
        : undefined;
}

/** Returns whether a key inserts at the caret, or leads from there to another cell. */
export const actsAtCaret = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
    key === "Enter" || (!ctrlKey && !metaKey && !altKey && /^(?:Tab|.)$/u.test(key));

export const movesCaret = ({ key }: KeyboardEvent): boolean => /^(?:Arrow|Home$|End$)/.test(key);
