// Two users edit and suggest clauses, references and notes at random. Their labels must be those of an editor that has just opened the text.
// usage: [SEED=first] [RUNS=count] node --preserve-symlinks clauses-random.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { input } from "./dom.mjs";
import { Collaboration } from "thalweg/tiptap";
import { clausesOf, WordKit } from "thalweg/word/tiptap";
import { mount, openContract, valuesOf } from "./clause-editors.mjs";
import { LEASE } from "./contracts.mjs";
import { generator } from "./documents.mjs";
import { seeds } from "./seeds.mjs";

const ROUNDS = 12;
const KEYS = ["Enter", "Enter", "Tab", "Backspace", "Delete", "Control+c", "Control+x", "Control+v", "Control+v"];

const labelsOf = ({ view }) => Array.from(view.dom.querySelectorAll(".thalweg-labelled"), (element) =>
    (element.matches(".thalweg-block") ? `${element.dataset.change} ${element.dataset.label}` : element.textContent));

async function act(editor, random) {
    const pick = (all) => all[random(all.length)];
    const blocks = [];
    editor.state.doc.descendants((node, position) => void (node.isTextblock && blocks.push([position + 1, position + 1 + node.content.size])));
    const index = random(blocks.length);
    const [start, end] = blocks[index];
    const inside = start + random(end - start + 1);
    const [from, to] = pick([[start, start], [end, end], [inside, inside], [start, end], [inside, end], [start, blocks[index + 1]?.[0] ?? end]]);
    editor.commands.setTextSelection({ from, to });
    const suggestion = pick(editor.suggestions.list());
    await pick([
        ...KEYS.map((key) => () => input.press(editor, key)),
        () => input.type(editor, "ab"),
        () => editor.commands.liftClause(),
        () => editor.commands.toggleClause(),
        () => editor.commands.toggleHeading({ level: 2 }),
        () => editor.commands.insertReference(pick(clausesOf(editor))?.id ?? "none"),
        () => editor.commands.insertNote(),
        () => editor.commands.undo(),
        () => suggestion && editor.suggestions[pick(["accept", "decline"])](suggestion.id),
    ])();
}

for (const seed of seeds(2)) {
    test(`seed ${seed}`, async (t) => {
        const random = generator(seed);
        const { ada, bob, settle } = await openContract(t, LEASE, { writer: true });
        // With even seeds, they take turns and edit directly, so nothing may repeat an id.
        const isConcurrent = bob.suggestions.suggesting = seed % 2 === 1;
        for (let round = 0; round < ROUNDS; round++) {
            const [one, other] = round % 2 === 0 ? [ada, bob] : [bob, ada];
            for (const editor of [one, one, isConcurrent ? other : one]) {
                await act(editor, random);
            }
            await settle(isConcurrent);
            const { text, container, suggestions } = ada;
            const fresh = await mount(t, [WordKit, Collaboration.configure({ text, container, suggestions })]);
            assert.deepEqual(labelsOf(ada), labelsOf(fresh), `round ${round}`);
            fresh.destroy();
            for (const ids of isConcurrent ? [] : [valuesOf(ada, "$.thalwegId"), valuesOf(ada, "$.id")]) {
                assert.deepEqual([...new Set(ids)], ids, `round ${round}`);
            }
        }
    });
}
