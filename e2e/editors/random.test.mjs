// Three editors run random commands while their messages are delivered in part. With even seeds, one has a smaller schema.
// usage: [SEED=first] [RUNS=count] node --preserve-symlinks random.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { getSchema } from "@tiptap/core";
import * as commands from "@tiptap/pm/commands";
import * as lists from "@tiptap/pm/schema-list";
import * as tables from "@tiptap/pm/tables";
import StarterKit from "@tiptap/starter-kit";
import { redo, setInitialContent, undo } from "thalweg/prosemirror";
import { doc, h, item, list, mention, quote, schema, table } from "./documents.mjs";
import { Editor, kinds } from "./replicas.mjs";

const withoutTables = getSchema([StarterKit]);
const FIRST = Number(process.env.SEED ?? 1);
const RUNS = Number(process.env.RUNS ?? 6);
const START = doc(h(1, "Plan"), "one two", list("tent", item("stove", list("gas", "pot"))), table(["a", "b"], ["c", "d"]), quote("said"), "end");

function generator(seed) {
    let state = Math.imul(seed, 0x9e3779b1) || 1;
    return (bound) => {
        state ^= state << 13;
        state ^= state >>> 17;
        state ^= state << 5;
        return (state >>> 0) % bound;
    };
}

/* Returns a position in a document and outside of surrogate pairs. */
function near(node, wanted) {
    const position = Math.min(wanted, node.content.size);
    return position - (/^[\uDC00-\uDFFF]/.test(node.resolve(position).nodeAfter?.text ?? "") ? 1 : 0);
}

function actions(random, { nodes, marks }) {
    const edit = (change) => (state, dispatch) => dispatch(change(state.tr, state));
    const insert = (node) => edit((tr) => tr.replaceSelectionWith(node));
    const type = edit((tr) => tr.insertText(["x", "yz", " ", "😀", "é"][random(5)]));
    const merge = (state, dispatch) => {
        const first = tables.cellAround(state.selection.$from);
        const second = first && tables.nextCell(first, random(2) ? "horiz" : "vert", 1);
        return second && tables.mergeCells(state.apply(state.tr.setSelection(new tables.CellSelection(first, second))), dispatch);
    };
    const paste = edit((tr, state) => {
        const from = random(state.doc.content.size);
        return tr.replaceSelection(state.doc.slice(near(state.doc, from), near(state.doc, from + random(25))));
    });
    return [
        type, type, type, type, paste, undo, redo, commands.deleteSelection, commands.splitBlock, commands.splitBlock, commands.joinBackward,
        commands.joinForward, commands.lift, commands.joinUp, commands.newlineInCode, commands.wrapIn(nodes.blockquote),
        commands.setBlockType(nodes.heading, { level: 2 }), commands.setBlockType(nodes.paragraph), commands.setBlockType(nodes.codeBlock),
        commands.toggleMark(marks.bold), commands.toggleMark(marks.code), commands.toggleMark(marks.link, { href: "/a" }),
        lists.wrapInList(nodes.bulletList), lists.wrapInList(nodes.orderedList, { start: 3 }), lists.splitListItem(nodes.listItem),
        lists.sinkListItem(nodes.listItem), lists.liftListItem(nodes.listItem), insert(nodes.hardBreak.create()), insert(nodes.horizontalRule.create()),
        ...(nodes.table ? [
            insert(mention("u7")), insert(nodes.image.create({ src: "/a.png" })), insert(table(["e", "f"])), tables.addRowAfter,
            tables.addColumnBefore, tables.deleteRow, tables.deleteColumn, tables.toggleHeaderRow, merge, tables.splitCell,
        ] : []),
    ];
}

const shownText = (node) => node.textBetween(0, node.content.size, "", () => "").replaceAll("\n", "");
const storedText = (text) => text.contents().map(({ insert }) => insert).join("").replace(/[\n\u2028\uFFFC]/g, "");

/* A row that consists only of merged cells is not stored. */
function isStorable(node) {
    let storable = true;
    node.descendants((child) => void (storable &&= child.type !== schema.nodes.tableRow || child.childCount > 0));
    return storable;
}

/* Marks and mentions are left out, because those that code has hidden reappear. */
const outline = (node) => node.type.name + JSON.stringify(node.attrs)
    + (node.isTextblock ? JSON.stringify(shownText(node)) : `(${node.children.map(outline).join()})`);

async function play(open, seed, t) {
    const random = generator(seed);
    // Undo steps end after pauses.
    let now = 0;
    t.mock.method(Date, "now", () => now);
    const { options, exchange, settle, close } = await open(["ada", "bob", "eve"], (text) => setInitialContent(text, START));
    t.after(close);
    const editors = options.map((each, i) => new Editor(each, { schema: i === 2 && seed % 2 === 0 ? withoutTables : schema }));
    let writes = 0;
    editors.forEach(({ text }) => text.on("changed", ({ local }) => void (writes += local ? 1 : 0)));
    const receive = async (deliver) => {
        const before = writes;
        await deliver();
        assert.equal(writes, before, "receiving has written");
    };
    for (let round = 0; round < 60; round++) {
        const editor = editors[random(3)];
        const anchor = random(editor.doc.content.size + 1);
        editor.select(near(editor.doc, anchor), near(editor.doc, random(3) > 0 ? anchor : anchor + random(12)));
        now += random(2) * 1000;
        let wanted;
        const all = actions(random, editor.state.schema);
        const command = all[random(all.length)];
        try {
            const dispatch = (tr) => {
                wanted = { tr, doc: editor.state.apply(tr).doc };
                wanted.doc.check();
            };
            command(editor.state, dispatch);
        } catch (error) {
            // Some of ProseMirror's commands fail for some selections.
            if (command === undo || command === redo || !/Transform|Range|Replace/.test(error.name)) {
                throw error;
            }
            continue;
        }
        if (wanted) {
            editor.dispatch(wanted.tr);
            assert.equal(shownText(editor.doc), shownText(wanted.doc));
            if (isStorable(wanted.doc)) {
                assert.equal(outline(editor.doc), outline(wanted.doc));
            }
        }
        editor.check();
        if (random(4) === 0) {
            await receive(() => exchange(random(3), random(3)));
            editors.forEach((each) => each.check());
        }
    }
    await receive(settle);
    for (const editor of editors) {
        editor.check();
        assert.deepEqual(editor.text.contents(), editors[0].text.contents());
        assert.equal(shownText(editor.doc), storedText(editor.text));
    }
}

for (const [kind, open] of Object.entries(kinds)) {
    for (let seed = FIRST; seed < FIRST + RUNS; seed++) {
        test(`${kind} with seed ${seed}`, (t) => play(open, seed, t));
    }
}
