// A contract with thalweg-threads in its margin, and rows with an editor each. ReviewIT calls `start`, and then `review` or `rows`.
import { Editor } from "@tiptap/core";
import { Image } from "@tiptap/extension-image";
import { StarterKit } from "@tiptap/starter-kit";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import "thalweg/elements.css";
import { clearStore, InsecureTokenProvider, SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";

const SCHEMA = { initialObjects: { text: SharedString, first: SharedString, second: SharedString, comments: SharedMap } };
const EXTENSIONS = [StarterKit.configure({ undoRedo: false }), Image];
const clause = (i) => `<p>Clause ${i} says that the supplier delivers the goods within thirty days of the order, and that payment is due on Monday
    after delivery. Late payment carries interest, and either party may end this part with notice.</p>`;

document.documentElement.lang = "en";
document.head.insertAdjacentHTML("beforeend", '<meta name="viewport" content="width=device-width">');
document.body.innerHTML = `
    <style>
        body { font: 15px/1.5 sans-serif; margin: 16px }
        @media (min-width: 50rem) { main { display: grid; grid-template-columns: 1fr 21rem; gap: 1.5rem } }
    </style>
    <main><div id="texts"></div><thalweg-threads layout="margin"></thalweg-threads></main>`;
const threads = document.querySelector("thalweg-threads");

function show(container, text) {
    const [comments, suggestions] = [new Comments({ container, text }), new Suggestions({ container, text })];
    const editor = new Editor({
        element: document.querySelector("#texts").appendChild(document.createElement("div")),
        editorProps: { attributes: { "aria-label": "Text", "role": "textbox" } },
        extensions: [...EXTENSIONS, Collaboration.configure({ text, container, suggestions }),
            CommentHighlights.configure({ comments }), SuggestionHighlights.configure({ suggestions })],
    });
    return { comments, suggestions, editor };
}

const characters = () => window.container.initialObjects.text.collaborative().contents().map(({ insert }) => insert).join("");

function rangeOf(i, words, all = characters()) {
    const from = all.indexOf(words, all.indexOf(`Clause ${i} `));
    return { from, to: from + words.length };
}

async function start({ url, key, id, clauses, user, store }) {
    const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider(key, { id: user.toLowerCase(), name: user }) });
    const container = await client.open(id, SCHEMA, { ...(store && { store }), initialize({ text, first, second }) {
        setInitialContent(text, Array.from({ length: clauses }, (_, i) => clause(i)).join(""), EXTENSIONS);
        setInitialContent(first, "<p>A tent for two</p>", EXTENSIONS);
        setInitialContent(second, "<p>A rope of ten metres</p>", EXTENSIONS);
    } });
    await container.connected();
    const shown = show(container, container.initialObjects.text);
    Object.assign(threads, shown);
    Object.assign(window, shown, { container });
}

/** Adds a thread to each clause and a crowd of them to the middle one, and suggests a change in every third. */
function review(clauses, crowd) {
    const { container } = window;
    const [{ text }, all] = [container.initialObjects, characters()];
    const [bob, cy] = ["Bob", "Cy"].map((name) => ({ container, text, user: { id: name.toLowerCase(), name } }));
    for (let i = 0; i < clauses + crowd; i++) {
        const at = i < clauses ? i : clauses / 2;
        new Comments(i % 2 ? bob : cy).add(rangeOf(at, i < clauses ? "thirty" : "notice", all), `About ${at}${i === 7 ? " @Ada" : ""}`, { mentions: [{ id: "ada", name: "Ada" }] });
    }
    for (let i = clauses - 1; i >= 0; i--) {
        if (i % 3 === 0) {
            new Suggestions(i % 2 ? bob : cy).suggest([{ retain: rangeOf(i, "Monday", all).from }, { delete: 6 }, { insert: `day ${i}` }]);
        }
    }
}

function rows() {
    const { container } = window;
    const shown = [container.initialObjects.first, container.initialObjects.second].map((text) => show(container, text));
    threads.editors = shown.map(({ editor }) => editor);
    window.inRows = shown;
}

const isInWindow = ({ top, bottom, height }) => height > 0 && bottom > 0 && top < innerHeight;
const selectedWords = () => [...CSS.highlights.get("thalweg-selected") ?? []][0]?.getBoundingClientRect();
const selectedCard = () => threads.querySelector("[aria-current]")?.getBoundingClientRect();

/** Whether the window has cards, each of which belongs to a clause in the window and covers no other. */
function isTidy() {
    const cards = [...threads.querySelectorAll(".thalweg-thread")].map((card) => ({ card, box: card.getBoundingClientRect() })).filter(({ box }) => isInWindow(box));
    const clauseOf = (card) => window.editor.view.dom.children[/(?:About|day) (\d+)/.exec(card.textContent)[1]];
    return cards.length > 0 && cards.every(({ card, box }, i) => isInWindow(clauseOf(card).getBoundingClientRect()) && box.top >= (cards[i - 1]?.box.bottom ?? -Infinity));
}

Object.assign(window, {
    start, review, rows, threads, rangeOf, clearStore, isTidy,
    isLevel: () => isInWindow(selectedCard() ?? {}) && Math.abs(selectedCard().top - selectedWords()?.top) < 12,
    isAboveSheet: () => selectedWords()?.top >= 0 && selectedWords().bottom <= selectedCard().top && Math.abs(selectedCard().bottom - visualViewport.height) < 2,
    asks: () => !dispatchEvent(new Event("beforeunload", { cancelable: true })),
    quotes: ({ comments } = window) => comments.threads().map(({ quote, comments: all, orphaned }) => `${orphaned ? "gone " : ""}${quote}: ${all.map(({ body }) => body)}`).join("; "),
});
