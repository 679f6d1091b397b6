// Finds the values that are destroyed. It knows what users have seen and done, and no merge rule.

import { isId, isObject, isText, type Content, type Entries, type Returned } from "./model.js";

export const STRUCTURES = [
    "nested pages",
    "their descriptions",
    "cells of a matrix",
    "folders",
    "a map of texts",
    "a form",
    "drags of pages",
] as const;

export type Structure = (typeof STRUCTURES)[number];

/** An id, a value or a word. */
interface Item {
    readonly structure: Structure;
    /** The key, cell or field of a plain value. */
    readonly place?: string;
    /** The ids and places of all that contains it. */
    readonly within: readonly string[];
}

type Items = ReadonlyMap<string, Item>;

const PARTS: Record<string, Structure> = {
    pages: STRUCTURES[0],
    grid: STRUCTURES[2],
    folders: STRUCTURES[3],
    notes: STRUCTURES[4],
    form: STRUCTURES[5],
};

function itemsOf(document: Entries): Items {
    const items = new Map<string, Item>();
    function visit(
        key: string,
        content: Content,
        structure: Structure,
        owner: string,
        within: readonly string[],
    ): void {
        const place = `${owner}/${key}`;
        if (isText(content)) {
            content.forEach((word) =>
                items.set(word, {
                    structure: structure === STRUCTURES[0] ? STRUCTURES[1] : structure,
                    within: [...within, place],
                }),
            );
        } else if (isObject(content)) {
            const id = isId(key) ? key.replace(/\+*$/, "") : (content["id"] as string | undefined);
            if (id) {
                items.set(id, { structure, within });
            }
            for (const [inner, each] of Object.entries(content).filter(([name]) => name !== "id")) {
                visit(inner, each, structure, id ?? place, [...within, place, id ?? place]);
            }
        } else {
            // The key of a cell is the id of its column.
            items.set(content, { structure, place, within: [...within, key] });
        }
    }
    Object.entries(document).forEach(([part, content]) => visit(part, content, PARTS[part]!, "", []));
    return items;
}

const without = (items: Items, others: Items) => [...items].filter(([name]) => !others.has(name));

/** What one user has done since the last synchronization. */
class Work {
    readonly written = new Map<string, Item>();
    /** What the user has seen and then removed or replaced, and the places and ids of these targets. */
    readonly removed = new Set<string>();
    readonly targets = new Set<string>();
    /** The targets of repeated removals, in which all counts as seen. */
    readonly repeated = new Set<string>();
    /** The places of the user's plain writes, and of those that others have saved meanwhile. */
    readonly plain = new Set<string>();
    readonly overtaken = new Set<string>();
}

export interface Edit {
    /** Whether a value that it replaces unseen may be lost, because the last write wins. */
    readonly plain: boolean;
    /** The id or the place of what it removes. */
    readonly target?: string | undefined;
}

export class Oracle {
    written = 0;
    /** The values that were not saved, and have gone back to their authors. */
    handedBack = 0;
    /** The unseen values that repeated removals have taken. */
    overruled = 0;
    /** The values that are missing without a reason. An undo can still bring them back. */
    readonly destroyed = new Map<string, Structure>();
    #saved: Items;
    readonly #work: Work[];
    /* For each user, the targets of the removals that were returned. */
    readonly #released: Set<string>[];
    /* For each user, what was saved at the last synchronization. */
    readonly #seen: Items[];

    constructor(users: number, saved: Entries) {
        this.#saved = itemsOf(saved);
        this.#work = Array.from({ length: users }, () => new Work());
        this.#released = this.#work.map(() => new Set());
        this.#seen = this.#work.map(() => this.#saved);
    }

    /** Notes the end of a connection, after which no removal counts as repeated. */
    disconnected(user: number): void {
        this.#released[user]!.clear();
    }

    /** @param isNew tells the names that the edit has invented from those that an undo brings back */
    edited(
        user: number,
        earlier: Entries,
        later: Entries,
        { plain, target }: Edit,
        isNew: (name: string) => boolean,
    ): void {
        const work = this.#work[user]!;
        const before = itemsOf(earlier);
        const after = itemsOf(later);
        const gone = without(before, after);
        const come = without(after, before);
        for (const [name, item] of come) {
            work.removed.delete(name);
            if (isNew(name)) {
                work.written.set(name, item);
                this.written++;
            }
        }
        const goneNames = new Set(gone.map(([name]) => name));
        goneNames.forEach((name) => work.removed.add(name));
        for (const [, { place, within }] of plain ? [...gone, ...come] : []) {
            if (place && !within.some((id) => goneNames.has(id))) {
                work.plain.add(place);
            }
        }
        if (plain && target) {
            work.plain.add(target);
        }
        // An undo does not say what it removes.
        const tops = gone
            .filter(([name, { within }]) => isId(name) && !within.some((id) => goneNames.has(id)))
            .map(([name]) => name);
        for (const each of target ? [target] : tops) {
            work.targets.add(each);
            if (this.#released[user]!.delete(each)) {
                work.repeated.add(each);
            }
        }
    }

    synchronized(user: number, document: Entries, returned: Returned): void {
        const work = this.#work[user]!;
        const before = this.#saved;
        const after = itemsOf(document);
        for (const [name, { structure, place, within }] of without(before, after)) {
            if (work.removed.has(name) || (place && work.plain.has(place))) {
                continue;
            } else if (within.some((each) => work.repeated.has(each))) {
                this.overruled++;
            } else {
                this.destroyed.set(name, structure);
            }
        }
        for (const [name, { within }] of before) {
            const parent = within.at(-1);
            const seen = this.#seen[user]!.get(name)?.within.at(-1);
            if (
                isId(name) &&
                seen &&
                seen !== parent &&
                after.get(name)?.within.at(-1) !== parent &&
                ![...within, name].some((each) => work.repeated.has(each))
            ) {
                this.destroyed.set(`${name} in ${parent}`, STRUCTURES[6]);
            }
        }
        this.#seen[user] = after;
        const back = returned.documents.map(itemsOf);
        for (const [name, { structure, place }] of without(work.written, after)) {
            if (work.removed.has(name) || (place && work.overtaken.has(place) && work.plain.has(place))) {
                continue;
            } else if (back.some((items) => items.has(name))) {
                this.handedBack++;
            } else {
                this.destroyed.set(name, structure);
            }
        }
        if (returned.removal) {
            work.targets.forEach((each) => this.#released[user]!.add(each));
        }
        this.#work.forEach((other) => work.plain.forEach((place) => other.overtaken.add(place)));
        this.#work[user] = new Work();
        this.restored(document);
    }

    /** Notes a change whose author has seen all that was saved. */
    restored(document: Entries): void {
        this.#saved = itemsOf(document);
        this.#saved.forEach((_item, name) => this.destroyed.delete(name));
    }
}
