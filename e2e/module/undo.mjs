// One undo stack for a tree, the strings behind its handles and their editors. Prints the name of each part that works.
// usage: node undo.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const { SchemaFactory, SharedCounter, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration, UndoRedoStackManager } =
    await import(pathToFileURL(resolve(process.argv[2])));
const sf = new SchemaFactory("board");
const configuration = new TreeViewConfiguration({ schema: sf.array(sf.handle) });
const service = ThalwegClient.inMemory();

async function open(name, options) {
    const document = await service.client(name).open("board", { initialObjects: { tree: SharedTree } },
        { ...options, initialize: ({ tree }) => tree.viewWith(configuration).initialize([]) });
    const cards = document.initialObjects.tree.viewWith(configuration).root;
    const text = (index) => document.resolve(cards[index]).object;
    const add = (content) => document.edit(() => {
        const string = document.create(SharedString);
        string.insertText(0, content);
        cards.push(string.handle);
    });
    return { document, text, add, texts: () => cards.map((_, index) => text(index).getText()) };
}
const ada = await open("Ada", { undoAll: true });
const ben = await open("Ben");
async function shows(...texts) {
    await service.settled();
    assert.deepEqual([ada.texts(), ben.texts()], [texts, texts]);
}

assert.equal(ada.document.canUndo, false);
ben.add("Buy milk. Call the bank.");
await service.settled();
const votes = ada.document.create(SharedCounter);
ada.document.edit(() => {
    ada.add(ada.text(0).getText(10));
    ada.text(0).removeText(9, ada.text(0).getLength());
    votes.increment(1);
});
await shows("Buy milk.", "Call the bank.");
ada.text(1).insertText(0, "2. ");
ada.document.undo();
await shows("Buy milk.", "Call the bank.");
ada.document.undo();
await shows("Buy milk. Call the bank.");
assert.deepEqual([votes.value, ada.document.canUndo], [0, false]);
ada.document.redo();
await shows("Buy milk.", "Call the bank.");
const ofVotes = new UndoRedoStackManager(ada.document);
ofVotes.track(votes);
votes.increment(5);
assert.deepEqual([ofVotes.undoOperation().done, votes.value], [1, 1]);
console.log("handles");

const text = ada.text(0).collaborative();
const editor = text.undoManager(["editor"]);
const type = (insert, origin = "editor") => text.apply([{ insert }], { origin });
type("a");
type("b");
ada.add("Oil");
type("c");
type("!", "nobody");
editor.stopCapturing();
type("d");
const origins = [];
text.on("changed", ({ origin }) => origins.push(origin));
ada.document.undo();
await shows("!cbaBuy milk.", "Call the bank.", "Oil");
assert.ok(editor.undo() && editor.undo());
await shows("!baBuy milk.", "Call the bank.");
editor.undo();
await shows("!Buy milk.", "Call the bank.");
assert.deepEqual(origins, [undefined, editor, editor]);
editor.redo();
const redone = ada.texts();
assert.match(redone[0], /ba/);
// Typing after a redo is a new step.
type("e");
assert.equal(editor.canRedo, false);
editor.close();
ada.document.undo();
await shows(...redone);
console.log("editors");

const own = ben.text(0).collaborative().undoManager([undefined]);
ben.text(0).collaborative().apply([{ insert: "x" }]);
ben.add("Sand");
own.undo();
assert.deepEqual([ben.texts()[0].includes("x"), ben.texts()[2]], [false, "Sand"]);
console.log("without the option");

await Promise.all([ada, ben].map(({ document }) => document.close()));
