// Concurrent edits of two users, on both kinds of text and in both orders. docs/editors.md has the surprising results.
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { getSchema } from "@tiptap/core";
import { deleteSelection, joinBackward, setBlockType, splitBlock, toggleMark, wrapIn } from "@tiptap/pm/commands";
import { sinkListItem } from "@tiptap/pm/schema-list";
import { addColumnAfter, addRowAfter, deleteRow, goToNextCell } from "@tiptap/pm/tables";
import StarterKit from "@tiptap/starter-kit";
import { setInitialContent, undo } from "thalweg/prosemirror";
import { bold, doc, h, item, list, mention, p, quote, schema, table } from "./documents.mjs";
import { assertDocument, Editor, kinds } from "./replicas.mjs";

// A pause of a busy machine would divide the edits of a scenario into several undo steps.
mock.method(Date, "now", () => 1000);

const { nodes, marks } = schema;
const heading = (state, dispatch) => setBlockType(state.schema.nodes.heading, { level: 2 })(state, dispatch);
const typeX = (pattern) => (editor) => editor.at(pattern).type("X");
const run = (pattern, command) => (editor) => editor.at(pattern).run(command);
const deleteAround = (depth) => (state, dispatch) =>
    !dispatch(state.tr.delete(state.selection.$from.before(depth), state.selection.$from.after(depth)));
const grid = table(["a", "b"], ["c", "d"]);

const scenarios = [
    ["split; type in the second half", doc("one two"), run("one |", splitBlock), typeX("tw|o"), doc("one ", "twXo")],
    ["two splits", doc("one two six"), run("one |", splitBlock), run("two |", splitBlock), doc("one ", "two ", "six")],
    ["split; delete the second half", doc("one two"), run("one |", splitBlock), run("|two|", deleteSelection), doc("one ", "")],
    ["join; type", doc("one", "two"), run("|two", joinBackward), typeX("two|"), doc("onetwoX")],
    ["both join", doc("one", "two"), run("|two", joinBackward), run("|two", joinBackward), doc("onetwo")],
    ["make a heading; type", doc("one"), run("|one", heading), typeX("one|"), doc(h(2, "oneX"))],
    ["make a heading; quote", doc("one"), run("|one", heading), run("|one", wrapIn(nodes.blockquote)), doc(quote(h(2, "one")))],
    ["indent an item; type in it", doc(list("one", "two")), run("|two", sinkListItem(nodes.listItem)), typeX("two|"),
        doc(list(item("one", list("twoX"))))],
    ["Enter at the end; type there", doc("one"), (editor) => editor.at("one|").run(splitBlock).type("new"), typeX("one|"), doc("oneX", "new")],
    ["add a column; type at the end of a cell", doc(grid), run("a|", addColumnAfter), typeX("a|"), doc(table(["aX", "", "b"], ["c", "", "d"]))],
    ["add a row; add a column", doc(grid),
        (editor) => editor.at("d|").run(addRowAfter).run(goToNextCell(1)).type("e").run(goToNextCell(1)).type("f"), run("a|", addColumnAfter),
        doc(table(["a", "", "b"], ["c", "", "d"], ["e", "", "f"]))],
    ["indent an item; delete the one before it", doc(list("one", "two")), run("|two", sinkListItem(nodes.listItem)), run("|one", deleteAround(2)),
        doc(list(item("", list("two"))))],
    ["add a mention and an image; edit without knowing them", doc("one", "two"),
        async (editor, settle) => {
            editor.at("on|e").edit((tr) => tr.replaceSelectionWith(mention("u7")).insert(6, nodes.image.create({ src: "/a.png" })));
            await settle();
        },
        (editor) => editor.at("one|").type("X").run(heading).at("|two").type("Y"),
        doc(h(2, "on", mention("u7"), "eX"), nodes.image.create({ src: "/a.png" }), "Ytwo"), getSchema([StarterKit])],
    ["add a paragraph; the other types in it; undo", doc("one"),
        async (editor, settle, other) => {
            editor.at("one|").run(splitBlock).type("new");
            await settle();
            other.at("new|").type("X");
            await settle();
            editor.run(undo);
        },
        () => {}, doc("one", "X")],
    ["bold; type inside", doc("one"), run("|one|", toggleMark(marks.bold)), typeX("o|ne"),
        { TextDocument: doc(p(bold("oXne"))), SharedString: doc(p(bold("o"), "X", bold("ne"))) }],
    ["delete a paragraph; type inside", doc("one", "two", "six"), run("|two", deleteAround(1)), typeX("t|wo"), doc("one", "X", "six")],
    ["delete a row; type inside", doc(grid), run("c|", deleteRow), typeX("c|"), doc(table(["a", "b"], ["X", ""]))],
    ["delete a row; add a column", doc(grid), run("c|", deleteRow), run("a|", addColumnAfter), doc(table(["a", "", "b"], ["", "", ""]))],
    ["move a paragraph; type at its end", doc("one", "two"), (editor) => editor.edit((tr) => tr.insert(10, p("one")).delete(0, 5)), typeX("one|"),
        doc("X", "two", "one")],
];
assert.equal(scenarios.length, 19);

for (const [kind, open] of Object.entries(kinds)) {
    for (const [i, [name, start, first, second, expected, secondSchema]] of scenarios.entries()) {
        test(`${kind} ${i + 1}: ${name}`, async (t) => {
            for (const names of [["ada", "bob"], ["bob", "ada"]]) {
                const { options, settle, close } = await open(names, (text) => setInitialContent(text, start));
                t.after(close);
                const editors = [new Editor(options[0]), new Editor(options[1], { schema: secondSchema })];
                await first(editors[0], settle, editors[1]);
                second(editors[1]);
                await settle();
                assertDocument(editors[0].doc, expected[kind] ?? expected);
                assert.deepEqual(editors[0].text.contents(), editors[1].text.contents());
                editors.forEach((editor) => editor.check());
            }
        });
    }
}
