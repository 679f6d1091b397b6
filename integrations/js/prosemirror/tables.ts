// Tables. A stored cell names its column, so rows and columns that were added concurrently fit together.

import { Fragment, type Attrs, type Node, type NodeType } from "prosemirror-model";
import type { Enclosure } from "../internal/blocks.js";
import type { Attributes } from "../thalweg-local.js";
import type { Vocabulary } from "./schema.js";

/* A few stored cells could otherwise demand the square of their number in empty ones. */
const MAX_SLOTS = 100_000;

/** A container that is being read. */
export interface Draft {
    readonly type: NodeType;
    attrs: Attrs;
    entry?: Enclosure | undefined;
    children: (Draft | Node)[];
}

interface Column {
    id?: string;
}

export function isCell(type: NodeType): boolean {
    return type.spec.tableRole === "cell" || type.spec.tableRole === "header_cell";
}

export const colspan = ({ attrs }: { readonly attrs: Attrs }): number => (attrs.colspan as number | undefined) ?? 1;
export const rowspan = ({ attrs }: { readonly attrs: Attrs }): number => (attrs.rowspan as number | undefined) ?? 1;
const drafts = (parent: Draft) => parent.children.filter((child): child is Draft => !("nodeSize" in child));

const idOf = (cell: Draft, index: number) => cell.entry?.id ?? String(index);

/* Cells keep their stored order, so a column that a row has out of order appears twice. */
function mergeColumns(rows: readonly Draft[], columnOf: Map<Draft, Column>): Column[] | undefined {
    const columns: Column[] = [];
    // Concurrent edits can leave rows that have no column in common.
    const longest = rows.map(drafts).reduce((most, cells) => (cells.length > most.length ? cells : most), []);
    const ranks = new Map<string | undefined, number>(longest.map((cell, i) => [idOf(cell, i), i]));
    for (const row of rows) {
        let previous = -1;
        let next = 0;
        for (const [i, cell] of drafts(row).entries()) {
            const id = idOf(cell, i);
            let index = previous + 1;
            while (index < columns.length && columns[index]!.id !== id) {
                index++;
            }
            if (index === columns.length) {
                index = Math.min(next, columns.length);
                while ((ranks.get(columns[index]?.id) ?? Infinity) < (ranks.get(id) ?? -1)) {
                    index++;
                }
                if (index === columns.length || columns[index]!.id !== undefined) {
                    columns.splice(index, 0, ...Array.from({ length: colspan(cell) }, () => ({})));
                }
                columns[index]!.id = id;
            }
            if (columns.length * rows.length > MAX_SLOTS) {
                return undefined;
            }
            columnOf.set(cell, columns[index]!);
            previous = index;
            next = index + colspan(cell);
        }
    }
    return columns;
}

/** Makes a table rectangular: clips cells that would overlap, and adds empty ones. */
export function completeTable(table: Draft, vocabulary: Vocabulary): void {
    const rows = drafts(table);
    const columnOf = new Map<Draft, Column>();
    const columns = mergeColumns(rows, columnOf);
    if (!columns) {
        return;
    }
    const indexes = new Map(columns.map((column, index) => [column, index]));
    const grid = rows.map((row) => {
        const slots = Array.from<Draft | "covered" | undefined>({ length: columns.length });
        drafts(row).forEach((cell) => (slots[indexes.get(columnOf.get(cell)!)!] = cell));
        return slots;
    });
    const isFree = (y: number, x: number, width: number) =>
        y < rows.length && x + width <= columns.length && grid[y]!.slice(x, x + width).every((slot) => !slot);
    rows.forEach((row, y) => {
        const role = drafts(row).every(({ type }) => type.spec.tableRole === "header_cell") ? "header_cell" : "cell";
        const empty = [...vocabulary.childrenOf(row.type)].find((type) => type.spec.tableRole === role);
        row.children = [];
        for (let x = 0; x < columns.length; x++) {
            const cell = grid[y]![x] ?? (empty && emptyCell(empty, vocabulary));
            if (!cell || cell === "covered") {
                continue;
            }
            let width = 1;
            let height = 1;
            for (; width < colspan(cell) && isFree(y, x + width, 1); width++) {
                grid[y]![x + width] = "covered";
            }
            for (; height < rowspan(cell) && isFree(y + height, x, width); height++) {
                grid[y + height]!.fill("covered", x, x + width);
            }
            const colwidth = cell.attrs.colwidth as number[] | null | undefined;
            const { id } = columns[x]!;
            cell.attrs = {
                ...cell.attrs,
                colspan: width,
                rowspan: height,
                colwidth: colwidth?.length === width ? colwidth : null,
            };
            cell.entry = { type: "", ...cell.entry, ...(id !== undefined && { id }) };
            row.children.push(cell);
        }
    });
}

function emptyCell(type: NodeType, vocabulary: Vocabulary): Draft {
    return {
        type,
        attrs: vocabulary.readAttrs(type) ?? {},
        children: [...(type.contentMatch.fillBefore(Fragment.empty, true)?.content ?? [])],
    };
}

/** Returns the last cell of a table that spans rows and has the ids of a stored attribute `$merged`. */
export function mergedCell(table: Draft, { row, column }: Attributes): Draft | undefined {
    return typeof row !== "string" || typeof column !== "string"
        ? undefined
        : drafts(table)
              .filter(({ entry }) => entry?.id === row)
              .flatMap(drafts)
              .findLast((cell) => cell.entry?.id === column && rowspan(cell) > 1);
}

/** Returns the indexes of the first column and row of each cell of a table, by the cell's position. */
export function slotsOf(table: Node, position: number): Map<number, { x: number; y: number }> {
    const indexes = new Map<number, { x: number; y: number }>();
    const coveredUntil: number[] = [];
    table.forEach((row, rowOffset, y) => {
        let x = 0;
        row.forEach((cell, cellOffset) => {
            while ((coveredUntil[x] ?? 0) > y) {
                x++;
            }
            indexes.set(position + rowOffset + cellOffset + 2, { x, y });
            for (const end = x + colspan(cell); x < end; x++) {
                coveredUntil[x] = y + rowspan(cell);
            }
        });
    });
    return indexes;
}
