// What a reviewer does with a few keys is one readable suggestion, and accepting it has the result that the keys have for a writer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { open } from "./reviewed.mjs";

const TEXT = "<p>Tea</p><p>Plum tart</p><h2>Soup</h2><p>End</p>";
const LIST = "<ul><li>Tea</li><li>Pie</li><li>Soup</li></ul><p>End</p>";
const NESTED = "<ol><li>Tea<ol><li>Pie</li><li>Jam</li></ol></li><li>Soup</li></ol><p>End</p>";
const TABLE = "<table><tr><td>Tea</td><td>30</td></tr></table><p>End</p>";
const [back, forward] = ["Backspace", "Delete"].map((key) => (count) => Array(count).fill(key));

async function play(user, selection, keys) {
    await user.at(...selection);
    for (const key of keys) {
        await user[/^(Backspace|Delete|Enter|Tab)$/.test(key) ? "press" : "type"](key);
    }
    await user.at("|End");
}

for (const [name, html, selection, keys, deleted, inserted = ""] of [
    ["Backspace after a selected word", TEXT, ["|tart", "tart|"], back(3), "m tart"],
    ["Backspace after the words of a paragraph", TEXT, ["|Plum", "tart|"], back(3), "a\nPlum tart"],
    ["Delete after the words of a paragraph", TEXT, ["|Plum", "tart|"], forward(3), "Plum tart\nS"],
    ["Backspace after words of two paragraphs", TEXT, ["Te|a", "Plum|"], back(2), "ea\nPlum"],
    ["Delete after Backspace", TEXT, ["Plum|"], [...back(2), ...forward(2)], "um t"],
    ["Backspace through a replacement", TEXT, ["|tart", "tart|"], ["x", ...back(2)], " tart"],
    ["Backspace after the words of a cell", TABLE, ["|30", "30|"], back(3), "30"],
    ["removing an item letter by letter", LIST, ["Pie|"], back(5), "Pie\n"],
    ["removing a selected item, and more", LIST, ["|Pie", "Pie|"], back(4), "a\nPie\n"],
    ["removing the last item", LIST, ["Soup|"], back(6), "Soup\n"],
    ["removing an item with Delete", LIST, ["|Pie"], forward(4), "Pie\n"],
    ["removing a nested item", NESTED, ["Pie|"], back(6), "Pie\n"],
    ["joining two items", LIST, ["|Pie"], back(2), "\n"],
    ["removing a quote", "<p>Tea</p><blockquote>Pie</blockquote><p>End</p>", ["Pie|"], back(5), "\nPie"],
    ["leaving a list with Enter", LIST, ["Pie|"], ["Enter", "Enter", "or"], "", "or\n"],
    ["Enter in an emptied item", LIST, ["|Soup", "Soup|"], [...back(1), "Enter", "or"], "Soup", "or"],
    ["Enter in an emptied paragraph", TEXT, ["Tea|"], [...back(3), "Enter", "or"], "Tea", "or\n"],
    ["Enter before the struck end of code", "<pre>a;;</pre><p>End</p>", [";;|"], [...back(1), "Enter", "Enter", "Enter", "or"], ";", "or\n"],
    ["typing in two paragraphs", TEXT, ["Tea|"], [" pot", "Enter", "Jam"], "", " pot\nJam\n"],
    ["typing in two rows", TABLE, ["|30", "30|"], ["35", "Tab", "Oil"], "30", "35\nOil\n\n"],
]) {
    test(name, async (t) => {
        const { ada, reviewer } = await open(t, html);
        const original = ada.editor.getHTML();
        await play(reviewer, selection, keys);
        assert.deepEqual(ada.suggestions.list().map((each) => [each.deleted, each.inserted]), [[deleted, inserted]]);
        ada.suggestions.acceptAll();
        const accepted = ada.editor.getHTML();
        await ada.press("Control+z");
        ada.suggestions.declineAll();
        assert.equal(ada.editor.getHTML(), original);
        await play(ada, selection, keys);
        assert.equal(accepted, ada.editor.getHTML());
    });
}

test("a removed item is shown in its list, and undo withdraws all of it", async (t) => {
    const { ada, reviewer } = await open(t, LIST);
    const original = ada.editor.getHTML();
    await play(reviewer, ["Soup|"], back(6));
    assert.deepEqual([ada.editor.getHTML(), reviewer.editor.getHTML(), ada.suggestions.list()[0].formats], [original, original, []]);
    await reviewer.press("Control+z");
    await ada.at("|End");
    assert.deepEqual([ada.editor.getHTML(), ada.suggestions.list()], [original, []]);
});

test("what an author types in a cell that they have struck stays there", async (t) => {
    const { reviewer, expect } = await open(t, TABLE);
    await reviewer.at("|30");
    reviewer.editor.commands.deleteColumn();
    await play(reviewer, ["Tea|"], ["Tab", "45"]);
    await expect(TABLE, TABLE.replace("30", "45"));
    await reviewer.press("Control+z");
    await expect(TABLE, TABLE.replace("<td>30</td>", ""));
});

test("the list follows the ends of blocks between the words of a suggestion", async (t) => {
    const { ada, reviewer } = await open(t, "<p>Tea and pie</p><p>End</p>");
    reviewer.suggestions.suggest([{ retain: 1 }, { delete: 3 }, { retain: 5 }, { delete: 3 }]);
    await ada.at("|End");
    const before = reviewer.suggestions.list();
    await play(ada, ["an|d"], ["Enter"]);
    assert.equal(reviewer.suggestions.list()[0].deleted, "Tea\npie");
    await play(ada, ["|d pie"], back(1));
    assert.deepEqual(reviewer.suggestions.list(), before);
});
