// Joins the keys among the changes of a batch, so that an editor has fewer steps to apply.

import type { Edit } from "../thalweg-local.js";
import { BLOCK_END, MARKER } from "./blocks.js";
import { consumed } from "./edits.js";
import { sameJson } from "./json.js";

/* Returns the position and the edit of a change that has only one. */
function onlyEdit(edits: readonly Edit[]): [number, Edit?] {
    const [first, second] = edits;
    return edits.length === 2 && "retain" in first! && !first.attributes
        ? [first.retain, second!]
        : edits.length === 1
          ? [0, first!]
          : [0];
}

/** Returns one change for an insertion within a line, and for a change that continues it or deletes a part of its end. */
export function joinTyping(earlier: readonly Edit[], later: readonly Edit[]): Edit[] | undefined {
    const [start, typed] = onlyEdit(earlier);
    const [position, next] = onlyEdit(later);
    if (!typed || !next || !("insert" in typed) || "retain" in next) {
        return undefined;
    }
    const added = "insert" in next ? next.insert : "";
    const continues =
        position > start &&
        position + consumed(next) === start + typed.insert.length &&
        (!("insert" in next) || sameJson(typed.attributes, next.attributes)) &&
        ![typed.insert, added].some((text) => text.includes(BLOCK_END) || text.includes(MARKER));
    return continues
        ? [...earlier.slice(0, -1), { ...typed, insert: typed.insert.slice(0, position - start) + added }]
        : undefined;
}
