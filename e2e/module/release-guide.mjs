// The pages of ReleaseGuideIT: for each row of the guide to releases, one of the first release and two of the second.
// usage: node release-guide.mjs URL KEY, in a folder with the package thalweg and the generated schemas
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

const [url, key] = process.argv.slice(2);
const load = (file) => import(pathToFileURL(resolve(file)));
const { InsecureTokenProvider, SharedTree, ThalwegClient } = await load("node_modules/thalweg/thalweg-full.js");
const { treeStore } = await load("node_modules/thalweg/stores/index.js");
const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const lost = [];

const rows = {
    "add-field": ({ incident }) => incident.summary = "Disk full",
    "add-type": ({ incident, module }) => incident.events.push(new module.Alert({ text: "Paged" })),
    "rename-field": ({ incident }) => incident.commander = "ben",
    "change-type": ({ incident }) => Object.assign(incident, { level: Number(incident.severity) + 1, severity: undefined }),
    "remove-field": ({ incident }) => incident.events.push({ text: incident.owner ?? "nobody" }),
    "add-constant": ({ incident }) => incident.status = "REVIEWED",
    "add-part": ({ review }) => review.actions.push("online"),
    "move-part": ({ document }) => document.initialObjects.remarks.set("new", "page"),
    "remove-part": ({ incident }) => incident.owner = "ben",
};

async function open(id, release, mode) {
    const module = await load(`${release === 1 ? "first" : id}.js`);
    const client = new ThalwegClient({ url, tenant: "acme", tokenProvider: new InsecureTokenProvider(key, "page"), mode });
    const document = await client.open(id, module.schema);
    document.onRejectedEdit(({ reason }) => lost.push(`${id}: ${reason}`));
    document.onUnsentEdit(({ reason }) => lost.push(`${id}: ${reason}`));
    const roots = Object.entries(module.configurations)
        .map(([part, configuration]) => [part, treeStore(document.initialObjects[part], configuration).get()]);
    return { module, document, ...Object.fromEntries(roots) };
}

const viewer = await open("add-part", 2, "read");
assert.deepEqual([viewer.review.state, ...viewer.review.actions], ["open", "declared"]);
const undeclared = await new ThalwegClient({ url, tenant: "acme", tokenProvider: new InsecureTokenProvider(key, "page"), mode: "read" })
    .open("add-part", { initialObjects: { incident: SharedTree, other: SharedTree } });
assert.equal(treeStore(undeclared.initialObjects.other, viewer.module.configurations.incident).get(), undefined);

const offline = [await open("add-part", 2)];
offline[0].document.disconnect();
offline[0].review.actions.push("offline");
const online = [];
for (const [id, edit] of Object.entries(rows)) {
    const old = await open(id, 1);
    old.document.disconnect();
    old.incident.title = "Offline";
    if (id === "change-type") {
        old.incident.severity = "5";
    } else if (id === "move-part") {
        old.document.initialObjects.notes.set("late", "page");
    }
    const page = await open(id, 2);
    edit(page);
    await page.document.synced();
    offline.push(old);
    online.push(page);
}
console.log("edited");

await input.next();
for (const { document } of offline) {
    document.connect();
    await document.synced();
}
assert.deepEqual(lost, []);
assert.deepEqual([...offline[0].review.actions].toSorted(), ["declared", "migrated", "offline", "online"]);
await Promise.all([undeclared, ...[viewer, ...offline, ...online].map(({ document }) => document)].map((each) => each.close()));
console.log("returned");
await input.return();
