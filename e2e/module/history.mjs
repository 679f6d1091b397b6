// Returns to a service with another history. Prints the cause of each replacement.
// usage: node history.mjs MODULE URL EMPTY_URL, where EMPTY_URL is another service
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, emptyUrl] = process.argv.slice(2);
const { InsecureTokenProvider, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const id = `roster-${Date.now()}`;
const open = (at) =>
    new ThalwegClient({ url: at, tokenProvider: new InsecureTokenProvider("12345", "Ada") }).open(id);

// An address that leads to one service first, and to the other one later.
let target = new URL(url);
const sockets = [];
const proxy = createServer((inner) => {
    const outer = connect(Number(target.port), target.hostname);
    sockets.push(inner, outer);
    inner.on("error", () => {}).pipe(outer.on("error", () => {})).pipe(inner);
}).listen(0, "127.0.0.1");
await once(proxy, "listening");

const address = `http://127.0.0.1:${proxy.address().port}`;
const [replaced, closed] = [await open(address), await open(address)];
for (const document of [replaced, closed]) {
    document.initialObjects.root.set("monday", true);
    await document.synced();
    document.disconnect();
    document.initialObjects.root.set("tuesday", true);
}
const successor = await open(emptyUrl);
successor.initialObjects.root.set("friday", true);
await successor.synced();
target = new URL(emptyUrl);
sockets.forEach((socket) => socket.destroy());

closed.connect();
await assert.rejects(closed.synced(), { status: 410 });
assert.deepEqual(closed.unsentEdits.map(({ reason }) => reason), ["not acknowledged"]);
// There is no store, and the listener comes late.
assert.equal((await new Promise((done) => closed.onUnsentEdit(done))).operation.key, "tuesday");
console.log("closed");

const replacement = new Promise((done) => replaced.replaceWhenOutdated(done));
const reported = [];
replaced.onUnsentEdit((edit) => reported.push(edit));
replaced.connect();
await assert.rejects(replaced.synced(), { status: 410 });
const { container, unsentEdits, cause } = await replacement;
assert.deepEqual(container.initialObjects.root.keys(), ["friday"]);
assert.deepEqual(unsentEdits.map((edit) => edit.operation?.key ?? edit.path), ["/", "tuesday"]);
assert.deepEqual(replaced.initialObjects.root.keys(), ["monday", "tuesday"]);
container.disconnect();
container.initialObjects.root.set("closed on request", true);
await assert.rejects(container.close(), /closed with edits/);
assert.deepEqual(reported, unsentEdits);
console.log(cause);
process.exit(0);
