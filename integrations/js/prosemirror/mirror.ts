// A copy of the text, divided into leaves, with the document that it stands for.

import { Fragment, Slice, type Node, type Schema } from "prosemirror-model";
import { ReplaceStep, type Transform } from "prosemirror-transform";
import { isEmbed, MARKER, readBlocks, type Block, type Span } from "../internal/blocks.js";
import { dependsOnNeighbours, inOwnCells, storedKey } from "../internal/cells.js";
import { sameJson } from "../internal/json.js";
import { consumed } from "../internal/edits.js";
import type { Policy } from "../internal/safe.js";
import type { Edit } from "../thalweg-local.js";
import { readInline, readNodes, type Leaf, type Reading } from "./read.js";
import { Vocabulary } from "./schema.js";
import { applyEdits, changesOf, joinChanges, spansOf, type Change } from "./spans.js";
import { coveringCode, replaceChildren } from "./steps.js";

/* Each change can read the same long list again. */
const MAX_SEPARATE_CHANGES = 20;

/** The start of a leaf: its index, and its position in the text and in the editor. */
export interface Boundary {
    readonly index: number;
    readonly offset: number;
    readonly position: number;
}

/** Whole children of the document. */
export interface Region {
    readonly start: Boundary;
    readonly end: Boundary;
}

/** What a region becomes by a change. */
export interface Revision extends Region, Reading {}

const START: Boundary = { index: 0, offset: 0, position: 0 };

const lengthOf = (leaf: Leaf): number => leaf.block?.length ?? 0;

/** Returns the number of characters of a leaf before its content. */
export const markerLength = (leaf: Leaf): number => ((leaf.block ?? leaf.moved)?.marker ? 1 : 0);

/** Returns the index in the stored content of a leaf for an offset in its node. It is after hidden characters. */
export function storedIndex(leaf: Leaf, offset: number): number {
    let shift = 0;
    for (const [index, size] of leaf.irregular) {
        if (index + shift + size > offset) {
            return Math.min(index, offset - shift);
        }
        shift += size - 1;
    }
    return offset - shift;
}

/** Returns where the blocks of some leaves begin in the text. */
export function storedOffsets(leaves: readonly Leaf[], start: number): Map<Block | undefined, number> {
    let end = start;
    return new Map(leaves.map((leaf) => [leaf.block, (end += lengthOf(leaf)) - lengthOf(leaf)]));
}

/** Returns for each character of some leaves the position in the editor of what it stands for, or -1. Both count from 0. */
function positionsOf(leaves: readonly Leaf[]): Int32Array {
    const positions = new Int32Array(leaves.reduce((sum, leaf) => sum + lengthOf(leaf), 0)).fill(-1);
    const offsets = storedOffsets(leaves, 0);
    let start = 0;
    for (const leaf of leaves) {
        const block = leaf.type && (leaf.block ?? leaf.moved);
        const offset = offsets.get(block)!;
        if (block?.marker) {
            positions[offset] = start + leaf.lead;
        }
        if (leaf.type?.isTextblock && block) {
            const sizes = new Map(leaf.irregular);
            // The line feed stands for the end of the node.
            for (let index = 0, position = start + leaf.lead + 1; index < block.length - markerLength(leaf); index++) {
                const size = sizes.get(index) ?? 1;
                positions[offset + markerLength(leaf) + index] = size > 0 ? position : -1;
                position += size;
            }
        }
        start += leaf.extent;
    }
    return positions;
}

export class Mirror {
    readonly vocabulary: Vocabulary;
    doc: Node;
    leaves: Leaf[];
    /** The length of the text. */
    length: number;
    /* Where the last search has ended. The next one is usually near it. */
    #near = START;

    constructor(schema: Schema, contents: readonly Edit[], policy: Policy) {
        this.vocabulary = new Vocabulary(schema, policy);
        const { nodes, leaves } = readNodes(
            this.vocabulary,
            inOwnCells(readBlocks(contents)),
            schema.topNodeType.contentMatch,
            true,
        );
        this.doc = schema.topNodeType.create(null, nodes);
        this.leaves = leaves;
        this.length = leaves.reduce((sum, leaf) => sum + lengthOf(leaf), 0);
    }

    #next({ index, offset, position }: Boundary): Boundary {
        const leaf = this.leaves[index]!;
        return { index: index + 1, offset: offset + lengthOf(leaf), position: position + leaf.extent };
    }

    #previous({ index, offset, position }: Boundary): Boundary {
        const leaf = this.leaves[index - 1]!;
        return { index: index - 1, offset: offset - lengthOf(leaf), position: position - leaf.extent };
    }

    /* Returns the last leaf that begins at or before a position of the text or of the editor. */
    #find(target: number, inText: boolean): Boundary {
        const { leaves } = this;
        let { index, offset, position } = this.#near;
        while (index > 0 && (inText ? offset : position) > target) {
            const leaf = leaves[--index]!;
            offset -= lengthOf(leaf);
            position -= leaf.extent;
        }
        for (; index < leaves.length - 1; index++) {
            const leaf = leaves[index]!;
            if ((inText ? offset + lengthOf(leaf) : position + leaf.extent) > target) {
                break;
            }
            offset += lengthOf(leaf);
            position += leaf.extent;
        }
        return (this.#near = { index, offset, position });
    }

    /* The end of a block without a line feed belongs to that block. */
    #findText(offset: number): Boundary {
        const before = offset > 0 ? this.#find(offset - 1, true) : undefined;
        const leaf = before && this.leaves[before.index]!;
        return (leaf?.type?.isTextblock || leaf?.moved) && leaf.block?.closed === false
            ? before!
            : this.#find(offset, true);
    }

    /** Returns the leaf at a position of the editor. */
    leafAt(position: number): Boundary {
        return this.#find(position, false);
    }

    /** Returns the block with a character of the text, and where it begins. */
    blockAt(position: number): { block: Block | undefined; offset: number } {
        const { index, offset } = this.#find(position, true);
        return { block: this.leaves[index]?.block, offset };
    }

    /** Returns the block that a leaf shows, and where it is stored. */
    blockOf(at: Boundary): { block: Block | undefined; offset: number } {
        const { block, moved } = this.leaves[at.index]!;
        return { block: block ?? moved, offset: (moved && !block ? this.#otherLeaf(at) : at).offset };
    }

    /** Returns the position in the text for one in the editor. */
    toText(position: number): number {
        const at = this.leafAt(position);
        const leaf = this.leaves[at.index]!;
        const inside = position - at.position - leaf.lead;
        const { block, offset } = this.blockOf(at);
        if (inside < 0 || !block || (inside === 0 && !leaf.moved)) {
            return at.offset;
        }
        return (
            offset +
            (inside >= leaf.size ? block.length : inside === 0 ? 0 : markerLength(leaf) + storedIndex(leaf, inside - 1))
        );
    }

    /* Returns the leaf that stores a moved block for the one that shows it, and the reverse. */
    #otherLeaf(at: Boundary): Boundary {
        const { block, moved } = this.leaves[at.index]!;
        let other = at;
        do {
            other = block ? this.#previous(other) : this.#next(other);
        } while (this.leaves[other.index]!.moved !== moved);
        return other;
    }

    /** Returns the position in the editor for one in the text. It is outside of blocks if that is. */
    toEditor(offset: number): number {
        const stored = this.#findText(offset);
        const { block, moved } = this.leaves[stored.index]!;
        const at = moved && block ? this.#otherLeaf(stored) : stored;
        const leaf = this.leaves[at.index]!;
        const start = at.position + leaf.lead;
        const index = offset - stored.offset - markerLength(leaf);
        if (index < 0 || !leaf.type?.isTextblock) {
            return start + (index < 0 ? 0 : leaf.size);
        }
        const inside = leaf.irregular.reduce((sum, [other, size]) => sum + (other < index ? size - 1 : 0), index);
        return start + Math.min(1 + inside, leaf.size - (block?.closed ? 0 : 1));
    }

    /** Returns the range of the text for the child of the document at a position of the editor. */
    childAt(position: number): [from: number, to: number] {
        let start = this.leafAt(position);
        let end = this.#next(start);
        while (start.index > 0 && !this.leaves[start.index]!.top) {
            start = this.#previous(start);
        }
        while (this.leaves[end.index]?.top === false) {
            end = this.#next(end);
        }
        return [start.offset, end.offset];
    }

    /** Returns the children of the document with some leaves, and with the stored block on each side, which they can affect. */
    around(first: Boundary, last: Boundary): Region {
        const { leaves } = this;
        // The outermost blocks must be read alike without those beyond them.
        const isBound = (index: number, found: boolean) => {
            const { block, type } = leaves[index]!;
            return !dependsOnNeighbours(block) && (found || (block !== undefined && type !== undefined));
        };
        let start = first;
        for (
            let found = false;
            start.index > 0 && !(found && leaves[start.index]!.top);
            found = isBound(start.index, found)
        ) {
            start = this.#previous(start);
        }
        // The parts around an inline image become one block again if that turns into code.
        const isPart = (index: number) =>
            isEmbed(leaves[index]!.block) || (isEmbed(leaves[index - 1]!.block) && !leaves[index - 1]!.block!.closed);
        let end = this.#next(last);
        for (
            let found = false;
            end.index < leaves.length && !(found && leaves[end.index]!.top && !isPart(end.index));
            end = this.#next(end)
        ) {
            found = isBound(end.index, found);
        }
        return { start, end };
    }

    /** Does the same for a range of the text. */
    aroundText(at: number, length: number): Region {
        return this.around(this.#find(at, true), this.#find(at + length, true));
    }

    /** Returns what a region becomes by edits that begin at a position in it. The result can reach further. */
    revise({ start, end }: Region, at: number, edits: readonly Edit[]): Revision {
        const { doc, leaves } = this;
        const stored = leaves.slice(start.index, end.index).flatMap(({ block }) => block ?? []);
        // A first block without a marker is unchanged, and has inherited its containers before.
        const inherited = start.offset > 0 ? stored[0]?.containers : undefined;
        const blocks = inOwnCells(readBlocks(applyEdits(stored.flatMap(spansOf), at - start.offset, edits), inherited));
        const matchAt = ({ position }: Boundary) => doc.contentMatchAt(doc.resolve(position).index(0));
        const last = end.index === leaves.length;
        const reading = readNodes(this.vocabulary, blocks, matchAt(start), last);
        if (
            last ||
            (reading.match === matchAt(end) &&
                !dependsOnNeighbours(blocks.at(-1)) &&
                sameJson(blocks.at(-1)?.containers, stored.at(-1)?.containers))
        ) {
            return { start, end, ...reading };
        }
        return this.revise(
            { start, end: { index: leaves.length, offset: this.length, position: doc.content.size } },
            at,
            edits,
        );
    }

    /** Adopts a revision. The caller updates `doc`. */
    commit({ start, end, leaves }: Revision): void {
        this.leaves = this.leaves.slice(0, start.index).concat(leaves, this.leaves.slice(end.index));
        this.length += leaves.reduce((sum, leaf) => sum + lengthOf(leaf), start.offset - end.offset);
        this.#near = start;
    }

    /** Returns whether a change of only text in a leaf has the same positions in the editor, and leaves other leaves alone. */
    isSimple(leaf: Leaf, growth: number): boolean {
        return (
            leaf.block !== undefined &&
            leaf.type?.isTextblock === true &&
            leaf.irregular.length === 0 &&
            !dependsOnNeighbours(leaf.block) &&
            (leaf.block.marker !== undefined || leaf.size + growth > 2)
        );
    }

    /** Adopts a simple change that begins at an index of a leaf's content. The caller updates `doc`. */
    commitSimple(at: Boundary, index: number, edits: readonly Edit[], growth: number): void {
        const leaf = this.leaves[at.index]!;
        const block = {
            ...leaf.block!,
            content: applyEdits(leaf.block!.content, index, edits),
            length: leaf.block!.length + growth,
        };
        this.leaves[at.index] = { ...leaf, block, size: leaf.size + growth, extent: leaf.extent + growth };
        this.length += growth;
        this.#near = at;
    }

    /** Follows a change of the text, and adds the steps for it to a transform of `doc`. */
    receive(edits: readonly Edit[], tr: Transform): void {
        const changes = changesOf(edits, MAX_SEPARATE_CHANGES);
        for (let change = changes.pop(); change; change = changes.pop()) {
            if (!this.#receiveSimple(change, tr)) {
                let region = this.aroundText(change.at, change.length);
                // Between the changes of one command, a list or table can have another shape, which would cost its decorations.
                while (changes.length > 0 && changes.at(-1)!.at + changes.at(-1)!.length >= region.start.offset) {
                    change = joinChanges([changes.pop()!, change]);
                    region = this.aroundText(change.at, change.length);
                }
                this.commit(this.preview(region, change.at, change.edits, tr));
            }
            this.doc = tr.doc;
        }
    }

    /** Does the same as {@link revise}, and adds the steps for that to a transform of `doc`. */
    preview(region: Region, at: number, edits: readonly Edit[], tr: Transform): Revision {
        const revision = this.revise(region, at, edits);
        replaceChildren(
            tr,
            revision.start.position,
            revision.end.position,
            revision.nodes,
            this.#retained(revision, at, edits),
        );
        return revision;
    }

    /* Returns for each position of a region where its character is after a change, or -1. */
    #retained({ start, end, leaves }: Revision, at: number, edits: readonly Edit[]): Int32Array {
        const before = positionsOf(this.leaves.slice(start.index, end.index));
        const after = positionsOf(leaves);
        const targets = new Int32Array(end.position - start.position).fill(-1);
        let i = 0;
        let j = 0;
        for (const edit of [{ retain: at - start.offset }, ...edits, { retain: before.length }]) {
            for (let k = 0; "retain" in edit && k < edit.retain && i + k < before.length; k++) {
                if (before[i + k]! >= 0) {
                    targets[before[i + k]!] = after[j + k]!;
                }
            }
            i += consumed(edit);
            j += "insert" in edit ? edit.insert.length : "retain" in edit ? edit.retain : 0;
        }
        return targets;
    }

    #receiveSimple({ at: offset, length, edits }: Change, tr: Transform): boolean {
        const inserted: Span[] = [];
        let growth = -length;
        for (const edit of edits) {
            if (
                "retain" in edit ||
                ("insert" in edit && (edit.insert.includes("\n") || edit.insert.includes(MARKER)))
            ) {
                return false;
            }
            if ("insert" in edit) {
                inserted.push(edit);
                growth += edit.insert.length;
            }
        }
        const at = this.#findText(offset);
        const leaf = this.leaves[at.index];
        const index = leaf ? offset - at.offset - markerLength(leaf) : -1;
        if (
            !leaf ||
            index < 0 ||
            index + length > leaf.size - 2 ||
            !this.isSimple(leaf, growth) ||
            (!(leaf.block!.marker && leaf.block!.closed) && inserted.some(storedKey))
        ) {
            return false;
        }
        const { nodes } =
            inserted.length > 0 ? readInline(this.vocabulary, leaf.type!, inserted) : { nodes: Fragment.empty };
        const from = at.position + leaf.lead + 1 + index;
        const step = new ReplaceStep(from, from + length, new Slice(nodes, 0, 0));
        if (nodes.size !== length + growth || tr.maybeStep(coveringCode(tr.doc, step)).failed) {
            return false;
        }
        this.commitSimple(at, index, edits, growth);
        return true;
    }
}
