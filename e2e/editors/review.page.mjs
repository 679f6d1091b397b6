// The sessions of review-session.mjs in a browser. SuggestionsIT calls `start`, and then performs what `next` returns.
import "thalweg/testing";
import { review } from "./review-session.mjs";

let [report, resume] = [];

function request(command) {
    return new Promise((resolve) => {
        resume = resolve;
        report(command);
    });
}

/* Returns a point beside a position, towards the next character. */
function pointAt({ view }, position) {
    const { left, top, bottom } = view.coordsAtPos(position, 1);
    return [left + 2, (top + bottom) / 2];
}

const input = {
    type: (_, text) => request(["type", text]),
    press: (_, key) => request(["press", key.replace("Control", "ControlOrMeta")]),
    drag(editor, target) {
        const { doc, selection: { from, to } } = editor.state;
        let letter;
        doc.nodesBetween(from, to, (node, position) => void (letter ??= node.isText ? Math.max(from, position) : undefined));
        editor.view.dom.scrollIntoView();
        return request(["drag", [...pointAt(editor, letter), ...pointAt(editor, target)].join(" ")]);
    },
};

/** Resolves with the first command. The last one is `done` or `failed`. */
window.start = (seed) => new Promise((resolve) => {
    report = resolve;
    review(seed, input).then(() => report(["done", ""]), ({ message }) => report(["failed", message]));
});

window.next = () => new Promise((resolve) => {
    report = resolve;
    resume();
});
