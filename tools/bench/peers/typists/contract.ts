// Measures the processor time of keys in long contracts, and prints a table in Markdown.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { buildSync } from "esbuild";
import { launch } from "./chromium.ts";
import { thalwegService } from "./columns.ts";
import { generator, word } from "./prose.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { KEY } from "./tokens.ts";

const CLAUSES_PER_PAGE = 10;
const CLAUSE_LENGTH = 290;
const KEY_MILLIS = 150;
/* The margin places its cards up to a second after an edit. */
const REST_MILLIS = 1100;
const MODULE = repository("web/target/module");
const COLUMNS = [
    { title: "Tiptap alone", shared: false, elements: false },
    { title: "shared", shared: true, elements: false },
    { title: "shared, with the elements", shared: true, elements: true },
];

/** A key, how often a round presses it, and by how much each press grows the editor's document. */
interface Work {
    readonly title: string;
    readonly key: string;
    readonly times: number;
    readonly growth: number;
}

const LETTER: Work = { title: "a letter", key: "a", times: 10, growth: 1 };
const ENTER: Work = { title: "Enter", key: "Enter", times: 1, growth: 2 };
const NOTE: Work = { title: "a new note", key: "Control+Alt+f", times: 1, growth: 3 };

const [{ text: script }] = buildSync({
    entryPoints: [join(import.meta.dirname, "pages/contract.ts")],
    format: "esm",
    bundle: true,
    write: false,
    alias: { thalweg: MODULE, "thalweg/app": join(MODULE, "thalweg-app.js") },
    nodePaths: [join(import.meta.dirname, "node_modules")],
    tsconfigRaw: {},
    logLevel: "error",
}).outputFiles!;

const ELEMENTS = `<style>${readFileSync(join(MODULE, "elements/elements.css"), "utf8")}</style>
  <thalweg-people></thalweg-people><thalweg-status></thalweg-status>`;
const html = (elements: boolean) => `<!doctype html><meta charset="utf-8"><script type="module" src="page.js"></script>
  <style>body { font: 15px/1.5 sans-serif } main { display: grid; grid-template-columns: 1fr 21rem; gap: 1.5rem }</style>
  ${elements ? ELEMENTS : ""}<main><article></article>${elements ? '<thalweg-threads layout="margin"></thalweg-threads>' : ""}</main>`;

const origin = createServer(({ url }, response) => {
    const isScript = url === "/page.js";
    response
        .writeHead(200, { "Content-Type": isScript ? "text/javascript" : "text/html" })
        .end(isScript ? script : html(url === "/elements"));
});
await once(origin.listen(0, "127.0.0.1"), "listening");
const service = await startService(thalwegService);
const browser = await launch();

/** Returns clauses of two levels as JSON. */
function clauses(count: number): string {
    const random = generator(1648);
    const formats = [{ text: "%1." }, { text: "%1.%2" }];
    return JSON.stringify({
        type: "doc",
        content: Array.from({ length: count }, (_, index) => ({
            type: "paragraph",
            attrs: {
                thalwegId: `c${index}`,
                thalwegNumber: { list: "main", level: index % CLAUSES_PER_PAGE === 0 ? 0 : 1, formats },
            },
            content: [
                {
                    type: "text",
                    text: Array.from({ length: 100 }, () => word(random))
                        .join(" ")
                        .slice(0, CLAUSE_LENGTH),
                },
            ],
        })),
    });
}

/** Opens a contract in a new tab. */
async function open({ shared, elements }: (typeof COLUMNS)[number], content: string, threads: number) {
    const page = (await browser.newPage()).on("pageerror", (error) => {
        console.error(error);
        process.exit(1);
    });
    await page.goto(`http://127.0.0.1:${(origin.address() as AddressInfo).port}/${elements ? "elements" : ""}`);
    await page.evaluate((options) => contract.open(options), {
        url: `http://127.0.0.1:${service.port}`,
        key: KEY,
        content,
        threads,
        shared,
    });
    await page.waitForFunction(
        (cards) => document.querySelectorAll(".thalweg-margin > .thalweg-thread").length === cards,
        elements ? threads : 0,
    );
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable");
    const millis = async () =>
        1000 * (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ThreadTime")!.value;
    const rest = async () => {
        const size = await page.evaluate(() => contract.settled());
        await sleep(threads > 0 ? REST_MILLIS : KEY_MILLIS);
        return size;
    };
    return {
        page,
        /** Returns the milliseconds of one press. */
        async measure({ title, key, times, growth }: Work, block: number): Promise<number> {
            await page.evaluate((index) => contract.moveCaret(index), block);
            const size = await rest();
            const start = await millis();
            for (let i = 0; i < times; i++) {
                await page.keyboard.press(key);
                await sleep(KEY_MILLIS);
            }
            assert.equal(await rest(), size + times * growth, `${title} has had another effect`);
            return ((await millis()) - start) / times;
        },
    };
}

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];
const number = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 1 : 0 });

async function printRows(where: string, blocks: number, threads: number, works: Work[]): Promise<void> {
    const tabs = [];
    for (const column of COLUMNS) tabs.push(await open(column, clauses(blocks), threads));
    for (const work of works) {
        const results = tabs.map((): number[] => []);
        for (let round = 0; round <= settings.rounds; round++) {
            for (const [index, tab] of tabs.entries())
                results[index].push(await tab.measure(work, CLAUSES_PER_PAGE + 1 + round));
        }
        results.forEach((values) => values.shift());
        const cells = results.map(
            (values) => `${number(median(values))} (${number(Math.min(...values))}–${number(Math.max(...values))})`,
        );
        console.log(
            `| ${work.title} ${where} | ${cells.join(" | ")} | ${(median(results[2]) / median(results[1])).toFixed(2)} |`,
        );
    }
    await Promise.all(tabs.map(({ page }) => page.close()));
}

console.log(
    `| CPU, ms | ${COLUMNS.map(({ title }) => title).join(" | ")} | times without the elements |\n| --- |${" --: |".repeat(4)}`,
);
const { pages, threads } = settings;
if (pages > 0) await printRows(`in ${number(pages)} pages`, pages * CLAUSES_PER_PAGE, 0, [LETTER, ENTER, NOTE]);
if (threads > 0) await printRows(`beside ${number(threads)} comments`, threads, threads, [LETTER]);
await browser.close();
process.exit(0);
