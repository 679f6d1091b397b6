// Tiptap editors with WordKit, on replicas whose messages a test delivers.
import assert from "node:assert/strict";
import "./dom.mjs";
import { Editor } from "@tiptap/core";
import { SharedString, ThalwegClient } from "thalweg/app";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { WordKit } from "thalweg/word/tiptap";
import { shown } from "./contracts.mjs";

export async function mount(t, extensions, content) {
    const editor = new Editor({ element: document.body.appendChild(document.createElement("div")), extensions, content });
    t.after(() => editor.destroy());
    // There is no layout.
    editor.view.scrollToSelection = () => {};
    await Promise.resolve();
    return editor;
}

/** Opens a text for Ada, who edits, and Bob, who may only suggest unless he is a `writer`. */
export async function openContract(t, contents, { writer = false } = {}) {
    // Each edit is an undo step.
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const [editors, problems] = [[], []];
    for (const name of ["ada", "bob"]) {
        const client = service.client(name, name === "bob" && !writer ? { scopes: ["doc:read", "part:suggest:text"] } : {});
        const container = await client.open("text", { initialObjects: { text: SharedString } }, { initialize: ({ text }) => text.collaborative().apply(contents) });
        container.onRejectedEdit(({ reason }) => problems.push(reason));
        const { text } = container.initialObjects;
        const suggestions = new Suggestions({ container, text, user: { id: name, name } });
        const editor = await mount(t, [WordKit, Collaboration.configure({ text, container, suggestions, onRemoved() {} }), SuggestionHighlights.configure({ suggestions })]);
        editors.push(Object.assign(editor, { container, text, suggestions, stored: () => text.collaborative().contents() }));
    }
    /** Delivers everything, checks that both editors show the same, and returns that. */
    async function settle(mayReject = false) {
        service.resume();
        await Promise.all(editors.map(({ container }) => container.synced().catch(() => {})));
        await service.settled();
        service.pause();
        assert.deepEqual(mayReject ? [] : problems, []);
        assert.deepEqual(editors[1].stored(), editors[0].stored());
        assert.equal(shown(editors[1]), shown(editors[0]));
        return shown(editors[0]);
    }
    await settle();
    return { ada: editors[0], bob: editors[1], settle };
}

/** Returns the values of an attribute of the stored markers. */
export const valuesOf = (editor, name) => editor.stored().flatMap(({ attributes }) => attributes?.[name] ?? []);
