// Changes a document so that decorations, node views and positions survive wherever its content does.

import { Fragment, Slice, type Node } from "prosemirror-model";
import { ReplaceStep, StepMap, type Transform } from "prosemirror-transform";
import { commonUnits } from "../internal/diff.js";

/* Tiptap's work for a step grows with the square of its ranges. */
const MAX_RANGES = 500;
/* If one version has this many times the tokens of the other, as after deleting everything, they agree only by chance. */
const MAX_RATIO = 1000;

type Gap = [i: number, iEnd: number, j: number, jEnd: number];

/**
 * A replacement that maps positions as if it had replaced only what differs. Separate steps cannot do this: the schema
 * forbids most states between them, such as a list that has been opened but not closed.
 */
class SparseStep extends ReplaceStep {
    constructor(
        from: number,
        to: number,
        slice: Slice,
        private readonly differences: StepMap,
    ) {
        super(from, to, slice);
    }

    override getMap(): StepMap {
        return this.differences;
    }
}

/** Widens a step to the code blocks at its ends, with the same effect. Tiptap highlights code again only if a step covers its block. */
export function coveringCode(doc: Node, step: ReplaceStep): ReplaceStep {
    const start = doc.resolve(step.from);
    const end = doc.resolve(step.to);
    const from = start.parent.type.spec.code ? start.before() : step.from;
    const to = end.parent.type.spec.code ? end.after() : step.to;
    const after = from < step.from || to > step.to ? step.apply(doc).doc : null;
    return after
        ? new SparseStep(from, to, after.slice(from, to + after.content.size - doc.content.size), step.getMap())
        : step;
}

/** What follows each position of some nodes: a character, a node without content, or the start or end of a node. */
class Tokens {
    readonly keys: string[] = [];
    /** By the position of their start. */
    readonly nodes = new Map<number, Node>();
    /** The start of each node, by the position of its end. */
    readonly starts = new Map<number, number>();

    constructor(nodes: Fragment) {
        nodes.forEach((node) => this.#add(node));
    }

    #add(node: Node): void {
        const { keys } = this;
        const start = keys.length;
        if (node.isText) {
            node.text!.split("").forEach((character) => keys.push(character));
            return;
        }
        this.nodes.set(start, node);
        keys.push(`<${node.type.name}${node.isLeaf && node.isBlock ? "\n" : ""}`);
        if (!node.isLeaf) {
            node.forEach((child) => this.#add(child));
            this.starts.set(keys.length, start);
            keys.push(`>${node.type.name}${node.isTextblock ? "\n" : ""}`);
        }
    }
}

const fingerprint = (node: Node) =>
    `${node.type.name} ${node.nodeSize} ${JSON.stringify(node.attrs)} ${node.textContent}`;

/** The tokens that two versions have in common. */
class Correspondence {
    /** For each old token, the position of the new one, or -1. They ascend. */
    readonly #targets: Int32Array;
    readonly #origins: Int32Array;
    /* The old nodes that are gone from their places, by their fingerprints. They may have moved. */
    readonly #removed = new Map<string, Node>();

    constructor(
        private readonly old: Tokens,
        private readonly next: Tokens,
        known: Int32Array | undefined,
    ) {
        this.#targets = new Int32Array(old.keys.length).fill(-1);
        this.#origins = new Int32Array(next.keys.length).fill(-1);
        // The parts of a divided row or cell can change their order, which the map of a step cannot express.
        let last = -1;
        known?.forEach((j, i) => {
            if (j > last && old.keys[i] === next.keys[j]) {
                this.#pair(i, j);
                last = j;
            }
        });
        for (const [i, iEnd, j, jEnd] of this.gaps()) {
            this.#fill(i, iEnd, j, jEnd);
        }
        old.nodes.forEach((node, i) => this.#targets[i]! < 0 && this.#removed.set(fingerprint(node), node));
    }

    #pair(i: number, j: number): void {
        this.#targets[i] = j;
        this.#origins[j] = i;
    }

    /* The start of a container belongs to the content after it, and its end to that start. */
    #fill(i: number, iEnd: number, j: number, jEnd: number): void {
        const { old, next } = this;
        while (
            i < iEnd &&
            j < jEnd &&
            old.nodes.get(iEnd - 1)?.isLeaf === false &&
            old.keys[iEnd - 1] === next.keys[jEnd - 1]
        ) {
            this.#pair(--iEnd, --jEnd);
        }
        for (let end = i; end < iEnd; end++) {
            const start = this.#targets[old.starts.get(end) ?? -1] ?? -1;
            const target = start < 0 ? -1 : start + next.nodes.get(start)!.nodeSize - 1;
            if (target >= j && target < jEnd) {
                this.#compare(i, end, j, target);
                this.#pair(end, target);
                i = end + 1;
                j = target + 1;
            }
        }
        this.#compare(i, iEnd, j, jEnd);
    }

    #compare(i: number, iEnd: number, j: number, jEnd: number): void {
        if (Math.max(iEnd - i, jEnd - j) < MAX_RATIO * Math.min(iEnd - i, jEnd - j)) {
            commonUnits(this.old.keys.slice(i, iEnd), this.next.keys.slice(j, jEnd)).forEach(
                (origin, k) => origin >= 0 && this.#pair(i + origin, j + k),
            );
        }
    }

    /** Returns the ranges of both versions between their common tokens. */
    gaps(): Gap[] {
        const gaps: Gap[] = [];
        for (let i = 0, j = 0, end = 0; end <= this.#targets.length; end++) {
            const target = this.#targets[end] ?? this.#origins.length;
            if (target >= 0) {
                if (end > i || target > j) {
                    gaps.push([i, end, j, target]);
                }
                i = end + 1;
                j = target + 1;
            }
        }
        return gaps;
    }

    #takeRemoved(like: Node): Node | undefined {
        const key = this.#removed.size > 0 ? fingerprint(like) : "";
        const node = this.#removed.get(key);
        this.#removed.delete(key);
        return node;
    }

    /** Returns new nodes with the old objects for those that are unchanged. A view finds its node views by them. */
    reuse(nodes: Fragment, start = 0): Fragment {
        const children: Node[] = [];
        nodes.forEach((node, offset) => {
            const old = node.isText
                ? undefined
                : (this.old.nodes.get(this.#origins[start + offset]!) ?? this.#takeRemoved(node));
            children.push(
                old?.eq(node) ? old : node.isLeaf ? node : node.copy(this.reuse(node.content, start + offset + 1)),
            );
        });
        return Fragment.fromArray(children);
    }
}

/** Joins the gaps that are nearest to each other if there are too many. The binding restores carets and highlights between them. */
function limited(gaps: readonly Gap[]): readonly Gap[] {
    if (gaps.length <= MAX_RANGES) {
        return gaps;
    }
    const distance = (k: number) => (k === 0 ? Infinity : gaps[k]![0] - gaps[k - 1]![1]);
    const firsts = [...gaps.keys()]
        .sort((one, other) => distance(other) - distance(one))
        .slice(0, MAX_RANGES)
        .sort((one, other) => one - other);
    return firsts.map((k, n) => {
        const first = gaps[k]!;
        const last = gaps[(firsts[n + 1] ?? gaps.length) - 1]!;
        return [first[0], last[1], first[2], last[3]];
    });
}

/**
 * Replaces the children of the document between two positions.
 *
 * @param known for each position of the old children, that of the same token in the new ones, or -1. The others are compared.
 */
export function replaceChildren(tr: Transform, from: number, to: number, children: Fragment, known?: Int32Array): void {
    const old = tr.doc.content.cut(from, to);
    const first = old.findDiffStart(children);
    if (first === null) {
        return;
    }
    if (!known && old.size <= 2) {
        // A new editor has nothing to keep, and its text can be long.
        tr.step(new ReplaceStep(from, to, new Slice(children, 0, 0)));
        return;
    }
    const common = new Correspondence(new Tokens(old), new Tokens(children), known);
    const gaps = limited(common.gaps());
    const map = new StepMap(gaps.flatMap(([i, iEnd, j, jEnd]) => [from + i, iEnd - i, jEnd - j]));
    const nodes = common.reuse(children);
    // Plugins read the range and the slice of a step, so these leave out the equal ends.
    const start = Math.min(first, gaps[0]?.[0] ?? first);
    const end = Math.min(
        old.size - Math.max(old.findDiffEnd(nodes)!.a, gaps.at(-1)?.[1] ?? 0, start),
        nodes.size - start,
    );
    const narrow = new SparseStep(from + start, to - end, tr.doc.copy(nodes).slice(start, nodes.size - end), map);
    if (tr.maybeStep(coveringCode(tr.doc, narrow)).failed) {
        tr.step(new SparseStep(from, to, new Slice(nodes, 0, 0), map));
    }
}
