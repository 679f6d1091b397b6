// Three editors run random commands while their messages are delivered in part. With even seeds, one has a smaller schema.
// RichTextReadersIT compares the printed texts with what Java reads.
// usage: [SEED=first] [RUNS=count] node --preserve-symlinks random.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { getSchema } from "@tiptap/core";
import StarterKit from "@tiptap/starter-kit";
import * as current from "thalweg/prosemirror";
import { actions, fillWithInlineImages, near, START } from "./commands.mjs";
import { generator, printReading, schema } from "./documents.mjs";
import { Editor, kinds } from "./replicas.mjs";

const withoutTables = getSchema([StarterKit]);
const FIRST = Number(process.env.SEED ?? 1);
const RUNS = Number(process.env.RUNS ?? 12);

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

async function play(open, seed, t, inlineImages) {
    const random = generator(seed);
    // Undo steps end after pauses.
    let now = 0;
    t.mock.method(Date, "now", () => now);
    const { options, exchange, settle, close } = await open(["ada", "bob", "eve"], inlineImages ? fillWithInlineImages : (text) => current.setInitialContent(text, START));
    t.after(close);
    const editors = options.map((each, i) => new Editor(each,
        { schema: i === 2 && seed % 2 === 0 ? withoutTables : schema }));
    // Java shows images where they are stored.
    const print = () => inlineImages || printReading(seed, editors[0].text.contents(), editors[0].doc);
    let writes = 0;
    editors.forEach(({ text }) => text.on("changed", ({ local }) => void (writes += local ? 1 : 0)));
    const receive = async (deliver) => {
        const before = writes;
        await deliver();
        assert.equal(writes, before, "receiving has written");
    };
    for (let round = 0, anchor = 0; round < 60; round++) {
        const editor = editors[random(3)];
        // Edits conflict more often if they are near each other.
        anchor = Math.min(random(2) ? anchor + random(8) : random(editor.doc.content.size + 1), editor.doc.content.size);
        editor.select(near(editor.doc, anchor), near(editor.doc, random(3) > 0 ? anchor : anchor + random(12)));
        now += random(2) * 1000;
        let wanted;
        const all = actions(random, editor.state.schema, current);
        const command = all[random(all.length)];
        try {
            const dispatch = (tr) => {
                wanted = { tr, doc: editor.state.apply(tr).doc };
                wanted.doc.check();
            };
            command(editor.state, dispatch);
        } catch (error) {
            // Some of ProseMirror's commands fail for some selections.
            if (command === current.undo || command === current.redo || !/Transform|Range|Replace/.test(error.name)) {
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
            print();
        }
    }
    await receive(settle);
    for (const editor of editors) {
        editor.check();
        assert.deepEqual(editor.text.contents(), editors[0].text.contents());
        // Only merged cells show text in another order.
        const isMerged = editor.text.contents().some(({ attributes }) => attributes?.$merged);
        const letters = (text) => (isMerged ? [...text].toSorted().join("") : text);
        assert.equal(letters(shownText(editor.doc)), letters(storedText(editor.text)));
    }
    print();
}

for (const [kind, open] of Object.entries(kinds)) {
    for (let seed = FIRST; seed < FIRST + RUNS; seed++) {
        test(`${kind} with seed ${seed}`, (t) => play(open, seed, t));
    }
}
for (let seed = FIRST; seed < FIRST + RUNS; seed++) {
    test(`inline images with seed ${seed}`, (t) => play(kinds.TextDocument, seed, t, true));
}
