// A Fluid client for TreeUpgradesIT. It prints the id of a new document, and then runs one command for each line:
// "add TEXT", "upgrade FIELDS" or "wait SEQUENCE_NUMBER FIELDS", which expects the schema with that many fields. When
// nothing is pending, it prints its tree.
// usage: node tree-upgrades.mjs PORT
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import { SchemaFactory, SharedTree, TreeViewConfiguration } from "fluid-framework";

// Fluid logs failed assertions with console.log.
const print = console.log;
console.log = console.error;

function release(count) {
  const types = new SchemaFactory("upgrades");
  const fields = Object.fromEntries(Array.from({ length: count }, (_, i) => [`f${i}`, types.optional(types.string)]));
  class Card extends types.object("Card", fields) {}
  class List extends types.arrayRecursive("List", [() => List, Card, types.string]) {}
  return new TreeViewConfiguration({ schema: List });
}

const client = new TinyliciousClient({ connection: { port: Number(process.argv[2]), domain: "http://127.0.0.1" } });
const { container } = await client.createContainer({ initialObjects: { tree: SharedTree } }, "2");
const { tree } = container.initialObjects;
let view = tree.viewWith(release(0));
view.initialize([]);
print(await container.attach());

async function until(reached) {
  for (const limit = Date.now() + 120_000; !reached(); await sleep(5)) {
    assert.ok(Date.now() < limit && !container.disposed, "the container has not reached the state");
  }
}

const toJson = (value) => (typeof value === "string" ? value : Array.from(value, toJson));

for await (const line of createInterface({ input: process.stdin })) {
  const [command, argument, fields] = line.split(" ");
  if (command === "add") {
    (view.root.find((node) => typeof node !== "string") ?? view.root).insertAtEnd(argument);
  } else if (command === "upgrade") {
    view.dispose();
    view = tree.viewWith(release(Number(argument)));
    view.upgradeSchema();
  } else if (command === "wait") {
    await until(() => container.container.deltaManager.lastSequenceNumber >= Number(argument));
    view.dispose();
    view = tree.viewWith(release(Number(fields)));
  } else {
    break;
  }
  await until(() => !container.isDirty);
  print(JSON.stringify(toJson(view.root)));
}
process.exit(0);
