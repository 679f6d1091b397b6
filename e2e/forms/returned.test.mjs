// Returned work in Vue, and what it has affected.
// usage: node --preserve-symlinks returned.test.mjs
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { SchemaFactory, SharedMap, SharedMatrix, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/full";
import { affectedBy, returnedWorkStore } from "thalweg/stores";
import { useReturnedWork } from "thalweg/vue";
import { effectScope, shallowRef } from "vue";

const sf = new SchemaFactory("garden");
class Plant extends sf.object("Plant", { id: sf.identifier, name: sf.string, height: sf.optional(sf.number), notes: sf.optional(sf.handle) }) {}
class Bed extends sf.object("Bed", { name: sf.string, plants: sf.array(Plant), labels: sf.map(sf.string), tools: sf.array(sf.string) }) {}
const configuration = new TreeViewConfiguration({ schema: sf.array(Bed) });
const schema = { initialObjects: { beds: SharedTree, diary: SharedString, settings: SharedMap } };
const service = ThalwegClient.inMemory();
const folder = mkdtempSync(join(tmpdir(), "returned-"));
after(() => service.close());
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));

const bed = (name, ...plants) => ({ name, plants: plants.map((each) => ({ name: each })), labels: {}, tools: [] });
const described = ({ parts, nodes, words }) => ({ parts, nodes: nodes.map(({ name }) => name), words });

async function open(id, user) {
    const initialize = ({ beds }) => beds.viewWith(configuration).initialize([bed("north", "fern"), bed("south", "sage", "mint")]);
    const container = await service.client(user).open(id, schema, { initialize });
    return { container, ...container.initialObjects, beds: container.initialObjects.beds.viewWith(configuration).root };
}

/** Makes offline edits, one in each turn, while another user adds a bed and then removes the southern one. */
async function loseSouth(ada, edits) {
    const bob = await open(ada.container.id, "Bob");
    const store = returnedWorkStore(ada.container);
    const returned = new Promise((resolve) => store.subscribe(() => store.get().length > 0 && resolve(store.get()[0])));
    ada.container.disconnect();
    for (const edit of edits) {
        await edit();
    }
    bob.beds.insertAtStart(bed("west", "rose", "iris"));
    await bob.container.synced();
    bob.beds.removeAt(2);
    await bob.container.synced();
    ada.container.connect();
    return returned;
}

test("nodes are found although their positions have changed", async () => {
    const ada = await open("nodes", "Ada");
    const [north, south] = ada.beds;
    const work = await loseSouth(ada, [
        () => (north.name = "kept"),
        ...["p", "pe", "peppermint"].map((name) => () => (south.plants[1].name = name)),
        () => south.plants.insertAtStart({ name: "dill", height: 30 }),
        () => (south.plants[0].height = 35),
        () => south.labels.set("soil", "sandy"),
        () => south.tools.insertAtEnd("rake"),
    ]);
    assert.deepEqual(described(affectedBy(work)),
        { parts: ["beds"], nodes: ["peppermint", "dill", undefined, "south"], words: ["peppermint", "35", "dill", "sandy", "rake"] });
    assert.equal(affectedBy(work), affectedBy(work));
});

test("keystrokes in a text of a removed node become passages", async () => {
    const ada = await open("text", "Ada");
    const notes = ada.container.create(SharedString);
    notes.insertText(0, "Old text.");
    ada.beds[1].plants[0].notes = notes.handle;
    await ada.container.synced();
    const type = (at, text) => [...text].map((letter, index) => () => notes.insertText(at + index, letter));
    const work = await loseSouth(ada, [...type(9, " Watx"), () => notes.removeText(13, 14), ...type(0, "Cut. "), ...type(18, "er it.")]);
    assert.deepEqual(described(affectedBy(work)), { parts: ["beds"], nodes: ["sage"], words: ["Cut.", "Water it."] });
});

/** Runs offline edits of a user who may only suggest, one in each turn, and returns the words of the returned work. */
async function rejectedWords(id, store, edits, meanwhile = () => {}) {
    const ada = await open(id, "Ada");
    ada.diary.insertText(0, "Old text.");
    await ada.container.synced();
    const container = await service.client("Bob", { scopes: ["doc:read", "part:suggest:diary"], store }).open(id, schema);
    await container.synced();
    const returned = new Promise((resolve) => container.watchReturnedWork(([work]) => work && resolve(work)));
    container.disconnect();
    for (const edit of edits) {
        edit(container.initialObjects.diary);
        await setImmediate();
    }
    let rejections = 0;
    container.onRejectedEdit(() => {
        rejections++;
        meanwhile(ada.diary);
    });
    container.connect();
    const work = await returned;
    assert.ok(rejections > 1);
    return affectedBy(work).words;
}

const keys = (at, text, attributes) => [...text].map((letter, index) => (diary) => diary.insertText(at + index, letter, attributes));
const suggested = { $insertion: { id: "s1", author: "Bob", name: "Bob", time: 1 } };

for (const store of [undefined, folder]) {
    const where = store ? "with a store" : "without a store";

    test(`keystrokes that are rejected one by one keep their order ${where}`, async () => {
        const long = "The beans need a second row of poles before June";
        assert.deepEqual(await rejectedWords(`long ${where}`, store, keys(4, long)), [long]);
        assert.deepEqual(await rejectedWords(`shifted ${where}`, store, keys(4, "beans"), (diary) => diary.insertText(0, "+")), ["beans"]);
        assert.deepEqual(await rejectedWords(`backwards ${where}`, store, [...keys(0, "y"), ...keys(0, "r"), ...keys(0, "d")]), ["dry"]);
    });

    test(`rejected words have their corrections, and lack what was accepted ${where}`, async () => {
        const edits = [...keys(9, "Watx"), (diary) => diary.removeText(12, 13), ...keys(0, "ate", suggested), ...keys(15, "erit"), ...keys(17, "e", suggested)];
        assert.deepEqual(await rejectedWords(`mixed ${where}`, store, edits), ["Water", "it"]);
    });
}

test("rejected words are those of all openings of a store", async () => {
    const ada = await open("reopened", "Ada");
    const client = service.client("Bob", { scopes: ["doc:read", "part:suggest:diary"], store: folder });
    let container = await client.open("reopened", schema);
    await container.synced();
    for (const edits of [keys(0, "Sow peaz"), [(diary) => diary.removeText(7, 8), ...keys(7, "s")]]) {
        container.disconnect();
        for (const edit of edits) {
            edit(container.initialObjects.diary);
            await setImmediate();
        }
        await container.close();
        ada.diary.insertText(0, "Old text.");
        await ada.container.synced();
        service.pause(client);
        container = await client.open("reopened", schema);
    }
    const returned = new Promise((resolve) => container.watchReturnedWork(([work]) => work && resolve(work)));
    service.resume(client);
    assert.deepEqual(affectedBy(await returned).words, ["Sow peas"]);
});

test("rows that were inserted at the same index give all their values", async () => {
    const container = await service.client("Ada").open("rows", { initialObjects: { rows: SharedMatrix } });
    const { rows } = container.initialObjects;
    rows.insertCols(0, 1);
    container.disconnect();
    for (const name of ["leek", "kale"]) {
        rows.insertRows(0, 1);
        await rows.setCell(0, 0, name);
    }
    assert.deepEqual(affectedBy({ document: container, edits: container.unsentEdits }).words, ["leek", "kale"]);
});

test("maps give their last values, and trees their content if the document lacks it", async () => {
    const [ada, bob] = [await open("values", "Ada"), await open("values", "Bob")];
    ada.container.disconnect();
    ada.settings.set("motto", "Grow");
    await ada.settings.set("motto", { text: "Grow slowly", link: ada.diary.handle });
    ada.beds[0].plants.insertAtEnd({ name: "moss" });
    assert.deepEqual(described(affectedBy({ document: bob.container, edits: ada.container.unsentEdits })),
        { parts: ["settings", "beds"], nodes: [], words: ["Grow slowly", "moss"] });
});

test("all subscribers have the work until one dismisses it", async () => {
    const ada = await open("subscribers", "Ada");
    const [container, scope, heard] = [shallowRef(), effectScope(), []];
    const lists = scope.run(() => [useReturnedWork(container), useReturnedWork(ada.container)]);
    assert.deepEqual(lists[0].value, []);
    ada.container.onReturnedWork((work) => heard.push(work));
    const work = await loseSouth(ada, [() => (ada.beds[1].name = "sunny")]);
    container.value = ada.container;
    assert.deepEqual([heard, ...lists.map(({ value }) => value)].map((list) => list.length === 1 && list[0] === work), [true, true, true]);
    work.dismiss();
    assert.deepEqual(lists.map(({ value }) => value), [[], []]);
    scope.stop();
});
