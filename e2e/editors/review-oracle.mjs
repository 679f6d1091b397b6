// What may happen to the letters of a text that is edited while suggestions are pending. Each typed letter is unique.
import { readDocument } from "thalweg/prosemirror";
import { QUIET } from "./documents.mjs";

/** The Hangul syllables, of which there are enough. */
export const LETTER = /[\uAC00-\uD7A3]/g;
export const lettersIn = (text) => text.match(LETTER) ?? [];

export function check(condition, message) {
    if (!condition) {
        throw new Error(message);
    }
}

/** Returns the elements of a list that remain if each of another list is taken out once. */
export function minus(list, others) {
    const rest = [...others];
    return list.filter((each) => !rest.includes(each) || !rest.splice(rest.indexOf(each), 1));
}

const requireNone = (list, message) => check(list.length === 0, `${message}: ${list.join(" ")}`);
const sameElements = (one, other, message) => requireNone([...minus(one, other), ...minus(other, one)], message);

const states = new WeakMap();

/** Returns the stored letters of a text with the ids that insert and strike them, the ids of all pending tags, and the export. */
export function stateOf(text, schema) {
    if (!states.has(text)) {
        text.collaborative().on("changed", () => states.set(text, undefined));
    }
    return states.get(text) ?? states.set(text, readState(text, schema)).get(text);
}

function readState(text, schema) {
    const [letters, ids] = [[], new Set()];
    for (const { insert, attributes = {} } of text.collaborative().contents()) {
        const tags = (prefix) => Object.entries(attributes).filter(([key]) => key.startsWith(prefix));
        const [inserted, struck] = [attributes.$insertion?.id, tags("$deletion:").map(([, { id }]) => id).sort()];
        const formats = tags("$format:").filter(([key, { after }]) => canonical(attributes[key.slice(8)]) === canonical(after));
        [inserted, ...struck, ...formats.map(([, { id }]) => id)].forEach((id) => id && ids.add(id));
        letters.push(...lettersIn(insert).map((letter) => ({ letter, inserted, struck, key: `${letter}+${inserted ?? ""}-${struck}` })));
    }
    const doc = readDocument(text, schema, QUIET);
    return { letters, ids: [...ids], doc, exported: lettersIn(doc.textContent), stored: letters.map(({ letter }) => letter) };
}

/** Returns some ids together with those of the suggestions that they build on, by the rules for counter-offers. */
export function withOffers(text, ids) {
    const characters = text.collaborative().contents().flatMap(({ insert, attributes = {} }) => insert.split("").map((character) => ({
        character, inserted: attributes.$insertion?.id, struck: Object.keys(attributes).filter((key) => key.startsWith("$deletion:")).map((key) => attributes[key].id),
    })));
    const stretches = [[]];
    for (const { character, inserted } of characters) {
        stretches.at(-1).push(inserted);
        if (!inserted || character === "\n") {
            stretches.push([]);
        }
    }
    const all = new Set(ids);
    for (const id of all) {
        if (characters.some(({ inserted }) => inserted === id)) {
            characters.filter(({ inserted, struck }) => inserted && struck.includes(id)).forEach(({ inserted }) => all.add(inserted));
        }
        stretches.forEach((stretch) => stretch.filter((other, i) => other && stretch.slice(i, stretch.lastIndexOf(other)).includes(id)).forEach((other) => all.add(other)));
    }
    return [...all];
}

const canonical = (value) => JSON.stringify(value ?? null, (_, each) => (each?.constructor === Object ? Object.fromEntries(Object.entries(each).sort()) : each));
const keysOf = ({ letters }) => letters.map(({ key }) => key);
const acceptedIn = ({ letters }) => letters.filter(({ struck }) => struck.length === 0).map(({ letter }) => letter);
const hasOneVersion = ({ old, fresh }, letters) => [[old, fresh], [fresh, old]]
    .some(([kept, gone]) => kept.every((each) => letters.includes(each)) && !gone.some((each) => letters.includes(each)));

function isIntact(replacement, state) {
    const own = state.letters.filter(({ letter }) => replacement.old.includes(letter) || replacement.fresh.includes(letter));
    return hasOneVersion(replacement, state.exported) && hasOneVersion(replacement, acceptedIn(state))
        && new Set(own.flatMap(({ inserted, struck }) => (inserted ? [inserted, ...struck] : struck))).size <= 1;
}

/** Checks that an editor shows, highlights and lists all that is stored. */
export function checkShown({ editor, suggestions }, state) {
    const all = (selector) => [...editor.view.dom.querySelectorAll(selector)];
    const highlighted = (kind) => lettersIn(all(`.thalweg-${kind}:not(.thalweg-${kind} *)`).map(({ textContent }) => textContent).join(""));
    const stored = (test) => state.letters.filter(test).map(({ letter }) => letter);
    sameElements(lettersIn(editor.state.doc.textContent), state.stored, "the editor and the text differ");
    sameElements(state.exported, stored(({ inserted }) => !inserted), "the export and the base differ");
    sameElements(suggestions.list().map(({ id }) => id), state.ids, "not listed");
    sameElements([...new Set(all("[data-suggestion]").map(({ dataset }) => dataset.suggestion))], state.ids, "not highlighted");
    sameElements(highlighted("insertion"), stored(({ inserted }) => inserted), "not shown as inserted");
    sameElements(highlighted("deletion"), stored(({ struck }) => struck.length > 0), "not shown as struck");
}

export class Oracle {
    /* The letters that were typed directly or accepted, and those that may leave the export. */
    #permitted;
    #deleted = new Set();
    /* The letters that were typed and not removed. */
    #stored;
    /* For each user, the letters that their undo may add to the export or remove from it. */
    #undoable = new Map();
    /* The letters that have changed since all users had the same text. */
    #unsettled = new Set();
    /* Those that nobody has edited further. */
    #replacements = [];
    #exported;

    constructor({ exported }) {
        [this.#permitted, this.#stored, this.#exported] = [new Set(exported), new Set(exported), exported];
    }

    /**
     * Checks an action by the states of its user's text before and after it.
     *
     * @param action has `kind` (edit, move, undo or decision), whether it is `direct` and `alone`, the new letters as `typed`, the
     *     letters that it may delete as `selected` and `overwritten`, and for a decision `ids` and `accept`
     */
    acted(user, action, before, after) {
        const { kind, direct, alone, typed = [], selected, overwritten = [] } = action;
        const deletable = [...(kind === "move" ? [] : selected ?? before.stored), ...overwritten];
        const [entered, left] = [minus(after.exported, before.exported), minus(before.exported, after.exported)];
        const undoable = this.#undoable.get(user) ?? this.#undoable.set(user, new Set()).get(user);
        requireNone(minus(typed, after.stored), "typed letters are missing");
        if (kind === "decision") {
            const isDecided = (id) => action.ids.includes(id);
            const remaining = before.letters.filter(({ inserted, struck }) => !(action.accept ? struck.some(isDecided) : isDecided(inserted)));
            sameElements(after.exported, remaining.filter(({ inserted }) => !inserted || isDecided(inserted)).map(({ letter }) => letter), "wrongly decided");
            requireNone(after.ids.filter(isDecided), "still pending");
            // Another user can accept the insertion of such a letter before its accepted deletion arrives.
            before.letters.filter(({ struck }) => action.accept && struck.some(isDecided)).forEach(({ letter }) => this.#deleted.add(letter));
        } else if (kind === "undo" && direct) {
            requireNone([...entered, ...left].filter((letter) => !undoable.has(letter)), "undo has changed letters of others");
        } else if (!direct) {
            check(after.doc.eq(before.doc), `a suggestion has changed the export from ${before.doc} to ${after.doc}`);
            if (kind !== "undo") {
                requireNone(minus(acceptedIn(after), [...acceptedIn(before), ...typed]), "struck letters have returned");
                requireNone(minus(minus(acceptedIn(before), acceptedIn(after)), deletable), "struck, but not selected");
            }
        } else {
            const changed = minus(keysOf(after), keysOf(before)).filter((key) => !typed.includes(key[0]));
            requireNone(changed, "a direct edit has changed the suggestions of letters");
            requireNone(minus(minus(before.stored, after.stored), deletable), "deleted, but not selected");
            requireNone(action.inside ? entered : [], "typed inside a suggestion, but exported");
            requireNone(action.outside ? minus(typed, entered) : [], "typed outside of suggestions, but not exported");
        }
        entered.forEach((letter) => kind !== "undo" && this.#permitted.add(letter));
        const moved = kind === "move" ? selected : [];
        const changed = [...minus(keysOf(after), keysOf(before)), ...minus(keysOf(before), keysOf(after))].map((key) => key[0]);
        [...left, ...(direct ? moved : [])].forEach((letter) => this.#deleted.add(letter));
        // Another user can accept a letter before its direct deletion arrives.
        minus(before.stored, after.stored).forEach((letter) => {
            this.#stored.delete(letter);
            if (direct && kind !== "decision") {
                this.#deleted.add(letter);
            }
        });
        typed.forEach((letter) => this.#stored.add(letter));
        [...changed, ...moved].forEach((letter) => undoable.add(letter));
        this.#replacements = this.#replacements.filter((each) => {
            const own = [...each.old, ...each.fresh];
            return !own.some((letter) => changed.includes(letter) || moved.includes(letter)) || kind === "decision"
                || kind !== "edit" && (alone || kind === "move" && direct && own.every((letter) => moved.includes(letter))) && isIntact(each, after);
        });
        const replacement = { old: selected ?? [], fresh: typed };
        if (!direct && typed.length > 0 && replacement.old.length > 0 && isIntact(replacement, after) && !selected.some((each) => this.#unsettled.has(each))) {
            this.#replacements.push(replacement);
        }
        [...changed, ...moved].forEach((letter) => this.#unsettled.add(letter));
    }

    /** Checks the text of the service. With `settled`, it has all edits. */
    observed({ exported, stored }, settled) {
        requireNone(exported.filter((letter) => !this.#permitted.has(letter)), "exported, but neither accepted nor typed directly");
        requireNone(this.#exported.filter((letter) => !exported.includes(letter) && !this.#deleted.has(letter)), "left the export, but was not deleted");
        this.#exported = exported;
        if (settled) {
            requireNone([...this.#stored].filter((letter) => !stored.includes(letter)), "lost");
            this.#unsettled.clear();
        }
    }

    /** Checks the text after all has been decided. */
    decided({ ids, exported }) {
        requireNone(ids, "still pending");
        requireNone(this.#replacements.filter((each) => !hasOneVersion(each, exported)).map(({ old, fresh }) => `${old}/${fresh}`), "not one version");
    }
}
