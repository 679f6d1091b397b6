// The booleans and numbers that components pass and show. SpringMvcIT has those of ordinary controls.
import assert from "node:assert/strict";
import { test } from "node:test";
import { normalDecimal, withoutExponent } from "./node_modules/thalweg/internal/spellings.js";
import { parseValue, textOf } from "./node_modules/thalweg/forms/model/values.js";

const read = (value, slot) => parseValue(value, undefined, { get() {}, ...slot }).value;

test("booleans have the spellings of Spring", () => {
    const readAll = (values) => values.map((value) => read(value, { type: "boolean" }));
    assert.deepEqual(new Set(readAll([true, 1, "1", "true", "on", " Yes"])), new Set([true]));
    assert.deepEqual(new Set(readAll([false, 0, "0", "FALSE", "off", "no", "none"])), new Set([false]));
    assert.deepEqual(new Set(readAll(["Y", "N", 2, ""])), new Set([undefined]));
    assert.deepEqual(read(["yes", 0], { type: "array", elementType: "boolean" }), [true, false]);
    assert.equal(read(["Y"], { type: "array", elementType: "boolean" }), undefined);
});

test("small decimals have no exponent", () => {
    const decimal = { type: "string", format: "decimal" };
    assert.equal(read(2.5e-7, decimal), "0.00000025");
    assert.equal(textOf(undefined, { ...decimal, get: () => "0E-8" }), "0.00000000");
    assert.equal(textOf(undefined, { type: "number", get: () => -3e-9 }), "-0.000000003");
    assert.equal(textOf(undefined, { type: "string", get: () => "3e-9" }), "3e-9");
});

test("removing an exponent keeps the value", () => {
    for (const digits of ["7", "0", "120", "-4.50", "0.031", ".5", "1.000000000000001"]) {
        for (let exponent = -25; exponent <= 25; exponent++) {
            const plain = withoutExponent(`${digits}E${exponent}`);
            assert.match(plain, /^-?(0|[1-9]\d*)(\.\d+)?$/);
            assert.equal(Number(plain), Number(`${digits}e${exponent}`));
        }
    }
    assert.equal(withoutExponent("1e999999999"), "1e999999999");
});

test("decimals are compared with all their digits", () => {
    const isSame = ([one, other]) => normalDecimal(one) === normalDecimal(other);
    assert.ok([["19", "019.00"], ["-0.0", "0"], [".5", "0.50"]].every(isSame));
    assert.ok(![["10", "1"], ["100.0", "10.00"], ["-1", "1"], ["9007199254740993", "9007199254740992"]].some(isSame));
});
