// What importing thalweg/elements loads and does.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import { JSDOM } from "jsdom";
import { fullQuota } from "thalweg/stores";
import { formText } from "./node_modules/thalweg/elements/forms.js";
import { reasonKeyOf } from "./node_modules/thalweg/elements/reasons.js";
import { problemOf } from "./node_modules/thalweg/forms/model/problems.js";
import { colorOf, ownColorOf, setUsers } from "./node_modules/thalweg/internal/colors.js";
import { formProblem } from "./node_modules/thalweg/internal/wording.js";
import { CLEARED } from "./node_modules/thalweg/stores/work.js";
import limits from "../../tools/size-limits.json" with { type: "json" };

const bundle = (contents, loader = "js") =>
    buildSync({ stdin: { contents, loader, resolveDir: "." }, bundle: true, minify: true, write: false, metafile: true, preserveSymlinks: true });
const [script] = bundle('import "thalweg/elements"').outputFiles;

// The script has both languages. When it is minified, the threads are 37 % of it, the history 17 %, the texts 14 %, and the status with
// the connected users 10 %. The rest is shared code, much of it the stores for the status and returned work. A bundle that already has
// thalweg/forms and thalweg/comments grows by 66 kB.
test("the sizes stay within their limits", (t) => {
    const [stylesheet] = bundle('@import "thalweg/elements.css";', "css").outputFiles;
    const [forms] = bundle('import * as forms from "thalweg/forms"; globalThis.forms = forms').outputFiles;
    for (const [name, file] of [["script of elements", script], ["stylesheet of elements", stylesheet], ["script of forms", forms]]) {
        const limit = limits.gzip[name];
        const { length } = gzipSync(file.contents, { level: 9 });
        t.diagnostic(`${name}: ${length} bytes with gzip`);
        assert.ok(length <= limit, `the ${name} has ${length} bytes, the limit is ${limit}`);
    }
});

test("no selector is about the siblings of any element or of a block, which would make Enter restyle all blocks of an editor", () => {
    const siblings = /[^{};]*(\*|(?<![\w.-])(p|h\d|ul|ol|li|blockquote|pre|table|tr|hr|div))[+~][^{]*/g;
    assert.deepEqual(bundle('@import "thalweg/elements.css";', "css").outputFiles[0].text.match(siblings), null);
});

test("a page with only a form loads no editor, no library and no further client", () => {
    const { inputs } = bundle(["elements", "forms", "comments"].map((name) => `export * from "thalweg/${name}";`).join("")).metafile;
    assert.deepEqual(Object.keys(inputs).filter((file) => /prosemirror/.test(file) || !/^node_modules\/thalweg\/\w+\//.test(file)), ["<stdin>"]);
});

test("the inbox loads no client, and nothing of the other elements but their texts", (t) => {
    const { metafile, outputFiles } = bundle('import "thalweg/inbox"');
    t.diagnostic(`inbox: ${gzipSync(outputFiles[0].contents, { level: 9 }).length} bytes with gzip`);
    assert.deepEqual(Object.keys(metafile.inputs).filter((file) => !/^node_modules\/thalweg\/\w+\//.test(file) || /(threads|status)\/element/.test(file)), ["<stdin>"]);
});

test("a server can import it without a DOM", async () => {
    const { messages } = await import("thalweg/elements");
    await import("thalweg/editor");
    await import("thalweg/inbox");
    assert.equal(messages.de.editorBold, "Fett");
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

// ReasonsTest compares these with what the service and the client write.
const reasons = JSON.parse(readFileSync("../../core/protocol/src/test/resources/reasons.json", "utf8"));
const german = new JSDOM('<html lang="de">').window.document.documentElement;

test("each reason of the service and the client has a translation", async () => {
    const { messages } = await import("thalweg/elements");
    const lacksText = ({ key }) => key !== undefined && !(messages.en[key] && messages.de[key] && messages.en[key] !== messages.de[key]);
    assert.deepEqual(reasons.filter(lacksText).map(({ key }) => key), [CLEARED], "only a logout needs no text");
    assert.deepEqual(reasons.filter(({ key }) => !key).map(({ method }) => method), ["uploadRefused", "editRejected"], "these keep another key");
    assert.deepEqual(reasons.filter((each) => each.code && problemOf(each).reason === each.reason), [], "forms replace those with a code");
    assert.deepEqual(reasons.flatMap(({ key }) => fullQuota({ status: 429, key }) ?? []), ["storage", "storage", "documents", "connections"]);
});

test("a sentence is looked up only if it has come without labels", () => {
    assert.deepEqual(reasons.filter(({ reason, code }) => reasonKeyOf({ reason, code }) || formText(problemOf({ reason, code }), german) !== reason), []);
    const unknown = reasons.filter(({ reason }) => !reasonKeyOf({ reason, unlabelled: true }));
    // No edit that 0.1.0 has stored has these, or the client labels them.
    assert.deepEqual(unknown.filter(({ key }) => !/InvalidToken|SignedOut/.test(key)).map(({ method, constant }) => method ?? constant), [
        "failed", "busy", "tooLarge", "placeDeleted", "DeviceStore.CLEARED", "otherUser", "suspended", "commentsNotRestored", "documentsFull",
        "tooManyConnections", "invalidValue", "editRejected"]);
});

test("the reasons of an application's rules are not replaced", () => {
    assert.deepEqual(["the part is out of stock", "amount cannot be 0", "header.amount cannot be 0", "title must have a value",
        "the service is not offered in May", "The batch has more than 20 items", "The document is locked until Monday",
        "You may not edit the document after its approval", "the title has 90 characters, the limit is 80",
        "The scope of an approved order is fixed", "You may not quote the comments of others", "Scans cannot be read here",
    ].filter((reason) => reasonKeyOf({ reason, unlabelled: true })), []);
});

test("a rule's text is shown as written, whatever its code", () => {
    const texts = ["The amount cannot be negative", "Amount cannot be 0", "Title must have a value", "Enter a value."];
    for (const code of ["invalid-value", "unreadable-value", "batch-too-large", "suggestion-required", "suggestion-decided", "discarded"]) {
        assert.deepEqual(texts.map((reason) => formText({ reason, code }, german)), texts);
        assert.deepEqual(texts.map((reason) => formText(problemOf({ reason, code }), german)), texts);
    }
});

test("the errors of forms are translated with their values", () => {
    assert.equal(formText(formProblem("number", "formNumber", "12,5"), german), "Geben Sie eine Zahl wie 12,5 ein.");
    assert.equal(formText(problemOf(reasons.find(({ method }) => method === "missingValue")), german), "Geben Sie einen gültigen Wert ein.");
});

test("the first eight users have different colours in every page, and only those who collide get another one", (t) => {
    const page = {};
    t.after(() => setUsers(page, undefined));
    for (let team = 0; team < 200; team++) {
        const names = Array.from({ length: 2 + team % 7 }, (_, i) => `User ${team} ${i * 37}`);
        const colorsOf = (order) => (setUsers(page, order.map((name) => [name])), names.map(colorOf));
        const colors = colorsOf(names);
        assert.equal(new Set(colors).size, names.length, names.join());
        assert.deepEqual(colorsOf(names.toReversed()), colors);
        assert.equal(names.filter((name, i) => colors[i] === ownColorOf(name)).length, new Set(names.map(ownColorOf)).size);
        assert.ok(names.length < 8 || colorsOf([...names, "A ninth"]).join() === colors.join());
    }
});
