// Prints seeded random contents, valid or not, each with the document that the binding reads. RichTextReadersIT compares
// these with what Java reads.
import { getSchema } from "@tiptap/core";
import { TextDocument } from "thalweg/local";
import { readDocument } from "thalweg/prosemirror";
import { extensions, printReading, QUIET, schema } from "./documents.mjs";

const CASES = Number(process.env.THALWEG_CASES ?? 400);
const withInlineImages = getSchema(extensions(true));

let state = 0;
function below(bound) {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor(state / 2 ** 32 * bound);
}
const any = (...values) => values[below(values.length)];
const several = (most, make) => Array.from({ length: below(most + 1) }, make);
const some = (most, values) => Object.fromEntries(several(most, () => any(...Object.keys(values)))
    .map((name) => [name, below(5) === 0 ? odd() : values[name]()]));
const odd = () => any(0, -1, 2.5, 7, 1e10, "", "2", true, false, [], [1], ["a"], {}, { a: 1 });
const url = () => any("/a", "https://example.org/", "MAILTO:a", "tel:1", "ftp://a", "a b:c", "?a:b", ":", "java\nscript:a",
    " http://a", "data:image/png;a", "data:image/svg+xml,a", "");

const marks = () => some(2, {
    bold: () => true, italic: () => true, code: () => true, strike: () => true, underline: () => true, tint: () => "red",
    $cell: () => any("r x", "r y", "s y", "t z", "u x", "r x s y", "r"),
    "bold:1": () => true, link: () => ({ href: url(), ...some(1, { title: () => "t", class: () => "c", href: url }) }),
});
const attributes = () => some(3, {
    "$.level": () => 1 + below(6), "$.language": () => "c", "$.src": url, "$.alt": () => "a", "$.width": () => 9,
    "$.id": () => "u1", "$.label": () => "Ada", "$.mentionSuggestionChar": () => "#", "$.tone": () => "warm",
});
const entry = (type, id, attrs) => ({ type, ...(id && { id }), ...(attrs && { attrs }), ...some(1, { first: () => below(3) === 0 }) });
const cell = () => entry(any("tableCell", "tableCell", "tableHeader"), any("x", "y", "z", "1", undefined), some(2, {
    colspan: () => 1 + below(3), rowspan: () => 1 + below(3), colwidth: () => any([5], [5, 6]), align: () => "right",
}));
const containers = () => any(
    () => [entry("blockquote")],
    () => [entry("bulletList"), entry("listItem")],
    () => [entry("orderedList", undefined, some(1, { start: () => 3, type: () => "a" })), entry("listItem")],
    () => [{ type: "table" }, entry("tableRow", any("r", "s")), cell()],
    () => [any(odd(), entry(any("details", "paragraph", "doc", "listItem", "bulletList", "table", "tableRow")), cell())],
)();

/* An editor has either block images or inline images, and Java reads both. */
function contents(inlineImages) {
    let path = [];
    return several(12, () => {
        if (path.at(-2)?.type === "tableRow" && below(6) > 0) {
            path = [...path.slice(0, -2), below(3) > 0 ? path.at(-2) : entry("tableRow", any("r", "s", "t")), cell()];
        } else if (below(2) === 0) {
            path = [...path.slice(0, below(4)), ...several(2, containers).flat()];
        }
        const $block = any("paragraph", "paragraph", "heading", "codeBlock", "horizontalRule", "callout", "listItem",
            "hardBreak", inlineImages ? "heading" : "image", odd());
        const $embed = () => any("mention", "hardBreak", "formula", "heading", inlineImages ? "image" : "mention", odd());
        return [
            below(8) > 0 && { insert: "\uFFFC", attributes: { $block, $in: below(20) > 0 ? path : odd(), ...attributes() } },
            ...several(3, () => (below(4) === 0
                ? { insert: "\uFFFC", attributes: { $embed: $embed(), ...attributes(), ...marks() } }
                : { insert: any("a", "b c", "\u2028", "🌳", "\r"), attributes: marks() })),
            below(8) > 0 && { insert: "\n" },
        ];
    }).flat().filter(Boolean);
}

for (let seed = 0; seed < CASES; seed++) {
    state = Math.imul(seed, 2654435761);
    const inlineImages = seed % 4 === 0;
    const stored = contents(inlineImages);
    const text = new TextDocument("ada");
    text.collaborative().apply(stored);
    printReading(seed, stored, readDocument(text, inlineImages ? withInlineImages : schema, QUIET));
}
