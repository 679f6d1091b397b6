// A bound form with thalweg-editor, beside thalweg-threads. Tests call `render`, and then `start` or `startBoth`.
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import "thalweg/editor";
import { messages } from "thalweg/elements";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { Suggestions } from "thalweg/suggestions";

const SCHEMA = { initialObjects: { body: SharedString, fields: SharedMap, comments: SharedMap } };
const $ = (selector) => document.querySelector(selector);

/** Does what a server would. */
window.render = (html) => {
    document.documentElement.lang = "en";
    document.body.innerHTML = `
        <style>
            :root { color-scheme: light dark; background: Canvas }
            form > p > button { background: Canvas; color: CanvasText }
            body { font: 15px/1.5 sans-serif; margin: 16px }
            @media (min-width: 50rem) { main { display: grid; grid-template-columns: minmax(0, 1fr) 21rem; gap: 1.5rem } }
        </style>
        <main>
            <form>
                <p><label>Name <input name="name"></label></p>
                <thalweg-editor text="body" aria-label="Description">${html}</thalweg-editor>
                <p><button>Submit</button></p>
                <thalweg-status></thalweg-status>
            </form>
            <thalweg-threads layout="margin"></thalweg-threads>
        </main>`;
    Object.assign(window, { element: $("thalweg-editor"), messages, uploads: [], submitted: 0 });
    addEventListener("submit", (event) => (event.preventDefault(), window.submitted++), true);
};

window.start = async ({ url, id }) => {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => window.issueToken() } });
    const container = window.container = await client.openExisting(id, SCHEMA);
    await container.connected();
    const text = container.initialObjects.body;
    const review = { comments: [new Comments({ container }), new Comments({ container, text })],
        suggestions: new Suggestions({ container, text }) };
    window.unbind?.();
    window.unbind = bindForm($("form"), { container, value: container.initialObjects.fields });
    $("thalweg-status").container = container;
    // The list gets the element before that has started, and a new container meets the old comments.
    Object.assign($("thalweg-threads"), { editor: window.element, ...review });
    await new Promise((resolve) => setTimeout(resolve));
    window.element.container = container;
    await new Promise((resolve) => setTimeout(resolve));
    Object.assign(window.element, review, { upload: (file) =>
        new Promise((resolve, reject) => window.uploads.push({ file, resolve, reject })) });
};

/** Adds the editor of a second user below the form. */
window.startBoth = async ({ url, id, tokens: [own, other] }) => {
    window.errors = [];
    addEventListener("error", ({ message }) => window.errors.push(message));
    addEventListener("unhandledrejection", ({ reason }) => window.errors.push(String(reason)));
    window.issueToken = () => own;
    await window.start({ url, id });
    const container = await new ThalwegClient({ url, tokenProvider: { fetchToken: () => other } }).openExisting(id, SCHEMA);
    await container.connected();
    window.colleague = Object.assign(document.body.appendChild(document.createElement("thalweg-editor")),
        { text: "body", tools: "", container, suggestions: new Suggestions({ container, text: container.initialObjects.body }) });
};

/** The name of a menu's button ends with its active item. */
window.tool = (name) => window.element.querySelector(`[role=toolbar] :is([aria-label="${name}"], [aria-label^="${name}: "])`);

window.textNode = (words, box = window.element.dom) => {
    const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    while (walker.nextNode() && !walker.currentNode.data.includes(words));
    return walker.currentNode;
};

/** Selects words, or puts the caret behind them. */
window.select = ([words, behind]) => new Promise((resolve) => {
    const node = window.textNode(words);
    const end = node.data.indexOf(words) + words.length;
    window.element.dom.focus();
    getSelection().removeAllRanges();
    getSelection().setBaseAndExtent(node, behind ? end : end - words.length, node, end);
    document.addEventListener("selectionchange", resolve, { once: true });
});

window.picture = () => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 240, height: 80 });
    Object.assign(canvas.getContext("2d"), { fillStyle: "steelblue" }).fillRect(0, 0, 240, 80);
    return canvas.toDataURL();
};

/** Pastes or drops HTML, or else a picture file. */
window.transfer = async ([type, html]) => {
    const data = new DataTransfer();
    const box = $("thalweg-editor [role=textbox]");
    if (html) {
        data.setData("text/html", html.replace("PICTURE", window.picture()));
    } else {
        data.items.add(new File([await (await fetch(window.picture())).blob()], `${type}.png`, { type: "image/png" }));
    }
    const { left, top } = box.firstElementChild.getBoundingClientRect();
    box.dispatchEvent(type === "paste" ? new ClipboardEvent(type, { clipboardData: data, bubbles: true, cancelable: true })
        : new DragEvent(type, { dataTransfer: data, clientX: left + 1, clientY: top + 5, bubbles: true, cancelable: true }));
};
