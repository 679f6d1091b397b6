// Gives Node.js a page, and does what a browser does for keys, the clipboard and dragging. Import it before the editors.
import { JSDOM } from "jsdom";

const { window } = new JSDOM("<!doctype html><body></body>", { pretendToBeVisual: true });
for (const name of ["window", "document", "navigator", "Node", "Element", "HTMLElement", "KeyboardEvent", "getComputedStyle", "requestAnimationFrame"]) {
    Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
}
globalThis.ClipboardEvent = window.Event;

function transfer() {
    const data = new Map();
    return { files: [], clearData: () => data.clear(), setData: (type, value) => data.set(type, value), getData: (type) => data.get(type) ?? "" };
}

export const clipboardData = transfer();

/* Returns whether the browser would go on to its default action. */
function fire(view, event, members) {
    const errors = [];
    const report = ({ error }) => errors.push(error);
    // There is no layout.
    Object.assign(view, { scrollToSelection() {}, endOfTextblock: (direction, { selection: { $head } } = view.state) =>
        $head.parentOffset === (/up|left|backward/.test(direction) ? 0 : $head.parent.content.size) });
    window.addEventListener("error", report);
    const proceeds = view.dom.dispatchEvent(Object.assign(event, members));
    window.removeEventListener("error", report);
    if (errors.length > 0) {
        throw errors[0];
    }
    return proceeds;
}

const OPTIONS = { bubbles: true, cancelable: true };
const CLIPBOARD = { "Control+c": "copy", "Control+x": "cut", "Control+v": "paste" };

export const input = {
    async type({ view }, text) {
        for (const character of text) {
            fire(view, new window.KeyboardEvent("keydown", { ...OPTIONS, key: character }));
            const { from, to } = view.state.selection;
            const typed = () => view.state.tr.insertText(character);
            if (!view.someProp("handleTextInput", (handle) => handle(view, from, to, character, typed))) {
                view.dispatch(typed());
            }
            await Promise.resolve();
        }
    },

    async press({ view }, key) {
        if (key in CLIPBOARD) {
            fire(view, new window.Event(CLIPBOARD[key], OPTIONS), { clipboardData });
        } else if (fire(view, new window.KeyboardEvent("keydown", { ...OPTIONS, key: key.replace("Control+", ""), ctrlKey: key.startsWith("Control+") }))) {
            const { selection: { $head }, tr } = view.state;
            if (key === "Backspace" && $head.nodeBefore?.isText || key === "Delete" && $head.nodeAfter?.isText) {
                const from = $head.pos - (key === "Delete" ? 0 : 1);
                view.dispatch(tr.delete(from, from + 1));
            }
        }
    },

    /** @param target a position, or a function that runs during the drag and returns one */
    async drag({ view }, target, ctrlKey = false) {
        const dataTransfer = transfer();
        for (const [type, place] of [["dragstart", view.state.selection.from], ["drop", target]]) {
            const pos = typeof place === "function" ? await place() : place;
            view.posAtCoords = () => ({ pos, inside: -1 });
            fire(view, new window.Event(type, OPTIONS), { dataTransfer, ctrlKey });
        }
    },
};
