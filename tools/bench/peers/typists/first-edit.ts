// Measures the time from a navigation until a page shows its document and accepts edits, and prints a table in Markdown.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createServer, request as forward } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import type { TiptapEditorHTMLElement } from "@tiptap/core";
import { buildSync } from "esbuild";
import { chromium } from "playwright-core";
import { hocuspocusService, thalwegService } from "./columns.ts";
import { startLink } from "./link.ts";
import { initialContent } from "./prose.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";

/** The variables of each page. `editable` has the time, and the text that the page showed then. */
declare const editable: Promise<[number, string]>;
declare const shown: () => string;

const NETWORKS = [{ megabits: 1.6, roundTrip: 150, slowdown: 4 }, { megabits: 20, roundTrip: 40, slowdown: 1 }];
const PAGES = [
  { title: "Tiptap, Yjs", id: "tiptap", product: "yjs" },
  { title: "Tiptap, Thalweg", id: "tiptap", product: "thalweg" },
  { title: "form, Yjs", id: "form", product: "yjs" },
  { title: "form, Thalweg", id: "form", product: "thalweg" },
  { title: "form, Thalweg's WebJar", id: "form", product: "thalweg", webjar: true },
];
const CONTENT = initialContent(5000);
const HEADING = CONTENT.content![0].content![0].text!.trim();
const MODULE = repository("web/target/module");
const WEBJAR = repository("tools/bench/target/webjar");

/** The compressed files by path. */
const files = new Map<string, Buffer>();
execFileSync(repository("integrations/webjar/build"), [WEBJAR]);
for (const file of readdirSync(WEBJAR, { recursive: true, encoding: "utf8" })) {
  if (file.endsWith(".br")) files.set(`/${file.slice(0, -".br".length)}`, readFileSync(join(WEBJAR, file)));
}
files.set("/importmap.js", brotliCompressSync(readFileSync(join(WEBJAR, "importmap.js"))));
for (const [index, { id, product, webjar }] of PAGES.entries()) {
  const [{ text }] = buildSync({
    entryPoints: [join(import.meta.dirname, `pages/${id}-${product}.ts`)], format: "esm", minify: true, write: false,
    bundle: !webjar, alias: webjar ? {} : { thalweg: MODULE, "thalweg/app": join(MODULE, "thalweg-app.js") },
    nodePaths: [join(import.meta.dirname, "node_modules")], tsconfigRaw: {}, logLevel: "error",
  }).outputFiles!;
  const routes = [...product === "yjs" ? [] : ["service"], `token?document=${id}`];
  files.set(`/${index}.js`, brotliCompressSync(text));
  files.set(`/${index}.html`, brotliCompressSync(`<!doctype html><link rel="icon" href="data:,">
    ${routes.map((route) => `<link rel="preload" as="fetch" crossorigin href="/thalweg/${route}">`).join("")}
    <form><input name="article"><input name="amount" type="number"></form><main></main>
    <script>
      shown = () => document.forms[0].article.value + document.querySelector("main").textContent;
      editable = new Promise((resolve) => addEventListener("editable", () => resolve([performance.now(), shown()])));
    </script>
    ${webjar ? `<script src="importmap.js"></script><script type="module">${text}` : `<script type="module" src="${index}.js">`}</script>`));
}

// One origin has the pages, the two routes of the Spring Boot starter, and both services.
const [thalweg, hocuspocus] = [await startService(thalwegService), await startService(hocuspocusService(true))];
const origin = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
  const { pathname, searchParams } = new URL(request.url!, "http://127.0.0.1");
  const json = (value: object) =>
    response.writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" }).end(JSON.stringify(value));
  if (files.has(pathname)) {
    response.writeHead(200, {
      "Content-Type": pathname.endsWith(".js") ? "text/javascript" : "text/html",
      "Content-Encoding": "br",
      "Cache-Control": /html|importmap/.test(pathname) ? "no-cache" : "max-age=31536000, immutable",
    }).end(files.get(pathname));
  } else if (pathname === "/thalweg/service") {
    json({ url: "/", tenant: TENANT });
  } else if (pathname === "/thalweg/token") {
    json({ token: token(searchParams.get("document")!, "Ada") });
  } else {
    const { url: path, method, headers } = request;
    request.pipe(forward({ host: "127.0.0.1", port: thalweg.port, path, method, headers },
      (answer) => answer.pipe(response.writeHead(answer.statusCode!, answer.headers)))).on("error", () => response.destroy());
  }
}).on("upgrade", ({ url, headers }, socket) => {
  const service = connect({ host: "127.0.0.1", port: (url!.startsWith("/yjs") ? hocuspocus : thalweg).port, noDelay: true });
  service.write(`GET ${url} HTTP/1.1\r\n${Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join("")}\r\n`);
  socket.on("error", () => service.destroy()).pipe(service.on("error", () => socket.destroy())).pipe(socket);
});
await once(origin.listen(0, "127.0.0.1"), "listening");
const { port } = origin.address() as AddressInfo;

const browser = await chromium.launch({
  executablePath: ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"]
    .map((name) => `/usr/bin/${name}`).find((file) => existsSync(file)),
});

/** Returns a page with an empty cache. */
async function newPage() {
  return (await browser.newPage()).on("pageerror", (error) => {
    console.error(error);
    process.exit(1);
  });
}

// This fills the documents, and shows that the edits of the pages reach other users.
for (const [index, { id }] of PAGES.entries()) {
  const [author, reader] = [await newPage(), await newPage()];
  for (const page of [author, reader]) {
    await page.goto(`http://127.0.0.1:${port}/${index}.html`);
    await page.evaluate(() => editable);
  }
  if (id === "form") {
    await author.fill("[name=article]", HEADING);
    await author.keyboard.press("Tab");
  } else {
    await author.$eval(".tiptap", ({ editor }: TiptapEditorHTMLElement, json) => editor!.commands.setContent(JSON.parse(json)), JSON.stringify(CONTENT));
  }
  await reader.waitForFunction((heading) => shown().includes(heading), HEADING);
  await Promise.all([author.close(), reader.close()]);
}

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];
const seconds = (millis: number) => (millis / 1000).toFixed(2);

const tables: string[] = [];
for (const { megabits, roundTrip, slowdown } of NETWORKS) {
  const link = await startLink(port, megabits, roundTrip);
  const results = PAGES.map(() => ({ first: [] as number[], again: [] as number[], bytes: [] as number[] }));
  for (let round = 1; round <= settings.rounds; round++) {
    console.error(`${megabits} Mbit/s, round ${round} …`);
    for (const [index, { first, again, bytes }] of results.entries()) {
      const page = await newPage();
      const session = await page.context().newCDPSession(page);
      for (const times of [first, again]) {
        await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
        link.bytes = 0;
        await page.goto(`http://127.0.0.1:${link.port}/${index}.html`);
        const [time, text] = await page.evaluate(() => editable);
        if (!text.includes(HEADING)) throw new Error(`this page lacks its content: ${PAGES[index].title}`);
        times.push(time);
        if (times === first) bytes.push(link.bytes);
      }
      await page.close();
    }
  }
  const rows = results.map(({ first, again, bytes }, index) => {
    const yjs = results[PAGES.findIndex(({ id }) => id === PAGES[index].id)];
    return `| ${PAGES[index].title} | ${Math.round(median(bytes) / 1000)} | ${seconds(median(first))} `
      + `(${seconds(Math.min(...first))}–${seconds(Math.max(...first))}) | ${(median(first) / median(yjs.first)).toFixed(2)} | ${seconds(median(again))} |`;
  });
  tables.push([`| ${megabits} Mbit/s, ${roundTrip} ms, ${100 / slowdown} % of the CPU | received, kB | first visit, s | times Yjs | next visit, s |`,
    "| --- | --: | --: | --: | --: |", ...rows].join("\n"));
}
console.log(tables.join("\n\n"));
await browser.close();
process.exit(0);
