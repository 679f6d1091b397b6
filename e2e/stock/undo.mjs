// Fluid's client and another one edit a text and a matrix in which a third one removes and undoes.
// Prints the name of each case.
// usage: node undo.mjs MODULE PORT FOLDER
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { SharedMatrix } from "@fluidframework/matrix/legacy";
import { SharedString } from "@fluidframework/sequence/legacy";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";

const [module, port, folder] = process.argv.slice(2);
const thalweg = await import(pathToFileURL(resolve(module)));
const id = `undo-${crypto.randomUUID()}`;

async function open(user, store) {
  const client = new thalweg.ThalwegClient({ url: `http://127.0.0.1:${port}`, store,
    tokenProvider: new thalweg.InsecureTokenProvider("12345", user) });
  const container = await client.open(id, { initialObjects: { text: thalweg.SharedString, table: thalweg.SharedMatrix } }, {
    initialize({ text, table }) {
      text.insertText(0, "We ship in 9 days.");
      table.insertCols(0, 2);
      table.insertRows(0, 1);
    },
  });
  await container.connected();
  return { client, container, ...container.initialObjects };
}

const ada = await open("Ada");
const bob = await open("Bob");
const fluid = (await new TinyliciousClient({ connection: { port: Number(port), domain: "http://127.0.0.1" } })
  .getContainer(id, { initialObjects: { text: SharedString, table: SharedMatrix } }, "2")).container.initialObjects;

async function allShow(...expected) {
  const show = ({ text, table }) => [text.getText(),
    ...Array.from({ length: table.rowCount }, (_, row) => `${table.getCell(row, 0)} ${table.getCell(row, 1)}`)];
  const differs = (each) => String(show(each)) !== String(expected);
  for (let i = 0; i < 1000 && ([ada, bob, fluid].some(differs) || ada.container.dirty); i++) await sleep(20);
  for (const each of [ada, bob, fluid]) assert.deepEqual(show(each), expected);
}

async function removeAll() {
  ada.text.removeText(0, ada.text.getLength());
  ada.table.removeRows(0, 1);
  await sleep(0);
}

function undoAll({ container, text, table } = ada) {
  while (!text.getText().startsWith("We") || table.rowCount === 0) assert.ok(container.undo());
}

ada.container.disconnect();
await removeAll();
undoAll();
fluid.text.insertText(3, "never ");
fluid.table.setCell(0, 0, "rope");
bob.text.replaceText(11, 12, "30");
bob.table.setCell(0, 1, 4);
await bob.container.synced();
for (let i = 0; i < 1000 && bob.table.getCell(0, 0) !== "rope"; i++) await sleep(20);
ada.container.connect();
await allShow("We never ship in 30 days.", "rope 4");
console.log("cancelled");

await removeAll();
await allShow("");
undoAll();
await allShow("We never ship in 30 days.", "rope 4");
console.log("named");

const bea = await open("Bea");
bea.table.setCell(0, 1, 4);
await bea.container.synced();
// Nobody receives anything until the next timer.
ada.text.removeText(0, 14);
await Promise.resolve();
undoAll();
await Promise.resolve();
bea.text.insertText(9, "! ");
await allShow("We never ! ship in 30 days.", "rope 4");
bea.text.removeText(9, 11);
await allShow("We never ship in 30 days.", "rope 4");
console.log("crossed");

const point = ada.container.sequenceNumber;
await removeAll();
await allShow("");
ada.container.disconnect();
undoAll();
ada.text.insertText(20, "long ");
await bob.client.restore(id, point);
for (let i = 0; i < 1000 && (fluid.table.rowCount === 0 || bob.table.rowCount === 0); i++) await sleep(20);
fluid.text.removeText(3, 9);
bob.table.setCell(0, 1, 5);
ada.container.connect();
await allShow("We ship in 30 long days.", "rope 5");
console.log("restored");

const before = await open("Cy", folder);
before.text.removeText(0, 3);
before.table.removeRows(0, 1);
await before.container.synced();
before.container.disconnect();
undoAll(before);
await before.container.stored();
await before.container.close();
await allShow("ship in 30 long days.");
ada.text.insertText(20, " or less");
await ada.container.synced();
await open("Cy", folder);
await allShow("We ship in 30 long days or less.", "rope 5");
console.log("stored");

ada.container.disconnect();
ada.text.insertText(3, "do ");
fluid.text.removeText(0, 8);
for (let i = 0; i < 1000 && bob.text.getText().startsWith("We"); i++) await sleep(20);
ada.container.connect();
await allShow("do in 30 long days or less.", "rope 5");
console.log("resubmitted");
process.exit(0);
