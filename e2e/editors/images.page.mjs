// The editor of one user, with images and a button that chooses one. ImagesIT calls `start`.
import { Editor, getSchema } from "@tiptap/core";
import Image from "@tiptap/extension-image";
import { baseKeymap } from "@tiptap/pm/commands";
import { keymap } from "@tiptap/pm/keymap";
import { EditorState } from "@tiptap/pm/state";
import { EditorView } from "@tiptap/pm/view";
import { StarterKit } from "@tiptap/starter-kit";
import { clearStore, SharedString, ThalwegClient } from "thalweg/app";
import { cleanImage, showImages } from "thalweg/images";
import { attachedImages } from "thalweg/images/prosemirror";
import { AttachedImages } from "thalweg/images/tiptap";
import { collaboration, redo, undo } from "thalweg/prosemirror";
import { statusStore } from "thalweg/stores";
import { Suggestions } from "thalweg/suggestions";
import { Collaboration } from "thalweg/tiptap";

const add = (name, properties) => document.body.appendChild(Object.assign(document.createElement(name), properties));

function createProseMirror(options, images) {
    const plugins = [collaboration(options), attachedImages(images), keymap({ ...baseKeymap, "Mod-z": undo, "Mod-y": redo })];
    const state = EditorState.create({ schema: getSchema([StarterKit, Image]), plugins });
    return { view: new EditorView(add("div"), { state, attributes: { style: "white-space: pre-wrap" } }) };
}

/** With `unattached`, the editor lacks the extension for attached images. `image` can be false. */
window.start = async ({ url, id, token, name, offline, unattached, plain, image, clean, nonce }) => {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => (offline ? new Promise(() => {}) : token) } });
    const container = await client.open(id, { initialObjects: { body: SharedString } }, { store: name });
    const text = container.initialObjects.body;
    const suggestions = new Suggestions({ container, text, user: { id: name, name } });
    const errors = [];
    const images = { container, maxBytes: 100_000, onError: ({ message }) => errors.push(message), prepare: clean && ((file) => cleanImage(file, clean)) };
    const editor = plain ? createProseMirror({ text, container }, images) : new Editor({
        element: add("div"),
        injectNonce: nonce,
        extensions: [
            StarterKit.configure({ undoRedo: false }), ...image === false ? [] : [Image.configure(image)],
            ...unattached ? [Collaboration.configure({ text, container })] : [
                Collaboration.configure({ text, container, suggestions }),
                AttachedImages.configure(images),
            ],
        ],
    });
    add("input", { type: "file", multiple: true, onchange: ({ target }) => editor.chain().focus().insertImages(target.files).run() });
    container.onRejectedEdit(({ reason }) => errors.push(reason));
    const status = statusStore(container);
    status.subscribe(() => (window.saved = !status.get().unsaved && status.get().stored));
    Object.assign(window, { client, container, suggestions, editor, errors, showImages, cleanImage, documentStatus: status });
};

window.clearStore = clearStore;

/** Returns a PNG image. Tests tell images apart by their widths. */
window.picture = (width) => {
    const canvas = new OffscreenCanvas(width, 20);
    canvas.getContext("2d").fillRect(0, 0, width, 20);
    return canvas.convertToBlob();
};

/** Returns the blocks of the editor, with the width of each image that it shows, or the state of its attachment. */
window.shown = () => {
    const describe = (node) => (node.matches?.("img[src]") ? `[${node.dataset.attachment === "loaded" ? node.naturalWidth : node.dataset.attachment}]`
        : node.nodeName === "PROGRESS" ? "..." : node.data ?? [...node.childNodes].map(describe).join(""));
    return [...window.editor.view.dom.children].map(describe).filter(Boolean).join("|");
};

/** Delays the uploads until `release` is called. */
window.holdUploads = () => {
    const { container } = window;
    const held = new Promise((resolve) => (window.release = resolve));
    const upload = container.uploadBlob.bind(container);
    container.uploadBlob = (bytes) => held.then(() => upload(bytes));
};
