// Deleting the first row of a merged cell suggests moving that cell: it is struck, and a copy is inserted in the next row. A writer who
// deletes the struck cell completes the move, because declining would otherwise remove the only copy.
//
// Until a writer decides, a merged cell in the first column appears in a row of its own instead.

import type { Span } from "../internal/blocks.js";
import { consumed } from "../internal/edits.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { cellsOf, isBlockMarker } from "./crossings.js";
import { joined } from "./decisions.js";
import { markOfKind } from "./inherited.js";
import { INSERTION, marksOf, withChanges } from "./tags.js";

const keyOf = (suggestion: string | undefined, column: string | undefined) => `${suggestion} ${column}`;

/* Returns the suggestions and columns of the struck cells with several rows that a marker is in. */
function struckCellsOf({ attributes }: Span): string[] {
    const cells = cellsOf(attributes).filter(({ cell }) => Number(cell.attrs?.rowspan) > 1);
    return marksOf(attributes)
        .filter(({ kind }) => kind === "deletion")
        .flatMap(({ tag }) => cells.map(({ cell }) => keyOf(tag.id, cell.id)));
}

/* Returns each edit of a kind once for each span that it inserts or passes. */
function bySpans(
    text: CollaborativeText,
    edits: readonly Edit[],
    isWanted: (edit: Edit) => boolean,
): { edit: Edit; span: Span }[] {
    let position = 0;
    return edits.flatMap((edit) => {
        const from = position;
        position += consumed(edit);
        const spans = !isWanted(edit) ? [] : "insert" in edit ? [edit] : (text.contents(from, position) as Span[]);
        return spans.map((span) => ({ edit, span }));
    });
}

/** Returns direct edits that also replace the suggested copies of the merged cells that they delete by ordinary ones. */
export function completingMoves(text: CollaborativeText, edits: readonly Edit[]): readonly Edit[] {
    const deleted = new Set(
        bySpans(text, edits, (edit) => "delete" in edit).flatMap(({ span }) => struckCellsOf(span)),
    );
    if (deleted.size === 0) {
        return edits;
    }
    const all = bySpans(
        text,
        [...edits, { retain: edits.reduce((rest, edit) => rest - consumed(edit), text.length) }],
        () => true,
    );
    all.forEach(({ edit, span }) => "delete" in edit || struckCellsOf(span).forEach((key) => deleted.delete(key)));
    let columns: (string | undefined)[] = [];
    return joined(
        all.flatMap(({ edit, span }): Edit[] => {
            const { insert, attributes = {} } = span;
            if ("delete" in edit) {
                return [{ delete: insert.length }];
            }
            columns = isBlockMarker(span) ? cellsOf(attributes).map(({ cell }) => cell.id) : columns;
            if (!columns.some((column) => deleted.has(keyOf(markOfKind(attributes, "insertion")?.tag.id, column)))) {
                return ["insert" in edit ? edit : { ...edit, retain: insert.length }];
            }
            // Unlike characters that only lose their tag, new ones outlive a concurrent decision.
            const copy = { insert, attributes: withChanges(attributes, { ...edit.attributes, [INSERTION]: null }) };
            return "insert" in edit ? [copy] : [copy, { delete: insert.length }];
        }),
    );
}
