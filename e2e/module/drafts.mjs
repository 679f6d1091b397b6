// Uses drafts with the in-memory service. Prints the name of each part that works.
// usage: node drafts.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const { Container, Draft, SharedCounter, SharedMap, ThalwegClient } = await import(pathToFileURL(resolve(process.argv[2])));
const schema = { initialObjects: { cargo: SharedMap, crates: SharedCounter } };
const service = ThalwegClient.inMemory();
const client = service.client("Ines");
const ship = await service.client("Olu").open("ship", schema);
const { cargo, crates } = ship.initialObjects;

async function edited(key, options, author = client) {
    const draft = await author.draft("ship", schema, options);
    draft.edit(() => draft.initialObjects.cargo.set(key, true));
    draft.edit(() => draft.initialObjects.crates.increment(1));
    return draft;
}

async function assertStored(keys) {
    await service.settled();
    assert.deepEqual([[...cargo.keys()].sort(), crates.value], [keys, keys.length]);
}

const salt = await edited("salt");
assert.ok(salt instanceof Draft && salt instanceof Container);
assert.deepEqual([salt.dirty, salt.readOnly, salt.connectionState], [true, false, "disconnected"]);
const point = salt.sequenceNumber;
salt.edit(() => salt.initialObjects.cargo.set("ice", true));
assert.ok(salt.undo());
await assertStored([]);
const flags = [];
salt.onReadOnlyChanged((readOnly) => flags.push(readOnly));
const synced = salt.synced();
const merging = salt.mergeIfUnchanged();
assert.deepEqual([salt.readOnly, flags], [true, [true]]);
await assert.rejects(salt.merge(), /being merged already/);
assert.ok(await merging > point);
await synced;
assert.deepEqual([salt.disposed, salt.initialObjects.cargo.get("salt")], [true, true]);
await assertStored(["salt"]);
console.log("merged");

const tea = await edited("tea", { sequenceNumber: point });
assert.ok(!tea.initialObjects.cargo.has("salt"));
await assert.rejects(tea.mergeIfUnchanged(), { status: 409 });
assert.deepEqual([tea.readOnly, tea.initialObjects.cargo.get("tea")], [false, true]);
await assertStored(["salt"]);
await tea.merge();
await assertStored(["salt", "tea"]);
console.log("changed");

await (await edited("wine")).close();
const wool = await edited("wool");
await Promise.all([wool.merge(), wool.close()]);
await assert.rejects(wool.merge(), /it is closed/);
await assertStored(["salt", "tea", "wool"]);
console.log("closed");

const rum = await edited("rum", {}, service.client("Pia", { scopes: ["doc:read", "part:write:cargo"] }));
const reasons = [];
rum.onRejectedEdit(({ reason }) => reasons.push(reason));
await assert.rejects(rum.merge(), { status: 403, message: /crates/ });
assert.deepEqual([reasons.length, rum.initialObjects.cargo.get("rum")], [1, true]);
await assertStored(["salt", "tea", "wool"]);
await assert.rejects(rum.uploadBlob(new Uint8Array(1)), /a draft cannot upload/);
const picture = await ship.uploadBlob(new Uint8Array([7]));
cargo.set("picture", picture);
await ship.synced();
assert.deepEqual([...await rum.readBlob(picture)], [7]);
await assert.rejects(rum.readBlob({ ...picture, url: `${picture.url}0` }), { status: 404 });
await assert.rejects(client.draft("barge"), { status: 404 });
await assert.rejects(client.draft("ship", schema, { sequenceNumber: NaN }), /sequenceNumber/);
console.log("refused");
service.close();

// A server that only renders pages may lack the class.
delete globalThis.WebSocket;
const rendering = new ThalwegClient({ url: "http://127.0.0.1:1", tokenProvider: { fetchToken: async () => "" } });
await assert.rejects(rendering.draft("ship"), /webSocket is missing/);
