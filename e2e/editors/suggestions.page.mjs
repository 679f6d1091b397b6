// The Tiptap editor of one user, with a list of the suggestions. SuggestionsIT calls `start`.
import { Editor } from "@tiptap/core";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { extensions } from "./documents.mjs";

const STYLE = `body { display: grid; grid-template-columns: 3fr 2fr; gap: 24px; font: 17px/1.5 sans-serif }
    .tiptap { padding: 0 12px; border: 1px solid #999 } td, th { border: 1px solid #bbb; padding: 0 8px } td p, th p, li p { margin: 4px 0 }`;

const add = (parent, name, properties) => parent.appendChild(Object.assign(document.createElement(name), properties));

const describe = ({ author, deleted, inserted, formatted }) =>
    [`${author.name}:`, deleted && `-${deleted}`, inserted && `+${inserted}`, ...formatted].filter(Boolean).join(" ").replaceAll("\n", "¶");

window.start = async ({ url, token, name, offline }) => {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => (offline ? new Promise(() => {}) : token) } });
    const container = await client.open("lease", { initialObjects: { body: SharedString, comments: SharedMap } }, { store: name });
    const [text, user] = [container.initialObjects.body, { id: name, name }];
    const [suggestions, comments] = [new Suggestions({ container, text, user }), new Comments({ container, text, user })];
    add(document.head, "style", { textContent: STYLE });
    const editor = new Editor({
        element: add(document.body, "div"),
        extensions: [
            ...extensions(), Collaboration.configure({ text, container, user, suggestions }), CommentHighlights.configure({ comments }),
            SuggestionHighlights.configure({ suggestions, onSelect: (ids) => (window.selected = ids) }),
        ],
    });
    const side = add(document.body, "div");
    const mode = add(add(side, "label", { textContent: "Suggesting " }), "input", { type: "checkbox", onchange: () => (suggestions.suggesting = mode.checked) });
    const list = add(side, "ol");
    const render = () => {
        Object.assign(mode, { checked: suggestions.suggesting, disabled: !suggestions.canEdit });
        list.replaceChildren();
        for (const suggestion of suggestions.list()) {
            const { id } = suggestion;
            const item = add(list, "li");
            add(item, "span", { textContent: describe(suggestion) });
            add(item, "button", { textContent: "Accept", disabled: !suggestions.canEdit, onclick: () => editor.commands.acceptSuggestion(id) });
            add(item, "button", { textContent: "Decline", disabled: !suggestions.canDecline(id), onclick: () => editor.commands.declineSuggestion(id) });
            suggestions.thread(id, comments)?.comments.forEach(({ author, body }) => add(item, "div", { textContent: `${author.name}: ${body}` }));
        }
    };
    [suggestions, comments].forEach((each) => each.on("changed", render));
    render();
    const rejected = [];
    container.onRejectedEdit(({ reason }) => rejected.push(reason));
    Object.assign(window, { container, text, suggestions, comments, editor, rejected });
};

/** Selects by a piece of text with one | for a caret or two for a range, and begins an undo step that lasts until the next call. */
window.select = (pattern) => {
    const [before, selected = "", after] = pattern.split("|");
    let from;
    window.editor.state.doc.descendants((node, position) => {
        const index = node.isTextblock ? node.textContent.indexOf(pattern.replaceAll("|", "")) : -1;
        from ??= index < 0 ? undefined : position + 1 + index + before.length;
    });
    const now = Date.now() + 1000;
    Date.now = () => now;
    window.editor.view.focus();
    window.editor.commands.setTextSelection({ from, to: after === undefined ? from : from + selected.length });
};

window.listed = () => [...document.querySelectorAll("ol > li > span")].map(({ textContent }) => textContent).join("; ");

/** Returns the highlighted text of a kind, by its author. */
window.highlighted = (kind) => [...document.querySelectorAll(`.thalweg-${kind}`)].map(({ title, textContent }) => `${title}: ${textContent}`).join("; ");
