// Decisions on suggestions that build on others. Java shares the fixtures.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { undo } from "thalweg/prosemirror";
import { doc } from "./documents.mjs";
import { assertDocument } from "./replicas.mjs";
import { openSuggested } from "./suggested.mjs";

const FIXTURES = JSON.parse(readFileSync(new URL("../../integrations/richtext/src/test/resources/counter-offers.json", import.meta.url)));

/* Bars divide the pieces. In "+ada-bo:45", ada inserts 45 and bo deletes it. An id is the name of its author. */
const contentsOf = (text) => text.split("|").map((piece) => {
    const start = piece.indexOf(":") + 1;
    const tags = [...piece.slice(0, start).matchAll(/([+-])(\w+)/g)]
        .map(([, sign, id]) => [sign === "+" ? "$insertion" : `$deletion:${id}`, { id, author: id, name: id, time: 0 }]);
    return { insert: piece.slice(start), ...(start > 0 && { attributes: Object.fromEntries(tags) }) };
});

for (const { name, text, accept, decline, alone, result } of FIXTURES) {
    test(name, async (t) => {
        const { editors: [writer], settle } = await openSuggested(t, ["writer", "other"], doc("Start"));
        writer.text.apply([{ delete: writer.text.length }, ...contentsOf(text)]);
        await settle();
        const pending = () => writer.suggestions.list().map(({ id }) => id);
        const announced = (accept ?? []).flatMap((id) => [id, ...alone ? [] : writer.suggestions.acceptedWith(id)]);
        const remaining = pending().filter((id) => !(decline ?? announced).includes(id));
        assert.equal(writer.suggestions[accept ? "accept" : "decline"](accept ?? decline, { alone }), (accept ?? decline).length);
        assert.deepEqual(pending(), remaining);
        await settle();
        assert.deepEqual(writer.text.contents(), contentsOf(result));
        writer.run(undo);
        await settle();
        assert.deepEqual(writer.text.contents(), contentsOf(text));
    });
}

async function negotiate(t) {
    const { editors: [writer, reviewer, bo], settle } = await openSuggested(t, ["writer", "reviewer", "bo"], doc("Pay in 30 days."));
    reviewer.at("|30 days|").type("45 weeks");
    await settle();
    bo.at("|45|").type("60");
    await settle();
    const [offer, counterOffer] = writer.suggestions.list().map(({ id }) => id);
    return { writer, reviewer, offer, counterOffer, settle };
}

test("a counter-offer that was typed in an editor gives its words, whichever is decided first", async (t) => {
    for (const declinesFirst of [false, true]) {
        const { writer, offer, counterOffer, settle } = await negotiate(t);
        writer.suggestions.decline(declinesFirst ? offer : []);
        writer.suggestions.accept(counterOffer);
        await settle();
        assertDocument(writer.doc, doc("Pay in 60 weeks."));
        assert.deepEqual(writer.listed(), []);
    }
});
