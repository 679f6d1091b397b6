// Measures the times from a navigation until a page shows its document, accepts an edit and has stored it, and prints a table in Markdown.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, request as forward } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import type { TiptapEditorHTMLElement } from "@tiptap/core";
import { buildSync } from "esbuild";
import { type Content, thalwegBackend, yjsBackend } from "./backends.ts";
import { launch } from "./chromium.ts";
import { hocuspocusService, thalwegService } from "./columns.ts";
import { startLink } from "./link.ts";
import { type Times, user } from "./pages/user.ts";
import { initialContent } from "./prose.ts";
import { startService } from "./service.ts";
import { repository, settings } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";

const NETWORKS = [{ megabits: 1.6, roundTrip: 150, slowdown: 4 }, { megabits: 20, roundTrip: 40, slowdown: 1 }];
const PAGES: { title: string; id: string; product: "yjs" | "thalweg"; webjar?: boolean; rendered?: boolean }[] = [
  { title: "Tiptap, Yjs", id: "tiptap", product: "yjs" },
  { title: "Tiptap, Thalweg", id: "tiptap", product: "thalweg" },
  { title: "Tiptap with tables and styles, Yjs", id: "editor", product: "yjs" },
  { title: "`thalweg-editor`, Thalweg's WebJar", id: "editor", product: "thalweg", webjar: true },
  { title: "form, Yjs", id: "form", product: "yjs" },
  { title: "form, Thalweg", id: "form", product: "thalweg" },
  { title: "form, Thalweg's WebJar", id: "form", product: "thalweg", webjar: true },
  { title: "rendered Tiptap, Yjs", id: "tiptap", product: "yjs", rendered: true },
  { title: "rendered Tiptap, Thalweg", id: "tiptap", product: "thalweg", rendered: true },
  { title: "rendered form, Yjs", id: "form", product: "yjs", rendered: true },
  { title: "rendered form, Thalweg", id: "form", product: "thalweg", rendered: true },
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
files.set("/elements.css", brotliCompressSync(readFileSync(join(WEBJAR, "elements.css"))));
const scripts = PAGES.map(({ id, product, webjar }, index) => {
  const [{ text }] = buildSync({
    entryPoints: [join(import.meta.dirname, `pages/${id}-${product}.ts`)], format: "esm", minify: true, write: false,
    bundle: !webjar, alias: webjar ? {} : { thalweg: MODULE, "thalweg/app": join(MODULE, "thalweg-app.js") },
    nodePaths: [join(import.meta.dirname, "node_modules")], tsconfigRaw: {}, logLevel: "error",
  }).outputFiles!;
  files.set(`/${index}.js`, brotliCompressSync(text));
  return webjar ? `<script src="importmap.js"></script><script type="module">${text}</script>` : `<script type="module" src="${index}.js"></script>`;
});

const [thalweg, hocuspocus] = [await startService(thalwegService), await startService(hocuspocusService(true))];
const backends = { thalweg: await thalwegBackend(thalweg.port), yjs: yjsBackend(hocuspocus.port) };

async function render(index: number, entry: string | null): Promise<Buffer> {
  const { id, product, rendered } = PAGES[index];
  const { article = "", amount = "", html = "" }: Content = rendered ? await backends[product](id) : {};
  const routes = [...product === "yjs" ? [] : ["service"], `token?document=${id}`];
  const form = `<form autocomplete="off"><input name="article" value="${article}"><input name="amount" type="number" value="${amount}"></form>`;
  const element = '<link rel="stylesheet" href="elements.css"><main><thalweg-editor text="text"></thalweg-editor></main>';
  return brotliCompressSync(`<!doctype html><link rel="icon" href="data:,">
    ${routes.map((route) => `<link rel="preload" as="fetch" crossorigin href="/thalweg/${route}">`).join("")}
    ${id === "form" ? form : id === "editor" && product === "thalweg" ? element : `<main>${html}</main>`}
    <script>(${user})(${JSON.stringify(entry)})</script>${scripts[index]}`, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
}

// One origin has the pages, the two routes of the Spring Boot starter, and both services.
const origin = createServer({ keepAliveTimeout: 60_000 }, async (request, response) => {
  const { pathname, searchParams } = new URL(request.url!, "http://127.0.0.1");
  const json = (value: object) =>
    response.writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" }).end(JSON.stringify(value));
  if (pathname.endsWith(".html")) {
    response.writeHead(200, { "Content-Type": "text/html", "Content-Encoding": "br", "Cache-Control": "no-store" })
      .end(await render(Number.parseInt(pathname.slice(1)), searchParams.get("entry")));
  } else if (files.has(pathname)) {
    response.writeHead(200, {
      "Content-Type": pathname.endsWith(".css") ? "text/css" : "text/javascript",
      "Content-Encoding": "br",
      "Cache-Control": ["/importmap.js", "/elements.css"].includes(pathname) ? "no-cache" : "max-age=31536000, immutable",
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

const browser = await launch();

/** Returns a page with an empty cache. */
async function newPage() {
  return (await browser.newPage()).on("pageerror", (error) => {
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
  const [author, reader] = [await newPage(), await newPage()];
  for (const page of [author, reader]) {
    await page.goto(`http://127.0.0.1:${port}/${index}.html`);
    await page.evaluate(() => visit);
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

const MOMENTS = ["visible", "typing", "stored"] as const;
const tables: string[] = [];
let entry = 1000;
for (const { megabits, roundTrip, slowdown } of NETWORKS) {
  const link = await startLink(port, megabits, roundTrip);
  const results = PAGES.map(() => ({ first: [] as Times[], again: [] as Times[], bytes: [] as number[] }));
  for (let round = 1; round <= settings.rounds; round++) {
    console.error(`${megabits} Mbit/s, round ${round} …`);
    for (const [index, { first, again, bytes }] of results.entries()) {
      const page = await newPage();
      const session = await page.context().newCDPSession(page);
      for (const times of [first, again]) {
        await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
        link.bytes = 0;
        const { title, id, product } = PAGES[index];
        await page.goto(`http://127.0.0.1:${link.port}/${index}.html?entry=${++entry}`);
        const visited = await page.evaluate(() => visit);
        if (times === first) bytes.push(link.bytes);
        if (!visited.text.includes(HEADING)) throw new Error(`this page lacks its content: ${title}`);
        if (JSON.stringify(await backends[product](id)).split(`${entry}`).length !== 2) {
          throw new Error(`the backend does not have the edit exactly once: ${title}`);
        }
        times.push(visited);
      }
      await page.close();
    }
  }
  const cells = (visits: Times[]) => MOMENTS.map((moment) => seconds(median(visits.map((times) => times[moment])))).join(" | ");
  const rows = results.map(({ first, again, bytes }, index) =>
    `| ${PAGES[index].title} | ${Math.round(median(bytes) / 1000)} | ${cells(first)} | ${cells(again)} |`);
  tables.push([`| ${megabits} Mbit/s, ${roundTrip} ms, ${100 / slowdown} % of the CPU | received, kB `
    + "| first visit: visible, s | accepts typing, s | stored, s | next visit: visible, s | accepts typing, s | stored, s |",
  `| --- |${" --: |".repeat(7)}`, ...rows].join("\n"));
}
console.log(tables.join("\n\n"));
await browser.close();
process.exit(0);
