// What the pages for React and Vue share. They follow docs/many-documents.md, and show the document in the address's fragment.
import { Editor } from "@tiptap/core";
import Image from "@tiptap/extension-image";
import { StarterKit } from "@tiptap/starter-kit";
import { backendTokens } from "thalweg/backend";
import { Comments } from "thalweg/comments";
import "thalweg/elements";
import "thalweg/elements.css";
import { clearStore, SharedMap, SharedString, ThalwegClient } from "thalweg/full";
import { AttachedImages } from "thalweg/images/tiptap";
import { sendUnsent, unsavedDocumentsStore } from "thalweg/stores";
import { Collaboration } from "thalweg/tiptap";

export const schema = { initialObjects: { text: SharedString, fields: SharedMap, comments: SharedMap } };
export const FIELDS = ["a", "b", "c", "d"];
export const titleOf = (id) => `Page ${id.split("-").at(-1)}`;
export const currentId = () => location.hash.slice(1) || undefined;

/** The query has the options `url`, `store` and `userId`. */
export function createClient(options) {
    return window.client = new ThalwegClient({ ...Object.fromEntries(new URLSearchParams(location.search)), tokenProvider: backendTokens(), ...options });
}

/** Shows the text and the comments of a document, until the returned function is called. */
export function showText(container, element, threads) {
    const editor = window.editor = new Editor({ element, extensions: [StarterKit.configure({ undoRedo: false }), Image,
        Collaboration.configure({ text: container.initialObjects.text, container }),
        // Cleaning would remove the marks of the photos.
        AttachedImages.configure({ container, prepare: (file) => file })] });
    threads.comments = new Comments({ container });
    window.container = container;
    return () => {
        threads.comments = window.container = undefined;
        editor.destroy();
    };
}

/** What the user has entered. A control can be disabled between a test's check and its keys. */
window.entered = [];
addEventListener("input", ({ target }) => window.entered.push(target.value ?? target.textContent), true);

window.addPhoto = async (name) => {
    const canvas = new OffscreenCanvas(8, 8);
    canvas.getContext("2d");
    // Readers ignore what follows the end of a PNG.
    const file = new File([await canvas.convertToBlob(), name], `${name}.png`, { type: "image/png" });
    return window.container !== undefined && window.editor.commands.insertImages([file], window.editor.state.doc.content.size);
};

window.asks = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));
Object.assign(window, { clearStore, sendUnsent, unsavedDocumentsStore });

/** Whether writes fail as with a full disk. Chromium would notice a lowered quota only after up to 30 seconds. */
window.storageFull = false;
for (const [{ prototype }, name] of [[IDBObjectStore, "add"], [IDBObjectStore, "put"], [Storage, "setItem"]]) {
    const write = prototype[name];
    prototype[name] = function (...values) {
        if (window.storageFull && this === localStorage) {
            throw new DOMException("The storage is full", "QuotaExceededError");
        }
        const request = write.apply(this, values);
        if (window.storageFull) {
            request?.addEventListener("success", () => this.transaction.abort());
        }
        return request;
    };
}
