// A client with `summaries: true` writes a summary although the service writes its own. Prints who has proposed it.
// It observes the sockets through the option `webSocket`, and so also shows that a class other than the global one works.
// usage: node summaries.mjs MODULE URL PROJECT, where PROJECT has the package ws
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, project] = process.argv.slice(2);
const { InsecureTokenProvider, SharedCounter, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const { WebSocket } = createRequire(pathToFileURL(`${resolve(project)}/`))("ws");
const id = `steps-${Date.now()}`;

function open(name, options) {
    class Observed extends WebSocket {
        send(message, ...rest) {
            if (String(message).includes('"type":"summarize"')) {
                console.log(name);
            }
            super.send(message, ...rest);
        }
    }
    const tokenProvider = new InsecureTokenProvider("12345", name);
    return new ThalwegClient({ url, tokenProvider, webSocket: Observed, ...options })
        .open(id, { initialObjects: { steps: SharedCounter } });
}

const elder = await open("by default", {});
await elder.connected();
const asking = await open("on request", { summaries: true });
const acknowledged = new Promise((done) => asking.on("summaryAcknowledged", done));
for (let i = 0; i < 100; i++) {
    elder.initialObjects.steps.increment(1);
    await elder.synced();
}
await acknowledged;
await Promise.all([elder.close(), asking.close()]);
