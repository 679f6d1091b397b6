// What concurrent and remote edits keep: attributes, typing, decorations and drafts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mock, test } from "node:test";
import { joinBackward, lift, selectAll, setBlockType, splitBlock, toggleMark, wrapIn } from "@tiptap/pm/commands";
import { liftListItem, sinkListItem, splitListItem, wrapInList } from "@tiptap/pm/schema-list";
import { Plugin } from "@tiptap/pm/state";
import { addColumnAfter, addColumnBefore, addRowAfter, deleteColumn, deleteRow, moveTableRow, toggleHeaderRow } from "@tiptap/pm/tables";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { TextDocument } from "thalweg/local";
import * as current from "thalweg/prosemirror";
import { bold, cell, doc, h, item, list, p, quote, schema, styled, table, task, tasks } from "./documents.mjs";
import { assertDocument, Editor, kinds, mergeWithNext, setAttributes, setContent, setMark } from "./replicas.mjs";

// A pause of a busy machine would divide edits into several undo steps.
let now = 1000;
mock.method(Date, "now", () => now);

const { nodes, marks } = schema;
const run = (pattern, command) => (editor) => editor.at(pattern).run(command);
const type = (pattern, text) => (editor) => editor.at(pattern).type(text);
const tick = (pattern, checked = true) => run(pattern, setAttributes("taskItem", { checked }));
const style = (attrs) => run("|one|", setMark("textStyle", attrs));
const replaceBy = (...content) => (editor) => editor.run(setContent(doc(...content)));
const insertTable = (editor) => editor.edit((tr) => tr.insert(5, table(["", ""], ["", ""])));
const plan = (release, tests) => task(release, "release", tasks(task(tests, "tests")));
const numbered = (start, ...content) => schema.node("orderedList", { start }, item(...content));
const cellWith = (attrs, ...content) => schema.node("tableCell", attrs, content.map((text) => p(...(text ? [text] : []))));
const link = (attrs) => p(schema.text("one", [schema.mark("link", attrs)]));
const sales = table(["north", "10", "20"], ["south", "30", "40"]);
const mergedSales = (...content) => table([cellWith({ rowspan: 2 }, ...content), "10", "20"], ["30", "40"]);

async function twoEditors(t, open, start, { names = ["ada", "bob"], plugins } = {}) {
    const { options, settle, close } = await open(names, (text) => current.setInitialContent(text, start));
    t.after(close);
    return [new Editor(options[0], { plugins }), new Editor(options[1], { plugins }), settle];
}

const scenarios = [
    ["tick a task; tick its subtask", doc(tasks(plan(false, false))), tick("|release"), tick("|tests"), doc(tasks(plan(true, true)))],
    ["indent a task; tick its subtask", doc(tasks(task(false, "plan"), plan(false, false))), run("|release", sinkListItem(nodes.taskItem)),
        tick("|tests"), doc(tasks(task(false, "plan", tasks(plan(false, true)))))],
    ["indent a task; open it", doc(tasks(task(false, "plan"), plan(true, true))), run("|release", sinkListItem(nodes.taskItem)),
        tick("|release", false), doc(tasks(task(false, "plan", tasks(plan(false, true)))))],
    ["number a list anew; tick a task in it", doc(numbered(1, "one", tasks(task(false, "go")))), run("|one", setAttributes("orderedList", { start: 4 })),
        tick("|go"), doc(numbered(4, "one", tasks(task(true, "go"))))],
    ["align a cell; resize it", doc(table(["a"])), run("|a", setAttributes("tableCell", { align: "right" })),
        run("|a", setAttributes("tableCell", { colwidth: [90] })), doc(table([cellWith({ align: "right", colwidth: [90] }, "a")]))],
    ["colour; size", doc("one"), style({ color: "red" }), style({ fontSize: "9px" }), doc(p(styled("one", { color: "red", fontSize: "9px" })))],
    ["remove the colour; size", doc(p(styled("one", { color: "red" }))), style({ color: null }), style({ fontSize: "9px" }),
        doc(p(styled("one", { fontSize: "9px" })))],
    ["address of a link; its title", doc(link({ href: "/a" })), run("|one|", setMark("link", { href: "/b" })), run("|one|", setMark("link", { title: "B" })),
        doc(link({ href: "/b", title: "B" }))],
    ["set the content; type in an equal paragraph", doc("draft", "We meet on", "Thanks"), replaceBy("Final", "We meet on", "Thanks!"),
        type("meet on|", " Monday"), doc("Final", "We meet on Monday", "Thanks!")],
    ["set the content; type between changed words", doc("a red tent for two", "end"), replaceBy(h(1, "Gear"), "the red tent for three", "End"),
        type("tent|", "s"), doc(h(1, "Gear"), "the red tents for three", "End")],
    ["set the content of empty cells; type in another", doc(table(["", "", "", "", ""])), replaceBy(table(["a", "", "", "b", ""])),
        (editor) => editor.select(8).type("X"), doc(table(["a", "X", "", "b", ""]))],
    ["move a row; type in another", doc(table(["a", "b"], ["c", "d"], ["e", "f"])), run("|a", moveTableRow({ from: 0, to: 2 })), type("d|", "X"),
        doc(table(["c", "dX"], ["e", "f"], ["a", "b"]))],
    ["merge cells of a row; type in the second", doc(sales), run("|north", mergeWithNext("horiz")), type("10|", "X"),
        doc(table([cellWith({ colspan: 2 }, "north", "10X"), "20"], ["south", "30", "40"]))],
    ["merge cells of a column; type in the second", doc(sales), run("|north", mergeWithNext("vert")), type("south|", "west"),
        doc(mergedSales("north", "south", "west"))],
    ["merge cells of the last column; type in the second", doc(sales, "end"), run("|20", mergeWithNext("vert")), type("40|", "X"),
        doc(table(["north", "10", cellWith({ rowspan: 2 }, "20", "40", "X")], ["south", "30"]), "end")],
    ...[0, 1, 2].map((x) => [`merge cells of column ${x + 1}; delete the upper row`, doc(table([..."abc"], [..."def"], [..."ghi"])),
        run(`|${"abc"[x]}`, mergeWithNext("vert")), run("|a", deleteRow),
        doc(table(["", "", ""].with(x, cellWith({ rowspan: 2 }, "def"[x])), [..."def"].toSpliced(x, 1), [..."ghi"]))]),
    ["delete the first row of a merged cell; add a column", doc(table([cellWith({ rowspan: 2 }, "a"), "b"], ["c"], ["d", "e"])),
        run("|b", deleteRow), run("|e", addColumnAfter), doc(table(["", "", ""], ["a", "c", ""], ["d", "e", ""]))],
    ["delete the first row of a merged cell; add a paragraph in its second", doc(mergedSales("north")), run("|10", deleteRow), run("3|0", splitBlock),
        doc(table(["north", cell("3", "0"), "40"]))],
    ["both insert a table", doc("one", "end"), insertTable, insertTable, doc("one", table(["", ""], ["", ""]), table(["", ""], ["", ""]), "end")],
];

const nested = doc("one two", list("a", item("b", list("c", "d")), item("e", nodes.horizontalRule.create())), quote("said"),
    table(["f", "", "g"], ["h", "", "i"]), tasks(task(false, "plan"), plan(false, false)), "", "end");
const commands = [
    ["one|", wrapInList(nodes.bulletList)], ["one|", wrapIn(nodes.blockquote)], ["one|", splitBlock], ["one|", setBlockType(nodes.heading)],
    ["|one|", toggleMark(marks.bold)], ["a|", splitListItem(nodes.listItem)], ["d|", splitListItem(nodes.listItem)], ["b|", sinkListItem(nodes.listItem)],
    ["c|", liftListItem(nodes.listItem)], ["b|", liftListItem(nodes.listItem)], ["|said", lift], ["|end", joinBackward], ["f|", addColumnAfter],
    ["|g", addColumnBefore], ["f|", addRowAfter], ["f|", deleteColumn], ["f|", toggleHeaderRow], ["f|", mergeWithNext("vert")],
    ["|release", sinkListItem(nodes.taskItem)], ["|release", setAttributes("taskItem", { checked: true })],
];

/* Has a widget between any two letters and in each empty block, and a decoration of each node. */
const decorations = new Plugin({ state: {
    init: () => undefined,
    apply(tr, set) {
        const all = [];
        tr.doc.descendants((node, at) => {
            const inside = node.isText ? Array.from({ length: node.nodeSize - 1 }, (_, i) => at + i + 1) : node.isTextblock && node.nodeSize === 2 ? [at + 1] : [];
            all.push(...inside.map((position) => Decoration.widget(position, () => {}, { name: `widget ${position}` })));
            all.push(...(node.isText ? [] : [Decoration.node(at, at + node.nodeSize, {}, { name: `${node.type.name} ${at}` })]));
        });
        return set?.map(tr.mapping, tr.doc) ?? DecorationSet.create(tr.doc, all);
    },
} });

for (const [kind, open] of Object.entries(kinds)) {
    for (const [name, start, first, second, expected] of scenarios) {
        test(`${kind}: ${name}`, async (t) => {
            for (const names of [["ada", "bob"], ["bob", "ada"]]) {
                const [one, other, settle] = await twoEditors(t, open, start, { names });
                first(one);
                second(other);
                await settle();
                for (const editor of [one, other]) {
                    assertDocument(editor.doc, expected);
                    editor.check();
                }
            }
        });
    }

    test(`${kind}: undo and redo of parts`, async (t) => {
        const start = doc("one", tasks(task(false, "plan"), plan(false, false)));
        const [ada] = await twoEditors(t, open, start);
        const versions = [start];
        for (const edit of [tick("|tests"), run("|release", sinkListItem(nodes.taskItem)), style({ color: "red" }), style({ color: null })]) {
            now += 1000;
            versions.push(edit(ada).doc);
        }
        versions.slice(0, -1).toReversed().forEach((version) => assertDocument(ada.run(current.undo).doc, version));
        versions.slice(1).forEach((version) => assertDocument(ada.run(current.redo).doc, version));
    });

    test(`${kind}: typing goes on in a cell that another user has merged`, async (t) => {
        const [ada, bob, settle] = await twoEditors(t, open, doc(sales));
        ada.at("|north").run(mergeWithNext("vert"));
        bob.at("south|").type("we");
        await settle();
        ada.at("30|").run(splitBlock).run(joinBackward);
        bob.type("st");
        await settle();
        [ada, bob].forEach((editor) => assertDocument(editor.doc, doc(mergedSales("north", "south", "west"))));
    });

    test(`${kind}: a remote command keeps the decorations and nodes that it keeps locally`, async (t) => {
        for (const [i, [pattern, command]] of commands.entries()) {
            const [ada, bob, settle] = await twoEditors(t, open, nested, { plugins: [decorations] });
            const before = [ada.doc, bob.doc];
            ada.at(pattern).run(command);
            await settle();
            const [local, remote] = [ada, bob].map(({ state }, user) => {
                const kept = decorations.getState(state).find().map(({ from, spec }) => `${spec.name} at ${from}`);
                // A view keeps the node views of identical nodes.
                const old = new Map();
                before[user].descendants((node, at) => void old.set(node, at));
                state.doc.descendants((node, at) => void (!node.isText && old.has(node) && kept.push(`node ${old.get(node)} at ${at}`)));
                return kept;
            });
            assert.ok(local.length > 40);
            assert.deepEqual(local.filter((each) => !remote.includes(each)), [], `command ${i}`);
        }
    });

    test(`${kind}: edits at a draft wait until its composition ends, however long that takes`, async (t) => {
        const [ada, bob, settle] = await twoEditors(t, open, doc("one two", "end"));
        t.mock.timers.enable({ apis: ["setTimeout"] });
        ada.dom.dispatchEvent(new Event("compositionstart"));
        ada.at("two|").type("にほん");
        t.mock.timers.tick(5000);
        t.mock.timers.reset();
        bob.at("e|nd").type("X");
        await settle();
        bob.at("one |").run(splitBlock).at("|two|").run(toggleMark(marks.bold));
        await settle();
        assertDocument(ada.doc, doc("one twoにほん", "eXnd"));

        ada.at("|にほん|").type("日本");
        await settle();
        const expected = doc("one ", p(bold("two"), "日本"), "eXnd");
        assertDocument(bob.doc, expected);
        t.mock.timers.enable({ apis: ["setTimeout"] });
        ada.dom.dispatchEvent(new Event("compositionend"));
        t.mock.timers.tick(100);
        t.mock.timers.reset();
        assertDocument(ada.doc, expected);
        ada.check();
    });

    test(`${kind}: undo of formatting moves the caret there, unless it is there`, async (t) => {
        const [ada] = await twoEditors(t, open, doc("first", "middle", "last"));
        const caret = () => `${ada.state.selection.$head.parent.textContent} ${ada.state.selection.$head.parentOffset}`;
        ada.at("|fir|st").run(toggleMark(marks.bold)).at("|last").run(current.undo);
        assert.equal(caret(), "first 3");
        ada.at("mid|dle").run(setBlockType(nodes.heading)).run(current.undo);
        assert.equal(caret(), "middle 3");
        ada.at("|last").run(current.redo);
        assert.equal(caret(), "middle 0");
    });

    test(`${kind}: undo of Enter puts the caret back`, async (t) => {
        for (const [place, expected] of [["first|", "first 5"], ["|middle", "middle 0"], ["mid|dle", "middle 3"], ["last|", "last 4"]]) {
            const [ada] = await twoEditors(t, open, doc("first", "middle", "last"));
            const { parent, parentOffset } = ada.at(place).run(splitBlock).run(current.undo).state.selection.$head;
            assert.equal(`${parent.textContent} ${parentOffset}`, expected);
        }
    });
}

const inEditor = { undo: (editor) => editor.run(current.undo), redo: (editor) => editor.run(current.redo) };
const onDocument = { undo: ({ options }) => options.container.undo(), redo: ({ options }) => options.container.redo() };
const undoAll = (names, fill) => kinds.SharedString(names, fill, { undoAll: true });

for (const [kind, open, { undo, redo }] of [...Object.entries(kinds).map((each) => [...each, inEditor]),
    ["undoAll in the editor", undoAll, inEditor], ["undoAll on the document", undoAll, onDocument]]) {
    for (const [name, start, first, second, both] of scenarios.slice(0, 8)) {
        test(`${kind}: undo and redo change only the own attribute: ${name}`, async (t) => {
            const edits = [first, second];
            const alone = [];
            for (const edit of edits) {
                alone.push(edit((await twoEditors(t, open, start))[0]).doc);
            }
            for (const [names, order, concurrent] of [[["ada", "bob"], [0, 1], true], [["bob", "ada"], [0, 1], true],
                [["ada", "bob"], [0, 1], false], [["ada", "bob"], [1, 0], false]]) {
                for (const [one, other] of [[0, 1], [1, 0]]) {
                    const editors = await twoEditors(t, open, start, { names });
                    const settle = editors.pop();
                    for (const user of order) {
                        edits[user](editors[user]);
                        await (concurrent || settle());
                    }
                    await settle();
                    for (const [revert, user, expected] of [[undo, one, alone[other]], [redo, one, both], [undo, one, alone[other]],
                        [undo, other, start], [redo, one, alone[one]], [redo, other, both]]) {
                        revert(editors[user]);
                        await settle();
                        editors.forEach((editor) => assertDocument(editor.doc, expected));
                    }
                }
            }
        });
    }
}

test("text that is typed in a coloured word follows a concurrent change of the colour", async (t) => {
    for (const names of [["ada", "bob"], ["bob", "ada"]]) {
        const [ada, bob, settle] = await twoEditors(t, kinds.TextDocument, doc("one"), { names });
        style({ color: "red" })(ada);
        await settle();
        style({ color: "blue" })(ada);
        bob.at("o|ne").type("X");
        await settle();
        assertDocument(bob.doc, doc(p(styled("oXne", { color: "blue" }))));
    }
});

test("the caret stays behind offline typing that returns into a range whose deletion was undone", async (t) => {
    const cases = [
        [doc(p("north pier closed")), "pi|er", (ada) => ada.at("|north pier clo|sed").type(""), doc(p("north pi123er closed"))],
        [doc(sales), "3|0", run("|south", deleteRow), doc(table(["north", "10", "20"], ["south", "31230", "40"]))],
    ];
    for (const [start, caret, remove, expected] of cases) {
        const [ada, bob, settle] = await twoEditors(t, kinds.SharedString, start);
        bob.options.container.disconnect();
        bob.at(caret).type("1").type("2");
        remove(ada);
        await settle();
        ada.run(current.undo);
        await settle();
        bob.options.container.connect();
        await settle();
        assertDocument(bob.type("3").doc, expected);
    }
});

test("a resting caret returns with the text that another user has deleted and brought back", async (t) => {
    const cases = [
        [doc(p("north pier closed")), "pi|er", (ada) => ada.at("|north pier closed|").type(""), doc(p("north pi3er closed"))],
        [doc(p("north pier closed")), "|pier|", (ada) => ada.at("|north pier closed|").type(""), doc(p("north 3pier closed"))],
        [doc(sales), "3|0", run("|south", deleteRow), doc(table(["north", "10", "20"], ["south", "330", "40"]))],
    ];
    for (const [start, caret, remove, expected] of cases) {
        const [ada, bob, settle] = await twoEditors(t, kinds.SharedString, start);
        bob.at(caret);
        await settle();
        remove(ada);
        await settle();
        ada.run(current.undo);
        await settle();
        assertDocument(bob.type("3").doc, expected);
    }
});

test("a caret stays where its user has typed since its text was deleted", async (t) => {
    const [ada, bob, settle] = await twoEditors(t, kinds.SharedString, doc(p("north pier closed")));
    bob.at("pi|er");
    await settle();
    ada.at("|pier |").type("");
    await settle();
    bob.type("1");
    await settle();
    ada.run(current.undo);
    await settle();
    assertDocument(bob.type("2").doc, doc(p("north 12pier closed")));
});

test("a caret stays where its user has clicked or navigated since its text was deleted", async (t) => {
    for (const event of [new Event("pointerdown"), Object.assign(new Event("keydown"), { key: "End" })]) {
        const [ada, bob, settle] = await twoEditors(t, kinds.SharedString, doc(p("north"), p("pier")));
        bob.at("pi|er");
        await settle();
        ada.select(6, 12).type("");
        await settle();
        bob.dom.dispatchEvent(event);
        await settle();
        ada.run(current.undo);
        await settle();
        assertDocument(bob.type("1").doc, doc(p("north1"), p("pier")));
    }
});

test("selecting all of an empty text does not select what arrives later", async (t) => {
    const [ada, bob, settle] = await twoEditors(t, kinds.SharedString, doc(p()));
    bob.run(selectAll);
    ada.type("pier");
    await settle();
    assertDocument(bob.type("1").doc, doc(p("1pier")));
});

test("the undo of the document does not revert that of an editor", async (t) => {
    const [ada] = await twoEditors(t, kinds.SharedString, doc(p("north pier")));
    const { container, text } = ada.options;
    text.insertText(text.getLength() - 1, " closed");
    ada.at("|closed|").type("").run(current.undo);
    container.undo();
    assert.equal(ada.doc.textContent, "north pier");
});

for (const release of ["a47e5cbc", "58de32c2", "6f37161b", "44f21930"]) {
    test(`a text that release ${release} has stored is shown as it was`, () => {
        const { stored, shown } = JSON.parse(readFileSync(new URL(`../released/data/${release}/editors/tiptap.json`, import.meta.url), "utf8"));
        const text = new TextDocument("ada");
        text.collaborative().apply(stored);
        assertDocument(new Editor({ text }).doc, schema.nodeFromJSON(shown));
    });
}
