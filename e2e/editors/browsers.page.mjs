// The page of browsers.test.mjs: three editors and a form on documents in a store, and a second user without one.
import { defaultKeymap } from "@codemirror/commands";
import { EditorView, keymap } from "@codemirror/view";
import { Editor } from "@tiptap/core";
import StarterKit from "@tiptap/starter-kit";
import Quill from "quill";
import "quill/dist/quill.core.css";
import * as codemirror from "thalweg/codemirror";
import { bindForm } from "thalweg/forms";
import { InsecureTokenProvider, SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { openText } from "thalweg/local";
import * as quill from "thalweg/quill";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";

const { url, id } = Object.fromEntries(new URLSearchParams(location.search));
const SCHEMA = { initialObjects: { text: SharedString, letter: SharedString, fields: SharedMap } };

async function show(name, store) {
    const options = { url, tokenProvider: new InsecureTokenProvider("12345", name), store };
    const container = await new ThalwegClient(options).open(id, SCHEMA);
    const local = await openText(id, options);
    const { text, letter, fields } = container.initialObjects;
    const { children: [element, paper, parent, form] } = document.body.appendChild(Object.assign(document.createElement("div"), {
        id: name,
        innerHTML: `<div></div><div style="height: auto"></div><div></div>
            <form><textarea name="reason"></textarea><input name="amount" type="number"><input name="urgent" type="checkbox"></form>
            <a href="?away">Away</a>`,
    }));
    const suggestions = new Suggestions({ container, text });
    const editor = new Editor({ element, extensions: [
        StarterKit.configure({ undoRedo: false }),
        Collaboration.configure({ text, container, suggestions, user: { name } }),
        SuggestionHighlights.configure({ suggestions }),
    ] });
    const writer = new Quill(paper);
    quill.collaboration(writer, { text: letter, container, user: { name } });
    const view = new EditorView({ parent, doc: local.text.text, extensions: [
        keymap.of(defaultKeymap),
        codemirror.collaboration({ ...local, user: { name } }),
    ] });
    bindForm(form, { value: fields, container });
    const shown = () => ({
        tiptap: editor.getText({ blockSeparator: "\n" }),
        quill: writer.getText().slice(0, -1),
        codemirror: view.state.doc.toString(),
        form: form.reason.value,
    });
    return { connections: [container, local.session], fields, suggestions, shown };
}

window.errors = [];
addEventListener("error", ({ message }) => window.errors.push(message));
addEventListener("unhandledrejection", ({ reason }) => window.errors.push(String(reason)));
if (id) {
    window.users = { ada: await show("ada", id), bob: await show("bob") };
}
