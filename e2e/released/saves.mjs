// Reads with the ES modules what an application saved of a released one, and prints it as one JSON text.
// usage: node saves.mjs MODULES SAVES URL PROJECT, where PROJECT has the package ws
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, saves, url, project] = process.argv.slice(2);
const local = await import(pathToFileURL(resolve(modules, "thalweg-local.js")));
const thalweg = await import(pathToFileURL(resolve(modules, "thalweg.js")));
const { WebSocket } = createRequire(pathToFileURL(`${resolve(project)}/`))("ws");
const bytes = (name) => new Uint8Array(readFileSync(resolve(saves, name)));
const text = (name) => readFileSync(resolve(saves, name), "utf8");
const { id } = JSON.parse(text("expected.json"));

const saved = new local.TextDocument("ines", bytes("text.tg"));
const read = { id, text: saved.text, contents: saved.contents(), events: saved.events };
read.place = saved.position(JSON.parse(text("cursor.json")));
const runs = new local.TextDocument("reader");
runs.mergeRuns(JSON.parse(text("runs.json")));
read.runs = runs.contents();
saved.merge(bytes("message.tg"));
read.late = saved.text;

const tables = local.create_doc("reader");
read.changes = JSON.parse(local.doc_merge_remote(tables, text("tables.json")));
read.state = JSON.parse(local.doc_sync_state(tables));

const tokenProvider = new thalweg.InsecureTokenProvider("12345", "reader");
const container = await new thalweg.ThalwegClient({ url, tokenProvider, webSocket: WebSocket, mode: "read" })
    .getContainer(id, { initialObjects: { votes: thalweg.SharedCounterMap, map: thalweg.SharedMap } });
await container.connected();
const { votes, map } = container.initialObjects;
read.votes = Object.fromEntries(votes.keys().map((key) => [key, votes.get(key)]));
read.map = map.entries();

const online = new local.TextDocument("reader");
const session = local.connect(online, url, "module-minutes",
    { tokenProvider: new local.InsecureTokenProvider("12345", "reader"), webSocket: WebSocket });
await session.synced();
read.online = online.text;
console.log(JSON.stringify(read));
process.exit(0);
