// Three editors run random commands while their messages are delivered in part. Every word is unique, so a thread must be on
// its words whenever the text has them.
// usage: [SEED=first] [RUNS=count] [TRACE=1] node --preserve-symlinks comments-random.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import * as commands from "@tiptap/pm/commands";
import * as lists from "@tiptap/pm/schema-list";
import { redo, undo } from "thalweg/prosemirror";
import { openCommented, storedWords } from "./commented.mjs";
import { doc, generator, h, list, quote, schema, table } from "./documents.mjs";
import { seeds } from "./seeds.mjs";

const SEEDS = seeds(2);
const { nodes, marks } = schema;
const COMMANDS = [
    undo, undo, undo, undo, redo, redo, commands.deleteSelection, commands.deleteSelection, commands.splitBlock, commands.joinBackward,
    commands.lift, commands.wrapIn(nodes.blockquote), commands.setBlockType(nodes.heading, { level: 2 }), commands.toggleMark(marks.bold),
    lists.wrapInList(nodes.bulletList), lists.sinkListItem(nodes.listItem), lists.liftListItem(nodes.listItem),
];
let checked = 0;

/* Returns the positions between the words of a document. */
function gapsOf(node) {
    const gaps = [];
    node.descendants((child, position) => {
        if (child.isTextblock) {
            gaps.push(position + 1, ...[...child.textContent.matchAll(/;/g)].map(({ index }) => position + index + 2));
        }
    });
    return gaps;
}

async function play(t, seed) {
    const random = generator(seed);
    let count = 0;
    const words = (length) => Array.from({ length }, () => `(${String.fromCodePoint(0x4e00 + ++count).repeat(3)};`).join("");
    const content = doc(h(1, words(2)), words(6), list(words(3), words(2)), words(5), table([words(2), words(1)]), quote(words(4)), words(4));
    const { editors, exchange, settle, open } = await openCommented(t, ["ada", "bob", "eve"], content, { undoAll: seed % 2 === 0 });
    const clipboards = new Map();
    // If concurrent commands have copied some words, a thread can be on either, and lose that one.
    const copied = new Set();
    const shown = (editor) => editor.options.text.getText();
    const noteCopies = (editor) => (shown(editor).match(/\(.../g) ?? []).forEach((word, i, all) => all.indexOf(word) < i && copied.add(word));
    editors.forEach((editor) => editor.text.on("changed", () => noteCopies(editor)));
    // What is inserted between the words of a thread belongs to it, and the thread can stay there when its first words leave.
    const grown = new Set();
    const noteGrowth = (editor) => editor.comments.threads().forEach(({ id, quote: quoted }) =>
        editor.highlighted(id)?.match(/\(.../g)?.some((word) => !quoted.includes(word)) && quoted.length > 5 && grown.add(id));
    const select = (editor, most) => {
        const gaps = gapsOf(editor.doc);
        const first = random(gaps.length);
        return editor.select(gaps[first], gaps[Math.min(gaps.length - 1, first + random(most + 1))]);
    };
    const comment = (editor) => /^(\(...;)+$/.test(select(editor, 1 + 2 * random(2)).doc.textBetween(editor.state.selection.from, editor.state.selection.to, "\n"))
        && editor.comment("A comment");
    const paste = (editor) => clipboards.has(editor) && select(editor, 0).paste(clipboards.get(editor)) && clipboards.delete(editor);
    const actions = [
        comment, comment, comment, paste, paste,
        (editor) => select(editor, random(2)).type(words(1 + random(2))),
        (editor) => clipboards.set(editor, select(editor, 8).cut()),
        (editor) => clipboards.set(editor, select(editor, 4).cut()) && paste(editor),
        (editor) => editor.moveBlock(random(editor.doc.childCount), random(editor.doc.childCount + 1)),
        (editor) => editor.moveBlock(random(editor.doc.childCount), random(editor.doc.childCount + 1)),
        (editor) => random(4) === 0 && editor.edit((tr) => tr.delete(0, tr.doc.content.size)).run(undo),
        ...COMMANDS.map((command) => (editor) => command(select(editor, 6 * random(2)).state, editor.dispatch)),
    ];

    async function check() {
        await settle();
        const { text } = (await open("reader")).initialObjects;
        for (const { id, quote: word } of editors[0].comments.threads()) {
            const exists = text.getText().includes(word);
            for (const editor of editors) {
                assert.equal(editor.highlighted(id), editors[0].highlighted(id), `the editors differ in ${word}`);
                assert.equal(editor.comments.thread(id).orphaned, editor.highlighted(id) === undefined);
            }
            const single = word.match(/\(.../g);
            // If only some of several words are left, the thread can be on any of them.
            if (!grown.has(id) && !single.some((each) => copied.has(each)) && (exists || single.length === 1)) {
                assert.equal(editors[0].highlighted(id), exists ? word : undefined, `the highlight of ${word}`);
                assert.ok(!exists || storedWords(text, id) === word, `the interval of ${word}`);
                checked += exists ? 1 : 0;
            }
        }
    }

    Array.from({ length: 24 }, () => comment(editors[random(3)]));
    for (let round = 1; round <= 60; round++) {
        const editor = editors[random(3)];
        const [action, before] = [random(actions.length), editor.doc];
        try {
            actions[action](editor);
        } catch (error) {
            // Some of ProseMirror's commands fail for some selections.
            if (!/Transform|Replace/.test(error.name)) {
                throw error;
            }
        }
        if (process.env.TRACE && editor.doc !== before) {
            console.log(round, editors.indexOf(editor), action, JSON.stringify(shown(editor).replaceAll(/\((.)..;/g, "$1")));
        }
        await (random(3) === 0 ? exchange(random(3), random(3)) : undefined);
        editors.forEach(noteGrowth);
        await (round % 20 === 0 ? check() : undefined);
    }
}

for (const seed of SEEDS) {
    test(`seed ${seed}`, (t) => play(t, seed));
}

test("enough threads were checked", (t) => {
    t.diagnostic(`${checked} times a thread was on its words`);
    assert.ok(checked > 10 * SEEDS.length);
});
