// Uses the application of the guide as its pages would. tools/scripts/test-spring-boot runs it.
// usage: node page.mjs APPLICATION_URL DISH [STORED_DISH]

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { SharedMap, ThalwegClient } from "thalweg";
import { backendOptions } from "thalweg/backend";
import { openText } from "thalweg/local";

const [application, dish, stored] = process.argv.slice(2);
const base = `${application}/thalweg`;
const schema = { initialObjects: { root: SharedMap } };
const login = { Authorization: `Basic ${btoa("ada:secret")}` };

await assert.rejects(backendOptions(base), { status: 401 });
const options = await backendOptions(base, { fetch: (url, init) => fetch(url, { ...init, headers: { ...init.headers, ...login } }) });
const client = new ThalwegClient(options);
await assert.rejects(client.open("dinner", schema), { status: 403, retryable: false });

const lunch = await client.open("lunch", schema);
const { root } = lunch.initialObjects;
const { text, session } = await openText("lunch", options);
if (stored) {
    await until(() => root.get("dish") === stored && root.get("editedBy") === "ada" && text.text === stored);
}
root.delete("editedBy");
root.set("dish", dish);
text.insert(0, dish);
await session.synced();
await lunch.synced();
await until(() => root.get("editedBy") === "ada");
console.log("The backend has edited the document.");
process.exit(0);

async function until(condition) {
    for (const end = Date.now() + 120_000; !condition(); await sleep(20)) {
        assert.ok(Date.now() < end, `timed out: ${condition}`);
    }
}
