// Releases of an application follow each other on one tree. Prints the name of each part that works.
// usage: node releases.mjs MODULE URL FOLDER, where FOLDER is empty
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url, folder] = process.argv.slice(2);
const { InsecureTokenProvider, SchemaFactory, SharedTree, ThalwegClient, Tree, TreeViewConfiguration } =
    await import(pathToFileURL(resolve(module)));
const plain = (node) => JSON.parse(JSON.stringify(node));
const opened = [];

function release(number) {
    const sf = new SchemaFactory("board");
    class Card extends sf.object("Card", { title: sf.string, ...(number > 1 && { due: sf.optional(sf.number) }) }) {}
    class Note extends sf.object("Note", { text: sf.string }) {}
    const Items = sf.array([Card, Note, sf.number].slice(0, number));
    class Board extends sf.object("Board", { todo: Items, done: sf.array(Card), lanes: sf.map(Items) }) {}
    return { Items, Note, configuration: new TreeViewConfiguration({ schema: Board }) };
}
const [first, second, third] = [1, 2, 3].map(release);

async function open(id, { configuration }, { mode, store, upgradeOnWrite = true } = {}) {
    const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada"), mode });
    const document = await client.open(`${id}-${process.pid}`, { initialObjects: { tree: SharedTree } }, {
        store,
        initialize: ({ tree }) => tree.viewWith(first.configuration)
            .initialize({ todo: [{ title: "dig" }], done: [], lanes: { north: [{ title: "sow" }] } }),
    });
    opened.push(document);
    const { tree } = document.initialObjects;
    return { document, tree, view: tree.viewWith(configuration, { upgradeOnWrite }) };
}

async function settled(...clients) {
    await Promise.all(clients.map(({ document }) => document.synced()));
    const numbers = () => clients.map(({ document }) => document.sequenceNumber);
    const last = Math.max(...numbers());
    for (const limit = Date.now() + 60_000; Math.min(...numbers()) < last; await sleep(5)) {
        assert.ok(Date.now() < limit, "all have all edits");
    }
    clients.forEach(({ tree }) => assert.deepEqual(tree.toJson(), clients[0].tree.toJson()));
}

{
    const ada = await open("types", second, { upgradeOnWrite: false });
    assert.deepEqual(ada.view.compatibility, { canInitialize: false, canView: false, canUpgrade: true, isEquivalent: false });
    ada.view.upgradeSchema();
    assert.deepEqual(ada.view.compatibility, { canInitialize: false, canView: true, canUpgrade: true, isEquivalent: true });
    const { todo, done, lanes } = ada.view.root;
    assert.ok(todo instanceof second.Items && lanes.get("north") instanceof second.Items && !(done instanceof second.Items));
    todo.push(new second.Note({ text: "rain" }));
    const south = new second.Items([{ text: "sun" }]);
    lanes.set("south", south);
    assert.equal(lanes.get("south"), south);
    assert.throws(() => done.moveToEnd(1, todo), { code: "argument", message: /but not board.Note/ });
    done.moveToEnd(0, todo);
    await ada.document.synced();

    const ben = await open("types", third, { upgradeOnWrite: false });
    await settled(ada, ben);
    ben.view.upgradeSchema();
    ben.view.root.todo.push(7);
    await settled(ada, ben);
    assert.deepEqual(plain(ben.view.root),
        { todo: [{ text: "rain" }, 7], done: [{ title: "dig" }], lanes: { north: [{ title: "sow" }], south: [{ text: "sun" }] } });
    assert.throws(() => ada.view.root, { code: "state", message: /the document allows .*number/ });
    assert.throws(() => ada.tree.viewWith(second.configuration, { upgradeOnWrite: true }).root, { code: "state" });
    console.log("added types");
}

{
    const ada = await open("reading", second);
    const viewer = await open("reading", second, { mode: "read" });
    const schema = ada.tree.storedSchema;
    assert.deepEqual(viewer.view.compatibility, { canInitialize: false, canView: true, canUpgrade: true, isEquivalent: false });
    const [card] = viewer.view.root.todo;
    assert.deepEqual([card.title, card.due], ["dig", undefined]);
    assert.throws(() => (card.due = 1), { message: /read-only/ });
    assert.throws(() => (ada.view.root.todo[0].due = "soon"), { code: "argument" });
    Tree.runTransaction(ada.view, (root) => {
        root.todo[0].due = 1;
        return Tree.runTransaction.rollback;
    });
    assert.deepEqual([ada.tree.storedSchema, viewer.tree.storedSchema, ada.document.dirty], [schema, schema, false]);

    ada.view.root.todo[0].due = 3;
    await settled(ada, viewer);
    assert.deepEqual([card.due, viewer.view.root.todo[0] === card, viewer.view.compatibility.isEquivalent], [3, true, true]);
    ada.document.undo();
    await settled(ada, viewer);
    assert.equal(card.due, undefined);
    console.log("older schema");
}

for (const [index, write] of [
    ({ root }) => root.todo.push(new second.Note({ text: "rain" })),
    ({ root }) => root.todo.removeAt(0),
    ({ root }) => root.done.moveToEnd(0, root.todo),
    ({ root }) => root.lanes.delete("north"),
    ({ root }) => Tree.runTransaction(root.todo, (todo) => todo.push({ text: "rain" })),
    (view) => (view.root = { todo: [{ text: "rain" }], done: [], lanes: {} }),
].entries()) {
    const { document, view } = await open(`write-${index}`, second);
    const before = plain(view.root);
    document.edit(() => void write(view));
    assert.notDeepEqual(plain(view.root), before);
    assert.equal(view.compatibility.isEquivalent, true, String(write));
    document.undo();
    assert.deepEqual(plain(view.root), before);
}
console.log("first write");

// While a device is offline, another one edits with the previous release, or upgrades as well.
for (const [id, other] of [["edited", first], ["upgraded", second]]) {
    const store = resolve(folder, id);
    const earlier = await open(id, first, { store });
    await earlier.document.stored();
    await earlier.document.close();
    const ben = await open(id, other);
    ben.view.root.done.push({ title: "rest" });
    await ben.document.synced();

    const ada = await open(id, second, { store });
    ada.document.disconnect();
    assert.deepEqual([ada.view.root.done.length, ada.view.compatibility.isEquivalent], [0, false]);
    ada.view.root.todo.push({ text: "rain" });
    ada.view.root.todo[0].due = 3;
    await ada.document.stored();
    await ada.document.close();
    const later = await open(id, second, { store });
    await settled(later, ben);
    assert.deepEqual([plain(later.view.root.todo), plain(later.view.root.done)],
        [[{ title: "dig", due: 3 }, { text: "rain" }], [{ title: "rest" }]]);
}
console.log("stale store");

// A viewer of the second release comes first, and a page of the first one stays open.
{
    const [earlier, later] = [false, true].map((hasRiver) => {
        const sf = new SchemaFactory("site");
        const fields = { name: sf.string, ...(hasRiver && { river: sf.optional(sf.string) }) };
        return new TreeViewConfiguration({ schema: sf.object("Site", fields, { allowUnknownOptionalFields: true }) });
    });
    const id = `parts-${process.pid}`;
    const client = (mode) => new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada"), mode });
    const old = await client().open(id, { initialObjects: { site: SharedTree } },
        { initialize: ({ site }) => site.viewWith(earlier).initialize({ name: "Weir" }) });
    const oldView = old.initialObjects.site.viewWith(earlier, { upgradeOnWrite: true });
    const grown = { initialObjects: { site: SharedTree, plan: SharedTree } };
    const viewer = await client("read").open(id, grown);
    const plan = viewer.initialObjects.plan.viewWith(later, { upgradeOnWrite: true });
    assert.equal(plan.compatibility.canInitialize, true);
    const added = new Promise((done) => viewer.on("channelAttached", done));

    const editor = await client().open(id, grown);
    opened.push(old, viewer, editor);
    await added;
    editor.initialObjects.plan.viewWith(later).initialize({ name: "Dam" });
    editor.initialObjects.site.viewWith(later, { upgradeOnWrite: true }).root.river = "Aare";
    const sites = [old, viewer, editor].map((document) => ({ document, tree: document.initialObjects.site }));
    await settled(...sites);
    oldView.root.name = "Lock";
    await settled(...sites);
    assert.deepEqual([plain(plan.root), sites[1].tree.toJson()], [{ name: "Dam" }, { name: "Lock", river: "Aare" }]);
}
console.log("added parts and fields");

await Promise.all(opened.map((document) => document.close()));
