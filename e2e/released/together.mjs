// A released client and two current ones edit one text at once. Prints which kind of messages each has used.
// usage: node together.mjs MODULES RELEASED_MODULES URL PROJECT, where PROJECT has the package ws
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [current, released, url, project] = process.argv.slice(2);
const { WebSocket } = createRequire(pathToFileURL(`${resolve(project)}/`))("ws");
const signal = AbortSignal.timeout(120_000);
const LETTERS = 30;

/** Returns a class of sockets that adds the type of each sent or received message to a set. */
function recording(types) {
    return class extends WebSocket {
        constructor(address) {
            super(address);
            this.on("message", (_data, binary) => types.add(binary ? "binary" : "text"));
        }

        send(data) {
            types.add(typeof data === "string" ? "text" : "binary");
            super.send(data);
        }
    };
}

/** Returns a class with only the members that released clients use. */
function textOnly(Socket) {
    return class {
        #socket;

        constructor(address) {
            this.#socket = new Socket(address);
        }

        get readyState() {
            return this.#socket.readyState;
        }

        get bufferedAmount() {
            return this.#socket.bufferedAmount;
        }

        addEventListener(type, listener) {
            this.#socket.addEventListener(type, listener);
        }

        send(text) {
            this.#socket.send(text);
        }

        close() {
            this.#socket.close();
        }
    };
}

async function open(name, modules, wrap = (Socket) => Socket) {
    const { InsecureTokenProvider, openText } = await import(pathToFileURL(resolve(modules, "thalweg-local.js")));
    const types = new Set();
    const tokenProvider = new InsecureTokenProvider("12345", name);
    const { text, session } = await openText("together", { url, tokenProvider, webSocket: wrap(recording(types)), signal });
    return { name, types, text, session };
}

const clients = await Promise.all([open("released", released), open("current", current), open("text-only socket", current, textOnly)]);
for (let i = 0; i < LETTERS; i++) {
    clients.forEach(({ name, text }) => text.insert(text.length >> 1, name[0]));
    await pause(1);
}
// Not synced(), which would pull the edits that the service must broadcast.
while (clients.some(({ text }) => text.length < LETTERS * clients.length)) {
    await pause(10, undefined, { signal });
}
for (const { name, types, text } of clients) {
    assert.equal(text.text, clients[0].text.text);
    assert.equal(text.text.split(name[0]).length - 1, LETTERS);
    console.log(`${name}: ${types.has("binary") ? "binary" : "text"}`);
}
await Promise.all(clients.map(({ session }) => session.close()));
process.exit(0);
