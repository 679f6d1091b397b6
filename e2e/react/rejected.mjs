// Renders the status of a document whose edits are rejected or deferred, and which is locked. Prints the name of each test that has passed.
// usage: node --preserve-symlinks rejected.mjs URL DOCUMENT MANAGER_TOKEN LIMITED_TOKEN, which permits only the part "comments"
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Window } from "happy-dom";
import { createElement as h, StrictMode, useEffect } from "react";
import { SharedMap, ThalwegClient } from "thalweg/full";
import { useStatus } from "thalweg/react";

const [url, id, manager, limited] = process.argv.slice(2);
const dom = new Window();
Object.assign(globalThis, { window: dom, document: dom.document });
globalThis.navigator ??= dom.navigator;
const { createRoot } = await import("react-dom/client");

async function until(condition) {
    for (const deadline = Date.now() + 60_000; !condition(); await sleep(5)) {
        assert.ok(Date.now() < deadline, String(condition));
    }
}

function open(jwt) {
    return new ThalwegClient({ url, tokenProvider: { fetchToken: () => jwt } })
        .open(id, { initialObjects: { header: SharedMap, comments: SharedMap } });
}

async function lock(method) {
    const response = await fetch(new URL(`/documents/tinylicious/${id}/lock`, url), { method, headers: { authorization: `Bearer ${manager}` } });
    assert.ok(response.ok, await response.text());
}

const request = await open(limited);
const { header, comments } = request.initialObjects;
assert.deepEqual([request.readOnly, request.canEdit("header"), request.canEdit("comments")], [false, false, true]);
console.log("parts");

const toasts = [];
function Banner() {
    const { rejected, deferred, locked, dirty } = useStatus(request);
    useEffect(() => void (rejected && toasts.push(rejected)), [rejected]);
    if (deferred) {
        return h("button", { onClick: deferred.discard }, `${deferred.edits.length}: ${deferred.reason}`);
    }
    return locked && dirty ? "differs" : locked ? "locked" : "open";
}
const element = dom.document.createElement("div");
createRoot(element).render(h(StrictMode, null, h(Banner)));
await until(() => element.textContent === "open");
for (const count of [1, 2]) {
    request.edit(() => header.set("status", "approved"));
    request.edit(() => comments.set("count", count));
    await assert.rejects(request.synced(), { status: 403, message: /header/ });
    await until(() => toasts.length === count);
    await request.synced();
    assert.deepEqual([header.has("status"), comments.get("count")], [false, count]);
}
assert.equal(toasts[1].edits.length, 1);
console.log("rejected");

const returned = [];
request.onReturnedWork((work) => returned.push(work));
// The work of the rejections above has waited for a listener.
await until(() => returned.length === 2);
assert.deepEqual(returned.splice(0).map(({ document }) => document.initialObjects.header.get("status")), ["approved", "approved"]);
request.disconnect();
for (const [key, value] of [["title", "Two cranes"], ["amount", 40]]) {
    request.edit(() => header.set(key, value));
}
request.connect();
await until(() => returned.length > 0);
const [{ document: seen, edits, reason, dismiss }] = returned;
assert.deepEqual([seen.initialObjects.header.get("title"), seen.initialObjects.header.get("amount"), header.size], ["Two cranes", 40, 0]);
assert.deepEqual([returned.length, edits.length, seen.disposed], [1, 2, true]);
assert.match(reason, /header/);
dismiss();
console.log("returned");

request.edit(() => comments.set("stuck", true));
request.edit(() => comments.set("count", 3));
const stuck = assert.rejects(request.synced(), { status: 403, message: /could not be checked/ });
await until(() => element.textContent === "1: The edit could not be checked");
element.querySelector("button").click();
await stuck;
await until(() => element.textContent === "open");
await request.synced();
assert.deepEqual([comments.has("stuck"), comments.get("count")], [false, 3]);
console.log("deferred");

async function lockWithComment(text) {
    request.disconnect();
    comments.set(text, true);
    await lock("PUT");
    request.connect();
    await until(() => element.textContent === "differs");
    await assert.rejects(request.synced(), { status: 403 });
}

async function unlock() {
    await lock("DELETE");
    await until(() => element.textContent === "open");
    await request.synced();
}

await lockWithComment("kept");
assert.equal(request.canEdit("comments"), false);
assert.throws(() => comments.set("late", true), /locked/);
const other = await open(limited);
assert.equal(other.initialObjects.comments.has("kept"), false);
await unlock();
await until(() => other.initialObjects.comments.has("kept"));
console.log("locked");

await lockWithComment("discarded");
await request.discardPending();
await until(() => element.textContent === "locked");
await unlock();
assert.deepEqual([...comments.keys()].toSorted(), ["count", "kept"]);
console.log("discarded");
process.exit(0);
