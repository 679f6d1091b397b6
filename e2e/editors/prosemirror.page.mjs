// Two users' editors in one page, each with its own connection to a service. ProseMirrorIT calls `start`.
import { Editor } from "@tiptap/core";
import { baseKeymap } from "@tiptap/pm/commands";
import { keymap } from "@tiptap/pm/keymap";
import { DOMParser } from "@tiptap/pm/model";
import { EditorState } from "@tiptap/pm/state";
import { EditorView } from "@tiptap/pm/view";
import * as app from "thalweg/app";
import * as local from "thalweg/local";
import * as prosemirror from "thalweg/prosemirror";
import * as tiptap from "thalweg/tiptap";
import { extensions, schema } from "./documents.mjs";

const bindings = {
    prosemirror: {
        fill: (text, html) => prosemirror.setInitialContent(text, DOMParser.fromSchema(schema).parse(new window.DOMParser().parseFromString(html, "text/html").body)),
        create(element, options) {
            const keys = keymap({ ...baseKeymap, "Mod-z": prosemirror.undo, "Mod-y": prosemirror.redo });
            const state = EditorState.create({ schema, plugins: [prosemirror.collaboration(options), keys] });
            const view = new EditorView(element, { state, attributes: { style: "white-space: pre-wrap" } });
            return { view, destroy: () => view.destroy() };
        },
    },
    tiptap: {
        fill: (text, html) => tiptap.setInitialContent(text, html, extensions()),
        create: (element, options) => new Editor({ element, extensions: [...extensions(), tiptap.Collaboration.configure(options)] }),
    },
};

const kinds = {
    async SharedString(url, id, name, fill, key = "12345") {
        const client = new app.ThalwegClient({ url, tokenProvider: new app.InsecureTokenProvider(key, name) });
        const container = await client.open(id, { initialObjects: { text: app.SharedString } }, { initialize: ({ text }) => fill(text) });
        return { text: container.initialObjects.text, container };
    },
    async TextDocument(url, id, name, fill) {
        const { text, session } = await local.openText(id, { url, tokenProvider: new local.InsecureTokenProvider("12345", name) });
        fill(text);
        return { text, session };
    },
};

window.start = async ({ url, binding, kind, html, key }) => {
    const id = crypto.randomUUID();
    const { fill, create } = bindings[binding];
    for (const name of ["ada", "bob"]) {
        const options = await kinds[kind](url, id, name, (text) => fill(text, html), key);
        const synced = () => (options.container ?? options.session).synced();
        await synced();
        const element = document.body.appendChild(Object.assign(document.createElement("div"), { id: name }));
        const user = window[name] = { text: options.text.collaborative(), synced, writes: 0, container: options.container };
        user.text.on("changed", (event) => void (user.writes += event.local ? 1 : 0));
        user.open = (readOnly) => void (user.editor = create(element, { ...options, user: { name: `<i>${name}</i>` }, readOnly }));
        user.open(false);
    }
};

/** Returns the document that both editors show and their texts stand for, or else all four. */
window.shown = () => {
    const all = [window.ada, window.bob].flatMap(({ editor, text }) => [editor.view.state.doc, prosemirror.readDocument(text, schema)]);
    return [...new Set(all.map(String))].join(" but ");
};
