// The page of DraggingIT: one editor, and another user who edits its text.
import { EditorView } from "@codemirror/view";
import { Editor } from "@tiptap/core";
import * as codemirror from "thalweg/codemirror";
import { bindInput } from "thalweg/forms";
import { SharedString, ThalwegClient } from "thalweg/app";
import "thalweg/testing";
import * as tiptap from "thalweg/tiptap";
import { extensions } from "./documents.mjs";

const WORDS = "low tide at noon";
const element = document.body.appendChild(document.createElement("div"));
element.style.font = "20px monospace";

const centre = ({ left, top, bottom }) => [left, (top + bottom) / 2];

/* Each has the words in one line. Positions count their characters. */
const editors = {
    tiptap(options) {
        tiptap.setInitialContent(options.text, `<p>${WORDS}</p>`, extensions());
        const editor = new Editor({ element, extensions: [...extensions(), tiptap.Collaboration.configure(options)] });
        const { view } = editor;
        return {
            select: (from, to) => view.focus() ?? editor.commands.setTextSelection({ from: from + 1, to: to + 1 }),
            point: (position) => centre(view.coordsAtPos(position + 1)),
            shown: () => view.state.doc.textContent,
        };
    },
    codemirror(options) {
        codemirror.setInitialContent(options.text, WORDS);
        const view = new EditorView({ doc: WORDS, parent: element, extensions: codemirror.collaboration(options) });
        return {
            select: (anchor, head) => view.focus() ?? view.dispatch({ selection: { anchor, head } }),
            point: (position) => centre(view.coordsAtPos(position)),
            shown: () => view.state.doc.toString(),
        };
    },
    textarea(options) {
        options.text.insertText(0, WORDS);
        const control = element.appendChild(document.createElement("textarea"));
        control.style.cssText = "font: inherit; width: 40ch; padding: 0; border: 0";
        bindInput(control, options);
        const { left, top, width } = control.getBoundingClientRect();
        return {
            select: (from, to) => control.focus() ?? control.setSelectionRange(from, to),
            point: (position) => [left + position * width / 40, top + 10],
            shown: () => control.value,
        };
    },
};

/** Opens another Tiptap, which has no binding. Tiptap moves text between its editors. */
window.openSecond = () => {
    const { view } = new Editor({ element: document.body.appendChild(document.createElement("div")), extensions: extensions() });
    window.second = { point: () => centre(view.coordsAtPos(1)), shown: () => view.state.doc.textContent };
};

window.start = async (name) => {
    const service = ThalwegClient.inMemory();
    const open = (user) => service.client(user).open("notes", { initialObjects: { text: SharedString } });
    const [container, other] = [await open("ada"), await open("bob")];
    const editor = editors[name]({ text: container.initialObjects.text, container });
    await service.settled();
    const text = other.initialObjects.text.collaborative();
    const stored = () => text.contents().map(({ insert }) => insert).join("");
    for (const type of ["dragstart", "drop", "dragend"]) {
        addEventListener(type, () => (window.dragging = type === "dragstart"), true);
    }
    window.editor = {
        ...editor,
        /** Lets the other user delete and insert characters after some text. */
        edit(after, deleted, insert) {
            text.apply([{ retain: stored().indexOf(after) + after.length }, { delete: deleted }, { insert }]);
            return service.settled();
        },
        /** Returns what the editor shows and what the other user has. */
        async texts() {
            await service.settled();
            return [editor.shown(), stored().replace(/[\uFFFC\n]/g, "")];
        },
    };
};
