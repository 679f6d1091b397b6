// Prints what a keystroke and an idle hour cost, as counted by test/worker.ts here or by test/server.ts of the Deno sample.
// usage: node costs.mjs URL, with a service that has just been started
import { setTimeout as wait } from "node:timers/promises";
import { InsecureTokenProvider, openText } from "../../../web/target/module/thalweg-local.js";

const [KEYSTROKES, PAUSE, IDLE] = [3000, 120, 360_000];
const [url] = process.argv.slice(2);
const open = (user) => openText("costs", { url, tokenProvider: new InsecureTokenProvider("12345", user) });
const counts = async () => (await fetch(`${url}/counts`)).json();

async function report(title, units, work) {
    const before = await counts();
    await work();
    const after = Object.entries(await counts()).filter(([name]) => name !== "mostChecks");
    console.log(`${title}: ${after.map(([name, count]) => `${((count - before[name]) / units).toFixed(2)} ${name}`).join(", ")}`);
}

const { text, session } = await open("Ada");
await wait(15_000);
await report("idle hour, one client", IDLE / 3_600_000, () => wait(IDLE));
await open("Bob");
await wait(15_000);
await report("idle hour, two clients", IDLE / 3_600_000, () => wait(IDLE));
await report("keystroke", KEYSTROKES, async () => {
    for (let i = 0; i < KEYSTROKES; i++) {
        text.insert(text.length, "x");
        await Promise.all([session.synced(), wait(PAUSE)]);
    }
});
process.exit(0);
