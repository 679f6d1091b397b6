// Threads on fields and rows, and mentions. Java is tested with the same comments.json.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { Comments } from "thalweg/comments";
import { bindForm } from "thalweg/forms";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";

const FIXTURES = JSON.parse(readFileSync(new URL("../../jvm/src/test/resources/comments.json", import.meta.url), "utf8"));
const SCHEMA = { initialObjects: { order: SharedTree, settings: SharedMap, text: SharedString, comments: SharedMap } };
const BOB = { id: "bob", name: "Bob" };

const factory = new SchemaFactory("shop");
class Size extends factory.object("Size", { length: factory.number }) {}
class Item extends factory.object("Item", { id: factory.identifier, cost: factory.required(factory.number, { key: "price" }), size: Size }) {}
class Note extends factory.object("Note", { text: factory.string }) {}
const Items = factory.array("Items", Item);
class Order extends factory.object("Order", { title: factory.string, items: Items, later: Items, notes: factory.array("Notes", Note),
    gift: factory.optional(factory.object("Gift", { id: factory.identifier, name: factory.string })) }) {}
const VIEW = new TreeViewConfiguration({ schema: Order });
const item = (id) => ({ id, cost: 5, size: { length: 1 } });

async function pages(t, items = [item("rope"), item("tent")]) {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    async function open(id) {
        const container = await service.client(id).open("request", SCHEMA, {
            initialize: ({ order }) => order.viewWith(VIEW).initialize({ title: "Camp", items, later: [], notes: [{ text: "" }] }),
        });
        const { order, comments: map, ...parts } = container.initialObjects;
        return { ...parts, container, map, order: order.viewWith(VIEW).root, comments: new Comments({ container, user: { id, name: id } }) };
    }
    return { ada: await open("ada"), bob: await open("bob"), open, settle: () => service.settled() };
}

for (const [late, code, rows, threads] of [["ada", "late-removal", 2, 1], ["bob", "late-comment", 1, 0]]) {
    test(`of a comment and the removal of its row, the later one is returned with ${code}`, async (t) => {
        const { settle, ...users } = await pages(t);
        const codes = [];
        users[late].container.onRejectedEdit((rejected) => codes.push(rejected.code));
        users[late].container.disconnect();
        users.ada.order.items.removeAt(0);
        users.bob.comments.add({ node: users.bob.order.items[0] }, "Keep this");
        await settle();
        users[late].container.connect();
        await settle();
        assert.deepEqual([codes, users.ada.order.items.length, users.ada.comments.threads().length], [[code], rows, threads]);
    });
}

test("a thread follows its row, is orphaned while that is gone, and returns with it", async (t) => {
    const { ada, bob, open, settle } = await pages(t);
    const id = bob.comments.add({ node: bob.order.items[0], field: "cost" }, "Too high", { quote: "Price of rope" });
    await settle();
    assert.deepEqual(ada.comments.thread(id).target, { part: "order", node: "rope", field: "price" });
    const seen = [];
    bob.comments.on("changed", () => seen.push(bob.comments.thread(id).orphaned));
    async function after(edit, orphaned) {
        edit();
        await settle();
        for (const { comments } of [ada, bob, await open("reader")]) {
            assert.deepEqual(comments.threads().map((thread) => [thread.quote, thread.orphaned]), [["Price of rope", orphaned]]);
        }
    }
    await after(() => ada.order.later.moveToEnd(0, ada.order.items), false);
    assert.equal(bob.comments.threads({ node: bob.order.later[0] }).length, 1);
    assert.equal(bob.comments.threads({ node: bob.order.items[0] }).length, 0);
    await after(() => ada.order.later.removeAt(0), true);
    await after(() => ada.container.undo(), false);
    await after(() => (ada.order.later = []), true);
    await after(() => (ada.order.title = "Hike"), true);
    await after(() => (ada.order.items = [item("axe"), item("rope")]), false);
    assert.deepEqual(seen, [true, false, true, false]);
});

test("a comment on a row that another user has just removed is kept", async (t) => {
    const { ada, bob, settle } = await pages(t);
    const [rope] = bob.order.items;
    ada.order.items.removeAt(0);
    await settle();
    const id = bob.comments.add({ node: rope, field: "size.length" }, "Too short");
    await settle();
    const { target, quote, orphaned } = ada.comments.thread(id);
    assert.deepEqual([target.node, target.field, quote, orphaned], ["rope", "size.length", "size.length", true]);
    assert.equal(bob.comments.threads({ node: rope.size }).length, 1);
    assert.equal(ada.comments.threads(target).length, 1);
});

test("a thread on a field of a missing object stays there when the object is created", async (t) => {
    const { ada, bob, settle } = await pages(t);
    const early = bob.comments.add({ node: bob.order, field: "gift.name" }, "Please fill in");
    ada.order.gift = { name: "Map" };
    await settle();
    const late = bob.comments.add({ node: bob.order, field: "gift.name" }, "Thanks");
    assert.equal(bob.comments.thread(late).target.node, bob.order.gift.id);
    const ids = (target) => bob.comments.threads(target).map(({ id }) => id).toSorted();
    for (const target of [{ node: bob.order, field: "gift.name" }, { node: bob.order.gift, field: "name" }, { node: bob.order.gift }]) {
        assert.deepEqual(ids(target), [early, late].toSorted());
    }
    assert.deepEqual(ids({ node: bob.order.gift, field: "id" }), []);
});

test("typing does not search the tree for the row of an orphaned thread", async (t) => {
    const { ada, settle } = await pages(t, Array.from({ length: 200 }, (_, i) => item(`row ${i}`)));
    const id = ada.comments.add({ node: ada.order.items[0] }, "Needed?");
    ada.order.items.removeAt(0);
    await settle();
    const threads = ada.comments.threads();
    const values = t.mock.method(Object, "values");
    ada.order.items[7].cost = 6;
    await settle();
    assert.equal(ada.comments.threads(), threads);
    assert.ok(ada.comments.thread(id).orphaned);
    assert.ok(values.mock.callCount() < 10, "a search reads the fields of 400 objects");
});

test("threads and forms find their part among those that were added to the document", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    await service.client("ada").open("old", { initialObjects: { comments: SharedMap } });
    const schema = { initialObjects: { comments: SharedMap, text: SharedString, note: SharedTree, order: SharedTree, flags: SharedMap, settings: SharedMap } };
    const [noteView, added] = [new TreeViewConfiguration({ schema: Note }), await service.client("ada").open("old", schema)];
    added.initialObjects.note.viewWith(noteView).initialize({ text: "" });
    added.initialObjects.order.viewWith(VIEW).initialize({ title: "Camp", items: [item("rope")], later: [], notes: [] });
    await service.settled();

    const container = await service.client("bob", { scopes: ["doc:read", "part:write:comments", "part:write:order", "part:write:settings"] }).open("old", schema);
    const { flags, settings } = container.initialObjects;
    const [note, order] = [container.initialObjects.note.viewWith(noteView).root, container.initialObjects.order.viewWith(VIEW).root];
    const comments = new Comments({ container, user: BOB });
    const threads = [note, order, order.items[0], settings].map((node) => comments.thread(comments.add({ node }, "Why?")));
    assert.deepEqual(threads.map(({ target, orphaned }) => [target.part, orphaned]), [["note", false], ["order", false], ["order", false], ["settings", false]]);

    const { document, MutationObserver, AbortController } = new JSDOM().window;
    const before = { document: undefined, MutationObserver: undefined, AbortController: globalThis.AbortController };
    Object.assign(globalThis, { document, MutationObserver, AbortController });
    t.after(() => Object.assign(globalThis, before));
    const isDisabled = ([value, name]) => {
        document.body.innerHTML = `<form><input name="${name}"></form>`;
        const unbind = bindForm(document.forms[0], { container, value });
        const { disabled } = document.querySelector("input");
        unbind();
        return disabled;
    };
    assert.deepEqual([[note, "text"], [order, "title"], [flags, "mode"], [settings, "mode"]].map(isDisabled), [true, false, true, false]);
});

test("targets are stored as Java stores them", async (t) => {
    const { ada } = await pages(t);
    for (const [path, [part, node, field]] of Object.entries(FIXTURES.targets)) {
        const id = ada.comments.add(part === "" ? {} : { node: node === "" ? ada[part] : ada.order.items[0], field: node === "" ? field : "cost" }, "Why?");
        assert.deepEqual(ada.comments.thread(id).target, { part, node, field });
        assert.equal(ada.map.get(`${id}/${ada.comments.thread(id).comments[0].id}`).text, path);
    }
    const [[, stored]] = ada.map.entries();
    FIXTURES.malformed.forEach((text, i) => ada.map.set(`thread${i}/comment`, { ...stored, text }));
    assert.equal(ada.comments.threads().length, 4);
    assert.deepEqual([{}, { node: ada.settings }, { node: ada.order }].map((target) => ada.comments.threads(target).length), [1, 2, 0]);
});

test("a comment mentions the users whose names its body has", async (t) => {
    const { ada: { comments, container, text, map } } = await pages(t);
    const mentioned = (id) => comments.thread(id).comments.at(-1).mentions?.map((user) => user.id) ?? [];
    for (const [body, ids] of Object.entries(FIXTURES.mentions)) {
        assert.deepEqual(mentioned(comments.add({}, body, { mentions: FIXTURES.users })), ids, body);
    }
    const id = comments.add({}, "First");
    const reply = comments.reply(id, "@Ann @Bob", { mentions: FIXTURES.users });
    comments.edit(id, reply, "Only @Bob");
    assert.deepEqual(mentioned(id), ["bob"]);
    map.set(`${id}/${reply}`, { ...map.get(`${id}/${reply}`), mentions: [null, 7, { id: "bob" }] });
    assert.deepEqual(mentioned(id), []);

    text.insertText(0, "Words");
    const words = new Comments({ container, text, user: BOB });
    assert.deepEqual(words.thread(words.add({ from: 0, to: 5 }, "@Bob", { mentions: [BOB] })).comments[0].mentions, [BOB]);
});

test("invalid targets and mentions change nothing", async (t) => {
    const { ada: { comments, container, order, map, text } } = await pages(t);
    const many = Array.from({ length: 51 }, (_, i) => ({ id: `u${i}`, name: `u${i}` }));
    for (const [add, message] of [
        [() => comments.add({ node: order.notes[0], field: "text" }, "?"), /needs a field of the type identifier/],
        [() => comments.add({ node: new Item(item("new")) }, "?"), /must be an initial object/],
        [() => comments.add({ node: order.items[9], field: "cost" }, "?"), /needs a target/],
        [() => comments.add(order.items[0], "?"), /needs a target/],
        [() => comments.add({ from: 0, to: 1 }, "?"), /needs a target/],
        [() => comments.add({ field: "title" }, "?"), /part of a target/],
        [() => comments.add({}, "?", { quote: "x".repeat(1001) }), /at most 1000 characters, was 1001/],
        [() => comments.add({}, "@bob", { mentions: ["bob"] }), /array of users/],
        [() => comments.add({}, many.map(({ name }) => `@${name}`).join(" "), { mentions: many }), /at most 50 users, mentioned 51/],
        [() => new Comments({ container, text }).add({ node: order }, "?"), /without the option text/],
        [() => new Comments({ container, text: undefined }), /text must be a SharedString/],
    ]) {
        assert.throws(add, { code: "argument", message });
    }
    assert.equal(map.size, 0);
});
