// What thalweg-history says about rebuilds and failed restores.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nameOf } from "./node_modules/thalweg/elements/authors.js";
import { withoutRebuild } from "./node_modules/thalweg/elements/history/rebuilds.js";
import { Names } from "./node_modules/thalweg/elements/history/names.js";
import { overwrittenBy } from "./node_modules/thalweg/elements/history/overwritten.js";
import { failureOf, resultOf } from "./node_modules/thalweg/elements/history/results.js";
import { messagesFor } from "./node_modules/thalweg/elements/messages/index.js";

const DATABASE = { id: "thalweg#database", name: "Database" };
const german = messagesFor("de");
const field = (type) => ({ kind: "Value", types: [type] });
const SCHEMA = { version: 1, root: field("Form"), nodes: {
    Form: { object: { weight: field("string"), lines: field("Lines") } },
    Lines: { object: { "": field("Line") } },
    Line: { object: { price: field("string") } },
    string: { leaf: 1 },
} };

const change = (path, before, after) => ({ part: "form", path, kind: after === undefined ? "remove" : "set", before, after });
const shown = (user, ...changes) => withoutRebuild({ user, changes: [{ ...change([], {}, SCHEMA), kind: "schema" }, ...changes] }).changes.slice(1);

test("only the id identifies the database", () => {
    assert.deepEqual([DATABASE, { id: "7", name: "Database" }].map((user) => nameOf(user, german)), ["Datenbank", "Database"]);
});

test("a rebuild hides equal numbers and fields that the schema lacks, also in replaced nodes", () => {
    const hidden = [change(["weight"], 50, "50.00"), change(["note"], "Fragile"), change(["lines", "0", "code"], "S1"),
        change([], { weight: 1.5, note: "Fragile", lines: [{ price: 3, code: "S1" }] }, { weight: "1.50", lines: [{ price: "3.0" }] })];
    assert.deepEqual(shown(DATABASE, ...hidden), []);
    assert.deepEqual(shown({ id: "7", name: "Database" }, ...hidden), hidden);
});

test("it still shows what has changed in the table", () => {
    const changes = [change(["weight"], 50, "5.00"), change(["weight"], "9007199254740992", "9007199254740993"), change(["lines", "0", "price"], 3)];
    assert.deepEqual(shown(DATABASE, ...changes), changes);
});

test("a refusal shows the reason of a rule, and nothing that is meant for developers", (context) => {
    context.mock.method(console, "warn", () => {});
    const refused = (sentence, labels) => failureOf({ status: 403, message: `POST /documents/acme/vet-1/restore gave 403: ${sentence}`, sentence, ...labels }, german);
    assert.equal(refused("Der Dienstplan ist abgeschlossen"), "Der Dienstplan ist abgeschlossen");
    assert.equal(refused("The document is locked"), "The document is locked");
    assert.equal(failureOf({ status: 403, retryable: false, message: "tokenProvider: GET /thalweg/token gave 403" }, german), german.reasonNoAccess);
    assert.equal(refused("Reworded", { key: "reasonInvalid" }), german.reasonInvalid);
    assert.equal(failureOf({ status: 403, retryable: true, message: '{"error":"Forbidden"}' }, german), german.reasonFailed);
});

test("a result names rows by their titles", (context) => {
    context.mock.method(console, "warn", () => {});
    const names = new Names({ initialObjects: {} }, messagesFor("en"), "en", { querySelectorAll: () => [] }, 0);
    const row = (key, path, name) => ({ key, arguments: ["form", path, JSON.stringify({ name })] });
    const omissions = [row("historyRowStays", "pets.2", "Cy"), row("historyRowGone", "pets", "Bo"), row("historyNotReturned", "pets.0.visits", "Ari")];
    assert.equal(resultOf({ omitted: ["", "", ""], omissions }, names, false),
        "The version was restored in part. Left unchanged: “Cy” (Pets). Cannot be brought back: “Bo” (Pets), Visits of “Ari”.");
});

const inRow = (id, path, values) => ({ part: "form", path: path.split("."), kind: "set", identifiers: [id], ...values });

test("a preview names a returning row by its title, and never by a position that it may not get", () => {
    const names = new Names({ initialObjects: {} }, messagesFor("en"), "en", { querySelectorAll: () => [] }, 0);
    names.addRows([inRow("items:7", "items.1", { kind: "insert", after: { id: "items:7", name: "seat", amount: 2 } }),
        inRow("items:8", "items.2", { kind: "insert", after: { id: "items:8", amount: 3 } })]);
    assert.equal(names.field(inRow("items:7", "items.1.amount")), "Amount of “seat”");
    assert.equal(names.field(inRow("items:8", "items.2.amount")), "Amount (Items)");
});

test("it names only the users who have changed what it changes", () => {
    const by = (id, ...changes) => ({ user: { id }, changes });
    const edits = [by("ada", inRow("a", "items.0.amount")), by("bob", inRow("b", "items.1.amount")), by("cy", inRow("a", "items.0.name")),
        by("dee", inRow("c", "items.2.name")), by("eve", change(["city"], "Bonn", "Ulm")), by("ada", inRow("a", "items.3.amount"))];
    const restore = [inRow("a", "items.4.amount"), inRow("c", "items.1", { kind: "remove" })];
    assert.deepEqual(overwrittenBy(restore, edits).map(({ id }) => id), ["ada", "dee"]);
});
