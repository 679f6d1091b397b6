// Editing in Tiptap while suggestions are pending, in jsdom.
import assert from "node:assert/strict";
import { test } from "node:test";
import { input } from "./dom.mjs";
import { NodeSelection } from "@tiptap/pm/state";
import { readDocument } from "thalweg/prosemirror";
import { open, positionOf } from "./reviewed.mjs";

const MENU = "<p>Plum tart</p><p>Soup</p>";
const PRICES = "<table><tr><td>Tea</td><td>4</td></tr><tr><td>Cake</td><td>7</td></tr></table><p>End</p>";

async function withPear(t, second) {
    const opened = await open(t, MENU, second);
    await opened.reviewer.at("|Plum", "Plum|");
    await opened.reviewer.type("Pear");
    return opened;
}

for (const how of ["cut and paste", "dragging"]) {
    test(`an editor's ${how} keeps a suggestion pending`, async (t) => {
        const { ada, expect } = await withPear(t);
        await ada.at("|Plum", "tart|");
        if (how === "dragging") {
            await input.drag(ada.editor, positionOf(ada.editor.state, "Soup|"));
        } else {
            await ada.press("Control+x");
            await ada.at("Soup|");
            await ada.press("Control+v");
        }
        await expect("<p></p><p>SoupPlum tart</p>", "<p></p><p>SoupPear tart</p>");
        assert.deepEqual(ada.suggestions.list().map(({ author }) => author.id), ["reviewer"]);
    });
}

for (const [name, suggests, ...expected] of [
    ["an editor's", false, "<p></p><p>SoupPlum tart</p>", "<p></p><p>SoupPlum jam tart</p>"],
    ["a suggested", true, MENU, "<p></p><p>SoupPlum jam tart</p>"],
]) {
    test(`${name} drop has what another user has suggested during the drag`, async (t) => {
        const { ada, reviewer, expect } = await open(t, MENU);
        ada.suggestions.suggesting = suggests;
        await ada.at("|Plum", "tart|");
        await input.drag(ada.editor, async () => {
            await reviewer.at("|tart");
            await reviewer.type("jam ");
            await reviewer.at("|Soup");
            return positionOf(ada.editor.state, "Soup|");
        });
        await expect(...expected);
    });
}

for (const [name, edit, expected] of [
    ["typed in", (editor) => editor.commands.insertContent("!"), "<p>Tea</p><p>Soup</p><p>Pl!um</p>"],
    ["given another type", (editor) => editor.commands.setHeading({ level: 1 }), "<p>Tea</p><p>Soup</p><h1>Plum</h1><p></p>"],
    ["deleted", (editor) => editor.commands.deleteRange({ from: 5, to: 11 }), "<p>Tea</p><p>Soup</p>"],
]) {
    test(`a drag handle moves a block that another user has ${name} meanwhile`, async (t) => {
        const { ada, reviewer: bob, expect } = await open(t, "<p>Tea</p><p>Plum</p><p>Soup</p>", "bob");
        const { view } = ada.editor;
        bob.suggestions.suggesting = false;
        await ada.at("|Tea", "Tea|");
        await input.drag(ada.editor, async () => {
            const node = NodeSelection.create(view.state.doc, 5);
            view.dragging = { slice: node.content(), move: true, node };
            await bob.at("Pl|um");
            edit(bob.editor);
            await bob.at("|Soup");
            return view.state.doc.content.size;
        });
        await expect(...Array(2).fill(expected));
    });
}

for (const [first, key] of [["an undo", "Control+z"], ["a paste", "Control+v"]]) {
    test(`a cut that ${first} has put back is pasted as a copy`, async (t) => {
        const { ada, expect } = await withPear(t);
        await ada.at("|Plum", "tart|");
        await ada.press("Control+x");
        await ada.press(key);
        await ada.at("Soup|");
        await ada.press("Control+v");
        await expect("<p>Plum tart</p><p>SoupPear tart</p>", "<p>Pear tart</p><p>SoupPear tart</p>");
        assert.deepEqual(ada.suggestions.list().map(({ deleted, inserted }) => [deleted, inserted]), [["Plum", "Pear"]]);
    });
}

test("a cut whose paste was undone still moves its suggestion", async (t) => {
    const { ada, expect } = await withPear(t);
    await ada.at("|Plum", "tart|");
    await ada.press("Control+x");
    await ada.at("|Soup");
    await ada.press("Control+v");
    await ada.press("Control+z");
    await ada.at("Soup|");
    await ada.press("Control+v");
    await expect("<p></p><p>SoupPlum tart</p>", "<p></p><p>SoupPear tart</p>");
});

for (const [name, decide, word] of [
    ["accepted", ({ ada }) => ada.suggestions.acceptAll(), "Pear"], ["withdrawn", ({ reviewer }) => reviewer.suggestions.declineAll(), "Plum"],
]) {
    for (const key of ["Control+v", "Control+z"]) {
        test(`a paste does not revive a suggestion that was ${name} after ${key}`, async (t) => {
            const opened = await withPear(t);
            const { ada, expect } = opened;
            await ada.at("|Plum", "tart|");
            await ada.press("Control+x");
            await ada.press(key);
            await ada.at("Soup|");
            decide(opened);
            await ada.at("Soup|");
            await ada.press("Control+v");
            await expect(...Array(2).fill(`<p>${word} tart</p><p>SoupPear tart</p>`));
        });
    }
}

test("a copy has one version", async (t) => {
    const { ada, expect } = await withPear(t);
    await ada.at("|Plum", "tart|");
    await ada.press("Control+c");
    await ada.at("Soup|");
    await ada.press("Control+v");
    await expect("<p>Plum tart</p><p>SoupPear tart</p>", "<p>Pear tart</p><p>SoupPear tart</p>");
});

test("a copy that ends in a struck block has the other words", async (t) => {
    const { ada, reviewer } = await open(t, `<p>Menu</p>${PRICES}`);
    await reviewer.at("|Tea");
    reviewer.editor.commands.deleteRow();
    await ada.at("|Menu", "Tea|");
    await ada.press("Control+c");
    await ada.at("End|");
    await ada.press("Control+v");
    assert.equal(ada.editor.state.doc.textContent, "MenuTea4Cake7EndMenu");
});

test("the undo of an accepted suggestion changes nothing", async (t) => {
    const { ada, reviewer: bob, expect } = await withPear(t, "bob");
    await ada.at("|Soup");
    ada.suggestions.acceptAll();
    await bob.at("|Soup");
    await bob.press("Control+z");
    await expect("<p>Pear tart</p><p>Soup</p>", "<p>Pear tart</p><p>Soup</p>");
});

test("input rules and autolink do not see struck text", async (t) => {
    const { reviewer, expect } = await open(t, MENU);
    await reviewer.at("|Plum", "Plum|");
    await reviewer.type("example.org ");
    await reviewer.at("|Soup", "Soup|");
    await reviewer.type("## Stew");
    await expect(MENU, '<p><a href="http://example.org">example.org</a>  tart</p><h2>Stew</h2><p></p>');
});

test("an editor's correction shares the fate of the suggestion", async (t) => {
    const { ada, expect } = await withPear(t);
    await ada.at("Pear|");
    await ada.type("s");
    await expect(MENU, "<p>Pears tart</p><p>Soup</p>");
});

test("a new column in a suggested row does not keep that row", async (t) => {
    const { ada, reviewer, expect } = await open(t, PRICES);
    await reviewer.at("|Cake");
    reviewer.editor.commands.addRowAfter();
    await ada.at("|4");
    ada.editor.commands.addColumnAfter();
    const rows = "<table><tr><td>Tea</td><td>4</td><td></td></tr><tr><td>Cake</td><td>7</td><td></td></tr>";
    await expect(`${rows}</table><p>End</p>`, `${rows}<tr><td></td><td></td><td></td></tr></table><p>End</p>`);
});

const tableOf = (...rows) => `<table>${rows.map((row) => `<tr>${row.map((cell) => `<td>${cell}</td>`).join("")}</tr>`).join("")}</table><p>End</p>`;

for (const [command, accepted, undone] of [
    ["deleteRow", tableOf(["Tea", "4"], ["", ".50"]), tableOf(["Tea", "4"])],
    ["deleteColumn", tableOf(["Tea", ""], ["Cake", ".50"]), tableOf(["Tea"], ["Cake"])],
]) {
    test(`what an editor types into a cell stays there after a suggested ${command}`, async (t) => {
        const { ada, reviewer, expect } = await open(t, PRICES);
        await reviewer.at("7|");
        reviewer.editor.commands[command]();
        await ada.at("7|");
        await ada.type(".50");
        await expect(PRICES.replace("7", "7.50"), accepted);
        await ada.press("Control+z");
        await expect(PRICES, undone);
    });
}

for (const how of ["cut and paste", "dragging"]) {
    test(`words that an editor moves into a suggested row by ${how} outlive it`, async (t) => {
        const { ada, reviewer, expect } = await open(t, PRICES);
        await reviewer.at("7|");
        await reviewer.press("Tab");
        await reviewer.type("Pie");
        await ada.at("|Tea", "Tea|");
        if (how === "dragging") {
            await input.drag(ada.editor, positionOf(ada.editor.state, "Pie|"));
        } else {
            await ada.press("Control+x");
            await ada.at("Pie|");
            await ada.press("Control+v");
        }
        const moved = tableOf(["", "4"], ["Cake", "7"], ["Tea", ""]);
        await expect(moved, moved.replace("Tea", "PieTea"));
        reviewer.suggestions.declineAll();
        await expect(moved, moved);
    });
}

test("a cut that begins in a suggested cell is still a move", async (t) => {
    const { ada, reviewer } = await open(t, PRICES);
    await reviewer.at("7|");
    await reviewer.press("Tab");
    await reviewer.press("Tab");
    await reviewer.type("Pie");
    await ada.at("Pie|", "End|");
    await ada.press("Control+x");
    await ada.at("|Pie");
    await ada.press("Control+v");
    assert.match(readDocument(ada.text, ada.editor.schema).textContent, /End/);
});

test("undoing a move into a suggested row makes all of that row a suggestion again", async (t) => {
    const { ada, reviewer, expect } = await open(t, PRICES);
    await reviewer.at("7|");
    await reviewer.press("Tab");
    await reviewer.type("Pie");
    await ada.at("|Tea", "Tea|");
    await input.drag(ada.editor, positionOf(ada.editor.state, "Pie|"));
    await ada.press("Control+z");
    await expect(PRICES, tableOf(["Tea", "4"], ["Cake", "7"], ["Pie", ""]));
});

test("a suggested level ends with its heading", async (t) => {
    const { ada, reviewer, expect } = await open(t, "<h2>Menu</h2><p>End</p>");
    await reviewer.at("|Menu");
    reviewer.editor.commands.setHeading({ level: 1 });
    await ada.at("|Menu");
    ada.editor.commands.setParagraph();
    await expect(...Array(2).fill("<p>Menu</p><p>End</p>"));
    assert.deepEqual(ada.suggestions.list(), []);
});

async function withMergedCell(t) {
    const opened = await open(t, tableOf(["Tea", "4"], ["5"], ["Cake", "7"]).replace("<td>", '<td rowspan="2">'));
    await opened.reviewer.at("|4");
    opened.reviewer.editor.commands.deleteRow();
    return opened;
}

test("a suggested deletion of the first row of a merged cell allows other edits of the table", async (t) => {
    const { ada, expect } = await withMergedCell(t);
    await ada.at("Tea|");
    await ada.type("s");
    await ada.at("5|");
    ada.editor.commands.addRowAfter();
    await expect(tableOf(["Teas", "4"], ["5"], ["", ""], ["Cake", "7"]), tableOf(["Teas", "5"], ["", ""], ["Cake", "7"]));
});

test("deleting the struck first row of a merged cell leaves the other rows", async (t) => {
    const { ada } = await withMergedCell(t);
    await ada.at("|4");
    ada.editor.commands.deleteRow();
    ada.suggestions.declineAll();
    assert.equal(ada.editor.state.doc.textContent, "Tea5Cake7End");
});

const MERGED = tableOf(["4", "Tea"], ["5"], ["Cake", "7"]).replace("<td>Tea", '<td rowspan="2">Tea');

async function withMovedCell(t, html = MERGED) {
    const opened = await open(t, html);
    await opened.reviewer.at("|4");
    opened.reviewer.editor.commands.deleteRow();
    await opened.ada.at("|4");
    return opened;
}

for (const decision of ["declineAll", "acceptAll"]) {
    test(`deleting the struck first row of a merged cell keeps its text after ${decision}`, async (t) => {
        const { ada, expect } = await withMovedCell(t);
        ada.editor.commands.deleteRow();
        await expect(...Array(2).fill(tableOf(["5", "Tea"], ["Cake", "7"])));
        ada.suggestions[decision]();
        await expect(...Array(2).fill(tableOf(["5", "Tea"], ["Cake", "7"])));
    });
}

test("undoing the deletion of the struck first row of a merged cell suggests the move again", async (t) => {
    const { ada, expect } = await withMovedCell(t);
    ada.editor.commands.deleteRow();
    await ada.at("|5");
    await ada.press("Control+z");
    await expect(tableOf(["4", "Tea"], ["5"], ["Cake", "7"]), tableOf(["5", "Tea"], ["Cake", "7"]));
});

test("deleting the struck first row of a merged cell and the next one keeps its text", async (t) => {
    const { ada, expect } = await withMovedCell(t, tableOf(["4", "Tea"], ["5"], ["6"]).replace("<td>Tea", '<td rowspan="3">Tea'));
    const [anchorCell, headCell] = ["|4", "|5"].map((pattern) => positionOf(ada.editor.state, pattern) - 2);
    ada.editor.chain().setCellSelection({ anchorCell, headCell }).deleteRow().run();
    await expect(...Array(2).fill(tableOf(["6", "Tea"])));
});

test("typing in a cell leaves a suggested join of its paragraphs", async (t) => {
    const { ada, reviewer, expect } = await open(t, tableOf(["<p>Tea</p><p>pot</p>"]));
    await reviewer.at("|pot");
    await reviewer.press("Backspace");
    await ada.at("pot|");
    await ada.type("s");
    await expect(tableOf(["<p>Tea</p><p>pots</p>"]), tableOf(["Teapots"]));
});

test("Backspace passes struck empty blocks", async (t) => {
    const { reviewer, expect } = await open(t, "<p>Tea</p><p></p><p></p><p>Soup</p>");
    await reviewer.at("|Soup");
    for (let i = 0; i < 4; i++) {
        await reviewer.press("Backspace");
    }
    await expect("<p>Tea</p><p></p><p></p><p>Soup</p>", "<p>TeSoup</p>");
});

test("a suggested heading stays pending and highlighted when an editor splits and joins it", async (t) => {
    const { ada, reviewer, expect } = await open(t, `${MENU}<p>End</p>`);
    await reviewer.at("|Plum");
    reviewer.editor.commands.toggleHeading({ level: 2 });
    await ada.at("tart|", "S|oup");
    await ada.type("-");
    await expect("<p>Plum tart-oup</p><p>End</p>", "<h2>Plum tart-oup</h2><p>End</p>");
    await ada.at("Plum| tart");
    await ada.press("Enter");
    await expect("<p>Plum</p><p> tart-oup</p><p>End</p>", "<h2>Plum</h2><h2> tart-oup</h2><p>End</p>");
});

test("the browser does not join blocks itself for text that comes without a key", async (t) => {
    const { reviewer, expect } = await open(t, MENU);
    await reviewer.at("Plum| tart", "S|oup");
    const event = new window.InputEvent("beforeinput", { inputType: "insertText", data: "é", bubbles: true, cancelable: true });
    assert.equal(reviewer.editor.view.dom.dispatchEvent(event), false);
    await expect(MENU, "<p>Pluméoup</p>");
});

test("typing over selected cells changes only their words", async (t) => {
    const { ada, reviewer, expect } = await open(t, PRICES.replace("4", "").replace("Cake", ""));
    await reviewer.at("|Tea");
    const [anchorCell, headCell] = ["|Tea", "|7"].map((pattern) => positionOf(reviewer.editor.state, pattern) - 2);
    reviewer.editor.commands.setCellSelection({ anchorCell, headCell });
    await reviewer.type("9");
    const table = (first, last) => `<table><tr><td>${first}</td><td></td></tr><tr><td></td><td>${last}</td></tr></table><p>End</p>`;
    await expect(table("Tea", "7"), table("", "9"));
    assert.deepEqual(ada.suggestions.list().map(({ deleted, inserted, formatted }) => [deleted, inserted, formatted]), [["Tea\n7", "9", []]]);
});

test("a reviewer's new words outlive the rejection of a format in the same command", async (t) => {
    const { ada, reviewer, expect } = await open(t, MENU);
    await reviewer.at("|Plum");
    reviewer.container.disconnect();
    reviewer.editor.chain().setHeading({ level: 2 }).insertContent("Warm ").run();
    ada.editor.commands.setHeading({ level: 1 });
    await ada.container.synced();
    const rejected = new Promise((resolve) => reviewer.container.onRejectedEdit(resolve));
    reviewer.container.connect();
    await rejected;
    reviewer.rejected.length = 0;
    await expect("<h1>Plum tart</h1><p>Soup</p>", "<h1>Warm Plum tart</h1><p>Soup</p>");
});

test("an editor's offline deletion of their own insertion is a suggestion if that was accepted meanwhile", async (t) => {
    const { ada, reviewer: bob, expect } = await withPear(t, "bob");
    await bob.at("Plum|Pear", "Pear|");
    bob.container.disconnect();
    await bob.press("Backspace");
    ada.suggestions.acceptAll();
    await ada.container.synced();
    bob.container.connect();
    await bob.container.connected().then(() => bob.container.synced()).catch(() => {});
    bob.rejected.length = 0;
    await expect("<p>Pear tart</p><p>Soup</p>", "<p> tart</p><p>Soup</p>");
});

test("no highlight stays in the last cell of a table when its deletion is accepted", async (t) => {
    const { ada, reviewer, expect } = await open(t, PRICES.replace("7", ""));
    await reviewer.at("Cake|");
    reviewer.editor.commands.deleteRow();
    await ada.at("Cake|");
    await ada.type("s");
    await ada.at("|Cakes", "Cakes|");
    await ada.press("Backspace");
    ada.suggestions.acceptAll();
    const rest = tableOf(["Tea", "4"], ["", ""]);
    await expect(rest, rest);
});

test("no highlight stays on words that were split and joined at once", async (t) => {
    const { ada, reviewer, expect } = await open(t, MENU);
    await reviewer.at("|Plum", "Plum|");
    await reviewer.press("Backspace");
    await ada.at("Pl|um");
    ada.editor.commands.splitBlock();
    ada.editor.commands.joinBackward();
    await reviewer.at("tart|");
    await reviewer.press("Backspace");
    await ada.at("|Soup");
    ada.suggestions.declineAll();
    await expect(MENU, MENU);
});
