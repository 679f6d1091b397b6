// Changes the role of a user whose clients have documents of both kinds open. Prints the name of each part that works.
// usage: node rights.mjs MODULES URL KEY PASSWORD
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { ThalwegTokenProvider } from "../../service/fluid-tokens/index.js";

const [modules, url, key, password] = process.argv.slice(2);
const { SharedClaims, SharedMap, ThalwegClient } = await import(pathToFileURL(resolve(modules, "thalweg.js")));
const { openText } = await import(pathToFileURL(resolve(modules, "thalweg-local.js")));
const schema = { initialObjects: { map: SharedMap, seats: SharedClaims } };
const noAccess = { status: 403, retryable: false };

async function until(holds) {
    for (const end = Date.now() + 60_000; !holds(); await pause(10)) assert.ok(Date.now() < end, String(holds));
}

async function members(method, path, body) {
    const response = await fetch(`${url}api/accounts/tenants/local/members${path}`, {
        ...body && { body: JSON.stringify(body) }, method, headers: { authorization: `Bearer ${key}` },
    });
    assert.equal(response.status, 200);
    return response.json();
}

const options = (tokenProvider) => ({ url, tenant: "local", tokenProvider });

async function user(name) {
    const own = options(await ThalwegTokenProvider.login(url, `${name}@example.org`, password));
    const board = await new ThalwegClient(own).open("board", schema);
    return { own, board, readOnlyAtFirst: board.readOnly, ...await openText("notes", own) };
}

const ada = await user("ada");
const bob = await user("bob");
const bobsId = (await members("GET", "")).members.find(({ name }) => name === "Bob").id;
const changes = { board: [], notes: [] };
bob.board.onReadOnlyChanged((readOnly) => changes.board.push(readOnly));
bob.session.onReadOnlyChanged((readOnly) => changes.notes.push(readOnly));
bob.board.onReadOnlyChanged(() => changes.board.push("removed"))();
assert.deepEqual([bob.readOnlyAtFirst, bob.session.readOnly], [true, true]);
assert.throws(() => bob.board.initialObjects.map.set("title", "mine"), /read-only/);
const grown = { initialObjects: { map: SharedMap, more: SharedMap } };
const viewed = await new ThalwegClient(bob.own).open("board", grown);
const { more } = viewed.initialObjects;
assert.equal(more.size, 0);
const extended = await new ThalwegClient(ada.own).open("board", grown);
extended.initialObjects.more.set("added", true);
await until(() => more.get("added") === true);
await Promise.all([viewed.close(), extended.close()]);
bob.session.setPresence("cursors", "bob", 0);
await until(() => ada.session.presence("cursors").bob === 0);
console.log("viewer");

/* Edits without a connection, while the user's role changes. */
async function editWhile(change, value) {
    bob.board.disconnect();
    bob.session.disconnect();
    bob.board.initialObjects.map.set("title", value);
    bob.text.insert(0, value);
    const waits = [bob.board.synced(), bob.session.synced()].map((promise) => assert.rejects(promise, noAccess));
    await change();
    bob.board.connect();
    bob.session.connect();
    await Promise.all(waits);
}

await members("PATCH", `/${bobsId}`, { role: "member" });
await until(() => changes.board.length === 1 && changes.notes.length === 1);
let claim;
await editWhile(() => {
    claim = assert.rejects(bob.board.initialObjects.seats.claim("window", "Bob"), noAccess);
    return members("PATCH", `/${bobsId}`, { role: "viewer" });
}, "first");
await claim;
await assert.rejects(bob.board.synced(), noAccess);
await members("PATCH", `/${bobsId}`, { role: "member" });
await until(() => ada.board.initialObjects.map.get("title") === "first" && ada.text.text === "first");
await until(() => changes.notes.length === 3 && !bob.board.dirty);
assert.deepEqual(changes, { board: [false, true, false], notes: [false, true, false] });
console.log("demotion");

let closed;
bob.board.on("closed", ({ status }) => (closed = status));
await editWhile(() => members("DELETE", `/${bobsId}`), "second");
assert.equal(closed, 403);
assert.deepEqual(bob.board.unsentEdits.map(({ operation }) => operation.key), ["title"]);
assert.deepEqual([bob.session.state, bob.session.dirty, bob.text.text], ["closed", true, "secondfirst"]);
await assert.rejects(new ThalwegClient(bob.own).open("board", schema), noAccess);
await assert.rejects(openText("notes", bob.own), noAccess);
console.log("removal");

const listed = (id, role) => ({ id, role, service: id === "board", localFirst: id === "notes" });
const first = await new ThalwegClient(ada.own).documents({ limit: 1 });
assert.deepEqual(first, { documents: [listed("board", "member")], next: "board" });
assert.deepEqual(await new ThalwegClient(ada.own).documents({ after: first.next }), { documents: [listed("notes", "member")] });
await assert.rejects(new ThalwegClient(ada.own).documents({ limit: 0 }), /at least 1/);
await assert.rejects(new ThalwegClient(bob.own).documents(), noAccess);
await members("PUT", `/../documents/notes/members/${bobsId}`, { role: "viewer" });
assert.deepEqual(await new ThalwegClient(bob.own).documents(), { documents: [listed("notes", "viewer")] });
console.log("documents");

for (const [thrown, expected] of [[{ canRetry: false }, noAccess], [{ retryable: false, status: 401 }, { status: 401 }],
    [{ canRetry: false, statusCode: 410 }, { status: 0 }], [{ statusCode: 403, retryAfterSeconds: 2 }, { retryable: true, retryAfterMillis: 2000 }]]) {
    const fetchToken = () => Promise.reject(Object.assign(new Error("refused"), thrown));
    await assert.rejects(new ThalwegClient(options({ fetchToken })).open("board"), { ...expected, message: /refused/ });
}
console.log("errors of providers");
process.exit(0);
