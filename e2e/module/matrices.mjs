// Edits a SharedMatrix with thalweg/full. Prints the name of each part that works.
// usage: node matrices.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const { InsecureTokenProvider, SharedMatrix, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const id = `timetable-${Date.now()}`;
const schema = { initialObjects: { table: SharedMatrix } };
const client = (name) => new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", name) });
const cells = (matrix) => Array.from({ length: matrix.rowCount },
    (_, row) => Array.from({ length: matrix.colCount }, (__, col) => matrix.getCell(row, col)));

const ada = await client("Ada").open(id, schema, {
    initialize({ table }) {
        table.insertRows(0, 2);
        table.insertCols(0, 2);
        table.setCells(0, 0, 2, ["north", 6, "south", undefined]);
    },
});
const bob = await client("Bob").open(id, schema);
const [hers, his] = [ada.initialObjects.table, bob.initialObjects.table];

async function settlesAs(expected) {
    await Promise.all([ada.synced(), bob.synced()]);
    const last = Math.max(ada.sequenceNumber, bob.sequenceNumber);
    while (Math.min(ada.sequenceNumber, bob.sequenceNumber) < last) await sleep(5);
    assert.deepEqual(cells(hers), expected);
    assert.deepEqual(cells(his), expected);
}

const heard = [];
for (const name of ["rowsChanged", "cellChanged"]) his.on(name, (event) => heard.push(event));
hers.insertRows(0, 1);
his.setCell(1, 1, { hour: 9 });
await settlesAs([[undefined, undefined], ["north", 6], ["south", { hour: 9 }]]);
assert.deepEqual(heard, [{ type: "cellChanged", local: true, row: 1, col: 1, value: { hour: 9 } },
    { type: "rowsChanged", local: false, start: 0, removed: 0, inserted: 1 }]);
console.log("edit");

assert.throws(() => hers.setCell(3, 0, 1), /row 3 and column 0 is outside the matrix of 3 rows and 2 columns/);
assert.throws(() => hers.setCell(0, 0.5, 1), /col must be a safe integer, was 0.5/);
assert.throws(() => hers.setCells(0, 0, 2, [1, null]), /null/);
assert.throws(() => hers.setCell(0, 0, NaN), /null/);
assert.throws(() => hers.removeCols(1, 2), /from 0 to 1, was 2/);
assert.equal(hers.pendingCount, 0);
console.log("errors");

hers.removeRows(0, 2);
await settlesAs([["south", { hour: 9 }]]);
ada.undo();
await settlesAs([[undefined, undefined], ["north", 6], ["south", { hour: 9 }]]);
console.log("undo");

hers.switchSetCellPolicy();
hers.removeRows(0, 2);
hers.setCell(0, 1, undefined);
await settlesAs([["south", undefined]]);
assert.equal(his.firstWriterWins, true);
const conflicts = [];
his.on("conflict", (event) => conflicts.push([event.currentValue, event.conflictingValue]));
bob.disconnect();
his.setCell(0, 1, "second");
hers.setCell(0, 1, "first");
await ada.synced();
bob.connect();
await settlesAs([["south", "first"]]);
assert.deepEqual(conflicts, [["first", "second"]]);
console.log("first writer");
await ada.close();
await bob.close();
