// Throws values of every kind in each kind of callback. Prints the name of each part that works.
// usage: node thrown.mjs MODULE URL, where MODULE is thalweg-full.js
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(module)));
const local = await import(pathToFileURL(resolve(module, "../thalweg-local.js")));
const { SchemaFactory, SharedCounter, SharedMap, SharedMatrix, SharedString, SharedTree, ThalwegClient, Tree } = full;

const plain = new Error("plain");
const values = ["refused", "", 0, 7, 1n, false, null, undefined, Symbol("refused"), plain, Object.freeze(new Error("frozen")),
    Object.create(null), { toString: () => assert.fail("unprintable") }];
const throwing = (value) => () => {
    throw value;
};

/** Returns what a function throws or rejects with, in an array. */
async function caught(call) {
    try {
        await call();
        return [];
    } catch (thrown) {
        return [thrown];
    }
}
const passes = async (value, call) => assert.ok((await caught(call)).includes(value), `value ${values.indexOf(value)}`);

async function until(met) {
    for (const limit = Date.now() + 60_000; !met(); await sleep(5)) {
        assert.ok(Date.now() < limit, `timeout: ${met}`);
    }
}

// What no caller can receive is reported like any error of a timer.
const uncaught = [];
process.setUncaughtExceptionCaptureCallback((thrown) => {
    if (!values.includes(thrown)) {
        console.error(thrown);
        process.exit(1);
    }
    uncaught.push(thrown);
});

const sf = new SchemaFactory("thrown");
const configuration = new full.TreeViewConfiguration({ schema: sf.array(sf.string) });
const schema = {
    initialObjects: { map: SharedMap, votes: SharedCounter, text: SharedString, grid: SharedMatrix, tree: SharedTree },
};
const service = ThalwegClient.inMemory();
let documents = 0;

/** Opens a new document in two clients. */
async function pair() {
    const id = `thrown-${documents++}`;
    const both = [];
    for (const name of ["Ada", "Bob"]) {
        const document = await service.client(name).open(id, schema);
        const { map, votes, text, grid, tree } = document.initialObjects;
        const view = tree.viewWith(configuration);
        if (view.compatibility.canInitialize) {
            view.initialize([]);
        }
        await service.settled();
        const change = () => {
            map.set(`key ${map.size}`, true);
            votes.increment(1);
            text.insertText(0, "a");
            grid.insertRows(0, 1);
            view.root.insertAtEnd("a");
        };
        const sizes = () => [map.size, votes.value, text.getLength(), grid.rowCount, view.root.length].join("");
        const listeners = [map, votes, text, grid].map((structure) => (listener) => structure.on("*", listener));
        listeners.push((listener) => Tree.on(view.root, "nodeChanged", listener));
        both.push({ document, view, change, sizes, listeners });
    }
    return both;
}

for (const value of values) {
    const [ada, bob] = await pair();
    ada.document.edit(ada.change);
    ada.document.undo();
    await passes(value, () => ada.document.edit(() => {
        ada.change();
        ada.document.edit(throwing(value));
    }));
    await passes(value, () => Tree.runTransaction(ada.view, (root) => {
        root.insertAtEnd("refused");
        throw value;
    }));
    await passes(value, () => ada.document.initialObjects.map.set("key", { toJSON: throwing(value) }));
    assert.equal(ada.sizes(), "00000");
    assert.equal(ada.document.redo(), true);
    await service.settled();
    assert.equal(bob.sizes(), "11111");
}
console.log("edits");

for (const value of values) {
    const [ada, bob] = await pair();
    // The listener throws for the edit, and again for its rollback.
    for (const listen of ada.listeners) {
        const stop = listen(throwing(value));
        await passes(value, () => ada.document.edit(ada.change));
        stop();
        assert.equal(ada.sizes(), "00000");
    }
    const failures = [];
    bob.document.on("listenerFailed", ({ error }) => failures.push(error));
    bob.listeners.forEach((listen) => listen(throwing(value)));
    for (const event of ["op", "changed", "connectionStateChanged"]) {
        bob.document.on(event, throwing(value));
    }
    ada.document.edit(ada.change);
    await service.settled();
    bob.document.disconnect();
    ada.document.edit(ada.change);
    bob.document.connect();
    await service.settled();
    assert.deepEqual([bob.sizes(), bob.document.connectionState], ["22222", "connected"]);
    assert.ok(failures.length >= 10 && failures.every((failure) => failure === value));
}
console.log("listeners");

for (const value of values) {
    const client = service.client("Ada");
    await passes(value, () => client.open("uninitialized", schema, { initialize: throwing(value) }));
    await passes(value, () => client.create(schema, { initialize: throwing(value) }));
    await assert.rejects(client.openExisting("uninitialized", schema), { status: 404 });
}
service.close();
console.log("initialize");

const run = Date.now();
const tokens = new full.InsecureTokenProvider("12345", "Ada");
await Promise.all(values.map(async (value, index) => {
    const failingOnce = () => {
        let calls = 0;
        return { fetchToken: (request) => (calls++ === 0 ? throwing(value)() : tokens.fetchToken(request)) };
    };
    const document = await new ThalwegClient({ url, tokenProvider: failingOnce() }).open(`tokens-${run}-${index}`);
    const { session } = await local.openText(`token-text-${run}-${index}`, { url, tokenProvider: failingOnce() });
    await Promise.all([document.close(), session.close()]);
}));
console.log("tokens");

await Promise.all(values.map(async (value, index) => {
    const open = () => local.openList(`list-${run}-${index}`, { url, tokenProvider: tokens });
    const [ada, bob] = [await open(), await open()];
    let changes = 0;
    ada.list.on("changed", throwing(value));
    bob.list.on("changed", throwing(value));
    bob.session.on("*", throwing(value));
    bob.session.on("changed", () => changes++);
    for (const count of [1, 2]) {
        await passes(value, () => ada.list.insert(0, "a"));
        await until(() => changes === count);
    }
    assert.equal(bob.list.length, 2);
    await Promise.all([ada.session.close(), bob.session.close()]);
}));
assert.deepEqual(values.filter((value) => !uncaught.includes(value)), []);
assert.deepEqual(Reflect.ownKeys(plain).sort(), ["message", "stack"]);
console.log("local-first");
