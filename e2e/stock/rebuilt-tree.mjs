// Fluid's client and the ES module for RebuiltTreeIT. Each line of the input is a command and the number of a record.
//   "edit":  each module makes offline edits, of which only that of the name fits the other record
//   "read":  opens the document anew with each client. Waits until these and all earlier clients show the rest of the line
//   "send":  connects the offline clients, lets Fluid's client edit, and prints the numbers of unsent edits
// usage: node rebuilt-tree.mjs PORT ID MODULE...
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import * as fluid from "fluid-framework";

// Fluid logs failed assertions with console.log.
const print = console.log;
console.log = console.error;

const [port, id, ...files] = process.argv.slice(2);
const theirs = new TinyliciousClient({ connection: { port: Number(port), domain: "http://127.0.0.1" } });
const programs = [{ module: fluid, get: async (schema) => (await theirs.getContainer(id, schema, "2")).container }];
for (const file of files) {
  const module = await import(pathToFileURL(file));
  const client = new module.ThalwegClient({ url: `http://127.0.0.1:${port}`,
    tokenProvider: new module.InsecureTokenProvider("12345", "Ada") });
  programs.push({ module, get: (schema) => client.getContainer(id, schema) });
}

function configuration({ SchemaFactory, TreeViewConfiguration }, record) {
  const sf = new SchemaFactory("shop");
  const row = sf.object(record === "1" ? "Part" : "Item", { id: sf.identifier, label: sf.string });
  const fields = record === "1" ? { weight: sf.number, note: sf.string } : { weight: sf.string, featured: sf.boolean };
  return new TreeViewConfiguration({ schema: sf.object("Product", { name: sf.string, parts: sf.array(row), ...fields }) });
}

async function open({ module, get }) {
  const container = await get({ initialObjects: { form: module.SharedTree } });
  return { module, container, use(record, action) {
    const view = container.initialObjects.form.viewWith(configuration(module, record));
    try {
      return view.compatibility.canView ? action(view.root) : undefined;
    } finally {
      view.dispose();
    }
  } };
}

async function until(reached) {
  for (const limit = Date.now() + 60_000; !reached(); await sleep(10)) {
    assert.ok(Date.now() < limit, `not reached: ${reached}`);
  }
}

const show = ({ name, weight, parts }) => [name, JSON.stringify(weight), ...parts.map((part) => part.label)].join(" ");
const online = [];
let offline = [];

for await (const line of createInterface({ input: process.stdin })) {
  const [command, record, ...expected] = line.split(" ");
  if (command === "edit") {
    offline = await Promise.all(programs.slice(1).map(open));
    for (const each of offline) {
      each.container.disconnect();
      each.unsent = [];
      each.container.onUnsentEdit((edit) => each.unsent.push(edit));
      each.use(record, (root) => {
        // The edits of one batch would be returned together.
        each.container.edit(() => (root.name = `Offline${record}`));
        each.container.edit(() => (root.weight = record === "1" ? 9 : "9"));
        each.container.edit(() => (root.parts[0].label = "Gasket"));
      });
    }
    print("edited");
  } else if (command === "read") {
    online.push(...await Promise.all(programs.map(open)));
    await until(() => online.every((each) => each.use(record, show) === expected.join(" ")));
    print("read");
  } else {
    offline.forEach(({ container }) => container.connect());
    online.at(-programs.length).use(record, (root) => root.parts.insertAtEnd({ label: "Fluid" }));
    await until(() => offline.every(({ container, unsent }) => !container.dirty && unsent.length > 1));
    print(offline.map(({ unsent }) => unsent.length).join(" "));
    online.push(...offline);
  }
}
process.exit(0);
