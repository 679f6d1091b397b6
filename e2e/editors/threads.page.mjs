// A page with Tiptap, a form and thalweg-threads. ThreadsElementIT calls `start`.
import { Editor } from "@tiptap/core";
import { Mention } from "@tiptap/extension-mention";
import { StarterKit } from "@tiptap/starter-kit";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { mentionPicker, messages } from "thalweg/elements";
import "thalweg/elements.css";
import { bindForm, bindInput } from "thalweg/forms";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";

const factory = new SchemaFactory("shop");
class Item extends factory.object("Item", { id: factory.identifier, name: factory.string, price: factory.number }) {}
class Order extends factory.object("Order", { title: factory.string, items: factory.array("Items", Item) }) {}
const VIEW = new TreeViewConfiguration({ schema: Order });
const SCHEMA = { initialObjects: { text: SharedString, note: SharedString, order: SharedTree, comments: SharedMap } };
const USERS = [{ id: "bob", name: "Bob" }, { id: "bo", name: "Bo Lind" }, { id: "cy", name: "<i>Cy</i>" }];
const KeyedMention = Mention.extend({ addAttributes() { return { ...this.parent(), key: { default: null } }; } });

document.documentElement.lang = "en";
document.body.innerHTML = `
    <style>
        body { font-family: system-ui, sans-serif; margin: 16px }
        .tiptap p { margin-block: 3em }
        td input { width: 100%; box-sizing: border-box }
        form input { min-height: 24px }
        @media (min-width: 700px) { main { display: grid; grid-template-columns: 1fr 320px; gap: 24px } }
    </style>
    <main>
        <div>
            <form>
                <label>Title <input name="title"></label>
                <table><tbody data-rows="items"><template><tr>
                    <td><input name="name" aria-label="Name"><td><input name="price" type="number" aria-label="Price">
                </tr></template></tbody></table>
                <label>Note <textarea id="note"></textarea></label>
            </form>
            <div id="text"></div>
        </div>
        <thalweg-threads layout="margin"></thalweg-threads>
    </main>`;

function initialize({ text, note, order }) {
    setInitialContent(text, "<p>Payment within 30 days of delivery.</p><p>The supplier is liable for all damages.</p><p>Either party may cancel.</p>", [StarterKit]);
    note.insertText(0, "Needed by May");
    order.viewWith(VIEW).initialize({ title: "Camp", items: [{ id: "rope", name: "Rope", price: 5 }, { id: "tent", name: "Tent", price: 90 }] });
}

/** Opens the document for a user, without showing it. */
async function join(url, id, token) {
    const container = await new ThalwegClient({ url, tokenProvider: { fetchToken: () => token } }).open(id, SCHEMA, { initialize });
    await container.connected();
    const { text, note, order } = container.initialObjects;
    const [words, notes, fields] = [{ text }, { text: note }, {}].map((options) => new Comments({ container, ...options }));
    const rangeOf = (some) => {
        const from = text.collaborative().contents().map(({ insert }) => insert).join("").indexOf(some);
        return { from, to: from + some.length };
    };
    const suggestions = new Suggestions({ container, text });
    return {
        container, text, note, words, notes, fields, suggestions, rangeOf,
        order: order.viewWith(VIEW).root,
        comment: (some, body, options) => words.add(rangeOf(some), body, options),
        propose(target, proposal, quote) {
            const [id, map] = [fields.add(target, "Why not?", { quote }), container.initialObjects.comments];
            const key = `${id}/${fields.thread(id).comments[0].id}`;
            // Only Java proposes values, and the rule lets no edit add a proposal to a comment.
            const comment = map.get(key);
            map.delete(key);
            map.set(key, { ...comment, proposal });
        },
        suggest: (before, ...edits) => suggestions.suggest([{ retain: rangeOf(before).from }, ...edits]),
        /** Suggests another first letter of a word, with a given id, as Java does for an agent. */
        replace(some, insert, suggestion, author = "bob") {
            const tag = { id: suggestion, author, name: `Assistant for ${author}`, time: Date.now() };
            text.collaborative().apply([{ retain: rangeOf(some).from }, { retain: 1, attributes: { [`$deletion:${author}`]: tag } },
                { insert, attributes: { $insertion: tag } }]);
        },
        remove: (some) => text.removeText(rangeOf(some).from, rangeOf(some).to),
    };
}

window.findUsers = async (query) => USERS.filter(({ name }) => name.toLowerCase().includes(query.toLowerCase()));
let stop;

/** Shows the document of the user `me`, in place of an earlier one. The user `bob` has a connection of his own. */
window.start = async ({ url, id, token, tokenOfBob }) => {
    const bob = await join(url, id, tokenOfBob);
    const me = await join(url, id, token);
    const { container, text, words, suggestions } = me;
    const users = (query, signal) => window.findUsers(query, signal);
    stop?.();
    const editor = new Editor({ element: document.querySelector("#text"), editorProps: { attributes: { "aria-label": "Text", "role": "textbox" } }, extensions: [
        StarterKit.configure({ undoRedo: false }),
        KeyedMention.configure({ suggestion: mentionPicker(users) }),
        Collaboration.configure({ text, container, suggestions }),
        CommentHighlights.configure({ comments: words }),
        SuggestionHighlights.configure({ suggestions }),
    ] });
    const form = bindForm(document.querySelector("form"), { container, value: me.order, comments: me.fields });
    const input = bindInput(document.querySelector("#note"), { container, text: me.note });
    stop = () => [form, input, () => editor.destroy(), () => container.close({ discard: true })].forEach((end) => end());
    const threads = Object.assign(document.querySelector("thalweg-threads"), { comments: [words, me.notes, me.fields], suggestions, editor, form, users });
    Object.assign(window, { me, bob, editor, threads, messages });
};

window.select = (words) => {
    const { editor } = window;
    editor.view.dom.focus();
    editor.state.doc.forEach(({ textContent }, position) => {
        const from = position + 1 + textContent.indexOf(words);
        return from > position && editor.commands.setTextSelection({ from, to: from + words.length });
    });
};

/** Describes the threads that have reached Bob. */
window.stored = () => ["words", "notes", "fields"].flatMap((kind) => window.bob[kind].threads()).map(({ quote, target, resolved, comments }) =>
    `${quote}${target ? `(${target.node}/${target.field})` : ""}${resolved ? " resolved" : ""}: `
    + comments.map(({ body, mentions }) => body + (mentions ? ` [${mentions.map(({ id }) => id).join()}]` : "")).join(", ")).join("; ");

window.highlighted = () => [...CSS.highlights.get("thalweg-selected") ?? []].join();
