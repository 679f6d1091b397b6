// Editors with comments and without a DOM, on replicas whose messages a test delivers.
import assert from "node:assert/strict";
import { Comments } from "thalweg/comments";
import { addComment, commentHighlights } from "thalweg/comments/prosemirror";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { setInitialContent } from "thalweg/prosemirror";
import { Editor } from "./replicas.mjs";

const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };

class CommentedEditor extends Editor {
    constructor(container, name) {
        const { text } = container.initialObjects;
        const comments = new Comments({ container, text, user: { id: name, name: name.toUpperCase() } });
        const highlights = commentHighlights({ comments });
        super({ text, container }, { plugins: [highlights] });
        Object.assign(this, { comments, highlights });
    }

    /** Adds a thread to the selection, and returns its id. */
    comment(body) {
        const before = this.comments.threads();
        return this.run(addComment(body)).comments.threads().find((thread) => !before.includes(thread)).id;
    }

    cut() {
        const slice = this.state.selection.content();
        this.edit((tr) => tr.deleteSelection());
        return slice;
    }

    paste(slice) {
        return this.edit((tr) => tr.replaceSelection(slice));
    }

    /** Drags a child of the document to before another one. */
    moveBlock(index, target) {
        const [node, start, gap] = [this.doc.child(index), ...[index, target].map((i) => this.doc.resolve(0).posAtIndex(i))];
        return this.edit((tr) => tr.insert(gap, node).delete(tr.mapping.map(start), tr.mapping.map(start) + node.nodeSize));
    }

    /** Returns the highlighted words of a thread, or undefined. */
    highlighted(id) {
        const found = this.highlights.props.decorations(this.state).find(undefined, undefined, ({ thread }) => thread === id);
        return found.toSorted((a, b) => a.from - b.from).map(({ from, to }) => this.doc.textBetween(from, to)).join("\n") || undefined;
    }
}

/** Returns the words on which an interval is. */
export function storedWords(text, id) {
    const { start = 0, end = -1 } = text.getIntervalCollection("part:comments").getIntervalById(id) ?? {};
    return start >= 0 && start <= end ? text.getText(start, end + 1).replaceAll(/^\n+|\n+$/g, "").replaceAll(/\n+/g, "\n") : "";
}

export async function openCommented(t, names, content, options) {
    // Each edit is an undo step.
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const clients = names.map((name) => service.client(name));
    const editors = [];
    for (const [i, client] of clients.entries()) {
        const container = await client.open("text", SCHEMA, { ...options, initialize: ({ text }) => setInitialContent(text, content) });
        editors.push(new CommentedEditor(container, names[i]));
    }
    async function exchange(...indexes) {
        for (const index of indexes) {
            service.resume(clients[index]);
            await service.settled();
        }
        service.pause();
    }
    async function settle() {
        await exchange(...clients.keys());
        service.resume();
        await service.settled();
        service.pause();
    }
    async function open(name) {
        service.resume();
        const container = await service.client(name).open("text", SCHEMA);
        await settle();
        return container;
    }
    /* Checks the words of some threads in all editors, in the intervals, and in a client that has seen none of the edits. */
    async function expect(ids, words) {
        await settle();
        const container = await open("reader");
        const { text } = container.initialObjects;
        assert.deepEqual(ids.map((id, i) => words[i] && storedWords(text, id)), words, "the intervals");
        const reader = new Comments({ container, text });
        for (const editor of editors) {
            assert.deepEqual(ids.map((id) => editor.highlighted(id)), words);
            assert.deepEqual(ids.map((id) => editor.comments.thread(id).orphaned), words.map((each) => !each));
            assert.deepEqual(ids.map((id) => editor.comments.range(id)), ids.map((id) => reader.range(id)));
        }
        await container.close();
    }
    await settle();
    return { editors, exchange, settle, open, expect };
}
