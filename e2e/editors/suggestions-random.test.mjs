// Users suggest random commands. Accepting everything must equal the direct edit, and declining everything the original.
// usage: [SEED=first] [RUNS=count] node --preserve-symlinks suggestions-random.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { redo, undo } from "thalweg/prosemirror";
import { baseOf } from "thalweg/suggestions";
import { actions, fillWithInlineImages, near, START } from "./commands.mjs";
import { generator, schema } from "./documents.mjs";
import { assertDocument, Editor, setAttributes } from "./replicas.mjs";
import { seeds } from "./seeds.mjs";
import { documentOf, openSuggested, SuggestingEditor } from "./suggested.mjs";

const SEEDS = seeds(4);
const NOTHING = () => false;

const isStruck = ({ attributes = {} }) => Object.keys(attributes).some((key) => key.startsWith("$deletion:"));

/* Readers ignore the tags, so it is enough to leave out what is struck. */
const accepted = (contents) => documentOf(contents.filter((span) => !isStruck(span)), { withSuggestions: true });

/* Returns a transaction of a random command at a random selection. Half of them are near the previous one. */
function transactionOf(editor, random, place) {
    for (;;) {
        place.anchor = Math.min(random(2) ? place.anchor + random(4) : random(editor.doc.content.size + 1), editor.doc.content.size);
        editor.select(near(editor.doc, place.anchor), near(editor.doc, random(3) > 0 ? place.anchor : place.anchor + random(12)));
        const all = actions(random, schema, { undo: NOTHING, redo: NOTHING });
        let found;
        try {
            all[random(all.length)](editor.state, (tr) => {
                editor.state.apply(tr).doc.check();
                found = tr;
            });
        } catch (error) {
            // Some of ProseMirror's commands fail for some selections.
            assert.match(error.name, /Transform|Range|Replace/);
        }
        if (found?.docChanged) {
            return found;
        }
    }
}

/* Returns the contents after the same steps in an editor that does not suggest. Its text is only a list of characters. */
function direct(contents, { steps }, author) {
    const split = ({ insert, attributes }) => insert.split("").map((unit) => ({ insert: unit, attributes }));
    let units = contents.flatMap(split);
    const changed = (attributes, changes) => Object.fromEntries(Object.entries({ ...attributes, ...changes }).filter(([, value]) => value !== null));
    const edited = (edit) => (edit.insert === undefined ? units.splice(0, edit.retain ?? edit.delete).filter(() => edit.retain)
        .map(({ insert, attributes }) => ({ insert, attributes: changed(attributes, edit.attributes) })) : split(edit).map((unit) => ({ ...unit, isNew: true })));
    const text = {
        length: units.length,
        contents: (from, to) => (from === undefined ? contents : units.slice(from, to)),
        apply(edits) {
            keepTypedCell(units, edits, author);
            units = [...edits.flatMap(edited), ...units];
        },
        on: () => NOTHING,
        holdRemote: () => NOTHING,
        undoManager: () => ({ stopCapturing: NOTHING }),
    };
    new Editor({ text: { collaborative: () => text } }).edit((tr) => steps.forEach((step) => tr.step(step)));
    return withoutCrossings(units, contents);
}

/* Typing in a struck cell withdraws the author's deletion of the two ends of its block. */
function keepTypedCell(units, edits, author) {
    const isPlain = ({ retain, attributes }) => retain !== undefined && !attributes;
    const isDelimiter = ({ insert, attributes }) => insert?.includes("\n") || attributes?.$block;
    const lengthOf = (some) => some.reduce((sum, edit) => sum + (edit.retain ?? edit.delete ?? 0), 0);
    const cellOf = (unit) => String(unit?.attributes?.$in?.filter(({ type }) => /^table./.test(type)).map(({ id }) => id) ?? "");
    const first = edits.findIndex((edit) => !isPlain(edit));
    const [at, change] = [lengthOf(edits.slice(0, first)), edits.slice(first, edits.findLastIndex((edit) => !isPlain(edit)) + 1)];
    const start = units.slice(0, at).findLast(({ attributes }) => attributes?.$block);
    if (change.some(({ insert }) => insert) && !change.some(isPlain) && ![...change, ...units.slice(at, at + lengthOf(change))].some(isDelimiter)
        && cellOf(start) !== "" && units.filter((unit) => cellOf(unit) === cellOf(start)).every(isStruck)) {
        for (const unit of [start, units.slice(at).find(({ insert }) => insert === "\n")]) {
            unit.attributes = Object.fromEntries(Object.entries(unit.attributes ?? {}).filter(([key]) => key !== `$deletion:${author}`));
        }
    }
}

/*
 * The empty cell of a new row in a struck column goes with that column, and so does that of a new column in a struck row. A header
 * must be stored, because readers would add an ordinary cell. So must a row or column that has only such cells, or the command
 * would have no effect.
 */
function withoutCrossings(units, original) {
    const linesOf = ({ attributes }) => (attributes?.$in ?? []).filter(({ type }) => /^table./.test(type)).map(({ id }) => id);
    const [known, remaining] = [original, original.filter((unit) => !isStruck(unit))].map((each) => new Set(each.flatMap(linesOf)));
    const isCrossing = (i) => units[i]?.isNew && units[i + 1]?.insert === "\n" && units[i].attributes?.$in?.at(-1).type === "tableCell"
        && linesOf(units[i]).some((line) => !known.has(line)) && linesOf(units[i]).some((line) => known.has(line) && !remaining.has(line));
    const stored = units.filter((_, i) => !isCrossing(i) && !isCrossing(i - 1));
    return stored.some(({ isNew, attributes }) => isNew && attributes?.$block) ? stored : units;
}

/* Returns the text of some spans. The end of a block among the other spans separates words, and is a # meanwhile. */
function listedText(contents, isListed) {
    return contents.map(({ insert, attributes = {} }) => (isListed(attributes) ? insert : insert.includes("\n") ? "#" : "")).join("")
        .replaceAll("\u2028", "\n").replace(/(?<=[^\n#\uFFFC]\uFFFC*)#+(?=[^\n#])/g, "\n").replace(/[#\uFFFC]/g, "");
}

async function assertHighlights(editor) {
    const fresh = new SuggestingEditor(editor.container, "fresh");
    await Promise.resolve();
    assert.deepEqual(editor.decorations(), fresh.decorations());
    fresh.destroy();
    const contents = editor.text.contents();
    const tags = contents.flatMap(({ attributes = {} }) => Object.entries(attributes).map(([key, tag]) => ({ key, id: tag?.id })));
    const plain = (id, prefix) => listedText(contents, (attributes) => Object.entries(attributes).some(([key, tag]) => tag?.id === id && key.startsWith(prefix)));
    const ids = new Set(tags.filter(({ key }) => /^\$(insertion|deletion|format)/.test(key)).map(({ id }) => id));
    assert.deepEqual(editor.suggestions.list().map(({ id, inserted, deleted }) => [id, inserted, deleted]).sort(),
        [...ids].map((id) => [id, plain(id, "$insertion"), plain(id, "$deletion:")]).sort());
    const starts = editor.suggestions.list().map(({ id }) => editor.suggestions.range(id).from);
    assert.deepEqual(starts, starts.toSorted((one, other) => one - other));
}

async function inTurn(t, seed, content = START) {
    const random = generator(seed);
    const { editors, settle } = await openSuggested(t, ["ada", "bob", "reviewer"], content);
    const [ada, bob] = editors;
    const place = { anchor: 0 };
    for (let round = 0, original = ada.text.contents(), editor = bob; round < 30; round++) {
        const before = editor.text.contents();
        const tr = transactionOf(editor, random, place);
        const wanted = accepted(direct(before, tr, editor.container.user.id));
        editor.dispatch(tr);
        const after = editor.text.contents();
        assertDocument(accepted(after), wanted);
        assert.deepEqual(baseOf(after), original);
        if (editor === bob && random(3) === 0 && JSON.stringify(before) !== JSON.stringify(after)) {
            assert.deepEqual(bob.run(undo).text.contents(), before);
            assert.deepEqual(bob.run(redo).text.contents(), after);
        }
        await assertHighlights(editor);
        if (random(3) > 0) {
            continue;
        }
        await settle();
        editor = editors[1 + random(2)];
        if (random(2) === 0 && ada.suggestions.list().length > 0) {
            ada.suggestions.declineAll();
            assert.deepEqual(ada.text.contents(), original);
            assert.deepEqual(ada.run(undo).text.contents(), after);
            ada.suggestions.acceptAll();
            assertDocument(ada.doc, wanted);
            assert.deepEqual(ada.text.contents(), baseOf(ada.text.contents()));
            // Or only some, after which the others must still be in order.
            if (random(2) === 0) {
                ada.run(undo).suggestions.list().forEach(({ id }) => random(2) && ada.suggestions[random(2) ? "accept" : "decline"](id));
            }
            original = baseOf(ada.text.contents());
            await settle();
        }
    }
    await settle();
}

async function concurrently(t, seed) {
    const random = generator(seed);
    const { editors, exchange, settle } = await openSuggested(t, ["ada", "bob", "eve"], START);
    const original = editors[0].text.contents();
    const place = { anchor: 0 };
    for (let round = 0; round < 25; round++) {
        const editor = editors[1 + random(2)];
        editor.dispatch(transactionOf(editor, random, place));
        if (random(4) === 0) {
            await exchange(random(3), random(3));
        }
        editor.check();
    }
    // The second of two concurrent formats of one attribute returns to its author.
    await settle(/decided or changed/);
    await assertHighlights(editors[0]);
    editors[0].suggestions.declineAll();
    await settle();
    assert.deepEqual(editors[1].text.contents(), original);
}

test("of two formats that writers suggest concurrently, the first stays and the second is rejected", async (t) => {
    const { editors: [, bob, eve], exchange, settle } = await openSuggested(t, ["ada", "bob", "eve"], START);
    const suggestLevel = (editor, level) => editor.at("|Plan").run(setAttributes("heading", { level }));
    suggestLevel(bob, 2);
    suggestLevel(eve, 3);
    await exchange(1);
    await exchange(2);
    suggestLevel(bob, 4);
    await settle(["eve: The suggestion was decided or changed in the meantime"]);
    assert.deepEqual([bob.listed(), eve.doc.firstChild.attrs.level], [["bob $.level"], 4]);
});

const aroundImages = (t, seed) => inTurn(t, seed, fillWithInlineImages);
// This seed adds a column to a table whose rows are all struck.
const STRUCK_TABLE = 11;

for (const seed of new Set([...SEEDS, STRUCK_TABLE])) {
    for (const [name, play] of [["in turn", inTurn], ["concurrently", concurrently], ["around inline images", aroundImages]]) {
        test(`${name} with seed ${seed}`, (t) => {
            // Ids decide the order of suggestions that begin at the same character.
            const ids = generator(-seed);
            t.mock.method(crypto, "getRandomValues", (array) => Object.assign(array, array.map(() => ids(2 ** 32))));
            return play(t, seed);
        });
    }
}
