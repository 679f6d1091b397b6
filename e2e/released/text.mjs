// Opens a text that a release stored in a folder and prints its contents as JSON; if online, after it is synchronized.
// usage: node text.mjs MODULES FOLDER NAME URL online|offline PROJECT, where PROJECT has the package ws
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, store, name, url, mode, project] = process.argv.slice(2);
const { InsecureTokenProvider, openText } = await import(pathToFileURL(resolve(modules, "thalweg-local.js")));
const { WebSocket: webSocket } = createRequire(pathToFileURL(`${resolve(project)}/`))("ws");
const tokenProvider = new InsecureTokenProvider("12345", "reader");
const signal = AbortSignal.timeout(60_000);

const { text, session } = await openText(name, { url, tokenProvider, webSocket, store, signal });
if (mode === "online") {
    await session.synced({ signal });
}
console.log(JSON.stringify(text.contents()));
session.disconnect();
await session.close();
process.exit(0);
