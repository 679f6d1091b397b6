// A document with all kinds of blocks, and the editing commands of the random tests.
import * as commands from "@tiptap/pm/commands";
import * as lists from "@tiptap/pm/schema-list";
import * as tables from "@tiptap/pm/tables";
import { setInitialContent } from "thalweg/prosemirror";
import { doc, h, item, list, mention, p, quote, table, task, tasks } from "./documents.mjs";
import { mergeWithNext, setAttributes, setContent, setMark } from "./replicas.mjs";

export const START = doc(h(1, "Plan"), p("one two ", mention("u1")), list("tent", item("stove", list("gas", "pot"))),
    table(["a", "b", "c"], ["d", "e", "f"], ["g", "", "h"]), tasks(task(false, "pack", tasks(task(true, "map"))), task(false, "go")), quote("said"), "end");

/** Stores `START` with images that the standard schema can show only as blocks: at the start, inside and at the end of blocks. */
export function fillWithInlineImages(text) {
    setInitialContent(text, START);
    const image = { insert: "\uFFFC", attributes: { $embed: "image", "$.src": "/b.png" } };
    for (const [word, index] of [["Plan", 2], ["two", 0], ["tent", 4], ["tent", 4], ["gas", 1], ["said", 0], ["pack", 4], ["end", 3], ["h\n", 1]]) {
        const stored = text.collaborative().contents().map(({ insert }) => insert).join("");
        text.collaborative().apply([{ retain: stored.indexOf(word) + index }, image]);
    }
}

/* Returns a position in a document and outside of surrogate pairs. */
export function near(node, wanted) {
    const position = Math.min(wanted, node.content.size);
    return position - (/^[\uDC00-\uDFFF]/.test(node.resolve(position).nodeAfter?.text ?? "") ? 1 : 0);
}

/* Returns a copy of a node in which some texts and blocks differ. */
function revised(node, random) {
    if (node.isText) {
        return random(6) > 0 ? node : node.type.schema.text(random(2) ? `new ${node.text}` : "other", node.marks);
    }
    const isFree = node.type.name === "doc" || node.type.name.endsWith("List");
    const copies = (i) => (isFree && i > 0 && random(8) === 0 ? 2 * random(2) : 1);
    return node.type.create(node.attrs, node.children.flatMap((child, i) => Array.from({ length: copies(i) }, () => revised(child, random))), node.marks);
}

export function actions(random, { nodes, marks }, { undo, redo }) {
    const edit = (change) => (state, dispatch) => dispatch(change(state.tr, state));
    const insert = (node) => edit((tr) => tr.replaceSelectionWith(node));
    const type = edit((tr) => tr.insertText(["x", "yz", " ", "😀", "é"][random(5)]));
    const merge = mergeWithNext(random(2) ? "horiz" : "vert");
    const revise = (state, dispatch) => setContent(revised(state.doc, random))(state, dispatch);
    const paste = edit((tr, state) => {
        const from = random(state.doc.content.size);
        return tr.replaceSelection(state.doc.slice(near(state.doc, from), near(state.doc, from + random(25))));
    });
    return [
        type, type, type, type, paste, revise, undo, redo, commands.deleteSelection, commands.splitBlock, commands.splitBlock, commands.joinBackward,
        commands.joinForward, commands.lift, commands.joinUp, commands.newlineInCode, commands.wrapIn(nodes.blockquote),
        commands.setBlockType(nodes.heading, { level: 2 }), commands.setBlockType(nodes.paragraph), commands.setBlockType(nodes.codeBlock),
        commands.toggleMark(marks.bold), commands.toggleMark(marks.code), commands.toggleMark(marks.link, { href: "/a" }),
        lists.wrapInList(nodes.bulletList), lists.wrapInList(nodes.orderedList, { start: 3 }), lists.splitListItem(nodes.listItem),
        lists.sinkListItem(nodes.listItem), lists.liftListItem(nodes.listItem), insert(nodes.hardBreak.create()), insert(nodes.horizontalRule.create()),
        ...(nodes.table ? [
            insert(mention("u7")), insert(nodes.image.create({ src: "/a.png" })), insert(table(["e", "f"])), tables.addRowAfter,
            tables.addColumnBefore, tables.deleteRow, tables.deleteColumn, tables.toggleHeaderRow, merge, merge, merge, tables.splitCell,
            setAttributes("tableCell", { align: "right" }), setAttributes("orderedList", { start: random(9) }),
            lists.wrapInList(nodes.taskList), lists.splitListItem(nodes.taskItem), lists.sinkListItem(nodes.taskItem), lists.liftListItem(nodes.taskItem),
            setAttributes("taskItem", { checked: true }), setAttributes("taskItem", { checked: false }),
            setMark("textStyle", { color: ["red", "blue", null][random(3)] }), setMark("textStyle", { fontSize: ["9px", null][random(2)] }),
        ] : []),
    ];
}
