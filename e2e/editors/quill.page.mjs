// The page of CodeMirrorAndQuillIT for Quill.
import { Editor } from "@tiptap/core";
import { Mention } from "@tiptap/extension-mention";
import { TableKit } from "@tiptap/extension-table";
import { StarterKit } from "@tiptap/starter-kit";
import Quill from "quill";
import "quill/dist/quill.snow.css";
import { TextDocument } from "thalweg/local";
import { collaboration, setInitialContent } from "thalweg/quill";
import { baseOf } from "thalweg/suggestions";
import * as tiptap from "thalweg/tiptap";
import { connect, countTasks, countWritesWithoutRepairs, insertBefore, plain, receiveTyping, returnFromOffline, runAll, runSeeds, same, withRights } from "./page-tests.mjs";
import releasedText from "../released/data/a47e5cbc/editors/quill.json" with { type: "json" };

const Delta = Quill.import("delta");
const M = "\uFFFC";
const IMAGE = "data:image/gif;base64,R0lGODlhAQABAAAAACw=";

Quill.register(class extends Quill.import("blots/inline") {
    static blotName = "note";
    static tagName = "MARK";
    static create = (value) => Object.assign(document.createElement("mark"), { title: value.trim() });
    static formats = (element) => element.title;
});

function edit(options, settings = {}, bind = collaboration) {
    const quill = new Quill(document.body.appendChild(document.createElement("div")), settings);
    return Object.assign(quill, { connection: bind(quill, Object.assign(options, { onRemoved: options.onRemoved ?? (() => {}) })) });
}

const shown = (quill) => quill.getContents().ops;
const stored = (text) => text.collaborative().contents();
const start = (attributes = {}) => ({ insert: M, attributes: { $block: "paragraph", ...attributes } });
const block = (insert, attributes) => [start(attributes), { insert: `${insert}\n` }];
const list = (type, first = true) => [{ type }, { type: "listItem", ...(first && { first }) }];
const cell = (id) => [{ type: "table" }, { type: "tableRow", id: "r" }, { type: "tableCell", id }];
const enter = (quill, index) => quill.updateContents(new Delta().retain(index).insert("\n", quill.getLine(index)[0].formats()), "user");

/** Opens some stored contents, and returns the editor with the edits that it writes. */
function open(text, contents, settings) {
    text.collaborative().apply(contents);
    const written = [];
    text.collaborative().on("changed", ({ edits }) => written.push(edits));
    return [edit({ text }, settings), written];
}

/** Makes two concurrent edits, and compares the text of both editors. */
const concurrently = (contents, one, other, expected) => async ({ texts, settle }) => {
    texts[0].collaborative().apply(contents);
    await settle();
    const editors = texts.map((text) => edit({ text }));
    one(editors[0]);
    other(editors[1]);
    await settle();
    same(editors.map(shown), [expected, expected]);
};

const TAG = { id: "s1", author: "eve", name: "Eve", time: 1 };
const SUGGESTED = [start({ $insertion: TAG }), { insert: "fresh\n", attributes: { $insertion: TAG } }, start(), { insert: "stale", attributes: { "$deletion:eve": TAG } }, { insert: "\n" }];

/** Types into suggestions, splits a suggested block, and returns what was reported, the text without the suggestions, and the struck text. */
async function editSuggestions(text, bind) {
    text.collaborative().apply(SUGGESTED);
    const removed = [];
    const quill = edit({ text, onRemoved: ({ name }) => removed.push(name) }, {}, bind);
    same(quill.getText(), "fresh\nstale\n");
    quill.insertText(8, "2");
    quill.insertText(2, "1");
    enter(quill, 2);
    await Promise.resolve();
    const join = (spans) => spans.map(({ insert }) => insert).join("");
    return [removed, join(baseOf(stored(text))), join(stored(text).filter(({ attributes }) => attributes?.["$deletion:eve"]))];
}

const examples = {
    async "words of a deleted row keep their cells"({ texts, settle }) {
        texts[0].collaborative().apply([...block("a", { $in: cell("x") }), ...block("b", { $in: cell("y") }), ...block("end")]);
        await settle();
        const editors = texts.map((text) => edit({ text }));
        texts[0].collaborative().apply([{ delete: 6 }]);
        editors[1].insertText(3, "500");
        editors[1].insertText(1, "12");
        await settle();
        editors[0].insertText(2, "3");
        enter(editors[0], 5);
        await settle();
        same(editors.map((quill) => quill.getText()), ["123\n5\n00\nend\n", "123\n5\n00\nend\n"]);
        same(stored(texts[1]).flatMap(({ attributes }) => attributes?.$in?.[2].id ?? []), ["x", "y", "y"]);
    },
    async "many changes that arrive at once are shown in batches"(group, kind) {
        const [text] = group.texts;
        setInitialContent(text, [{ insert: "one two\n" }]);
        let [updates, changes] = [0, 0];
        const quill = edit({ text });
        quill.setSelection(5, 0);
        quill.on("text-change", () => updates++);
        text.collaborative().on("changed", () => void (++changes === 60 && quill.insertText(quill.getLength() - 1, "!")));
        await receiveTyping(group, "two", 160);
        same([quill.getText(), quill.getSelection().index], [`one ${"x".repeat(160)}two${kind === "local" ? "" : "!"}\n`, 165]);
        same(updates, kind === "local" ? 1 : 53);
        same(plain(text), M + quill.getText());
    },
    async "a return with an offline edit is shown in batches"(group, kind) {
        if (kind === "local") {
            return;
        }
        const [text] = group.texts;
        setInitialContent(text, [{ insert: "one two\n" }]);
        let updates = 0;
        const [quill, tasks] = [edit({ text, container: group.containers[0] }), countTasks(text)];
        quill.setSelection(5, 0);
        quill.on("text-change", () => updates++);
        await returnFromOffline(group, "one", "two", 300);
        same([quill.getText(), quill.getSelection().index], [`!one ${"x".repeat(300)}two\n`, 306]);
        same(updates <= 52 + tasks(), true, `${updates} updates in ${tasks()} tasks`);
    },
    async "suggestions are kept and reported"({ texts }) {
        same(await editSuggestions(texts[0], collaboration), [["suggestions"], `\n${M}1${M}st2ale\n`, "stale"]);
    },
    "opening writes nothing"({ texts }) {
        const [quill, written] = open(texts[0], []);
        same([shown(quill), written], [[{ insert: "\n" }], []]);
        quill.insertText(0, "a");
        same(stored(texts[0]), block("a"));
        const [other, none] = open(texts[1], [{ insert: "plain\r\ntext" }]);
        same([shown(other), none], [[{ insert: "plain \ntext\n" }], []]);
        other.insertText(11, "\nmore");
        same(stored(texts[1]), [{ insert: "plain\r\ntext" }, ...block("more")]);
    },
    "formats are stored with the names of Tiptap"({ texts }) {
        const ops = [
            { insert: "Title" }, { insert: "\n", attributes: { header: 2, align: "center" } },
            { insert: "a", attributes: { bold: true, link: "https://example.org/", color: "#e60000", script: "sub", note: "check" } },
            { insert: { image: IMAGE }, attributes: { width: "40" } }, { insert: "\n", attributes: { list: "ordered" } },
            { insert: "b" }, { insert: "\n", attributes: { list: "checked", indent: 1 } },
            { insert: "c" }, { insert: "\n", attributes: { blockquote: true } },
            { insert: "d" }, { insert: "\n", attributes: { "code-block": "java" } }, { insert: "e" }, { insert: "\n", attributes: { "code-block": "java" } },
        ];
        const expected = [
            ...block("Title", { $block: "heading", "$.level": 2, "$.textAlign": "center" }),
            start({ $in: list("orderedList") }),
            { insert: "a", attributes: { bold: true, link: { href: "https://example.org/" }, textStyle: { color: "#e60000" }, subscript: true, note: { value: "check" } } },
            { insert: M, attributes: { $embed: "image", "$.src": IMAGE, "$.width": 40 } }, { insert: "\n" },
            ...block("b", { $in: [...list("orderedList", false), { type: "taskList" }, { type: "taskItem", first: true, attrs: { checked: true } }] }),
            ...block("c", { $in: [{ type: "blockquote" }] }),
            ...block("d\u2028e", { $block: "codeBlock", "$.language": "java" }),
        ];
        edit({ text: texts[0] }).setContents(ops);
        setInitialContent(texts[1], ops);
        same(texts.map(stored), [expected, expected]);
        same(shown(edit({ text: texts[1] })), ops);
    },
    async "initial content appears once"({ texts, settle }, kind) {
        texts.slice(0, kind === "local" ? 2 : 1).forEach((text) => setInitialContent(text, new Delta().insert("Agenda")));
        await settle();
        same(setInitialContent(texts[1], [{ insert: "other" }]), false);
        const quill = edit({ text: texts[1] });
        same([shown(quill), quill.connection.canUndo], [[{ insert: "Agenda\n" }], false]);
    },
    "unknown content is kept"({ texts: [text] }) {
        const mention = { $embed: "mention", "$.id": "u7", "$.label": "Cy" };
        const callout = { $block: "callout", "$.tone": "warm", $in: cell("c1") };
        const [quill, written] = open(text, [
            start(callout), { insert: "ab", attributes: { "comment:1": { id: 1 }, link: { href: "/a", title: "A" } } },
            { insert: M, attributes: mention }, { insert: "\u2028\n" }, ...block("", { $block: "horizontalRule" }),
        ]);
        same(quill.root.innerText.replaceAll("\uFEFF", "").trim(), "ab@Cy");
        quill.insertText(1, "x", { link: "/a" });
        quill.formatLine(0, 1, "align", "right");
        quill.formatText(3, 1, "bold", true);
        enter(quill, 5);
        same(written, [
            [{ retain: 2 }, { insert: "x", attributes: { $cell: "r c1", "comment:1": { id: 1 }, link: { href: "/a", title: "A" } } }],
            [{ retain: 1, attributes: { "$.textAlign": "right" } }],
            [{ retain: 4 }, { retain: 1, attributes: { bold: true } }],
            [{ retain: 7 }, ...block("", { ...callout, "$.textAlign": "right" })],
        ]);
        quill.insertText(7, "before");
        same(stored(text).slice(-4), [...block("before"), ...block("", { $block: "horizontalRule" })]);
    },
    "formats that an editor lacks are kept"({ texts: [text] }) {
        const contents = [start({ $block: "heading", $in: list("bulletList") }), { insert: "ab", attributes: { italic: true } }, { insert: "\n" }];
        const [quill, written] = open(text, contents, { formats: ["bold"] });
        quill.insertText(1, "x");
        same([shown(quill), written], [[{ insert: "axb\n" }], [[{ retain: 2 }, { insert: "x", attributes: { italic: true } }]]]);
    },
    "items follow the type of their list"({ texts: [text] }) {
        const nested = (type) => [...block("a", { $in: list(type) }), ...["b", "c"].flatMap((item) => block(item, { $in: [...list(type, false), ...list("bulletList")] }))];
        const [quill] = open(text, nested("bulletList"));
        quill.formatLine(0, 1, "list", "ordered");
        const inParts = ({ insert, attributes }, i) => {
            const change = attributes && [nested("bulletList")[i].attributes.$in, attributes.$in];
            return change ? { insert, attributes: { ...attributes, "$in.$": change, "$in.path": change } } : { insert };
        };
        same(stored(text), nested("orderedList").map(inParts));
    },
    "a text that a release has stored is shown as it was"({ texts }) {
        const [quill, written] = open(texts[0], releasedText.stored);
        setInitialContent(texts[1], releasedText.shown);
        same([shown(quill), written, stored(texts[1])], [releasedText.shown, [], releasedText.initial]);
    },
    async "further schemes can be allowed, and what is left out is reported once"({ texts: [text] }) {
        const removals = [];
        Quill.import("formats/link").PROTOCOL_WHITELIST.push("slack", "zoom");
        text.collaborative().apply([start({ $block: "heading", "$.level": 2, $in: cell("c1").slice(0, 1) }),
            { insert: "a", attributes: { link: { href: "slack:a" } } }, { insert: "b", attributes: { link: { href: "zoom:b" }, glow: true } }]);
        const quill = edit({ text, schemes: { link: ["slack"] }, onRemoved: ({ name }) => removals.push(name) });
        quill.insertText(2, `c${M}`, { link: false });
        await Promise.resolve();
        same(shown(quill).slice(0, 2), [{ insert: "a", attributes: { link: "slack:a" } }, { insert: "bc" }]);
        same(removals.toSorted(), ["glow", "link.href", "table", "text"]);
    },
    async "Tiptap shows the links that its extension allows"({ texts: [text] }) {
        const extensions = [StarterKit.configure({ undoRedo: false, link: { protocols: ["slack", "javascript"] } })];
        text.collaborative().apply(["slack://a", "javascript:a"].map((href) => ({ insert: "a", attributes: { link: { href } } })));
        const editor = new Editor({ extensions: [...extensions, tiptap.Collaboration.configure({ text, onRemoved() {} })] });
        same(editor.getHTML().match(/href="[^"]*"/g), ['href="slack://a"']);
        editor.destroy();
    },
    async "undo and redo change only the own style"({ texts, settle }) {
        texts[0].collaborative().apply([...block("one"), ...block("two"), ...block("six")]);
        await settle();
        const [ada, bob] = texts.map((text) => edit({ text }));
        for (const [at, first, second, concurrent] of [[0, ada, bob, true], [4, bob, ada, true], [8, ada, bob, false]]) {
            first.history.cutoff();
            first.formatText(at, 3, { color: "#e60000" }, "user");
            await (concurrent || settle());
            second.history.cutoff();
            second.formatText(at, 3, { background: "#ffff00" }, "user");
            await settle();
            for (const [step, expected] of [["undo", { background: "#ffff00" }], ["redo", { background: "#ffff00", color: "#e60000" }]]) {
                first.history[step]();
                await settle();
                same([ada, bob].map((quill) => quill.getFormat(at, 3)), [expected, expected]);
            }
        }
    },
    "undo of formatting moves the caret"({ texts: [text] }) {
        const [quill] = open(text, [...block("first"), ...block("last")]);
        quill.formatText(0, 3, "bold", true);
        quill.setSelection(8);
        quill.history.undo();
        same(quill.getSelection(), { index: 3, length: 0 });
    },
    "colour and size": concurrently(block("a"), (quill) => quill.formatText(0, 1, "color", "#0066cc"), (quill) => quill.formatText(0, 1, "size", "large"),
        [{ insert: "a", attributes: { color: "#0066cc", size: "large" } }, { insert: "\n" }]),
    "ticking and indenting": concurrently(block("a", { $in: [{ type: "taskList" }, { type: "taskItem", first: true }] }),
        (quill) => quill.formatLine(0, 1, "list", "checked"), (quill) => quill.formatLine(0, 1, "indent", 1),
        [{ insert: "a" }, { insert: "\n", attributes: { list: "checked", indent: 1 } }]),
    "new contents and typing": concurrently([...block("draft"), ...block("We meet on"), ...block("Thanks")],
        (quill) => quill.setText("Final\nWe meet on\nThanks!\n"), (quill) => quill.insertText(16, " Monday"), [{ insert: "Final\nWe meet on Monday\nThanks!\n" }]),
    "what others store cannot run scripts"({ texts: [text] }) {
        const markup = "<img src=x onerror=alert(1)>";
        const [quill, written] = open(text, [
            start({ $block: markup, "$.textAlign": markup, "$.table": "1", "$.indent": 1e9 }),
            { insert: "a", attributes: { link: { href: " java\tscript:alert(1)" }, cursor: true, constructor: true, note: { value: 1 }, textStyle: { color: "url(/x)" } } },
            ...[
                { $embed: "image", "$.src": "data:image/svg+xml,<svg onload=alert(1)>" }, { $embed: "video", "$.value": "/page.html" },
                { $embed: "mention", "$.label": markup }, { $embed: "formula", "$.value": markup }, { $embed: 1 },
            ].map((attributes) => ({ insert: M, attributes })),
        ]);
        same([...new Set([...quill.root.querySelectorAll("*")].map(({ tagName }) => tagName))], ["P", "SPAN"]);
        same([quill.root.textContent.includes(markup), quill.getLength(), written], [true, 7, []]);
    },
    "pasted HTML is stored, and placeholders can be copied"({ texts: [text] }) {
        const mention = { insert: M, attributes: { $embed: "mention", "$.id": "u7" } };
        const [quill] = open(text, [start(), mention, { insert: "\n" }]);
        quill.clipboard.dangerouslyPasteHTML(1, `${quill.getSemanticHTML(0, 1)}<a href="javascript:alert(1)">a${M}</a>`);
        same(stored(text), [start(), { ...mention, insert: M + M }, { insert: "a\n" }]);
        same(shown(quill), shown(edit({ text })));
    },
    "a read-only editor shows edits and makes none"({ texts: [text] }) {
        const quill = edit({ text, readOnly: true });
        text.collaborative().apply(block("notice"));
        quill.insertText(0, "x\n");
        same([quill.isEnabled(), quill.getText(), stored(text)], [false, "notice\n", block("notice")]);
        quill.connection.destroy();
        quill.insertText(0, "x");
        quill.history.undo();
        same([quill.isEnabled(), quill.getText(), stored(text)], [true, "notice\n", block("notice")]);
    },
    "the editor follows the user's rights"({ texts }) {
        for (const [text, disabled] of [[texts[0], false], [texts[1], true]]) {
            const [options, setReadOnly] = withRights(text);
            const quill = edit(options, { readOnly: disabled });
            setReadOnly(true);
            same(quill.isEnabled(), false);
            setReadOnly(false);
            same(quill.isEnabled(), !disabled);
        }
    },
    "listeners may edit in response"({ texts: [text] }) {
        const quill = edit({ text });
        quill.on("text-change", () => quill.getText() === "(\n" && quill.insertText(1, ")"));
        text.collaborative().on("changed", () => plain(text) === `${M}()\n` && text.collaborative().apply([{ retain: 1 }, { insert: "f" }]));
        text.collaborative().apply(block("("));
        same([quill.getText(), stored(text)], ["f()\n", block("f()")]);
    },
    "an editor that loses its last line gets one, not two"({ texts: [text] }) {
        const [quill] = open(text, [...block("ab", { $in: list("bulletList") }), ...block("", { $block: "heading" })]);
        // Quill deletes all lines here.
        quill.deleteText(1, 3, "user");
        same([quill.getText(), plain(text)], ["\n", `${M}\n`]);
    },
    "the caret stays in its block"({ texts: [text] }) {
        const [quill] = open(text, block("aa"));
        quill.setSelection(0);
        text.collaborative().apply([...block("aa"), { retain: 4 }, ...block("aa")]);
        same(quill.getSelection(), { index: 3, length: 0 });
    },
    async "Quill and Tiptap edit one text"({ texts, settle }) {
        const extensions = [StarterKit.configure({ undoRedo: false }), TableKit, Mention];
        tiptap.setInitialContent(texts[0], `<h2>Plan</h2><ol><li><p>one</p></li><li><p>two</p></li></ol>
            <table><tr><td>left</td><td>right</td></tr></table><p><span data-type="mention" data-id="u7"></span> <b>go</b></p>`, extensions);
        await settle();
        const editor = new Editor({ extensions: [...extensions, tiptap.Collaboration.configure({ text: texts[0] })] });
        const quill = edit({ text: texts[1] });
        quill.formatLine(9, 1, "indent", 1);
        enter(quill, 15);
        editor.commands.insertContentAt(5, "s");
        await settle();
        same(quill.getText(), "Plans\none\ntwo\nle\nft\nright\n go\n");
        same(editor.state.doc.toString(), 'doc(heading("Plans"), orderedList(listItem(paragraph("one"), orderedList(listItem(paragraph("two"))))), '
            + 'table(tableRow(tableCell(paragraph("le"), paragraph("ft")), tableCell(paragraph("right")))), paragraph(mention, " ", bold("go")))');
        editor.destroy();
    },
    "split and typing": concurrently(block("one two"), (quill) => enter(quill, 4), (quill) => quill.insertText(6, "X"), [{ insert: "one \ntwXo\n" }]),
    "join and typing": concurrently([...block("one"), ...block("two")], (quill) => quill.deleteText(3, 1), (quill) => quill.insertText(7, "X"), [{ insert: "onetwoX\n" }]),
    "both join": concurrently([...block("one"), ...block("two")], (quill) => quill.deleteText(3, 1), (quill) => quill.deleteText(3, 1), [{ insert: "onetwo\n" }]),
    "new paragraph and typing": concurrently(block("one"), (quill) => (enter(quill, 3), quill.insertText(4, "new")), (quill) => quill.insertText(3, "X"), [{ insert: "oneX\nnew\n" }]),
    "indenting and typing": concurrently([...block("a", { $in: list("bulletList") }), ...block("b", { $in: list("bulletList") })],
        (quill) => quill.formatLine(2, 1, "indent", "+1"), (quill) => quill.insertText(3, "X"),
        [{ insert: "a" }, { insert: "\n", attributes: { list: "bullet" } }, { insert: "bX" }, { insert: "\n", attributes: { list: "bullet", indent: 1 } }]),
};

const LINE_FORMATS = [["header", 1], ["header", 3], ["header", false], ["list", "bullet"], ["list", "ordered"], ["list", "checked"], ["list", false],
    ["indent", "+1"], ["indent", "-1"], ["blockquote", true], ["code-block", true], ["code-block", false], ["align", "center"]];
const INLINE_FORMATS = [["bold", true], ["bold", false], ["link", "/a"], ["link", false], ["color", "#0066cc"], ["size", "large"], ["script", "super"]];
/* What other editors and concurrent edits can leave in a text. */
const FOREIGN = [
    [{ insert: "\n" }], [{ insert: "\u2028" }], [start()], [{ insert: "note", attributes: { comment: { id: 1 } } }], [{ delete: 1 }],
    [{ insert: M, attributes: { $embed: "mention", "$.id": "u1" } }], block("", { $block: "horizontalRule" }), block("cell", { $in: cell("c1") }),
    block("more", { $in: list("bulletList", false) }), block("x\u2028y", { $block: "codeBlock" }), [start({ $block: "image" })],
];

function randomCommand(quill, text, random) {
    const index = random(quill.getLength());
    const length = Math.min(random.pick([1, 1, 3, 9]), quill.getLength() - index);
    random.pick([
        () => quill.insertText(index, random.pick(["a", "two words", "😀"]), "user"),
        () => quill.insertText(index, random.pick(["b", "c\nd"]), "user"),
        () => enter(quill, index),
        () => quill.deleteText(index, length, "user"),
        () => quill.formatText(index, length, ...random.pick(INLINE_FORMATS), "user"),
        () => quill.formatLine(index, length, ...random.pick(LINE_FORMATS), "user"),
        () => quill.formatLine(index, length, ...random.pick(LINE_FORMATS), "user"),
        () => quill.updateContents(new Delta().retain(index).concat(quill.getContents(random(quill.getLength()), 6)).delete(length - 1), "user"),
        () => quill.setContents(quill.getContents().compose(new Delta().insert("new ").retain(index).delete(length - 1)), "user"),
        () => random.pick([() => quill.history.undo(), () => quill.history.redo(), () => quill.history.cutoff()])(),
        () => {
            const at = random(text.collaborative().length + 1);
            if (!/[\uD800-\uDFFF]/.test(plain(text)[at] ?? "\uD800")) {
                text.collaborative().apply([{ retain: at }, ...random.pick(FOREIGN)]);
            }
        },
    ])();
}

async function randomEdits({ texts, exchange, settle }, random) {
    const editors = texts.map((text) => edit({ text }));
    const reader = new Quill(document.body.appendChild(document.createElement("div")));
    const writes = texts.map(countWritesWithoutRepairs);
    const letters = (string) => string.replace(/[^a-z😀]/gu, "");
    const check = (i, when) => {
        collaboration(reader, { text: texts[i], onRemoved() {} }).destroy();
        same(shown(editors[i]), shown(reader), `${when}, with ${JSON.stringify(stored(texts[i]))}`);
        same(letters(editors[i].getText()), letters(plain(texts[i])), when);
    };
    const receive = async (deliver, when) => {
        const before = writes.map((count) => count());
        await deliver();
        editors.forEach((_, i) => check(i, when));
        same(writes.map((count) => count()), before, `writes while receiving, ${when}`);
    };
    for (let step = 0; step < 50; step++) {
        const i = random(3);
        // Otherwise, the steps of undo would depend on the time.
        editors[i].history.cutoff();
        if (random(6) === 0) {
            await receive(() => exchange(i, random(3)), `step ${step}`);
        } else {
            randomCommand(editors[i], texts[i], random);
            check(i, `step ${step}`);
        }
    }
    await receive(settle, "at the end");
    same(editors.map(shown), editors.map(() => shown(editors[0])), "at the end");
    editors.forEach(({ connection }) => connection.destroy());
}

/* A connected editor must do exactly what one without a binding does. */
function editsAlone({ texts: [text] }, random) {
    const [quill, alone] = [edit({ text }), new Quill(document.body.appendChild(document.createElement("div")))];
    for (let step = 0; step < 50; step++) {
        const index = random(alone.getLength());
        const length = Math.min(random.pick([1, 3, 9]), alone.getLength() - index);
        const [line, inline] = [random.pick(LINE_FORMATS.filter(([name]) => name !== "code-block")), random.pick(INLINE_FORMATS)];
        const command = random.pick([
            (each) => each.insertText(index, "some text", "user"), (each) => enter(each, index), (each) => each.deleteText(index, length, "user"),
            (each) => each.formatText(index, length, ...inline, "user"), (each) => each.formatLine(index, length, ...line, "user"),
            (each) => each.setContents(each.getContents(index).concat(each.getContents(0, length)).insert("end\n"), "user"),
        ]);
        [quill, alone].forEach(command);
        if (alone.getLength() === 0) {
            // Quill has lost its last line.
            same([quill.getText(), plain(text)], ["\n", `${M}\n`], `step ${step}`);
            return;
        }
        same(shown(quill), shown(alone), `step ${step}, with ${JSON.stringify(stored(text))}`);
    }
}

const users = {};

globalThis.tests = {
    examples: (kind) => runAll(kind, 2, examples),
    random: async (kind, seeds) => [...await runSeeds(kind, seeds, randomEdits), ...await runSeeds(kind, seeds, editsAlone)],
    async join(kind, url, id, name, key) {
        const options = await connect(kind, url, id, name);
        users[key] = { ...options, quill: edit(options, { theme: "snow" }) };
        users[key].quill.container.id = key;
    },
    openPlaceholders() {
        const text = new TextDocument("ada");
        const [quill] = open(text, [
            start(), { insert: M, attributes: { $embed: "mention", "$.label": "Cy" } }, { insert: "\u2028\n" }, ...block("", { $block: "horizontalRule" }),
        ], { theme: "snow" });
        users.ada = { text };
        quill.setSelection(0);
    },
    storedText: () => plain(users.ada.text),
    type: (key, index, insert) => void users[key].quill.insertText(index, insert),
    store: (key, word, insert) => insertBefore(users[key].text, word, insert),
    synced: (key) => (users[key].session ?? users[key].container).synced(),
    shown: () => Object.values(users).flatMap(({ quill, text }) => [quill.getText(), plain(text).replaceAll(M, "")].map((each) => each.replace(/\n$/, ""))),
    caret(key) {
        const { quill } = users[key];
        const caret = quill.container.querySelector(".thalweg-caret")?.getBoundingClientRect();
        const isAt = ({ left, top }) => Math.abs(left - caret.left) < 2 && Math.abs(top - caret.top) < 2;
        return caret && Array.from({ length: quill.getLength() }, (_, index) => quill.selection.getBounds(index)).findIndex(isAt);
    },
    leave: (key) => users[key].quill.connection.destroy(),
};
