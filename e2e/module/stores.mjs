// Copies, damages and clears folders with stored texts. Prints the name of each part that works.
// usage: node stores.mjs MODULE URL FOLDER
import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, folder] = process.argv.slice(2);
const { clearStore, InsecureTokenProvider, openText } = await import(pathToFileURL(resolve(module)));
const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada") };
const open = (name, store, more) => openText(name, { ...options, store: store && join(folder, store), ...more });
const unique = (name) => `${name}-${folder.replace(/\W/g, "")}`;
console.warn = () => {};

async function write(name, store, line, offline = false) {
    const { text, session } = await open(name, store);
    if (offline) {
        session.disconnect();
    }
    text.insert(text.length, line);
    await (offline ? session.stored() : session.synced());
    await session.close();
    return text.text;
}

const list = unique("list");
await write(list, "desktop", "List\n");
await cp(join(folder, "desktop"), join(folder, "laptop"), { recursive: true, filter: (path) => !path.includes("lock.") });
await write(list, "desktop", "tea\n");
assert.equal((await write(list, "laptop", "jam\n")).length, "List\ntea\njam\n".length);
console.log("copied");

const [left, right] = await Promise.all([open(list, "desktop"), open(list, "desktop")]);
left.session.disconnect();
left.text.insert(0, "left\n");
const closing = left.session.close();
const next = await open(list, "desktop");
assert.match(next.text.text, /^left\n/);
await Promise.all([closing, right.session.synced()]);
assert.match(await write(list, undefined, ""), /^left\n/);
await Promise.all([right.session.close(), next.session.close()]);
console.log("opened twice");

const noNetwork = { fetchToken: () => Promise.reject(new Error("no network")) };
const other = await open(list, "desktop", { tenant: "globex", tokenProvider: noNetwork });
assert.equal(other.text.text, "");
other.session.disconnect();
await other.session.close();
console.log("tenants");

const report = unique("report");
for (const line of ["one ", "two ", "three "]) {
    await write(report, "damaged", line);
}
await write(report, "damaged", "offline", true);
const file = join(folder, "damaged", (await readdir(join(folder, "damaged"))).find((name) => name.endsWith(".journal")));
const bytes = await readFile(file);
bytes[0] ^= 0xff;
bytes[bytes.indexOf("two ")] ^= 0xff;
await writeFile(file, bytes);
const damaged = await open(report, "damaged");
const failure = await new Promise((heard) => damaged.session.on("failed", heard));
assert.ok(failure.retryable && failure.message.includes(file), failure.message);
await damaged.session.synced();
assert.equal(await write(report, undefined, ""), "one two three offline");
console.log("damaged");

damaged.session.disconnect();
damaged.text.insert(0, "unsent ");
assert.equal(damaged.session.dirty, true);
await assert.rejects(clearStore(join(folder, "damaged")), { status: 409, message: /report/ });
damaged.session.connect();
await damaged.session.synced();
assert.equal(damaged.session.dirty, false);
await clearStore(join(folder, "damaged"));
assert.equal(damaged.session.state, "closed");
await assert.rejects(damaged.session.stored(), /cleared/);
assert.deepEqual(await readdir(join(folder, "damaged")), []);
await write(list, "laptop", "unsent", true);
await assert.rejects(clearStore(join(folder, "laptop")), { status: 409 });
await clearStore(join(folder, "laptop"), { force: true });
assert.deepEqual(await readdir(join(folder, "laptop")), []);
await clearStore(join(folder, "missing"));
await assert.rejects(clearStore(7), { code: "argument" });
await assert.rejects((await open(list)).session.stored(), { code: "state" });
console.log("cleared");

await cp("e2e/released/data/d129ae21/texts/node", join(folder, "released"), { recursive: true });
await assert.rejects(clearStore(join(folder, "released")), { status: 409 });
assert.notEqual(await write("log: node", "released", ""), "");
await clearStore(join(folder, "released"));
assert.deepEqual(await readdir(join(folder, "released")), []);
console.log("released");
process.exit(0);
