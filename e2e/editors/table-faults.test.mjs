// The faults of tables in docs/known-faults.md and docs/specifications/rare-faults.md.
// When a test fails because its fault is gone, remove it and its entry there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { joinBackward, splitBlock } from "@tiptap/pm/commands";
import { addColumnAfter, addRowAfter, addRowBefore, deleteColumn, deleteRow, deleteTable, goToNextCell } from "@tiptap/pm/tables";
import { setInitialContent, undo } from "thalweg/prosemirror";
import { doc, outline, p, table } from "./documents.mjs";
import { deleteBlock, Editor, kinds, mergeWithNext } from "./replicas.mjs";

const [next, previous] = [goToNextCell(1), goToNextCell(-1)];

/* Edits between two calls of `settle` are concurrent. The result occurs in at least one of their orders. */
function fault(name, result, play) {
    test(`known failure: ${name}`, async (t) => {
        let now = 0;
        t.mock.method(Date, "now", () => now += 1000);
        const results = [];
        for (const names of [["ada", "bob"], ["bob", "ada"]]) {
            const content = doc(table(["a", "b", "c"], ["d", "e", "f"]), "Net", "End");
            const { options, settle, close } = await kinds.SharedString(names, (text) => setInitialContent(text, content));
            t.after(close);
            const [ada, bob] = options.map((each) => new Editor(each));
            await play(ada, bob, settle);
            await settle();
            assert.equal(outline(ada.doc), outline(bob.doc));
            results.push(outline(ada.doc));
        }
        assert.ok(results.includes(result), results.join(" or "));
    });
}

fault("a new first row and a block above it give two tables", "{[||1]} / Top / {[a|b|c] [d|e|f]} / Net / End", (ada, bob) => {
    ada.at("a|").run(addRowBefore).run(previous).type("1");
    bob.edit((tr) => tr.insert(0, p("Top")));
});

fault("a new last row and a block that is pasted below it give two tables", "{[a|b|c] [d|e|f]} / Pasted / {[1||]} / Net / End", (ada, bob) => {
    ada.at("f|").run(addRowAfter).run(next).type("1");
    bob.edit((tr) => tr.insert(tr.doc.firstChild.nodeSize, p("Pasted")));
});

fault("after splits in two cells of a deleted row, words of the second join the first", "{[a|b|c ¶ ] [12||]} / Net / End", (ada, bob) => {
    ada.at("d|").run(deleteRow);
    bob.at("|d").run(splitBlock).type("1").at("|e").type("2").run(splitBlock);
});

fault("the first of three lines in a deleted paragraph joins the table above", "{[a|b|c] [d|e|f ¶ 1]} / 2 / 3 / End", (ada, bob) => {
    ada.at("Net|").run(deleteBlock);
    bob.at("N|et").type("1").run(splitBlock).type("2").run(splitBlock).type("3");
});

fault("a paragraph that is joined with a deleted one joins the table above", "{[a|b|c] [d|e|f ¶ End]}", (ada, bob) => {
    ada.at("Net|").run(deleteBlock);
    bob.at("|End").run(joinBackward);
});

fault("words in a deleted column join the merged cell before them", "{[a ¶ b ¶ 1] [d|e]} / Net / End", async (ada, bob, settle) => {
    ada.at("a|").run(mergeWithNext("horiz"));
    await settle();
    ada.at("c|").run(deleteColumn);
    bob.at("c|").type("1");
});

fault("an overwritten value returns with its row", "{[a|b|c] [d|1e|f]} / Net / End", async (ada, bob, settle) => {
    ada.at("d|").run(deleteRow);
    bob.at("|e|").type("1");
    await settle();
    ada.run(undo);
});

fault("the columns that remain of a deleted table are reversed", "{[|1] [2|]} / Net / End", (ada, bob) => {
    ada.at("a|").run(deleteTable);
    bob.at("a|").type("1").at("e|").type("2");
});

fault("two values in a row that has stayed need an extra column", "{[a|b|c|] [1||3|2]} / Net / End", async (ada, bob, settle) => {
    ada.at("d|").run(deleteRow);
    bob.at("d|").type("1");
    await settle();
    ada.at("1|").run(next).type("2");
    bob.at("1|").run(next).run(next).type("3");
});

fault("two merges of the same cells double the lower one", "{[a ¶ d ¶ d|b|c] [e|f]} / Net / End", (ada, bob) => {
    [ada, bob].forEach((editor) => editor.at("a|").run(mergeWithNext("vert")));
});

fault("two merges in a divided row double the lower cell", "{[a ¶ 1 ¶ 1|b|c|2] [||] [d|e|f|]} / Net / End", async (ada, bob, settle) => {
    ada.at("c|").run(addRowAfter).run(next).type("1");
    bob.at("c|").run(addColumnAfter).run(next).type("2");
    await settle();
    [ada, bob].forEach((editor) => editor.at("a|").run(mergeWithNext("vert")));
});
