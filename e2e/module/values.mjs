// Passes values that JSON cannot represent to both modules. Prints the name of each part that works.
// usage: node values.mjs MODULE URL
import assert from "node:assert/strict";
import { dirname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";

const [module, url] = process.argv.slice(2);
const { Codec, ConsensusQueue, InsecureTokenProvider, SharedCell, SharedDirectory, SharedMap, ThalwegClient } =
    await import(pathToFileURL(resolve(module)));
const { TextDocument } = await import(pathToFileURL(resolve(dirname(module), "thalweg-local.js")));
const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada") });
const document = await client.create({
    initialObjects: { map: SharedMap, cell: SharedCell, folders: SharedDirectory, jobs: ConsensusQueue },
});
const { map, cell, folders, jobs } = document.initialObjects;
const text = new TextDocument("ada");
text.insert(0, "Weir");

class Secret {
    #level = 3;
    get level() {
        return this.#level;
    }
}
const cycle = {};
cycle.self = cycle;
const refused = [
    new Set([4]), new Map([["depth", 4]]), new WeakMap(), 4n, /weir/, new Error("dry"), Uint8Array.of(4), new ArrayBuffer(4),
    Promise.resolve(4), new Secret(), cycle, map, folders.createSubDirectory("north"), document, text,
    { toJSON: () => new Set([4]) }, runInNewContext("new Set([4])"),
];
const cursor = document.presence.workspace("main").latest("cursor");
const entrances = [
    (value) => map.set("key", value),
    (value) => cell.set(value),
    (value) => folders.set("key", value),
    (value) => jobs.add(value),
    (value) => document.signal("note", value),
    (value) => cursor.set(value),
    (value) => text.mark(0, 4, "note", value),
];
await document.synced();
for (const value of refused) {
    for (const enter of entrances) {
        await assert.rejects(async () => enter(value), { code: "argument" });
        await assert.rejects(async () => enter({ readings: [value] }), { code: "argument" });
    }
}
assert.throws(() => map.set("key", { tags: new Set() }), /member "tags" is an instance of Set/);
assert.throws(() => map.set("key", { inner: cell }), /handle/);
assert.throws(() => map.set("key", Codec.string()), { code: "argument" });
assert.throws(() => map.set("key", { toJSON() {} }), { code: "argument" });
assert.deepEqual([document.dirty, map.has("key")], [false, false]);
console.log("refused");

class Gauge {
    depth = 4;
}
const converted = [
    [NaN, null],
    [[Infinity, { low: -Infinity }], [null, { low: null }]],
    [{ at: new Date(86_400_000) }, { at: "1970-01-02T00:00:00.000Z" }],
    [Object.assign(new Set([4]), { toJSON: () => [4] }), [4]],
    [{ missing: undefined, list: [undefined], method() {} }, { list: [null] }],
    [new Gauge(), { depth: 4 }],
    [[{}, Object.create(null), runInNewContext("({})"), Object("boxed")], [{}, {}, {}, "boxed"]],
    [{ cell: cell.handle }, { cell: cell.handle }],
];
for (const [value, stored] of converted) {
    map.set("key", value);
    assert.deepEqual(map.get("key"), stored);
}
console.log("converted");
await document.close();
process.exit(0);
