// With the option counterOffers, what a writer does to the suggested words of another author is a suggestion of that writer.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Suggestions } from "thalweg/suggestions";
import { joinedNumbers } from "./node_modules/thalweg/suggestions/numbers.js";
import { runsOf } from "./node_modules/thalweg/suggestions/shared.js";
import { open, positionOf } from "./reviewed.mjs";

const TERMS = "<p>Pay in 30 days.</p><p>End</p>";
const PRICES = "<table><tr><td>Tea</td><td>4</td></tr></table><p>End</p>";
const terms = (days) => TERMS.replace("30", days);
const listed = ({ suggestions }) => suggestions.list().map(({ author, deleted, inserted }) => `${author.id} -${deleted} +${inserted}`);
const idOf = ({ suggestions }, user) => suggestions.list().find(({ author }) => author.id === user).id;

async function withOffer(t, words = "90", counterOffers = true) {
    const opened = await open(t, TERMS, "reviewer", { counterOffers });
    await opened.reviewer.at("|30", "30|");
    await opened.reviewer.type(words);
    return opened;
}

for (const [name, selection, keys] of [
    ["typing over it", ["|90", "90|"], []],
    ["Backspace and typing", ["90|"], ["Backspace", "Backspace"]],
    ["Delete and typing", ["|90"], ["Delete", "Delete"]],
]) {
    test(`${name} counters an offer`, async (t) => {
        const { ada, expect } = await withOffer(t);
        await ada.at(...selection);
        for (const key of keys) {
            await ada.press(key);
        }
        await ada.type("45 working");
        await expect(TERMS, terms("45 working"));
        assert.deepEqual(listed(ada), ["reviewer -30 +90", "ada -90 +45 working"]);
        ada.suggestions.decline(idOf(ada, "ada"));
        await expect(TERMS, terms("90"));
        await ada.press("Control+z");
        ada.suggestions.accept(idOf(ada, "ada"));
        await expect(terms("45 working"), terms("45 working"));
    });
}

for (const [offer, number, suggesting] of [["90", "90", false], ["about 1,500", "1,500", false], ["90", "90", true]]) {
    test(`digits after the offer ${offer} replace its number${suggesting ? " while suggesting" : ""}`, async (t) => {
        const { ada, expect } = await withOffer(t, offer);
        ada.suggestions.suggesting = suggesting;
        await ada.at(`${offer}|`);
        await ada.type("05");
        await expect(TERMS, terms(`${offer}05`));
        assert.deepEqual(listed(ada), [`reviewer -30 +${offer}`, `ada -${number} +${number}05`]);
        await ada.press("Control+z");
        assert.deepEqual(listed(ada), [`reviewer -30 +${offer}`]);
        await ada.press("Control+y");
        ada.suggestions.decline(idOf(ada, "reviewer"));
        ada.suggestions.accept(idOf(ada, "ada"));
        await expect(terms(`${offer}05`), terms(`${offer}05`));
    });
}

test("an input method appends a digit to an offer", async (t) => {
    const { ada, expect } = await withOffer(t);
    const { view } = ada.editor;
    await ada.at("90|");
    const { from } = view.state.selection;
    view.dom.dispatchEvent(new window.CompositionEvent("compositionstart"));
    for (const [length, draft] of [[0, "0"], [1, "05"]]) {
        view.dispatch(view.state.tr.insertText(draft, from, from + length));
    }
    view.dom.dispatchEvent(new window.CompositionEvent("compositionend"));
    await new Promise((resolve) => ada.editor.on("update", resolve));
    await ada.type("1");
    await expect(TERMS, terms("90051"));
    assert.deepEqual(listed(ada), ["reviewer -30 +90", "ada -90 +90051"]);
});

test("without the option, the words join the suggestion", async (t) => {
    const { ada, expect } = await withOffer(t, "90", false);
    await ada.at("|90", "90|");
    await ada.type("45");
    await expect(TERMS, terms("45"));
    assert.deepEqual(listed(ada), ["reviewer -30 +45"]);
});

test("other edits stay direct ones, and undo reverts both kinds", async (t) => {
    const { ada, expect } = await withOffer(t);
    await ada.at("|90", "90|");
    await ada.type("45");
    await ada.at("End|");
    await ada.type("s");
    await expect(TERMS.replace("End", "Ends"), terms("45").replace("End", "Ends"));
    await ada.press("Control+z");
    await ada.press("Control+z");
    await expect(TERMS, terms("90"));
    assert.deepEqual(listed(ada), ["reviewer -30 +90"]);
    await ada.press("Control+y");
    await expect(TERMS, terms("45"));
    assert.deepEqual(listed(ada), ["reviewer -30 +90", "ada -90 +45"]);
});

test("the drafts of an input method become one counter-offer", async (t) => {
    const { ada, expect } = await withOffer(t);
    const { view } = ada.editor;
    await ada.at("|90", "90|");
    const { from } = view.state.selection;
    view.dom.dispatchEvent(new window.CompositionEvent("compositionstart"));
    for (const [length, draft] of [[2, "s"], [1, "si"], [2, "四十"]]) {
        view.dispatch(view.state.tr.insertText(draft, from, from + length));
    }
    view.dom.dispatchEvent(new window.CompositionEvent("compositionend"));
    await new Promise((resolve) => ada.editor.on("update", resolve));
    await expect(TERMS, terms("四十"));
    assert.deepEqual(listed(ada), ["reviewer -30 +90", "ada -90 +四十"]);
});

test("Enter in a suggestion is the writer's, with the words after it", async (t) => {
    const { ada, expect } = await withOffer(t, "cash. Allow 60");
    await ada.at("cash.|");
    await ada.press("Enter");
    await ada.type("Then:");
    await expect(TERMS, terms("cash.</p><p>Then: Allow 60"));
    assert.deepEqual(listed(ada), ["reviewer -30 +cash.\n Allow 60", "ada - +\nThen:"]);
    ada.suggestions.decline(idOf(ada, "ada"));
    await expect(TERMS, terms("cash. Allow 60"));
});

test("words in a suggested row are the writer's, and a column that crosses it is a direct edit", async (t) => {
    const { ada, reviewer, expect } = await open(t, PRICES, "reviewer", { counterOffers: true });
    await reviewer.at("4|");
    await reviewer.press("Tab");
    await reviewer.type("Pie");
    await ada.at("Pie|");
    await ada.press("Tab");
    await ada.type("7 each");
    const both = PRICES.replace("</table>", "<tr><td>Pie</td><td>7 each</td></tr></table>");
    await expect(PRICES, both);
    assert.deepEqual(listed(ada).slice(1), ["ada - +7 each"]);
    await ada.at("4|");
    ada.editor.commands.addColumnAfter();
    const wider = (html) => html.replaceAll("</tr>", "<td></td></tr>");
    await expect(wider(PRICES), wider(both));
    ada.suggestions.accept(idOf(ada, "ada"));
    await expect(wider(both), wider(both));
});

test("cut and paste still moves a suggestion", async (t) => {
    const { ada, expect } = await withOffer(t, "about 90");
    await ada.at("|about", "about |");
    await ada.press("Control+x");
    ada.editor.commands.setTextSelection(positionOf(ada.editor.state, "|End"));
    await ada.press("Control+v");
    await expect(TERMS, terms("90").replace("End", "about End"));
    assert.deepEqual(ada.suggestions.list().map(({ author }) => author.id), ["reviewer"]);
});

for (const [name, text, from, to, typed, numbers] of [
    ["a whole number", "Pay 1,000 in 30 days", "|1,000", "1,000|", "2,500", []],
    ["a group of digits", "Pay 1,000 in 30 days", "|1,000", "1|,000", "2", ["2,000"]],
    ["a further digit", "Pay 1,000 in 30 days", "30|", "30|", "0", ["300"]],
    ["a deleted digit", "Pay 1,000 in 300 days", "30|0", "300|", "", ["30"]],
    ["a deleted number", "Pay 1,000 in 30 days", "|30", "30|", "", []],
    ["a number before a full stop", "Pay 4. 5 days", "|4", "4|", "6", []],
]) {
    test(`the numbers that accepting gives, for ${name}`, async (t) => {
        const { ada, reviewer } = await open(t, `<p>${text}</p>`);
        await reviewer.at(from, to);
        await (typed ? reviewer.type(typed) : reviewer.press("Backspace"));
        await ada.at("|Pay");
        const id = idOf(ada, "reviewer");
        assert.deepEqual(joinedNumbers(runsOf.get(ada.suggestions), id, [id]), numbers);
    });
}

test("the number of a counter-offer depends on what is accepted with it", async (t) => {
    const { ada } = await withOffer(t);
    await ada.at("9|0 ");
    await ada.type("5");
    const [runs, offer, counterOffer] = [runsOf.get(ada.suggestions), idOf(ada, "reviewer"), idOf(ada, "ada")];
    assert.deepEqual(joinedNumbers(runs, offer, [offer]), []);
    assert.deepEqual([[offer, counterOffer], [counterOffer], []].map((accepted) => joinedNumbers(runs, counterOffer, accepted)), [["950"], ["305"], []]);
});

test("without the option, an offer that is retyped after Backspace is replaced", async (t) => {
    const { ada, expect } = await withOffer(t, "90", false);
    await ada.at("90|");
    await ada.press("Backspace");
    await ada.press("Backspace");
    await ada.type("45");
    assert.deepEqual(listed(ada), ["reviewer -30 +45"]);
    ada.suggestions.declineAll();
    await expect(terms("30"), terms("30"));
});

test("declining a deletion joins its number with digits that were typed behind it, as its card says", async (t) => {
    const { ada, reviewer, expect } = await withOffer(t, "", false);
    await reviewer.press("Backspace");
    await ada.at("30|");
    await ada.type("45");
    assert.deepEqual(joinedNumbers(runsOf.get(ada.suggestions), idOf(ada, "reviewer"), []), ["3045"]);
    ada.suggestions.declineAll();
    await expect(terms("3045"), terms("3045"));
});

const offersOf = (release) => JSON.parse(readFileSync(new URL(`../released/data/${release}/editors/counter-offers.json`, import.meta.url), "utf8"))
    .map((offer) => [release, offer]);

for (const [release, { about, stored, buildsOn }] of ["7fbaaf8b", "36d8e4bc"].flatMap(offersOf)) {
    test(`a counter-offer of release ${release} builds on the same offers: ${about}`, async (t) => {
        const { ada } = await open(t, TERMS, "reviewer", { counterOffers: true });
        const text = ada.text.collaborative();
        text.apply([{ delete: text.length }, ...stored]);
        assert.deepEqual([ada.suggestions.acceptedWith(idOf(ada, "ada"))], buildsOn);
    });
}

test("the option must be a boolean", async (t) => {
    const { ada: { container, text } } = await open(t, TERMS);
    assert.throws(() => new Suggestions({ container, text, counterOffers: "yes" }), /counterOffers must be a boolean, was "yes"/);
});
