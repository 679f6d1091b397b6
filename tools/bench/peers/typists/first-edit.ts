// Measures the times from a navigation until a page shows its document, accepts an edit and has stored it, and prints a table in Markdown.
import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import type { TiptapEditorHTMLElement } from "@tiptap/core";
import { buildSync } from "esbuild";
import { type Content, CONTEXT_PATH, ROWS, starterBackend, thalwegBackend, yjsBackend } from "./backends.ts";
import { launch } from "./chromium.ts";
import { hocuspocusService, thalwegService } from "./columns.ts";
import { startLink } from "./link.ts";
import { type Times, user } from "./pages/user.ts";
import { initialContent } from "./prose.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";
import { starterViewer, yjsViewer } from "./viewers.ts";
import { LIST_PATH, warmViews } from "./views.ts";

const NETWORKS = [
    { megabits: 1.6, roundTrip: 150, slowdown: 4 },
    { megabits: 20, roundTrip: 40, slowdown: 1 },
];
const ALL_PAGES: { title: string; id: string; product: "yjs" | "thalweg" | "starter"; rendered?: boolean }[] = [
    { title: "Tiptap, Yjs", id: "tiptap", product: "yjs" },
    { title: "Tiptap, Thalweg", id: "tiptap", product: "thalweg" },
    { title: "Tiptap with tables and styles, Yjs", id: "editor", product: "yjs" },
    { title: "`thalweg-editor` in `thalweg-document`", id: "editor", product: "starter" },
    { title: "form, Yjs", id: "form", product: "yjs" },
    { title: "form, Thalweg", id: "form", product: "thalweg" },
    { title: "form in `thalweg-document`", id: "form", product: "starter" },
    { title: "rendered Tiptap, Yjs", id: "tiptap", product: "yjs", rendered: true },
    { title: "rendered Tiptap, Thalweg", id: "tiptap", product: "thalweg", rendered: true },
    { title: "rendered form, Yjs", id: "form", product: "yjs", rendered: true },
    { title: "rendered form, Thalweg", id: "form", product: "thalweg", rendered: true },
];
const PAGES = ALL_PAGES.filter(({ title }) => settings.only.test(title));
const CONTENT = initialContent(5000);
const HEADING = CONTENT.content![0].content![0].text!.trim();
const MODULE = repository("web/target/module");

/** The compressed scripts by path. */
const files = new Map<string, Buffer>(
    PAGES.flatMap(({ id, product }, index) =>
        product === "starter"
            ? []
            : [
                  [
                      `/${index}.js`,
                      brotliCompressSync(
                          buildSync({
                              entryPoints: [join(import.meta.dirname, `pages/${id}-${product}.ts`)],
                              format: "esm",
                              minify: true,
                              write: false,
                              bundle: true,
                              alias: { thalweg: MODULE, "thalweg/app": join(MODULE, "thalweg-app.js") },
                              nodePaths: [join(import.meta.dirname, "node_modules")],
                              tsconfigRaw: {},
                              logLevel: "error",
                          }).outputFiles![0].text,
                      ),
                  ] as const,
              ],
    ),
);

const thalweg = await startService(thalwegService);
const hocuspocus = await startService(hocuspocusService(true));
const starter = await starterBackend();
const backends = {
    thalweg: await thalwegBackend(thalweg.port),
    yjs: yjsBackend(hocuspocus.port),
    starter: starter.read,
};

async function render(index: number, entry: string | null): Promise<Buffer> {
    const { id, product, rendered } = PAGES[index];
    const { article = "", amount = "", html = "" }: Content = rendered ? await backends[product](id) : {};
    const controls = `<input name="article" value="${article}"><input name="amount" type="number" value="${amount}">`;
    const start = `(${user})(${JSON.stringify(entry)})`;
    const routes = [...(product === "yjs" ? [] : ["service"]), `token?document=${id}`];
    const webjar = `${CONTEXT_PATH}/webjars/thalweg`;
    // A page with the tag has no script of its own. After the stylesheet, this one would make the parser wait for that.
    const page =
        product === "starter"
            ? `<script>document.addEventListener("readystatechange", () => ${start}, { once: true })</script>
    <script src="${webjar}/document.js"></script><link rel="stylesheet" href="${webjar}/elements.css">
    <thalweg-document name="${id}-${ROWS[id]}">
    ${id === "form" ? `<form method="dialog" autocomplete="off">${controls}</form>` : '<main><thalweg-editor text="text"></thalweg-editor></main>'}
    </thalweg-document>`
            : `${routes.map((route) => `<link rel="preload" as="fetch" crossorigin href="/thalweg/${route}">`).join("")}
    ${id === "form" ? `<form autocomplete="off">${controls}</form>` : `<main>${html}</main>`}
    <script>${start}</script><script type="module" src="${index}.js"></script>`;
    return brotliCompressSync(`<!doctype html><link rel="icon" href="data:,">${page}`, {
        params: { [constants.BROTLI_PARAM_QUALITY]: 5 },
    });
}

const portOf = (url: string) =>
    (url.startsWith(CONTEXT_PATH) ? starter : url.startsWith("/yjs") ? hocuspocus : thalweg).port;

// One origin has the pages, the two routes that bundled pages need, both services, and the application with the starter.
const origin = createServer({ keepAliveTimeout: 60_000 }, async (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, "http://127.0.0.1");
    const json = (value: object) =>
        response
            .writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" })
            .end(JSON.stringify(value));
    if (pathname.endsWith(".html")) {
        response
            .writeHead(200, { "Content-Type": "text/html", "Content-Encoding": "br", "Cache-Control": "no-store" })
            .end(await render(Number.parseInt(pathname.slice(1)), searchParams.get("entry")));
    } else if (pathname === LIST_PATH) {
        response.writeHead(200, { "Content-Type": "text/html" }).end('<!doctype html><link rel="icon" href="data:,">');
    } else if (files.has(pathname)) {
        response
            .writeHead(200, {
                "Content-Type": "text/javascript",
                "Content-Encoding": "br",
                "Cache-Control": "max-age=31536000, immutable",
            })
            .end(files.get(pathname));
    } else if (pathname === "/thalweg/service") {
        json({ url: "/", tenant: TENANT });
    } else if (pathname === "/thalweg/token") {
        json({ token: token(searchParams.get("document")!, "Ada") });
    } else {
        const { url: path, method, headers } = request;
        request
            .pipe(
                forward({ host: "127.0.0.1", port: portOf(path!), path, method, headers }, (answer) =>
                    answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
                ),
            )
            .on("error", () => response.destroy());
    }
}).on("upgrade", ({ url, headers }, socket) => {
    const service = connect({ host: "127.0.0.1", port: portOf(url!), noDelay: true });
    service.write(
        `GET ${url} HTTP/1.1\r\n${Object.entries(headers)
            .map(([name, value]) => `${name}: ${value}\r\n`)
            .join("")}\r\n`,
    );
    socket
        .on("error", () => service.destroy())
        .pipe(service.on("error", () => socket.destroy()))
        .pipe(socket);
});
await once(origin.listen(0, "127.0.0.1"), "listening");
const { port } = origin.address() as AddressInfo;

const browser = await launch();

/** Returns a page with an empty cache. */
async function newPage() {
    const page = await browser.newPage();
    await page.context().addCookies([{ ...starter.cookie, domain: "127.0.0.1", path: CONTEXT_PATH }]);
    return page.on("pageerror", (error) => {
        console.error(error);
        process.exit(1);
    });
}

// This fills the documents, and shows that the edits of the pages reach other users.
for (const [index, { id, product, rendered }] of PAGES.entries()) {
    if (rendered) {
        // A backend that serves users has loaded its classes.
        for (let i = 0; i < 20; i++) await backends[product](id);
        continue;
    }
    const author = await newPage();
    const reader = await newPage();
    for (const page of [author, reader]) {
        await page.goto(`http://127.0.0.1:${port}/${index}.html`);
        await page.evaluate(() => visit);
    }
    if (id === "form") {
        await author.fill("[name=article]", HEADING);
        await author.keyboard.press("Tab");
    } else {
        await author.$eval(
            ".tiptap",
            ({ editor }: TiptapEditorHTMLElement, json) => editor!.commands.setContent(JSON.parse(json)),
            JSON.stringify(CONTENT),
        );
    }
    await reader.waitForFunction((heading) => shown().includes(heading), HEADING);
    await Promise.all([author.close(), reader.close()]);
    if (product === "starter") {
        // It has had no training like the service, and an application that serves users has loaded its classes.
        const page = await newPage();
        for (let i = 0; i < 10; i++) {
            await page.goto(`http://127.0.0.1:${port}/${index}.html`);
            await page.evaluate(() => visit);
        }
        await page.close();
    }
}

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];
const kilobytes = (values: number[]) => Math.round(median(values) / 1000);
const seconds = (millis: number) => (millis / 1000).toFixed(2);

const MOMENTS = ["visible", "typing", "stored"] as const;
const tables: string[] = [];
let entry = 1000;
for (const { megabits, roundTrip, slowdown } of settings.rounds > 0 ? NETWORKS : []) {
    const link = await startLink(port, megabits, roundTrip);
    const results = PAGES.map(() => ({
        first: [] as Times[],
        again: [] as Times[],
        bytes: [] as number[],
        early: [] as number[],
        requests: [] as number[],
    }));
    for (let round = 1; round <= settings.rounds; round++) {
        console.error(`${megabits} Mbit/s, round ${round} …`);
        for (const [index, { first, again, bytes, early, requests }] of results.entries()) {
            const page = await newPage();
            const session = await page.context().newCDPSession(page);
            for (const times of [first, again]) {
                await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
                Object.assign(link, { bytes: 0, arrivals: [] });
                const { title, id, product } = PAGES[index];
                await page.goto(`http://127.0.0.1:${link.port}/${index}.html?entry=${++entry}`);
                const visited = await page.evaluate(() => visit);
                if (times === first) {
                    bytes.push(link.bytes);
                    early.push(
                        link.arrivals.reduce(
                            (total, part) => total + (part.time <= visited.boundAt ? part.bytes : 0),
                            0,
                        ),
                    );
                    // The page itself and its WebSocket are no such entries.
                    requests.push(
                        2 +
                            (await page.evaluate(
                                (end) =>
                                    (performance.getEntriesByType("resource") as PerformanceResourceTiming[]).filter(
                                        ({ responseEnd }) => performance.timeOrigin + responseEnd <= end,
                                    ).length,
                                visited.boundAt,
                            )),
                    );
                }
                if (!visited.text.includes(HEADING)) throw new Error(`this page lacks its content: ${title}`);
                if (JSON.stringify(await backends[product](id)).split(`${entry}`).length !== 2) {
                    throw new Error(`the backend does not have the edit exactly once: ${title}`);
                }
                times.push(visited);
            }
            await page.close();
        }
    }
    const cells = (visits: Times[]) =>
        MOMENTS.map((moment) => seconds(median(visits.map((times) => times[moment])))).join(" | ");
    const rows = results.map(
        ({ first, again, bytes, early, requests }, index) =>
            `| ${PAGES[index].title} | ${median(requests)} | ${kilobytes(early)} | ${kilobytes(bytes)} | ${cells(first)} | ${cells(again)} |`,
    );
    tables.push(
        [
            `| ${megabits} Mbit/s, ${roundTrip} ms, ${100 / slowdown} % of the CPU | until bound: requests | kB | until stored: kB ` +
                "| first visit: visible, s | accepts typing, s | stored, s | next visit: visible, s | accepts typing, s | stored, s |",
            `| --- |${" --: |".repeat(9)}`,
            ...rows,
        ].join("\n"),
    );
}
// The pages with the tag, and those of Yjs that are like them.
const viewed = PAGES.map((page, index) => ({ ...page, path: `/${index}.html` })).filter(
    ({ id, product, rendered }) => id in ROWS && product !== "thalweg" && !rendered,
);
if (settings.viewRounds > 0 && viewed.length > 0) {
    tables.push(
        await warmViews(
            await Promise.all(
                viewed.map(async ({ title, id, product, path }) => ({
                    title,
                    id,
                    product,
                    path,
                    view:
                        product === "yjs"
                            ? yjsViewer(hocuspocus.port, id)
                            : await starterViewer(starter, `${id}-${ROWS[id]}`),
                    stored: async () => JSON.stringify(await backends[product](id)),
                })),
            ),
            port,
            newPage,
            () => ++entry,
        ),
    );
}
console.log(tables.join("\n\n"));
await browser.close();
process.exit(0);
