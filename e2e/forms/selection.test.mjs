// Where a selection is after a change of its text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { followSelection } from "./node_modules/thalweg/forms/browser/selection.js";

/* The texts before and after, with a caret or a selection between bars. */
const CASES = {
    "a caret between two changes": ["Gate 2 sti|cks today", "Gate 14 sti|cks again"],
    "a caret at the end": ["Gate|", "Gate 2|"],
    "a caret at the start": ["|Gate", "|Old Gate"],
    "a caret in a word that grows at its start": ["12|34 m", "9912|34 m"],
    "a caret in a word that grows at its end": ["12|34 m", "12|3499 m"],
    "a caret in a replaced word": ["a r|ed door", "a blue| door"],
    "a selected word that is replaced": ["Pay |10.50| now", "Pay |112.75| now"],
    "a part of a replaced word": ["Pay 10.|50| now", "Pay |12.75| now"],
    "words that are added beside a selection": ["a |red| door", "a big |red| oak door"],
    "a selected word that is deleted": ["Call |Ulm|", "Call||"],
};

for (const [name, texts] of Object.entries(CASES)) {
    const [before, after] = texts.map((text) => text.replaceAll("|", ""));
    const [from, to] = texts.map((text) => [text.indexOf("|"), Math.max(text.indexOf("|"), text.lastIndexOf("|") - 1)]);
    test(name, () => assert.deepEqual(followSelection(before, after, ...from), to));
}
