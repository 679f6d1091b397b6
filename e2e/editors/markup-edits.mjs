// Makes seeded chains of edits with Tiptap in the texts of KeptMarkupIT, and records the stored contents after each edit.
// A chain begins with edits that are undone at once, and ends by undoing all others.
// usage: node markup-edits.mjs TEXTS CHAINS
import { readFileSync, writeFileSync } from "node:fs";
import { input } from "./dom.mjs";
import { Editor } from "@tiptap/core";
import { Image } from "@tiptap/extension-image";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import { TableKit } from "@tiptap/extension-table";
import { TextAlign } from "@tiptap/extension-text-align";
import { TextStyleKit } from "@tiptap/extension-text-style";
import { TextSelection } from "@tiptap/pm/state";
import { StarterKit } from "@tiptap/starter-kit";
import { TextDocument } from "thalweg/local";
import { Collaboration } from "thalweg/tiptap";
import { seeds } from "./seeds.mjs";

const EDITS = 10;
const UNDONE_EDITS = 5;
const HOSTILE = ["<script>go()</script>", "</textarea></xmp></noscript></style><img src=x onerror=go()>", "--><svg onload=go()>",
    "\" onclick=\"go()", "script>", "amp;", "]]>"];

function generator(seed) {
    let state = seed * 2654435761 >>> 0;
    return (bound) => {
        state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
        return Math.floor(state / 2 ** 32 * bound);
    };
}

/* Each edit has the most characters that are selected for it. A move calls `record` between its cut and its paste. */
function edits(editor, random, record, moves) {
    const any = (values) => values[random(values.length)];
    const type = (text) => editor.view.dispatch(editor.state.tr.insertText(text));
    const command = (name, length, ...parameters) => [name, length, () => editor.commands[name](...parameters)];
    const key = (name, length) => [name, length, () => input.press(editor, name)];
    const typing = ["type", 0, () => type(any(["ж", " жж", "ж ", " ", "😀"]))];
    const move = ["move", 60, async () => {
        if (random(2) === 0) {
            selectBlocks(editor, random);
        }
        await input.press(editor, "Control+x");
        record("cut");
        select(editor, random, 0);
        await input.press(editor, "Control+v");
    }];
    return [...Array(moves).fill(move), typing, typing, typing, typing, ["replace", 9, () => type("жж")], ["markup", 2, () => type(any(HOSTILE))],
        key("Enter", 0), key("Enter", 0), key("Enter", 0), key("Backspace", 0), key("Backspace", 0), key("Delete", 0),
        command("deleteSelection", 8), command("deleteSelection", 60), command("setHardBreak", 0), command("undo", 0),
        command("toggleBold", 25), command("toggleItalic", 8), command("unsetAllMarks", 20), command("setColor", 12, "#008000"),
        command("setLink", 12, { href: any(["/new", "javascript:go()"]) }), command("unsetLink", 3),
        command("toggleHeading", 0, { level: 3 }), command("toggleCodeBlock", 0), command("setTextAlign", 0, "right"),
        command("toggleBulletList", 30), command("toggleOrderedList", 0), command("toggleTaskList", 0), command("toggleBlockquote", 30),
        command("sinkListItem", 0, "listItem"), command("liftListItem", 0, "listItem"), command("setHorizontalRule", 0),
        command("setImage", 0, { src: "/new.png", alt: "" }), command("insertTable", 0, { rows: 2, cols: 2 }),
        command(any(["addRowAfter", "addRowBefore", "deleteRow"]), 0),
        command(any(["addColumnAfter", "addColumnBefore", "deleteColumn"]), 0),
        key("Control+x", 60), key("Control+v", 0), ["replace all", 0, () => editor.commands.selectAll() && type("ж")],
        ["paste", 0, () => editor.view.pasteHTML("<p>жж <b onclick='go()'>жжж</b></p><ul><li>ж</li></ul>")]];
}

function select({ state, view }, random, length) {
    const blocks = [];
    state.doc.descendants((node, position) => void (node.isTextblock && blocks.push([position + 1, node.content.size])));
    const [start, size] = blocks[random(blocks.length)] ?? [0, 0];
    const at = (wanted) => {
        const $position = state.doc.resolve(Math.min(wanted, state.doc.content.size));
        return /^[\uDC00-\uDFFF]/.test($position.nodeAfter?.text ?? "") ? state.doc.resolve($position.pos - 1) : $position;
    };
    const from = start + [0, size, random(size + 1), random(size + 1)][random(4)];
    view.dispatch(state.tr.setSelection(TextSelection.between(at(from), at(from + (length && 1 + random(length))))));
}

/* Selects from the start of a block to the end of the same or a later one, or to the start of the next. */
function selectBlocks({ state: { doc, selection, tr }, view }, random) {
    const edges = [];
    doc.nodesBetween(selection.from, doc.content.size, (node, position) =>
        void (node.isTextblock && edges.push(position + 1, position + 1 + node.content.size)));
    if (edges.length > 0) {
        view.dispatch(tr.setSelection(TextSelection.create(doc, edges[0], edges[1 + random(Math.min(edges.length - 1, 12))])));
    }
}

/* Returns the texts of the top-level blocks that are equal at both ends of two documents. */
function untouched(before, after) {
    const count = (old, now) => Math.max(0, [...old, null].findIndex((node, i) => !node || !now[i]?.eq(node)));
    const head = count(before.children, after.children);
    const tail = count(before.children.slice(head).reverse(), after.children.slice(head).reverse());
    return [...before.children.slice(0, head), ...before.children.slice(before.childCount - tail)]
        .map((node) => node.textBetween(0, node.content.size, " ", " "));
}

async function chain({ name, contents, isTemplate }, seed) {
    const random = generator(seed);
    const text = new TextDocument("ada");
    text.collaborative().apply(contents);
    const editor = new Editor({
        element: document.createElement("div"),
        editorProps: { handleScrollToSelection: () => true },
        extensions: [StarterKit.configure({ undoRedo: false }), Image, TextStyleKit, TableKit, TaskList,
            TaskItem.configure({ nested: true }), TextAlign.configure({ types: ["heading", "paragraph"] }),
            Collaboration.configure({ text, onRemoved() {} })],
    });
    await new Promise((resolve) => editor.on("create", resolve));
    const steps = [];
    let { doc } = editor.state;
    function record(edit, inWords = false) {
        steps.push({ edit, inWords, untouched: untouched(doc, editor.state.doc), contents: text.collaborative().contents() });
        doc = editor.state.doc;
    }
    function undoAll() {
        for (let count = 0; count < 5 * EDITS && editor.can().undo(); count++) {
            editor.commands.undo();
        }
        record("undo all");
    }
    for (let attempt = 0, made = 0; made < UNDONE_EDITS + EDITS && attempt < 10 * EDITS; attempt++) {
        const all = edits(editor, random, record, isTemplate ? 30 : 3);
        const [edit, length, run] = all[random(all.length)];
        select(editor, random, length);
        const { doc: start, selection } = editor.state;
        doc = start;
        try {
            await run();
        } catch (error) {
            // Some commands of Tiptap fail for selections that they do not expect.
            if (error.name !== "RangeError" && error.name !== "TransformError") {
                throw error;
            }
        }
        if (!editor.state.doc.eq(start) || doc !== start) {
            const inWords = edit === "type" && selection.empty
                && Boolean(selection.$from.nodeBefore?.isText && selection.$from.nodeAfter?.isText);
            record(edit, inWords);
            if (++made <= UNDONE_EDITS) {
                undoAll();
            }
        }
    }
    undoAll();
    editor.destroy();
    return { name, seed, steps };
}

const chains = [];
for (const [index, text] of JSON.parse(readFileSync(process.argv[2], "utf8")).entries()) {
    for (const seed of seeds(text.isTemplate ? 12 : 4)) {
        chains.push(await chain(text, 1000 * seed + index));
    }
}
writeFileSync(process.argv[3], JSON.stringify(chains));
process.exit();
