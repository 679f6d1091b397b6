// Tiptap's extensions that react to changes of the document, in jsdom.
import assert from "node:assert/strict";
import { test } from "node:test";
import { input } from "./dom.mjs";
import CodeBlockLowlight from "@tiptap/extension-code-block-lowlight";
import TableOfContents from "@tiptap/extension-table-of-contents";
import UniqueID from "@tiptap/extension-unique-id";
import StarterKit from "@tiptap/starter-kit";
import js from "highlight.js/lib/languages/javascript";
import { createLowlight } from "lowlight";
import { ThalwegClient } from "thalweg/app";
import { closeEditor, deliver, openEditor } from "./review-session.mjs";
import { positionOf } from "./reviewed.mjs";

/* Returns a function that opens the text for one more user. */
function documentWith(t, html, extension) {
    const [service, users] = [ThalwegClient.inMemory(), []];
    t.after(() => {
        users.forEach(closeEditor);
        service.close();
    });
    return async (name) => {
        if (users.length === 0) {
            // Like a backend, an editor without the extension writes no ids.
            users.push(await openEditor(service, "creator", html));
        }
        const user = await openEditor(service, name, html, {}, [StarterKit.configure({ undoRedo: false, codeBlock: false }), extension]);
        const { editor } = user;
        users.push(user);
        await new Promise((resolve) => editor.on("create", resolve));
        await deliver(service, users);
        return Object.assign(user, {
            async edit(pattern, action) {
                editor.commands.setTextSelection(positionOf(editor.state, pattern));
                await (typeof action === "string" ? input[action === "Enter" ? "press" : "type"](editor, action) : action(editor.commands));
                await deliver(service, users);
                assert.deepEqual(user.rejected, []);
            },
        });
    };
}

test("code is highlighted after the edits of another user", async (t) => {
    const join = documentWith(t, '<p>Top</p><blockquote><pre><code class="language-js">let a;</code></pre><p>var c;</p></blockquote><p>End</p>',
        CodeBlockLowlight.configure({ lowlight: createLowlight({ js, plain: () => ({ contains: [] }) }) }));
    const [ada, bob] = [await join("ada"), await join("bob")];
    for (const [pattern, action, expected] of [
        ["a;|", " const b;", ["let", "const"]],
        ["b;|", (commands) => commands.joinForward(), ["let", "const", "var"]],
        ["|const", "// ", ["let"]],
        ["|let", (commands) => commands.updateAttributes("codeBlock", { language: "plain" }), []],
    ]) {
        await ada.edit(pattern, action);
        assert.deepEqual([...bob.editor.view.dom.querySelectorAll(".hljs-keyword")].map(({ textContent }) => textContent), expected);
    }
});

const LEASE = "<h1>Lease</h1><p>Due on Monday.</p><ul><li>Rent</li><li>Gas</li></ul><hr><h2>Notice period</h2><p>End</p>";
const listed = ({ suggestions }) => suggestions.list().map(({ inserted, formatted }) => [inserted, ...formatted]);

for (const [extension, attribute] of [[UniqueID.configure({ types: "all", attributeName: "uid" }), "uid"], [TableOfContents, "data-toc-id"]]) {
    const headingIds = ({ editor }) => new Set(editor.state.doc.children.filter(({ type }) => type.name === "heading").flatMap(({ attrs }) => attrs[attribute] ?? []));

    test(`${extension.name} suggests no ids for existing blocks`, async (t) => {
        const join = documentWith(t, LEASE, extension);
        const reviewer = await join("reviewer");
        assert.deepEqual(listed(reviewer), []);
        await reviewer.edit("Lease|", "s");
        await reviewer.edit("Rent|", "al");
        await reviewer.edit("Notice|", (commands) => commands.setHeading({ level: 3 }));
        await reviewer.edit("Gas|", (commands) => commands.sinkListItem("listItem"));
        const expected = [["s"], ["al"], ["", "$in"], ["", "$.level"]];
        assert.deepEqual(listed(reviewer), expected);
        const ada = await join("ada");
        assert.deepEqual(listed(reviewer), expected);
        await ada.edit("|End", () => ada.suggestions.acceptAll());
        await join("bob");
        assert.equal(headingIds(reviewer).size, 2);
    });

    test(`${extension.name} gives a suggested block an id of its own`, async (t) => {
        const join = documentWith(t, LEASE, extension);
        const [ada, reviewer] = [await join("ada"), await join("reviewer")];
        const original = ada.editor.getHTML();
        await reviewer.edit("Notice|", "Enter");
        await reviewer.edit("|Due", "Enter");
        assert.deepEqual([listed(ada), headingIds(ada).size], [[["\n"], ["\n"]], 3]);
        ada.suggestions.declineAll();
        assert.equal(ada.editor.getHTML(), original);
    });
}
