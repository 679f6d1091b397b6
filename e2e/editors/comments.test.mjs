// Threads and their anchors, with editors without a DOM.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deleteSelection, splitBlock } from "@tiptap/pm/commands";
import { Comments } from "thalweg/comments";
import { addComment, selectThread, threadsAt } from "thalweg/comments/prosemirror";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { redo, toEditorPosition, toTextPosition, undo } from "thalweg/prosemirror";
import { openCommented } from "./commented.mjs";
import { doc, list, mention, p, table } from "./documents.mjs";
import { setContent } from "./replicas.mjs";

const CONTRACT = doc("Payment within 30 days of delivery.", "The supplier is liable for all damages.", "Signed today.");

/* Runs a test with and without the undo stack of the document. Ada's and Bob's editors have Bob's threads on some words. */
function scenario(name, patterns, play, content = CONTRACT) {
    for (const undoAll of [false, true]) {
        test(name + (undoAll ? " with undoAll" : ""), async (t) => {
            const document = await openCommented(t, ["ada", "bob"], content, { undoAll });
            const [ada, bob] = document.editors;
            const ids = patterns.map((pattern) => bob.at(pattern).comment("Why?"));
            await document.settle();
            await play({ ...document, ada, bob, ids, expect: (...words) => document.expect(ids, words) });
        });
    }
}

scenario("anchors overlap, and take in what is typed inside them", ["|30 days|", "|days of|"], async ({ ada, bob, ids, expect }) => {
    ada.at("30 |days").type("work");
    bob.at("|30").type("about ").at("of|").type("f").at("da|ys").type("-");
    await expect("30 workda-ys", "da-ys of");
    assert.deepEqual(threadsAt(ada.at("da-|ys").state), ids.toReversed());
    ada.run(splitBlock);
    await expect("30 workda-\nys", "da-\nys of");
});

scenario("what replaces a part of the words belongs to them", ["|30 days|"], async ({ ada, expect }) => {
    ada.at("|30|").type("6").type("");
    await expect("6 days");
    ada.at("|days|").type("weeks");
    await expect("6 weeks");
    ada.run(undo).run(undo);
    await expect("30 days");
});

scenario("words return with undo", ["|30 days|", "|all damages|", "|Payment|"], async ({ ada, bob, ids, expect }) => {
    ada.edit((tr) => tr.delete(0, tr.doc.content.size));
    await expect(undefined, undefined, undefined);
    assert.equal(bob.comments.thread(ids[0]).quote, "30 days");
    assert.equal(selectThread(ids[0])(bob.state), false);
    for (const command of [undo, redo, undo]) {
        ada.run(command);
        await (command === undo ? expect("30 days", "all damages", "Payment") : expect(undefined, undefined, undefined));
    }
});

scenario("the undo of an editor skips comments, and that of the document does not", ["|30 days|"], async ({ ada, bob, ids, settle }) => {
    ada.at("today|").type(" or later");
    const own = ada.at("|supplier|").comment("Which one?");
    ada.comments.reply(ids[0], "Agreed");
    ada.comments.resolve(ids[0]);
    const threads = ada.comments.threads();
    assert.ok(ada.run(undo).doc.eq(CONTRACT));
    assert.equal(undo(ada.state), false);
    assert.match(ada.run(redo).doc.textContent, /today or later/);
    ada.run(undo);
    await settle();
    assert.deepEqual(bob.comments.threads(), threads);
    assert.equal(bob.highlighted(own), "supplier");
    while (ada.options.container.canUndo) {
        ada.options.container.undo();
    }
    await settle();
    assert.deepEqual(bob.comments.threads().map(({ comments, resolved }) => [comments.length, resolved]), [[1, undefined]]);
});

scenario("undo tells equal paragraphs apart", [], async ({ ada, bob, settle }) => {
    const id = bob.select(12, 15).comment("The third");
    await settle();
    const range = bob.comments.range(id);
    ada.edit((tr) => tr.delete(0, tr.doc.content.size)).run(undo);
    await settle();
    assert.deepEqual([ada.comments.range(id), bob.comments.range(id)], [range, range]);
}, doc("yes", "yes", "  yes", "yes", "  yes"));

scenario("words return after backspace, also if others have edited the rest", ["|all damages|"], async ({ ada, bob, expect }) => {
    const backspace = (count) => Array.from({ length: count }, () => ada.edit((tr) => tr.delete(tr.selection.from - 1, tr.selection.from)));
    ada.at("damages|");
    backspace(4);
    await expect("all dam");
    bob.at("all| dam").type(" such");
    await expect("all such dam");
    Array.from({ length: 4 }, () => ada.run(undo));
    await expect("all such damages");
    ada.at("damages|");
    backspace(16);
    await expect(undefined);
    [..."all such damages"].forEach((letter) => ada.type(letter));
    await expect("all such damages");
});

scenario("words are cut and pasted", ["|30 days|", "|within|"], async ({ ada, expect }) => {
    const slice = ada.at("|within 30 days |").cut();
    await expect(undefined, undefined);
    ada.at("Signed |today").type("for 30 days or ");
    await expect(undefined, undefined);
    ada.at("liable |for").paste(slice);
    await expect("30 days", "within");
    assert.ok(ada.run(selectThread(ada.comments.threads()[0].id)).state.selection.$from.parent.textContent.startsWith("The supplier"));
    ada.run(undo).run(undo).run(undo);
    await expect("30 days", "within");
});

scenario("a thread stays with the rest of its words, and off their copies", ["|liable for all damages|"], async ({ ada, expect }) => {
    const copy = ada.at("|liable for all damages|").state.selection.content();
    const slice = ada.at("| damages|").cut();
    ada.at("Signed|").paste(slice).paste(copy);
    await expect("liable for all");
});

scenario("a paragraph is moved while another user comments on it", ["|all damages|"], async ({ ada, bob, ids, expect }) => {
    ada.moveBlock(1, 0);
    ids.push(bob.at("|supplier|").comment("Which one?"));
    await expect("all damages", "supplier");
    ada.run(undo);
    await expect("all damages", "supplier");
});

scenario("the whole content is replaced by one in another order", ["|30 days|", "|all damages|", "|today|"], async ({ ada, expect }) => {
    ada.run(setContent(doc("Signed today.", list("The supplier is liable for all damages."), table(["Payment within 30 days of delivery."]))));
    await expect("30 days", "all damages", "today");
});

scenario("a program moves words without knowing of comments", ["|all damages|"], async ({ settle, open, expect }) => {
    const { text } = (await open("program")).initialObjects;
    const [, start] = [...text.collaborative().contents().map(({ insert }) => insert).join("").matchAll(/\uFFFC/g)].map(({ index }) => index);
    const block = text.collaborative().contents(start, start + 41);
    text.collaborative().apply([...block, { retain: start }, { delete: 41 }]);
    await settle();
    await expect("all damages");
});

scenario("an anchor does not slide to a neighbour at the start of a text", [], async ({ ada, ids, expect }) => {
    ids.push(ada.type("one two").at("|one|").comment("First"));
    await expect("one");
    ada.at("|one|").run(deleteSelection);
    await expect(undefined);
}, doc(p()));

for (const label of ["", "Weather: "]) {
    const forecast = doc(table(["Friday", `${label}sunny`], ["Saturday", `${label}foggy`]), "That is all.");

    scenario(`a thread does not move to equal words in another cell "${label}"`, ["|sunny|"], async ({ ada, expect }) => {
        ada.at("|sunny|").type("mild");
        await expect(undefined);
        ada.at("|foggy|").type("sunny");
        await expect(undefined);
        ada.run(undo).run(undo);
        await expect("sunny");
    }, forecast);

    scenario(`a page that was opened later keeps a thread off another cell "${label}"`, ["|sunny|"], async ({ ada, ids: [id], settle, open }) => {
        ada.at("|sunny|").type("mild");
        const container = await open("reader");
        const later = new Comments({ container, text: container.initialObjects.text });
        ada.at("|foggy|").type("sunny");
        await settle();
        assert.equal(later.range(id), undefined);
    }, forecast);
}

scenario("only comments of earlier releases have the text around their words", ["|all damages|"], async ({ ada, ids, expect }) => {
    const { comments, text } = ada.options.container.initialObjects;
    comments.set("old/first", {
        author: "eve", name: "Eve", body: "Why?", created: 1, order: 0, text: text.handle.url, quote: "30 days", before: "\nPayment within ", after: " of delivery.\n",
    });
    ids.push("old");
    await expect("all damages", "30 days");
    ada.comments.reply("old", "Usual");
    ada.comments.delete("old", "first");
    assert.doesNotMatch(JSON.stringify(comments.entries()), /liable|within|delivery/);
    assert.deepEqual(comments.entries().find(([key]) => key.startsWith("old/"))[1].around, [16, 35831, 14, 27480]);
});

scenario("surroundings that the text has lost are not stored again", ["|30 days|"], async ({ ada, bob, ids: [id], settle }) => {
    bob.comments.reply(id, "Kept");
    ada.at("|Payment| within").type("Pay");
    await settle();
    bob.comments.reply(id, "Later");
    bob.comments.edit(id, bob.comments.thread(id).comments[0].id, "Edited");
    const stored = bob.options.container.initialObjects.comments.entries();
    assert.deepEqual(stored.filter(([, { around }]) => around).map(([, { body }]) => body), ["Kept"]);
});

scenario("replies, edits, resolving and deleting", ["|30 days|"], async ({ ada, bob, ids: [id], settle }) => {
    const shown = ({ comments }) => comments.thread(id)?.comments.map(({ author, body }) => `${author.name}: ${body}`);
    let events = 0;
    bob.comments.on("changed", () => events++);
    const before = bob.comments.threads();
    ada.at("Pay|ment").type("x").at("30| days").type("0");
    await settle();
    assert.equal(bob.comments.threads(), before);
    assert.equal(events, 0);

    const reply = ada.comments.reply(id, "Usual");
    ada.comments.edit(id, reply, "As usual");
    ada.comments.resolve(id);
    await settle();
    assert.deepEqual(shown(bob), ["BOB: Why?", "ADA: As usual"]);
    const { resolved, comments: [first, second] } = bob.comments.thread(id);
    assert.ok(first.created < second.created && second.created < second.edited && second.edited < resolved.time && !first.edited);
    assert.deepEqual([resolved.author, bob.highlighted(id), events > 0], [{ id: "ada", name: "ADA" }, undefined, true]);
    bob.comments.reopen(id);
    bob.comments.delete(id, first.id);
    await settle();
    assert.deepEqual([shown(ada), ada.highlighted(id)], [["ADA: As usual"], "300 days"]);
    ada.comments.delete(id);
    await settle();
    const { comments, text } = bob.options.container.initialObjects;
    assert.deepEqual([bob.comments.threads(), comments.keys(), text.getIntervalCollectionLabels(), bob.highlighted(id)], [[], [], [], undefined]);
});

scenario("a reply outlives the concurrent deletion of its thread", ["|30 days|"], async ({ ada, bob, ids: [id], expect }) => {
    bob.comments.delete(id);
    ada.comments.reply(id, "Because");
    await expect("30 days");
    assert.deepEqual(bob.comments.thread(id).comments.map(({ body }) => body), ["Because"]);
});

scenario("positions of the editor and of the text", [], ({ ada }) => {
    const { state } = ada.at("|cell|");
    const [from, to] = [state.selection.from, state.selection.to].map((position) => toTextPosition(state, position));
    assert.deepEqual(ada.text.contents(from, to), [{ insert: "cell" }]);
    assert.equal(toEditorPosition(state, to), state.selection.to);
    assert.throws(() => toTextPosition(state, -1), /position must be an integer from 0 to \d+, was -1/);
    ada.type("x");
    assert.equal(toTextPosition(state, 1), undefined);
    assert.equal(addComment("Empty")(ada.state), false);
}, doc(p("a", mention("u1")), table(["one", "cell"])));

test("texts behind handles share one map, which may have other values", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const schema = { initialObjects: { cards: SharedMap, notes: SharedMap } };
    const container = await service.client("ada").open("board", schema);
    const { cards, notes } = container.initialObjects;
    const user = { id: "ada", name: "Ada" };
    const [one, two] = ["😀".repeat(20) + "x one", "two"].map((words) => {
        const text = container.create(SharedString);
        text.insertText(0, words);
        cards.set(words, text.handle);
        return new Comments({ container, text, user, part: "notes" });
    });
    notes.set("a/b", { body: 1 });
    notes.set("a", null);
    const id = one.add({ from: 42, to: 45 }, "On one");
    assert.deepEqual([one.threads().map(({ quote }) => quote), two.threads()], [["one"], []]);
    assert.throws(() => two.reply(id, "Wrong text"), { code: "state", message: `the text has no thread ${id}` });
    assert.throws(() => one.reply(id, " "), /not blank/);
    assert.throws(() => one.add({ from: 0, to: 2 }, "x".repeat(10_001)), /at most 10000 characters, had 10001/);
    assert.throws(() => two.add({ from: 1, to: 4 }, "Too far"), /from 0 to 3, was 1 to 4/);
    assert.throws(() => two.add({ from: 1, to: 1 }, "Empty"), /has no words/);
    assert.throws(() => new Comments({ container, text: cards, user }), /SharedMap as its initial object "comments"/);
    await service.settled();

    const other = await service.client("bob", { scopes: ["doc:read"] }).open("board", schema);
    const text = other.resolve(other.initialObjects.cards.entries().find(([key]) => key !== "two")[1]).object;
    const reader = new Comments({ container: other, text, part: "notes" });
    assert.deepEqual([reader.range(id), reader.canComment], [{ from: 42, to: 45 }, false]);
    assert.throws(() => reader.resolve(id), /may not edit "notes"/);
    notes.clear();
    await service.settled();
    assert.deepEqual(reader.threads(), []);
});
