// Which edits a rejection takes, and which call of synced() reports it. Prints the name of each part that works.
// usage: node decisions.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const { SharedMap, ThalwegClient } = await import(pathToFileURL(resolve(process.argv[2])));
const schema = { initialObjects: { log: SharedMap, seal: SharedMap } };
const service = ThalwegClient.inMemory();
const hers = await service.client("Ines").open("lighthouse", schema);
const his = await service.client("Omar", { scopes: ["doc:read", "part:write:log"] }).open("lighthouse", schema);
const { log, seal } = his.initialObjects;
console.warn = () => {};

seal.set("unheard", true);
await service.settled();
await assert.rejects(his.synced(), { status: 403, message: /seal/ });
await his.synced();
seal.set("awaited", true);
await assert.rejects(his.synced(), { status: 403 });
await his.synced();
seal.set("abandoned", true);
const impatient = new AbortController();
const abandoned = his.synced(impatient);
impatient.abort();
await assert.rejects(abandoned, { name: "AbortError" });
await service.settled();
await assert.rejects(his.synced(), { status: 403 });
console.log("synced");

his.onRejectedEdit(() => {});
const turns = [
    () => log.set("dusk", 1),
    async () => {
        log.set("same turn", 1);
        await Promise.resolve();
        seal.set("night", 1);
    },
    () => log.set("dawn", 1),
];
await Promise.all(turns.map((turn) => new Promise((done) => setImmediate(() => done(turn())))));
await service.settled();
assert.deepEqual(hers.initialObjects.log.keys(), ["dusk", "dawn"]);
await his.synced();
console.log("turns");
service.close();
