// Opens, edits and closes documents of a service. Prints the name of each part that works.
// usage: node documents.mjs MODULE URL
import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const { InsecureTokenProvider, SharedCounter, SharedMap, ConsensusQueue, ThalwegClient } =
    await import(pathToFileURL(resolve(module)));
const run = Date.now(); // Names are used once.
const [id, river, copyId] = [`poll-${run}`, `river-gauges-${run}`, `copied-poll-${run}`];
const tokens = (name) => new InsecureTokenProvider("12345", name);
const client = (name) => new ThalwegClient({ url, tokenProvider: tokens(name) });
const schema = { initialObjects: { names: SharedMap, votes: SharedCounter, jobs: ConsensusQueue } };

async function until(what, met) {
    const limit = Date.now() + 20_000;
    while (!met()) {
        assert.ok(Date.now() < limit, `timeout: ${what}`);
        await sleep(5);
    }
}

// Both create the document, and one of them wins.
const initialize = ({ votes }) => votes.increment(10);
const [ada, bob] = await Promise.all(["Ada", "Bob"].map((name) => client(name).open(id, schema, { initialize })));
assert.equal(ada.id, id);
console.log("open");

const seen = [];
const listener = () => seen.push([bob.initialObjects.names.get("1"), bob.initialObjects.votes.value]);
bob.on("changed", listener);
ada.edit(() => {
    ada.initialObjects.names.set("1", "Ada");
    ada.initialObjects.votes.increment(1);
});
await ada.synced();
await until("Bob has the edit", () => bob.initialObjects.votes.value === 11);
await sleep(20);
assert.deepEqual(seen, [["Ada", 11]]);
bob.off("changed", listener);
assert.throws(() => ada.edit(() => {
    ada.initialObjects.votes.increment(5);
    throw new TypeError("wrong");
}), TypeError);
assert.equal(ada.initialObjects.votes.value, 11);
console.log("edit");

assert.equal(ada.canUndo, true);
assert.equal(ada.undo(), true);
assert.deepEqual([ada.initialObjects.names.size, ada.initialObjects.votes.value, ada.canUndo], [0, 10, false]);
assert.equal(ada.undo(), false);
assert.equal(ada.redo(), true);
await ada.synced();
// Bob also has 11 votes before he receives the undo.
await until("Bob has the edit again", () => bob.sequenceNumber >= ada.sequenceNumber);
assert.equal(bob.initialObjects.votes.value, 11);
assert.deepEqual(seen, [["Ada", 11]]);
console.log("undo");

const states = [];
const iteration = (async () => {
    for await (const { votes } of bob.changes()) {
        if (votes.value !== states.at(-1)) { // The event of the last edit may still follow.
            states.push(votes.value);
        }
        if (votes.value === 13) {
            break;
        }
    }
})();
await until("the first state", () => states.length === 1);
bob.initialObjects.votes.increment(1);
await until("the next state", () => states.length === 2);
ada.initialObjects.votes.increment(1);
await iteration;
assert.deepEqual(states, [11, 12, 13]);
console.log("changes");

const looking = ada.presence.latest("looking at");
bob.presence.latest("looking at").set("names");
await until("Bob's value", () => looking.others().length === 1);
assert.deepEqual(looking.others().map(({ name, value }) => [name, value]), [["Bob", "names"]]);
console.log("presence");

const abort = new AbortController();
const waiting = ada.initialObjects.jobs.waitAndAcquire({ signal: abort.signal });
abort.abort(new Error("no time"));
await assert.rejects(waiting, { message: "no time" });
await bob.initialObjects.jobs.add("first");
const { acquisition } = await bob.initialObjects.jobs.waitAndAcquire();
assert.equal(acquisition.value, "first");
await assert.rejects(client("Cy").open("other", schema, { signal: AbortSignal.abort() }), { name: "AbortError" });
await assert.rejects(client("Cy").open(id, schema, { signal: {} }), { code: "argument" });
// A call that fails at once leaves no listener, and passes on the error of the application.
const { signal } = new AbortController();
await assert.rejects(ada.stored({ signal }), { code: "state" });
const mine = Object.freeze(new Error("mine"));
await assert.rejects(client("Cy").create(schema, { signal, initialize() { throw mine; } }), (error) => error === mine);
assert.deepEqual(getEventListeners(signal, "abort"), []);
console.log("signal");

const address = `thalweg://${new URL(url).host}/tinylicious/${river}`;
const gauges = await new ThalwegClient({ tokenProvider: tokens("Ada") }).open(address);
gauges.initialObjects.root.set("mill-race", 24);
await gauges.close();
const same = await client("Bob").open(river);
assert.equal(same.initialObjects.root.get("mill-race"), 24);
await assert.rejects(client("Bob").open(river, schema), { code: "service", status: 422 });
await assert.rejects(client("Bob").open("ftp://example.org/a/b"), { code: "argument" });
await assert.rejects(new ThalwegClient({ tokenProvider: tokens("Ada") }).open(id), { code: "argument" });
console.log("url");

const made = await client("Ada").create(schema, { initialize });
assert.equal((await client("Bob").getContainer(made.id, schema)).initialObjects.votes.value, 10);
const versions = await client("Bob").versions(made.id);
assert.ok(versions.length > 0 && versions[0].time instanceof Date, JSON.stringify(versions));
made.initialObjects.votes.increment(5);
await made.synced();
const earlier = await client("Bob").openVersion(made.id, versions.at(-1).id, schema);
assert.deepEqual([earlier.initialObjects.votes.value, earlier.readOnly], [10, true]);
assert.throws(() => earlier.initialObjects.votes.increment(1), { code: "state" });
const copy = await client("Bob").copy(made.id, versions.at(-1).id, copyId);
const copied = await client("Bob").open(copy, schema);
copied.initialObjects.votes.increment(1);
await copied.synced();
assert.deepEqual([copy, copied.initialObjects.votes.value, made.initialObjects.votes.value], [copyId, 11, 15]);
await assert.rejects(client("Bob").copy(made.id, versions.at(-1).id, copyId), { status: 409 });
console.log("versions");

ada.disconnect();
ada.initialObjects.votes.increment(1);
const pending = [ada.synced(), ada.connected()];
const rejected = Promise.all(pending.map((promise) => assert.rejects(promise, { message: `document ${id} was closed` })));
const ended = (async () => {
    for await (const state of ada.changes()) {
        assert.equal(state.votes.value, 14);
    }
})();
await assert.rejects(ada.close(), { message: `document ${id} was closed with edits that the service has not acknowledged` });
await Promise.all([rejected, ended]);
await assert.rejects(ada.synced(), { code: "state" });
assert.throws(() => ada.initialObjects.votes.increment(1), { code: "state" });
// Connected, pending edits are sent first.
bob.initialObjects.votes.increment(7);
await bob.close();
assert.equal((await client("Cy").open(id, schema)).initialObjects.votes.value, 20);
console.log("close");
process.exit(0);
