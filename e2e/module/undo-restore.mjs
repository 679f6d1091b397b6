// Undoes a restore of structures behind handles, and an edit during one. Prints the name of each part that works.
// usage: node undo-restore.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const { InsecureTokenProvider, SharedMatrix, SharedString, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const id = `lighthouse-${Date.now()}`;
const [ines, omar] = ["Ines", "Omar"].map((name) =>
    new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", name) }));
const hers = await ines.open(id, undefined, { undoAll: true });
await hers.connected();
const his = await omar.open(id, undefined, { undoAll: true });
const log = his.initialObjects.root;

async function receive(document, sequenceNumber) {
    while (document.sequenceNumber < sequenceNumber) await new Promise((next) => setTimeout(next, 10));
}

// Her program never resolves the handle of this string.
const entry = his.create(SharedString);
his.edit(() => {
    log.set("entry", entry.handle);
    log.set("dusk", true);
    entry.insertText(0, "Thick fog");
});
await his.synced();
const point = his.sequenceNumber;
his.edit(() => {
    entry.removeText(0, 6);
    log.delete("dusk");
});
await his.synced();
const { sequenceNumber } = await ines.restore(id, point);
await Promise.all([receive(hers, sequenceNumber), receive(his, sequenceNumber)]);
assert.equal(his.undo(), false);
assert.deepEqual([entry.getText(), log.has("dusk")], ["Thick fog", true]);
console.log("of another user");

// An editor skips the edits of comments, but not a restore that includes them.
const { Comments } = await import(new URL("comments/index.js", pathToFileURL(resolve(module))));
assert.deepEqual(new Comments({ container: hers, part: "root" }).threads(), []);
assert.equal(hers.create(SharedString).collaborative().undoManager([]).canUndo, true);

assert.equal(hers.undo(), true);
await hers.synced();
await receive(his, hers.sequenceNumber);
assert.deepEqual([entry.getText(), log.has("dusk")], ["fog", false]);
console.log("own");

const table = his.create(SharedMatrix);
his.edit(() => {
    log.set("table", table.handle);
    table.insertCols(0, 1);
    table.insertRows(0, 1);
    table.setCell(0, 0, "lamp");
});
await his.synced();
const withRow = his.sequenceNumber;
his.edit(() => {
    entry.removeText(0, 3);
    table.removeRows(0, 1);
});
await his.synced();
his.disconnect();
assert.equal(his.undo(), true);
entry.insertText(1, "r");
table.setCell(0, 0, "horn");
const restored = await ines.restore(id, withRow);
his.connect();
await receive(his, restored.sequenceNumber);
await his.connected();
await his.synced();
assert.deepEqual([entry.getText(), table.rowCount, table.getCell(0, 0)], ["frog", 1, "horn"]);
console.log("offline");
await Promise.all([hers.close(), his.close()]);
