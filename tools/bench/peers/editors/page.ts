// What EditorsBenchmark.java runs in a browser: one editor types, and another one receives the keystrokes later.
import { Schema, type Node } from "prosemirror-model";
import { EditorState, Plugin, TextSelection } from "prosemirror-state";
import type { Step } from "prosemirror-transform";
import { EditorView } from "prosemirror-view";
import { Comments } from "thalweg/comments";
import { commentHighlights } from "thalweg/comments/prosemirror";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/full";
import { TextDocument } from "thalweg/local";
import { collaboration, setInitialContent } from "thalweg/prosemirror";
import { Suggestions } from "thalweg/suggestions";
import { suggestionHighlights } from "thalweg/suggestions/prosemirror";
import "thalweg/testing";
import { initProseMirrorDoc, prosemirrorToYXmlFragment, ySyncPlugin, yUndoPlugin } from "y-prosemirror";
import * as Y from "yjs";

const LETTERS_PER_PARAGRAPH = 20;
const THREADS = 1000;
const SUGGESTIONS = 1000;
const SENTENCE = "The ferry leaves the harbour at noon and is back by evening.";

const schema = new Schema({
    nodes: { doc: { content: "paragraph+" }, paragraph: { content: "text*", toDOM: () => ["p", 0] }, text: {} },
    marks: { bold: { toDOM: () => ["b", 0] } },
});

interface Pair {
    readonly sender: EditorView;
    readonly receiver: EditorView;
    /** Encodes the last keystroke, unless the product does that by itself. */
    readonly encode?: () => void;
    /** Does the work of a service. */
    readonly forward?: () => Promise<void>;
    /** Lets the receiver process the keystrokes one by one. */
    readonly deliver: () => unknown;
}

let transactions = 0;
const counter = new Plugin({ state: { init() {}, apply: (tr) => void (transactions += tr.docChanged ? 1 : 0) } });

/* The elements are not in the page, so nothing is laid out. */
function view(plugins: Plugin[], doc?: Node): EditorView {
    return new EditorView(document.createElement("div"), {
        state: EditorState.create({ schema, doc, plugins: [...plugins, counter] }),
    });
}

const products: Record<string, (doc: Node) => Pair | Promise<Pair>> = {
    alone(doc) {
        const steps: Step[] = [];
        const receiver = view([], doc);
        return {
            sender: view([new Plugin({ state: { init() {}, apply: (tr) => void steps.push(...tr.steps) } })], doc),
            receiver,
            deliver: () => steps.splice(0).forEach((step) => receiver.dispatch(receiver.state.tr.step(step))),
        };
    },

    yjs(content) {
        const ada = new Y.Doc();
        const bob = new Y.Doc();
        prosemirrorToYXmlFragment(content, ada.getXmlFragment());
        Y.applyUpdate(bob, Y.encodeStateAsUpdate(ada));
        const [sender, receiver] = [ada, bob].map((each) => {
            const { doc, mapping } = initProseMirrorDoc(each.getXmlFragment(), schema);
            return view([ySyncPlugin(each.getXmlFragment(), { mapping }), yUndoPlugin()], doc);
        });
        const updates: Uint8Array[] = [];
        ada.on("update", (update: Uint8Array) => updates.push(update));
        return {
            sender: sender!,
            receiver: receiver!,
            deliver: () => updates.splice(0).forEach((update) => Y.applyUpdate(bob, update, "remote")),
        };
    },

    text(doc) {
        const ada = new TextDocument("ada");
        const bob = new TextDocument("bob");
        setInitialContent(ada, doc);
        bob.merge(ada.encode());
        const updates: Uint8Array[] = [];
        let sent = ada.events;
        return {
            sender: view([collaboration({ text: ada })]),
            receiver: view([collaboration({ text: bob })]),
            encode() {
                updates.push(ada.encodeFrom(sent));
                sent = ada.events;
            },
            deliver: () => updates.splice(0).forEach((update) => bob.merge(update)),
        };
    },

    string: (doc) => sharedString(doc, ({ initialObjects: { text } }) => view([collaboration({ text })])),

    threads: (doc) =>
        sharedString(
            doc,
            (container, isSender) => {
                const { text } = container.initialObjects;
                const comments = new Comments({ container, text, user: { id: "ada", name: "Ada" } });
                wordsOf(doc.childCount, isSender ? THREADS : 0).forEach((word) => comments.add(word, "Is that so?"));
                comments.on("changed", () => comments.threads());
                return view([collaboration({ text }), commentHighlights({ comments, onSelect() {} })]);
            },
            { ".thalweg-comment": THREADS },
        ),

    editingFirst: (doc) => withSuggestions(doc, 0, false),
    editing: (doc) => withSuggestions(doc, SUGGESTIONS, false),
    suggestingFirst: (doc) => withSuggestions(doc, 0, true),
    suggesting: (doc) => withSuggestions(doc, SUGGESTIONS, true),
};

/* Returns words that are spread evenly over the paragraphs. The first of each is the word into which is typed. */
function wordsOf(paragraphs: number, count: number): { from: number; to: number }[] {
    const words = [...SENTENCE.matchAll(/\w+/g)];
    return Array.from({ length: count }, (_, i) => {
        const { 0: word, index } = words[(5 + Math.floor(i / paragraphs)) % words.length]!;
        const from = (i % paragraphs) * (SENTENCE.length + 2) + 1 + index;
        return { from, to: from + word.length };
    });
}

/* Another user has suggested to replace each of the words. */
function withSuggestions(doc: Node, count: number, suggesting: boolean): Promise<Pair> {
    return sharedString(
        doc,
        (container, isSender) => {
            const { text } = container.initialObjects;
            const reviewer = new Suggestions({ container, text, user: { id: "eve", name: "Eve" } });
            for (const { from, to } of wordsOf(doc.childCount, isSender ? count : 0).sort(
                (one, other) => other.from - one.from,
            )) {
                reviewer.suggest([{ retain: from }, { delete: to - from }, { insert: "x" }]);
            }
            const suggestions = new Suggestions({ container, text, user: { id: "ada", name: "Ada" } });
            suggestions.suggesting = suggesting;
            suggestions.on("changed", () => suggestions.list());
            return view([collaboration({ text, suggestions }), suggestionHighlights({ suggestions, onSelect() {} })]);
        },
        { ".thalweg-insertion": count, ".thalweg-deletion": count },
    );
}

const PARTS = { initialObjects: { text: SharedString, comments: SharedMap } };
const openDocument = (client: ThalwegClient, doc: Node) =>
    client.open("text", PARTS, { initialize: ({ text }) => void setInitialContent(text, doc) });

/** @param highlights how many elements of each selector the editors must have */
async function sharedString(
    doc: Node,
    edit: (container: Awaited<ReturnType<typeof openDocument>>, isSender: boolean) => EditorView,
    highlights: Record<string, number> = {},
): Promise<Pair> {
    const service = ThalwegClient.inMemory();
    const ada = service.client("ada", { summaries: false });
    const bob = service.client("bob", { summaries: false });
    const open = async (client: ThalwegClient) => edit(await openDocument(client, doc), client === ada);
    const run = async (client?: ThalwegClient) => {
        service.resume(client);
        await service.settled();
        service.pause();
    };
    const sender = await open(ada);
    const receiver = await open(bob);
    await run();
    for (const [selector, count] of Object.entries(highlights)) {
        if ([sender, receiver].some(({ dom }) => dom.querySelectorAll(selector).length !== count)) {
            throw new Error(`an editor does not have ${count} highlights ${selector}`);
        }
    }
    return { sender, receiver, forward: () => run(ada), deliver: () => run(bob) };
}

const channel = new MessageChannel();

/* A service document sends its edits by a timer. The message keeps the browser from delaying nested timers. */
function nextTurn(): Promise<unknown> {
    return new Promise((resolve) => {
        channel.port1.onmessage = () => setTimeout(resolve);
        channel.port2.postMessage(null);
    });
}

let pair: Pair;
let typed = 0;

async function prepare(product: string, paragraphs: number): Promise<void> {
    pair = await products[product]!(
        schema.node(
            "doc",
            null,
            Array.from({ length: paragraphs }, () => schema.node("paragraph", null, schema.text(SENTENCE))),
        ),
    );
}

async function type(keystrokes: number): Promise<void> {
    const { sender, encode } = pair;
    for (let i = 0; i < keystrokes; i++, typed++) {
        const { tr } = sender.state;
        if (typed % LETTERS_PER_PARAGRAPH === 0) {
            const index = ((typed / LETTERS_PER_PARAGRAPH) * 37 + 50) % tr.doc.childCount;
            tr.setSelection(TextSelection.create(tr.doc, tr.doc.resolve(0).posAtIndex(index) + 31));
        }
        sender.dispatch(tr.insertText(SENTENCE[typed % SENTENCE.length]!));
        encode?.();
        await nextTurn();
    }
}

async function receive(keystrokes: number): Promise<void> {
    transactions = 0;
    await pair.deliver();
    if (transactions !== keystrokes || !pair.receiver.state.doc.eq(pair.sender.state.doc)) {
        throw new Error(
            `the receiver has another document, or has made ${transactions} transactions for ${keystrokes} keystrokes`,
        );
    }
}

Object.assign(globalThis, { prepare, type, receive, forward: () => pair.forward?.() });
