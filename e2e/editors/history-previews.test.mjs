// What the preview of a restore names, for the changes as a service lists them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { confirmation } from "./node_modules/thalweg/elements/history/confirmation.js";
import { Names } from "./node_modules/thalweg/elements/history/names.js";
import { failureOf } from "./node_modules/thalweg/elements/history/results.js";
import { stepsOf } from "./node_modules/thalweg/elements/history/steps.js";
import { messagesFor } from "./node_modules/thalweg/elements/messages/index.js";

globalThis.document = new JSDOM().window.document;

const texts = messagesFor("en");
const namesFor = (container = { initialObjects: { form: {}, notes: {} } }) => new Names(container, texts, "en", document, 0);
const settled = () => new Promise(setImmediate);

async function cardOf(preview, restore) {
    const card = confirmation("Restore?", { point: 0 }, {
        element: { texts }, timeline: { current: 0, client: { changes: async () => [] } }, names: namesFor,
        preview: async () => ({ omitted: [], digest: "1", ...preview }), restore, explain: (error) => failureOf(error, texts),
    }, () => {});
    await settled();
    return card;
}

const textsOf = (card, selector) => [...card.querySelectorAll(selector)].map((each) => each.textContent.replaceAll(/\s+/g, " ").trim());
const listed = async (...changes) => textsOf(await cardOf({ changes }), ".thalweg-difference > :last-child");
const inNotes = (kind, position, before, after) => ({ part: "notes", path: [], structure: "/notes", kind, position, before, after });
const words = (text, properties = {}) => ({ text, properties });
const marker = (properties) => ({ marker: 1, properties });
const picture = (name) => marker({ "$embed": "image", "$.src": `/${name}.png`, "$.alt": name });
const CELL = marker({ $block: "paragraph", $in: ["table", "tableRow", "tableCell"].map((type) => ({ type, id: "1" })) });

test("it names pictures, formats, links and tables", async () => {
    const cases = [
        ["Removed: [image Quay]", inNotes("remove", 3, picture("Quay"))],
        ["Removed: [image Quay] Added: [image Lock]", inNotes("insert", 3, undefined, picture("Lock")), inNotes("remove", 4, picture("Quay"))],
        ["Remove bold from gravel", inNotes("format", 3, words("gravel", { bold: true }), words("gravel"))],
        ["Change shop from link /new to link /old",
            inNotes("format", 3, words("shop", { "link": { href: "/new" }, "link.href": [null, "/new"] }), words("shop", { link: { href: "/old" } }))],
        ["Added: see shop (link /old)", inNotes("insert", 3, undefined, words("see ")), inNotes("insert", 7, undefined, words("shop", { link: { href: "/old" } }))],
        ["Removed: [table cell] 4 t¶[table cell] ¶", ...[CELL, words("4 t\n"), CELL, words("\n")].map((content) => inNotes("remove", 9, content))],
        ["Change [paragraph] from heading, level 2 to paragraph",
            inNotes("format", 0, marker({ "$block": "heading", "$.level": 2 }), marker({ $block: "paragraph" }))],
        ["Added: [space]", inNotes("insert", 3, undefined, words(" "))],
        ["Changed: “May”", inNotes("format", 3, words("May", { "$deletion:bob": { id: "1", author: "bob" } }), words("May"))],
        ["Changed", { part: "form", path: ["rows"], kind: "insert", position: 0, after: 2 }],
    ];
    for (const [expected, ...changes] of cases) {
        assert.deepEqual(await listed(...changes), [expected]);
    }
});

const city = { part: "form", path: ["city"], kind: "set", before: "Ulm", after: "Bonn" };

test("a read-only column may be recalculated, and is not promised to stay", async () => {
    const omissions = ["discount", "lines.3.price", "room"].map((path) => ({ key: "historyKept", arguments: ["form", path] }));
    const card = await cardOf({ changes: [city], omissions, recalculated: ["form.balance", "form.discount", "form.lines.*.price", "notes"] });
    assert.deepEqual(textsOf(card, "[role=status]"), ["Will stay unchanged: Room. May be recalculated: Balance, Discount, Price (Lines), Notes."]);
});

test("the reason of a rejection names its field", async (context) => {
    context.mock.method(console, "warn", () => {});
    for (const [field, name] of [["city", "City: "], ["form.city", "City: "], ["lines.2.price", "Price (Lines): "], [undefined, ""]]) {
        const card = await cardOf({ changes: [city] }, () => Promise.reject(Object.assign(new Error(), { status: 403, sentence: "must not be blank", field })));
        card.querySelector(".thalweg-primary").click();
        await settled();
        assert.deepEqual(textsOf(card, "[role=alert]"), [`${name}must not be blank`]);
    }
});

const linesOf = (names, ...changes) => stepsOf([{ user: { id: "bob" }, sequenceNumber: 5, changes }], names).map(({ text }) => text);

test("the history says that a picture was added or replaced", () => {
    const added = inNotes("insert", 3, undefined, picture("Lock"));
    assert.deepEqual(linesOf(namesFor(), added), ["added “[Image]” to Notes"]);
    assert.deepEqual(linesOf(namesFor(), added, inNotes("remove", 4, picture("Quay"))), ["replaced “[Image]” with “[Image]” in Notes"]);
});

test("it names a removed card, and never its column", () => {
    const container = { initialObjects: { plan: { toJson: () => ({ columns: [{ id: "c", name: "To do", cards: [] }] }) } } };
    const card = { part: "plan", path: ["columns", "0", "cards", "0"], identifiers: ["c", "k"] };
    const typed = { ...inNotes("insert", 0, undefined, words("Use OIDC.")), ...card, path: [...card.path, "description"] };
    assert.deepEqual(linesOf(namesFor(container), typed), ["wrote “Use OIDC.” in Description of Cards 1"]);
    linesOf(namesFor(container), { ...card, kind: "remove", before: { id: "k", title: "Login" } });
    assert.deepEqual(linesOf(namesFor(container), typed), ["wrote “Use OIDC.” in Description of “Login”"]);
});
