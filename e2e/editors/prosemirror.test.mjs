// What the binding of ProseMirror does besides merging: unknown and unsafe content, initial content, undo, rights and cursors.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { setBlockType, splitBlock, toggleMark, wrapIn } from "@tiptap/pm/commands";
import { Schema } from "@tiptap/pm/model";
import { Plugin } from "@tiptap/pm/state";
import { CellSelection, mergeCells } from "@tiptap/pm/tables";
import { SharedString, ThalwegClient } from "thalweg/app";
import { TextDocument } from "thalweg/local";
import { collaboration, isRemote, readDocument, redo, setInitialContent, undo } from "thalweg/prosemirror";
import { doc, h, list, p, QUIET, schema, table } from "./documents.mjs";
import { assertDocument, Editor, kinds } from "./replicas.mjs";

const block = (attributes, ...content) => [{ insert: "\uFFFC", attributes: { $block: "paragraph", ...attributes } },
    ...content.map((each) => (typeof each === "string" ? { insert: each } : each)), { insert: "\n" }];
const embed = (attributes) => ({ insert: "\uFFFC", attributes });
const markers = (editor) => editor.text.contents().filter(({ insert }) => insert[0] === "\uFFFC").map(({ attributes }) => attributes);

function editorOf(content, options = {}) {
    const text = new TextDocument("ada");
    if (Array.isArray(content)) {
        text.collaborative().apply(content);
    } else {
        setInitialContent(text, content);
    }
    return new Editor({ text, ...options }, options);
}

async function until(met) {
    for (const limit = Date.now() + 60_000; !met(); await sleep(10)) {
        assert.ok(Date.now() < limit, `timeout: ${met}`);
    }
}

test("edits keep unknown blocks, containers, attributes, marks and embeds", () => {
    const callout = { type: "callout", attrs: { tone: "warm" } };
    const editor = editorOf(block({ $block: "poem", "$.rhyme": "abab", $in: [callout] },
        { insert: "one", attributes: { comment: "c1" } }, embed({ $embed: "emoji" }), " two"));
    editor.at("|one|").run(toggleMark(schema.marks.bold)).run(wrapIn(schema.nodes.blockquote)).at("two|").type("!").at(" |two").run(splitBlock);
    const $in = [callout, { type: "blockquote" }];
    assert.deepEqual(editor.text.contents(), [
        embed({ $block: "poem", "$.rhyme": "abab", $in, "$in.$": [[$in[0]], $in], "$in.path": [[$in[0]], $in] }), { insert: "one", attributes: { comment: "c1", bold: true } },
        embed({ $embed: "emoji" }), { insert: " \n" }, ...block({ $in }, "two!\n").slice(0, -1)]);
    editor.check();
});

test("an attribute that is null does not become its default", () => {
    const attrs = { pages: { default: 3 } };
    const own = new Schema({ nodes: {
        doc: { content: "block+" },
        paragraph: { group: "block", content: "inline*", attrs },
        citation: { group: "inline", inline: true, attrs },
        text: { group: "inline" },
    } });
    const content = (pages) => own.node("doc", null, own.node("paragraph", { pages }, own.node("citation", { pages })));
    const editor = editorOf(content(null), { schema: own });
    assertDocument(editor.doc, content(null));
    const { stored } = JSON.parse(readFileSync(new URL("../released/data/ff267fd4/editors/null.json", import.meta.url), "utf8"));
    assertDocument(editorOf(stored, { schema: own }).doc, content(null));
    for (const pages of [8, null, 3, null]) {
        editor.edit((tr) => tr.setNodeAttribute(0, "pages", pages).setNodeAttribute(1, "pages", pages));
        assertDocument(editor.doc, content(pages));
        editor.check();
    }

    // A writer that does not know the key sets a value.
    editor.text.apply([{ retain: 1, attributes: { "$.pages": 5 } }]);
    assert.equal(editor.doc.firstChild.attrs.pages, 5);
    editor.edit((tr) => tr.setNodeAttribute(0, "pages", 3));
    assert.deepEqual(markers(editor)[0], { $block: "paragraph" });

    // Earlier releases have initialized a text as if the attributes had their defaults.
    const [current, earlier] = [new TextDocument("ada"), new TextDocument("bob")];
    setInitialContent(current, content(null));
    setInitialContent(earlier, content(3));
    current.merge(earlier.encode());
    assertDocument(readDocument(current, own), content(null));
});

test("opening plain or empty text writes nothing, and editing it only what is needed", () => {
    assert.equal(editorOf([]).text.length, 0);
    const editor = editorOf([{ insert: "one\ntwo" }]);
    editor.at("one|").type("!");
    assert.deepEqual(editor.text.contents(), [{ insert: "one!\ntwo" }]);
    editor.at("|two").run(setBlockType(schema.nodes.heading));
    assert.deepEqual(editor.text.contents(), [{ insert: "one!\n" }, embed({ $block: "heading" }), { insert: "two" }]);
});

test("what the text cannot hold disappears from the editor that inserted it", () => {
    const editor = editorOf(doc("one"));
    editor.at("one|").type("\uFFFC\uD83D").at("|one|").run(toggleMark(schema.marks.link, { href: " java\tscript:alert(1)" }));
    assertDocument(editor.doc, doc("one\uFFFD"));
    editor.check();
});

test("a change of half a surrogate pair replaces the character", () => {
    const editor = editorOf(doc("😀"));
    editor.edit((tr) => tr.insertText("😁"[1], 2, 3));
    assertDocument(readDocument(editor.text, schema), doc("😁"));
});

test("another schema uses the same names, fills in required blocks, and validates attributes", () => {
    const own = new Schema({
        nodes: {
            doc: { content: "title block+" },
            title: { content: "text*" },
            paragraph: { group: "block", content: "inline*", attrs: { color: { default: null }, indent: { default: 0 } } },
            code_block: { group: "block", content: "text*", code: true },
            video: { group: "block", attrs: { src: {} } },
            note: { group: "inline", inline: true, content: "text*" },
            text: { group: "inline" },
        },
        marks: { strong: {}, comment: { attrs: { id: {} }, excludes: "" } },
    });
    const editor = editorOf([
        ...block({ "$.color": "red;position:fixed", "$.indent": "far" }, { insert: "one", attributes: { bold: true, "comment:x": { id: 1 } } }),
        ...block({ $block: "codeBlock" }, "a\u2028b"), ...block({ $block: "video", "$.src": "javascript:alert(1)" }),
    ], { schema: own });
    assert.equal(String(editor.doc), 'doc(title, paragraph(strong(comment("one"))), code_block("a\\nb"), paragraph)');
    assert.deepEqual({ ...editor.doc.child(1).attrs }, { color: null, indent: 0 });

    editor.edit((tr) => tr.addMark(3, 5, own.mark("comment", { id: 2 })).removeMark(4, 6, own.mark("comment", { id: 1 })));
    editor.edit((tr) => tr.insert(6, own.node("note", null, own.text("see")))).edit((tr) => tr.insertText("!", 10));
    editor.edit((tr) => tr.insertText("T", 1)).edit((tr) => tr.insertText("?", 13));
    assert.equal(String(editor.doc.child(1)), 'paragraph(strong(comment(comment("o"))), strong(comment("n")), strong("e"), note("see!"), "?")');
    assert.equal(editor.doc.firstChild.textContent, "T");
    editor.check();

    const imported = editorOf(block({}, { insert: "one", attributes: { comment: { id: 1 } } }), { schema: own });
    imported.edit((tr) => tr.removeMark(3, 6, own.marks.comment));
    assert.deepEqual(imported.text.contents().at(-1), { insert: "one\n" });
});

test("merged cells are stored, and pasted tables get new ids", () => {
    const editor = editorOf(doc(table(["a", "b", "c"], ["d", "e", "f"]), "end"));
    editor.edit((tr) => tr.setSelection(CellSelection.create(tr.doc, 2, 24))).run(mergeCells);
    const merged = editor.doc.firstChild;
    assert.deepEqual([merged.firstChild.firstChild.attrs.colspan, merged.firstChild.firstChild.attrs.rowspan], [2, 2]);
    editor.edit((tr) => tr.insert(merged.nodeSize, merged)).check();
    assertDocument(editor.doc, doc(merged, merged, "end"));
    assert.equal(new Set(markers(editor).flatMap(({ $in }) => $in?.[1].id ?? [])).size, 4);
});

test("storing repairs leaves an earlier list apart from the one before it", () => {
    const editor = editorOf(doc(list("a"), list("b"), "one"));
    editor.at("one|").run(splitBlock).at("|one|").run(toggleMark(schema.marks.link, { href: "javascript:a" }));
    assertDocument(readDocument(editor.text, schema, QUIET), doc(list("a"), list("b"), "one", ""));
});

test("initial content appears once, and not again after it was deleted", () => {
    const content = doc(h(1, "Plan"), table(["a", "b"]));
    const [ada, bob, eve] = ["ada", "bob", "eve"].map((name) => new TextDocument(name));
    assert.ok(setInitialContent(ada, content) && setInitialContent(bob, content));
    ada.merge(bob.encode());
    assertDocument(readDocument(ada, schema), content);
    assert.equal(undo(new Editor({ text: ada }).state), false);

    setInitialContent(eve, doc("other"));
    eve.merge(bob.encode());
    bob.merge(eve.encode());
    assert.deepEqual(eve.contents(), bob.contents());
    assert.equal(readDocument(eve, schema).childCount, 3);

    ada.delete(0, ada.length);
    assert.equal(setInitialContent(ada, content), false);
});

for (const [kind, open] of Object.entries(kinds)) {
    test(`${kind}: the selection, stored marks and undo steps survive the edits of others`, async (t) => {
        t.mock.method(Date, "now", () => 1000);
        const { options, settle, close } = await open(["ada", "bob"], (text) => setInitialContent(text, doc("one two")));
        t.after(close);
        const [ada, bob] = options.map((each) => new Editor(each));
        ada.at("two|").type(" six").at("s|ix").run(toggleMark(schema.marks.bold));
        bob.at("one |").run(splitBlock).run(setBlockType(schema.nodes.heading));
        await settle();
        ada.type("X");
        assert.equal(String(ada.doc), 'doc(paragraph("one "), heading("two s", bold("X"), "ix"))');

        // ProseMirror replaces its plugin views whenever the list of plugins changes.
        ada.updateState(ada.state.reconfigure({ plugins: [...ada.state.plugins, new Plugin({})] }));
        ada.edit((tr) => tr.insertText("!", 1).setMeta("addToHistory", false));
        await settle();
        ada.run(undo).type("?");
        assertDocument(ada.doc, doc("!one ", h(1, "two?")));
        assert.equal(redo(ada.state), false);
    });
}

test("plugins cannot repair or reject the edits of others", () => {
    const repair = new Plugin({ appendTransaction: (trs, _, state) => (trs.some(isRemote) ? state.tr.insertText("!", 1) : null) });
    const limit = new Plugin({ filterTransaction: (tr) => tr.doc.content.size < 9 });
    const editor = editorOf(doc("one"), { plugins: [repair, limit] });
    editor.text.apply([{ retain: 4 }, { insert: "s" }]);
    editor.text.apply([{ retain: 5 }, { insert: " and more" }]);
    assertDocument(editor.doc, doc("ones and more"));
    editor.check();
});

test("remote edits replace only what has changed", () => {
    const replaced = [];
    const record = (tr) => tr.mapping.maps.forEach((map) => map.forEach((from, to) => replaced.push(to - from)));
    const editor = editorOf(doc("one", list("a", "b", "c"), "two"), { plugins: [new Plugin({ state: { init() {}, apply: record } })] });
    replaced.length = 0;
    editor.text.apply([{ retain: 1, attributes: { $block: "heading" } }, { retain: 8 }, { retain: 1, attributes: { bold: true } },
        { retain: 6 }, { insert: "\n" }, embed({ $block: "paragraph" })]);
    editor.check();
    assert.equal(Math.max(...replaced), 1);
});

test("edits of others wait for a composition, but at most five seconds", (t) => {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    const [ada, bob] = [new TextDocument("ada"), new TextDocument("bob")];
    const editor = new Editor({ text: ada });
    const shownAfter = (event, letter, millis) => {
        editor.dom.dispatchEvent(new Event(event));
        bob.insert(bob.length, letter);
        ada.merge(bob.encode());
        t.mock.timers.tick(millis);
        return editor.doc.textContent;
    };
    assert.equal(shownAfter("compositionstart", "a", 4999), "");
    assert.equal(shownAfter("compositionupdate", "b", 1), "ab");
    assert.equal(shownAfter("compositionupdate", "c", 100), "ab");
    assert.equal(shownAfter("compositionend", "d", 100), "abcd");
});

test("an outdated state is not written", () => {
    const editor = editorOf(doc("one"));
    const old = editor.state;
    editor.text.apply([{ retain: 4 }, { insert: " two" }]);
    editor.updateState(old);
    assertDocument(editor.doc, doc("one two"));
    editor.check();
});

test("a read-only editor refuses edits and shows those of others", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const open = async (name, mode) => (await service.client(name, { mode }).open("text", { initialObjects: { text: SharedString } })).initialObjects;
    const [ada, bob] = [await open("ada", "write"), await open("bob", "read")];
    const viewers = [new Editor({ text: bob.text }), new Editor({ text: ada.text, readOnly: true })];
    new Editor({ text: ada.text }).type("one");
    await service.settled();
    for (const viewer of viewers) {
        assertDocument(viewer.type("X").doc, doc("one"));
        assert.equal(viewer.state.plugins[0].props.editable(), false);
    }
});

test("a cursor appears in the text that its user is in, also in an editor that is opened after later edits", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const open = (name) => service.client(name).open("cards", { initialObjects: { first: SharedString, second: SharedString } },
        { initialize: (texts) => Object.values(texts).forEach((text) => setInitialContent(text, doc("one"))) });
    const [ada, bob] = [await open("ada"), await open("bob")];
    const editor = (container, name, user) => new Editor({ text: container.initialObjects[name], container, user });
    const carets = ({ state }) => state.plugins[0].props.decorations(state).find().map(({ from }) => from).join();
    const user = { name: "Ada" };
    const [hers, his] = [[editor(ada, "first", user), editor(ada, "second", user)], editor(bob, "first")];

    hers[0].at("on|e");
    await until(() => carets(his) === "3");
    his.at("|one").type("X");
    assert.equal(carets(his), "4");
    await service.settled();
    const late = await open("eve");
    const others = [editor(late, "first"), editor(late, "second")];
    await until(() => carets(others[0]) === "4");

    hers[1].at("o|ne");
    await until(() => carets(others[1]) === "2" && carets(others[0]) === "");
    bob.presence.workspace("thalweg").latest("selection").set({ text: bob.initialObjects.second.handle.url, head: "nonsense" });
    hers[1].destroy();
    await until(() => carets(others[1]) === "");
});

test("an editor becomes read-only and hides cursors when its document is closed", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const open = (name) => service.client(name).open("text", { initialObjects: { text: SharedString } },
        { initialize: ({ text }) => setInitialContent(text, doc("one")) });
    const [ada, bob] = [await open("ada"), await open("bob")];
    // Like a real view, this evaluates the properties only in updates.
    let shown;
    const watch = new Plugin({ view: () => ({ update({ state }) {
        const { editable, decorations } = state.plugins[0].props;
        shown = `editable ${editable()}, cursors ${decorations(state).find().length}`;
    } }) });
    const editor = new Editor({ text: bob.initialObjects.text, container: bob }, { plugins: [watch] });
    new Editor({ text: ada.initialObjects.text, container: ada, user: { name: "Ada" } }).at("on|e");
    await until(() => shown === "editable true, cursors 1");

    await bob.close();
    await until(() => shown === "editable false, cursors 0");
    assertDocument(editor.type("X").doc, doc("one"));
});

test("mistakes in the set-up are named", () => {
    assert.throws(() => collaboration({ text: "one" }), { code: "argument", message: /was one$/ });
    const line = new Schema({ nodes: { doc: { content: "text*" }, text: {} } });
    assert.throws(() => editorOf([], { schema: line }), { code: "argument" });
    assertDocument(readDocument(new TextDocument("ada"), schema), doc(p()));
});

test("an application allows further schemes and values, but no scripts", () => {
    const linked = (href) => ({ insert: "a", attributes: { link: { href } } });
    const stored = block({}, ...["slack://a", "sms:1", "zoom:a", "app:a", " java\nscript:a", ["javascript:a"]].map(linked));
    const links = (options) => editorOf(stored, options).doc.firstChild.children.flatMap(({ marks }) => marks.map(({ attrs }) => attrs.href));
    assert.deepEqual(links({}), ["sms:1"]);
    assert.deepEqual(links({ schemes: { link: ["Slack"] }, allowAttribute: (...asked) => asked.join() === "link,href,app:a" }), ["slack://a", "sms:1", "app:a"]);
    assert.deepEqual(links({ allowAttribute: () => true }), ["slack://a", "sms:1", "zoom:a", "app:a"]);
    for (const link of [["JavaScript"], ["data"], ["slack:"], "slack"]) {
        assert.throws(() => links({ schemes: { link } }), { code: "argument", message: /^schemes.link must .* was / });
    }
});

test("what an editor hides or removes is reported once, with the reason", async (t) => {
    const removals = [];
    const editor = editorOf([
        ...block({ $block: "poem", $in: [{ type: "callout" }] }, { insert: "one", attributes: { glow: true } }, embed({ $embed: "emoji" })),
        ...block({ $block: "heading", "$.level": 9, "$.tone": "warm" }, "two"), ...block({ $block: "codeBlock" }, { insert: "six", attributes: { bold: true } }),
    ], { onRemoved: ({ name, value, reason }) => removals.push([name, value ?? [], reason].flat().join(": ")) });
    for (let i = 0; i < 2; i++) {
        editor.at("|two|").run(toggleMark(schema.marks.link, { href: "zoom:a" })).at("two|").type("\uFFFC").run(splitBlock);
    }
    editor.edit((tr) => tr.insert(0, schema.nodes.blockquote.create()));
    await sleep(0);
    assert.deepEqual(removals.toSorted(), [
        "blockquote: a container without blocks of its own cannot be stored",
        "bold: the editor's schema does not allow it at its place",
        ...["callout", "emoji", "glow"].map((name) => `${name}: the editor's schema lacks it`),
        "heading.level: 9: the value is not valid for this attribute",
        "heading.tone: the editor's schema lacks it",
        "link.href: zoom:a: the URL's scheme is not in the option schemes.link",
        "poem: the editor's schema lacks it",
        "text: U+FFFC and halves of surrogate pairs cannot be stored",
    ]);

    const warn = t.mock.method(console, "warn", () => {});
    readDocument(editor.text, schema);
    await sleep(0);
    assert.ok(warn.mock.calls.some(({ arguments: [message] }) => message.includes('"link.href" = "zoom:a"')));
});
