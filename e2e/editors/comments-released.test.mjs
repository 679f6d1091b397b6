// A page with the comments of the release 58de32c2 next to a current one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Comments } from "thalweg/comments";
import { redo, undo } from "thalweg/prosemirror";
import { openCommented, storedWords } from "./commented.mjs";
import { doc } from "./documents.mjs";
import { Comments as ReleasedComments } from "./target/58de32c2/comments.js";

const LEASE = doc("The rent is due on Monday.", "Pets need written consent.", "Keys are due on Monday.");

async function pages(t) {
    const document = await openCommented(t, ["ada"], LEASE);
    async function page(Type, id) {
        const container = await document.open(id);
        const { text, comments: map } = container.initialObjects;
        const comments = new Type({ container, text, user: { id, name: id } });
        await document.settle();
        return { text, map, comments };
    }
    const [ada] = document.editors;
    const old = await page(ReleasedComments, "eve");
    const ids = [ada.at("|written consent|").comment("Whose?")];
    const from = ada.comments.range(ids[0]).from - "is due on Monday.\n\nPets need ".length;
    ids.push(old.comments.add({ from, to: from + "is due".length }, "Where?"));
    await document.settle();
    return { ...document, page, ada, old, ids };
}

const shown = ({ comments }) => comments.threads().map(({ id, quote, resolved, orphaned, comments: all }) =>
    [quote, orphaned, resolved?.author.id, comments.range(id), all.map(({ author, body }) => `${author.id}: ${body}`)]);

test("each page reads and continues the threads of the other", async (t) => {
    const { ada, old, ids: [current, released], settle } = await pages(t);
    old.comments.reply(current, "The owner's");
    old.comments.resolve(current);
    const reply = ada.comments.reply(released, "At the bank");
    await settle();
    ada.comments.edit(released, reply, "By transfer");
    old.comments.edit(released, old.comments.thread(released).comments[0].id, "How?");
    await settle();
    assert.deepEqual(shown(old), shown(ada));
    assert.deepEqual(shown(old).map(([quote, orphaned, resolver, , bodies]) => [quote, orphaned, resolver, bodies]), [
        ["is due", false, undefined, ["eve: How?", "ada: By transfer"]],
        ["written consent", false, "eve", ["ada: Whose?", "eve: The owner's"]],
    ]);
    assert.doesNotMatch(JSON.stringify(old.map.entries().filter(([key]) => key.startsWith(current))), /Pets/);

    ada.comments.delete(current, ada.comments.thread(current).comments[0].id);
    old.comments.delete(released, old.comments.thread(released).comments[0].id);
    await settle();
    assert.deepEqual(shown(old), shown(ada));
    assert.equal(old.comments.threads().length, 2);
});

test("both pages follow the words through a move, a deletion and its undo", async (t) => {
    const { ada, old, ids, expect } = await pages(t);
    async function both(...words) {
        await expect(ids, words);
        assert.deepEqual(shown(old), shown(ada));
    }
    ada.moveBlock(1, 0);
    await both("written consent", "is due");
    ada.edit((tr) => tr.delete(0, tr.doc.content.size));
    await both(undefined, undefined);
    ada.run(undo);
    await both("written consent", "is due");
    ada.run(redo);
    await both(undefined, undefined);
});

test("a released page that opens leaves an orphaned thread of a current one alone", async (t) => {
    const { ada, page, settle } = await pages(t);
    const id = ada.at("rent is due on |Monday|").comment("Which?");
    ada.at("rent is due on |Monday|").type("Friday");
    await settle();
    const later = await page(ReleasedComments, "fay");
    assert.notEqual(storedWords(later.text, id), "Monday");
    assert.deepEqual(shown(later), shown(await page(Comments, "gil")));
});

test("a released page shows the threads of an erased history", async (t) => {
    const { ada, old, page, settle } = await pages(t);
    for (const [key, { around: _around, before: _before, after: _after, ...erased }] of old.map.entries()) {
        old.map.set(key, erased);
    }
    await settle();
    assert.deepEqual(shown(await page(ReleasedComments, "fay")), shown(ada));
    assert.deepEqual(shown(ada).map(([quote, orphaned]) => [quote, orphaned]), [["is due", false], ["written consent", false]]);
});
