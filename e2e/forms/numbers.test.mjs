// Numbers with digit groups.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseText } from "./node_modules/thalweg/forms/model/values.js";

const read = (text, separator) => parseText(text, undefined, { type: "string", format: "decimal", get() {} }, separator).value;

test("groups with one meaning are accepted in every language", () => {
    const numbers = { "7.654,30": "7654.30", "7,654.321": "7654.321", "-7 654,321": "-7654.321", "7\u202f654": "7654", "7’654.3": "7654.3",
        "7.654.321": "7654321", "76,54,321.5": "7654321.5" };
    for (const separator of ".,") {
        assert.deepEqual(Object.keys(numbers).map((text) => read(text, separator)), Object.values(numbers));
    }
});

test("irregular groups and those with two meanings are refused", () => {
    assert.deepEqual(["7,654", "7.65,4", "7.654.32", "7 65", "7654 321", "0.654,3", "7,654 321", "1.2.2030"].filter((text) => read(text, ".")), []);
});
