// How long an edit takes to reach all other peers, with y-webrtc and with Thalweg. Prints a table.
// usage: ./isolate node main.ts [--java FILE] [--peers N] [--edits N]
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { buildSync } from "esbuild";
import type { Page } from "playwright-core";
import { awaitPort, eventually, HERE, launch, openPage, servePages, SERVICE, start, startService } from "./lab.ts";
import type { Peer } from "./page.ts";

declare const products: Record<string, Peer>;
declare function joinAll(service: string, signaling: string, name: string): Promise<void>;

const SIGNALING = 4444;
const PAUSE = 40;
const { values } = parseArgs({
    options: {
        java: { type: "string", default: "java" },
        peers: { type: "string", default: "10" },
        edits: { type: "string", default: "300" },
    },
});
const count = Number(values.peers);
const edits = Number(values.edits);
const warmUp = Math.ceil(edits / 3);

const bundle = buildSync({
    entryPoints: [join(HERE, "page.ts")],
    bundle: true,
    format: "esm",
    write: false,
    define: { global: "globalThis" },
});
servePages({
    "/page.js": bundle.outputFiles[0]!.text,
    "/": '<!doctype html><script type="module" src="/page.js"></script>',
});
start(process.execPath, [join(HERE, "node_modules/y-webrtc/bin/server.js")], { PORT: String(SIGNALING) });
const [browser] = await Promise.all([launch(), startService(values.java), awaitPort(SIGNALING)]);

const pages: Page[] = [];
for (let i = 0; i < count; i++) {
    const page = await openPage(browser);
    await page.evaluate(([service, signaling, name]) => joinAll(service, signaling, name), [
        `http://127.0.0.1:${SERVICE}`,
        `ws://127.0.0.1:${SIGNALING}`,
        `peer${i}`,
    ] as const);
    pages.push(page);
}
const names = await pages[0]!.evaluate(() => Object.keys(products));
await eventually(async () => {
    const links = await Promise.all(
        pages.map((page) => page.evaluate(() => Object.values(products).map((peer) => peer.links()))),
    );
    if (links.flat().some((number) => number !== count - 1)) {
        throw new Error(`the meshes are incomplete: ${JSON.stringify(links)}`);
    }
});

// The products take turns, so that both run under the same conditions.
for (let i = 0; i < warmUp + edits; i++) {
    for (const name of names) {
        await pages[0]!.evaluate((product) => products[product]!.type(), name);
        await sleep(PAUSE);
    }
}

const latencies: number[][] = [];
for (const name of names) {
    let times: number[][] = [];
    await eventually(async () => {
        times = await Promise.all(pages.map((page) => page.evaluate((product) => products[product]!.times, name)));
        if (times.some((list) => list.length !== warmUp + edits)) {
            throw new Error(`edits of ${name} are missing: ${times.map((list) => list.length).join(", ")}`);
        }
    });
    const [typed, ...received] = times;
    latencies.push(
        typed!
            .map((time, i) => Math.max(...received.map((list) => list[i]!)) - time)
            .slice(warmUp)
            .toSorted((one, other) => one - other),
    );
}

console.log(`| until an edit has reached ${count - 1} peers | ${names.join(" | ")} |`);
console.log(`| --- |${" ---: |".repeat(names.length)}`);
for (const percent of [50, 90, 99]) {
    const cells = latencies.map((sorted) => `${sorted[Math.ceil((sorted.length * percent) / 100) - 1]!.toFixed(1)} ms`);
    console.log(`| p${percent} | ${cells.join(" | ")} |`);
}
await browser.close();
process.exit(0);
