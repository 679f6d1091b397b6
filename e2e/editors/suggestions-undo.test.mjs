// All short sequences of decisions on a suggestion, and of undos and redos by its author and by the user who decides.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { redo, setInitialContent, undo } from "thalweg/prosemirror";
import { acceptedOf, baseOf } from "thalweg/suggestions";
import { doc } from "./documents.mjs";
import { openSuggested, SuggestingEditor } from "./suggested.mjs";

const MAX_STEPS = 5;
const REVIEWER = ["doc:read", "part:suggest:text"];
const wordsOf = (contents) => contents.map(({ insert }) => insert).join("").replace(/[\n\uFFFC]/g, "");
const press = (editor, command) => command(editor.state, () => {});

const STEPS = {
    accept: { isPossible: (ada) => ada.listed().length > 0, run: (ada) => ada.suggestions.acceptAll() },
    decline: { isPossible: (ada) => ada.listed().length > 0, run: (ada) => ada.suggestions.declineAll() },
    undo: { isPossible: (ada) => undo(ada.state), run: (ada) => press(ada, undo) },
    redo: { isPossible: (ada) => redo(ada.state), run: (ada) => press(ada, redo) },
    withdraw: { isPossible: (_, bob) => undo(bob.state), run: (_, bob) => press(bob, undo), byAuthor: true },
    renew: { isPossible: (_, bob) => redo(bob.state), run: (_, bob) => press(bob, redo), byAuthor: true },
};

/** Returns the steps that can follow. With `late`, the author receives and sends nothing until the end. */
async function play(steps, { selection, typed, results, late, scopes, undoAll, deciderSuggests }) {
    const service = ThalwegClient.inMemory();
    try {
        const clients = [service.client("ada"), service.client("bob", { scopes })];
        const editors = [];
        for (const client of clients) {
            const container = await client.open("text", { initialObjects: { text: SharedString, comments: SharedMap } },
                { undoAll, initialize: ({ text }) => setInitialContent(text, doc("A plum tart")) });
            container.onRejectedEdit(() => {});
            editors.push(new SuggestingEditor(container, editors.length === 0 ? "ada" : "bob"));
        }
        const [ada, bob] = editors;
        [ada.suggestions.suggesting, bob.suggestions.suggesting] = [deciderSuggests === true, true];
        bob.at(selection).type(typed);
        await service.settled();
        if (late) {
            service.pause(clients[1]);
        }
        for (const step of steps) {
            STEPS[step].run(ada, bob);
            await service.settled();
        }
        // The steps of a late author arrive last, whenever they were made.
        const isLast = late && STEPS[steps.at(-1)]?.byAuthor;
        const next = Object.keys(STEPS).filter((step) => STEPS[step].isPossible(ada, bob) && (!isLast || STEPS[step].byAuthor));
        service.resume();
        await Promise.all(editors.map(({ container }) => container.synced().catch(() => {})));
        await service.settled();
        const contents = ada.text.contents();
        assert.deepEqual(bob.text.contents(), contents, steps.join());
        const [base, accepted] = [baseOf, acceptedOf].map((read) => wordsOf(read(contents)));
        assert.ok(results.includes(base) && results.includes(accepted), `${steps}: "${base}" and "${accepted}"`);
        assert.doesNotMatch(JSON.stringify(contents), /\$decided/);
        return next;
    } finally {
        await service.close();
    }
}

async function playAll(setting, steps = []) {
    const next = await play(steps, setting);
    let count = 1;
    for (const step of steps.length < (setting.steps ?? MAX_STEPS) ? next : []) {
        count += await playAll(setting, [...steps, step]);
    }
    return count;
}

const REPLACEMENT = { selection: "|plum|", typed: "pear", results: ["A plum tart", "A pear tart"], scopes: REVIEWER };
const INSERTION = { selection: "|plum", typed: "big ", results: ["A plum tart", "A big plum tart"], scopes: REVIEWER };

for (const [name, setting] of Object.entries({
    "a replacement": REPLACEMENT,
    "a replacement by a late author": { ...REPLACEMENT, late: true },
    "an insertion by a late author": { ...INSERTION, late: true, steps: 4 },
    "a replacement by a late writer": { ...REPLACEMENT, late: true, scopes: undefined, steps: 4 },
    "a replacement with the steps of the document": { ...REPLACEMENT, undoAll: true, steps: 4 },
    "a replacement for a user who suggests, too": { ...REPLACEMENT, deciderSuggests: true, steps: 4 },
})) {
    test(`no sequence of steps loses or doubles the words of ${name}`, async (t) => {
        // The typing is one step.
        t.mock.method(Date, "now", () => 1_000);
        assert.ok(await playAll(setting) > 30);
    });
}

for (const undoAll of [false, true]) {
    test(`the redo of a decision decides on what the suggestion is now, with undoAll ${undoAll}`, async (t) => {
        const { editors: [ada, reviewer], settle } = await openSuggested(t, ["ada", "reviewer"], doc("A plum tart"), { undoAll });
        reviewer.at("|plum|").type("pear");
        await settle();
        ada.suggestions.acceptAll();
        ada.run(undo);
        await settle();
        reviewer.at("pear|").type("l");
        await settle();
        ada.run(redo);
        await settle();
        assert.deepEqual([ada.doc.textContent, ada.listed()], ["A pearl tart", []]);
        ada.run(undo);
        await settle();
        assert.deepEqual(ada.listed(), ["reviewer -plum +pearl"]);
    });
}

test("an author's undo of a decided suggestion is refused, and does not undo the step before it", async (t) => {
    const { editors: [ada, reviewer], settle } = await openSuggested(t, ["ada", "reviewer"], doc("A plum tart"));
    reviewer.at("tart|").type("s").at("|A ").edit((tr) => tr.insertText("No", 1, 2));
    await settle();
    ada.suggestions.accept(ada.suggestions.list()[0].id);
    await settle();
    assert.equal(press(reviewer, undo), false);
    await settle();
    assert.deepEqual([ada.listed(), redo(reviewer.state)], [["reviewer +s"], false]);
    reviewer.run(undo);
    await settle();
    assert.deepEqual([ada.doc.textContent, ada.listed()], ["No plum tart", []]);
});

test("an author cannot withdraw a replacement that has a counter-offer", async (t) => {
    const { editors: [ada, bob, reviewer], settle } = await openSuggested(t, ["ada", "bob", "reviewer"], doc("A plum tart"));
    reviewer.at("|plum|").edit((tr) => tr.insertText("pear"));
    await settle();
    const [{ id }] = reviewer.suggestions.list();
    bob.at("|pear|").type("fig");
    await settle();
    assert.equal(reviewer.suggestions.canDecline(id), false);
    assert.throws(() => reviewer.suggestions.decline(id), { code: "state", message: /counter-offer/ });
    assert.equal(press(reviewer, undo), false);
    await settle();
    ada.suggestions.acceptAll();
    assert.equal(ada.doc.textContent, "A fig tart");
});
