// The page of CodeMirrorAndQuillIT for CodeMirror.
import { cursorCharLeft, cursorCharRight, cursorLineEnd, defaultKeymap, deleteCharBackward, deleteCharForward, history, historyKeymap } from "@codemirror/commands";
import { Compartment, Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { canRedo, canUndo, collaboration, redo, setInitialContent, undo } from "thalweg/codemirror";
import { connect, countTasks, countWrites, countWritesWithoutRepairs, insertBefore, plain, receiveTyping, returnFromOffline, runAll, runSeeds, same, withRights } from "./page-tests.mjs";

/* With CodeMirror's own history, as in its basic setup. */
async function edit(options, extensions = [], doc = undefined) {
    const view = new EditorView({
        doc,
        parent: document.body,
        extensions: [history(), keymap.of([...defaultKeymap, ...historyKeymap]), extensions, options ? collaboration(options) : []],
    });
    await Promise.resolve();
    return view;
}

const shown = (view) => view.state.doc.toString();

const examples = {
    async "many changes that arrive at once are shown in batches"(group, kind) {
        const [text] = group.texts;
        setInitialContent(text, "one two");
        let [updates, changes] = [0, 0];
        const view = await edit({ text }, EditorView.updateListener.of(({ docChanged }) => (updates += Number(docChanged))), "one two");
        view.dispatch({ selection: { anchor: 5 } });
        text.collaborative().on("changed", () => void (++changes === 60 && view.dispatch({ changes: { from: view.state.doc.length, insert: "!" } })));
        await receiveTyping(group, "two", 160);
        same([shown(view), view.state.selection.main.head], [`one ${"x".repeat(160)}two${kind === "local" ? "" : "!"}`, 165]);
        same(updates, kind === "local" ? 1 : 53);
        same(plain(text), shown(view));
    },
    async "a return with an offline edit is shown in batches"(group, kind) {
        if (kind === "local") {
            return;
        }
        const [text] = group.texts;
        setInitialContent(text, "one two");
        let updates = 0;
        const counting = EditorView.updateListener.of(({ docChanged }) => (updates += Number(docChanged)));
        const [view, tasks] = [await edit({ text, container: group.containers[0] }, counting, "one two"), countTasks(text)];
        view.dispatch({ selection: { anchor: 5 } });
        await returnFromOffline(group, "one", "two", 300);
        same([shown(view), view.state.selection.main.head], [`!one ${"x".repeat(300)}two`, 306]);
        same(updates <= 52 + tasks(), true, `${updates} updates in ${tasks()} tasks`);
    },
    async "opening replaces the editor's document and writes nothing"({ texts: [text] }) {
        text.collaborative().apply([{ insert: "one\r\ntwo\r" }]);
        const writes = countWrites(text);
        const view = await edit({ text }, [], "draft");
        same([shown(view), writes(), canUndo(view)], ["one\r\ntwo\r", 0, false]);
        view.dispatch({ changes: { from: 8, insert: "!" } });
        same(plain(text), "one\r\ntwo!\r");
    },
    async "initial content appears once"({ texts, settle }, kind) {
        same(setInitialContent(texts[0], "a\r\nb\uFFFC"), true);
        if (kind === "local") {
            setInitialContent(texts[1], "a\r\nb\uFFFC");
        }
        await settle();
        same(setInitialContent(texts[1], "other"), false);
        const view = await edit({ text: texts[1] });
        same([shown(view), undo(view)], ["a\nb", false]);
    },
    async "suggestions are kept and reported"({ texts: [text] }) {
        const [attributes, removed] = [{ $insertion: { id: "s1", author: "eve", name: "Eve", time: 1 } }, []];
        const view = await edit({ text, onRemoved: ({ name }) => removed.push(name) });
        text.collaborative().apply([{ insert: "fresh", attributes }]);
        view.dispatch({ changes: { from: 2, insert: "1" } });
        await Promise.resolve();
        same([removed, text.collaborative().contents()], [["suggestions"], [{ insert: "fr", attributes }, { insert: "1" }, { insert: "esh", attributes }]]);
    },
    async "markers and attributes are kept"({ texts: [text] }) {
        const stored = [{ insert: "\uFFFC", attributes: { $block: "heading" } }, { insert: "bold", attributes: { bold: true } }];
        text.collaborative().apply(stored);
        const view = await edit({ text });
        view.dispatch({ changes: { from: 5, insert: "\uFFFC!" } });
        same(text.collaborative().contents(), [...stored, { insert: "!" }]);
        same(shown(view), plain(text));
    },
    async "CR LF is one line end"({ texts: [text] }) {
        text.collaborative().apply([{ insert: "a\r\nb\r\nc\r\nd\r\ne" }]);
        const view = await edit({ text });
        const carets = [cursorLineEnd, cursorLineEnd, cursorCharRight, cursorCharLeft].map((command) => (command(view), view.state.selection.main.head));
        same(carets, [1, 1, 3, 1]);
        view.dispatch(view.state.replaceSelection("1"));
        view.dispatch({ changes: { from: 6, insert: "2" }, selection: { anchor: 7 } });
        same([plain(text), view.state.selection.main.head], ["a1\r\nb2\r\nc\r\nd\r\ne", 6]);
        deleteCharForward(view);
        view.dispatch({ selection: { anchor: 9 } });
        deleteCharBackward(view);
        view.dispatch({ changes: { from: 9, to: 10, insert: " " } });
        same([shown(view), plain(text)], ["a1\r\nb2cd e", "a1\r\nb2cd e"]);
    },
    async "replacing the document keeps concurrent typing in its place"({ texts, settle }) {
        texts[0].collaborative().apply([{ insert: "draft\nWe meet on\nThanks" }]);
        await settle();
        const [ada, bob] = await Promise.all(texts.map((text) => edit({ text })));
        ada.dispatch({ changes: { from: 0, to: ada.state.doc.length, insert: "Final\nWe meet on\nThanks!" } });
        bob.dispatch({ changes: { from: 16, insert: " Monday" } });
        await settle();
        same([shown(ada), shown(bob)], Array.from({ length: 2 }, () => "Final\nWe meet on Monday\nThanks!"));
    },
    async "removed characters are reported once"({ texts: [text] }) {
        const removals = [];
        const view = await edit({ text, onRemoved: ({ name }) => removals.push(name) });
        ["\uFFFC", "a\uD83D"].forEach((insert) => view.dispatch({ changes: { from: 0, insert } }));
        await Promise.resolve();
        same([plain(text), removals], ["a", ["text"]]);
    },
    async "surrogate pairs stay whole"({ texts: [text] }) {
        const view = await edit({ text });
        view.dispatch({ changes: { from: 0, insert: "😀😀\uD83D." } });
        view.dispatch({ changes: { from: 1, to: 2, insert: "😁"[1] } });
        view.dispatch({ changes: { from: 3, to: 4 } });
        same([shown(view), plain(text)], ["😁.", "😁."]);
    },
    async "a read-only editor shows edits and makes none"({ texts: [text] }) {
        const view = await edit({ text, readOnly: true });
        text.collaborative().apply([{ insert: "notice" }]);
        view.dispatch({ changes: { from: 0, insert: "x" } });
        same([view.state.readOnly, shown(view), plain(text)], [true, "notice", "notice"]);
        view.dispatch({ changes: { from: 0, insert: "x" }, filter: false });
        await Promise.resolve();
        same([shown(view), plain(text)], ["notice", "notice"]);
    },
    async "the editor follows the user's rights"({ texts: [text] }) {
        const [options, setReadOnly] = withRights(text);
        const view = await edit(options);
        view.dispatch({ changes: { from: 0, insert: "a" } });
        setReadOnly(true);
        same([view.state.readOnly, undo(view)], [true, false]);
        setReadOnly(false);
        same([view.state.readOnly, undo(view), plain(text)], [false, true, ""]);
    },
    async "undo leaves out transactions that are not for the history"({ texts: [text] }) {
        const view = await edit({ text });
        view.dispatch({ changes: { from: 0, insert: "typed" } });
        view.dispatch({ changes: { from: 0, insert: "kept " }, annotations: Transaction.addToHistory.of(false) });
        same([undo(view), shown(view), canRedo(view), redo(view), shown(view)], [true, "kept ", true, true, "kept typed"]);
    },
    async "listeners may edit in response"({ texts: [text] }) {
        const close = EditorView.updateListener.of(({ view, docChanged }) =>
            docChanged && shown(view) === "(" && view.dispatch({ changes: { from: 1, insert: ")" } }));
        const view = await edit({ text }, close);
        text.collaborative().on("changed", () => plain(text) === "()" && text.collaborative().apply([{ insert: "f" }]));
        view.dispatch({ changes: { from: 0, insert: "(" } });
        same([shown(view), plain(text)], ["f()", "f()"]);
    },
    async "an editor can change to another text"({ texts }) {
        texts[1].collaborative().apply([{ insert: "second" }]);
        const compartment = new Compartment();
        const view = await edit(undefined, compartment.of(collaboration({ text: texts[0] })));
        view.dispatch({ changes: { from: 0, insert: "first" } });
        view.dispatch({ effects: compartment.reconfigure(collaboration({ text: texts[1] })) });
        await Promise.resolve();
        texts[0].collaborative().apply([{ insert: "the " }]);
        view.dispatch({ changes: { from: 6, insert: "!" } });
        same([shown(view), ...texts.map(plain)], ["second!", "the first", "second!"]);
    },
};

async function randomEdits({ texts, exchange, settle }, random) {
    const views = await Promise.all(texts.map((text) => edit({ text })));
    const writes = texts.map(countWritesWithoutRepairs);
    const receive = async (deliver) => {
        const before = writes.map((count) => count());
        await deliver();
        same(writes.map((count) => count()), before, "writes while receiving");
    };
    for (let step = 0; step < 60; step++) {
        const view = random.pick(views);
        const change = () => {
            const from = random(view.state.doc.length + 1);
            const insert = random.pick(["", "a", "two words", "\n", "\r\n", "😀", "\uD83D", "\uDE01", "\uFFFC"]);
            return { from, to: Math.min(view.state.doc.length, from + random.pick([0, 0, 1, 4])), insert };
        };
        const choice = random(10);
        if (choice === 9) {
            view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: shown(view).replaceAll("a", "one a").replace("two", "") } });
        }
        if (choice < 2) {
            await receive(() => exchange(random(3), random(3)));
        } else if (choice < 4) {
            (choice === 2 ? undo : redo)(view);
        } else {
            view.dispatch({ changes: choice < 6 ? [change(), change()] : change() });
        }
        // An editor that was reloaded would have the right text too, but only after a microtask.
        same(views.map(shown), texts.map(plain), `step ${step}`);
    }
    await receive(settle);
    same(views.map(shown), texts.map(() => plain(texts[0])), "at the end");
    views.forEach((view) => view.destroy());
}

const users = {};

globalThis.tests = {
    examples: (kind) => runAll(kind, 2, examples),
    random: (kind, seeds) => runSeeds(kind, seeds, randomEdits),
    async join(kind, url, id, name, key) {
        const options = await connect(kind, url, id, name);
        users[key] = { ...options, view: await edit(options) };
        users[key].view.dom.id = key;
    },
    type: (key, from, insert) => users[key].view.dispatch({ changes: { from, insert } }),
    store: (key, word, insert) => insertBefore(users[key].text, word, insert),
    synced: (key) => (users[key].session ?? users[key].container).synced(),
    shown: () => Object.values(users).flatMap(({ view, text }) => [shown(view), plain(text)]),
    caret: (key) => {
        const caret = users[key].view.dom.querySelector(".thalweg-caret");
        return caret && users[key].view.posAtDOM(caret);
    },
    leave: (key) => users[key].view.destroy(),
};
