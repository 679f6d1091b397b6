// Words stay in their row and column, whatever another user does to the table meanwhile.
import assert from "node:assert/strict";
import { test } from "node:test";
import { joinBackward, splitBlock } from "@tiptap/pm/commands";
import { splitListItem } from "@tiptap/pm/schema-list";
import { addColumnAfter, addColumnBefore, addRowAfter, deleteColumn, deleteRow, goToNextCell } from "@tiptap/pm/tables";
import { setInitialContent, undo } from "thalweg/prosemirror";
import { cell, doc, h, list, table } from "./documents.mjs";
import { assertDocument, deleteBlock, Editor, kinds } from "./replicas.mjs";
import { openSuggested } from "./suggested.mjs";

const [TEA, PIE] = [["Tea", "30"], ["Pie", "7"]];
const prices = (...rows) => doc(table(...rows), "Net", "End");
const [next, previous] = [goToNextCell(1), goToNextCell(-1)];
const run = (pattern, command) => (editor) => editor.at(pattern).run(command);
const addOil = (editor) => editor.at("30|").run(addRowAfter).run(next).type("Oil");
const addUnit = (editor) => editor.at("30|").run(addColumnAfter).run(next).type("kg");
const fillPie = (editor) => editor.at("Pie|").type("12").at("7|").type("500");

async function start(t, open, names = ["ada", "bob"]) {
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const { options, settle, close } = await open(names, (text) => setInitialContent(text, prices(TEA, PIE)));
    t.after(close);
    return [new Editor(options[0]), new Editor(options[1]), settle];
}

const scenarios = [
    ["delete a row; type in it", run("Pie|", deleteRow), fillPie, prices(TEA, ["12", "500"])],
    ["delete the first row; type in it", run("Tea|", deleteRow), (bob) => bob.at("30|").type("5"), prices(["", "5"], PIE)],
    ["delete a column; type in it", run("Tea|", deleteColumn), fillPie, prices(["", "30"], ["12", "7500"])],
    ["delete the paragraph below; type in it", run("Net|", deleteBlock), (bob) => bob.at("Net|").type("Free"), doc(table(TEA, PIE), "Free", "End")],
    ...["|Net", "N|et", "Net|"].map((place) => [`delete the paragraph below; type and press Enter at ${place}`, run("Net|", deleteBlock),
        (bob) => bob.at(place).type("Free").run(splitBlock).type("post"), doc(table(TEA, PIE), "Free", "post", "End")]),
    ["add a row; add a last column", addOil, addUnit, prices([...TEA, "kg"], ["Oil", "", ""], [...PIE, ""])],
    ["add a row; add a first column", addOil, (bob) => bob.at("Pie|").run(addColumnBefore).run(previous).type("2"),
        prices(["", ...TEA], ["", "Oil", ""], ["2", ...PIE])],
    ["add a column; add a line to a cell", run("Tea|", addColumnAfter), (bob) => bob.at("Tea|").run(splitBlock).type("green"),
        prices([cell("Tea", "green"), "", "30"], ["Pie", "", "7"])],
    ["add a last row; add a line below", run("7|", addRowAfter), run("|Net", splitBlock), doc(table(TEA, PIE, ["", ""]), "", "Net", "End")],
];

for (const [kind, open] of Object.entries(kinds)) {
    for (const names of [["ada", "bob"], ["bob", "ada"]]) {
        for (const [name, one, other, expected] of scenarios) {
            test(`${kind}, ${names[0]} first: ${name}`, async (t) => {
                const [ada, bob, settle] = await start(t, open, names);
                one(ada);
                other(bob);
                await settle();
                [ada, bob].forEach((editor) => assertDocument(editor.doc, expected));
            });
        }

        test(`${kind}, ${names[0]} first: both go on editing a divided row without copying it`, async (t) => {
            const [ada, bob, settle] = await start(t, open, names);
            addOil(ada);
            addUnit(bob);
            await settle();
            ada.at("|kg").type("1").run(addRowAfter);
            bob.type("s").at("Oil|").run(next).run(next).type("l");
            await settle();
            [ada, bob].forEach((editor) => assertDocument(editor.doc, prices([...TEA, "1kgs"], ["", "", ""], ["Oil", "", "l"], [...PIE, ""])));
        });
    }

    test(`${kind}: carets stay in the cells of a deleted row, and undo brings the rest back`, async (t) => {
        const [ada, bob, settle] = await start(t, open);
        ada.at("Pie|").run(deleteRow);
        fillPie(bob);
        await settle();
        bob.at("|500");
        ada.at("End|").type("!").run(undo);
        await settle();
        assertDocument(bob.type("1").doc, prices(TEA, ["12", "1500"]));
        bob.run(undo);
        await settle();
        assertDocument(ada.run(undo).doc, prices(TEA, ["Pie12", "7500"]));
    });

    test(`${kind}: undoing a split that another user has joined leaves the cell alone`, async (t) => {
        const [ada, bob, settle] = await start(t, open);
        bob.at("|30").run(splitBlock);
        bob.select(bob.state.selection.head - 2).type("about ");
        await settle();
        ada.at("|30").run(joinBackward);
        await settle();
        undo(bob.run(undo).state, bob.dispatch);
        assertDocument(bob.doc, prices(TEA, PIE));
    });

    for (const place of ["Fr|ee", "Free|"]) {
        test(`${kind}: the words of a deleted paragraph stay below the table after a later Enter at ${place}`, async (t) => {
            const [ada, bob, settle] = await start(t, open);
            ada.at("Net|").run(deleteBlock);
            bob.at("Net|").type("Free");
            await settle();
            bob.at(place).run(splitBlock).run(splitBlock);
            await settle();
            [ada, bob].forEach((editor) => assertDocument(editor.doc, doc(table(TEA, PIE), ...place.split("|").toSpliced(1, 0, ""), "End")));
        });
    }

    test(`${kind}: only what is typed in cells has the key`, async (t) => {
        const [ada, bob, settle] = await start(t, open);
        fillPie(bob).at("Net|").type("!");
        assert.deepEqual(bob.text.contents().filter(({ attributes }) => attributes?.$cell).map(({ insert }) => insert), ["12", "500"]);
        await settle();
        ada.at("75|00").type(".").at("Pie1|2").run(splitBlock);
        await settle();
        [ada, bob].forEach((editor) => assertDocument(editor.doc, doc(table(TEA, [cell("Pie1", "2"), "75.00"]), "Net!", "End")));
    });
}

test("suggested words keep their cells when the deletion of their row is accepted", async (t) => {
    const { editors: [writer, one, other], settle } = await openSuggested(t, ["eve", "reviewer1", "reviewer2"], prices(TEA, PIE));
    one.at("Pie|").run(deleteRow);
    fillPie(other);
    await settle();
    for (const author of ["reviewer1", "reviewer2"]) {
        writer.suggestions.accept(writer.suggestions.list().filter((each) => each.author.id === author).map(({ id }) => id), { alone: true });
        await settle();
        [writer, other].forEach((editor) => assertDocument(editor.doc, prices(TEA, ["12", "500"])));
    }
    assert.deepEqual(other.listed(), []);
});

test("a reviewer who types on in a deleted row suggests a new one", async (t) => {
    const { editors: [writer, reviewer], settle } = await openSuggested(t, ["eve", "reviewer1"], prices(TEA, PIE));
    reviewer.at("7|");
    writer.at("Pie|").run(deleteRow);
    await settle();
    reviewer.type("5").type("0");
    await settle();
    assertDocument(writer.doc, prices(TEA, ["", "50"]));
    writer.suggestions.decline(writer.suggestions.list().map(({ id }) => id));
    await settle();
    assertDocument(reviewer.doc, prices(TEA));
});

for (const [block, enter] of [[h(2, "Terms"), splitBlock], [list("Terms"), splitListItem(list("").firstChild.type)]]) {
    for (const decision of ["accept", "decline"]) {
        test(`a line between a table and a ${block.type.name} is one suggestion to ${decision}`, async (t) => {
            const content = doc(table(TEA), block);
            const { editors: [writer, reviewer], settle } = await openSuggested(t, ["eve", "reviewer1"], content);
            const suggested = reviewer.at("|Terms").run(enter).doc;
            await settle();
            assert.deepEqual(writer.listed(), ["reviewer1 +\n"]);
            writer.suggestions[decision](writer.suggestions.list().map(({ id }) => id));
            await settle();
            assertDocument(reviewer.doc, decision === "accept" ? suggested : content);
        });
    }
}
