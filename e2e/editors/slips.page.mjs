// The page of the guide to internal notes, as the staff see it. The customer Carl is a second connection. SlipsIT calls `start`.
import { Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { openInternal } from "thalweg/comments/internal";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";

const SCHEMA = { initialObjects: { text: SharedString, terms: SharedMap, comments: SharedMap } };
const CONTENT = `<p>The price is 900 euros.</p><p>Payment is due within 30 days.</p>${"<p>Goods are packed.</p>".repeat(60)}<p>Courts decide.</p>`;

document.documentElement.lang = "en";
document.body.innerHTML = `
    <style>
        body { font: 15px/1.5 sans-serif; margin: 16px }
        @media (min-width: 50rem) { main { display: grid; grid-template-columns: 1fr 21rem; gap: 1.5rem } }
    </style>
    <main><div><form><label>Discount <input name="discount"></label></form><div id="text"></div></div><thalweg-threads layout="margin"></thalweg-threads></main>`;
const threads = document.querySelector("thalweg-threads");

async function connect({ url, id, undoAll }, tokens) {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: ({ documentId }) =>
        tokens[documentId] ?? Promise.reject(Object.assign(new Error("refused"), { status: 403, retryable: false })) } });
    const container = await client.open(id, SCHEMA, { undoAll, initialize: ({ text }) => setInitialContent(text, CONTENT, [StarterKit]) });
    await container.connected();
    const { text } = container.initialObjects;
    const suggestions = new Suggestions({ container, text });
    const rangeOf = (words) => {
        const from = text.collaborative().contents().map(({ insert }) => insert).join("").indexOf(words);
        return { from, to: from + words.length };
    };
    const suggest = (words, insert) => suggestions.suggest([{ retain: rangeOf(words).from }, { delete: words.length }, { insert }]);
    return { client, container, text, suggestions, rangeOf, suggest, words: new Comments({ container, text }), fields: new Comments({ container }) };
}

window.start = async (options) => {
    const [carl, ada] = [await connect(options, options.carl), await connect(options, options.ada)];
    const { client, container, text, words, fields, suggestions } = ada;
    const permitted = options.isDelayed ? new Promise((proceed, fail) => Object.assign(window, { proceed, fail })) : Promise.resolve();
    const internalDocument = permitted.then(() => openInternal(client, container));
    const internal = internalDocument.then((opened) => opened?.comments({ text }));
    const editor = new Editor({ element: document.querySelector("#text"), editorProps: { attributes: { "aria-label": "Text", "role": "textbox" } }, extensions: [
        StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, container, user: { name: "Ada" }, suggestions }),
        CommentHighlights.configure({ comments: words, internal }), SuggestionHighlights.configure({ suggestions }),
    ] });
    const form = bindForm(document.forms[0], { container, value: container.initialObjects.terms });
    Object.assign(threads, { comments: [words, fields], internalDocument, suggestions, editor, form });
    const present = new Set();
    const { presence } = carl.container;
    // A list is a request for the selections of others.
    presence.on("valueChanged", ({ workspace, name }) =>
        present[presence.workspace(workspace).latest(name).others().some(({ value }) => value && !Array.isArray(value)) ? "add" : "delete"](name));
    Object.assign(window, { ada, carl, editor, threads, internalDocument, present, internal: options.isDelayed || await internal });
};

window.select = (words) => {
    window.editor.view.focus();
    window.editor.commands.setTextSelection(window.ada.rangeOf(words));
};

window.stored = (comments) => comments.threads().map(({ quote, comments: all }) => `${quote}: ${all.map(({ body }) => body)}`).join("; ");
/** Returns what Carl has: the number of suggestions, and the first two paragraphs with both old and new words. */
window.offer = ({ suggestions, text } = window.carl) => `${suggestions.list().length} ${text.getText().split("Goods")[0].replaceAll("\n", "")}`;
