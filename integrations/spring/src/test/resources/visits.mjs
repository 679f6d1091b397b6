// The clerk of VisitBenchmark. It changes the remark of some rows, and prints how many HTTP requests that has taken.
// usage: visits.mjs PACKAGE URL plain|linked FIRST_KEY ROWS ROUNDS REMARK

import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const TABS = 4;
/* Until then, a client may still ask for a token. */
const LINGER_MILLIS = 2500;

const [folder, base, kind, firstKey, rows, rounds, remark] = process.argv.slice(2);
const load = (file) => import(pathToFileURL(`${folder}/${file}`));
const app = await load("thalweg-app.js");
const { request } = await load("document/requests.js");
const { preloadContents } = await load("document/contents.js");
const { declare } = await load("document/description.js");
const { recordView } = await load("document/record.js");

let cookie = "";
let requests = 0;
const send = fetch;
Object.assign(globalThis, { document: { baseURI: base, location: new URL(base), querySelectorAll: () => [] }, async fetch(url, init) {
    requests++;
    const headers = new Headers(init?.headers);
    headers.set("Cookie", cookie);
    const response = await send(new URL(url, base), { redirect: "manual", ...init, headers });
    cookie = response.headers.get("Set-Cookie")?.split(";")[0] ?? cookie;
    return response;
} });
(await load("internal/starter.js")).setStarterPath(`${base}/thalweg`);

async function submit(path, values) {
    const page = await (await fetch(path)).text();
    const fields = [...page.matchAll(/<input[^>]* name="([^"]+)"[^>]* value="([^"]*)"/g)].map(([, name, value]) => [name, value]);
    const response = await fetch(path, { method: "POST", body: new URLSearchParams({ ...Object.fromEntries(fields), ...values }) });
    const body = await response.text();
    if (response.status !== 302) {
        throw new Error(`${path} has responded with ${response.status}: ${body}`);
    }
}

/* The steps of definition.ts and opening.ts. Like a new page, each visit has a new client. */
async function editLinked(key, value) {
    const [, name] = /<thalweg-document name="([^"]+)"/.exec(await (await fetch(`/linked/${key}`)).text());
    const responses = request(name, undefined, "en", undefined);
    preloadContents(name, undefined, responses);
    const { options, token, link, schema: description } = await responses;
    const { schema, configurations } = declare(description, app);
    let first = token;
    const tokenProvider = { fetchToken: (wanted) => (wanted.refresh ? undefined : first) ?? options.tokenProvider.fetchToken(wanted) };
    const container = await new app.ThalwegClient({ ...options, tokenProvider }).openExisting(name, schema);
    first = undefined;
    recordView(container, link.tree, configurations[link.tree]).value().remark = value;
    await container.synced();
    await container.close();
}

const visit = kind === "plain" ? (key, value) => submit(`/plain/${key}`, { remark: value }) : editLinked;
await submit("/login", { username: "ada", password: "secret" });
// Otherwise each tab would create a CSRF token for the new session, and only the last one would be valid.
await (await fetch("/login")).text();
requests = 0;
for (let left = Number(rounds) - 1; left >= 0; left--) {
    let next = 0;
    await Promise.all(Array.from({ length: TABS }, async () => {
        while (next < Number(rows)) {
            await visit(Number(firstKey) + next++, remark + ".".repeat(left));
        }
    }));
}
await sleep(kind === "plain" ? 0 : LINGER_MILLIS);
console.log(requests);
process.exit();
