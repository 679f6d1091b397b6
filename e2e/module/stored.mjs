// Opens texts that are stored in a folder, with and without the service. Prints the name of each part that works.
// usage: node stored.mjs MODULE URL FOLDER
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { appendFile, readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const [module, url, store, role] = process.argv.slice(2);
const { InsecureTokenProvider, openText } = await import(pathToFileURL(resolve(module)));
const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada") };
const name = `minutes-${store.replace(/\W/g, "")}`; // Each folder has a text of its own.
const nowhere = { ...options, url: "http://127.0.0.1:9" };

if (role === "killed") {
    const { text, session } = await openText(name, { ...options, store });
    text.insert(text.length, "killed\n");
    await session.synced();
    console.log("synced");
    process.kill(process.pid, "SIGKILL");
}
if (role === "second") {
    await assert.rejects(openText(name, { ...options, store }), /another process uses it/);
    console.log("refused");
    process.exit(0);
}

async function run(as) {
    const child = spawn(process.execPath, [fileURLToPath(import.meta.url), module, url, store, as],
        { stdio: ["ignore", "pipe", "inherit"] });
    let printed = "";
    child.stdout.on("data", (data) => { printed += data; });
    await once(child, "close");
    return printed.trim();
}

// Without the service, a text is opened only if it can be stored.
const offline = await openText(name, { ...nowhere, store });
offline.text.insert(0, "offline\n");
offline.session.disconnect(); // Otherwise closing waits for the service.
await offline.session.close();
await assert.rejects(openText(name, { ...nowhere, signal: AbortSignal.timeout(200) }), { name: "TimeoutError" });
const wrong = new InsecureTokenProvider("wrong", "Eve");
await assert.rejects(openText(`${name}-new`, { ...options, store, tokenProvider: wrong }), { status: 401 });
const online = await openText(name, { ...options, store });
assert.equal(online.text.text, "offline\n");
await online.session.synced();
console.log("offline");

assert.equal(await run("second"), "refused");
const other = await openText("agenda", { ...options, store });
await other.session.close();
await online.session.close();
// Synchronously, because the folder must be free for another process at once.
assert.deepEqual(readdirSync(store).filter((name) => name.startsWith("lock.")), []);
console.log("one process");

assert.equal(await run("killed"), "synced");
const file = join(store, (await readdir(store)).find((name) => name.startsWith("minutes-")));
const whole = await readFile(file);
await appendFile(file, whole.subarray(20, 60)); // Part of a write.
const reopened = await openText(name, { ...nowhere, store });
assert.equal(reopened.text.text, "offline\nkilled\n");
reopened.text.insert(reopened.text.length, "after\n");
reopened.session.disconnect();
await reopened.session.close();
const again = await openText(name, { ...options, store });
assert.equal(again.text.text, "offline\nkilled\nafter\n");
await again.session.synced();
await again.session.close();
const elsewhere = await openText(name, options);
assert.equal(elsewhere.text.text, "offline\nkilled\nafter\n");
const pending = elsewhere.session;
pending.disconnect();
const rejected = assert.rejects(pending.synced(), /session of document minutes-.* was closed/);
await pending.close();
await rejected;
assert.deepEqual((await readdir(store)).filter((name) => name.startsWith("lock.")), []);
console.log("crash");

await writeFile(file, "thalweg journal 2\n");
await assert.rejects(openText(name, { ...options, store }), /minutes-.*\.journal cannot be read: .*not a journal of this version/);
console.log("other files");
process.exit(0);
