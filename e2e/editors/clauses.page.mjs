// The Tiptap editor of one user, with WordKit, its controls and the threads. ClausesIT calls `start`.
import { Editor } from "@tiptap/core";
import Quill from "quill";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import "thalweg/elements.css";
import { AttachedImages } from "thalweg/images/tiptap";
import { collaboration as quillCollaboration } from "thalweg/quill";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { clauseControls, WordKit } from "thalweg/word/tiptap";
import { LEASE, select, shown } from "./contracts.mjs";

const STYLE = `body { display: grid; grid-template-columns: 2fr 1fr; gap: 12px 24px; font: 16px/1.4 serif }
    header { grid-column: 1 / -1; position: sticky; top: 0; z-index: 1; background: white } .tiptap { padding: 0 24px; border: 1px solid #999 }
    .ql-editor { white-space: pre-wrap }`;

const add = (name, properties) => document.body.appendChild(Object.assign(document.createElement(name), properties));

window.start = async ({ url, token, name, id }) => {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => token } });
    const container = await client.open(id, { initialObjects: { text: SharedString, comments: SharedMap } }, { initialize: ({ text }) => text.collaborative().apply(LEASE) });
    const [{ text }, user] = [container.initialObjects, { id: name, name }];
    const [suggestions, comments] = [new Suggestions({ container, text, user }), new Comments({ container, text, user })];
    const problems = [];
    container.onRejectedEdit(({ reason }) => problems.push(reason));
    document.documentElement.lang = "en";
    add("style", { textContent: STYLE });
    const toolbar = add("header");
    const editor = new Editor({
        element: add("main"),
        editorProps: { attributes: { "role": "textbox", "aria-label": "Lease" } },
        extensions: [
            WordKit, Collaboration.configure({ text, container, user, suggestions, onRemoved: (removal) => problems.push(JSON.stringify(removal)) }),
            CommentHighlights.configure({ comments }), SuggestionHighlights.configure({ suggestions }), AttachedImages.configure({ container }),
        ],
    });
    toolbar.append(clauseControls(editor));
    add("thalweg-threads", { comments, suggestions, editor });
    Object.assign(window, { container, text, suggestions, editor, problems });
};

window.shown = () => shown(window.editor);

window.select = (pattern) => {
    // It begins an undo step.
    const now = Date.now() + 1000;
    Date.now = () => now;
    window.editor.view.focus();
    select(window.editor, pattern);
};

/** Adds a Quill, and puts its caret after some words. */
window.quillAfter = (words) => {
    if (!window.quill) {
        window.quill = new Quill(add("div"));
        quillCollaboration(window.quill, { text: window.text, container: window.container, onRemoved() {} });
    }
    const shownText = window.quill.getContents().ops.map(({ insert }) => (typeof insert === "string" ? insert : "@")).join("");
    window.quill.setSelection(shownText.indexOf(words) + words.length, 0);
};
