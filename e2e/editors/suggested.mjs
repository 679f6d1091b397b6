// Editors with suggestions and without a DOM, on replicas whose messages a test delivers.
import assert from "node:assert/strict";
import { Comments } from "thalweg/comments";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { readDocument, setInitialContent } from "thalweg/prosemirror";
import { Suggestions } from "thalweg/suggestions";
import { suggestionHighlights } from "thalweg/suggestions/prosemirror";
import { QUIET, schema } from "./documents.mjs";
import { Editor } from "./replicas.mjs";

export const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };
/** The scopes of a user whose name begins with "reviewer". */
const REVIEWER = ["doc:read", "part:suggest:text", "part:write:comments"];

export class SuggestingEditor extends Editor {
    constructor(container, name) {
        const { text } = container.initialObjects;
        const user = { id: name, name };
        const suggestions = new Suggestions({ container, text, user });
        const highlights = suggestionHighlights({ suggestions });
        super({ text, container, suggestions }, { plugins: [highlights] });
        Object.assign(this, { container, suggestions, highlights, comments: new Comments({ container, text, user }) });
    }

    /** Deletes one character before the caret, or with 1, after it. */
    erase(direction = -1) {
        const { head } = this.state.selection;
        return this.edit((tr) => tr.delete(Math.min(head, head + direction), Math.max(head, head + direction)));
    }

    decorations() {
        return this.highlights.props.decorations(this.state).find().map(({ from, to, spec }) => `${from} ${to} ${spec.key}`).sort();
    }

    /** Returns the text with [+inserted], [-struck] and [~formatted] characters, a slash after each block, and a | for the caret. */
    async shown() {
        await Promise.resolve();
        const signs = { insertion: "+", deletion: "-", format: "~" };
        const tokens = [[this.state.selection.head, 1, "|"]];
        for (const { from, to, spec: { key } } of this.highlights.props.decorations(this.state).find()) {
            const sign = signs[key.split(" ")[1]];
            tokens.push(...(from === to ? [[from, 2, `[${sign}¶]`]] : [[from, 2, `[${sign}`], [to, 0, "]"]]));
        }
        this.doc.descendants((node, position) => {
            tokens.push(...(node.isTextblock ? [[position + node.nodeSize - 1, 3, "/"]] : node.text?.split("").map((each, i) => [position + i, 3, each]) ?? []));
        });
        return tokens.sort((one, other) => one[0] - other[0] || one[1] - other[1]).map((token) => token[2]).join("");
    }

    /** Describes each suggestion by its author and its changes. */
    listed() {
        return this.suggestions.list().map(({ author, inserted, deleted, formatted }) =>
            [author.name, deleted && `-${deleted}`, inserted && `+${inserted}`, ...formatted].filter(Boolean).join(" "));
    }
}

/** Returns the document that an editor shows for some contents. */
export const documentOf = (contents, options) => readDocument({ contents: () => contents, holdRemote() {} }, schema, { ...QUIET, ...options });

/** Opens a document with a content, or one that a function fills. All users but the first are suggesting. */
export async function openSuggested(t, names, content, options) {
    // Each edit is an undo step.
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const clients = names.map((name) => service.client(name, name.startsWith("reviewer") ? { scopes: REVIEWER } : {}));
    const initialize = ({ text }) => (typeof content === "function" ? content(text) : setInitialContent(text, content));
    const [editors, rejected] = [[], []];
    for (const [i, client] of clients.entries()) {
        const container = await client.open("text", SCHEMA, { ...options, initialize });
        container.onRejectedEdit(({ reason }) => rejected.push(`${names[i]}: ${reason}`));
        editors.push(new SuggestingEditor(container, names[i]));
        editors[i].suggestions.suggesting = i > 0 && !names[i].startsWith("reviewer");
    }
    async function exchange(...indexes) {
        for (const index of indexes) {
            service.resume(clients[index]);
            await service.settled();
        }
        service.pause();
    }
    /* Delivers everything, and checks that all editors agree, and that only the expected edits were rejected. A pattern stands for any that match. */
    async function settle(expectedRejections = []) {
        await exchange(...clients.keys());
        service.resume();
        await Promise.all(editors.map(({ container }) => container.synced().catch(() => {})));
        await service.settled();
        service.pause();
        const reasons = rejected.splice(0);
        assert.deepEqual(reasons, Array.isArray(expectedRejections) ? expectedRejections : reasons.filter((each) => expectedRejections.test(each)));
        for (const editor of editors) {
            editor.check();
            assert.deepEqual(editor.text.contents(), editors[0].text.contents());
            assert.deepEqual(editor.suggestions.list(), editors[0].suggestions.list());
            assert.deepEqual(editor.decorations(), editors[0].decorations());
        }
        assert.doesNotMatch(JSON.stringify(editors[0].text.contents()), /\$decided/);
    }
    await settle();
    return { editors, exchange, settle };
}
