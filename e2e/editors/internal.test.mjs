// Internal threads end where threads for everyone do. InternalNotesIT passes the address and the key of a service.
import assert from "node:assert/strict";
import { createHmac, randomUUID } from "node:crypto";
import { test } from "node:test";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { openInternal } from "thalweg/comments/internal";
import { Suggestions } from "thalweg/suggestions";

const { SERVICE_URL: url, SERVICE_KEY: key } = process.env;
const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };
const CLAUSE = "Payment is due within 30 days of delivery. ";
const CONTENT = `The buyer collects the goods. ${CLAUSE}Either side may cancel within 30 days of signing. Disputes go to the local court.`;

/* Like a backend that signs a token for every id. */
function clientOf(user, scopes = [], options = {}) {
    const part = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
    return new ThalwegClient({ url, ...options, tokenProvider: { fetchToken({ tenantId, documentId }) {
        const iat = Math.floor(Date.now() / 1000);
        const claims = { documentId, tenantId, scopes: ["doc:read", "doc:write", "summary:write", ...scopes], user: { id: user, name: user }, iat, exp: iat + 3600, ver: "1.0" };
        const signed = `${part({ alg: "HS256", typ: "JWT" })}.${part(claims)}`;
        return `${signed}.${createHmac("sha256", key).update(signed).digest("base64url")}`;
    } } });
}

const [customer, staff, backend] = [clientOf("customer"), clientOf("staff", ["doc:internal"]), clientOf("backend", ["doc:manage"])];
const rangeOf = (text, words) => ({ from: text.getText().indexOf(words), to: text.getText().indexOf(words) + words.length });
const change = (text, words, to) => text.collaborative().apply([{ retain: rangeOf(text, words).from }, { delete: words.length }, ...to ? [{ insert: to }] : []]);

async function until(condition) {
    while (!condition()) {
        await new Promise((resolve) => setTimeout(resolve, 10));
    }
}

async function create(t) {
    const container = await customer.open(randomUUID(), SCHEMA, { initialize: ({ text }) => text.insertText(0, CONTENT) });
    t.after(() => container.close());
    await container.connected();
    return { container, id: container.id, text: container.initialObjects.text };
}

async function session(t, id) {
    const container = await staff.open(id, SCHEMA);
    t.after(() => container.close());
    const { text } = container.initialObjects;
    const beside = await openInternal(staff, container);
    await Promise.all([container.connected(), beside.container.connected()]);
    const comments = await beside.comments({ text });
    const close = async () => {
        await container.synced();
        await beside.container.synced();
        await container.close();
    };
    return { container, text, beside, comments, close, words: (thread) => comments.range(thread) && text.getText().slice(comments.range(thread).from, comments.range(thread).to) };
}

const EDITS = {
    "typing far before": ({ text }) => text.insertText(0, "Draft. "),
    "typing just before": ({ text }) => text.insertText(rangeOf(text, "due").from, "now "),
    "another number inside": ({ text }) => change(text, "30", "90"),
    "another first word": ({ text }) => change(text, "due", "payable"),
    "another last word": ({ text }) => change(text, "days", "weeks"),
    "a deletion": ({ text }) => change(text, CLAUSE, ""),
    "a deletion and its undo": async ({ text, container }) => {
        text.removeText(30, 30 + CLAUSE.length);
        await container.synced();
        container.undo();
    },
    "cut and paste": async ({ text, container }) => {
        change(text, CLAUSE, "");
        await container.synced();
        text.insertText(rangeOf(text, "Disputes").from, CLAUSE);
    },
    "a move and an edit": async ({ text, container }) => {
        change(text, CLAUSE, "");
        await container.synced();
        text.insertText(0, CLAUSE);
        await container.synced();
        change(text, "30", "90");
    },
    "a copy": ({ text }) => text.insertText(0, CLAUSE),
    "an accepted suggestion": async ({ text, container }) => {
        const suggestions = new Suggestions({ container, text });
        suggestions.suggest([{ retain: rangeOf(text, "30").from }, { delete: 2 }, { insert: "90" }]);
        await container.synced();
        suggestions.acceptAll();
    },
    "offline edits": async ({ text, container }) => {
        container.disconnect();
        change(text, "30", "90");
        await Promise.resolve();
        text.insertText(0, "Draft. ");
        container.connect();
    },
    "a deletion and a restore": async ({ text, container, id }, point) => {
        change(text, CLAUSE, "");
        await container.synced();
        await customer.restore(id, point);
        await until(() => text.getText() === CONTENT);
    },
};

for (const [name, edit] of Object.entries(EDITS)) {
    test(`after ${name}, in a page that was open and in one that was not`, { timeout: 120_000 }, async (t) => {
        const theirs = await create(t);
        const range = rangeOf(theirs.text, "due within 30 days");
        const reference = new Comments({ container: theirs.container, text: theirs.text });
        const forEveryone = reference.add(range, "Public");
        await theirs.container.synced();
        const first = await session(t, theirs.id);
        const point = first.container.sequenceNumber;
        const thread = first.comments.add(range, "Internal");
        await first.close();
        assert.deepEqual(await customer.changes(theirs.id, point, await customer.pointAt(theirs.id, new Date(9e14))), []);

        await edit(theirs, point);
        await theirs.container.synced();
        const later = await session(t, theirs.id);
        assert.deepEqual(later.comments.range(thread), reference.range(forEveryone));

        const again = await create(t);
        const open = await session(t, again.id);
        const watched = open.comments.add(range, "Internal");
        await edit(again, open.container.sequenceNumber);
        await again.container.synced();
        await until(() => open.container.sequenceNumber >= again.container.sequenceNumber);
        assert.deepEqual(open.comments.range(watched), reference.range(forEveryone));
    });
}

test("a colleague gets a thread on words that were typed offline, and that occur twice", { timeout: 120_000 }, async (t) => {
    const theirs = await create(t);
    const [ada, cy] = [await session(t, theirs.id), await session(t, theirs.id)];
    ada.container.disconnect();
    cy.container.disconnect();
    ada.text.insertText(0, "x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x ");
    const thread = ada.comments.add({ from: 40, to: 45 }, "Internal");
    theirs.text.insertText(theirs.text.getLength(), " End.");
    ada.container.connect();
    await until(() => cy.beside.container.initialObjects.places.has(thread));
    ada.text.insertText(0, "Draft. ");
    await ada.container.synced();
    assert.equal(cy.comments.thread(thread).orphaned, true);

    cy.container.connect();
    await until(() => cy.comments.range(thread)?.from === 47);
    ada.comments.delete(thread);
    await until(() => cy.beside.container.initialObjects.places.size === 0);
});

test("a long replay leaves a later place for the next page", { timeout: 120_000 }, async (t) => {
    const theirs = await create(t);
    const first = await session(t, theirs.id);
    const thread = first.comments.add(rangeOf(first.text, "local court"), "Internal");
    await first.close();
    for (let i = 0; i < 210; i++) {
        theirs.text.insertText(0, "x");
        await new Promise(setImmediate);
    }
    await theirs.container.synced();
    const later = await session(t, theirs.id);
    assert.equal(later.words(thread), "local court");
    assert.ok(later.beside.container.initialObjects.places.get(thread).point > 210);
});

test("after an erasure, and with damaged places, all threads are listed, and none is on other words", { timeout: 120_000 }, async (t) => {
    const theirs = await create(t);
    const first = await session(t, theirs.id);
    const quotes = ["due within 30 days", "local court", "collects", "Disputes", "cancel"];
    const threads = quotes.map((words) => first.comments.add(rangeOf(first.text, words), "Internal"));
    await first.beside.container.synced();
    change(theirs.text, "30", "90");
    theirs.text.insertText(0, "Draft. ");
    await theirs.container.synced();
    await until(() => first.container.sequenceNumber >= theirs.container.sequenceNumber);
    const { places } = first.beside.container.initialObjects;
    await backend.eraseHistory(theirs.id);
    const point = await backend.pointAt(theirs.id, new Date(9e14));
    ["nonsense", { point, from: 5, to: 1e9 }, { point: 2 ** 40, from: 0, to: 5 }].forEach((place, i) => places.set(threads[2 + i], place));
    await first.close();

    const later = await session(t, theirs.id);
    assert.equal(later.comments.threads().length, 5);
    assert.deepEqual(threads.map(later.words), [undefined, ...quotes.slice(1)]);
});

test("a customer gets nothing, and the service does not hear of the attempt", { timeout: 120_000 }, async (t) => {
    const { container } = await create(t);
    const requests = t.mock.method(globalThis, "fetch");
    assert.equal(await openInternal(customer, container), undefined);
    assert.equal(requests.mock.callCount(), 0);
});

test("the methods of a client refuse the id, and openInternal refuses bad input", { timeout: 120_000 }, async (t) => {
    const theirs = await create(t);
    const { container, beside, comments } = await session(t, theirs.id);
    const { id } = beside.container;
    const [{ id: version }] = await backend.versions(theirs.id);
    for (const call of [() => backend.open(id), () => backend.openExisting(id), () => backend.getContainer(id, SCHEMA), () => backend.history(id),
        () => backend.openAt(id, 0), () => backend.draft(id), () => backend.copy(id, version, "copy"), () => backend.copy(theirs.id, version, `${id}2`)]) {
        await assert.rejects(call, /must not begin with/);
    }
    await assert.rejects(openInternal(staff, beside.container), { code: "argument" });
    await assert.rejects(openInternal(staff, {}), { code: "argument" });
    await assert.rejects(openInternal(staff, container, { initialObjects: { text: SharedMap } }), /"text" is taken/);
    await assert.rejects(openInternal(clientOf("staff", [], { tenant: "other" }), container), /tenant/);
    assert.equal(comments.internal, true);
    await container.close();
    await until(() => beside.container.disposed);
});

test("comments in any other document write nothing to the text", { timeout: 120_000 }, async (t) => {
    const [theirs, other] = [await create(t), await create(t)];
    const comments = new Comments({ container: other.container, text: theirs.text });
    const thread = comments.add(rangeOf(theirs.text, "local court"), "Elsewhere");
    assert.equal(theirs.container.dirty, false);
    theirs.text.insertText(0, "Draft. ");
    await theirs.container.synced();
    assert.deepEqual([comments.range(thread), comments.internal], [rangeOf(theirs.text, "local court"), false]);
    assert.ok(!theirs.text.getIntervalCollection("part:comments").getIntervalById(thread));
});

test("an in-memory service has internal documents", async (t) => {
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const client = service.client("ada");
    const container = await client.open("offer", SCHEMA, { initialize: ({ text }) => text.insertText(0, CONTENT) });
    const comments = await (await openInternal(client, container)).comments({ text: container.initialObjects.text });
    assert.deepEqual(comments.range(comments.add({ from: 4, to: 9 }, "Internal")), { from: 4, to: 9 });
});
