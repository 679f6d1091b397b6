// Steps of undo that the application chooses, and copies of nodes. Prints the name of each part that works.
// usage: node steps.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const module = pathToFileURL(resolve(process.argv[2]));
const { SchemaFactory, SharedCounter, SharedMap, SharedString, SharedTree, ThalwegClient, Tree, TreeViewConfiguration,
    UndoRedoStackManager } = await import(module);
const { TextDocument } = await import(new URL("thalweg-local.js", module));
const sf = new SchemaFactory("board");
class Card extends sf.object("Card", { id: sf.identifier, x: sf.number, text: sf.handle }) {}
class Board extends sf.object("Board", { todo: sf.array(Card), done: sf.array(Card), usual: sf.optional(Card, { key: "default" }) }) {}
const configuration = new TreeViewConfiguration({ schema: Board });
const service = ThalwegClient.inMemory();
const [ada, ben] = [await open("Ada"), await open("Ben")];
const { root } = ada.initialObjects;
const viewOf = (document) => document.initialObjects.tree.viewWith(configuration).root;
const board = viewOf(ada);

function open(name) {
    return service.client(name).open("board", { initialObjects: { root: SharedMap, tree: SharedTree } }, {
        initialize(objects) {
            objects.root.set("circle", { x: 0 });
            objects.root.set("square", { x: 0 });
            objects.root.set("title", "one");
            objects.tree.viewWith(configuration).initialize({ todo: [], done: [] });
        },
    });
}

async function drag(stack, write) {
    stack.beginUndoStep();
    for (let x = 1; x <= 120; x++) {
        write(x);
        await service.settled();
    }
    stack.endUndoStep();
}

root.delete("circle");
await drag(ada, (x) => root.set("square", { x }));
ada.undo();
assert.deepEqual([root.get("square"), root.has("circle"), ada.undoOutcome], [{ x: 0 }, false, { done: 1, skipped: [] }]);
ada.undo();
assert.deepEqual([root.has("circle"), ada.canUndo], [true, false]);
console.log("drag");

const stop = root.on("valueChanged", ({ key, local }) => key === "title" && local
    && ada.editWithoutUndo(() => root.set("changedAt", performance.now())));
for (const title of ["two", "three"]) {
    ada.edit(() => root.set("title", title));
}
const seen = [];
for (const step of ["undo", "undo", "redo", "redo"]) {
    ada[step]();
    await service.settled();
    seen.push(root.get("title"));
}
stop();
assert.deepEqual(seen, ["two", "one", "two", "three"]);
assert.equal(ada.editWithoutUndo(() => 7), 7);
assert.throws(() => ada.editWithoutUndo(async () => {}), /must not be async/);
console.log("stamp");

const text = ada.create(SharedString);
text.insertText(0, "Loose ladder");
const card = new Card({ x: 0, text: text.handle });
board.todo.push(card);
assert.throws(() => board.done.push(card), /inserted before: move it, or copy it with Tree\.copy/);
const copies = [Tree.copy(card), Tree.copy(card, board.done), Tree.copy(card, board.done, 0), Tree.copy(card, board, "usual")];
[board.todo[1], board.done[1], board.done[0], board.usual].forEach((node, index) => assert.equal(node, copies[index]));
assert.equal(new Set([card, ...copies].flatMap((each) => [each.id, each.text.url])).size, 10);
assert.throws(() => Tree.copy(card, board.done, 3), /index 3 is not in an array of size 2/);
assert.throws(() => Tree.copy(card, board, "unknown"), /no field "unknown"/);
assert.throws(() => board.done.insertAtEnd({ x: 0, text }), /store its handle/);
await assert.rejects(service.client("Ada").revert("board", [], "a digest"), /options must be an object, was "a digest"/);
assert.throws(() => Tree.copy(board), /is not in an array/);
assert.throws(() => Tree.copy(new Card({ x: 0, text: text.handle })), /inserted into a tree/);
ada.undo();
assert.deepEqual([board.usual, board.done.length], [undefined, 2]);
ada.redo();
Tree.runTransaction(board, () => Tree.copy(card).x = 5);
await ada.synced();
await service.settled();
assert.deepEqual([viewOf(ben).usual, viewOf(ben).todo[1]].map((each) => ben.resolve(each.text).object.getText()), ["Loose ladder", "Loose ladder"]);
if (SharedCounter) {
    const votes = ada.create(SharedCounter);
    votes.increment(3);
    board.usual = { x: 0, text: votes.handle };
    assert.equal(ada.resolve(Tree.copy(board.usual, board.done).text).object.value, 3);
}
console.log("copy");

const panel = new UndoRedoStackManager(ada);
panel.track(ada.initialObjects.tree);
await drag(panel, (x) => card.x = x);
ada.editWithoutUndo(() => copies[0].x = 9);
assert.deepEqual([panel.undoOperation().done, card.x, copies[0].x, panel.canUndo], [1, 0, 9, false]);
console.log("separate stack");

const local = new TextDocument("ann");
local.insert(0, "a");
local.editWithoutUndo(() => local.insert(1, "b"));
local.undo();
assert.equal(local.text, "b");
console.log("local-first");

await Promise.all([ada, ben].map((document) => document.close()));
