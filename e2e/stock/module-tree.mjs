// Runs one program with Fluid's client and with thalweg/full on the same documents. Prints who created each,
// and the name of a further part.
// usage: node module-tree.mjs MODULE PORT
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import * as fluid from "fluid-framework";

const [module, port] = process.argv.slice(2);
const thalweg = await import(pathToFileURL(resolve(module)));
const theirs = new TinyliciousClient({ connection: { port: Number(port), domain: "http://127.0.0.1" } });
const ours = new thalweg.ThalwegClient({ url: `http://127.0.0.1:${port}`,
  tokenProvider: new thalweg.InsecureTokenProvider("12345", "Ada") });

function program(name, { SchemaFactory, SharedTree, Tree, TreeViewConfiguration }, create, get) {
  const sf = new SchemaFactory("shelf");
  class Book extends sf.object("Book", { id: sf.identifier, title: sf.required(sf.string, { key: "t" }),
    lent: sf.optional([sf.boolean, sf.null]), tags: sf.array([sf.string, sf.number]), file: sf.optional(sf.handle) }) {}
  class Shelf extends sf.arrayRecursive("Shelf", [() => Box, Book]) {}
  class Box extends sf.objectRecursive("Box", { items: Shelf, sizes: sf.map(sf.number) }) {}
  const configuration = new TreeViewConfiguration({ schema: Shelf });
  const schema = { initialObjects: { tree: SharedTree } };
  const show = (node) => Tree.is(node, Book) ? [node.id, node.title, node.lent, [...node.tags]]
    : [node.items.map(show), Object.fromEntries(node.sizes)];
  return {
    name,
    async open(id) {
      this.container = await (id === undefined ? create(schema) : get(id, schema));
      this.view = this.container.initialObjects.tree.viewWith(configuration);
    },
    initialize() { this.view.initialize([new Box({ items: new Shelf([]), sizes: {} })]); },
    edit() {
      const { root } = this.view;
      const box = root.find((item) => Tree.is(item, Box));
      root.insertAtStart(new Book({ title: name, tags: ["old", 7], lent: null }), { title: "atlas", tags: [] });
      Tree.runTransaction(root, () => {
        box.items.moveToEnd(0, root);
        box.sizes.set(name, 1.5);
      }, [{ type: "nodeInDocument", node: box }]);
      root[0].lent = true;
    },
    show() { return this.view.root.map(show); },
  };
}

const one = program("Fluid", fluid, async (schema) => (await theirs.createContainer(schema, "2")).container,
  async (id, schema) => (await theirs.getContainer(id, schema, "2")).container);
const other = program("Thalweg", thalweg, (schema) => ours.createContainer(schema), (id, schema) => ours.getContainer(id, schema));
const stored = [];
for (const [creator, guest] of [[one, other], [other, one]]) {
  await creator.open();
  creator.initialize();
  await guest.open(await creator.container.attach());
  assert.equal(guest.view.compatibility.isEquivalent, true);
  stored.push(other.container.initialObjects.tree.storedSchema);
  creator.edit();
  guest.edit();
  const complete = (side) => side.view.root.length === 3 && side.view.root[2].items.length === 2
    && side.view.root[0].lent && side.view.root[1].lent;
  for (const limit = Date.now() + 60_000; !(complete(one) && complete(other)); await sleep(5)) {
    assert.ok(Date.now() < limit, "both have all edits");
  }
  assert.deepEqual(other.show(), one.show());
  for (const { container } of [creator, guest]) await (container.close ?? container.dispose).call(container);
  console.log(creator.name);
}
assert.equal(JSON.stringify(stored[1]), JSON.stringify(stored[0]));

// A later release adds a type to an unnamed array. Fluid's client needs the name that the array has in the document.
function cards({ SchemaFactory, TreeViewConfiguration }, notes, ...name) {
  const sf = new SchemaFactory("board");
  class Card extends sf.object("Card", { title: sf.string }) {}
  class Note extends sf.object("Note", { text: sf.string }) {}
  return new TreeViewConfiguration({ schema: sf.array(...name, notes ? [Card, Note] : Card) });
}
const { container: created } = await theirs.createContainer({ initialObjects: { tree: fluid.SharedTree } }, "2");
const earlier = created.initialObjects.tree.viewWith(cards(fluid, false));
earlier.initialize([{ title: "dig" }]);
earlier.dispose();
const joined = await ours.getContainer(await created.attach(), { initialObjects: { tree: thalweg.SharedTree } });
const { root } = joined.initialObjects.tree.viewWith(cards(thalweg, true), { upgradeOnWrite: true });
root.push({ text: "rain" });
const later = created.initialObjects.tree.viewWith(cards(fluid, true, 'Array<["board.Card"]>'));
async function until(condition) {
  for (const limit = Date.now() + 60_000; !condition(); await sleep(5)) assert.ok(Date.now() < limit, String(condition));
}
await until(() => later.compatibility.isEquivalent && later.root.length === 2);
later.root.insertAtEnd({ text: `no ${later.root[1].text}` });
await until(() => root[2]?.text === "no rain");
console.log("added type");
process.exit(0);
