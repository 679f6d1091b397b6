// The Tiptap editor of one user, with a form for comments. CommentsIT calls `start`.
import { Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Collaboration } from "thalweg/tiptap";

const schema = { initialObjects: { body: SharedString, cards: SharedMap, comments: SharedMap } };

/** Shows the part `body`, or the string behind a handle in `cards`. */
window.start = async ({ url, id, token, user, card, offline }) => {
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => (offline ? new Promise(() => {}) : token) } });
    const container = await client.open(id, schema, { store: user, undoAll: card });
    const { body, cards } = container.initialObjects;
    const text = card ? container.resolve(cards.get("card")).object : body;
    const comments = new Comments({ container, text, user: { id: user, name: user } });
    const input = document.body.appendChild(document.createElement("input"));
    const editor = new Editor({
        element: document.body.appendChild(document.createElement("div")),
        extensions: [
            StarterKit.configure({ undoRedo: false }),
            Collaboration.configure({ text, container, part: card ? "cards" : undefined }),
            CommentHighlights.configure({ comments, onSelect: (ids) => (window.selected = ids.map((each) => comments.thread(each).quote)) }),
        ],
    });
    input.addEventListener("keydown", ({ key }) => key === "Enter" && editor.commands.addComment(input.value));
    const rejected = [];
    container.onRejectedEdit(({ reason }) => rejected.push(reason));
    Object.assign(window, { client, container, text, comments, editor, rejected });
};

/** Returns the position of some words in the editor. */
window.positionOf = (words) => {
    let found;
    window.editor.state.doc.descendants((node, position) => {
        found ??= node.isTextblock && node.textContent.includes(words) ? position + 1 + node.textContent.indexOf(words) : undefined;
    });
    return found;
};

/** Describes each thread by its highlighted words and its comments. */
window.shown = () => window.comments.threads().map(({ id, quote, orphaned, resolved, comments }) => {
    const words = [...document.querySelectorAll(`[data-thread="${id}"]`)].map(({ textContent }) => textContent).join("");
    const state = (orphaned ? ` gone: ${quote}` : "") + (resolved ? ` resolved by ${resolved.author.name}` : "");
    return `[${words}]${state} ${comments.map(({ author, body, edited }) => `${author.name}: ${body}${edited ? "*" : ""}`).join(", ")}`;
}).join("; ");
