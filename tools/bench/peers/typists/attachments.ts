// Uploads, opens, duplicates and exports a report with photos while another user types, and prints tables in Markdown.
import { execFile } from "node:child_process";
import { createHash, randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { buildSync } from "esbuild";
import type * as Thalweg from "thalweg/full";
import { startBucket } from "./bucket.ts";
import { launch } from "./chromium.ts";
import { startLink } from "./link.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { KEY, TENANT, token } from "./tokens.ts";

/** The function of pages/photos.ts. */
declare const openReport: (url: string, key: string, id: string, html?: string) => Promise<void>;

if (settings.bucket && !settings.database) throw new Error("--bucket needs --database");

const BYTES = 3_000_000;
const NETWORKS = [
    { megabits: 6, roundTrip: 40 },
    { megabits: 50, roundTrip: 20 },
];
const MODULE = repository("web/target/module");
const JVM = ["-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-jar", repository("service/target/thalweg-service.jar")];
const { duplicate, InsecureTokenProvider, SharedString, ThalwegClient }: typeof Thalweg = await import(
    join(MODULE, "thalweg-full.js")
);
const SCHEMA = { initialObjects: { text: SharedString } };

const browser = await launch();
const jpeg = Buffer.from(
    await (
        await browser.newPage()
    ).evaluate(() => {
        const canvas = Object.assign(document.createElement("canvas"), { width: 2048, height: 1536 });
        const pixels = new ImageData(canvas.width, canvas.height);
        pixels.data.forEach((_, index) => (pixels.data[index] = index % 4 === 3 ? 255 : Math.random() * 256));
        canvas.getContext("2d")!.putImageData(pixels, 0, 0);
        return canvas.toDataURL("image/jpeg", 0.9).split(",")[1];
    }),
    "base64",
);
/** Returns a new photo. Browsers ignore the bytes after the end of a JPEG. */
const photo = () => Buffer.concat([jpeg, randomBytes(BYTES - jpeg.length)]);
const storageId = (bytes: Uint8Array) =>
    createHash("sha1").update(`blob ${bytes.length}\0`).update(bytes).digest("hex");

const [{ text: script }] = buildSync({
    entryPoints: [join(import.meta.dirname, "pages/photos.ts")],
    format: "esm",
    bundle: true,
    write: false,
    alias: { thalweg: MODULE, "thalweg/full": join(MODULE, "thalweg-full.js") },
    nodePaths: [join(import.meta.dirname, "node_modules")],
    tsconfigRaw: {},
    logLevel: "error",
}).outputFiles!;
const files: Record<string, [string, string | Buffer]> = {
    "/": [
        "text/html",
        `<!doctype html><style>img { display: block; max-width: 800px }</style><main></main><script type="module" src="page.js"></script>`,
    ],
    "/page.js": ["text/javascript", script],
    "/photo.jpg": ["image/jpeg", photo()],
};
const site = createServer(({ url }, response) => {
    const [type, body] = files[url!] ?? ["text/plain", ""];
    response.writeHead(200, { "Content-Type": type }).end(body);
});
await once(site.listen(0, "127.0.0.1"), "listening");
const sitePort = (site.address() as AddressInfo).port;
const at = (port: number) => `http://127.0.0.1:${port}`;
const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];

async function newPage() {
    const page = await browser.newPage();
    await page.goto(at(sitePort));
    return page;
}

/** Returns the seconds until a page has decoded the first photo of a report, or without one a plain `img`. */
async function firstPhoto(port: number, report?: string): Promise<number> {
    const page = await newPage();
    const millis = await page.evaluate(
        async ({ url, key, id }) => {
            const start = performance.now();
            const main = document.querySelector("main")!;
            const loaded = new Promise<HTMLImageElement>((resolve) =>
                main.addEventListener(
                    "load",
                    () => {
                        const first = main.querySelector("img")!;
                        if (first.naturalWidth === 2048) resolve(first);
                    },
                    true,
                ),
            );
            if (id) await openReport(url, key, id);
            else main.innerHTML = `<img src="${url}/photo.jpg">`;
            await (await loaded).decode();
            return performance.now() - start;
        },
        { url: at(port), key: KEY, id: report },
    );
    await page.close();
    return millis / 1000;
}

const links = ["| first photo | plain `img`, s | report, s | ratio |", "| --- | --: | --: | --: |"];
const growth = [
    "| growth by the report and its duplicate | database, MB | share of their photos | write-ahead log, MB |",
    "| --- | --: | --: | --: |",
];

/** Returns the bytes of the database, and those that its server has written to the write-ahead log. */
async function databaseBytes(): Promise<number[]> {
    const query = "SELECT pg_database_size(current_database()), pg_current_wal_lsn() - '0/0'";
    const { stdout } = await promisify(execFile)("psql", ["-XAtc", query, settings.database!.replace(/^jdbc:/, "")]);
    return stdout.split("|").map(Number);
}

async function measure(title: string, database?: string, bucket: string[] = []): Promise<string> {
    let folder = "";
    const service = await startService((port, own) => {
        folder = own;
        return [
            settings.java,
            ...JVM,
            "--host",
            "127.0.0.1",
            "--port",
            port,
            "--metrics",
            "off",
            ...(database ? ["--database", database, ...bucket] : ["--data", own]),
        ];
    });
    const url = at(service.port);
    const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider(KEY, "Ada") });
    const id = randomUUID();
    const report = await client.open(id, SCHEMA);
    const notes = await client.open(randomUUID(), SCHEMA);
    await Promise.all([report.connected(), notes.connected()]);
    const rows = [
        `| ${title} | s | CPU of the service per photo, ms | keystroke: median, ms | longest, ms |`,
        "| --- | --: | --: | --: | --: |",
    ];

    async function step(name: string, work: () => Promise<unknown>): Promise<void> {
        console.error(`${title}: ${name} …`);
        const start = performance.now();
        const before = service.cpu();
        const keystrokes = [] as number[];
        const end = new AbortController();
        const typing = (async () => {
            for (; !end.signal.aborted; await sleep(100)) {
                const pressed = performance.now();
                notes.initialObjects.text.insertText(0, "k");
                await notes.synced();
                keystrokes.push(performance.now() - pressed);
            }
        })();
        await work();
        const seconds = (performance.now() - start) / 1000;
        const { all, compilers = 0 } = service.cpuSince(before);
        end.abort();
        await typing;
        rows.push(
            `| ${name} | ${seconds.toFixed(1)} | ${((all - compilers) / 1000 / settings.photos).toFixed(1)} ` +
                `| ${Math.round(median(keystrokes))} | ${Math.round(Math.max(...keystrokes))} |`,
        );
    }

    const handles = new Map<string, Thalweg.Handle>();
    const empty = database && settings.bucket ? await databaseBytes() : undefined;
    await step("only typing", () => sleep(3000));
    await step("upload", async () => {
        while (handles.size < settings.photos) {
            const bytes = photo();
            handles.set(storageId(bytes), await report.uploadBlob(bytes));
        }
    });
    const author = await newPage();
    await author.evaluate((values) => openReport(...values), [
        url,
        KEY,
        id,
        [...handles.values()].map((each) => `<img src="${each.url}">`).join(""),
    ] as const);
    await author.close();

    await step("open until all photos are loaded", async () => {
        const page = await newPage();
        await page.evaluate((values) => openReport(...values), [url, KEY, id] as const);
        await page.waitForFunction(
            (count) => document.querySelectorAll("[data-attachment=loaded]").length === count,
            settings.photos,
            { timeout: 300_000 },
        );
        await page.close();
    });
    for (const [name, accept] of [
        ["bytes", "application/octet-stream"],
        ["JSON with gzip", "application/json"],
    ]) {
        await step(`download as ${name}`, async () => {
            for (const each of handles.keys()) {
                const response = await fetch(`${url}/repos/${TENANT}/git/blobs/${each}`, {
                    headers: { accept, authorization: `Bearer ${token(id, "Ada")}` },
                });
                if ((await response.arrayBuffer()).byteLength < BYTES)
                    throw new Error(`a download has the status ${response.status}`);
            }
        });
    }
    let copyId = "";
    await step("duplicate", async () => (copyId = (await duplicate(client, id, SCHEMA)).id));
    const copy = await client.open(copyId, SCHEMA);
    for (const [expected, handle] of handles) {
        if (storageId(await copy.readBlob(handle)) !== expected) throw new Error("a photo of the duplicate differs");
    }
    if (empty) {
        const [size, log] = (await databaseBytes()).map((bytes, index) => bytes - empty[index]);
        growth.push(
            `| ${title} | ${(size / 1e6).toFixed(1)} | ${((100 * size) / (2 * settings.photos * BYTES)).toFixed(2)} % | ${(log / 1e6).toFixed(1)} |`,
        );
    }
    const file = join(folder, "report.json");
    await step("export", () =>
        promisify(execFile)(settings.java, [...JVM, "export", ...bucket, database ?? folder, `${TENANT}/${id}`, file]),
    );
    if (statSync(file).size < (settings.photos * BYTES * 4) / 3) throw new Error("the export lacks photos");

    for (const { megabits, roundTrip } of NETWORKS) {
        const plain: number[] = [];
        const attached: number[] = [];
        for (let round = 0; round < settings.rounds; round++) {
            // New links, because one goes on sending what a closed page has requested.
            plain.push(await firstPhoto((await startLink(sitePort, megabits, roundTrip)).port));
            attached.push(await firstPhoto((await startLink(service.port, megabits, roundTrip)).port, id));
        }
        links.push(
            `| ${title}, ${megabits} Mbit/s, ${roundTrip} ms | ${median(plain).toFixed(2)} | ${median(attached).toFixed(2)} ` +
                `| ${(median(attached) / median(plain)).toFixed(2)} |`,
        );
    }
    await Promise.all([report, notes, copy].map((each) => each.close()));
    await service.stop();
    return rows.join("\n");
}

const tables = [
    await measure("SQLite"),
    ...(settings.database ? [await measure("PostgreSQL", settings.database)] : []),
];
if (settings.bucket) {
    // A schema of its own, because the bucket does not outlast this run.
    const url = `${settings.database}${settings.database!.includes("?") ? "&" : "?"}currentSchema=bucket_${Date.now()}`;
    tables.push(await measure("PostgreSQL with a bucket", url, await startBucket()), growth.join("\n"));
}
console.log([...tables, links.join("\n")].join("\n\n"));
await browser.close();
process.exit(0);
