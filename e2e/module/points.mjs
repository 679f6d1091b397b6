// Uses the history of a document, at a service and in memory. Prints the name of each part that works.
// usage: node points.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const { InsecureTokenProvider, SharedCounter, SharedMap, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const id = `plan-${Date.now()}`;
const schema = { initialObjects: { root: SharedMap } };

async function read(client, point, key) {
    const earlier = await client.openAt(id, point, schema);
    assert.ok(earlier.readOnly);
    const value = earlier.initialObjects.root.get(key);
    await earlier.close();
    return value;
}

async function edit(client) {
    const plan = await client.open(id, schema);
    for (const time of [1, 2]) {
        plan.initialObjects.root.set("start", { time });
        await plan.synced();
    }
    await plan.close();
    const { periods, next, oldest } = await client.history(id, { limit: 5 });
    assert.deepEqual([periods.length, periods[0].users[0].name, next, oldest], [2, "Ada", undefined, 0]);
    assert.deepEqual([periods[1].sequenceNumber, periods[1].users], [0, periods[0].users]);
    assert.deepEqual(await read(client, await client.pointAt(id, periods[0].time), "start"), { time: 2 });
    await assert.rejects(client.pointAt(id, new Date(0)), { status: 400 });
    await assert.rejects(client.pointAt(id, new Date(NaN)), { status: 400 });
    assert.ok(periods[0].time instanceof Date && periods[0].start <= periods[0].time);
    assert.deepEqual(await read(client, periods[0].sequenceNumber, "start"), { time: 2 });
    assert.equal(await read(client, periods[0].from, "start"), undefined);
    await assert.rejects(client.openAt(id, 1000, schema), { status: 400 });
    await assert.rejects(client.history(id, { limit: "1&before=2" }), { status: 400 });
    await assert.rejects(client.saveVersion(id, "Draft", { sequenceNumber: NaN }), { status: 400 });
    const version = await client.saveVersion(id, "Draft");
    assert.ok(version.time instanceof Date && version.user.name === "Ada");
    assert.deepEqual(await client.namedVersions(id), [version]);
    const [named] = (await client.history(id)).periods;
    assert.deepEqual([named.name, named.versions], ["Draft", [version]]);
    return named;
}

const ada = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada") });
const period = await edit(ada);
const edits = await ada.changes(id, period.from, period.sequenceNumber);
assert.ok(edits[1].time instanceof Date && edits[1].user.name === "Ada");
assert.deepEqual([edits[1].changes[0].before, edits[1].changes[0].after], [{ time: 1 }, { time: 2 }]);
const restored = await ada.restore(id, edits[0].sequenceNumber, { parts: ["root"] });
assert.deepEqual([restored.omitted, await read(ada, restored.sequenceNumber, "start")], [[], { time: 1 }]);
assert.ok((await ada.history(id)).periods[0].restore);
const later = await ada.openAt(id, 0, { initialObjects: { root: SharedMap, votes: SharedCounter } });
assert.equal(later.initialObjects.votes.value, 0);
await later.close();
await assert.rejects(ada.eraseHistory(id), { status: 403, message: /doc:manage/ });
console.log("service");

const service = ThalwegClient.inMemory();
const local = service.client("Ada");
const [version] = (await edit(local)).versions;
assert.equal((await local.renameVersion(id, version.id, "Final")).name, "Final");
assert.equal(await local.deleteVersion(id, version.id), undefined);
await assert.rejects(local.changes(id, 0, 1), { status: 501 });
service.close();
console.log("memory");
