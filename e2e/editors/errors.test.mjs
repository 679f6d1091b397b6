// An error while a remote change is shown is reported, and the editor still shows the text and writes to it.
import "./dom.mjs";
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Editor as Tiptap, Extension } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import { setInitialContent } from "thalweg/prosemirror";
import { Collaboration } from "thalweg/tiptap";
import { doc, extensions, QUIET, schema } from "./documents.mjs";
import { Editor, kinds } from "./replicas.mjs";

const withPlugin = (spec) => ({ extra: [Extension.create({ addProseMirrorPlugins: () => [new Plugin(spec)] })] });

/* Each calls `fail` while it gets the remote change. */
const places = {
    "the state of a plugin": (fail) => withPlugin({ state: { init() {}, apply: fail } }),
    "an appended transaction": (fail) => withPlugin({ appendTransaction: fail }),
    "a plugin view": (fail) => withPlugin({ view: () => ({ update: fail }) }),
    "a listener": (fail) => ({ onUpdate: fail }),
    "a node view": (fail) => withPlugin({ props: { nodeViews: { hardBreak: () => fail(true) ?? { dom: document.createElement("br") } } } }),
    allowAttribute: (fail) => ({ allowAttribute: () => fail(true) }),
};

async function start(t, open, { extra = [], onUpdate = () => {}, allowAttribute }) {
    const errors = [];
    const report = ({ message }) => errors.push(message);
    const { options, settle, close } = await open(["ada", "bob"], (text) => setInitialContent(text, doc("one", "two")));
    options[1].container?.on("listenerFailed", ({ error }) => report(error));
    const ada = new Editor({ ...options[0], schemes: { link: ["slack"] } });
    const bob = new Tiptap({ onUpdate, extensions: [...extensions(), ...extra, Collaboration.configure({ ...options[1], ...QUIET, allowAttribute })] });
    t.after(() => (bob.destroy(), close()));
    bob.commands.setTextSelection(9);
    const added = [schema.node("hardBreak"), schema.text("link", [schema.mark("link", { href: "slack:a" })])];
    ada.edit((tr) => tr.insert(4, added));
    return { ada, bob, errors, settle: () => Promise.resolve().then(settle).catch(report).then(() => setImmediate()) };
}

for (const [kind, open] of Object.entries(kinds)) {
    for (const [place, optionsOf] of Object.entries(places)) {
        test(`${kind}: an error in ${place}`, async (t) => {
            let fails = false;
            const { ada, bob, errors, settle } = await start(t, open, optionsOf((once) => {
                if (fails) {
                    fails = once !== true;
                    throw new Error("broken");
                }
            }));
            fails = true;
            await settle();
            fails = false;
            assert.deepEqual([...new Set(errors)], ["broken"]);
            assert.equal(bob.view.dom.textContent, "onelinktwo");
            bob.commands.insertContent("!");
            ada.at("|one").type("1");
            await settle();
            assert.deepEqual([ada.doc.textContent, bob.view.dom.textContent], ["1onelinktwo!", "1onelinktwo!"]);
        });
    }

    test(`${kind}: an editor that cannot read the text refuses edits until it can`, async (t) => {
        const { ada, bob, errors, settle } = await start(t, open, { allowAttribute: () => assert.fail("broken") });
        const log = t.mock.method(console, "error", () => {});
        await settle();
        assert.match(log.mock.calls[0].arguments[0], /cannot show the text/);
        bob.commands.insertContent("?");
        assert.equal(bob.view.dom.textContent, "onetwo");
        assert.deepEqual([...new Set(errors)], ["broken"]);
        ada.at("|link|").edit((tr) => tr.removeMark(tr.selection.from, tr.selection.to));
        await settle();
        bob.commands.insertContent("!");
        await settle();
        assert.deepEqual([ada.doc.textContent, bob.view.dom.textContent], ["onelinktwo!", "onelinktwo!"]);
    });
}
