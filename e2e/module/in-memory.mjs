// Uses ThalwegClient.inMemory(), and must end by itself. Prints the name of each part that works.
// usage: node in-memory.mjs MODULE FOLDER, where FOLDER is empty
import assert from "node:assert/strict";
import { copyFileSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

globalThis.fetch = () => assert.fail("a request was sent");
globalThis.WebSocket = undefined;
const { SharedCounter, SharedDirectory, SharedString, ThalwegClient } = await import(pathToFileURL(resolve(process.argv[2])));
const schema = { initialObjects: { votes: SharedCounter, ...(SharedString && { text: SharedString }) } };
const service = ThalwegClient.inMemory();
const ada = service.client("Ada", { summaries: false });
const bob = service.client({ id: "b", name: "Bob" }, { summaries: false });
// Both create the document at the same time.
const [hers, his] = await Promise.all([ada.open("poll", schema), bob.open("poll", schema)]);
const votes = () => [hers, his].map((poll) => poll.initialObjects.votes.value);

const stop = his.on("changed", async () => {
    await Promise.resolve();
    if (his.initialObjects.votes.value === 1) his.initialObjects.votes.increment(10);
});
hers.initialObjects.votes.increment(1);
await Promise.all([service.settled(), service.settled()]);
assert.deepEqual(votes(), [11, 11]);
stop();
console.log("settled");

for (const paused of [bob, undefined]) {
    const [before] = votes();
    service.pause(paused);
    hers.initialObjects.votes.increment(1);
    his.initialObjects.votes.increment(2);
    hers.initialObjects.text?.insertText(0, "a");
    his.initialObjects.text?.insertText(0, "b");
    await service.settled();
    assert.deepEqual(votes(), [before + 1, before + 2]);
    assert.deepEqual([hers.dirty, his.dirty], [paused === undefined, true]);
    service.resume(paused);
    await service.settled();
    assert.deepEqual(votes(), [before + 3, before + 3]);
    assert.equal(hers.initialObjects.text?.getText(), his.initialObjects.text?.getText());
}
// A removal is on its way while an edit of its target is stored.
const shelf = { initialObjects: { folders: SharedDirectory } };
const [kept, tidied] = [await ada.open("shelf", shelf), await bob.open("shelf", shelf)];
const drafts = kept.initialObjects.folders.createSubDirectory("drafts");
await service.settled();
const rejections = [];
tidied.onRejectedEdit((edit) => rejections.push(edit.code));
service.pause(bob);
tidied.initialObjects.folders.deleteSubDirectory("drafts");
drafts.set("letter", "Dear Bob");
await kept.synced();
service.resume(bob);
await tidied.synced().catch(() => {});
assert.deepEqual(rejections, ["late-removal"]);
for (const each of [kept, tidied]) assert.equal(each.initialObjects.folders.getSubDirectory("drafts")?.get("letter"), "Dear Bob");
console.log("paused");

his.disconnect();
his.initialObjects.votes.increment(100);
his.connect();
await service.settled();
assert.deepEqual(votes(), [117, 117]);
assert.deepEqual(hers.audience.members().map((member) => member.user.name).sort(), ["Ada", "Bob"]);
const reader = await service.client("Cy", { mode: "read" }).open("poll", schema);
assert.equal(reader.initialObjects.votes.value, 117);
assert.throws(() => reader.initialObjects.votes.increment(1));
const signals = [];
his.on("signal", (signal) => signal.signalType === "wave" && signals.push(signal.content));
hers.signal("wave", { from: "Ada" });
await service.settled();
assert.deepEqual(signals, [{ from: "Ada" }]);
const scopes = ["doc:read", "part:write:notes"];
const form = { initialObjects: { votes: SharedCounter, notes: SharedCounter } };
const owned = await ada.open("form", form);
const limited = service.client("Dee", { scopes });
const commented = await limited.open("form", form);
assert.deepEqual([commented.canEdit("votes"), commented.canEdit("notes")], [false, true]);
commented.initialObjects.notes.increment(2);
await commented.synced();
commented.initialObjects.votes.increment(1);
await assert.rejects(commented.synced(), /may not edit the part 'votes'/);
await service.settled();
assert.deepEqual([owned.initialObjects.votes.value, owned.initialObjects.notes.value], [0, 2]);
if (SharedString) {
    const lease = { initialObjects: { terms: SharedString } };
    const { terms } = (await ada.open("lease", lease)).initialObjects;
    const reviewed = await service.client("Rita", { scopes: ["doc:read", "part:suggest:terms"] }).open("lease", lease);
    assert.deepEqual([reviewed.canSuggest("terms"), reviewed.canEdit("terms"), commented.canSuggest("votes")], [true, false, false]);
    reviewed.initialObjects.terms.insertText(0, "Pets", { $insertion: { id: "s", author: "Rita", name: "Rita", time: 1 } });
    await reviewed.synced();
    reviewed.initialObjects.terms.insertText(0, "No ");
    await assert.rejects(reviewed.synced(), /may only suggest changes to the part 'terms'/);
    await service.settled();
    assert.equal(terms.getText(), "Pets");
}
await assert.rejects(limited.create(form), { status: 403 });
await assert.rejects(limited.saveVersion("form", "Mine"), { status: 403 });
assert.throws(() => service.client("Dee", { scopes: scopes.slice(1) }), /must contain doc:read/);
await assert.rejects(ada.eraseHistory("form"), { status: 501 });
await assert.rejects(service.client("Dee", { scopes: ["doc:read", "history:since:9"] }).open("form", form), /history:since:9/);
console.log("users");

const created = await ada.create(schema, { initialize: (objects) => objects.votes.increment(5) });
const version = (await bob.versions(created.id)).at(-1);
assert.ok(version.time instanceof Date);
assert.equal((await bob.openVersion(created.id, version.id, schema)).initialObjects.votes.value, 5);
assert.equal((await bob.open(await bob.copy(created.id, version.id), schema)).initialObjects.votes.value, 5);
const bytes = Uint8Array.of(0, 255, 128);
const handle = await hers.uploadBlob(bytes);
await service.settled();
assert.deepEqual(await his.readBlob(handle), bytes);
const summarizer = await service.client("Sam", { mode: "summarizer" }).getContainer("poll", schema);
await service.settled();
// The second summary refers to parts of the first.
const summaries = [];
for (let i = 0; i < 2; i++) {
    hers.initialObjects.votes.increment(1);
    await service.settled();
    summaries.unshift((await summarizer.summarize()).handle);
}
assert.deepEqual((await ada.versions("poll")).slice(0, 2).map(({ id }) => id), summaries);
const late = await service.client("Lee").open("poll", schema);
assert.equal(late.initialObjects.votes.value, 119);
assert.equal(late.initialObjects.text?.getText(), his.initialObjects.text?.getText());
assert.deepEqual(await late.readBlob(handle), bytes);
console.log("stored");

const other = ThalwegClient.inMemory();
await assert.rejects(other.client("Ada").getContainer("poll", schema), { status: 404 });
await assert.rejects(ada.open("thalweg://localhost/tenant/poll"), /by id/);
await assert.rejects(ada.documents(), /no accounts/);
assert.throws(() => other.pause(ada), /client of this service/);
assert.throws(() => other.resume("Ada"), /client of this service/);
assert.throws(() => other.client({ name: "Ada" }), /with an id/);
console.log("refused");

for (const [offline, discard] of [[false, false], [true, false], [true, true]]) {
    const order = await ada.open("order", schema);
    if (offline) order.disconnect();
    order.initialObjects.votes.increment(1);
    const outcome = await order.close({ discard }).then(() => "", (error) => error.message);
    assert.match(outcome, offline && !discard ? /document order was closed with edits/ : /^$/);
    assert.equal(order.disposed, true);
}

other.close();
service.pause(bob);
his.initialObjects.votes.increment(1);
const waiting = [his.synced(), bob.open("late", schema)].map((promise) => assert.rejects(promise, /closed/));
service.close();
await Promise.all(waiting);
assert.equal(hers.disposed, true);
assert.throws(() => service.client("Dan"), /closed/);
await assert.rejects(ada.open("poll", schema), /closed/);
console.log("closed");

// Bundlers include a file whose name is a literal.
assert.equal(/import\((\/\*[^*]*\*\/|\s)*"\.\/memory/.test(readFileSync(process.argv[2], "utf8")), false);
// Like a bundle, the copy has no file with the service next to it.
const copy = resolve(process.argv[3], "copy.mjs");
copyFileSync(process.argv[2], copy);
const bundled = (await import(pathToFileURL(copy))).ThalwegClient;
await assert.rejects(bundled.inMemory().client("Ada").open("poll"), /import "thalweg\/testing"/);
await import(pathToFileURL(resolve(process.argv[2], "../testing/index.js")));
const registered = bundled.inMemory();
assert.equal((await registered.client("Ada").open("poll")).id, "poll");
registered.close();
console.log("bundled");
