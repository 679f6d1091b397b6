// The units in which two versions of a document are compared: starts and ends of blocks, characters and inline nodes.

import { Fragment, type Node } from "prosemirror-model";
import { ReplaceStep, type Step } from "prosemirror-transform";
import { BLOCK_END, cleanText, embedMarker, isEmbed, LINE_BREAK, MARKER, NO_ATTRIBUTES } from "../internal/blocks.js";
import { commonUnits } from "../internal/diff.js";
import type { Attributes } from "../thalweg-local.js";
import { markerLength, storedIndex, storedOffsets, type Mirror, type Region } from "./mirror.js";
import { forEachLeaf, type Leaf, type Place } from "./read.js";
import { isBlockType, storedName, writeAttrs, writeMarks, type Vocabulary } from "./schema.js";
import { isCell } from "./tables.js";

/* What one key inserts: a character, which can be a surrogate pair. */
const MAX_TYPED = 2;

/** A block of the editor. */
export interface Line {
    readonly node: Node;
    readonly position: number;
    readonly path: readonly Place[];
    /** The number of its containers that begin before it. */
    readonly shared: number;
    /** In the old version, its leaf, where that begins in the text, and where it would if it were stored as it is shown. */
    stored?: { readonly leaf: Leaf; readonly offset: number; readonly shownAt: number };
    /** In the new version, the old block that its first remaining unit was in. */
    origin?: Line | undefined;
}

export interface Unit {
    /** `whole` is a block without content, such as a rule. */
    readonly kind: "start" | "end" | "whole" | "inline";
    /** Units can be matched if their keys are equal. */
    readonly key: string;
    /** What is stored for it. */
    readonly text: string;
    /** Of inline units. */
    readonly attributes: Attributes;
    readonly position: number;
    readonly line: Line;
    /** The same unit in the other version. */
    match?: Unit | undefined;
}

interface Range {
    readonly from: number;
    readonly to: number;
}

/** Returns the range that the first of some steps replaces, if all of them insert too little for a comparison to find anything. */
export function deletedRange(steps: readonly Step[]): Range | undefined {
    let inserted = 0;
    for (const step of steps) {
        (step as Partial<ReplaceStep>).slice?.content.descendants(
            (node) => void (inserted += node.isInline ? node.nodeSize : 0),
        );
    }
    return inserted <= MAX_TYPED && steps[0] instanceof ReplaceStep ? steps[0] : undefined;
}

/** Calls a function with the stored text and attributes of each inline node. */
export function forEachInline(
    vocabulary: Vocabulary,
    nodes: Fragment,
    visit: (text: string, attributes: Attributes, offset: number, node: Node) => void,
): void {
    nodes.forEach((node, offset) => {
        const marks = writeMarks(node.marks);
        if (node.isText || node.type === vocabulary.lineBreak) {
            visit(node.text?.replaceAll("\n", LINE_BREAK) ?? LINE_BREAK, marks, offset, node);
        } else {
            const content = node.textContent !== "" && !node.isLeaf && { $text: cleanText(node.textContent) };
            visit(
                MARKER,
                { ...marks, ...embedMarker(storedName(node.type), writeAttrs(node)), ...content },
                offset,
                node,
            );
        }
    });
}

/** Returns the blocks of children of a document that begin at a position. */
export function linesOf(nodes: Fragment, start: number): Line[] {
    const lines: Line[] = [];
    forEachLeaf(nodes, start, (node, position, path) => {
        lines.push({
            node,
            position,
            path,
            shared: path.filter((place, depth) => lines.at(-1)?.path[depth] === place).length,
        });
    });
    return lines;
}

/**
 * Returns the units of blocks.
 *
 * @param untouched the result of {@link untouchedLines}. These have no units for their content
 * @param deleted the result of {@link deletedRange}. A block inside it has only units for the two ends of its content, which match
 *     nothing. All between them is deleted with them
 */
export function unitsOf(
    vocabulary: Vocabulary,
    lines: readonly Line[],
    untouched?: ReadonlySet<Line>,
    deleted?: Range,
): Unit[] {
    const units: Unit[] = [];
    for (const line of lines) {
        const { node, position } = line;
        const add = (kind: Unit["kind"], key: string, text: string, at: number, attributes = NO_ATTRIBUTES) =>
            units.push({ kind, key, text, attributes, position: at, line, match: undefined });
        const end = position + node.nodeSize - 1;
        if (
            deleted &&
            deleted.from <= position &&
            end < deleted.to &&
            node.isTextblock &&
            node.content.size > MAX_TYPED
        ) {
            add("start", "start", MARKER, position);
            [position + 1, end - 1].forEach((at) => add("inline", "deleted", " ", at));
            add("end", BLOCK_END, BLOCK_END, end);
        } else if (node.isTextblock) {
            add("start", "start", MARKER, position);
            forEachInline(
                vocabulary,
                untouched?.has(line) ? Fragment.empty : node.content,
                (text, attributes, offset, child) => {
                    let at = position + 1 + offset;
                    for (const character of text) {
                        if (!child.isText) {
                            add("inline", text === MARKER ? `embed ${child.type.name}` : text, text, at, attributes);
                        } else if (character !== MARKER) {
                            add(
                                "inline",
                                character,
                                character < "\uD800" ? character : cleanText(character),
                                at,
                                attributes,
                            );
                        }
                        at += character.length;
                    }
                },
            );
            add("end", BLOCK_END, BLOCK_END, end);
        } else if (isBlockType(node.type)) {
            add("whole", `block ${node.type.name}\n`, MARKER + BLOCK_END, position);
        }
    }
    return units;
}

/** Returns the blocks of a region of the mirror's document, which know where they are stored. */
export function storedLines(mirror: Mirror, { start, end }: Region): Line[] {
    const lines = linesOf(mirror.doc.content.cut(start.position, end.position), start.position);
    let offset = start.offset;
    let next = 0;
    const leaves = mirror.leaves.slice(start.index, end.index);
    const offsets = storedOffsets(leaves, start.offset);
    for (const leaf of leaves) {
        if (leaf.type) {
            lines[next++]!.stored = leaf.moved
                ? { leaf: { ...leaf, block: leaf.moved }, offset: offsets.get(leaf.moved)!, shownAt: offset }
                : { leaf, offset, shownAt: offset };
        }
        offset += leaf.block?.length ?? 0;
    }
    return lines;
}

/** Returns where a unit of the old version is stored. The range is empty for one that is only shown. */
export function storedRange({ kind, text, position, line }: Unit): readonly [number, number] {
    const { leaf, offset } = line.stored!;
    const end = offset + (leaf.block?.length ?? 0);
    switch (kind) {
        case "start":
            return [offset, offset + markerLength(leaf)];
        case "end":
            return [end - (leaf.block?.closed ? 1 : 0), end];
        case "whole":
            return [offset, end];
        case "inline": {
            const start = offset + markerLength(leaf) + storedIndex(leaf, position - line.position - 1);
            return leaf.block ? [start, start + text.length] : [offset, offset];
        }
    }
}

/** Reports what some nodes have that the text cannot hold. Refused attributes are reported when they are read. */
export function reportUnstorable({ policy }: Vocabulary, nodes: Fragment): void {
    nodes.descendants((node, _, parent) => {
        if (node.isBlock || parent?.isInline) {
            node.marks.forEach(({ type }) =>
                policy.report(
                    storedName(type),
                    `a mark ${node.isBlock ? "on a block" : "inside an inline node"} cannot be stored`,
                ),
            );
        }
        if (node.isText) {
            policy.checkText(node.text!);
        } else if (parent?.isInline) {
            policy.report(storedName(node.type), "a node inside an inline node cannot be stored");
        } else if (node.isBlock && !isBlockType(node.type) && node.childCount === 0) {
            policy.report(storedName(node.type), "a container without blocks of its own cannot be stored");
        }
    });
}

/** A range of the old document that steps have not replaced, and how far they have moved it. */
interface Kept {
    readonly from: number;
    readonly to: number;
    readonly shift: number;
}

function keptRanges(steps: readonly Step[]): Kept[] {
    let kept: Kept[] = [{ from: 0, to: Infinity, shift: 0 }];
    for (const step of steps) {
        const replaced: [start: number, end: number, growth: number][] = [];
        step.getMap().forEach((start, end, newStart, newEnd) =>
            replaced.push([start, end, newEnd - newStart - (end - start)]),
        );
        for (const [start, end, growth] of replaced.reverse()) {
            const rest: Kept[] = [];
            for (const { from, to, shift } of kept) {
                if (from + shift < start) {
                    rest.push({ from, to: Math.min(to, start - shift), shift });
                }
                if (to + shift > end) {
                    rest.push({ from: Math.max(from, end - shift), to, shift: shift + growth });
                }
            }
            kept = rest;
        }
    }
    return kept;
}

/**
 * Returns the blocks of both versions whose content needs no edit: steps have left it in place, and it is stored where it is shown.
 * There can be thousands of them between two steps, as between a note and its body.
 */
export function untouchedLines(before: readonly Line[], after: readonly Line[], steps: readonly Step[]): Set<Line> {
    const kept = keptRanges(steps);
    const byPosition = new Map(after.map((line) => [line.position, line]));
    const untouched = new Set<Line>();
    let range = 0;
    for (const old of before) {
        const { node, position, stored } = old;
        while (kept[range]!.to < position + node.nodeSize) {
            range++;
        }
        const { from, shift } = kept[range]!;
        const line = byPosition.get(position + shift);
        if (
            from <= position &&
            line?.node === node &&
            stored?.leaf.block &&
            !stored.leaf.moved &&
            !isEmbed(stored.leaf.block)
        ) {
            untouched.add(old).add(line);
        }
    }
    return untouched;
}

function pair(old: Unit, unit: Unit): void {
    if (old.match) {
        old.match.match = undefined;
    }
    old.match = unit;
    unit.match = old;
}

/** Calls a function for the unmatched units between matched ones, with ranges of indexes in both versions. */
function forEachGap(
    before: readonly Unit[],
    after: readonly Unit[],
    visit: (i: number, iEnd: number, j: number, jEnd: number) => void,
): void {
    const gaps: Parameters<typeof visit>[] = [];
    for (let i = 0, j = 0; i <= before.length; i++, j++) {
        const iStart = i;
        const jStart = j;
        while (i < before.length && !before[i]!.match) {
            i++;
        }
        while (j < after.length && !after[j]!.match) {
            j++;
        }
        if (i > iStart || j > jStart) {
            gaps.push([iStart, i, jStart, j]);
        }
    }
    gaps.forEach((gap) => visit(...gap));
}

/** Pairs the first blocks of cells whose contents were replaced together. Matches across them would change their columns. */
function matchCells(before: readonly Unit[], after: readonly Unit[], kept: readonly Kept[]): void {
    const firsts = (units: readonly Unit[]) =>
        units.filter(
            ({ kind, line: { path, position } }) =>
                kind === "start" &&
                path.length > 0 &&
                isCell(path.at(-1)!.node.type) &&
                path.at(-1)!.position === position - 1,
        );
    const starts = new Map(firsts(after).map((unit) => [unit.position - 1, unit]));
    let range = 0;
    for (const old of firsts(before)) {
        const cell = old.position - 1;
        while (kept[range]!.to <= cell) {
            range++;
        }
        const unit = kept[range]!.from <= cell ? starts.get(cell + kept[range]!.shift) : undefined;
        if (unit) {
            pair(old, unit);
        }
    }
}

const cellOf = (line: Line | undefined) => line?.path.findLast(({ node }) => isCell(node.type));

/**
 * Returns whether the marker of a block stays before a split at its start. A new marker at the start of a cell could become the
 * only one, and then be undone. A new block directly after a table could get before a row that another user appends.
 */
function keepsMarker(units: readonly Unit[], first: number, second: number): boolean {
    const one = units[first]!.line;
    const other = units[second]!.line;
    return (
        (cellOf(one) ?? cellOf(units[first - 1]?.line)) !== undefined &&
        one.path.at(-1) === other.path.at(-1) &&
        one.node.sameMarkup(other.node)
    );
}

/* Returns whether a new marker for a block would have all that its stored one has. */
function isFullyShown({ node, stored }: Line): boolean {
    const { block, entries } = stored!.leaf;
    return (
        block?.marker?.$block === storedName(node.type) &&
        block.containers.length === entries.length &&
        Object.keys(block.marker).every(
            (name) => /^\$(?:block$|in\b)/.test(name) || name.replace(/^\$(?:null)?\./, "") in node.attrs,
        )
    );
}

/** Returns whether some new units are a line directly below a table, which for the same reason takes the marker of the next block. */
function takesMarker(units: readonly Unit[], from: number, to: number, suggesting: boolean): boolean {
    const { kind, line } = units[from]!;
    const next = units[to];
    const above = cellOf(units[from - 1]?.line);
    // A longer line may have been moved here, and then has the suggestions of its own marker.
    return (
        kind === "start" &&
        units[to - 1]!.line === line &&
        line.node.content.size <= MAX_TYPED &&
        next?.kind === "start" &&
        above !== undefined &&
        !line.path.includes(above) &&
        line.path.slice(line.shared).every(({ node }) => !isCell(node.type)) &&
        cellOf(line) === cellOf(next.line) &&
        isFullyShown(next.match!.line) &&
        // Otherwise the user would seem to suggest another format for the next block.
        (!suggesting || line.node.sameMarkup(next.line.node))
    );
}

/**
 * Matches the units that steps have left in place, and then equal ones in what they have replaced.
 *
 * @param review may set indexes of the latter to -1
 */
export function matchUnits(
    before: readonly Unit[],
    after: readonly Unit[],
    steps: readonly Step[],
    suggesting: boolean,
    review: (replaced: readonly Unit[], origins: Int32Array) => void,
): void {
    const kept = keptRanges(steps);
    let range = 0;
    let next = 0;
    for (const old of before) {
        while (kept[range]!.to <= old.position) {
            range++;
        }
        const { from, shift } = kept[range]!;
        if (from <= old.position) {
            while (next < after.length && after[next]!.position < old.position + shift) {
                next++;
            }
            if (after[next]?.position === old.position + shift && after[next]!.key === old.key) {
                pair(old, after[next]!);
            }
        }
    }
    forEachGap(before, after, (i, iEnd, j, jEnd) => {
        if (i < iEnd && j < jEnd && before[i]!.line.path.at(-1) !== before[iEnd - 1]!.line.path.at(-1)) {
            matchCells(before.slice(i, iEnd), after.slice(j, jEnd), kept);
        }
    });
    forEachGap(before, after, (i, iEnd, j, jEnd) => {
        if (i < iEnd && j < jEnd) {
            const replaced = before.slice(i, iEnd);
            const origins = commonUnits(
                replaced.map(({ key }) => key),
                after.slice(j, jEnd).map(({ key }) => key),
            );
            review(replaced, origins);
            origins.forEach((origin, k) => origin >= 0 && pair(before[i + origin]!, after[j + k]!));
        }
    });
    // A split at the edge of a block becomes a whole block beside it, so that concurrent typing there stays in the old one.
    forEachGap(before, after, (i, iEnd, j, jEnd) => {
        if (i === iEnd && after[j]!.kind === "end" && after[jEnd]?.kind === "end" && after[jEnd].match) {
            pair(after[jEnd].match, after[j]!);
        } else if (
            i === iEnd &&
            after[jEnd - 1]!.kind === "start" &&
            after[j - 1]?.kind === "start" &&
            after[j - 1]!.match &&
            !keepsMarker(after, j - 1, jEnd - 1)
        ) {
            pair(after[j - 1]!.match!, after[jEnd - 1]!);
        }
    });
    forEachGap(before, after, (i, iEnd, j, jEnd) => {
        if (i === iEnd && takesMarker(after, j, jEnd, suggesting)) {
            pair(after[jEnd]!.match!, after[j]!);
        }
    });
    for (const unit of after) {
        unit.line.origin ??= unit.match?.line;
    }
}
