// Suggestions in editors without a DOM, and the fixtures that Java shares.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { joinBackward, joinForward, setBlockType, splitBlock, toggleMark } from "@tiptap/pm/commands";
import { liftListItem, wrapInList } from "@tiptap/pm/schema-list";
import { Comments } from "thalweg/comments";
import { SharedString } from "thalweg/app";
import { collaboration, readDocument, redo, undo } from "thalweg/prosemirror";
import { acceptedOf, baseOf, Suggestions } from "thalweg/suggestions";
import { acceptSuggestion, declineSuggestion, selectSuggestion, suggestionsAt } from "thalweg/suggestions/prosemirror";
import { bold, doc, h, p, schema } from "./documents.mjs";
import { assertDocument, Editor } from "./replicas.mjs";
import { openSuggested } from "./suggested.mjs";

const MENU = doc("Soup of the day", "Plum tart");
const DECIDED = "The suggestion was decided or changed in the meantime";
const FIXTURES = JSON.parse(readFileSync(new URL("../../integrations/richtext/src/test/resources/suggestions.json", import.meta.url)));

const { marks, nodes } = schema;
const open = async (t, names = ["ada", "bob"], options = {}) => {
    const opened = await openSuggested(t, names, MENU, options);
    return { ...opened, ...Object.fromEntries(names.map((name, i) => [name, opened.editors[i]])) };
};
const first = (editor) => editor.suggestions.list()[0].id;

test("the fixtures", async (t) => {
    // Nothing is delivered, because the service would refuse some of the malformed values.
    const { ada: { suggestions, text } } = await open(t, ["ada"]);
    for (const { name, contents, base, accepted, list, decisions } of FIXTURES) {
        await t.test(name, () => {
            const load = () => text.apply([{ delete: text.length }, ...contents]);
            load();
            assert.deepEqual(baseOf(contents), base);
            assert.deepEqual(acceptedOf(contents), accepted);
            assert.deepEqual(suggestions.list().map((each) => ({ ...each, ...suggestions.range(each.id) })), list);
            for (const { accept, decline, contents: expected } of decisions) {
                load();
                suggestions[accept ? "accept" : "decline"](accept ?? decline);
                assert.deepEqual(text.contents(), expected);
            }
        });
    }
});

test("typing and correcting is one suggestion, after the struck words", async (t) => {
    const { ada, bob, settle } = await open(t);
    bob.at("the |day|").type("w").type("e").type("a").erase().type("ek");
    assert.equal(await bob.shown(), "Soup of the [-day][+week]|/Plum tart/");
    await settle();
    assert.deepEqual(ada.listed(), ["bob -day +week"]);
    assertDocument(readDocument(ada.text, schema), MENU);
    assert.equal(ada.suggestions.accept([first(ada), "unknown"]), 1);
    await settle();
    assertDocument(bob.doc, doc("Soup of the week", "Plum tart"));
});

test("Backspace and Delete go on through the text", async (t) => {
    const { bob } = await open(t);
    bob.at("Soup| of").erase().erase();
    assert.equal(await bob.shown(), "So|[-up] of the day/Plum tart/");
    bob.erase(1).erase(1).erase(1);
    assert.equal(await bob.shown(), "So[-up ]|of the day/Plum tart/");
    bob.at("day|").run(joinForward).erase(1);
    assert.equal(await bob.shown(), "So[-up ]of the day[-¶]/[-P]|lum tart/");
    assert.deepEqual(bob.listed(), ["bob -up ", "bob -\nP"]);
});

test("a suggested block can be joined again, and then leaves no trace", async (t) => {
    const { bob, settle } = await open(t);
    const original = bob.text.contents();
    for (const place of ["day|", "|Plum", "of| the"]) {
        bob.at(place).run(splitBlock);
        assert.deepEqual(bob.listed(), ["bob +\n"]);
        assert.deepEqual(bob.run(joinBackward).text.contents(), original);
    }
    bob.at("day|").type("!").run(splitBlock).type("Bread");
    assert.deepEqual(bob.listed(), ["bob +!\nBread\n"]);
    assert.equal(await bob.at("|Bread").run(joinBackward).shown(), "Soup of the day[+!|Bread]/Plum tart/");
    await settle();
});

test("a format that is changed back leaves no trace", async (t) => {
    const { bob } = await open(t);
    const original = bob.text.contents();
    bob.at("|Plum|").run(toggleMark(marks.bold));
    bob.at("|Soup").run(wrapInList(nodes.bulletList));
    assert.equal(await bob.shown(), "|Soup of the day[~¶]/[~Plum] tart/");
    assert.deepEqual(bob.listed(), ["bob $in", "bob bold"]);
    bob.run(liftListItem(nodes.listItem)).at("|Plum|").run(toggleMark(marks.bold));
    assert.deepEqual(bob.text.contents(), original);
});

test("a direct change ends a suggested format for good", async (t) => {
    const { ada, bob, settle } = await open(t);
    for (const editor of [ada, bob]) {
        bob.suggestions.suggesting = true;
        bob.at("|tart|").run(toggleMark(marks.italic));
        await settle();
        bob.suggestions.suggesting = false;
        editor.at("|tart|").run(toggleMark(marks.italic)).run(toggleMark(marks.italic));
        await settle();
        assert.deepEqual(ada.listed(), []);
    }
});

test("a second format of one block is suggested as a copy", async (t) => {
    const { ada, bob, reviewer, settle } = await open(t, ["ada", "bob", "reviewer"]);
    bob.at("|Plum").run(setBlockType(nodes.heading, { level: 2 }));
    await settle();
    reviewer.at("|Plum").run(setBlockType(nodes.codeBlock));
    await settle();
    ada.suggestions.decline(ada.suggestions.list().find(({ author }) => author.id === "reviewer").id);
    assertDocument(ada.doc, doc("Soup of the day", h(2, "Plum tart")));
    assert.deepEqual(ada.listed(), ["bob $.level $block"]);
});

test("the drafts of an input method stay behind the text that they replace", async (t) => {
    const { ada, bob, exchange, settle } = await open(t);
    bob.at("|Plum|").dom.dispatchEvent(new Event("compositionstart"));
    const { from } = bob.type("u").state.selection;
    bob.edit((tr) => tr.insertText("う", from - 1, from)).edit((tr) => tr.insertText("梅", from - 1, from));
    assertDocument(bob.doc, doc("Soup of the day", "梅 tart"));
    bob.dom.dispatchEvent(new Event("compositionend"));
    ada.at("|Soup").type("A ");
    // The edit arrives when the editor has ended its hold.
    await Promise.all([exchange(0, 1), new Promise((resolve) => bob.text.on("changed", resolve))]);
    await settle();
    assert.equal(await bob.shown(), "A Soup of the day/[-Plum][+梅]| tart/");
    assert.deepEqual(ada.listed(), ["bob -Plum +梅"]);
});

test("a word whose Latin draft has continued a suggestion belongs to its writer", async (t) => {
    const { ada, bob, settle } = await open(t);
    bob.at("Plum|").type("cot");
    await settle();
    ada.at("Plumcot|").dom.dispatchEvent(new Event("compositionstart"));
    const { from } = ada.type("ni").state.selection;
    ada.edit((tr) => tr.insertText("你", from - 2, from));
    await settle();
    assert.deepEqual(bob.listed(), ["bob +cot"]);
    assertDocument(bob.doc, doc("Soup of the day", "Plumcot你 tart"));
});

for (const [name, change] of Object.entries({
    acceptance: (ada) => ada.suggestions.acceptAll(),
    decline: (ada) => ada.suggestions.declineAll(),
    deletion: (ada) => ada.at("|PlumPear tart|").edit((tr) => tr.deleteSelection()),
})) {
    test(`an author's undo withdraws a whole replacement after a writer has undone its ${name}`, async (t) => {
        const { ada, reviewer, settle } = await open(t, ["ada", "reviewer"]);
        reviewer.at("|Plum|").type("Pear");
        await settle();
        change(ada);
        await settle();
        ada.run(undo);
        await settle();
        reviewer.run(undo);
        await settle();
        assert.deepEqual(ada.listed(), []);
        assertDocument(ada.doc, MENU);
        reviewer.run(redo);
        await settle();
        assert.deepEqual(ada.listed(), ["reviewer -Plum +Pear"]);
    });
}

test("an author's undo does not suggest the old words of a replacement that a writer has deleted", async (t) => {
    const { ada, reviewer, settle } = await open(t, ["ada", "reviewer"]);
    reviewer.at("|Plum|").type("Pear");
    await settle();
    ada.at("|PlumPear |").edit((tr) => tr.deleteSelection());
    await settle();
    assert.equal(undo(reviewer.state, () => {}), false);
    await settle();
    assertDocument(ada.doc, doc("Soup of the day", "tart"));
});

test("each step withdraws its own part of a deletion whose acceptance was undone", async (t) => {
    const { editors: [ada, reviewer], settle } = await openSuggested(t, ["ada", "reviewer"], doc("A zoo"));
    for (const letter of ["zo|o|", "z|o|o", "|z|oo"]) {
        reviewer.at(letter).edit((tr) => tr.deleteSelection());
    }
    await settle();
    ada.suggestions.acceptAll();
    await settle();
    ada.run(undo);
    await settle();
    for (const listed of [["reviewer -oo"], ["reviewer -o"], []]) {
        reviewer.run(undo);
        await settle();
        assert.deepEqual(ada.listed(), listed);
    }
});

for (const undoAll of [false, true]) {
    test(`a decision can be undone and redone, with undoAll ${undoAll}`, async (t) => {
        const { ada, reviewer, settle } = await open(t, ["ada", "reviewer"], { undoAll });
        reviewer.at("|Plum|").type("Pear").at("|tart|").run(toggleMark(marks.bold));
        await settle();
        const suggested = ada.text.contents();
        ada.suggestions.acceptAll();
        await settle();
        ada.run(undo);
        await settle();
        assert.deepEqual(reviewer.text.contents(), suggested);
        ada.run(redo);
        await settle();
        assertDocument(reviewer.doc, doc("Soup of the day", p("Pear ", bold("tart"))));
    });
}

for (const [winner, loser, word] of [["accept", "decline", "Pear"], ["decline", "accept", "Plum"]]) {
    test(`${winner} wins against a concurrent ${loser}`, async (t) => {
        const { ada, bob, settle } = await open(t);
        bob.at("|Plum|").type("Pear");
        await settle();
        ada.suggestions[winner](first(ada));
        bob.suggestions[loser](first(bob));
        await settle([`bob: ${DECIDED}`]);
        assertDocument(bob.doc, doc("Soup of the day", `${word} tart`));
    });
}

test("a reviewer always suggests, and declines only their own suggestions", async (t) => {
    const { ada, bob, reviewer, settle } = await open(t, ["ada", "bob", "reviewer"]);
    const { suggestions } = reviewer;
    suggestions.suggesting = false;
    assert.deepEqual([suggestions.suggesting, suggestions.canSuggest, suggestions.canEdit], [true, true, false]);
    bob.at("|Soup").type("Hot ");
    await settle();
    reviewer.at("|Hot Soup|").type("Stew");
    await settle();
    assert.deepEqual(ada.listed().sort(), ["bob +Hot ", "reviewer -Hot Soup +Stew"]);
    const [own, other] = ["reviewer", "bob"].map((name) => suggestions.list().find(({ author }) => author.id === name).id);
    assert.throws(() => suggestions.accept(own), { code: "state" });
    assert.throws(() => suggestions.declineAll(), { code: "state", message: /is by bob/ });
    assert.deepEqual([acceptSuggestion(own), declineSuggestion(other), declineSuggestion(own)].map((command) => command(reviewer.state)), [false, false, true]);
    reviewer.run(selectSuggestion(other));
    assert.deepEqual(suggestionsAt(reviewer.state).sort(), [own, other].sort());
    reviewer.run(declineSuggestion());
    await settle();
    assert.deepEqual(ada.listed(), ["bob +Hot "]);
});

test("listeners hear of suggestions and of the mode, but not of other typing", async (t) => {
    const { ada, bob, settle } = await open(t);
    let calls = 0;
    const remove = ada.suggestions.on("changed", () => calls++);
    const id = bob.suggestions.suggest([{ retain: 18 }, { delete: 4 }, { insert: "Fig" }]);
    await settle();
    const list = ada.suggestions.list();
    assert.deepEqual([calls, ada.listed(), ada.suggestions.range(id)], [1, ["bob -Plum +Fig"], { from: 18, to: 25 }]);
    ada.at("|Soup").type("A ").at("Fig|").type(",");
    await settle();
    assert.deepEqual([calls, ada.suggestions.list() === list, ada.suggestions.range(id)], [1, true, { from: 20, to: 27 }]);
    ada.suggestions.suggesting = true;
    await settle();
    ada.suggestions.declineAll();
    remove();
    await settle();
    assert.equal(calls, 2);
});

test("a suggestion has a thread, also one without words", async (t) => {
    const { ada, reviewer, settle } = await open(t, ["ada", "reviewer"]);
    reviewer.at("|day|").type("week").at("|Plum").run(setBlockType(nodes.heading));
    const ids = reviewer.suggestions.list().map(({ id }) => id);
    ids.forEach((id) => reviewer.suggestions.comment(id, reviewer.comments, "Better?"));
    await settle();
    ada.suggestions.comment(ids[0], ada.comments, "Yes");
    ada.suggestions.acceptAll();
    await settle();
    assert.deepEqual(ids.map((id) => reviewer.suggestions.thread(id, reviewer.comments))
        .map(({ quote, orphaned, comments }) => [quote, orphaned, comments.map(({ body }) => body)]),
    [["dayweek", false, ["Better?", "Yes"]], ["Plum", false, ["Better?"]]]);
    assert.throws(() => ada.suggestions.comment("unknown", ada.comments, "What?"), { code: "state" });
});

test("wrong arguments are refused, and change nothing", async (t) => {
    const { ada: { container, suggestions, options: { text } } } = await open(t);
    const other = container.create(SharedString);
    for (const wrong of [
        () => new Suggestions({ container, text: "text" }), () => new Suggestions({ text }), () => new Suggestions({ container, text, user: { name: "Ada" } }),
        () => new Suggestions({ container, text, part: "body" }), () => collaboration({ text: other, suggestions }), () => suggestions.accept([7]),
        () => suggestions.suggest([{ retain: 1, attributes: { $insertion: null } }]), () => suggestions.suggest([{ insert: "a" }, { delete: 99 }]),
        () => collaboration({ text: other, container, part: "text", suggestions: new Suggestions({ container, text: other }) }),
        () => suggestions.thread("id", new Comments({ container, text: other })),
    ]) {
        assert.throws(wrong, { code: "argument" });
    }
    // A document from the store of an earlier release does not know its user until it connects.
    const unknown = { user: {}, initialObjects: container.initialObjects, canEdit: () => true };
    assert.throws(() => (new Suggestions({ container: unknown, text }).suggesting = true), { code: "state" });
    assertDocument(readDocument(text, schema, { withSuggestions: true }), MENU);
});

test("an editor without the option shows suggestions as text, and keeps them", async (t) => {
    const { ada, bob, settle } = await open(t);
    const removed = [];
    const page = new Editor({ text: ada.options.text, onRemoved: (removal) => removed.push(removal.name) });
    bob.at("|Plum|").type("Pear").at("|Soup").run(setBlockType(nodes.heading, { level: 2 }));
    await settle();
    assertDocument(page.doc, doc(h(2, "Soup of the day"), "PlumPear tart"));
    assert.deepEqual(removed, ["suggestions"]);
    page.at("Pe|ar").type("1").at("Pl|um").type("2").at("Soup| of").run(splitBlock).at("|tart|").run(toggleMark(marks.bold));
    await settle();
    assert.deepEqual(bob.listed(), ["bob $.level $block", "bob -Plum +Pear"]);
    bob.suggestions.declineAll();
    await settle();
    assertDocument(page.doc, doc("Soup", h(2, " of the day"), p("Pl2um1 ", bold("tart"))));
});
