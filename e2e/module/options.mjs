// Uses what both languages and both kinds of documents have in common. Prints the name of each part that works.
// usage: node options.mjs MODULE URL FOLDER, where MODULE is thalweg-full.js and
// FOLDER is empty
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, folder] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(module)));
const { InsecureTokenProvider, requestPersistentStorage, SchemaFactory, SharedMap, SharedTree, ThalwegClient } = full;
const local = await import(pathToFileURL(resolve(module, "../thalweg-local.js")));
const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada") };
const schema = { initialObjects: { root: SharedMap } };
const id = `options-${Date.now()}`;

const client = new ThalwegClient(options);
await assert.rejects(client.openExisting(id), { status: 404 });
await (await client.open(id)).close();
const existing = await client.openExisting(id);
existing.initialObjects.root.set("undone", true);
assert.equal(existing.undo(), true);
await existing.close();
console.log("openExisting");

const [usual, other] = [join(folder, "usual"), join(folder, "other")];
assert.throws(() => new ThalwegClient({ ...options, store: 7 }), { code: "argument", message: /store must be a string, was 7/ });
const storing = new ThalwegClient({ ...options, store: usual });
await (await storing.open(id, schema, { store: other })).close();
assert.deepEqual([existsSync(usual), readdirSync(other).length > 0], [false, true]);
await assert.rejects(storing.openExisting(`${id}-missing`), { status: 404 });
for (const document of [await storing.open(id), await storing.create(schema)]) {
    document.disconnect();
    document.initialObjects.root.set("offline", true);
    await document.close();
    const again = await storing.openExisting(document.id);
    assert.deepEqual(again.initialObjects.root.keys(), ["offline"]);
    await again.close();
}
assert.deepEqual([await requestPersistentStorage(), await local.requestPersistentStorage()], [true, true]);
console.log("store");

// Two releases add different fields, so the upgrade of the one that was offline is refused.
const service = ThalwegClient.inMemory();
async function release(field) {
    const sf = new SchemaFactory("options");
    const card = sf.object("Card", { title: sf.string, ...(field && { [field]: sf.optional(sf.string) }) });
    const document = await service.client("Ada").open("card", { initialObjects: { tree: SharedTree } });
    return { document, view: document.initialObjects.tree.viewWith(new full.TreeViewConfiguration({ schema: card })) };
}
(await release()).view.initialize({ title: "dig" });
await service.settled();
const [tagged, dated] = [await release("tag"), await release("due")];
tagged.document.disconnect();
[tagged, dated].forEach(({ view }) => view.upgradeSchema());
await service.settled();
tagged.document.connect();
assert.match((await new Promise((done) => tagged.document.onUnsentEdit(done))).reason, /due/);
service.close();
console.log("unsent");

const { session } = await local.openText(id, options);
const events = [];
const everything = new Set();
session.on("connectionStateChanged", ({ state }) => events.push(state));
session.on("closed", ({ status }) => events.push(status));
session.on("*", ({ type }) => everything.add(type));
assert.equal(session.connectionState, "connected");
session.disconnect();
assert.equal(session.connectionState, "disconnected");
session.connect();
await session.synced();
await session.close();
await session.close();
assert.deepEqual(events, ["disconnected", "connecting", "connected", "closed", 0]);
assert.deepEqual([...everything], ["state"]);
const tokenProvider = { fetchToken: () => Promise.reject({ canRetry: false }) };
const refused = local.connect(new local.TextDocument("ada"), url, id, { tokenProvider });
assert.equal((await new Promise((done) => refused.on("closed", done))).status, 403);
console.log("session");
