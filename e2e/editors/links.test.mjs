// A link stays whole in an editor that shows some of its stored attributes as defaults, or not at all.
import assert from "node:assert/strict";
import { test } from "node:test";
import { splitBlock } from "@tiptap/pm/commands";
import { TextDocument } from "thalweg/local";
import { schema } from "./documents.mjs";
import { Editor, setMark } from "./replicas.mjs";

const STORED = { href: "/pumps", target: "_blank", rel: "noopener noreferrer nofollow", download: "pumps.pdf" };
const link = (href) => [schema.mark("link", { href })];

/* Returns the stored links after a change of "See pumps here", with the words of each. */
function linksAfter(change, more = []) {
    const text = new TextDocument("ada");
    text.collaborative().apply([{ insert: "\uFFFC", attributes: { $block: "paragraph" } }, { insert: "See " },
        { insert: "pumps", attributes: { link: STORED } }, ...more, { insert: " here\n" }]);
    const editor = new Editor({ text });
    change(editor);
    editor.check();
    return editor.text.contents().filter(({ attributes }) => attributes?.link).map(({ insert, attributes }) => [insert, attributes.link]);
}

for (const [name, change, words] of [
    ["typing inside", (editor) => editor.at("pu|mps").type("x").type("y"), ["puxymps"]],
    ["typing at the end", (editor) => editor.at("pumps|").type("!"), ["pumps!"]],
    ["typing over the start", (editor) => editor.at("|p|umps").type("j"), ["jumps"]],
    ["typing over all", (editor) => editor.at("|pumps|").type("hoses"), ["hoses"]],
    ["inserting before the start", (editor) => editor.edit((tr) => tr.insert(5, schema.text("our ", link("/pumps")))), ["our pumps"]],
    ["several steps", (editor) => editor.edit((tr) => tr.insertText("y", 8).insertText("x", 6)), ["pxumyps"]],
    ["replacing all in several steps", (editor) => editor.edit((tr) => tr.delete(5, 10).insert(5, schema.text("taril", link("/pumps")))), ["taril"]],
    ["extending it on both sides", (editor) => editor.select(1, 15).run(setMark("link", { href: "/pumps" })), ["See pumps here"]],
    ["Enter and typing", (editor) => editor.at("pu|mps").run(splitBlock).type("x"), ["pu", "xmps"]],
]) {
    test(`${name} keeps the stored attributes of a link`, () => assert.deepEqual(linksAfter(change), words.map((each) => [each, STORED])));
}

test("another link gets nothing from its neighbour", () => {
    assert.deepEqual(linksAfter((editor) => editor.edit((tr) => tr.insert(10, schema.text("!", link("/hoses"))))), [["pumps", STORED], ["!", { href: "/hoses" }]]);
    const twin = [{ insert: "two", attributes: { link: { href: "/pumps" } } }];
    for (const change of [(editor) => editor.at("t|wo").type("y").at("p|umps").type("x"), (editor) => editor.edit((tr) => tr.insertText("y", 11).insertText("x", 6))]) {
        assert.deepEqual(linksAfter(change, twin), [["pxumps", STORED], ["tywo", { href: "/pumps" }]]);
    }
});
