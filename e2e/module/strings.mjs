// Edits a SharedString with thalweg/full, next to a client of the small module. Prints the name of each part that works.
// usage: node strings.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(module)));
const small = await import(pathToFileURL(resolve(module, "../thalweg.js")));
const { SharedMap, SharedString, UndoRedoStackManager } = full;
const id = `notice-${Date.now()}`;
const schema = { initialObjects: { text: SharedString, map: SharedMap } };
const client = (from, name, options) =>
    new from.ThalwegClient({ url, tokenProvider: new from.InsecureTokenProvider("12345", name), ...options });

async function until(what, met) {
    const limit = Date.now() + 20_000;
    while (!met()) {
        assert.ok(Date.now() < limit, `timeout: ${what}`);
        await sleep(5);
    }
}

assert.deepEqual(Object.keys(small).filter((name) => !(name in full)), []);
assert.equal(small.SharedString, undefined);
const ada = await client(full, "Ada").open(id, schema, { initialize: ({ text }) => text.insertText(0, "ferry at six") });
const bob = await client(full, "Bob").open(id, schema);
const [hers, his] = [ada.initialObjects.text, bob.initialObjects.text];
const settled = async () => {
    await Promise.all([ada.synced(), bob.synced()]);
    const last = Math.max(ada.sequenceNumber, bob.sequenceNumber);
    await until("both have all edits", () => Math.min(ada.sequenceNumber, bob.sequenceNumber) >= last);
    assert.deepEqual(his.getSegments(), hers.getSegments());
};
const heard = [];
his.on("sequenceDelta", (event) => event.local || heard.push(...event.edits));
hers.insertText(0, "last ", { bold: true });
his.replaceText(9, 12, "ten");
assert.deepEqual([hers.isPending(0), hers.isPending(5)], [true, false]);
await settled();
assert.deepEqual(heard, [{ type: "insert", position: 0, segment: { text: "last ", props: { bold: true } } }]);
hers.insertMarker(0, 1, { markerId: "top" });
hers.annotateRange(1, 6, { bold: null });
await settled();
assert.deepEqual(his.getSegments(), [{ refType: 1, props: { markerId: "top" } }, { text: "last ferry at ten", props: {} }]);
assert.deepEqual([his.getLength(), his.getMarkerPosition("top"), his.getMarkerPosition("x"), his.getText(6, 11)],
    [18, 0, undefined, "ferry"]);
assert.throws(() => hers.removeText(3, 99), { code: "argument", message: /0 to 18, was 3 to 99/ });
assert.throws(() => hers.insertText(0.5, "x"), { code: "argument" });
assert.throws(() => hers.insertText(0, "x", []), { code: "argument" });
assert.equal(bob.resolve(hers.handle).object, his);
console.log("edit");

const comments = hers.getIntervalCollection("comments");
const comment = comments.add({ start: 6, end: 10, props: { says: "which?" } });
his.removeText(1, 6);
await settled();
assert.deepEqual(his.getIntervalCollection("comments").intervals(), [{ ...comment, start: 1, end: 5 }]);
assert.throws(() => comments.change(comment.id, { start: 1, end: 2, props: { intervalId: "x" } }), { code: "argument" });
assert.equal(comments.getIntervalById(comment.id).end, 5);
assert.deepEqual(comments.change(comment.id, { start: 2, end: 3, props: { says: null } }), { ...comment, start: 2, end: 3, props: {} });
assert.deepEqual([comments.removeIntervalById(comment.id), comments.removeIntervalById(comment.id)], [true, false]);
console.log("intervals");

assert.throws(() => hers.obliterateRange(6, 13), { code: "state" });
assert.throws(() => hers.enable("everything"), { code: "argument" });
hers.enable("obliterate");
hers.obliterateRange(6, 13);
his.insertText(8, "!");
SharedString.enableByDefault("annotateAdjust");
await settled();
assert.equal(his.getText(), "ferry");
console.log("options");

hers.insertText(6, " gone");
his.insertText(1, "A ");
await settled();
assert.ok(ada.undo());
assert.equal(hers.getText(), "A ferry");
const note = ada.create(SharedString);
const undo = new UndoRedoStackManager(ada);
undo.track(note);
note.insertText(0, "draft");
note.annotateRange(0, 5, { size: 1 });
undo.undoOperation();
assert.deepEqual(note.getSegments(), [{ text: "draft", props: {} }]);
console.log("undo");

const mapOnly = { initialObjects: { map: small.SharedMap } };
await assert.rejects(client(small, "Cy").open(id, schema), { code: "argument", message: /thalweg\/full/ });
const cy = await client(small, "Cy").open(id, mapOnly);
assert.equal(cy.resolve(hers.handle).kind, "foreign");
cy.initialObjects.map.set("by", "Cy");
await until("the edit of the small module", () => ada.initialObjects.map.get("by") === "Cy");
await settled();
const summarize = async (from, wanted) => {
    const writer = await client(from, "Summarizer", { mode: "summarizer" }).getContainer(id, wanted);
    await writer.connected();
    await writer.summarize().finally(() => writer.close());
};
// The small module cannot know what the operations have made of the string, but can keep a summary of it.
await assert.rejects(summarize(small, mapOnly));
await summarize(full, schema);
cy.initialObjects.map.set("by", "Cy again");
await cy.synced();
await summarize(small, mapOnly);
const late = await client(full, "Dee").open(id, schema);
assert.deepEqual(late.initialObjects.text.getSegments(), hers.getSegments());
assert.equal(late.initialObjects.map.get("by"), "Cy again");
late.initialObjects.text.annotateAdjustRange(0, 1, { indent: { delta: 2 } });
assert.equal(late.initialObjects.text.getPropertiesAtPosition(0).indent, 2);
console.log("small module");

await Promise.all([ada, bob, cy, late].map((document) => document.close()));
