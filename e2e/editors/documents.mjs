// The standard schema, and a short notation for its documents.
import { getSchema } from "@tiptap/core";
import Image from "@tiptap/extension-image";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import Mention from "@tiptap/extension-mention";
import { TableKit } from "@tiptap/extension-table";
import { TextStyleKit } from "@tiptap/extension-text-style";
import StarterKit from "@tiptap/starter-kit";

export const extensions = (inline = false) => [
    StarterKit.configure({ undoRedo: false }), TableKit, Image.configure({ inline }), Mention, TaskList, TaskItem.configure({ nested: true }),
    TextStyleKit,
];
export const schema = getSchema(extensions());

const inline = (content) => content.map((child) => (typeof child === "string" ? schema.text(child) : child));
const blocks = (content) => content.map((child) => (typeof child === "string" ? p(...(child ? [child] : [])) : child));
const container = (type) => (...content) => schema.node(type, null, blocks(content));

export const p = (...content) => schema.node("paragraph", null, inline(content));
export const h = (level, ...content) => schema.node("heading", { level }, inline(content));
export const bold = (text) => schema.text(text, [schema.mark("bold")]);
export const mention = (id) => schema.node("mention", { id });
export const doc = container("doc");
export const quote = container("blockquote");
export const item = container("listItem");
export const cell = container("tableCell");
export const list = (...items) => schema.node("bulletList", null, items.map((each) => (typeof each === "string" ? item(each) : each)));
export const task = (checked, ...content) => schema.node("taskItem", { checked }, blocks(content));
export const tasks = container("taskList");
export const styled = (text, attrs) => schema.text(text, [schema.mark("textStyle", attrs)]);
export const table = (...rows) => schema.node("table", null,
    rows.map((cells) => schema.node("tableRow", null, cells.map((each) => (typeof each === "string" ? cell(each) : each)))));

/** Returns the words of a node, such as `{[a|b] [c|d ¶ e]} / End` for a table and a paragraph. */
export function outline(node) {
    const inner = (separator) => node.children.map(outline).join(separator);
    switch (node.type.name) {
        case "doc": return inner(" / ");
        case "table": return `{${inner(" ")}}`;
        case "tableRow": return `[${inner("|")}]`;
        default: return node.isTextblock ? node.textContent : inner(" ¶ ");
    }
}

/* Java has no attributes without a value, and leaves the defaults of links to the editor. */
function comparable(node) {
    const attrs = ({ attrs: all, type }, keepDefaults) => {
        const kept = Object.entries(all).filter(([name, value]) => value !== null && (keepDefaults || value !== type.spec.attrs[name].default));
        return kept.length > 0 ? Object.fromEntries(kept) : undefined;
    };
    return {
        type: node.type.name,
        attrs: attrs(node, true),
        text: node.text,
        content: node.childCount > 0 ? node.children.map(comparable) : undefined,
        marks: node.marks.length > 0 ? node.marks.map((mark) => ({ type: mark.type.name, attrs: attrs(mark, false) })) : undefined,
    };
}

/** Prints a text with the document that it stands for. RichTextReadersIT compares this with what Java reads. */
export function printReading(seed, stored, node) {
    const line = JSON.stringify({ seed, stored, doc: comparable(node) });
    console.log(line.replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`));
}

/** The options of a test that expects content to be hidden. */
export const QUIET = { onRemoved() {} };

/** Returns a seeded function for random integers below a bound. */
export function generator(seed) {
    let state = Math.imul(seed, 0x9e3779b1) || 1;
    return (bound) => {
        state ^= state << 13;
        state ^= state >>> 17;
        state ^= state << 5;
        return (state >>> 0) % bound;
    };
}
