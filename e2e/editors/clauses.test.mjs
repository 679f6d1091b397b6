// Clause numbers, references and notes in Tiptap.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { clipboardData, input } from "./dom.mjs";
import StarterKit from "@tiptap/starter-kit";
import { Collaboration, toEditorPosition } from "thalweg/tiptap";
import { clauseControls, clausesOf, WordKit } from "thalweg/word/tiptap";
import { mount, openContract, valuesOf } from "./clause-editors.mjs";
import { body, clause, LEASE, note, paragraph, reference, select, shown } from "./contracts.mjs";

const START = "1. Rent / 1.1 Pay monthly^1 despite <3> / 2. Pets / 3. Keys / See <2> and <1.1> / 1 By transfer";

async function press(editor, pattern, ...keys) {
    select(editor, pattern);
    for (const key of keys) {
        await input[key.startsWith("'") ? "type" : "press"](editor, key.replace("'", ""));
    }
}

const acceptAll = ({ suggestions }) => suggestions.accept(suggestions.list().map(({ id }) => id));
const declineAll = ({ suggestions }) => suggestions.decline(suggestions.list().map(({ id }) => id));

for (const { name, stored, labels } of JSON.parse(readFileSync("../../integrations/richtext/src/test/resources/numbering.json", "utf8"))) {
    test(`the labels are those of Java: ${name}`, async (t) => {
        const { ada } = await openContract(t, stored);
        const found = Array.from(stored.map(({ insert }) => insert).join("").matchAll(/\uFFFC/g), ({ index }) => {
            const [from, to] = [index, index + 1].map((offset) => toEditorPosition(ada.state, offset));
            const element = from < to ? ada.view.nodeDOM(from) : undefined;
            // Only the editor marks a body without a note.
            return element?.matches(".thalweg-reference, .thalweg-note") ? element.textContent : element?.matches(":not([data-dangling])") && element.dataset.label || "";
        });
        assert.deepEqual(found, labels);
    });
}

/* Each has an edit of LEASE, and what is shown once it is made or accepted. */
const EDITS = {
    "Enter at the end adds a clause": [(editor) => press(editor, "Pets|", "Enter", "'Noise"),
        "1. Rent / 1.1 Pay monthly^1 despite <4> / 2. Pets / 3. Noise / 4. Keys / See <2> and <1.1> / 1 By transfer"],
    "Enter at the start leaves the id with the words": [(editor) => press(editor, "|Pets", "Enter"),
        "1. Rent / 1.1 Pay monthly^1 despite <4> / 2. / 3. Pets / 4. Keys / See <3> and <1.1> / 1 By transfer"],
    "Enter in the middle leaves the id with the first words": [(editor) => press(editor, "Pe|ts", "Enter"),
        "1. Rent / 1.1 Pay monthly^1 despite <4> / 2. Pe / 3. ts / 4. Keys / See <2> and <1.1> / 1 By transfer"],
    "Enter in an empty clause lifts it, and then ends the list": [(editor) => press(editor, "despite @|", "Enter", "Enter", "Enter", "'Plain"),
        "1. Rent / 1.1 Pay monthly^1 despite <3> / Plain / 2. Pets / 3. Keys / See <2> and <1.1> / 1 By transfer"],
    "Tab moves down to the last level with a text": [(editor) => press(editor, "P|ets", "Tab", "Tab", "Tab"),
        "1. Rent / 1.1 Pay monthly^1 despite <2> / (a) Pets / 2. Keys / See <1.1(a)> and <1.1> / 1 By transfer"],
    "a clause moves up": [(editor) => select(editor, "P|ay").commands.liftClause(),
        "1. Rent / 2. Pay monthly^1 despite <4> / 3. Pets / 4. Keys / See <3> and <2> / 1 By transfer"],
    "a paragraph gets a number": [(editor) => select(editor, "S|ee").commands.toggleClause(), START.replace("See", "4. See")],
    "a reference to a paragraph without a number dangles": [(editor) => select(editor, "P|ets").commands.toggleClause(),
        "1. Rent / 1.1 Pay monthly^1 despite <2> / Pets / 2. Keys / See <[?]> and <1.1> / 1 By transfer"],
    "a deleted clause takes its note along": [(editor) => press(editor, "|Pay monthly@ despite @|", "Backspace", "Backspace"),
        "1. Rent / 2. Pets / 3. Keys / See <2> and <[?]>"],
    "a reference is inserted": [(editor) => select(editor, "Keys|").commands.insertReference("due"), START.replace("Keys", "Keys<1.1>")],
    "a note is inserted among the others": [(editor) => select(editor, "Rent|").commands.insertNote() && input.type(editor, "Net"),
        "1. Rent^1 / 1.1 Pay monthly^2 despite <3> / 2. Pets / 3. Keys / See <2> and <1.1> / 1 Net / 2 By transfer"],
    "an endnote follows the footnotes": [(editor) => select(editor, "Rent|").commands.insertNote({ endnote: true }), `${START.replace("Rent", "Rent^i")} / i`],
    "a deleted note takes its body along": [(editor) => press(editor, "monthly|@|", "Backspace"), START.replace("^1", "").replace(" / 1 By transfer", "")],
    "a cut clause keeps its references and its note": [async (editor) => {
        await press(editor, "|Pay monthly@ despite @|", "Control+x");
        await press(editor, "|Keys", "Control+v");
    }, "1. Rent / 2. Pets / 2.1 Pay monthly^1 despite <3> / 3. Keys / See <2> and <2.1> / 1 By transfer"],
    "a clause that is cut as a line is pasted after another one": [async (editor) => {
        const { from } = select(editor, "|Pets").state.selection;
        editor.commands.setTextSelection({ from, to: from + "Pets".length + 2 });
        await input.press(editor, "Control+x");
        await press(editor, "Keys|", "Control+v");
    }, "1. Rent / 1.1 Pay monthly^1 despite <2> / 2. Keys / 3. Pets / See <3> and <1.1> / 1 By transfer"],
    "a dragged clause keeps its references": [(editor) => {
        const target = select(editor, "|Pets").state.selection.from;
        return input.drag(select(editor, "|Keys|"), target);
    }, "1. Rent / 1.1 Pay monthly^1 despite <2> / 2. Keys / 3. Pets / See <3> and <1.1> / 1 By transfer"],
    "a copy before its original gets another id and another note": [async (editor) => {
        await press(editor, "|Pay monthly@ despite @|", "Control+c");
        await press(editor, "|Pay", "Control+v");
    }, "1. Rent / 1.1 Pay monthly^1 despite <3> / 1.2 Pay monthly^2 despite <3> / 2. Pets / 3. Keys / See <2> and <1.2> / 1 By transfer / 2 By transfer"],
    "copied words bring no number": [async (editor) => {
        await press(editor, "|Pay|", "Control+c");
        await press(editor, "|See", "Control+v");
    }, START.replace("See", "PaySee")],
    "headings keep their numbers and ids": [(editor) => {
        const { from } = select(editor, "|Pets").state.selection;
        editor.chain().setTextSelection({ from, to: from + 8 }).setHeading({ level: 2 }).run();
        return press(editor, "Pets|", "Enter", "'Noise");
    }, "1. Rent / 1.1 Pay monthly^1 despite <4> / 2. Pets / 3. Noise / 4. Keys / See <2> and <1.1> / 1 By transfer"],
};

for (const [name, [edit, expected]] of Object.entries(EDITS)) {
    test(`${name}: directly, with undo, and as a suggestion`, async (t) => {
        const { ada, bob, settle } = await openContract(t, LEASE);
        const before = ada.stored();
        await edit(ada);
        assert.equal(await settle(), expected);
        assert.deepEqual([...new Set(valuesOf(ada, "$.thalwegId"))], valuesOf(ada, "$.thalwegId"));
        while (ada.commands.undo()) {
            await settle();
        }
        assert.deepEqual([await settle(), ada.stored()], [START, before]);
        await edit(bob);
        await settle();
        declineAll(ada);
        assert.deepEqual([await settle(), ada.stored()], [START, before]);
        await edit(bob);
        await settle();
        acceptAll(ada);
        assert.equal(await settle(), expected);
    });
}

test("suggested clauses count, and struck ones keep their labels", async (t) => {
    const { bob, settle } = await openContract(t, LEASE);
    await press(bob, "|Keys|", "Control+x");
    assert.equal(await settle(), "1. Rent / 1.1 Pay monthly^1 despite <[?]> / 2. Pets / -3. Keys / See <2> and <1.1> / 1 By transfer");
    await press(bob, "|Pets", "Control+v");
    assert.equal(await settle(), "1. Rent / 1.1 Pay monthly^1 despite <2> / +2. Keys / 3. Pets / -3. Keys / See <3> and <1.1> / 1 By transfer");
    assert.deepEqual(clausesOf(bob).map(({ id, label, text }) => `${id} ${label} ${text}`), ["rent 1 Rent", "due 1.1 Pay monthly1 despite 2", "keys 2 Keys", "pets 3 Pets"]);
    bob.commands.undo();
    bob.commands.undo();
    assert.equal(await settle(), START);
});

test("a note and its words are one suggestion", async (t) => {
    const { bob, settle } = await openContract(t, LEASE);
    select(bob, "Keys|").commands.insertNote();
    await input.type(bob, "Two");
    await settle();
    assert.equal(bob.suggestions.list().length, 1);
});

test("a new clause has the font and the indentation of its neighbours", async (t) => {
    const arial = (insert) => ({ insert, attributes: { textStyle: { fontFamily: "Arial" } } });
    const indented = paragraph(arial("Remark"));
    indented[0].attributes["$.indent"] = 2;
    const { ada, settle } = await openContract(t, [...clause("rent", 0, arial("Rent")), ...indented]);
    await press(ada, "Remark|", "Enter");
    ada.commands.toggleClause();
    await input.type(ada, "Pets");
    // The editor forgets the marks of an empty block when the caret leaves it.
    await press(ada, "Pets|", "Enter");
    select(ada, "Re|nt").commands.setTextSelection(ada.state.doc.content.size - 1);
    await input.type(ada, "Keys");
    assert.equal(await settle(), "1. Rent / Remark / 2. Pets / 3. Keys");
    const added = [2, 3].map((i) => ada.state.doc.child(i));
    assert.deepEqual(added.map(({ attrs, firstChild }) => [attrs.indent, firstChild.marks[0]?.attrs.fontFamily]), [[0, "Arial"], [0, "Arial"]]);
});

test("users who number paragraphs concurrently share one list", async (t) => {
    const { ada, bob, settle } = await openContract(t, [...paragraph("Oak"), ...paragraph("Elm")], { writer: true });
    select(ada, "|Oak").commands.toggleClause();
    select(bob, "|Elm").commands.toggleClause();
    select(bob, "Elm|").commands.insertReference(clausesOf(bob)[0].id);
    assert.equal(await settle(), "1. Oak / 2. Elm<2>");
});

test("the caret goes between a note and its body, which keys do not join with other text", async (t) => {
    const { ada, settle } = await openContract(t, LEASE);
    const block = () => ada.state.selection.$from.parent.textContent;
    assert.deepEqual([select(ada, "See @|").commands.goToTarget(), block()], [true, "Pets"]);
    assert.deepEqual([select(ada, "monthly@|").commands.goToTarget(), block()], [true, "By transfer"]);
    assert.equal(ada.can().insertNote(), false);
    assert.deepEqual([ada.commands.goToTarget(), ada.state.selection.$from.nodeBefore.type.name], [true, "thalwegNote"]);
    await press(ada, "|By transfer", "Backspace");
    await press(ada, "and @|", "Delete");
    assert.equal(await settle(), START);
    await press(ada, "transfer|", "Enter");
    ada.view.pasteText("One\nTwo");
    await settle();
    assert.deepEqual(valuesOf(ada, "$.thalwegNoteId"), ["n1", "n1", "n1"]);
    select(ada, "Keys|").commands.insertNote();
    await input.press(ada, "Backspace");
    assert.deepEqual([await settle(), block()], [`${START} / One / Two`, "Keys"]);
});

test("copied text has the labels", async (t) => {
    const { ada } = await openContract(t, LEASE);
    ada.commands.selectAll();
    await input.press(ada, "Control+c");
    const lines = ["1. Rent", "1.1 Pay monthly[1] despite 3", "2. Pets", "3. Keys", "See 2 and 1.1", "[1] By transfer"];
    assert.equal(clipboardData.getData("text/plain"), lines.join("\n\n"));
    const { textContent } = Object.assign(document.createElement("div"), { innerHTML: clipboardData.getData("text/html") });
    assert.equal(textContent, lines.join("").replace("[1]", "1"));
    await press(ada, "See |@ and|", "Control+c");
    assert.equal(clipboardData.getData("text/plain"), "2 and");
});

test("pasted attributes are checked", async (t) => {
    const { ada, settle } = await openContract(t, LEASE);
    const number = { list: "x", level: 99, more: [[[]]], formats: [{ text: "<b>%1", indent: "1;color:red", start: 1e99, style: "\uD800" }] };
    select(ada, "|Rent").view.pasteHTML(`<p data-thalweg-id="keys" data-thalweg-note="n1" data-indent="-1" data-thalweg-number='${JSON.stringify(number)}'>A</p>
        <p data-thalweg-number="{" data-thalweg-id="${"x".repeat(500)}">B<span data-type="thalweg-note" data-start="-4"></span></p>`);
    assert.equal(await settle(), `<b>1 A / B^1 / ${START.replace("^1", "^2").replace("1 By", "1 / 2 By")}`);
    assert.deepEqual(valuesOf(ada, "$.thalwegNumber")[0], { list: "x", formats: [{ text: "<b>%1" }] });
    assert.deepEqual([valuesOf(ada, "$.thalwegId").length, valuesOf(ada, "$.indent"), valuesOf(ada, "$.start")], [5, [], []]);
});

test("typing, striking and formatting words neither compute nor draw labels", async (t) => {
    const { ada, bob, settle } = await openContract(t, LEASE);
    ada.view.dom.after(clauseControls(ada));
    const walks = t.mock.method(ada.state.doc.constructor.prototype, "descendants");
    for (const editor of [ada, bob]) {
        select(editor, "| @ and");
        walks.mock.resetCalls();
        await input.type(editor, " all, ");
        for (let i = 0; i < 6; i++) {
            await input.press(editor, "Backspace");
        }
        editor.chain().setTextSelection({ from: 1, to: 3 }).toggleBold().run();
        await settle();
        assert.deepEqual(walks.mock.calls.map(({ stack }) => stack.stack).filter((stack) => stack.includes("thalweg/word/")), []);
    }
});

test("an editor without a binding, such as a preview, shows the labels", async (t) => {
    const { ada } = await openContract(t, LEASE);
    assert.equal(shown(await mount(t, [WordKit], ada.getHTML())), START);
});

test("the binding without the kit keeps what it hides, and its Enter copies no id", async (t) => {
    const { ada, bob, settle } = await openContract(t, [...clause("a", 0, "Oak", note("n"), " elm ", reference("b")), ...clause("b", 0, "Ash"), ...body("n", "Fir")], { writer: true });
    const old = await mount(t, [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text: bob.text, container: bob.container, onRemoved() {} })]);
    assert.equal(shown(old), "Oak elm / Ash / Fir");
    await press(old, "O|ak", "'h, o");
    await press(old, "el|m", "Enter");
    await press(old, "|Ash", "Enter");
    await press(old, "Ash|", "Enter", "'Yew");
    select(old, "|Ash|").chain().toggleBold().toggleHeading({ level: 2 }).run();
    assert.equal(await settle(), "1. Oh, oak^1 el / m <2> /  / 2. Ash / Yew / 1 Fir");
    assert.deepEqual(valuesOf(ada, "$.thalwegId"), ["a", "b"]);
});

test("adding and deleting a note does not compare the characters between it and its body", async (t) => {
    const { ada, settle } = await openContract(t, LEASE);
    const visits = t.mock.method(ada.state.doc.child(3).content, "forEach");
    select(ada, "Rent|").commands.insertNote();
    assert.equal(await settle(), "1. Rent^1 / 1.1 Pay monthly^2 despite <3> / 2. Pets / 3. Keys / See <2> and <1.1> / 1 / 2 By transfer");
    await input.press(ada, "Backspace");
    assert.equal(await settle(), START);
    assert.equal(visits.mock.callCount(), 0);
});
