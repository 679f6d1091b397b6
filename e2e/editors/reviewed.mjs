// Tiptap in jsdom for a writer and for a user who suggests.
import assert from "node:assert/strict";
import { input } from "./dom.mjs";
import { getHTMLFromFragment } from "@tiptap/core";
import { ThalwegClient } from "thalweg/app";
import { readDocument } from "thalweg/prosemirror";
import { checkShown, stateOf } from "./review-oracle.mjs";
import { closeEditor, deliver, openEditor } from "./review-session.mjs";

export function positionOf({ doc }, pattern) {
    let found;
    doc.descendants((node, position) => {
        const index = node.isTextblock ? node.textContent.indexOf(pattern.replaceAll("|", "")) : -1;
        found ??= index < 0 ? undefined : position + 1 + index + pattern.indexOf("|");
    });
    assert.ok(found, `the editor lacks ${pattern}`);
    return found;
}

export async function open(t, html, second = "reviewer", options = {}) {
    // Each selection begins an undo step.
    let now = 0;
    t.mock.method(Date, "now", () => now);
    const service = ThalwegClient.inMemory();
    const users = [await openEditor(service, "ada", html, {}, undefined, options), await openEditor(service, second, html)];
    t.after(() => {
        users.forEach(closeEditor);
        service.close();
    });
    users[1].suggestions.suggesting = true;
    async function settle() {
        await deliver(service, users);
        for (const user of users) {
            assert.deepEqual(user.rejected, []);
            checkShown(user, stateOf(user.text, user.editor.schema));
        }
    }
    for (const user of users) {
        const { editor } = user;
        Object.assign(user, {
            /** Selects from the | in one pattern to that in another. */
            async at(from, to = from) {
                await settle();
                now += 1000;
                editor.commands.setTextSelection({ from: positionOf(editor.state, from), to: positionOf(editor.state, to) });
            },
            type: (text) => input.type(editor, text),
            press: (key) => input.press(editor, key),
        });
    }
    /* Asserts the export without suggestions, and that with all accepted. */
    async function expect(...expected) {
        await settle();
        const { text, editor: { schema } } = users[0];
        assert.deepEqual([false, true].map((accepted) => getHTMLFromFragment(readDocument(text, schema, { accepted }).content, schema)
            .replace(/<colgroup>.*?<\/colgroup>|<\/?tbody>| (?:style|colspan|rowspan|target|rel|xmlns)="[^"]*"/g, "")
            .replace(/<td><p>([^<]*)<\/p><\/td>/g, "<td>$1</td>")), expected);
    }
    return { ada: users[0], reviewer: users[1], expect };
}
