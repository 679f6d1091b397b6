// What importing thalweg/elements loads and does.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import { JSDOM } from "jsdom";
import { en as formTexts } from "./node_modules/thalweg/elements/messages/forms.js";
import { reasonKeyOf, SENTENCES } from "./node_modules/thalweg/elements/reasons.js";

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

const javaIn = (folder) => readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory()
    ? /^(target|test|node_modules)$/.test(entry.name) ? [] : javaIn(`${folder}/${entry.name}`)
    : entry.name.endsWith(".java") ? [readFileSync(`${folder}/${entry.name}`, "utf8")] : []));

test("the service and the client still write the sentences that the elements replace", () => {
    const files = ["core", "integrations/spring", "jvm", "server", "service"].flatMap((name) => javaIn(`../../${name}`));
    assert.deepEqual([...Object.values(SENTENCES).flat(), '" must have a value"*" cannot be "']
        .filter((sentence) => !files.some((file) => sentence.split("*").every((part) => file.includes(part)))), []);
});

test("the reasons of an application's rules are not replaced", () => {
    assert.deepEqual(["the part is out of stock", "amount cannot be 0", "header.amount cannot be 0", "title must have a value",
        "the service is not offered in May", "The batch has more than 20 items", "The document is locked until Monday",
        "You may not edit the document after its approval", "the title has 90 characters, the limit is 80",
    ].filter((reason) => reasonKeyOf({ reason })), []);
});

test("forms still have the texts that the elements translate", () => {
    const source = ["problems", "values"].map((name) => readFileSync(`node_modules/thalweg/forms/${name}.js`, "utf8")).join();
    const parts = Object.values(formTexts).flatMap((text) => (typeof text === "string" ? text : text("*", "*", "*").split("*")));
    assert.deepEqual(parts.filter((part) => !source.includes(part)), []);
});
