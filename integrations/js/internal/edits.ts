// Positions and edits across other edits.

import type { Edit } from "../thalweg-local.js";

/** Returns how many characters of the previous text an edit passes. */
export function consumed(edit: Edit): number {
    return "retain" in edit ? edit.retain : "delete" in edit ? edit.delete : 0;
}

/** Returns a position after edits. It stays before what is inserted at it, unless `after` is set. */
export function transformPosition(position: number, edits: readonly Edit[], after: boolean): number {
    let passed = 0;
    let result = position;
    for (const edit of edits) {
        if (passed > position || (passed === position && !after)) {
            break;
        }
        result +=
            "insert" in edit ? edit.insert.length : "delete" in edit ? -Math.min(edit.delete, position - passed) : 0;
        passed += consumed(edit);
    }
    return result;
}

/** Returns by how many characters edits lengthen a text. */
export function growthOf(edits: readonly Edit[]): number {
    return edits.reduce(
        (sum, edit) => sum + ("insert" in edit ? edit.insert.length : "delete" in edit ? -edit.delete : 0),
        0,
    );
}

/** Returns whether edits change a range, or insert at one of its ends. */
export function touches(edits: readonly Edit[], from: number, to: number): boolean {
    let passed = 0;
    return edits.some((edit) => {
        const start = passed;
        passed += consumed(edit);
        return start <= to && passed >= from && (!("retain" in edit) || edit.attributes !== undefined);
    });
}

/**
 * Returns edits as they apply after other edits of the same text.
 *
 * @param wins whether their insertions come first at the same place, and their attributes replace the others'
 */
export function transformEdits(edits: readonly Edit[], others: readonly Edit[], wins: boolean): Edit[] {
    const result: Edit[] = [];
    let next = 0;
    let used = 0;
    const passInsertions = () => {
        for (let other = others[next]; other && consumed(other) === used; other = others[++next]) {
            used = 0;
            if ("insert" in other) {
                result.push({ retain: other.insert.length });
            }
        }
    };
    for (const edit of edits) {
        if ("insert" in edit) {
            if (!wins) {
                passInsertions();
            }
            result.push(edit);
        }
        for (let rest = consumed(edit); rest > 0;) {
            passInsertions();
            const other = others[next] ?? { retain: Infinity };
            const length = Math.min(rest, consumed(other) - used);
            if ("retain" in other) {
                const kept = Object.entries("retain" in edit ? (edit.attributes ?? {}) : {}).filter(
                    ([name]) => wins || !Object.hasOwn(other.attributes ?? {}, name),
                );
                result.push(
                    "delete" in edit
                        ? { delete: length }
                        : { retain: length, ...(kept.length > 0 && { attributes: Object.fromEntries(kept) }) },
                );
            }
            rest -= length;
            used += length;
        }
    }
    return result;
}
