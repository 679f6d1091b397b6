// An offer with a text and rows, as staff and customers see it. InternalNotesIT calls `start`.
import { Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { openInternal } from "thalweg/comments/internal";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { sendUnsent } from "thalweg/stores";
import { Collaboration, setInitialContent } from "thalweg/tiptap";

const factory = new SchemaFactory("shop");
class Item extends factory.object("Item", { id: factory.identifier, name: factory.string }) {}
class Order extends factory.object("Order", { title: factory.string, items: factory.array("Items", Item) }) {}
class Terms extends factory.object("Terms", { supplier: factory.string }) {}
const [ORDER, TERMS] = [Order, Terms].map((schema) => new TreeViewConfiguration({ schema }));
const SCHEMA = { initialObjects: { text: SharedString, order: SharedTree, comments: SharedMap } };
const HIDDEN = { initialObjects: { costs: SharedMap, terms: SharedTree } };

document.documentElement.lang = "en";
document.body.innerHTML = `
    <style>
        body { font-family: system-ui, sans-serif; margin: 16px }
        main { display: grid; grid-template-columns: 1fr 320px; gap: 24px }
        form input { min-height: 24px }
    </style>
    <main>
        <div>
            <form id="order">
                <label>Title <input name="title"></label>
                <div data-rows="items"><template><p><label>Name <input name="name"></label></p></template></div>
            </form>
            <form id="costs"></form>
            <form id="terms"></form>
            <div id="text"></div>
        </div>
        <thalweg-threads layout="margin"></thalweg-threads>
    </main>`;

function initialize({ text, order }) {
    setInitialContent(text, "<p>Payment within 30 days of delivery.</p><p>The price is 900 euros in all.</p>", [StarterKit]);
    order.viewWith(ORDER).initialize({ title: "Camp", items: [{ id: "tent", name: "Tent" }] });
}

/* The hidden fields come first in the row, whose first text would otherwise name it in a thread for everyone. */
function addHiddenFields({ container }) {
    const { costs, terms } = container.initialObjects;
    bindForm(document.forms.costs, { container, value: costs });
    bindForm(document.forms.terms, { container, value: terms.viewWith(TERMS).root });
    document.querySelector("[data-rows] p").insertAdjacentHTML("afterbegin",
        '<label>Cost <input form="costs" name="tent"></label> <label>Supplier <input form="terms" name="supplier"></label> ');
}

const clientOf = ({ url, tokens }) => new ThalwegClient({ url, store: "offers", tokenProvider: { fetchToken: ({ documentId }) =>
    (window.isOffline ? Promise.reject(new Error("offline")) : tokens[documentId] ?? Promise.reject(Object.assign(new Error("refused"), { canRetry: false }))) } });

window.start = async (options) => {
    const client = clientOf(options);
    const container = await client.open(options.id, SCHEMA, { initialize });
    const { text, order } = container.initialObjects;
    const [words, fields] = [new Comments({ container, text }), new Comments({ container })];
    const beside = openInternal(client, container, HIDDEN, { initialize: ({ terms }) => terms.viewWith(TERMS).initialize({ supplier: "" }) });
    const internal = beside.then((opened) => opened?.comments({ text }));
    const editor = new Editor({ element: document.querySelector("#text"), editorProps: { attributes: { "aria-label": "Text", "role": "textbox" } }, extensions: [
        StarterKit.configure({ undoRedo: false }),
        Collaboration.configure({ text, container, user: { name: "User" } }),
        CommentHighlights.configure({ comments: words, internal }),
    ] });
    const form = bindForm(document.forms.order, { container, value: order.viewWith(ORDER).root });
    const threads = Object.assign(document.querySelector("thalweg-threads"), { comments: [words, fields], editor, form });
    const opened = await beside;
    if (opened) {
        threads.comments = [words, fields, await internal, await opened.comments()];
        addHiddenFields(opened);
    }
    Object.assign(window, { client, container, editor, threads, beside: opened });
};

window.sendUnsent = async (options) => (await sendUnsent(clientOf(options))).map(({ id, error }) => `${id}: ${error}`);

window.select = (words) => {
    const { editor } = window;
    editor.view.dom.focus();
    editor.state.doc.forEach(({ textContent }, position) => {
        const from = position + 1 + textContent.indexOf(words);
        return from > position && editor.commands.setTextSelection({ from, to: from + words.length });
    });
};

const result = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));

async function leaves(value) {
    if (value instanceof Blob || value instanceof ArrayBuffer || ArrayBuffer.isView(value) || typeof value === "string") {
        return [btoa(Array.from(new Uint8Array(await new Blob([value]).arrayBuffer()), (byte) => String.fromCodePoint(byte)).join(""))];
    }
    return (await Promise.all(Object.entries(Object(value)).flat().map(leaves))).flat();
}

/** Returns all keys and values that the origin has stored, in base64. */
window.storage = async () => {
    const all = [{ ...localStorage }, { ...sessionStorage }];
    for (const { name } of await indexedDB.databases()) {
        const database = await result(indexedDB.open(name));
        for (const table of database.objectStoreNames) {
            const store = database.transaction(table).objectStore(table);
            all.push(name, await Promise.all([result(store.getAllKeys()), result(store.getAll())]));
        }
        database.close();
    }
    return leaves(all);
};
