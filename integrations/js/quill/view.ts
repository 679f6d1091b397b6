// The blocks that Quill shows. Each position of a block is one position in Quill, except that the start marker of a block
// with content is hidden, and that every block ends with a line feed there.

import type { Delta as DeltaModule, Op } from "quill";
import {
    BLOCK_END,
    LINE_BREAK,
    MARKER,
    NO_ATTRIBUTES,
    continued,
    readBlocks,
    type Block,
    type Span,
} from "../internal/blocks.js";
import { dependsOnNeighbours, inOwnCells } from "../internal/cells.js";
import { differing, sameJson } from "../internal/json.js";
import type { Attributes, Edit } from "../thalweg-local.js";
import { BREAK, PLACEHOLDER, embedOf, inlineFormats, isLeaf, type Formats, type Registry } from "./formats.js";
import { lineFormats } from "./line-formats.js";

// Quill's declarations export the CommonJS module of this class in its place.
export type DeltaClass = typeof DeltaModule.default;
export type Delta = InstanceType<DeltaClass>;

/** One position in Quill: a UTF-16 code unit or an embed. */
export interface Unit {
    readonly value: string | Attributes;
    readonly formats: Formats;
    /** Its position in the text, counted from the first block that was read. Undefined if it is not stored. */
    readonly at?: number | undefined;
}

/** A unit with what is stored for it. */
export interface StoredUnit extends Unit {
    readonly block: Block;
    /** Undefined for the end of a block. */
    readonly stored: Span | undefined;
}

/** Some adjacent blocks of a view. */
export interface Section {
    /** The numbers of blocks before and after it. */
    readonly head: number;
    readonly tail: number;
}

/** The block that an empty text shows. */
export const EMPTY: Block = {
    type: "paragraph",
    attrs: NO_ATTRIBUTES,
    containers: [],
    marker: undefined,
    content: [],
    closed: false,
    length: 0,
};

function hidden({ marker, type }: Block): number {
    return marker && !isLeaf(type) ? 1 : 0;
}

/** Returns the number of positions that a block has in Quill. */
export function shownLength(block: Block): number {
    return block.length - hidden(block) + (block.closed ? 0 : 1);
}

export function storedLength({ length }: Block): number {
    return length;
}

export function sum(blocks: readonly Block[], length: (block: Block) => number, from = 0, to = blocks.length): number {
    let total = 0;
    for (let i = from; i < to; i++) {
        total += length(blocks[i]!);
    }
    return total;
}

export function unitsOf(blocks: readonly Block[], registry: Registry): StoredUnit[] {
    const units: StoredUnit[] = [];
    let at = 0;
    for (const block of blocks) {
        const line = lineFormats(block, registry);
        const code = "code-block" in line;
        if (block.marker && isLeaf(block.type)) {
            units.push({
                ...embedOf(block.marker, registry),
                at,
                block,
                stored: { insert: MARKER, attributes: block.marker },
            });
        }
        at += block.marker ? 1 : 0;
        for (const { insert, attributes = NO_ATTRIBUTES } of block.content) {
            // Code has neither formats nor embeds.
            const formats = code ? NO_ATTRIBUTES : inlineFormats(attributes, registry);
            for (const char of insert.split("")) {
                let shown: Unit = { value: char === "\r" ? " " : char, formats };
                if (char === LINE_BREAK) {
                    shown = code ? { value: BLOCK_END, formats: line } : { value: { [PLACEHOLDER]: BREAK }, formats };
                } else if (char === MARKER && !code) {
                    shown = embedOf(attributes, registry);
                }
                units.push({
                    value: shown.value,
                    formats: shown.formats,
                    at: at++,
                    block,
                    stored: { insert: char, attributes },
                });
            }
        }
        units.push({ value: BLOCK_END, formats: line, at: block.closed ? at++ : undefined, block, stored: undefined });
    }
    return units;
}

/** Returns the units of the insertions of a delta. */
export function unitsOfDelta(ops: readonly Op[]): Unit[] {
    return ops.flatMap(({ insert = "", attributes = NO_ATTRIBUTES }) =>
        (typeof insert === "string" ? insert.split("") : [insert as Attributes]).map((value) => ({
            value,
            formats: attributes as Formats,
        })),
    );
}

/** Appends an insertion of units to a delta. */
export function insertUnits(delta: Delta, units: readonly Unit[]): Delta {
    for (let i = 0; i < units.length;) {
        const { value, formats } = units[i++]!;
        let insert = value;
        while (typeof insert === "string" && typeof units[i]?.value === "string" && units[i]!.formats === formats) {
            insert += units[i++]!.value as string;
        }
        delta.insert(insert, formats);
    }
    return delta;
}

/** Appends to a delta what turns some lines into others. It keeps units with the same `at`, and equal ones next to them. */
export function appendDifference(delta: Delta, before: readonly Unit[], after: readonly Unit[]): Delta {
    let i = 0;
    let j = 0;
    let unchanged = 0;
    const flush = () => {
        delta.retain(unchanged);
        unchanged = 0;
        return delta;
    };
    const keep = () => {
        const { formats: old } = before[i++]!;
        const { formats } = after[j++]!;
        const names = differing(old, formats);
        if (names.length === 0) {
            unchanged++;
        } else {
            flush().retain(1, Object.fromEntries(names.map((name) => [name, formats[name] ?? null])));
        }
    };
    const same = (one: number, other: number) => sameJson(before[one]!.value, after[other]!.value);
    const advance = (beforeEnd: number, afterEnd: number) => {
        while (i < beforeEnd && j < afterEnd && same(i, j)) {
            keep();
        }
        let common = 0;
        while (i < beforeEnd - common && j < afterEnd - common && same(beforeEnd - common - 1, afterEnd - common - 1)) {
            common++;
        }
        if (i < beforeEnd - common || j < afterEnd - common) {
            insertUnits(flush(), after.slice(j, afterEnd - common)).delete(beforeEnd - common - i);
        }
        i = beforeEnd - common;
        j = afterEnd - common;
        while (i < beforeEnd) {
            keep();
        }
    };
    // Quill can neither delete its last line feed nor insert after it, so the last units always correspond.
    const ends = before.length > 0 && after.length > 0 && same(before.length - 1, after.length - 1) ? 1 : 0;
    for (let one = 0, other = 0; one < before.length - ends; one++) {
        const { at } = before[one]!;
        while (at !== undefined && other < after.length - ends && (after[other]!.at ?? -1) < at) {
            other++;
        }
        if (at !== undefined && other < after.length - ends && after[other]!.at === at && same(one, other)) {
            advance(one, other);
            keep();
        }
    }
    advance(before.length - ends, after.length - ends);
    advance(before.length, after.length);
    return delta.chop();
}

/** Returns the range of the old contents that a delta or edits change. */
export function changedRange(ops: readonly Op[]): [from: number, to: number] {
    const [first] = ops;
    const from = typeof first?.retain === "number" && !first.attributes ? first.retain : 0;
    return [
        from,
        ops.reduce((to, op) => to + (op.delete ?? (typeof op.retain === "number" ? op.retain : op.retain ? 1 : 0)), 0),
    ];
}

/* Content after the marker of a rule or an image is a paragraph. */
function read(contents: readonly Edit[], previous: Block | undefined): Block[] {
    return inOwnCells(readBlocks(contents, previous?.containers)).flatMap((block) =>
        isLeaf(block.type) && block.content.length > 0
            ? [
                  { ...block, content: [], closed: false, length: 1 },
                  {
                      ...block,
                      ...EMPTY,
                      containers: continued(block.containers),
                      content: block.content,
                      closed: block.closed,
                      length: block.length - 1,
                  },
              ]
            : block,
    );
}

export class View {
    /** Never empty. */
    blocks: readonly Block[] = [EMPTY];

    constructor(private readonly DeltaClass: DeltaClass) {}

    load(contents: readonly Edit[]): void {
        const blocks = read(contents, undefined);
        this.blocks = blocks.length > 0 ? blocks : [EMPTY];
    }

    slice({ head, tail }: Section): readonly Block[] {
        return this.blocks.slice(head, this.blocks.length - tail);
    }

    /** Returns the blocks from the one with the unit before `from` to the one with the unit after `to`. */
    around(from: number, to: number, length: (block: Block) => number): Section {
        let head = 0;
        let last = 0;
        for (
            let start = length(this.blocks[0]!);
            last < this.blocks.length - 1 && start <= to;
            start += length(this.blocks[last]!)
        ) {
            head = start < from ? last + 1 : head;
            last++;
        }
        return { head, tail: this.blocks.length - last - 1 };
    }

    /** Applies edits of the text, and returns the blocks that have changed and those that were in their place. */
    apply(edits: readonly Edit[]): { section: Section; replaced: readonly Block[] } {
        let { head, tail } = this.around(...changedRange(edits), storedLength);
        while (head > 0 && this.blocks.slice(head - 1, head + 1).some(dependsOnNeighbours)) {
            head--;
        }
        const start = sum(this.blocks, storedLength, 0, head);
        const change = new this.DeltaClass([...edits]).slice(start);
        for (;;) {
            const replaced = this.slice({ head, tail });
            const contents = replaced.flatMap(({ marker, content, closed }): Span[] => [
                ...(marker ? [{ insert: MARKER, attributes: marker }] : []),
                ...content,
                ...(closed ? [{ insert: BLOCK_END }] : []),
            ]);
            const blocks = read(new this.DeltaClass(contents).compose(change).ops as Edit[], this.blocks[head - 1]);
            const follows = () => tail > 0 && !this.blocks.at(-tail)!.marker;
            const isOpen =
                tail > 0 &&
                [blocks.at(-1), replaced.at(-1), follows() ? this.blocks.at(-tail) : undefined].some(
                    dependsOnNeighbours,
                );
            if (
                !isOpen &&
                (!follows() || sameJson(this.blocks.at(-tail)!.containers, continued(blocks.at(-1)!.containers)))
            ) {
                const all = this.blocks.slice(0, head).concat(blocks, this.blocks.slice(this.blocks.length - tail));
                this.blocks = all.length > 0 ? all : [EMPTY];
                return { section: { head, tail }, replaced };
            }
            // Paragraphs without a marker are in the containers of the block before them, and in a table they also depend on the next one.
            do {
                tail--;
            } while (follows());
        }
    }

    /** Converts a position in Quill to one in the text. */
    position(index: number): number {
        let position = 0;
        for (const block of this.blocks) {
            if (index < shownLength(block)) {
                return position + hidden(block) + index;
            }
            index -= shownLength(block);
            position += block.length;
        }
        return position;
    }

    /** Converts a position in the text to one in Quill. One between two blocks is at the end of the first. */
    index(position: number): number {
        let index = 0;
        for (const block of this.blocks) {
            if (position === 0 && hidden(block) > 0) {
                break;
            }
            if (position < block.length || (position === block.length && block.placedBy && !block.closed)) {
                return index + position - hidden(block);
            }
            position -= block.length;
            index += shownLength(block);
        }
        return Math.max(0, index - 1);
    }
}
