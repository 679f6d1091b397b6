// An editor receives hundreds of changes at once, as it does after a reconnection.
// usage: [RUNS=count] node --preserve-symlinks catching-up.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import * as binding from "thalweg/prosemirror";
import { actions, near, START } from "./commands.mjs";
import { openCommented } from "./commented.mjs";
import { doc, generator, p, schema } from "./documents.mjs";
import { countTasks, replicas, returnFromOffline } from "./page-tests.mjs";
import { assertDocument, Editor, kinds } from "./replicas.mjs";
import { openSuggested } from "./suggested.mjs";

const CONTENT = doc(p("one two"), p("three"));
const typing = (editor) => () => editor.type("x");

/** Makes some edits in separate turns, and lets an editor receive them all in one call. */
async function deliverAtOnce({ text }, exchange, count, edit) {
    const release = text.holdRemote();
    for (let i = 0; i < count; i++) {
        edit();
        await setImmediate();
    }
    await exchange(1, 0);
    release();
}

/** Calls a listener after each update that shows changes of the text. */
function onUpdate(editor, listener) {
    const { dispatch } = editor;
    editor.dispatch = (tr) => {
        dispatch(tr);
        if (tr.docChanged && binding.isRemote(tr)) {
            listener(tr);
        }
    };
}

test("500 changes take 55 updates, and keep the caret, comments and undo", async (t) => {
    const { editors: [ada, bob], exchange, settle, expect } = await openCommented(t, ["ada", "bob"], CONTENT);
    const threads = [ada.at("|one|").comment("First"), ada.at("|two|").comment("Second")];
    ada.at("two|").type("!");
    await settle();
    const current = [];
    onUpdate(ada, () => current.push(binding.toEditorPosition(ada.state, 0) !== undefined));
    await deliverAtOnce(ada, exchange, 500, typing(bob.at("o|ne")));
    assert.deepEqual(current, Array(55).fill(true));
    assertDocument(ada.doc, bob.doc);
    assert.equal(ada.state.selection.head, 509);
    const word = `o${"x".repeat(500)}ne`;
    await expect(threads, [word, "two"]);
    assertDocument(ada.run(binding.undo).doc, doc(p(`${word} two`), p("three")));

    const seen = [];
    ada.text.on("changed", () => seen.push(ada.doc.lastChild.textContent));
    await deliverAtOnce(ada, exchange, 2, typing(bob.at("three|")));
    assert.deepEqual(seen, ["threex", "threexx"], "later changes are shown one by one");
});

test("each return with an offline edit shows 50 keys one by one, and then a batch for each task", async (t) => {
    const group = await replicas("service", 2);
    t.after(group.close);
    const { texts: [text], containers: [container] } = group;
    binding.setInitialContent(text, CONTENT);
    const ada = new Editor({ text, container });
    const updates = [];
    onUpdate(ada, (tr) => updates.push(tr));
    for (const round of [1, 2]) {
        const tasks = countTasks(text);
        await returnFromOffline(group, "one", "three", 300);
        assertDocument(ada.doc, doc(p(`${"!".repeat(round)}one two`), p(`${"x".repeat(300 * round)}three`)));
        const missed = updates.splice(0).slice(1);
        assert.ok(tasks() > 5 && missed.length <= 52 + tasks(), `${missed.length} updates in ${tasks()} tasks`);
        assert.deepEqual(missed.slice(0, 50).map((tr) => tr.doc.nodeSize - tr.before.nodeSize), Array(50).fill(1));
        assert.ok(missed.every(({ steps }) => steps.length === 1), "the keys of a batch are joined");
    }
});

const reactions = {
    "types": [(editor) => editor.type("?"), "three!?"],
    "edits the text": [({ text }) => text.apply([{ retain: text.length - 1 }, { insert: "?" }]), "three!?"],
    "undoes": [(editor) => editor.run(binding.undo), "three"],
    "suggests": [(editor) => {
        editor.suggestions.suggesting = true;
        editor.at("t|hre|e").type("?");
    }, "thre?e!"],
};
for (const [name, [react, expected]] of Object.entries(reactions)) {
    for (const source of ["text", "editor"]) {
        test(`a listener of the ${source} ${name} while suggestions arrive`, async (t) => {
            const { editors: [ada, bob], exchange, settle } = await openSuggested(t, ["ada", "bob"], CONTENT);
            ada.at("three|").type("!");
            let calls = 0;
            if (source === "text") {
                ada.text.on("changed", () => void (++calls === 60 && react(ada)));
            } else {
                onUpdate(ada, () => ++calls === 51 && react(ada));
            }
            await deliverAtOnce(ada, exchange, 70, typing(bob.at("one|")));
            await settle();
            assertDocument(ada.doc, doc(p(`one${"x".repeat(70)} two`), p(expected)));
        });
    }
}

test("a local-first text is shown at once after any number of merges", async () => {
    const { options, exchange } = await kinds.TextDocument(["ada", "bob"], (text) => binding.setInitialContent(text, CONTENT));
    const [ada, bob] = options.map((each) => new Editor(each));
    for (let i = 0; i < 70; i++) {
        bob.type("x");
        exchange(1, 0);
        assertDocument(ada.doc, bob.doc);
    }
});

for (let seed = 1; seed <= Number(process.env.RUNS ?? 2); seed++) {
    test(`random commands have the same result in batches as one by one, with seed ${seed}`, async (t) => {
        const random = generator(seed);
        const { editors: [ada, bob], exchange, settle } = await openSuggested(t, ["ada", "bob"], START);
        bob.suggestions.suggesting = seed % 2 === 0;
        // Without the SharedString itself, a binding makes no batches.
        const single = new Editor({ text: { collaborative: () => ada.text } });
        const select = (...editors) => {
            const at = random(editors[0].doc.content.size);
            const ends = [at, at + random(2) * random(8)];
            editors.forEach((editor) => editor.select(...ends.map((end) => near(editor.doc, end))));
        };
        ada.hasFocus = () => false;
        select(ada, single);
        await deliverAtOnce(ada, exchange, 200, () => {
            select(bob);
            const all = actions(random, schema, { undo: () => false, redo: () => false });
            let wanted;
            try {
                all[random(all.length)](bob.state, (tr) => {
                    bob.state.apply(tr).doc.check();
                    wanted = tr;
                });
            } catch (error) {
                // Some of ProseMirror's commands fail for some selections.
                assert.match(error.name, /Transform|Range|Replace/);
            }
            bob.dispatch(wanted ?? bob.state.tr.insertText("x"));
        });
        assertDocument(ada.doc, single.doc);
        assert.deepEqual(ada.state.selection.toJSON(), single.state.selection.toJSON());
        await settle();
    });

    test(`joined keys have the same result as single ones, with seed ${seed}`, async (t) => {
        const random = generator(seed);
        const { editors: [ada, bob], exchange } = await openSuggested(t, ["ada", "bob"], seed % 2 ? CONTENT : START);
        bob.suggestions.suggesting = seed % 3 === 2;
        const single = new Editor({ text: { collaborative: () => ada.text } });
        const caret = near(ada.doc, random(ada.doc.content.size));
        ada.hasFocus = () => false;
        [ada, single, bob].forEach((editor) => editor.select(caret, caret));
        await deliverAtOnce(ada, exchange, 300, () => {
            if (random(20) === 0) {
                const at = near(bob.doc, random(2) ? Math.min(caret, bob.doc.content.size) : random(bob.doc.content.size));
                bob.select(at, at);
            }
            const { tr, selection: { $from, from } } = bob.state;
            if (random(20) === 0 && $from.parent.type.allowsMarkType(schema.marks.bold)) {
                tr.setStoredMarks(random(2) ? [schema.mark("bold")] : []);
            }
            const deletes = random(4) === 0 && /\w$/.test($from.nodeBefore?.text ?? "");
            bob.dispatch(deletes ? tr.delete(from - 1, from) : tr.insertText("ab c"[random(4)]));
        });
        assertDocument(ada.doc, single.doc);
        assert.deepEqual(ada.state.selection.toJSON(), single.state.selection.toJSON());
    });
}
