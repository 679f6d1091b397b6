// Edits a SharedTree with thalweg/full, next to a client of the small module. Prints the name of each part that works.
// usage: node trees.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(module)));
const small = await import(pathToFileURL(resolve(module, "../thalweg.js")));
const { SchemaFactory, SharedMap, SharedString, SharedTree, Tree, TreeStatus, TreeViewConfiguration } = full;
const id = `plan-${Date.now()}`;
const schema = { initialObjects: { tree: SharedTree, map: SharedMap } };
const client = (from, name, options) =>
    new from.ThalwegClient({ url, tokenProvider: new from.InsecureTokenProvider("12345", name), ...options });
const plain = (node) => JSON.parse(JSON.stringify(node));
const titles = (cards) => cards.map((card) => card.title).join(" ");

function declare(more = () => ({}), options = undefined) {
    const sf = new SchemaFactory("plan");
    class Card extends sf.objectRecursive("Card", {
        id: sf.identifier,
        title: sf.required(sf.string, { key: "name" }),
        text: sf.optional(sf.handle),
        parts: sf.optionalRecursive([() => Cards]),
    }) {
        selected = false;
        shout() { return this.title.toUpperCase(); }
    }
    class Rule extends sf.object("Rule", { width: sf.number }) {}
    class Cards extends sf.arrayRecursive("Cards", [() => Card, Rule]) {}
    class Plan extends sf.object("Plan", { todo: Cards, done: Cards, votes: sf.map([sf.number, sf.null]), ...more(sf) },
        options) {}
    return { sf, Card, Cards, Rule, Plan, configuration: new TreeViewConfiguration({ schema: Plan }) };
}

const { sf, Card, Cards, Rule, Plan, configuration } = declare();
const first = new Card({ title: "dig" });
const ada = await client(full, "Ada").open(id, schema, {
    initialize({ tree }) {
        const view = tree.viewWith(configuration);
        assert.deepEqual(view.compatibility, { canInitialize: true, canView: false, canUpgrade: false, isEquivalent: false });
        assert.throws(() => view.root, { code: "state", message: /not initialized/ });
        view.on("schemaChanged", () => assert.equal(view.root.todo[0], first));
        view.initialize({ todo: [first, { title: "sow" }, { title: "water" }], done: [], votes: { dig: 1 } });
        view.dispose();
    },
});
const bob = await client(full, "Bob").open(id, schema);
const [herView, hisView] = [ada, bob].map((document) => document.initialObjects.tree.viewWith(configuration));
const [hers, his] = [herView.root, hisView.root];

async function settled() {
    await Promise.all([ada.synced(), bob.synced()]);
    const last = Math.max(ada.sequenceNumber, bob.sequenceNumber);
    for (const limit = Date.now() + 60_000; Math.min(ada.sequenceNumber, bob.sequenceNumber) < last; await sleep(5)) {
        assert.ok(Date.now() < limit, "both have all edits");
    }
    assert.deepEqual(bob.initialObjects.tree.toJson(), ada.initialObjects.tree.toJson());
}

assert.ok(his instanceof Plan && Array.isArray(his.todo) && his.todo instanceof Cards && his.todo[0] === his.todo.at(0));
assert.deepEqual([his.todo[0].shout(), his.todo[0].selected, his.todo.length, his.todo[3]], ["DIG", false, 3, undefined]);
assert.match(his.todo[0].id, /^[0-9a-f-]{36}$/);
assert.deepEqual([Object.keys(his.todo), [...his.votes], plain(his.votes)], [["0", "1", "2"], [["dig", 1]], { dig: 1 }]);
assert.deepEqual([Tree.parent(his.todo[1]) === his.todo, Tree.parent(his), Tree.key(his.todo[1]), Tree.key(his.todo)],
    [true, undefined, 1, "todo"]);
assert.deepEqual([Tree.is(his.todo[0], [Rule, Card]), Tree.is(his.todo[0], Rule), Tree.is("x", sf.string),
    Tree.schema(his) === Plan, Tree.contains(his, his.todo[0]), Tree.contains(his.done, his.todo[0])],
[true, false, true, true, true, false]);
const second = his.todo[1];
assert.deepEqual([Tree.find(his, second.id) === second, Tree.find(his.todo, second.id, [Rule, Card]) === second, Tree.find(second, second.id, Card) === second],
    [true, true, true]);
assert.deepEqual([Tree.find(his, second.id, Rule), Tree.find(his.done, second.id), Tree.find(his, "")], [undefined, undefined, undefined]);
assert.throws(() => Tree.find(his, 7), { code: "argument", message: /identifier/ });
assert.equal(bob.initialObjects.tree.toJson().todo[1].name, "sow");
console.log("read");

const fresh = new Card({ title: "weed", parts: [{ width: 2 }] });
const [freshId, rule] = [fresh.id, fresh.parts[0]];
const widths = [];
Tree.on(fresh, "treeChanged", () => widths.push(rule.width));
rule.width = 3;
assert.deepEqual([Tree.status(fresh), rule instanceof Rule, Tree.contains(fresh, rule)], [TreeStatus.New, true, true]);
assert.throws(() => fresh.parts.push(fresh), /into itself/);
assert.throws(() => hers.done.push(fresh, 7), { code: "argument", message: /but not .*number/ });
const stop = Tree.on(hers.done, "nodeChanged", () => assert.equal(hers.done[0], fresh));
hers.done.insertAtStart(fresh);
stop();
rule.width = 4;
assert.deepEqual([Tree.status(rule), fresh.id, widths], [TreeStatus.InDocument, freshId, [3, 4]]);
assert.throws(() => hers.todo.push(fresh), /inserted before/);
const brief = new Card({ title: "rake", parts: [] });
assert.throws(() => Tree.remove(brief), { code: "state", message: /inserted into a tree/ });
hers.done.push(brief);
Tree.remove(brief.parts);
assert.deepEqual([brief.parts, Tree.find(hers, brief.id) === brief], [undefined, true]);
Tree.remove(brief);
assert.deepEqual([titles(hers.done), Tree.find(hers, brief.id)], ["weed", undefined]);
assert.throws(() => Tree.remove(brief), { code: "state", message: /not in the document/ });
assert.throws(() => Tree.remove(hers.done), { code: "argument", message: /required/ });
await settled();
console.log("new nodes");

const heard = [];
const sow = his.todo[1];
Tree.on(sow, "nodeChanged", (event) => heard.push([event.local, ...event.changedProperties]));
his.done[Symbol.for("thalweg.on")]("treeChanged", () => heard.push(titles(his.done)));
bob.disconnect();
his.done.moveToEnd(1, his.todo);
hers.todo[1].title = "plant";
hers.todo.moveRangeToIndex(3, 0, 2);
hers.votes.set("__proto__", null).delete("dig");
await ada.synced();
bob.connect();
await settled();
assert.deepEqual([titles(hers.todo), titles(hers.done), his.done[1] === sow], ["water dig", "weed plant", true]);
assert.deepEqual(heard, ["weed sow", [false, "title"], "weed plant"]);
assert.deepEqual([...his.votes.entries()], [["__proto__", null]]);
console.log("moves and events");

const before = ada.initialObjects.tree.toJson();
for (const [edit, message] of [
    [() => { first.title = 5; }, /"name" in plan.Card allows/],
    [() => { first.title = undefined; }, /name/],
    [() => { first.title = new Date(); }, /instance of "Date"/],
    [() => { hers.todo = hers.done; }, /inserted before/],
    [() => { hers.todo[0] = { title: "x" }; }, /its methods/],
    [() => hers.todo.push({ titel: "x" }), /fits none of them/],
    [() => new Rule({ height: 1 }), /has no field "height"/],
    [() => hers.todo.insertAt(3, { title: "x" }), /3/],
    [() => hers.todo.removeAt(2), /size 2/],
    [() => fresh.parts.moveToEnd(0, hers.done), /./],
    [() => new TreeViewConfiguration({ schema: [Card, declare().Card] }), /two classes/],
    [() => new TreeViewConfiguration({ schema: String }), /must be a node schema/],
]) {
    assert.throws(edit, { code: "argument", message }, String(edit));
}
const mine = new Error("mine");
assert.throws(() => Tree.runTransaction(hers, () => { hers.todo.removeRange(); throw mine; }), (error) => error === mine);
assert.throws(() => Tree.runTransaction(hers, async () => hers.todo.removeAt(0)), /asynchronous/);
assert.equal(Tree.runTransaction(herView, (root) => { root.todo.removeAt(0); return Tree.runTransaction.rollback; }),
    Tree.runTransaction.rollback);
assert.deepEqual([ada.initialObjects.tree.toJson(), ada.initialObjects.tree.pendingCount], [before, 0]);
console.log("errors");

bob.disconnect();
assert.equal(Tree.runTransaction(his.votes, (votes) => votes.set("dig", 9).size,
    [{ type: "nodeInDocument", node: his.todo[1] }]), 2);
hers.todo.removeAt(1);
await ada.synced();
bob.connect();
await settled();
assert.deepEqual([his.votes.has("dig"), Tree.status(first)], [false, TreeStatus.Removed]);
ada.undo();
assert.equal(hers.todo[1], first);
ada.redo();
ada.undo();
await settled();
assert.equal(titles(his.todo), "water dig");
console.log("transactions and undo");

const text = ada.create(SharedString);
text.insertText(0, "two spades deep");
first.text = text.handle;
await settled();
assert.equal(his.todo[1].text, his.todo[1].text);
assert.equal(bob.resolve(his.todo[1].text).object.getText(), "two spades deep");
console.log("handles");

const unknown = bob.initialObjects.tree.view();
unknown.root.todo.push({ name: "rest" }, new (unknown.nodeSchema("plan.Rule"))({ width: 1 }));
unknown.root.todo[0].name = "rain";
assert.equal(Tree.schema(unknown.root.todo[3]).identifier, "plan.Rule");
await settled();
assert.equal(titles(hers.todo.slice(0, 3)), "rain dig rest");
console.log("unknown tree");

const newer = ada.initialObjects.tree.viewWith(declare((factory) => ({ year: factory.optional(factory.number) })).configuration);
const tolerant = bob.initialObjects.tree.viewWith(declare(undefined, { allowUnknownOptionalFields: true }).configuration);
assert.deepEqual(newer.compatibility, { canInitialize: false, canView: false, canUpgrade: true, isEquivalent: false });
const changes = [];
hisView.events.on("schemaChanged", (event) => changes.push(event.local));
newer.upgradeSchema();
newer.root.year = 2031;
await settled();
assert.throws(() => hisView.root, { code: "state", message: /field year/ });
assert.throws(() => hisView.upgradeSchema(), { code: "argument" });
assert.deepEqual([changes, tolerant.root.todo.length, unknown.root.year], [[false], 4, 2031]);
console.log("upgrade");

const mapOnly = { initialObjects: { map: small.SharedMap } };
await assert.rejects(client(small, "Cy").open(id, schema), { code: "argument", message: /thalweg\/full/ });
const cy = await client(small, "Cy").open(id, mapOnly);
const summarize = async (from, wanted) => {
    const writer = await client(from, "Summarizer", { mode: "summarizer" }).getContainer(id, wanted);
    await writer.connected();
    await writer.summarize().finally(() => writer.close());
};
await assert.rejects(summarize(small, mapOnly));
await summarize(full, schema);
cy.initialObjects.map.set("by", "Cy");
await cy.synced();
await summarize(small, mapOnly);
const late = await client(full, "Dee").open(id, schema);
assert.deepEqual(late.initialObjects.tree.toJson(), ada.initialObjects.tree.toJson());
assert.equal(late.initialObjects.map.get("by"), "Cy");
console.log("small module");

await Promise.all([ada, bob, cy, late].map((document) => document.close()));
