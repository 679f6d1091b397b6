// Uses thalweg/app on a document with structures that only thalweg/full has. Prints the name of each part that works.
// usage: node app.mjs MODULE URL FOLDER, where FOLDER is empty
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url, store] = process.argv.slice(2);
const app = await import(pathToFileURL(resolve(module)));
const full = await import(pathToFileURL(resolve(module, "../thalweg-full.js")));
const client = (from, options) =>
    new from.ThalwegClient({ url, tokenProvider: new from.InsecureTokenProvider("12345", "Ada"), ...options });

async function settle(...containers) {
    await Promise.all(containers.map((container) => container.synced()));
    const [last, limit] = [Math.max(...containers.map(({ sequenceNumber }) => sequenceNumber)), Date.now() + 20_000];
    while (containers.some(({ sequenceNumber }) => sequenceNumber < last)) {
        assert.ok(Date.now() < limit, "a client does not receive all edits");
        await sleep(5);
    }
}

const declared = /^export \{([^}]*)\}/m.exec(readFileSync(module.replace(/js$/, "d.ts"), "utf8"))[1].match(/\w+/g);
assert.deepEqual(Object.keys(app), declared.toSorted());
console.log("exports");

const id = `lacking-${Date.now()}`;
const common = (from) => ({ map: from.Codec.string().in(from.SharedMap), text: from.SharedString, tree: from.SharedTree });
const part = { initialObjects: common(app) };
const whole = { initialObjects: { ...common(full), count: full.SharedCounter, grid: full.SharedMatrix, files: full.SharedDirectory } };
const configuration = (from) => new from.TreeViewConfiguration({ schema: new from.SchemaFactory("test").number });
const owner = await client(full).open(id, whole, {
    initialize({ tree, grid }) {
        tree.viewWith(configuration(full)).initialize(1);
        grid.insertRows(0, 1);
        grid.insertCols(0, 1);
    },
});
let page = await client(app).open(id, part, { store, undoAll: true });
const { count, grid, files } = owner.initialObjects;
// Only a structure that the module lacks refers to these two.
const [cell, note] = [owner.create(full.SharedCell), owner.create(full.SharedString)];
files.set("cell", cell.handle);
cell.set(note.handle);
note.insertText(0, "kept");
count.increment(5);
grid.setCell(0, 0, "quay");

async function assertIntact(text, counted = 5) {
    const late = await client(full).open(id, whole);
    const parts = late.initialObjects;
    const found = late.resolve(late.resolve(parts.files.get("cell")).object.get()).object;
    assert.deepEqual([parts.text.getText(), parts.count.value, parts.grid.getCell(0, 0), found.getText()], [text, counted, "quay", "kept"]);
    assert.deepEqual([parts.map.get("by").value, parts.tree.viewWith(configuration(full)).root], ["app", 2]);
    await late.close();
}

page.initialObjects.map.set("by", "app");
page.initialObjects.tree.viewWith(configuration(app)).root = 2;
page.initialObjects.text.insertText(0, "a");
await settle(owner, page);
assert.equal(page.resolve(cell.handle).kind, "foreign");
await assertIntact("a");
console.log("edits");

const namesFull = { message: /thalweg\/full/ };
await assert.rejects(client(app).open(id, { initialObjects: { count: full.SharedCounter } }), namesFull);
await assert.rejects(client(app).open(id, { initialObjects: { count: app.SharedCounter } }), namesFull);
await assert.rejects(client(app).open(id, { initialObjects: { count: app.SharedMap } }), namesFull);
await assert.rejects(client(app).open(id, { initialObjects: common(full) }), { message: /same module/ });
await assert.rejects(app.duplicate(client(app), id, part), namesFull);
assert.throws(() => page.initialObjects.tree.viewWith(configuration(full)), namesFull);
console.log("errors");

async function summarize(from, schema) {
    const writer = await client(from, { mode: "summarizer" }).getContainer(id, schema);
    await writer.connected();
    await writer.summarize().finally(() => writer.close());
}
await assert.rejects(summarize(app, part), namesFull);
await summarize(full, whole);
page.initialObjects.text.insertText(1, "b");
await page.synced();
await summarize(app, part);
await assertIntact("ab");
await assert.rejects(client(app).copy(id, (await client(app).versions(id))[0].id), namesFull);
console.log("summaries");

const point = page.sequenceNumber;
const draft = await client(app).draft(id, part);
draft.initialObjects.text.insertText(2, "c");
count.increment(1);
await owner.synced();
await draft.merge();
await assertIntact("abc", 6);
await client(app).restore(id, point);
await settle(owner, page);
await assertIntact("ab");
console.log("drafts and history");

// Each module takes over the store, with its unsent edits, from the other one.
page.disconnect();
page.initialObjects.text.insertText(0, "d");
await page.close();
page = await client(full).open(id, whole, { store });
await page.synced();
assert.deepEqual([page.initialObjects.count.value, page.initialObjects.grid.getCell(0, 0)], [5, "quay"]);
page.disconnect();
page.initialObjects.count.increment(10);
page.initialObjects.grid.removeRows(0, 1);
page.initialObjects.text.insertText(0, "e");
await page.close();
// Sent with its old position, the removal would delete this row.
grid.insertRows(0, 1);
grid.setCell(0, 0, "quay");
await owner.synced();
page = await client(app).open(id, part, { store });
const unsent = new Promise((done) => page.onUnsentEdit(done));
await page.synced();
assert.equal((await unsent).path, grid.handle.url);
await assertIntact("edab", 15);
console.log("stores");

await Promise.all([owner, page, draft].map((container) => container.close()));
