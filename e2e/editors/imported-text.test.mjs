// WordKit shows all that an import stores.
import assert from "node:assert/strict";
import { test } from "node:test";
import "./dom.mjs";
import { Editor } from "@tiptap/core";
import { SharedString, ThalwegClient } from "thalweg/app";
import { Collaboration } from "thalweg/tiptap";
import { WordKit } from "thalweg/word/tiptap";

const IMAGE = { "$.src": "/_blobs/plan", "$.alt": "Plan", "$.title": "Floor", "$.width": 30, "$.height": 20 };
const LAYOUT = { "$.textAlign": "center", "$.indent": 1, "$.dir": "rtl" };
const MARKS = {
    bold: true, italic: true, underline: true, strike: true, code: true, subscript: true, superscript: true, highlight: { color: "#00ff00" },
    link: { href: "https://example.org/", title: "Map" }, textStyle: { color: "#112233", backgroundColor: "#eeeeee", fontFamily: "Georgia", fontSize: "9pt" },
};
const CONTAINERS = [
    [{ type: "blockquote" }],
    [{ type: "bulletList" }, { type: "listItem", first: true }],
    [{ type: "orderedList", attrs: { start: 2, type: "a" } }, { type: "listItem", first: true }],
    [{ type: "taskList" }, { type: "taskItem", first: true, attrs: { checked: true } }],
    ...["tableHeader", "tableCell"].map((type) => [{ type: "table", id: "t" }, { type: "tableRow", id: type }, { type, id: "c", attrs: { colspan: 2 } }]),
];

const block = (type, attributes, ...content) => [{ insert: "\uFFFC", attributes: { $block: type, ...attributes } }, ...content, { insert: "\n" }];

test("the kit hides nothing of an imported text", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const container = await service.client("ada").open("contract", { initialObjects: { text: SharedString } });
    const { text } = container.initialObjects;
    text.collaborative().apply([
        ...block("heading", { "$.level": 2, ...LAYOUT }, { insert: "Rent" }),
        ...block("codeBlock", LAYOUT, { insert: "x" }),
        ...block("image", { ...IMAGE, ...LAYOUT }),
        ...block("horizontalRule", {}),
        ...CONTAINERS.flatMap(($in) => block("paragraph", { $in }, { insert: "oak" })),
        ...block("paragraph", LAYOUT, { insert: "Closing\u2028" }, ...Object.entries(MARKS).map(([name, value]) => ({ insert: "1", attributes: { [name]: value } }))),
        ...block("paragraph", {}, { insert: "See " }, { insert: "\uFFFC", attributes: { $embed: "image", ...IMAGE } }),
    ]);
    const removed = [];
    const editor = new Editor({
        element: document.body.appendChild(document.createElement("div")),
        extensions: [WordKit, Collaboration.configure({ text, container, onRemoved: (each) => removed.push(each) })],
    });
    await new Promise((resolve) => editor.on("create", resolve));
    const html = editor.getHTML();
    editor.destroy();
    assert.deepEqual(removed, []);
    assert.match(html, /<sup>1<\/sup>/);
    assert.match(html, /margin-inline-start: 1.5rem/);
});
