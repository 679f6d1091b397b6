// Undo removes only what this user has inserted. Of a row or a column, that is the delimiters of its cells, without which
// words that lack the attribute $cell would run together in the previous cell. So such cells are inserted again after the undo.
// So is the marker of a line directly below a table, which would otherwise join the last cell.

import type { Binding } from "../internal/binding.js";
import { BLOCK_END, containersOf, MARKER, type Enclosure, type Span } from "../internal/blocks.js";
import { consumed, transformEdits, transformPosition } from "../internal/edits.js";
import { combined } from "../internal/parts.js";
import { withoutTags } from "../suggestions/tags.js";
import type { Edit } from "../thalweg-local.js";
import type { Mirror } from "./mirror.js";

/** What remains of a block in a cell when its marker has been removed. */
interface Remainder {
    readonly cell: string;
    readonly marker: Span;
    readonly from: number;
    readonly to: number;
    readonly hasLostEnd: boolean;
}

/** The delimiters that were inserted after an undo, or with `again` after a redo. */
interface Replacement {
    readonly cell: string;
    readonly again: boolean;
    /** Deletes them from the present text. */
    removal: readonly Edit[];
}

/* Returns a key for the innermost cell, or an empty string outside of tables. */
function cellOf(containers: readonly Enclosure[] = []): string {
    const row = containers.findLastIndex(({ type }) => type === "tableRow");
    return row < 0 ? "" : JSON.stringify([containers[row]!.id, containers[row + 1]?.id]);
}

export class KeptCells {
    /* The cells in which others have written. Elsewhere, words that outlive their marker were there before the undone step. */
    readonly #written = new Set<string>();
    #replacements: Replacement[] = [];
    /* What the running undo or redo has done. */
    #reverting: { readonly remainders: Remainder[]; readonly inserted: Set<string> } | undefined;

    constructor(
        private readonly binding: Binding,
        private readonly mirror: () => Mirror,
    ) {}

    /** Follows any change of the text. */
    follow(edits: readonly Edit[]): void {
        this.#replacements.forEach((each) => (each.removal = transformEdits(each.removal, edits, false)));
    }

    /** Looks at a change that the user has not typed, before the mirror has it. */
    receive(edits: readonly Edit[]): void {
        let position = 0;
        for (const edit of edits) {
            if ("insert" in edit && this.#reverting) {
                this.#reverting.inserted.add(cellOf(containersOf(combined(edit.attributes ?? {}))));
            } else if ("insert" in edit && !this.binding.correcting) {
                this.#written.add(this.#cellAt(position));
            } else if ("delete" in edit) {
                this.#reverting?.remainders.push(...this.#remainder(edits, position, position + edit.delete));
            }
            position += consumed(edit);
        }
    }

    #cellAt(position: number): string {
        return cellOf(this.mirror().blockAt(position).block?.containers);
    }

    /* Clients of earlier releases show a block without a marker in the cell of the last marker. */
    #markedCellAt(position: number): string {
        let { block, offset } = this.mirror().blockAt(position);
        while (offset > 0 && !block?.marker) {
            ({ block, offset } = this.mirror().blockAt(offset - 1));
        }
        return block?.marker ? cellOf(block.containers) : "";
    }

    /* Only the last block that begins in a deleted range can reach beyond it. */
    #remainder(edits: readonly Edit[], start: number, end: number): Remainder[] {
        const { block, offset } = this.mirror().blockAt(end - 1);
        const cell = cellOf(block?.containers);
        if (
            !block?.marker ||
            offset < start ||
            !(cell === "" ? start > 0 && this.#cellAt(start - 1) !== "" : this.#written.has(cell))
        ) {
            return [];
        }
        const last = offset + block.length - (block.closed ? 1 : 0);
        const from = transformPosition(end, edits, true);
        const to = transformPosition(last, edits, false);
        const hasLostEnd =
            block.closed && transformPosition(last + 1, edits, false) === transformPosition(last, edits, true);
        return from < to && (cell !== "" || (block.closed && !hasLostEnd))
            ? [{ cell, marker: { insert: MARKER, attributes: withoutTags(block.marker) }, from, to, hasLostEnd }]
            : [];
    }

    /** Undoes a step, or with `again` redoes one. Returns whether that had an effect. */
    revert(again: boolean): boolean {
        const { binding } = this;
        const { remainders, inserted } = (this.#reverting = {
            remainders: [] as Remainder[],
            inserted: new Set<string>(),
        });
        let changed: boolean;
        try {
            changed = again ? binding.redo() : binding.undo();
        } finally {
            this.#reverting = undefined;
        }
        const obsolete = this.#replacements.filter((each) => each.again !== again && inserted.has(each.cell));
        inserted.forEach((cell) => obsolete.some((each) => each.cell === cell) || this.#written.delete(cell));
        for (const { cell, marker, from, to, hasLostEnd } of remainders
            .filter((each) => this.#markedCellAt(each.from) !== each.cell)
            .toReversed()) {
            const edits: Edit[] = [
                { retain: from },
                marker,
                { retain: to - from },
                ...(hasLostEnd ? [{ insert: BLOCK_END }] : []),
            ];
            binding.amend(edits);
            if (cell !== "") {
                this.#replacements.push({
                    cell,
                    again,
                    removal: edits.map((edit) => ("insert" in edit ? { delete: 1 } : edit)),
                });
            }
        }
        // The step has brought the original delimiters back.
        obsolete.forEach(({ removal }) => binding.amend(removal));
        this.#replacements = this.#replacements.filter((each) => !obsolete.includes(each));
        return changed;
    }

    /** Forgets what only a redo would need. A new edit of the user has made that impossible. */
    edited(): void {
        this.#replacements = this.#replacements.filter(({ again }) => again);
    }
}
