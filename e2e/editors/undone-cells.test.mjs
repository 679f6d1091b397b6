// The undo of a new row or column keeps the cells in which another user has written.
import { test } from "node:test";
import { addColumnAfter, addRowAfter, addRowBefore, goToNextCell } from "@tiptap/pm/tables";
import { redo, setInitialContent, undo } from "thalweg/prosemirror";
import { doc, table } from "./documents.mjs";
import { assertDocument, Editor, kinds, mergeWithNext } from "./replicas.mjs";
import { openSuggested } from "./suggested.mjs";

const [TEA, PIE] = [["Tea", "1", "30"], ["Pie", "", "7"]];
const prices = (...rows) => doc(table(...rows), "End");
const [next, previous] = [goToNextCell(1), goToNextCell(-1)];

const direct = (kind, settings) => async (t) => {
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const { options, settle, close } = await kind(["ada", "bob"], (text) => setInitialContent(text, prices(TEA, PIE)), settings);
    t.after(close);
    return { editors: options.map((each) => new Editor(each)), settle };
};

for (const [mode, start] of Object.entries({
    "in a local-first text": direct(kinds.TextDocument),
    "in a string": direct(kinds.SharedString),
    "with undoAll": direct(kinds.SharedString, { undoAll: true }),
    "while suggesting": (t) => openSuggested(t, ["eve", "reviewer1", "reviewer2"], prices(TEA, PIE)),
})) {
    const scenario = (name, play) => test(`${name} ${mode}`, async (t) => {
        const { editors, settle } = await start(t);
        await play(...editors.slice(-2), async (expected) => {
            await settle();
            editors.forEach((editor) => assertDocument(editor.doc, expected ?? editors[0].doc));
        });
    });

    for (const [name, add, fill, expected] of [
        ["a row", addRowAfter, (bob) => bob.at("30|").run(next).run(next).type("2").run(next).type("45"), prices(TEA, ["", "2", "45"], PIE)],
        ["a first row", addRowBefore, (bob) => bob.at("|Tea").run(previous).run(previous).type("2"), prices(["", "2", ""], TEA, PIE)],
        ["a column", addColumnAfter, (bob) => bob.at("Pie|").run(next).type("2"), prices(TEA.toSpliced(1, 0, ""), PIE.toSpliced(1, 0, "2"))],
        ["a row without words", addRowAfter, (bob) => bob.at("30|").run(next).type("2").run(undo)],
    ]) {
        scenario(name, async (ada, bob, expect) => {
            ada.at("Tea|").run(add);
            await expect();
            const filled = fill(bob).doc;
            await expect(expected);
            for (const command of [undo, redo, undo]) {
                ada.run(command);
                await expect(expected ?? (command === undo ? prices(TEA, PIE) : filled));
            }
        });
    }

    scenario("the steps before and after the row", async (ada, bob, expect) => {
        ada.at("End|").type("!").at("30|").run(addRowAfter).run(next).type("Oil");
        await expect();
        const filled = bob.at("Oil|").run(next).type("2").doc;
        await expect();
        ada.run(undo).run(undo).run(undo);
        await expect(prices(TEA, ["", "2", ""], PIE));
        ada.run(redo).run(redo).run(redo);
        await expect(filled);
    });

    scenario("merging a cell with the words of another user", async (ada, bob, expect) => {
        const before = bob.at("7|").type("5").doc;
        await expect();
        const merged = ada.at("Pie|").run(next).run(mergeWithNext("horiz")).doc;
        ada.run(undo);
        await expect(before);
        ada.run(redo);
        await expect(merged);
    });
}
