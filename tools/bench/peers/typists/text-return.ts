// Measures what a page with Tiptap needs to reload offline and then to return, and prints a table in Markdown.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { buildSync } from "esbuild";
import type { Page } from "playwright-core";
import { launch } from "./chromium.ts";
import { hocuspocusService, thalwegService } from "./columns.ts";
import type { Visit } from "./pages/writer.ts";
import { relay } from "./proxy.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { token } from "./tokens.ts";

const MODULE = repository("web/target/module");
/* Work that follows a step, such as storing, is counted for so long. */
const REST_MILLIS = 300;
/* y-indexeddb merges its records a second after the last edit, which makes its reload faster. */
const PAUSE_MILLIS = 1200;
const FIGURES = ["reload: CPU, ms", "longest task, ms", "return: CPU, ms", "longest task, ms"];

interface TraceEvent {
    readonly name: string;
    readonly pid: number;
    readonly tid: number;
    /** The processor time of the thread, in microseconds. */
    readonly tdur?: number;
}

const workloads = settings.keys.map((keys) => {
    if (!/^\d+\+\d+$/.test(keys)) throw new RangeError(`--keys must have pairs such as 100+3000, but has ${keys}`);
    return keys.split("+").map(Number);
});

/** Serves a page, and returns its address. */
async function publish(source: string): Promise<string> {
    const [{ text: script }] = buildSync({
        entryPoints: [join(import.meta.dirname, "pages", source)],
        format: "esm",
        bundle: true,
        write: false,
        alias: { thalweg: MODULE, "thalweg/app": join(MODULE, "thalweg-app.js") },
        nodePaths: [join(import.meta.dirname, "node_modules")],
        tsconfigRaw: {},
        logLevel: "error",
    }).outputFiles!;
    const html =
        '<!doctype html><meta charset="utf-8"><script type="module" src="page.js"></script><main spellcheck="false"></main>';
    const server = createServer(({ url }, response) => {
        const isScript = url === "/page.js";
        response
            .writeHead(200, { "Content-Type": isScript ? "text/javascript" : "text/html" })
            .end(isScript ? script : html);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

const [hocuspocus, thalweg, browser] = await Promise.all([
    startService(hocuspocusService(true)),
    startService(thalwegService),
    launch(),
]);
const PRODUCTS = [
    { title: "Yjs", port: hocuspocus.port, address: await publish("writer-yjs.ts") },
    { title: "Thalweg", port: thalweg.port, address: await publish("writer-thalweg.ts") },
];

async function open(address: string, visit: Visit): Promise<Page> {
    const page = (await browser.newPage()).on("pageerror", (error) => {
        console.error(error);
        process.exit(1);
    });
    await page.goto(address);
    await page.evaluate((each) => begin(each).then(() => writer.synced()), visit);
    return page;
}

/** Returns the milliseconds of processor time that a page's main thread needs for a step, and those of its longest task. */
async function measure(page: Page, step: () => Promise<unknown>): Promise<number[]> {
    await browser.startTracing(page, {
        categories: ["-*", "disabled-by-default-devtools.timeline", "blink.user_timing"],
    });
    await page.evaluate(() => void performance.mark("measured page"));
    await step();
    await page.evaluate(() => writer.stored().then(() => writer.drawn()));
    await sleep(REST_MILLIS);
    const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
    const main = traceEvents.find(({ name }) => name === "measured page")!;
    const tasks = traceEvents
        .filter(({ name, pid, tid }) => name === "RunTask" && pid === main.pid && tid === main.tid)
        .map(({ tdur = 0 }) => tdur / 1000);
    return [tasks.reduce((a, b) => a + b), tasks.reduce((a, b) => Math.max(a, b))];
}

const html = (page: Page) => page.evaluate(() => writer.html());
const letters = (text: string) => text.replace(/<[^>]*>/g, "").length;

/** Returns the {@link FIGURES} of one round. */
async function play({ port, address }: (typeof PRODUCTS)[number], own: number, missed: number): Promise<number[]> {
    const id = randomUUID();
    const network = await relay(port);
    const hers: Visit = { port: network.port, id, name: "Ada", token: token(id, "Ada"), store: true, step: "open" };
    const bob = await open(address, { port, id, name: "Bob", token: token(id, "Bob"), store: false, step: "create" });
    const ada = await open(address, hers);
    const initial = await html(ada);
    await ada.evaluate(() => writer.stored().then(() => writer.disconnect()));
    network.setOnline(false);
    await Promise.all([
        ada.evaluate((count) => writer.type(count, 0, false), own).then(() => sleep(PAUSE_MILLIS)),
        bob.evaluate((count) => writer.type(count, 1, true), missed),
    ]);
    const written = [await html(ada), await html(bob)];

    await ada.reload();
    const reloading = await measure(ada, () => ada.evaluate((visit) => begin({ ...visit, step: "reload" }), hers));
    assert.ok((await html(ada)) === written[0], "the reload has changed the text");

    await ada.locator(".tiptap").focus();
    network.setOnline(true);
    const returning = await measure(ada, () =>
        ada.evaluate(() => {
            writer.connect();
            return writer.synced();
        }),
    );
    const merged = await html(ada);
    assert.equal(letters(merged), letters(written.join("")) - letters(initial), "the merged text has another length");
    await bob.waitForFunction((expected) => writer.html() === expected, merged, { polling: 100, timeout: 120_000 });
    await Promise.all([ada.close(), bob.close()]);
    return [...reloading, ...returning];
}

const number = (value: number) => Math.round(value).toLocaleString("en-US");

function cell(values: number[]): string {
    const sorted = values.toSorted((a, b) => a - b).map(number);
    return sorted.length === 1 ? sorted[0] : `${sorted[sorted.length >> 1]} (${sorted[0]}–${sorted.at(-1)})`;
}

console.log(
    `| offline + missed keys | product | ${FIGURES.join(" | ")} |\n| --- | --- |${" --: |".repeat(FIGURES.length)}`,
);
for (const [own, missed] of workloads) {
    const rows = PRODUCTS.map((product) => ({ product, rounds: [] as number[][] }));
    for (let round = 0; round < settings.rounds; round++) {
        for (const { product, rounds } of rows) rounds.push(await play(product, own, missed));
    }
    for (const { product, rounds } of rows) {
        const cells = FIGURES.map((_, index) => cell(rounds.map((figures) => figures[index])));
        console.log(`| ${number(own)} + ${number(missed)} | ${product.title} | ${cells.join(" | ")} |`);
    }
}
await browser.close();
process.exit(0);
