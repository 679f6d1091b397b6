// What an editor sees of suggestions, and that a decision covers just that.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setBlockType, splitBlock, toggleMark } from "@tiptap/pm/commands";
import { Comments } from "thalweg/comments";
import { commentHighlights, threadsAt } from "thalweg/comments/prosemirror";
import { ThalwegClient } from "thalweg/app";
import { readDocument } from "thalweg/prosemirror";
import { Suggestions } from "thalweg/suggestions";
import { checksumOf } from "./node_modules/thalweg/suggestions/checksum.js";
import { bold, doc, h, p, schema } from "./documents.mjs";
import { assertDocument, Editor } from "./replicas.mjs";
import { openSuggested, SCHEMA } from "./suggested.mjs";

const MENU = doc("Soup of the day", "Plum tart");
const FIXTURES = JSON.parse(readFileSync(new URL("../../integrations/richtext/src/test/resources/suggestions.json", import.meta.url)));

const { marks, nodes } = schema;

async function open(t) {
    const { editors: [ada, reviewer], exchange, settle } = await openSuggested(t, ["ada", "reviewer"], MENU);
    return { ada, reviewer, exchange, settle };
}

test("checksums are those of the fixtures", () => {
    for (const { name, contents, checksums } of FIXTURES) {
        for (const [id, expected] of Object.entries(checksums)) {
            const tagged = contents.filter(({ attributes = {} }) => Object.values(attributes).some((value) => value.id === id));
            assert.deepEqual(checksumOf(id, tagged, expected[0]), expected, name);
        }
    }
});

test("the format of a block is listed with its present words", async (t) => {
    const { ada, reviewer, settle } = await open(t);
    const words = () => ada.suggestions.list()[0].formats.filter(({ key }) => key === "$block").map(({ text }) => text).join("/");
    reviewer.at("|Soup").run(setBlockType(nodes.heading, { level: 2 }));
    await settle();
    assert.equal(words(), "Soup of the day");
    ada.at("|day|").type("week");
    assert.equal(words(), "Soup of the week");
    const list = ada.suggestions.list();
    ada.at("|Plum").type("A ");
    assert.equal(ada.suggestions.list(), list);
    ada.at("Soup| of").run(splitBlock);
    assert.equal(words(), "Soup/ of the week");
    await settle();
});

test("a text can be exported as if all were accepted", async (t) => {
    const { ada, reviewer, settle } = await open(t);
    reviewer.at("|Plum|").type("Pear").at("|tart|").run(toggleMark(marks.bold)).at("|Soup").run(setBlockType(nodes.heading, { level: 2 }));
    await settle();
    assertDocument(readDocument(ada.text, schema, { accepted: true }), doc(h(2, "Soup of the day"), p("Pear ", bold("tart"))));
    assertDocument(readDocument(ada.text, schema), MENU);
});

for (const [name, words] of [["format", (editor) => editor.at("|Plum|")], ["insertion", (editor) => editor.at("|Plum|").type("Pear").at("|Pear|")]]) {
    test(`an offline acceptance does not take a link that the author of the ${name} has changed`, async (t) => {
        const { ada, reviewer, exchange, settle } = await open(t);
        const link = (href) => reviewer.edit((tr) => tr.addMark(tr.selection.from, tr.selection.to, marks.link.create({ href })));
        words(reviewer);
        link("/a");
        await settle();
        ada.container.disconnect();
        ada.suggestions.acceptAll();
        link("/b");
        ada.container.connect();
        await exchange(1);
        await settle(["ada: The suggestion was decided or changed in the meantime"]);
        assertDocument(readDocument(ada.text, schema), MENU);
        // An edit elsewhere does not matter.
        ada.suggestions.acceptAll();
        reviewer.at("day|").type("!");
        await exchange(1);
        await settle();
        assert.match(JSON.stringify(readDocument(ada.text, schema)), /"href":"\/b"/);
    });
}

test("the author is the user of the token", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const rex = { id: "rex", name: "Rex Miller" };
    await service.client("ada").open("text", SCHEMA, { initialize: ({ text }) => text.insertText(0, "Plum tart") });
    const container = await service.client(rex, { scopes: ["doc:read", "part:suggest:text", "part:write:comments"] }).open("text", SCHEMA);
    const { text } = container.initialObjects;
    assert.deepEqual(container.user, rex);
    for (const [at, user] of [[9, undefined], [0, { id: "rex", name: "Rex Miler" }]]) {
        const [suggestions, comments] = [new Suggestions({ container, text, user }), new Comments({ container, text, user })];
        const id = suggestions.suggest([{ retain: at }, { insert: "Fig" }]);
        suggestions.comment(id, comments, "Better?");
        await container.synced();
        assert.deepEqual([suggestions.list().find((each) => each.id === id).author, suggestions.thread(id, comments).comments[0].author], [rex, rex]);
    }
});

test("carets and comments keep their places when very many suggestions are accepted", async (t) => {
    const { editors: [ada, reviewer], settle } = await openSuggested(t, ["ada", "reviewer"], doc(...Array.from({ length: 600 }, (_, i) => `old line ${i + 1000}`)));
    // A block has 15 characters with its marker and its line feed.
    reviewer.suggestions.suggest(Array.from({ length: 600 }, () => [{ retain: 1 }, { delete: 3 }, { insert: "new" }, { retain: 11 }]).flat());
    await settle();
    const from = 550 * 18 + 13;
    const page = new Editor({ text: ada.options.text, suggestions: ada.suggestions }, { plugins: [commentHighlights({ comments: ada.comments })] });
    const thread = ada.comments.add({ from, to: from + 4 }, "Why?");
    page.at("line 15|50");
    await settle();
    assert.deepEqual(threadsAt(page.state), [thread]);
    ada.suggestions.acceptAll();
    await settle();
    const { $head } = page.state.selection;
    assert.deepEqual([$head.parent.textContent, $head.parentOffset, threadsAt(page.state), ada.decorations()], ["new line 1550", 11, [thread], []]);
    assert.deepEqual(threadsAt(page.at("l|ine 1550").state), []);
});
