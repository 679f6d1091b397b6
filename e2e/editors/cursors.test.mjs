// When cursors are sent, and that others see them in the right place all the same. The tests move the clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";
import { splitBlock } from "@tiptap/pm/commands";
import { SharedString, ThalwegClient } from "thalweg/app";
import * as current from "thalweg/prosemirror";
import { doc } from "./documents.mjs";
import { Editor } from "./replicas.mjs";

const carets = ({ state }) => state.plugins[0].props.decorations(state).find().filter(({ from, to }) => from === to)
    .map(({ from }) => from).sort((a, b) => a - b);

/** Returns a service with a text, and the functions of a test. */
async function room(t) {
    t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: Date.now() });
    t.mock.method(performance, "now", () => Date.now());
    const service = ThalwegClient.inMemory();
    const editors = [];
    t.after(() => (editors.forEach((editor) => editor.destroy()), service.close()));
    const open = (name) => service.client(name).open("text", { initialObjects: { text: SharedString } },
        { initialize: ({ text }) => current.setInitialContent(text, doc("one two three", "four")) });
    async function pass(millis) {
        for (let passed = 0; passed < millis; passed += 20) {
            t.mock.timers.tick(20);
            await turn();
        }
    }
    const containers = {};
    for (const name of ["ada", "bob", "eve"]) {
        const opening = open(name).then((container) => (containers[name] = container));
        while (!await Promise.race([opening, pass(20)]));
    }
    const sent = {};
    containers.bob.presence.on("valueChanged", ({ name }) => (sent[name] = (sent[name] ?? 0) + 1));
    return {
        containers,
        /** The number of selections that Bob has received. */
        selections: () => sent.selection ?? 0,
        edit(name) {
            const container = containers[name];
            editors.push(new Editor({ text: container.initialObjects.text, container, user: { name } }));
            return editors.at(-1);
        },
        pass,
    };
}

/** Types for long enough that a cursor from before cannot be resolved any more. */
async function typeSlowly(editor, pass) {
    for (const letter of "abcdefghijklmnopqrst") {
        editor.type(letter);
        await pass(300);
    }
}

test("typing sends no cursor, and all carets follow the text", async (t) => {
    const { edit, pass, selections } = await room(t);
    const [ada, bob, eve] = ["ada", "bob", "eve"].map((name) => edit(name));
    ada.at("one|");
    eve.at("fo|ur");
    await pass(2000);
    assert.equal(selections(), 2);

    await typeSlowly(ada, pass);
    ada.edit((tr) => tr.delete(tr.selection.head - 1, tr.selection.head));
    await pass(200);
    ada.run(splitBlock).type("x");
    await pass(5000);
    assert.deepEqual(carets(bob), [ada, eve].map(({ state }) => state.selection.head));
    assert.equal(selections(), 2);

    ada.at("t|wo");
    await pass(200);
    assert.deepEqual(carets(bob), [ada, eve].map(({ state }) => state.selection.head));
    assert.equal(selections(), 3);
});

test("a caret stays right when another user types at it, or deletes its text and undoes that", async (t) => {
    const { edit, pass } = await room(t);
    const [ada, bob] = [edit("ada").at("t|wo"), edit("bob"), edit("eve")];
    await pass(200);
    bob.at("t|wo").type("xy");
    await pass(2000);
    assert.deepEqual(carets(bob), [ada.state.selection.head]);

    bob.at("|e txywo th|").edit((tr) => tr.deleteSelection());
    await pass(1000);
    bob.run(current.undo);
    await pass(2000);
    ada.type("z");
    await pass(2000);
    assert.deepEqual(carets(bob), [ada.state.selection.head]);
});

test("a caret that was placed in offline edits appears after reconnecting", async (t) => {
    const { containers, edit, pass } = await room(t);
    const [ada, bob] = [edit("ada"), edit("bob"), edit("eve")];
    containers.ada.disconnect();
    ada.at("one|").type("abc").at("a|bc");
    await pass(2000);
    containers.ada.connect();
    await pass(3000);
    assert.deepEqual(carets(bob), [ada.state.selection.head]);
});

test("an editor that is opened later shows an idle caret, and follows a typing one", async (t) => {
    const { edit, pass } = await room(t);
    const [ada, eve] = [edit("ada").at("one|"), edit("eve").at("fo|ur")];
    await typeSlowly(ada, pass);
    await pass(5000);
    const bob = edit("bob");
    await pass(1000);
    assert.deepEqual(carets(bob), [ada, eve].map(({ state }) => state.selection.head));
    await typeSlowly(ada, pass);
    assert.deepEqual(carets(bob), [ada, eve].map(({ state }) => state.selection.head));
});

test("an editor asks once for the cursors that have expired", async (t) => {
    const { edit, pass, selections } = await room(t);
    const [ada, eve] = [edit("ada").at("one|"), edit("eve").at("fo|ur")];
    await typeSlowly(ada, pass);
    assert.equal(selections(), 2);
    const bob = edit("bob");
    await pass(5000);
    assert.deepEqual(carets(bob), [ada, eve].map(({ state }) => state.selection.head));
    assert.equal(selections(), 4);
});
