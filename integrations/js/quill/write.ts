// Converts a change in Quill to edits of the text. Characters that Quill has kept are never copied, so that what others
// type meanwhile stays in place.

import type { Op } from "quill";
import {
    BLOCK_END,
    LINE_BREAK,
    MARKER,
    NO_ATTRIBUTES,
    blockMarker,
    continued,
    type Block,
    type Enclosure,
    type Span,
} from "../internal/blocks.js";
import { withCellKey } from "../internal/cells.js";
import { commonUnits } from "../internal/diff.js";
import { difference, sameJson } from "../internal/json.js";
import { combined, storedChanges, storedLike } from "../internal/parts.js";
import { isSuggestionKey } from "../internal/suggested.js";
import type { Attributes, Edit } from "../thalweg-local.js";
import { changeMarks, inlineFormats, isLeaf, spanOf, withAttribute, type Formats, type Registry } from "./formats.js";
import { changeLine, lineFormats } from "./line-formats.js";
import { unitsOf, unitsOfDelta, type StoredUnit, type Unit } from "./view.js";

/** A unit after the change. */
interface Changed extends Unit {
    /** The unit that it was, unless it is new. */
    readonly old?: StoredUnit | undefined;
    /** The block in which it was, or was inserted. */
    readonly block: Block;
}

/** A character as it should be stored, with the unit that it was. */
interface Character extends Span {
    readonly old?: StoredUnit | undefined;
}

/** A block as it should be stored. */
interface Line {
    readonly content: Character[];
    /** The marker, if it is an image or a rule. */
    readonly leaf?: Character;
    /** Undefined to keep the formats of the old block. */
    readonly formats: Formats | undefined;
    /** The line feed in Quill. */
    end: Changed;
}

function applyChange(units: readonly StoredUnit[], ops: readonly Op[], registry: Registry): Changed[] {
    const result: Changed[] = [];
    let next = 0;
    const keep = (count: number, change: Formats = NO_ATTRIBUTES) => {
        for (const old of units.slice(next, next + count)) {
            const formats = Object.entries(change).reduce(
                (all, [name, value]) => withAttribute(all, name, value ?? undefined),
                old.formats,
            );
            result.push({ value: old.value, formats, old, block: old.block });
        }
        next += count;
    };
    for (const op of ops) {
        if (op.insert !== undefined) {
            const { block } = units[next] ?? units.at(-1)!;
            for (const { value, formats } of unitsOfDelta([op])) {
                const line = typeof value === "object" && registry.isBlockEmbed(Object.keys(value)[0] ?? "");
                result.push({ value, formats: line ? NO_ATTRIBUTES : formats, block });
                if (line) {
                    result.push({ value: BLOCK_END, formats: NO_ATTRIBUTES, block });
                }
            }
        } else if (op.delete !== undefined) {
            next += op.delete;
        } else {
            keep(typeof op.retain === "number" ? op.retain : 1, op.attributes as Formats | undefined);
        }
    }
    keep(units.length - next);
    if (result.at(-1)?.value !== BLOCK_END) {
        result.push({ value: BLOCK_END, formats: NO_ATTRIBUTES, block: units.at(-1)!.block });
    }
    return result;
}

/* Text that replaces other text, as in `setContents`, keeps the units that both have. */
function withCommonUnits(before: readonly StoredUnit[], after: readonly Changed[]): Changed[] {
    const result = [...after];
    const keyOf = ({ value }: Unit) => (typeof value === "string" ? value : JSON.stringify(value));
    for (let i = 0, j = 0; j < after.length; i++, j++) {
        const iStart = i;
        const jStart = j;
        while (j < after.length && !after[j]!.old) {
            j++;
        }
        i = j < after.length ? before.indexOf(after[j]!.old!, i) : before.length;
        if (i > iStart && j > jStart) {
            const deleted = before.slice(iStart, i).filter(({ block }) => block.length > 0);
            const origins = commonUnits(deleted.map(keyOf), after.slice(jStart, j).map(keyOf));
            // New units belong to the block of the next one that is kept.
            let block: Block | undefined;
            for (let k = j - 1; k >= jStart; k--) {
                const old = deleted[origins[k - jStart]!];
                block = old?.block ?? block;
                result[k] = { ...after[k]!, old, block: block ?? after[k]!.block };
            }
        }
    }
    return result;
}

/* Removes typed markers and unpaired surrogates. A pair is kept or replaced as a whole, and has one set of formats. */
function withValidText(units: readonly Changed[], { policy }: Registry): Changed[] {
    const matches = (unit: Changed | undefined, pattern: RegExp) =>
        typeof unit?.value === "string" && pattern.test(unit.value);
    const valid: Changed[] = [];
    for (let i = 0; i < units.length; i++) {
        const unit = units[i]!;
        const next = units[i + 1];
        if (next && matches(unit, /[\uD800-\uDBFF]/) && matches(next, /[\uDC00-\uDFFF]/)) {
            const kept = unit.old && next.old?.at === unit.old.at! + 1;
            valid.push(
                { ...unit, old: kept ? unit.old : undefined },
                { ...unit, value: next.value, old: kept ? next.old : undefined },
            );
            i++;
        } else if (!matches(unit, unit.old ? /[\uD800-\uDFFF]/ : /[\uD800-\uDFFF\uFFFC]/)) {
            valid.push(unit);
        } else {
            policy.checkText(unit.value as string);
        }
    }
    return valid;
}

/* New text gets the marks that both of its neighbours have, so that it does not interrupt one that Quill does not show. */
function inheritedMarks(before: Changed | undefined, after: Changed | undefined): Attributes {
    const other = combined(after?.old?.stored?.attributes ?? NO_ATTRIBUTES);
    return Object.fromEntries(
        Object.entries(combined(before?.old?.stored?.attributes ?? NO_ATTRIBUTES)).filter(
            ([name, value]) => !name.startsWith("$") && sameJson(value, other[name]),
        ),
    );
}

function charactersOf(units: readonly Changed[], code: boolean, registry: Registry): Character[] {
    const characters: Character[] = [];
    let marks = NO_ATTRIBUTES;
    let shown = NO_ATTRIBUTES;
    units.forEach(({ value, formats, old }, i) => {
        if (old?.stored) {
            characters.push({
                insert: old.stored.insert,
                attributes: changeMarks(combined(old.stored.attributes!), old.formats, formats, registry.policy),
                old,
            });
            return;
        }
        if (units[i - 1]?.old) {
            let end = i;
            while (end < units.length && !units[end]!.old) {
                end++;
            }
            marks = code ? NO_ATTRIBUTES : inheritedMarks(units[i - 1], units[end]);
            shown = inlineFormats(marks, registry);
        }
        const span = typeof value === "string" ? { insert: value } : spanOf(value);
        if (span) {
            const attributes = changeMarks({ ...marks, ...span.attributes }, shown, formats, registry.policy);
            characters.push({ insert: span.insert, attributes });
        }
    });
    return characters;
}

/* An image or a rule that is a block stays one, whatever is typed beside it. */
function splitAtLeaves(characters: readonly Character[], end: Changed): Line[] {
    const lines: Line[] = [];
    for (const character of characters) {
        const last = lines.at(-1);
        if (character.insert === MARKER && isLeaf(character.attributes?.$block)) {
            lines.push({
                content: [],
                leaf: character,
                formats: characters.length === 1 ? end.formats : undefined,
                end,
            });
        } else if (last && !last.leaf) {
            last.content.push(character);
        } else {
            lines.push({ content: [character], formats: end.formats, end });
        }
    }
    return lines.length > 0 ? lines : [{ content: [], formats: end.formats, end }];
}

function isCode(line: Line | undefined): line is Line {
    return line !== undefined && !line.leaf && Boolean(line.formats?.["code-block"]);
}

/* Adjacent lines of code are one block, unless they were in two, or are in different containers. */
function continuesCode(previous: Line, line: Line): boolean {
    const { old, block } = previous.end;
    const next = line.end.block;
    return (
        !(old && !old.stored && block.type === "codeBlock" && next.type === "codeBlock" && next !== block) &&
        sameJson(continued(block.containers), continued(next.containers))
    );
}

function linesOf(units: readonly Changed[], registry: Registry): Line[] {
    const lines: Line[] = [];
    let start = 0;
    units.forEach((end, i) => {
        if (end.value !== BLOCK_END) {
            return;
        }
        if ("table" in end.formats) {
            registry.policy.report("table", "Quill's tables cannot be stored, so their cells become paragraphs");
        }
        for (const line of splitAtLeaves(
            charactersOf(units.slice(start, i), "code-block" in end.formats, registry),
            end,
        )) {
            const previous = lines.at(-1);
            if (isCode(previous) && isCode(line) && continuesCode(previous, line)) {
                const { old } = previous.end;
                previous.content.push(
                    old?.stored
                        ? { insert: old.stored.insert, attributes: combined(old.stored.attributes!), old }
                        : { insert: LINE_BREAK },
                );
                line.content.forEach((character) => previous.content.push(character));
                previous.end = end;
            } else {
                lines.push(line);
            }
        }
        start = i + 1;
    });
    return lines;
}

/** Collects edits from the characters of the result, in their order. */
class Edits {
    readonly #edits: Edit[] = [];
    /** The first old position that has been neither kept nor deleted. */
    position = 0;

    insert(insert: string, attributes: Attributes = NO_ATTRIBUTES): void {
        const last = this.#edits.at(-1);
        if (last && "insert" in last && sameJson(last.attributes ?? NO_ATTRIBUTES, attributes)) {
            this.#edits[this.#edits.length - 1] = { ...last, insert: last.insert + insert };
        } else {
            this.#edits.push(Object.keys(attributes).length > 0 ? { insert, attributes } : { insert });
        }
    }

    /** Keeps a character, and gives it some combined attributes. */
    keep(at: number, stored: Attributes = NO_ATTRIBUTES, after: Attributes = NO_ATTRIBUTES): void {
        this.deleteTo(at);
        const attributes = storedChanges(stored, difference(combined(stored), after));
        const last = this.#edits.at(-1);
        if (last && "retain" in last && sameJson(last.attributes ?? NO_ATTRIBUTES, attributes)) {
            this.#edits[this.#edits.length - 1] = { ...last, retain: last.retain + 1 };
        } else {
            this.#edits.push(Object.keys(attributes).length > 0 ? { retain: 1, attributes } : { retain: 1 });
        }
        this.position++;
    }

    deleteTo(at: number): void {
        if (at > this.position) {
            this.#edits.push({ delete: at - this.position });
            this.position = at;
        }
    }

    build(): Edit[] {
        const last = this.#edits.at(-1);
        return last && "retain" in last && !last.attributes ? this.#edits.slice(0, -1) : this.#edits;
    }
}

/**
 * Returns the edits for a change of some adjacent blocks. Both count from the start of the first block.
 *
 * @param previous the containers of the block before them
 */
export function editsOf(
    blocks: readonly Block[],
    previous: readonly Enclosure[],
    ops: readonly Op[],
    registry: Registry,
): Edit[] {
    const units = unitsOf(blocks, registry);
    const lines = linesOf(withValidText(withCommonUnits(units, applyChange(units, ops, registry)), registry), registry);
    const starts = new Map<Block, number>();
    const length = blocks.reduce((start, block) => (starts.set(block, start), start + block.length), 0);
    const lastKept = new Map(
        lines.flatMap(({ content }) => content).flatMap(({ old }) => (old ? [[old.block, old]] : [])),
    );
    const begun = new Set<Block>();
    const ended = new Set<Block>();
    const keepsBlocks =
        lines.length === blocks.length &&
        lines.every(
            ({ content, end }, i) =>
                end.old?.block === blocks[i] &&
                sameJson(end.formats, end.old!.formats) &&
                (content.length > 0 || blocks[i]!.marker !== undefined),
        );
    const edits = new Edits();
    // What comes before the next block.
    let after: "line feed" | "leaf" | "content" = "line feed";

    for (const { content, leaf, formats, end } of lines) {
        // A line takes the marker of the block of its first old unit and the line feed of that of its last one, if they
        // are free. So Enter at the edge of a block inserts a whole block beside it.
        const first = leaf ? leaf.old : (content.find(({ old }) => old)?.old ?? end.old);
        const last = content.findLast(({ old }) => old)?.old ?? first;
        const fits = (block: Block) => block.length > 0 && isLeaf(block.type) === Boolean(leaf) && !ended.has(block);
        const base = first?.block ?? end.block;
        const ownsStart = first !== undefined && fits(base) && starts.get(base)! >= edits.position;
        const ending = last && fits(last.block) && (lastKept.get(last.block) ?? last) === last ? last.block : undefined;

        const shown = lineFormats(base, registry);
        const inherited =
            base.marker && !isLeaf(base.type) ? combined(base.marker) : blockMarker("paragraph", {}, base.containers);
        const changed = changeLine(
            leaf?.attributes ?? inherited,
            begun.has(base) ? continued(base.containers) : base.containers,
            shown,
            formats ?? shown,
            previous,
        );
        const { containers } = changed;
        const marker =
            ownsStart && sameJson(containers, base.containers)
                ? changed.marker
                : withAttribute(changed.marker, "$in", containers.length > 0 ? containers : undefined);
        begun.add(base);

        // Plain text stays plain, as long as it is read as the same paragraph.
        const closed = ending?.closed ?? true;
        // A block that its cell has placed needs its delimiters as soon as the blocks around it change.
        const isPlaced = [base, ending].some((block) => block?.placedBy === "$cell");
        const plain =
            base.length > 0 &&
            !base.marker &&
            (isPlaced
                ? keepsBlocks
                : sameJson(marker, blockMarker("paragraph", {}, continued(previous))) &&
                  (content.length > 0 ? after !== "content" : after === "line feed" && closed));
        const isCompleted = isPlaced && !keepsBlocks;
        if (ownsStart && base.marker) {
            edits.keep(starts.get(base)!, base.marker, marker);
        } else if (!plain) {
            // A new block takes the format of its neighbour, but is no part of its suggestions.
            edits.insert(MARKER, Object.fromEntries(Object.entries(marker).filter(([key]) => !isSuggestionKey(key))));
        }
        let kept: Attributes | undefined;
        for (const { insert, attributes = NO_ATTRIBUTES, old } of content) {
            if (old) {
                kept = old.stored!.attributes;
                edits.keep(old.at!, kept, attributes);
            } else {
                edits.insert(insert, storedLike(ownsStart ? withCellKey(attributes, containers) : attributes, kept));
            }
        }
        if (!ending || (isCompleted && !closed)) {
            edits.insert(BLOCK_END);
        } else if (closed) {
            edits.keep(starts.get(ending)! + ending.length - 1);
        }
        if (ending) {
            ended.add(ending);
        }
        after = closed || isCompleted ? "line feed" : leaf ? "leaf" : "content";
        previous = containers;
    }
    edits.deleteTo(length);
    return edits.build();
}
