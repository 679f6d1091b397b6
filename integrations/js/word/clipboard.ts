// Copies have their labels. A clause whose words are all selected is cut, pasted and dragged as a block, with its number and id.

import { DOMSerializer, type Fragment, type Node, type Schema, type Slice } from "prosemirror-model";
import { Plugin, Selection, type Transaction } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { labelOf } from "./display.js";
import { clauseOf, formatOf, ID, NOTE, NOTE_ID, noteOf, NUMBER } from "./format.js";
import { entriesOf } from "./outline.js";

/* Returns the range of the selected blocks, if the first one is a clause and none is selected in part. */
function wholeClauses({ $from, $to }: Selection): { from: number; to: number } | undefined {
    const isWhole =
        clauseOf($from.parent) &&
        $from.parentOffset === 0 &&
        $from.pos < $to.pos &&
        $to.parent.isTextblock &&
        $from.node(-1) === $to.node(-1);
    const to = !isWhole
        ? undefined
        : $to.parentOffset === 0
          ? $to.before()
          : $to.pos === $to.end()
            ? $to.after()
            : undefined;
    return to === undefined ? undefined : { from: $from.before(), to };
}

/* Returns whether only some words of a block are selected, or none, so that its number stays behind. */
function isFragment(
    {
        state: {
            selection: { $from, $to },
        },
    }: EditorView,
    { attrs, content }: Node,
): boolean {
    return (
        (attrs === $from.parent.attrs && ($from.parentOffset > 0 || $to.pos < $from.end())) ||
        (attrs === $to.parent.attrs && content.size === 0)
    );
}

/** Returns the text for the label of a note or a block, as in the exports of Java. */
export function labelText(node: Node, label = ""): string {
    const clause = clauseOf(node);
    const text = label !== "" && (node.type.name === NOTE || (!clause && node.isBlock)) ? `[${label}]` : label;
    return text !== "" && node.isBlock && !(clause && formatOf(clause).tight) ? `${text} ` : text;
}

function serializer(schema: Schema, view: () => EditorView): DOMSerializer {
    const { nodes, marks } = DOMSerializer.fromSchema(schema);
    const withLabel = (node: Node) => {
        const { ownerDocument } = view().dom;
        const isPlain = isFragment(view(), node);
        const shown = isPlain ? node.type.create({ ...node.attrs, [NUMBER]: null, [ID]: null, [NOTE_ID]: null }) : node;
        const { dom, contentDOM } = DOMSerializer.renderSpec(ownerDocument, nodes[node.type.name]!(shown));
        const textContent = isPlain ? "" : labelText(node, labelOf(view(), node));
        if (textContent !== "") {
            contentDOM!.appendChild(Object.assign(ownerDocument.createElement("span"), { textContent })).dataset.type =
                "thalweg-label";
        }
        return { dom, contentDOM };
    };
    return new DOMSerializer(
        { ...nodes, paragraph: withLabel, ...("heading" in nodes && { heading: withLabel }) },
        marks,
    );
}

/* An empty result leaves a text without labelled blocks to other plugins. */
function plainText({ content }: Slice, view: EditorView): string {
    const lines: string[] = [];
    let isLabelled = false;
    content.descendants((node) => {
        if (node.isTextblock) {
            const label = isFragment(view, node) ? "" : labelText(node, labelOf(view, node));
            isLabelled ||= label !== "";
            lines.push(
                label +
                    node.textBetween(
                        0,
                        node.content.size,
                        "",
                        (leaf) =>
                            (leaf.type.spec.toText as ((props: { node: Node }) => string) | undefined)?.({
                                node: leaf,
                            }) ?? "",
                    ),
            );
        }
    });
    return isLabelled ? lines.join("\n\n") : "";
}

/* Returns the blocks of a slice without the containers that it was copied from. */
function blocksOf({ content, openStart, openEnd }: Slice): Fragment {
    let blocks = content;
    for (let depth = 1; depth < openStart && blocks.childCount === 1; depth++) {
        blocks = blocks.firstChild!.content;
    }
    // A selection of whole lines ends at the start of the next block.
    return openEnd > 0 && blocks.childCount > 1 && blocks.lastChild!.nodeSize === 2
        ? blocks.cut(0, blocks.size - 2)
        : blocks;
}

function insertBlocks(tr: Transaction, from: number, to: number, blocks: Fragment): Transaction {
    const rest = tr.doc.content.size - to;
    tr.replaceWith(from, to, blocks);
    return tr.setSelection(Selection.near(tr.doc.resolve(tr.doc.content.size - rest), -1)).scrollIntoView();
}

/** It must precede the plugin of the binding, which can replace a pasted slice by the one that was cut. */
export function clauseClipboard(schema: Schema): Plugin {
    let editor: EditorView;
    /* Whether the slice that is being pasted begins with a whole clause. */
    let isClause = false;
    return new Plugin({
        view(view) {
            editor = view;
            return {};
        },
        props: {
            clipboardSerializer: serializer(schema, () => editor),
            clipboardTextSerializer: plainText,
            transformPasted(slice) {
                isClause = clauseOf(blocksOf(slice).firstChild ?? { attrs: {} }) !== undefined;
                return slice;
            },
            handlePaste({ state, dispatch }, _, slice) {
                const { $from, empty } = state.selection;
                const blocks = blocksOf(slice);
                if (
                    !isClause ||
                    !blocks.firstChild ||
                    !empty ||
                    !(NUMBER in $from.parent.attrs) ||
                    noteOf($from.parent) !== undefined
                ) {
                    return false;
                }
                // At the end of a block, a copy continues the sentence.
                const isMoved = () =>
                    !entriesOf(state).some(
                        ({ attrs, struck }) => !struck && attrs[ID] === blocks.firstChild!.attrs[ID],
                    );
                const isStart = $from.parentOffset === 0;
                const isEnd = $from.pos === $from.end();
                if (!isStart && !(isEnd && isMoved())) {
                    return false;
                }
                const tr = insertBlocks(
                    state.tr,
                    isStart ? $from.before() : $from.after(),
                    isEnd ? $from.after() : $from.before(),
                    blocks,
                );
                dispatch(tr.setMeta("paste", true).setMeta("uiEvent", "paste"));
                return true;
            },
            handleDrop(view, event, slice, moved) {
                const { doc, selection, tr } = view.state;
                const source = moved && slice.openStart > 0 ? wholeClauses(selection) : undefined;
                const mouse = source && view.posAtCoords({ left: event.clientX, top: event.clientY });
                if (!mouse) {
                    return false;
                }
                const place = doc.resolve(mouse.pos);
                const target = !place.parent.isTextblock
                    ? place.pos
                    : place.parentOffset * 2 > place.parent.content.size
                      ? place.after()
                      : place.before();
                if (target < source.from || target > source.to) {
                    const position = tr.delete(source.from, source.to).mapping.map(target);
                    view.focus();
                    view.dispatch(insertBlocks(tr, position, position, blocksOf(slice)).setMeta("uiEvent", "drop"));
                }
                return true;
            },
        },
        // Cutting the words of a clause leaves its empty block.
        appendTransaction(transactions, before, { doc, selection: { $from }, tr }) {
            const source = transactions.some((each) => each.getMeta("uiEvent") === "cut")
                ? wholeClauses(before.selection)
                : undefined;
            return source &&
                before.doc.content.size - doc.content.size < source.to - source.from &&
                $from.parent.isTextblock &&
                $from.parent.content.size === 0
                ? tr.delete($from.before(), $from.after()).setMeta("uiEvent", "cut")
                : undefined;
        },
    });
}
