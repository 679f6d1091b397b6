// The table of first-edit.ts for warm views: the browser has all scripts and open connections, and the user only looks.
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "playwright-core";
import { type Link, startLink } from "./link.ts";
import { settings } from "./settings.ts";

export interface ViewedPage {
    readonly title: string;
    /** The two products have the same one for the pages that are compared. */
    readonly id: string;
    readonly product: string;
    readonly path: string;
    /** Opens and closes its document without a browser. */
    readonly view: () => Promise<void>;
    /** Returns what the backend has stored. */
    readonly stored: () => Promise<string>;
}

/** An empty page of the same origin, from which each view begins. */
export const LIST_PATH = "/list";

const MEGABITS = 20;
const SHORT = 50;
const LONG = 250;
const WARM_UPS = 3;
const CONCURRENT_VIEWS = 4;

interface View {
    readonly millis: number;
    readonly requests: number;
    readonly bytes: number;
    readonly modules: string[];
}

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];

async function quiet(link: Link): Promise<void> {
    for (let before = -1; before !== link.bytes; await sleep(2 * LONG)) before = link.bytes;
}

async function view(page: Page, link: Link, path: string): Promise<View> {
    Object.assign(link, { bytes: 0, arrivals: [] });
    await page.goto(`http://127.0.0.1:${link.port}${path}`);
    const { typing, boundAt } = await page.evaluate(() => visit);
    await quiet(link);
    const transferred = await page.evaluate(() =>
        (performance.getEntriesByType("resource") as PerformanceResourceTiming[])
            .filter(({ transferSize }) => transferSize > 0)
            .map(({ name, responseEnd }) => ({ name, end: performance.timeOrigin + responseEnd })),
    );
    const { bytes } = link;
    await page.goto(`http://127.0.0.1:${link.port}${LIST_PATH}`);
    // The page itself and its WebSocket are no such entries. The browser asks for each page whether document.js has changed.
    return {
        millis: typing,
        bytes,
        requests: 2 + transferred.filter(({ end }) => end <= boundAt).length,
        modules: transferred
            .map(({ name }) => name)
            .filter((name) => name.endsWith(".js") && !name.endsWith("/document.js")),
    };
}

/* Returns the rows for the pages as their documents are now. */
async function measure(
    pages: readonly ViewedPage[],
    port: number,
    newPage: () => Promise<Page>,
    earlier: string,
): Promise<string[]> {
    const results = pages.map(() => [] as View[][]);
    for (const roundTrip of [SHORT, LONG]) {
        console.error(`Views at ${roundTrip} ms, after ${earlier} …`);
        const link = await startLink(port, MEGABITS, roundTrip);
        const tabs = await Promise.all(pages.map(() => newPage()));
        results.forEach((byLink) => byLink.push([]));
        for (let round = -WARM_UPS; round < settings.viewRounds; round++) {
            for (const [index, { title, path }] of pages.entries()) {
                const viewed = await view(tabs[index], link, path);
                if (round < 0) continue;
                if (viewed.modules.length > 0)
                    throw new Error(`a warm view of ${title} has downloaded ${viewed.modules.join(", ")}`);
                results[index].at(-1)!.push(viewed);
            }
        }
        await Promise.all(tabs.map((tab) => tab.close()));
    }
    const times = results.map((byLink) => byLink.map((views) => median(views.map(({ millis }) => millis))));
    return pages.map(({ title, id }, index) => {
        const [short, long] = times[index];
        const [, views] = results[index];
        const yjs = times[pages.findIndex((other) => other.id === id && other.product === "yjs")];
        const cells = [
            title,
            earlier,
            median(views.map(({ requests }) => requests)),
            (median(views.map(({ bytes }) => bytes)) / 1000).toFixed(1),
            (short / 1000).toFixed(2),
            (long / 1000).toFixed(2),
            ((long - short) / (LONG - SHORT)).toFixed(1),
            yjs ? `${(short / yjs[0]).toFixed(2)}, ${(long / yjs[1]).toFixed(2)}` : "–",
        ];
        return `| ${cells.join(" | ")} |`;
    });
}

/**
 * Returns the table in Markdown.
 *
 * @param entry returns a number that no document contains
 */
export async function warmViews(
    pages: readonly ViewedPage[],
    port: number,
    newPage: () => Promise<Page>,
    entry: () => number,
): Promise<string> {
    const rows = await measure(pages, port, newPage, "few");
    for (const { title, view: look } of pages) {
        console.error(`${settings.views} views of ${title} …`);
        let left = settings.views;
        await Promise.all(
            Array.from({ length: CONCURRENT_VIEWS }, async () => {
                while (left-- > 0) await look();
            }),
        );
    }
    rows.push(...(await measure(pages, port, newPage, settings.views.toLocaleString("en"))));
    for (const { title, path, stored } of pages) {
        const page = await newPage();
        const typed = entry();
        await page.goto(`http://127.0.0.1:${port}${path}?entry=${typed}`);
        await page.evaluate(() => visit);
        if ((await stored()).split(`${typed}`).length !== 2)
            throw new Error(`after the views, the backend does not have the edit exactly once: ${title}`);
        await page.close();
    }
    return [
        `| warm view, ${MEGABITS} Mbit/s, 100 % of the CPU | earlier views | until bound: requests | in all: kB | accepts typing at ${SHORT} ms, s ` +
            `| at ${LONG} ms, s | round trips | times Yjs |`,
        `| --- |${" --: |".repeat(7)}`,
        ...rows,
    ].join("\n");
}
