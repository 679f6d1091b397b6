// Finds the suggested rows and columns that new cells are in.

import { containersOf, type Enclosure, type Span } from "../internal/blocks.js";
import { combined } from "../internal/parts.js";
import type { Attributes, CollaborativeText, Edit } from "../thalweg-local.js";
import { changesOf } from "../prosemirror/spans.js";
import { existenceTags, markOfKind } from "./inherited.js";
import type { Mark } from "./tags.js";

/* How many characters are read at first in search of the ends of a table. */
const WINDOW = 256;

export const isBlockMarker = (span: Span | undefined): boolean => typeof span?.attributes?.$block === "string";

/** Returns the cells around the block of a marker, outermost first. */
export function cellsOf(marker: Attributes | undefined): { row: Enclosure; cell: Enclosure }[] {
    const containers = containersOf(combined(marker ?? {}));
    return containers.flatMap((row, i) =>
        row.type === "tableRow" && containers[i + 1] ? [{ row, cell: containers[i + 1]! }] : [],
    );
}

/* Returns the markers of a range and of the tables that it touches. */
function markersAround(text: CollaborativeText, from: number, to: number): Attributes[] {
    const markers = (start: number, end: number) =>
        (text.contents(start, end) as Span[]).filter(isBlockMarker).map(({ attributes }) => attributes!);
    const isOutside = (marker: Attributes) => cellsOf(marker).length === 0;
    for (let size = WINDOW; ; size *= 2) {
        const start = Math.max(0, from - size);
        const end = Math.min(text.length, to + size);
        const before = markers(start, from);
        const after = markers(to, end);
        const first = before.findLastIndex(isOutside);
        const last = after.findIndex(isOutside);
        if ((first >= 0 || start === 0) && (last >= 0 || end === text.length)) {
            return [...before.slice(first + 1), ...markers(from, to), ...(last < 0 ? after : after.slice(0, last))];
        }
    }
}

/** Returns whether all blocks of the cell around a marker are inserted, or struck, by a suggestion. */
export function isInSuggestedCell(
    text: CollaborativeText,
    position: number,
    marker: Attributes,
    kind: Mark["kind"],
): boolean {
    const has = (each: Attributes) => markOfKind(each, kind) !== undefined;
    const keyOf = (each: Attributes) => JSON.stringify(cellsOf(each).map(({ row, cell }) => [row.id, cell.id]));
    return (
        has(marker) &&
        cellsOf(marker).length > 0 &&
        markersAround(text, position, position).every((each) => has(each) || keyOf(each) !== keyOf(marker))
    );
}

export interface Crossing {
    /** What all stored blocks of the row, or all of the column, have: `$insertion` and the keys of deletions. */
    readonly tags: Attributes;
    /** Whether the cell has no stored block yet. */
    readonly isNew: boolean;
}

/** Returns the inserted markers that are in a suggested or struck row or column. */
export function crossingsOf(text: CollaborativeText, edits: readonly Edit[]): Map<Edit, Crossing> {
    const inserted = edits.filter(
        (edit): edit is Span => "insert" in edit && isBlockMarker(edit) && cellsOf(edit.attributes).length > 0,
    );
    const crossings = new Map<Edit, Crossing>();
    if (inserted.length === 0) {
        return crossings;
    }
    const { at, length } = changesOf(edits, 1)[0]!;
    const keysOf = (marker: Attributes | undefined) =>
        cellsOf(marker)
            .filter(({ row, cell }) => row.id !== undefined && cell.id !== undefined)
            .map(({ row, cell }) => [`column ${cell.id}`, `row ${row.id}`, JSON.stringify([row.id, cell.id])] as const);
    const common = new Map<string, Attributes>();
    for (const marker of markersAround(text, at, at + length)) {
        const tags = existenceTags(marker);
        for (const key of keysOf(marker).flat()) {
            common.set(
                key,
                Object.fromEntries(Object.entries(common.get(key) ?? tags).filter(([name]) => name in tags)),
            );
        }
    }
    for (const edit of inserted) {
        const keys = keysOf(edit.attributes);
        const tags = Object.assign(
            {},
            ...keys.flatMap(([column, row]) => [common.get(column), common.get(row)]),
        ) as Attributes;
        if (Object.keys(tags).length > 0) {
            crossings.set(edit, { tags, isNew: !common.has(keys.at(-1)![2]) });
        }
    }
    return crossings;
}
