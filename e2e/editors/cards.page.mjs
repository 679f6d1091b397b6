// A board in React, with one thalweg-editor for all cards. A colleague has another one, without a framework. Tests call `start`.
import { createElement as h, StrictMode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { Comments } from "thalweg/comments";
import "thalweg/editor";
import "thalweg/elements";
import "thalweg/elements.css";
import { Suggestions } from "thalweg/suggestions";

const sf = new SchemaFactory("board");
class Card extends sf.object("Card", { id: sf.identifier, description: sf.handle }) {}
class Board extends sf.object("Board", { cards: sf.array(Card) }) {}
const SCHEMA = { initialObjects: { board: SharedTree, archive: SharedMap, comments: SharedMap } };

const errors = [];
console.error = (...parts) => errors.push(parts.join(" "));
addEventListener("error", ({ message }) => errors.push(message));
addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
document.documentElement.lang = "en";
document.body.innerHTML = "<main></main>";
const root = createRoot(document.querySelector("main"));

/** Without a token, it opens what the store has. */
async function open(url, id, token, options) {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => token ?? new Promise(() => {}) } });
    const container = await client.openExisting(id, SCHEMA, options);
    await (token && container.connected());
    return { container, cards: container.initialObjects.board.viewWith(new TreeViewConfiguration({ schema: Board })).root.cards };
}

/** @param text the index of a card, or any value for the property */
window.show = async (text, more) => {
    const { container, cards } = window.ada;
    flushSync(() => root.render(h(StrictMode, null,
        h("thalweg-editor", { id: "description", container, text: typeof text === "number" ? cards[text].description : text,
            comments: Comments, suggestions: Suggestions, attachments: true, ...more }),
        h("thalweg-threads", { editor: "description" }),
        h("thalweg-status", { container }))));
    window.element = document.querySelector("#description");
    await new Promise((resolve) => setTimeout(resolve));
};

window.start = async ({ url, id, token, other, store }) => {
    [window.ada, window.bob] = await Promise.all([open(url, id, token, store ? { store: "ada" } : {}), open(url, id, other)]);
    window.colleague = Object.assign(document.body.appendChild(document.createElement("thalweg-editor")),
        { tools: "", container: window.bob.container, comments: Comments, suggestions: Suggestions });
    window.follow(0);
    await window.show(0);
};

/** Gives the colleague's editor the string of a card. */
window.follow = (index) => {
    window.colleague.text = window.bob.container.resolve(window.bob.cards[index].description).object;
};

/** Returns the blocks of an editor, with the width of each picture, or the state of its attachment. */
window.shown = ({ dom } = window.element) => {
    const describe = (node) => (node.matches?.("img[src]") ? `[${node.dataset.attachment === "loaded" ? node.naturalWidth : node.dataset.attachment ?? node.alt}]`
        : node.nodeName === "PROGRESS" ? "..." : node.matches?.(".thalweg-caret") ? "" : node.data ?? [...node.childNodes].map(describe).join(""));
    return [...dom.children].map(describe).filter(Boolean).join("|");
};

/** Selects words, or puts the caret behind them. */
window.select = ([words, behind]) => {
    const { editor } = window.element.dom;
    const from = editor.state.doc.textContent.indexOf(words) + 1;
    editor.commands.setTextSelection({ from: behind ? from + words.length : from, to: from + words.length });
    editor.view.dom.focus();
    editor.view.focus();
};

window.button = (name) => [...document.querySelectorAll("thalweg-threads button")].find((each) => (each.textContent.trim() || each.ariaLabel) === name);

/** Drops a picture file at the end of the first block. Tests tell pictures apart by their widths. */
window.drop = async (width) => {
    const canvas = Object.assign(document.createElement("canvas"), { width, height: 20 });
    canvas.getContext("2d").fillRect(0, 0, width, 20);
    const file = new File([await new Promise((resolve) => canvas.toBlob(resolve))], `${width}.png`, { type: "image/png" });
    const { dom } = window.element;
    dom.scrollIntoView();
    const { right, top } = dom.firstElementChild.getBoundingClientRect();
    // Firefox and WebKit do not pass on the files of a DataTransfer that a script has made.
    dom.dispatchEvent(Object.assign(new MouseEvent("drop", { clientX: right - 2, clientY: top + 5, bubbles: true, cancelable: true }),
        { dataTransfer: { files: [file], getData: () => "" } }));
};

/** Delays each upload until the test calls its function in `uploads`, with an error or without. */
window.holdUploads = () => {
    const { container } = window.ada;
    const upload = container.uploadBlob.bind(container);
    window.uploads = [];
    container.uploadBlob = (bytes) => new Promise((resolve, reject) => window.uploads.push((error) => (error ? reject(error) : resolve(upload(bytes)))));
};

Object.assign(window, { errors, SharedString, Card });
