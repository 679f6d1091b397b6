// Keys in and below a table that another user changes, in Tiptap.
import { input } from "./dom.mjs";
import assert from "node:assert/strict";
import { test } from "node:test";
import { Editor as Tiptap } from "@tiptap/core";
import { joinBackward } from "@tiptap/pm/commands";
import { addRowAfter, CellSelection, deleteColumn, deleteRow, deleteTable, goToNextCell, mergeCells } from "@tiptap/pm/tables";
import { setInitialContent, undo } from "thalweg/prosemirror";
import { Collaboration } from "thalweg/tiptap";
import { doc, extensions, h, list, outline, quote, table, task, tasks } from "./documents.mjs";
import { Editor, kinds, mergeWithNext } from "./replicas.mjs";

const GRID = table(["a", "b", "c"], ["d", "e", "f"], ["g", "h", "i"]);

/* Both carets are at a pattern. */
async function start(t, open, pattern, content = doc(GRID, "End"), names = ["ada", "bob"]) {
    let now = 0;
    t.mock.method(Date, "now", () => now += 1000);
    const { options, settle, close } = await open(names, (text) => setInitialContent(text, content));
    const errors = [];
    options.forEach(({ container }) => container?.on("listenerFailed", ({ error }) => errors.push(error)));
    const ada = new Editor(options[0]).at(pattern);
    const bob = new Tiptap({ extensions: [...extensions(), Collaboration.configure(options[1])] });
    t.after(() => (bob.destroy(), close()));
    bob.commands.setTextSelection(ada.state.selection);
    async function keys(...all) {
        for (const key of all) {
            await (key.length === 1 ? input.type(bob, key) : input.press(bob, key));
        }
    }
    async function expect(expected) {
        await settle();
        assert.deepEqual(errors, []);
        ada.check();
        assert.deepEqual([ada.doc, bob.state.doc].map(outline), [expected, expected]);
    }
    return { ada, bob, settle, keys, expect };
}

for (const [kind, open] of Object.entries(kinds)) {
    for (const [name, pattern, command, pressed, expected] of [
        ["a deleted row", "e|", deleteRow, ["1", "Tab", "2"], "{[a|b|c] [|1|2] [g|h|i]}"],
        ["a deleted first row", "|a|", deleteRow, ["Tab", "1"], "{[|1|] [d|e|f] [g|h|i]}"],
        ["a deleted last row", "i|", deleteRow, ["Backspace", "1"], "{[a|b|c] [d|e|f] [||1]}"],
        ["a deleted column", "|e", deleteColumn, ["Delete", "1"], "{[a||c] [d|1|f] [g||i]}"],
        ["a deleted first column", "d|", deleteColumn, ["1"], "{[|b|c] [1|e|f] [|h|i]}"],
        ["a deleted last column", "c|", deleteColumn, ["1"], "{[a|b|1] [d|e|] [g|h|]}"],
        ["a deleted table", "e|", deleteTable, ["1", "Enter", "2"], "{[1 ¶ 2]}"],
    ]) {
        test(`${kind}: keys in ${name} get new cells`, async (t) => {
            const { ada, bob, settle, keys, expect } = await start(t, open, pattern);
            await expect(outline(ada.run(command).doc));
            assert.match(bob.view.dom.getAttribute("style"), /caret-color/);
            ada.edit((tr) => tr.insert(0, h(1, "Top")));
            await settle();
            await keys(...pressed);
            await expect(`Top / ${expected} / End`);
            assert.doesNotMatch(bob.view.dom.getAttribute("style") ?? "", /caret-color/);
        });
    }

    test(`${kind}: a command inserts into a new row, which stays apart if the deleted one returns`, async (t) => {
        const { ada, bob, settle, expect } = await start(t, open, "e|");
        ada.run(deleteRow);
        await settle();
        bob.commands.insertContent("1");
        await expect("{[a|b|c] [|1|] [g|h|i]} / End");
        assert.deepEqual(ada.run(undo).doc.firstChild.children.map(outline).sort(), ["[a|b|c]", "[d|e|f]", "[g|h|i]", "[|1|]"]);
    });

    test(`${kind}: the caret stays in an empty cell of a row that earlier keys have kept`, async (t) => {
        const { ada, settle, keys, expect } = await start(t, open, "e|");
        ada.run(deleteRow);
        await keys("1", "Tab");
        await settle();
        await keys("2");
        await expect("{[a|b|c] [|1|2] [g|h|i]} / End");
    });

    test(`${kind}: the caret returns with its row, and follows a merge`, async (t) => {
        const { ada, settle, keys, expect } = await start(t, open, "e|");
        ada.run(deleteRow);
        await settle();
        ada.run(undo);
        await settle();
        await keys("1");
        await expect("{[a|b|c] [d|e1|f] [g|h|i]} / End");
        ada.at("b|").run(mergeWithNext("vert"));
        await settle();
        await keys("2");
        await expect("{[a|b ¶ e12|c] [d|f] [g|h|i]} / End");
    });

    test(`${kind}: a row stays deleted if the user chooses another place`, async (t) => {
        const { ada, bob, settle, keys, expect } = await start(t, open, "e|");
        ada.run(deleteRow);
        await settle();
        await keys("Shift", "Control+f");
        bob.commands.setTextSelection(ada.at("c|").state.selection);
        await keys("1");
        await expect("{[a|b|c1] [g|h|i]} / End");
    });

    test(`${kind}: a merge of whole rows is undone after another user has added a line to it`, async (t) => {
        const { ada, bob, settle, keys, expect } = await start(t, open, "End|", doc(table(["Bolts", "40"], ["Nuts", "70"]), "End"));
        const corners = ["|Bolts", "|70"].map((pattern) => ada.at(pattern).state.selection.$head.before(-1));
        ada.edit((tr) => tr.setSelection(CellSelection.create(tr.doc, ...corners))).run(mergeCells);
        await settle();
        bob.commands.setTextSelection(ada.at("Nuts|").state.selection);
        await keys("Enter", "M", "8");
        await settle();
        const undone = outline(ada.run(undo).doc);
        await expect(undone);
        await keys("!");
        await expect(undone.replace("M8", "M8!"));
    });

    for (const block of [h(2, "Terms"), list("Terms"), quote(h(3, "Terms")), tasks(task(true, "Terms"))]) {
        for (const names of [["ada", "bob"], ["bob", "ada"]]) {
            test(`${kind}, ${names[0]} first: a new last row stays in its table despite Enter in a ${block.type.name} below`, async (t) => {
                const { ada, bob, settle, keys, expect } = await start(t, open, "|Terms", doc(table(["a"]), block, "End"), names);
                ada.at("a|").run(addRowAfter).run(goToNextCell(1)).type("1");
                await keys("Enter");
                const below = JSON.stringify(bob.state.doc.children.slice(1));
                await settle();
                assert.equal(outline(ada.doc.firstChild), "{[a] [1]}");
                assert.equal(JSON.stringify(ada.doc.children.slice(1)), below);
                await keys("Control+z");
                await expect("{[a] [1]} / Terms / End");
                assert.ok(ada.doc.child(1).eq(block));
            });
        }
    }

    test(`${kind}: undoing a line that another user has deleted leaves the next block below the table`, async (t) => {
        const { ada, settle, keys, expect } = await start(t, open, "|Terms", doc(table(["a"]), h(2, "Terms"), "End"));
        await keys("Enter");
        await settle();
        ada.at("|Terms").run(joinBackward);
        await settle();
        await keys("Control+z");
        await expect("{[a]} / Terms / End");
        assert.ok(ada.doc.child(1).eq(h(2, "Terms")));
    });
}
