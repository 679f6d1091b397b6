// Checks what a page tells a rule, and what it learns from a rejection. Prints the name of each test that has passed.
// usage: node --preserve-symlinks rules.mjs URL DOCUMENT TOKEN; the part "stock" has numbers, and its rule has release 1
import assert from "node:assert/strict";
import { SharedMap, ThalwegClient } from "thalweg/full";

const [url, id, token] = process.argv.slice(2);

function open(release) {
    return new ThalwegClient({ url, tokenProvider: { fetchToken: () => token } })
        .open(id, { release, initialObjects: { stock: SharedMap } });
}

function nextRejection(container) {
    return new Promise((resolve) => {
        const stop = container.onRejectedEdit((rejected) => {
            stop();
            resolve(rejected);
        });
    });
}

const ada = await open(1);
const ben = await open(undefined);

let rejection = nextRejection(ada);
ada.initialObjects.stock.set("nails", "many");
assert.deepEqual(await rejection.then(({ field, code }) => [field, code]), ["stock.nails", "invalid-value"]);
rejection = nextRejection(ada);
ada.initialObjects.stock.set("nails", -1);
assert.deepEqual(Object.keys(await rejection), ["reason", "edits"]);
console.log("labels");

ada.disconnect();
ada.initialObjects.stock.set("counted", 1);
ben.initialObjects.stock.set("screws", 40);
await ben.synced();
rejection = nextRejection(ada);
ada.connect();
assert.deepEqual(await rejection.then(({ field, code }) => [field, code]), ["counted", "outdated"]);
ada.initialObjects.stock.set("counted", 2);
await ada.synced();
console.log("concurrent");

const newer = await open(2);
const nacked = new Promise((resolve) => newer.on("nacked", resolve));
newer.initialObjects.stock.set("nails", "many");
assert.match((await nacked).reason, /release 2 of the application/);
assert.equal(newer.initialObjects.stock.get("nails"), "many");
console.log("release");

process.exit(0);
