// Adds up stored changes to what differs between two versions.

import { getOrAdd } from "../../internal/maps.js";
import { same } from "../../stores/store.js";
import type { StoredChange, StoredEdit } from "../../thalweg.js";
import { bodyOf, isResolution, memberOf, titleOf } from "../values.js";
import { isElement, isEmpty, isIndex, isObject, isText, repeatedIn } from "./changes.js";
import { isSameNumber } from "./rebuilds.js";

/* A longer number is the key of a map. */
const MAX_INDEX_DIGITS = 5;

/** A stored change, with the path of one of the places that it has changed. */
type Change = StoredChange & { readonly stored: StoredChange };

export interface Difference {
    /** `element` was added to an array or removed from it, `move` has another array, and `other` has no values. */
    readonly kind: "value" | "element" | "move" | "order" | "text" | "other";
    /** The latest change at that place. */
    readonly change: Change;
    readonly before?: unknown;
    readonly after?: unknown;
}

/** A field or an element that changes have touched. It stays the same object when its index changes. */
class Place {
    readonly fields = new Map<string, Place>();
    /** The elements up to the last one that was touched. */
    readonly elements: Place[] = [];
    /** The removed elements that have no identifier, by their content. */
    readonly removed = new Map<string, Place[]>();
    /** The number of the elements of the earlier version that have a place. */
    known = 0;
    /** Whether it is a map or the row of a matrix, whose numbered values do not move up. */
    keyed = false;
    change: Change | undefined;
    value: { readonly before: unknown; after: unknown } | undefined;
    kind: "text" | "other" | undefined;
    /** Its array or object in the earlier version, if it had one. */
    readonly origin: Place | undefined;

    /** @param index is given for an element of the earlier version */
    constructor(
        public parent: Place | undefined,
        readonly index?: number,
    ) {
        this.origin = parent;
    }

    get exists(): boolean {
        return this.parent?.exists ?? false;
    }

    at(key: string): Place {
        if (!isIndex(key) || key.length > MAX_INDEX_DIGITS) {
            return getOrAdd(this.fields, key, () => new Place(this));
        }
        this.fill(Number(key) + 1);
        return this.elements[Number(key)]!;
    }

    fill(length: number): void {
        while (this.elements.length < length) {
            this.elements.push(new Place(this, this.known++));
        }
    }

    /** Returns what differs here, which is at most one thing. */
    differences(): Difference[] {
        const { parent, origin, kind, value, exists } = this;
        const change = this.change!;
        if (parent !== origin && (exists || origin?.exists)) {
            const before = origin && this.#valueIn("before");
            const after = exists ? this.#valueIn("after") : undefined;
            return [{ kind: origin && exists ? "move" : "element", change, before, after }];
        }
        if (!exists || kind) {
            return exists && kind ? [{ kind, change }] : [];
        }
        const indexes = this.elements.flatMap(({ origin: list, index }) => (list === this ? (index ?? []) : []));
        if (indexes.some((index, i) => index < indexes[i - 1]!)) {
            return [{ kind: "order", change }];
        }
        const isEqual =
            !value ||
            same(value.before, value.after) ||
            (isEmpty(value.before) && isEmpty(value.after)) ||
            (typeof value.before !== typeof value.after && isSameNumber(value.before, value.after));
        // The difference of a new element has its title.
        return isEqual || (parent!.change && !parent!.origin && titleOf(parent!.#valueIn("after")) === value.after)
            ? []
            : [{ kind: "value", change, ...value }];
    }

    /* Returns its value in one of the versions, with the values of its fields. */
    #valueIn(version: "before" | "after"): unknown {
        return this.value
            ? this.value[version]
            : Object.fromEntries([...this.fields].map(([key, { value }]) => [key, value?.[version]]));
    }
}

class Root extends Place {
    override get exists(): boolean {
        return true;
    }
}

function identifierOf(value: unknown, { identifiers }: StoredChange): unknown {
    return isObject(value)
        ? (Object.values(value).find((each) => each !== undefined && each === identifiers?.at(-1)) ??
              memberOf(value, "id"))
        : undefined;
}

export class Differences {
    readonly #root = new Root(undefined);
    readonly #touched = new Set<Place>();
    /* The removed elements by part and identifier. A move, an undo or a restore brings one back. */
    readonly #removed = new Map<string, Place[]>();

    /** Adds the next edit. */
    add({ changes }: StoredEdit): void {
        const isRepeated = repeatedIn(changes);
        for (const stored of changes) {
            const change = { ...stored, stored };
            const { part, path, kind, position, before, after } = change;
            const isComment = bodyOf(after ?? before) !== undefined || isResolution(after ?? before);
            if (
                !part ||
                kind === "schema" ||
                kind === "interval" ||
                isComment ||
                (change.listsContent && !isText(change)) ||
                (isObject(after) && isRepeated(change))
            ) {
                continue;
            }
            const keys = [`/${part}`, ...path];
            const key = keys.pop()!;
            const parent = keys.reduce<Place>((place, each) => place.at(each), this.#root);
            if (isText(change)) {
                this.#touch(parent.at(key), change).kind = "text";
            } else if (kind === "other") {
                // With a path, it is an edit of a removed node.
                this.#touch(parent.at(key), change).kind ??= path.length === 0 ? "other" : undefined;
            } else if (position !== undefined) {
                // The cells of removed rows and columns are changes of their own.
                for (const line of key === "rows"
                    ? [parent]
                    : parent.elements.filter(({ elements }) => elements.length > position)) {
                    line.fill(position);
                    line.elements.splice(
                        position,
                        Number(before ?? 0),
                        ...Array.from({ length: Number(after ?? 0) }, () => new Place(line)),
                    );
                }
            } else if (isElement(change) && !parent.keyed && key.length <= MAX_INDEX_DIGITS) {
                this.#splice(parent, change, before, after);
            } else {
                parent.keyed ||= isIndex(key);
                this.#set(parent.at(key), change, before, after);
            }
        }
    }

    /** Returns the differences in the order of their paths, and those of texts last. */
    list(): Difference[] {
        const all = [...this.#touched].flatMap((place) => place.differences());
        // A restore brings back a row of a matrix as a new one with the same values.
        const keyOf = (change: Change, ...values: unknown[]) => JSON.stringify([change.part, change.path, values]);
        const opposites = new Set(
            all.flatMap(({ kind, change, before, after }) => (kind === "value" ? keyOf(change, after, before) : [])),
        );
        const { compare } = new Intl.Collator("en", { numeric: true });
        const rankOf = ({ kind, change }: Difference) => [Number(kind === "text"), change.part, change.path].join();
        return all
            .filter(
                ({ kind, change, before, after }) =>
                    kind !== "value" || !isIndex(change.path.at(-1)) || !opposites.has(keyOf(change, before, after)),
            )
            .sort((one, other) => compare(rankOf(one), rankOf(other)));
    }

    #touch(place: Place, change: Change): Place {
        this.#touched.add(place);
        return Object.assign(place, { change });
    }

    #set(place: Place, change: Change, before: unknown, after: unknown): void {
        const below = (key: string | number) => ({ ...change, path: [...change.path, String(key)] });
        const both = (test: (value: unknown) => boolean) =>
            [before, after].some(test) && [before, after].every((each) => test(each) || isEmpty(each));
        if (both(Array.isArray)) {
            [before || []].flat().forEach((value) => this.#splice(place, below(0), value, undefined));
            [after || []].flat().forEach((value, i) => this.#splice(place, below(i), undefined, value));
        } else if (both(isObject)) {
            for (const key of Object.keys({ ...(before as object), ...(after as object) })) {
                this.#set(place.at(key), below(key), memberOf(before, key), memberOf(after, key));
            }
        } else {
            this.#touch(place, change).value = { before: place.value ? place.value.before : before, after };
        }
    }

    /* Inserts or removes an element. */
    #splice(list: Place, change: Change, before: unknown, after: unknown): void {
        const { part, path } = change;
        const index = Number(path.at(-1));
        const id = identifierOf(after ?? before, change);
        const [all, key] =
            id === undefined
                ? [list.removed, JSON.stringify(after ?? before)]
                : [this.#removed, JSON.stringify([part, id])];
        const removed = getOrAdd(all, key, () => []);
        list.fill(after === undefined ? index + 1 : index);
        const element =
            after === undefined ? list.elements.splice(index, 1)[0]! : (removed.shift() ?? new Place(undefined));
        if (after === undefined) {
            removed.push(element);
        } else {
            list.elements.splice(index, 0, element);
        }
        element.parent = after === undefined ? undefined : list;
        this.#touch(list, { ...change, path: path.slice(0, -1) });
        this.#set(this.#touch(element, change), change, before, after);
    }
}
