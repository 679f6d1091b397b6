// What importing thalweg/elements loads and does.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import { JSDOM } from "jsdom";

const bundle = (contents, loader = "js") =>
    buildSync({ stdin: { contents, loader, resolveDir: "." }, bundle: true, minify: true, write: false, metafile: true, preserveSymlinks: true });
const [script] = bundle('import "thalweg/elements"').outputFiles;

test("the sizes stay within their limits", (t) => {
    for (const [name, file, limit] of [["script", script, 40_000], ["stylesheet", bundle('@import "thalweg/elements.css";', "css").outputFiles[0], 4500]]) {
        const { length } = gzipSync(file.contents, { level: 9 });
        t.diagnostic(`${name}: ${length} bytes with gzip`);
        assert.ok(length <= limit, `the ${name} has ${length} bytes, the limit is ${limit}`);
    }
});

test("a page with only a form loads no editor, no library and no further client", () => {
    const { inputs } = bundle(["elements", "forms", "comments"].map((name) => `export * from "thalweg/${name}";`).join("")).metafile;
    assert.deepEqual(Object.keys(inputs).filter((file) => /prosemirror/.test(file) || !/^node_modules\/thalweg\/\w+\//.test(file)), ["<stdin>"]);
});

test("a server can import it without a DOM", async () => {
    const { messages } = await import("thalweg/elements");
    assert.deepEqual(Object.keys(messages.de).sort(), Object.keys(messages.en).sort());
});

test("an element adopts earlier properties, and a second copy of the module does no harm", async (t) => {
    const { window } = new JSDOM('<thalweg-threads lang="de"></thalweg-threads>', { runScripts: "outside-only", pretendToBeVisual: true });
    t.after(() => window.close());
    const element = Object.assign(window.document.querySelector("thalweg-threads"), { selected: "first" });
    window.eval(script.text);
    window.eval(script.text);
    await Promise.resolve();
    assert.deepEqual([element.selected, Object.hasOwn(element, "selected"), element.textContent], ["first", false, "Wird geladen …"]);
});
