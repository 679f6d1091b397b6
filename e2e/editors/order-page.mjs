// Opens the order of OrderForms for order.html, with a form and an editor. A second user, bob, has no interface.
import { Editor } from "@tiptap/core";
import Mention from "@tiptap/extension-mention";
import StarterKit from "@tiptap/starter-kit";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { SharedMap, SharedString, SharedTree, ThalwegClient } from "thalweg/app";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";

export const query = Object.fromEntries(new URLSearchParams(location.search));
const SCHEMA = { initialObjects: { order: SharedTree, extras: SharedMap, text: SharedString, comments: SharedMap } };

window.errors = [];
addEventListener("error", ({ message }) => window.errors.push(message));
addEventListener("unhandledrejection", ({ reason }) => window.errors.push(String(reason)));
addEventListener("securitypolicyviolation", ({ violatedDirective, sample }) => window.errors.push(`${violatedDirective} ${sample}`));

window.join = async (token, store) => {
    const client = new ThalwegClient({ url: query.url, tokenProvider: { fetchToken: () => (window.refusal ? Promise.reject(window.refusal) : token) }, store });
    const container = await client.open(query.id, SCHEMA);
    const { order, extras, text } = container.initialObjects;
    await container.synced();
    return { client, container, extras, text, order: order.view().root, comments: new Comments({ container, text }), suggestions: new Suggestions({ container, text }) };
};

function editorOf({ text, container, comments, suggestions }, element, color) {
    // By default, Tiptap parses HTML and adds a style element, both of which the policy forbids.
    const content = { type: "doc", content: [{ type: "paragraph" }] };
    return new Editor({ element, content, injectCSS: false, editorProps: { attributes: { "aria-label": "Text", "role": "textbox" } }, extensions: [
        StarterKit.configure({ undoRedo: false }),
        Mention,
        Collaboration.configure({ text, container, suggestions, user: { name: container.user.name, color } }),
        CommentHighlights.configure({ comments }),
        SuggestionHighlights.configure({ suggestions }),
    ] });
}

export async function openOrder() {
    const bob = await window.join(query.bob);
    const ada = await window.join(query.token, query.store);
    bob.editor = editorOf(bob, document.createElement("div"));
    ada.editor = editorOf(ada, document.getElementById("text"), "#004080");
    ada.users = async () => [bob.container.user];
    bindForm(document.forms[0], { value: ada.order, container: ada.container });
    Object.assign(window, { ada, bob, editorOf, SharedString });
}

/** Adds the elements without a framework, and sets their properties before they are defined. */
export async function addElements() {
    const { client, container, comments, suggestions, editor, users } = window.ada;
    document.querySelector("main").append(document.getElementById("elements").content);
    const properties = { status: { container }, people: { container }, threads: { comments, suggestions, editor, users }, history: { client, container } };
    Object.entries(properties).forEach(([name, values]) => Object.assign(document.querySelector(`thalweg-${name}`), values));
    document.addEventListener("thalweg-preview", ({ detail }) => (document.getElementById("point").textContent = detail.sequenceNumber));
    await import("thalweg/elements");
}
