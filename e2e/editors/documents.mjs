// The standard schema, and a short notation for its documents.
import { getSchema } from "@tiptap/core";
import Image from "@tiptap/extension-image";
import Mention from "@tiptap/extension-mention";
import { TableKit } from "@tiptap/extension-table";
import StarterKit from "@tiptap/starter-kit";

export const extensions = (inline = false) => [StarterKit.configure({ undoRedo: false }), TableKit, Image.configure({ inline }), Mention];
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
export const table = (...rows) => schema.node("table", null,
    rows.map((cells) => schema.node("tableRow", null, cells.map((each) => (typeof each === "string" ? cell(each) : each)))));
