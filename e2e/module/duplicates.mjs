// Duplicates documents of an in-memory service, and must end by itself. Prints the name of each part that works.
// usage: node duplicates.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const module = pathToFileURL(resolve(process.argv[2]));
const { duplicate, SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } = await import(module);
const { Comments } = await import(new URL("comments/index.js", module));
const factory = new SchemaFactory("report");
const configuration = new TreeViewConfiguration({ schema: factory.array("Steps", factory.string) });
const schema = { initialObjects: { text: SharedString, steps: SharedTree, files: SharedMap, comments: SharedMap } };
const service = ThalwegClient.inMemory();
const ada = service.client("Ada");
const user = { id: "Ada", name: "Ada" };

const template = await ada.open("template", schema, { initialize: ({ steps }) => steps.viewWith(configuration).initialize(["Call"]) });
const { text, files } = template.initialObjects;
text.insertText(0, "Cause: unknown. Internal");
files.set("logo", await template.uploadBlob(Uint8Array.of(1, 2, 3)));
const comments = new Comments({ container: template, text, user });
const [kept, deleted, orphaned] = [[0, 5], [7, 14], [16, 24]].map(([from, to]) => comments.add({ from, to }, "Look"));
await template.synced();

const result = await duplicate(ada, "template", schema, {
    id: "report",
    edit(parts, container) {
        new Comments({ container, text: parts.text, user }).delete(deleted);
        parts.text.removeText(15, 24);
        parts.steps.viewWith(configuration).root.insertAtEnd("Repair");
    },
});
assert.deepEqual(result, { id: "report", retained: [`comments: the thread ${orphaned} may quote removed text`] });
const report = await ada.openExisting("report", schema);
const parts = report.initialObjects;
assert.equal(parts.text.getText(), "Cause: unknown.");
assert.deepEqual([...parts.steps.viewWith(configuration).root], ["Call", "Repair"]);
assert.deepEqual([...await report.readBlob(parts.files.get("logo"))], [1, 2, 3]);
assert.deepEqual(new Comments({ container: report, text: parts.text, user }).threads().map(({ id }) => id), [kept, orphaned]);
assert.deepEqual((await ada.history("report")).periods.map(({ sequenceNumber }) => sequenceNumber), [0]);
assert.equal(text.getText(), "Cause: unknown. Internal");
assert.notEqual((await duplicate(ada, "report", schema)).id, "report");
console.log("edited");

const failure = new Error("no");
await assert.rejects(duplicate(ada, "template", schema, { id: "a", edit() { throw failure; } }), (error) => error === failure);
await assert.rejects(duplicate(ada, "template", schema, { id: "a", async edit() {} }), /must not be async/);
await assert.rejects(ada.openExisting("a", schema), { status: 404 });
await assert.rejects(duplicate(ada, "template", schema, { id: "report" }), { status: 409 });
await assert.rejects(duplicate(ada, "none", schema), { status: 404 });
console.log("refused");
service.close();
