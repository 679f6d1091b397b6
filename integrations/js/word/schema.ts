// The attributes and nodes that a text from a Word file has beyond those of Tiptap's extensions: the numbers and ids of
// clauses, references, and notes. Their meaning is in docs/specifications/numbering.md. Tiptap copies and pastes
// through HTML, so each attribute also has a form there, and pasted HTML can come from anywhere.
//
// The invariant is that these values pass the same reader, such as `readClause` or `integer`, on their way from HTML
// and to it. A value that its reader refuses counts as absent, and the rest of the paste stays.
//
// Ada pastes this paragraph:
//
//     <p data-thalweg-id="keys" data-indent="-1" data-thalweg-number='{"list":"x","level":99,"formats":[]}'>A</p>
//
// The paragraph gets the id "keys", and is a clause of the list "x". The level 99 and the indentation -1 are out of
// range, so neither is stored, and Bob sees a clause of the first level.

import { Extension, Node, type Attribute } from "@tiptap/core";
import { labelText } from "./clipboard.js";
import { DANGLING, labelOf } from "./display.js";
import {
    clauseOf,
    flag,
    formatOf,
    ID,
    integer,
    MAX_START,
    NOTE,
    NOTE_ID,
    NUMBER,
    readClause,
    REFERENCE,
    string,
    type Reader,
} from "./format.js";

/** The types of the blocks that can belong to a note, and can have a direction and an indentation. */
export const BLOCKS = ["paragraph", "heading", "codeBlock", "image"];

/* The longest string and the longest JSON that an attribute takes from HTML. */
const MAX_STRING = 100;
const MAX_JSON = 5000;
/* The steps of a heading are as wide as those of a paragraph. */
const STEP_REM = 1.5;

const readIndent = integer(1000);

/* Half a surrogate pair cannot be stored. */
const isStorable = (value: unknown) =>
    typeof value !== "string" || (value.length <= MAX_STRING && !/\p{Surrogate}/u.test(value));

/*
 * Returns the value of some JSON without the strings that cannot be stored, or undefined if it is invalid or too long.
 */
function parsed(json: string): unknown {
    try {
        return json.length > MAX_JSON
            ? undefined
            : JSON.parse(json, (_, value: unknown) => (isStorable(value) ? value : undefined));
    } catch {
        return undefined;
    }
}

/**
 * Defines the attribute `name` of a node. HTML has its value in the attribute `html`, as JSON unless it is a string.
 */
function attribute(name: string, html: string, read: Reader<unknown>): Record<string, Attribute> {
    return {
        [name]: {
            default: null,
            parseHTML(element) {
                const text = element.getAttribute(html);
                return (
                    (text === null
                        ? undefined
                        : read !== string
                          ? read(parsed(text))
                          : isStorable(text)
                            ? text
                            : undefined) ?? null
                );
            },
            renderHTML(attrs) {
                const value = read(attrs[name]);
                return value === undefined ? {} : { [html]: string(value) ?? JSON.stringify(value) };
            },
        },
    };
}

/** Adds the attributes to Tiptap's own blocks. A margin is the sum of the block's indentation and its clause's. */
export const BlockAttributes = Extension.create({
    name: "thalwegBlocks",
    addGlobalAttributes: () => [
        {
            types: ["paragraph", "heading"],
            attributes: {
                ...attribute(NUMBER, "data-thalweg-number", readClause),
                ...attribute(ID, "data-thalweg-id", string),
            },
        },
        {
            types: BLOCKS,
            attributes: {
                ...attribute(NOTE_ID, "data-thalweg-note", string),
                dir: { default: null, parseHTML: (element) => /^(?:ltr|rtl|auto)$/.exec(element.dir)?.[0] ?? null },
                indent: {
                    default: 0,
                    parseHTML: (element) => readIndent(Number(element.dataset.indent)) ?? null,
                    renderHTML(attrs) {
                        const own = readIndent(attrs.indent) ?? 0;
                        const clause = clauseOf({ attrs });
                        const { indent = 0, tight } = clause ? formatOf(clause) : {};
                        return {
                            ...(own > 0 && { "data-indent": own }),
                            ...(own + indent > 0 && { style: `margin-inline-start: ${STEP_REM * (own + indent)}rem` }),
                            ...(tight && { "data-tight": "" }),
                        };
                    },
                },
            },
        },
    ],
});

/*
 * Defines an inline node that shows a computed label, such as "4.1". `type` is its `data-type` in HTML, and `readers`
 * has its attributes.
 */
function embed(name: string, type: string, readers: Record<string, Reader<unknown>>): Node {
    return Node.create({
        name,
        group: "inline",
        inline: true,
        atom: true,
        addAttributes: () =>
            Object.assign(
                {},
                ...Object.entries(readers).map(([each, read]) => attribute(each, `data-${each}`, read)),
            ) as Record<string, Attribute>,
        // The computed label of a block is no part of its text.
        parseHTML: () => [{ tag: `span[data-type=${type}]` }, { tag: "span[data-type=thalweg-label]", ignore: true }],
        renderHTML({ node, HTMLAttributes }) {
            const label = labelOf(this.editor?.view, node) ?? string(node.attrs.label) ?? DANGLING;
            return ["span", { "data-type": type, ...HTMLAttributes }, name === NOTE ? ["sup", label] : label];
        },
        renderText({ node }) {
            return labelText(node, labelOf(this.editor?.view, node) ?? string(node.attrs.label));
        },
    });
}

export const Reference = embed(REFERENCE, "thalweg-reference", {
    target: string,
    form: string,
    numeric: flag,
    label: string,
});
export const Note = embed(NOTE, "thalweg-note", {
    id: string,
    endnote: flag,
    style: string,
    start: integer(MAX_START),
    custom: flag,
});
