// Merging what two users have typed into one textarea.
import assert from "node:assert/strict";
import { test } from "node:test";
import { mergeWords } from "./node_modules/thalweg/forms/model/merge.js";

/* The text, both versions, and the result if there is one. */
const CASES = {
    "both ends": ["Gate 2 sticks.", "Urgent! Gate 2 sticks.", "Gate 2 sticks. Bring oil.", "Urgent! Gate 2 sticks. Bring oil."],
    "neighbouring words": ["a red door", "a blue door", "a red gate", "a blue gate"],
    "the same change": ["a red door", "a blue door", "a blue gate", "a blue gate"],
    "other line ends": ["one\r\ntwo", "1\ntwo", "one\r\n2", "1\n2"],
    "the same place": ["Call.", "Call. Today.", "Call. Never."],
    "letters of one word": ["cart", "part", "card"],
    "parts of one amount": ["Pay 10.50 now", "Pay 12.50 now", "Pay 10.75 now"],
    "a change in a deleted sentence": ["Keep this. Drop that one.", "Keep this.", "Keep this. Drop no one."],
    "an empty text": ["", "mine", "theirs"],
};

for (const [name, [base, one, other, merged]] of Object.entries(CASES)) {
    test(name, () => assert.deepEqual([mergeWords(base, one, other), mergeWords(base, other, one)], [merged, merged]));
}

test("only insertions at one place can be joined", () => {
    const joined = (...texts) => mergeWords(...texts, true);
    assert.equal(joined("Call.", "Call. Today.", "Call. Ask for Kim."), "Call. Ask for Kim. Today.");
    assert.equal(joined("", "mine", "theirs"), "theirs mine");
    assert.equal(joined("Call.", "Call. Today. Now.", "Call. Today."), undefined);
    assert.equal(joined("a red door", "a blue door", "a green door"), undefined);
});
