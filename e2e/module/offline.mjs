// Keeps service documents in a folder. Prints the name of each part that works.
// usage: node offline.mjs MODULE URL FOLDER [ID]. With ID, it edits and is killed.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, folder, killed] = process.argv.slice(2);
const { clearStore, InsecureTokenProvider, SharedClaims, SharedCounter, SharedString, ThalwegClient } = await import(
    pathToFileURL(resolve(module))
);
const tokenProvider = new InsecureTokenProvider("12345", { id: "ada", name: "Ada" });
const online = new ThalwegClient({ url, tokenProvider });
const noNetwork = { fetchToken: () => Promise.reject(new Error("no network")) };
const offline = new ThalwegClient({ url, tokenProvider: noNetwork });
const schema = { initialObjects: { votes: SharedCounter, notes: SharedString, seats: SharedClaims } };
const store = join(folder, "desktop");

if (killed) {
    const board = await offline.open(killed, schema, { store });
    board.initialObjects.votes.increment(1);
    board.initialObjects.notes.insertText(0, "offline ");
    void board.initialObjects.seats.claim("window", "Ada");
    await board.stored();
    process.kill(process.pid, "SIGKILL");
}

const created = await online.create(schema, { store, initialize: ({ notes }) => notes.insertText(0, "first") });
const { id } = created;
await created.close();
assert.equal(spawnSync(process.execPath, [...process.argv.slice(1), id], { stdio: "inherit" }).signal, "SIGKILL");
const reopened = await offline.open(id, schema, { store });
assert.equal(reopened.initialObjects.notes.getText(), "offline first");
await assert.rejects(clearStore(store), { status: 409 });
reopened.disconnect();
await reopened.close();
console.log("killed");

const laptop = join(folder, "laptop");
await cp(store, laptop, { recursive: true, filter: (path) => !path.includes("lock.") });
for (const each of [store, laptop]) {
    const board = await online.open(id, schema, { store: each });
    const unsent = await new Promise((received) => board.onUnsentEdit(received));
    assert.equal(unsent.operation.key, "window");
    await board.synced();
    assert.equal(board.initialObjects.votes.value, 1);
    await board.close();
}
const plain = await online.open(id, schema);
assert.equal(plain.initialObjects.notes.getText(), "offline first");
await assert.rejects(plain.stored(), /without a store/);
await plain.close();
console.log("copied");

const file = join(laptop, (await readdir(laptop)).find((name) => name.endsWith(".journal")));
const bytes = await readFile(file);
bytes[200] ^= 0xff;
await writeFile(file, bytes);
const damaged = await online.open(id, schema, { store: laptop });
assert.match((await new Promise((failed) => damaged.onStoreFailure(failed))).message, /damaged/);
assert.equal(damaged.initialObjects.votes.value, 1);
await damaged.close();
const homeless = await online.open(id, schema, { store: file });
assert.match((await new Promise((failed) => homeless.onStoreFailure(failed))).message, /cannot be stored/);
homeless.initialObjects.notes.insertText(0, "online ");
await assert.rejects(homeless.stored(), /cannot be stored/);
await homeless.synced();
await homeless.close();
console.log("damaged");

const drafts = { store: join(folder, "drafts") };
await (await online.open(id, schema, drafts)).close();
const refusing = (status, userId) => new ThalwegClient({
    url,
    tokenProvider: { fetchToken: () => Promise.reject(Object.assign(new Error("refused"), { status, retryable: false, userId })) },
});
async function draft(text) {
    const document = await offline.open(id, schema, drafts);
    document.disconnect();
    document.initialObjects.notes.insertText(0, text);
    await document.stored();
    return document;
}
async function refused(status) {
    const document = await refusing(status, "ada").open(id, schema, drafts);
    const texts = [];
    document.onUnsentWork((work) => texts.push(work.document.initialObjects.notes.getText()));
    await assert.rejects(document.synced(), { status });
    await document.close();
    return texts;
}
await (await draft("kept ")).close();
await assert.rejects(refusing(401).open(id, schema, drafts), { status: 401 });
assert.deepEqual(await refused(401), []);
const loggedIn = await online.open(id, schema, drafts);
await loggedIn.synced();
await loggedIn.close();
console.log("expired");

let current = await draft("discarded ");
current.replaceWhenOutdated(({ container }) => (current = container));
const waiting = assert.rejects(current.synced(), { status: 410 });
await current.discardPending();
await waiting;
assert.deepEqual([current.initialObjects.notes.getText(), current.dirty], ["kept online offline first", false]);
await current.close();
await assert.rejects(current.discardPending(), /open it again/);
console.log("discarded");

await (await draft("mine ")).close();
assert.deepEqual(await refused(403), ["mine kept online offline first"]);
await clearStore(drafts.store);
console.log("handed over");

const local = await import(pathToFileURL(join(dirname(resolve(module)), "thalweg-local.js")));
const { session } = await local.openText(id, { url, tokenProvider, store });
const board = await online.open(id, schema, { store });
await Promise.all([session.synced(), board.connected()]);
await clearStore(store);
assert.equal(session.state, "closed");
assert.equal(board.disposed, true);
assert.deepEqual((await readdir(store)).filter((name) => name.endsWith(".journal")), []);
console.log("cleared");
