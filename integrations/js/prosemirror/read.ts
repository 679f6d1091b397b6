// Computes the nodes of a document from stored blocks. docs/specifications/rich-text.md has the rules.

import { Fragment, type Attrs, type ContentMatch, type Node, type NodeType } from "prosemirror-model";
import {
    attrsOf,
    continued,
    dividedAt,
    LINE_BREAK,
    MARKER,
    NO_ATTRIBUTES,
    sharedDepth,
    type Block,
    type Enclosure,
    type Span,
} from "../internal/blocks.js";
import { inShownOrder } from "../internal/cells.js";
import { membersOf } from "../internal/json.js";
import type { JsonValue } from "../thalweg-local.js";
import { isBlockType, MISPLACED, type Vocabulary } from "./schema.js";
import { completeTable, mergedCell, type Draft } from "./tables.js";

/** Characters of a block that do not take one position in the editor: their index in its content, and their size there. */
export type Irregular = readonly (readonly [index: number, size: number])[];

/** A block of the editor, a stored block, or usually both. The leaves of a document cover the editor and the text. */
export interface Leaf {
    /** Undefined for a block that is shown only because the schema requires it. */
    readonly block: Block | undefined;
    /** Undefined for a block that the schema has no place for. */
    readonly type: NodeType | undefined;
    /** A block that is shown in an earlier cell or row has two leaves with this member: one there, and a later one where it is stored. */
    readonly moved?: Block | undefined;
    /** The number of its positions in the editor before its node, which open and close containers. */
    readonly lead: number;
    /** The size of its node. */
    readonly size: number;
    /** The number of all its positions in the editor. */
    readonly extent: number;
    /** Whether it is the first leaf of a child of the document. */
    readonly top: boolean;
    readonly irregular: Irregular;
    /** The stored entry of each container that it is shown in. */
    readonly entries: readonly (Enclosure | undefined)[];
}

export interface Reading {
    readonly nodes: Fragment;
    readonly leaves: Leaf[];
    /** The state of the document's content expression after the nodes. */
    readonly match: ContentMatch;
}

interface Step {
    readonly type: NodeType;
    readonly attrs: Attrs;
    readonly entry?: Enclosure;
}

/** Returns the inline nodes for the content of a block. */
export function readInline(
    vocabulary: Vocabulary,
    parent: NodeType,
    content: readonly Span[],
): { nodes: Fragment; irregular: Irregular } {
    const { schema, lineBreak } = vocabulary;
    const allowed = vocabulary.childrenOf(parent);
    const nodes: Node[] = [];
    const irregular: [number, number][] = [];
    let index = 0;
    for (const { insert, attributes = NO_ATTRIBUTES } of content) {
        const marks = vocabulary.readMarks(attributes, parent);
        if (insert === MARKER) {
            const type = typeof attributes.$embed === "string" ? vocabulary.nodeType(attributes.$embed) : undefined;
            const fits = type !== undefined && type !== lineBreak && allowed.has(type);
            if (type && !fits) {
                vocabulary.policy.report(attributes.$embed as string, MISPLACED);
            }
            const attrs = fits ? vocabulary.readAttrs(type, attrsOf(attributes)) : undefined;
            const text =
                typeof attributes.$text === "string" && attributes.$text !== "" && type?.inlineContent
                    ? schema.text(attributes.$text)
                    : null;
            const node = attrs && type!.createAndFill(attrs, text, marks);
            if (node) {
                nodes.push(node);
            }
            if (node?.nodeSize !== 1) {
                irregular.push([index, node?.nodeSize ?? 0]);
            }
        } else if (!allowed.has(schema.nodes.text!)) {
            vocabulary.policy.report("text", MISPLACED);
            insert.split("").forEach((_, i) => irregular.push([index + i, 0]));
        } else if (parent.whitespace === "pre") {
            nodes.push(schema.text(insert.replaceAll(LINE_BREAK, "\n"), marks));
        } else {
            (lineBreak && allowed.has(lineBreak) ? insert.split(LINE_BREAK) : [insert]).forEach((line, i) => {
                if (i > 0) {
                    nodes.push(lineBreak!.create(null, null, marks));
                }
                if (line !== "") {
                    nodes.push(schema.text(line, marks));
                }
            });
        }
        index += insert.length;
    }
    return { nodes: Fragment.fromArray(nodes), irregular };
}

/** Calls a function for each node without child blocks, with the containers around it. */
export function forEachLeaf(
    nodes: Fragment,
    start: number,
    visit: (node: Node, position: number, path: readonly Place[]) => void,
    path: readonly Place[] = [],
): void {
    nodes.forEach((node, offset) => {
        if (node.isTextblock || node.childCount === 0) {
            visit(node, start + offset, path);
        } else {
            forEachLeaf(node.content, start + offset + 1, visit, [...path, { node, position: start + offset }]);
        }
    });
}

/** A container in a document. All of its leaves have the same object in their paths. */
export interface Place {
    readonly node: Node;
    readonly position: number;
}

type Open = Draft & { match: ContentMatch };

class Reader {
    readonly #root: Open;
    readonly #open: Open[];
    readonly #entries = new Map<Node, Enclosure | undefined>();
    readonly #shown = new Map<Node, { readonly block: Block; readonly irregular: Irregular }>();
    readonly #blocks: Block[] = [];
    readonly #moved = new Set<Block>();
    /* The attribute $merged of the last marker. */
    #merged: JsonValue | undefined;

    constructor(
        private readonly vocabulary: Vocabulary,
        match: ContentMatch,
    ) {
        this.#root = { type: vocabulary.schema.topNodeType, attrs: {}, children: [], match };
        this.#open = [this.#root];
    }

    /** Adds stored blocks in the order in which they are shown. */
    addAll(stored: readonly Block[], shown: readonly Block[]): void {
        const parts = new Map<Block, Block[]>();
        let next = 0;
        for (const block of shown) {
            this.#add(block);
            parts.set(block, this.#blocks.splice(0));
            if (block !== stored[next]) {
                parts.get(block)!.forEach((part) => this.#moved.add(part));
            }
            while (parts.has(stored[next]!)) {
                next++;
            }
        }
        stored.forEach((block) => parts.get(block)!.forEach((part) => this.#blocks.push(part)));
    }

    #add(block: Block): void {
        const {
            vocabulary,
            vocabulary: { paragraph },
        } = this;
        const type = block.marker ? vocabulary.nodeType(block.type) : paragraph;
        const attrs = type && isBlockType(type) ? vocabulary.readAttrs(type, block.attrs) : undefined;
        if (attrs && type!.isLeaf && block.content.length > 0) {
            this.#add({ ...block, content: [], closed: false, length: 1 });
            this.#add({
                ...block,
                type: "paragraph",
                attrs: NO_ATTRIBUTES,
                containers: continued(block.containers),
                marker: undefined,
                length: block.length - 1,
            });
            return;
        }
        const parts = type && type !== paragraph && block.type !== "heading" ? undefined : this.#aroundImages(block);
        if (parts) {
            parts.forEach((part) => this.#add(part));
            return;
        }
        this.#blocks.push(block);
        if (block.marker) {
            this.#merged = block.marker.$merged;
        } else if (this.#moveToMergedCell(block)) {
            return;
        }
        const chain = this.#chain(block.containers);
        if (!(attrs && this.#place(block, chain, { type: type!, attrs }))) {
            if (type && (attrs || !isBlockType(type))) {
                vocabulary.policy.report(block.type, MISPLACED);
            }
            this.#place(block, chain, { type: paragraph, attrs: vocabulary.readAttrs(paragraph) ?? {} });
        }
        for (const entry of block.containers) {
            if (vocabulary.nodes.has(entry.type) && !this.#open.some((open) => open.entry?.type === entry.type)) {
                vocabulary.policy.report(entry.type, MISPLACED);
            }
        }
    }

    /* If the schema has images only as blocks, returns the parts into which the inline images of a block divide it. */
    #aroundImages(block: Block): Block[] | undefined {
        const { vocabulary } = this;
        const image = vocabulary.nodes.get("image");
        const isImage = ({ insert, attributes }: Span) =>
            insert === MARKER &&
            attributes?.$embed === "image" &&
            vocabulary.readAttrs(image!, attrsOf(attributes)) !== undefined;
        return image?.isBlock &&
            image.isLeaf &&
            block.content.some(isImage) &&
            vocabulary
                .childrenOf(this.#chain(block.containers).at(-1)?.type ?? vocabulary.schema.topNodeType)
                .has(image)
            ? dividedAt(block, isImage)
            : undefined;
    }

    /* Text that was typed in a cell while another user merged it with one above. */
    #moveToMergedCell(block: Block): boolean {
        const { paragraph } = this.vocabulary;
        const tables = this.#merged ? this.#open.filter(({ type }) => type.spec.tableRole === "table") : [];
        const cell = tables.map((table) => mergedCell(table, membersOf(this.#merged))).findLast((found) => found) as
            | Open
            | undefined;
        const match = cell && !this.#open.includes(cell) ? cell.match.matchType(paragraph) : undefined;
        if (!match?.validEnd) {
            return false;
        }
        cell!.match = match;
        cell!.children.push(this.#show(paragraph, this.vocabulary.readAttrs(paragraph) ?? {}, block));
        this.#moved.add(block);
        return true;
    }

    #show(type: NodeType, attrs: Attrs, block: Block): Node {
        const { nodes, irregular } = readInline(this.vocabulary, type, block.content);
        const node = type.create(attrs, nodes);
        this.#shown.set(node, { block, irregular });
        return node;
    }

    /* Keeps the known containers that lead, without a gap, to one that can hold blocks: a list and its item, for example. */
    #chain(containers: readonly Enclosure[]): Step[] {
        const { vocabulary } = this;
        const known: Step[] = [];
        for (const entry of containers) {
            const type = vocabulary.nodeType(entry.type);
            const attrs = type?.isBlock && !isBlockType(type) ? vocabulary.readAttrs(type, entry.attrs) : undefined;
            if (attrs) {
                known.push({ type: type!, attrs, entry });
            }
        }
        const chain: Step[] = [];
        for (let start = 0; start < known.length; start++) {
            let parent = chain.at(-1)?.type ?? vocabulary.schema.topNodeType;
            for (let end = start; end < known.length && vocabulary.childrenOf(parent).has(known[end]!.type); end++) {
                parent = known[end]!.type;
                const children = vocabulary.childrenOf(parent);
                if (children.has(vocabulary.paragraph) || [...children].some(isBlockType)) {
                    chain.push(...known.slice(start, end + 1));
                    start = end;
                    break;
                }
            }
        }
        return chain;
    }

    /* A block that the open containers have no room for begins new ones. If that does not help, it moves out of them. */
    #place(block: Block, chain: readonly Step[], leaf: Step): boolean {
        const common = sharedDepth(
            this.#open.slice(1).map(({ entry }) => entry!),
            chain.map(({ entry }) => entry!),
        );
        for (let depth = chain.length; depth >= 0; depth--) {
            for (let shared = Math.min(common, depth); shared >= 0; shared--) {
                const steps = [...chain.slice(shared, depth), leaf];
                const fillers = steps.map(({ type, attrs }, i) => {
                    const match = i === 0 ? this.#open[shared]!.match : steps[i - 1]!.type.contentMatch;
                    return match.matchType(type) ? Fragment.empty : match.fillBefore(Fragment.from(type.create(attrs)));
                });
                if (!fillers.includes(null)) {
                    this.#closeTo(shared);
                    steps.forEach((step, i) => this.#append(step, fillers[i]!, step === leaf ? block : undefined));
                    return true;
                }
            }
        }
        return false;
    }

    #append({ type, attrs, entry }: Step, filler: Fragment, block: Block | undefined): void {
        const parent = this.#open.at(-1)!;
        parent.children.push(...filler.content);
        parent.match = parent.match.matchFragment(filler)!.matchType(type)!;
        if (block) {
            parent.children.push(this.#show(type, attrs, block));
        } else {
            const draft = { type, attrs, entry, children: [], match: type.contentMatch };
            parent.children.push(draft);
            this.#open.push(draft);
        }
    }

    #closeTo(depth: number): void {
        while (this.#open.length > depth + 1) {
            const { children, match } = this.#open.pop()!;
            children.push(...(match.fillBefore(Fragment.empty, true)?.content ?? []));
        }
    }

    #build(draft: Draft | Node): Node {
        if ("nodeSize" in draft) {
            return draft;
        }
        if (draft.type.spec.tableRole === "table") {
            completeTable(draft, this.vocabulary);
        }
        const node = draft.type.create(
            draft.attrs,
            draft.children.map((child) => this.#build(child)),
        );
        this.#entries.set(node, draft.entry);
        return node;
    }

    /** Returns undefined if a block was moved to another child of the document. */
    finish(last: boolean): Reading | undefined {
        this.#closeTo(last ? -1 : 0);
        return this.#leaves(Fragment.fromArray(this.#root.children.map((child) => this.#build(child))));
    }

    #leaves(nodes: Fragment): Reading | undefined {
        const leaves: { -readonly [Name in keyof Leaf]: Leaf[Name] }[] = [];
        const indexes = new Map(this.#blocks.map((block, index) => [block, index]));
        const shownEarlier = new Set<Block>();
        let next = 0;
        let isOrdered = true;
        const hideUntil = (index: number) => {
            for (; next < index; next++) {
                const block = this.#blocks[next]!;
                const moved = shownEarlier.has(block) ? block : undefined;
                leaves.push({
                    block,
                    moved,
                    type: undefined,
                    lead: 0,
                    size: 0,
                    extent: 0,
                    top: false,
                    irregular: [],
                    entries: [],
                });
            }
        };
        nodes.forEach((child) => {
            let end = 0;
            let lastMoved = -1;
            forEachLeaf(Fragment.from(child), 0, (node, position, path) => {
                const shown = this.#shown.get(node);
                const index = shown ? indexes.get(shown.block)! : 0;
                const moved = shown && this.#moved.has(shown.block) ? shown.block : undefined;
                isOrdered &&= !shown || index >= next;
                if (moved) {
                    shownEarlier.add(moved);
                    lastMoved = Math.max(lastMoved, index);
                } else {
                    hideUntil(index);
                }
                leaves.push({
                    block: shown && !moved ? this.#blocks[next++] : undefined,
                    moved,
                    type: node.type,
                    lead: position - end,
                    size: node.nodeSize,
                    extent: position + node.nodeSize - end,
                    top: end === 0,
                    irregular: shown?.irregular ?? [],
                    entries: path.map((place) => this.#entries.get(place.node)),
                });
                end = position + node.nodeSize;
            });
            leaves.at(-1)!.extent += child.nodeSize - end;
            hideUntil(lastMoved + 1);
        });
        hideUntil(this.#blocks.length);
        return isOrdered ? { nodes, leaves, match: this.#root.match } : undefined;
    }
}

/**
 * Reads children of a document.
 *
 * @param match the state of the document's content expression before them
 * @param last whether the document ends with them
 */
export function readNodes(
    vocabulary: Vocabulary,
    blocks: readonly Block[],
    match: ContentMatch,
    last: boolean,
): Reading {
    const read = (shown: readonly Block[]) => {
        const reader = new Reader(vocabulary, match);
        reader.addAll(blocks, shown);
        return reader.finish(last);
    };
    const reading = read(vocabulary.nodes.has("tableRow") ? inShownOrder(blocks) : blocks);
    // A block that no cell can hold divides its table, whose rows then keep their stored order.
    return reading ?? read(blocks)!;
}
