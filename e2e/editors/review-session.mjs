// Two editors and two reviewers work on one text in Tiptap at random. It runs in jsdom and in browsers.
import { Editor } from "@tiptap/core";
import { TableKit } from "@tiptap/extension-table";
import { EditorState, Selection, TextSelection } from "@tiptap/pm/state";
import { __pastedCells, cellAround, CellSelection, fixTables, handlePaste as pasteCells, inSameTable, isInTable, nextCell } from "@tiptap/pm/tables";
import StarterKit from "@tiptap/starter-kit";
import { SharedString, ThalwegClient } from "thalweg/app";
import { isRemote, readDocument, toTextPosition } from "thalweg/prosemirror";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { generator, QUIET } from "./documents.mjs";
import { check, checkShown, LETTER, lettersIn, minus, Oracle, stateOf, withOffers } from "./review-oracle.mjs";

const EXTENSIONS = [StarterKit.configure({ undoRedo: false }), TableKit];
const SCHEMA = { initialObjects: { text: SharedString } };
const START = "<h1>@@</h1><p>@@ @@@ @@ @@</p><ul><li>@@ @@</li><li>@@</li></ul>"
    + "<table><tr><td>@@</td><td>@@</td></tr><tr><td>@@ @@</td><td></td></tr></table><p>@@ @@ @@</p>";

/** Opens Tiptap for a user, who may only suggest if the name begins with "reviewer". */
export async function openEditor(service, name, html, highlights = {}, extensions = EXTENSIONS, options = {}) {
    const client = service.client(name, name.startsWith("reviewer") ? { scopes: ["doc:read", "part:suggest:text"] } : {});
    const container = await client.open("text", SCHEMA, { initialize: ({ text }) => setInitialContent(text, html, EXTENSIONS) });
    const { text } = container.initialObjects;
    const suggestions = new Suggestions({ container, text, user: { id: name, name }, ...options });
    const rejected = [];
    container.onRejectedEdit(({ reason }) => rejected.push(reason));
    const editor = new Editor({
        element: document.body.appendChild(document.createElement("div")),
        extensions: [...extensions, Collaboration.configure({ text, container, suggestions }), SuggestionHighlights.configure({ suggestions, ...highlights })],
    });
    return { name, container, text, suggestions, editor, rejected, online: true };
}

export function closeEditor({ editor }) {
    editor.options.element.remove();
    editor.destroy();
}

/** Waits until the users who are online have the same text. */
export async function deliver(service, users) {
    await Promise.all(users.filter(({ online }) => online).map(({ container }) => container.connected().then(() => container.synced()).catch(() => {})));
    await service.settled();
}

const selectedIn = ({ doc, selection }) => selection.ranges.flatMap(({ $from, $to }) => lettersIn(doc.textBetween($from.pos, $to.pos)));

/* prosemirror-tables throws for some merged cells. This tries the paste in a valid table, without any of Thalweg's code. */
function canPasteCells({ doc, selection }, slice) {
    const state = EditorState.create({ doc, selection });
    try {
        pasteCells({ state, dispatch() {} }, undefined, slice);
        return true;
    } catch (error) {
        check(fixTables(state) === undefined, `the table is invalid: ${error.message}`);
        return false;
    }
}

/* Tiptap throws for Enter over a heading and the start of a list. This tries a key without any of Thalweg's code. */
async function failsInTiptap({ doc, selection }, input, key, error) {
    const editor = new Editor({ element: document.body.appendChild(document.createElement("div")), extensions: EXTENSIONS, content: doc.toJSON() });
    editor.view.dispatch(editor.state.tr.setSelection(Selection.fromJSON(editor.state.doc, selection.toJSON())));
    return input.press(editor, key).then(() => false, ({ message }) => message === error.message).finally(() => closeEditor({ editor }));
}

/* Returns the nearest stored character on one side of a position that is not struck. */
function beyondStruck({ editor, text }, position, forward) {
    const [at, stored] = [toTextPosition(editor.state, position), text.collaborative()];
    return stored.contents(...(forward ? [at, stored.length] : [0, at]))
        .filter(({ attributes = {} }) => !Object.keys(attributes).some((key) => key.startsWith("$deletion:")))
        .map(({ insert }) => insert).join("").at(forward ? 0 : -1);
}

function decision(user, chosen, accept) {
    const ids = accept ? withOffers(user.text, chosen) : chosen;
    user.suggestions[accept ? "accept" : "decline"](chosen);
    user.hasDecided ||= user.suggestions.canEdit && ids.length > 0;
    return { kind: "decision", ids, accept };
}

class Session {
    #next = 0xac00;
    /* Most actions are near the previous one. */
    #place = 0;
    log = [];

    constructor(random, input) {
        Object.assign(this, { random, input });
    }

    letter = () => String.fromCharCode(this.#next++);
    pick = (list) => list[this.random(list.length)];

    position({ state: { doc } }) {
        const wanted = this.random(3) > 0 ? this.#place + this.random(9) - 4 : this.random(doc.content.size);
        const resolved = doc.resolve(Math.max(0, Math.min(doc.content.size, wanted)));
        return this.#place = TextSelection.between(resolved, resolved).head;
    }

    /** Selects up to some characters, and returns the letters among them. Without `cells`, a range across cells becomes a caret. */
    select({ editor }, length, cells = true) {
        const { doc, tr } = editor.state;
        const from = this.position(editor);
        const range = TextSelection.between(doc.resolve(from), doc.resolve(Math.min(doc.content.size, from + length)));
        // The mouse and the keys select whole cells as soon as they leave one.
        const [first, last] = [cellAround(range.$from), cellAround(range.$to)];
        const hasCells = first && last && first.pos !== last.pos && inSameTable(first, last);
        editor.view.dispatch(tr.setSelection(!hasCells ? range : cells ? new CellSelection(first, last) : TextSelection.create(doc, range.from)));
        this.log.push(`  selects ${JSON.stringify(editor.state.selection)}`);
        return selectedIn(editor.state);
    }

    /* Returns the stored characters before and after a position. */
    around({ editor, text }, position) {
        const [at, { length }] = [toTextPosition(editor.state, position), text.collaborative()];
        return [at - 1, at].map((from) => (from >= 0 && from < length ? text.collaborative().contents(from, from + 1)[0] : undefined));
    }

    async type(user) {
        const selected = this.select(user, this.pick([0, 0, 2, 3, 6]));
        const { empty, from } = user.editor.state.selection;
        const spans = this.around(user, from);
        const [before, after] = spans.map((span) => span?.attributes?.$insertion !== undefined);
        // An empty cell that is not stored can be in a suggested row or column.
        const isStored = spans[0] !== undefined && spans[0].insert !== "\n";
        const word = this.letter() + this.letter() + this.pick(["", " "]);
        await this.input.type(user.editor, word);
        return { selected, typed: lettersIn(word), inside: empty && isStored && before && after, outside: empty && isStored && !before && !after };
    }

    async prefix(user) {
        this.select(user, 0);
        user.editor.commands.setTextSelection(user.editor.state.selection.$from.start());
        await this.input.type(user.editor, this.pick(["## ", "- ", "> "]));
        return { selected: [] };
    }

    async key(user) {
        const selected = this.select(user, this.pick([0, 0, 0, 2, 9]));
        const { empty, $from } = user.editor.state.selection;
        const key = this.pick(["Backspace", "Backspace", "Delete", "Enter", "Enter", "Control+b"]);
        const adjacent = key === "Backspace" ? $from.nodeBefore?.text?.at(-1) : key === "Delete" ? $from.nodeAfter?.text?.[0] : "";
        const neighbor = user.suggestions.suggesting && adjacent !== "" ? beyondStruck(user, $from.pos, key === "Delete") : adjacent;
        this.log.push(`  ${key}`);
        const { state } = user.editor;
        try {
            await this.input.press(user.editor, key);
        } catch (error) {
            state.doc.check();
            if (!user.editor.state.doc.eq(state.doc) || !await failsInTiptap(state, this.input, key, error)) {
                throw error;
            }
        }
        return { selected: empty ? lettersIn(neighbor ?? "") : selected };
    }

    async table(user) {
        const { editor } = user;
        for (let i = 0; i < 5 && (i === 0 || !editor.isActive("table")); i++) {
            this.select(user, 0);
        }
        const command = this.pick(["addRowAfter", "addRowBefore", "addColumnAfter", "deleteRow", "deleteColumn", "mergeCells", "mergeCells", "splitCell"]);
        const first = cellAround(editor.state.selection.$from);
        const second = first && command === "mergeCells" && nextCell(first, this.pick(["horiz", "vert"]), 1);
        if (second) {
            editor.view.dispatch(editor.state.tr.setSelection(new CellSelection(first, second)));
        }
        this.log.push(`  ${command} ${second?.pos ?? ""}`);
        const selected = selectedIn(editor.state);
        editor.commands[command]();
        return second ? { kind: "move", selected } : { selected: command.startsWith("delete") ? undefined : [] };
    }

    /** Returns the letters in the cells that pasted cells have replaced. */
    async paste({ editor }) {
        const overwritten = [];
        const record = ({ transaction: tr }) => !isRemote(tr) && tr.mapping.maps.forEach((map, i) =>
            map.forEach((from, to) => overwritten.push(...lettersIn(tr.docs[i].textBetween(from, to)))));
        const handlePaste = (view, _, slice) => {
            const cells = isInTable(view.state) && __pastedCells(slice);
            if (cells && !canPasteCells(view.state, slice)) {
                view.dispatch(view.state.tr.setSelection(TextSelection.atEnd(view.state.doc)));
            } else if (cells) {
                editor.on("beforeTransaction", record);
            }
        };
        editor.view.setProps({ handlePaste });
        await this.input.press(editor, "Control+v");
        editor.off("beforeTransaction", record);
        return overwritten;
    }

    async cut(user) {
        const selected = this.select(user, 2 + this.random(12));
        if (!user.editor.state.selection.empty) {
            await this.input.press(user.editor, "Control+x");
            this.select(user, 0);
            return { kind: "move", selected, overwritten: await this.paste(user) };
        }
    }

    async drag(user) {
        const selected = this.select(user, 2 + this.random(8));
        const { selection, selection: { from, to } } = user.editor.state;
        this.#place += this.random(30) - 10;
        const target = this.position(user.editor);
        if (selected.length > 0 && selection instanceof TextSelection && (target < from - 1 || target > to + 1)) {
            this.log.push(`  to ${target}`);
            await this.input.drag(user.editor, target);
            return { kind: "move", selected };
        }
    }

    /* The copy gets new letters, so that all stay unique. */
    async copy(user, before) {
        const source = this.select(user, 2 + this.random(12));
        if (user.editor.state.selection.empty) {
            return undefined;
        }
        const [renamed, copies] = [new Map(), []];
        const rename = ({ clipboardData }) => ["text/html", "text/plain"].forEach((type) => {
            copies.push(lettersIn(clipboardData.getData(type)));
            clipboardData.setData(type, clipboardData.getData(type).replace(LETTER, (each) => renamed.get(each) ?? renamed.set(each, this.letter()).get(each)));
        });
        document.addEventListener("copy", rename, { once: true });
        await this.input.press(user.editor, "Control+c");
        const lettersWith = (struck) => before.letters.filter((each) => each.struck.length > 0 === struck).map(({ letter }) => letter);
        for (const copied of copies) {
            check(minus(copied, lettersWith(false)).length === 0, `the clipboard has struck letters: ${copied}`);
            check(minus(source, [...copied, ...lettersWith(true)]).length === 0, `the clipboard lacks letters: ${copied}`);
        }
        // Selected cells would each get a copy.
        const selected = this.select(user, this.pick([0, 0, 4]), false);
        return { selected, overwritten: await this.paste(user), typed: copies[0].map((each) => renamed.get(each)) };
    }

    /* An editor takes a decision back directly, also while suggesting. */
    async undo(user) {
        const key = this.pick(["Control+z", "Control+z", "Control+y"]);
        this.log.push(`  ${key}`);
        await this.input.press(user.editor, key);
        return { kind: "undo", direct: !user.suggestions.suggesting || user.hasDecided };
    }

    async decide(user) {
        const { suggestions } = user;
        const accept = suggestions.canEdit && this.random(3) > 0;
        const ids = suggestions.list().map(({ id }) => id).filter((id) => suggestions.canDecline(id) && this.random(3) === 0);
        this.log.push(`  ${accept ? "accepts" : "declines"} ${ids}`);
        return decision(user, ids, accept);
    }
}

const ACTIONS = ["type", "type", "type", "type", "prefix", "key", "key", "key", "table", "table", "cut", "cut", "drag", "copy", "undo", "undo", "undo", "decide", "decide"];

/** Returns the stored text with its tags, for the message of a failure. */
const describe = (text) => text.collaborative().contents().map(({ insert, attributes = {} }) => {
    const tags = Object.entries(attributes).filter(([key]) => /^\$(insertion|deletion|format)/.test(key)).map(([key, { id }]) => `${key[1]}:${id.slice(0, 3)}`);
    const cell = attributes.$in?.filter(({ type }) => /Row|Cell/.test(type)).map(({ id }) => id?.slice(0, 3)).join(".");
    const shown = insert.replaceAll("\n", "/").replaceAll("\uFFFC", `<${attributes.$block?.[0]}${cell ? ` ${cell}` : ""}${attributes.$merged ? " merged" : ""}>`);
    return tags.length > 0 ? `[${tags} ${shown}]` : shown;
}).join("");

/**
 * Runs one session, and throws if it breaks a rule.
 *
 * @param input has `type(editor, text)`, `press(editor, key)` and `drag(editor, position)`
 */
export async function review(seed, input, steps = 40) {
    const [random, ids] = [generator(seed), generator(-seed)];
    const session = new Session(random, input);
    const [service, users, { now }] = [ThalwegClient.inMemory(), [], Date];
    // Each action is an undo step, and the seed also chooses the ids.
    let time = now();
    Date.now = () => time;
    crypto.getRandomValues = (array) => Object.assign(array, array.map(() => ids(2 ** 32)));
    try {
        const start = START.replaceAll("@", session.letter);
        for (const name of ["ada", "eve", "reviewer1", "reviewer2"]) {
            users.push(await openEditor(service, name, start));
        }
        const observed = (await service.client("observer").open("text", SCHEMA)).initialObjects.text;
        const { schema } = users[0].editor;
        const oracle = new Oracle(stateOf(observed, schema));
        const isSettled = () => users.every(({ online }) => online);
        const exchange = async () => {
            await deliver(service, users);
            users.forEach(({ name, rejected }) => session.log.push(...rejected.splice(0).map((reason) => `  rejected for ${name}: ${reason}`)));
            oracle.observed(stateOf(observed, schema), isSettled());
        };
        const act = async (user, perform) => {
            const [before, alone, direct] = [stateOf(user.text, schema), isSettled(), !user.suggestions.suggesting];
            checkShown(user, before);
            time += 1000;
            session.log.push(`  from ${describe(user.text)}`);
            user.editor.view.focus();
            const action = await perform(before);
            session.log.push(`  into ${describe(user.text)}`);
            const after = stateOf(user.text, schema);
            oracle.acted(user, { kind: "edit", direct, alone, ...action }, before, after);
            await Promise.resolve();
            checkShown(user, stateOf(user.text, schema));
            if (user.online) {
                await deliver(service, users);
                // The service rejects a direct undo of a suggestion or a decision if that suggestion has changed since.
                check(!alone || user.rejected.length === 0 || action?.kind === "undo" && action.direct, `rejected without a concurrent edit: ${user.rejected}`);
                await exchange();
            } else {
                // Each action of a user is a task of its own. Otherwise two of them could become one batch.
                await new Promise((resolve) => setTimeout(resolve));
            }
        };
        const setOnline = (user, online) => {
            session.log.push(`${user.name} is ${online ? "online" : "offline"}`);
            user.online = online;
            user.container[online ? "connect" : "disconnect"]();
            return exchange();
        };
        for (let step = 0; step < steps; step++) {
            const user = session.pick(users);
            // Every third session has no concurrent edits.
            if (seed % 3 > 0 && random(user.online ? 8 : 3) === 0) {
                await setOnline(user, !user.online);
            }
            if (user.name === "eve" && random(4) === 0) {
                user.suggestions.suggesting = !user.suggestions.suggesting;
            }
            const name = session.pick(ACTIONS);
            session.log.push(`${user.name}${user.suggestions.suggesting ? ", suggesting" : ""}: ${name}`);
            await act(user, (before) => session[name](user, before));
        }
        for (const user of users.filter(({ online }) => !online)) {
            await setOnline(user, true);
        }
        for (const user of users) {
            checkShown(user, stateOf(user.text, schema));
            check(user.editor.state.doc.eq(readDocument(observed, user.editor.schema, { ...QUIET, withSuggestions: true })), `${user.name} has diverged`);
        }
        for (const accept of [true, false]) {
            const chosen = users[0].suggestions.list().map(({ id }) => id).filter(() => !accept || random(2) === 0);
            session.log.push(`ada ${accept ? "accepts" : "declines"} ${chosen}`);
            await act(users[0], () => decision(users[0], chosen, accept));
        }
        oracle.decided(stateOf(observed, schema));
    } catch (error) {
        throw new Error(`seed ${seed}: ${error.message}\n${session.log.join("\n")}`, { cause: error });
    } finally {
        Date.now = now;
        delete crypto.getRandomValues;
        users.forEach(closeEditor);
        service.close();
    }
}
