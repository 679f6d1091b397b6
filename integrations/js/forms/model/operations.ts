// Compares the places of edits with the fields of forms. It uses neither the page nor the document.

import type { EditPlace, UnsentEdit } from "../../thalweg.js";

/** The stored keys that lead to a value, with the indexes of rows as numbers. */
export type Path = readonly (string | number)[];

/** A value that is replaced with all that it contains, or a list that gains, loses or moves elements. */
export interface Write {
    readonly path: Path;
    readonly isList: boolean;
    readonly place: EditPlace;
}

/** Returns what the places of an edit write. */
export const writesOf = (places: readonly EditPlace[]): Write[] =>
    places.map((place) => {
        const isList = typeof place.path.at(-1) === "number";
        return { path: isList ? place.path.slice(0, -1) : place.path, isList, place };
    });

/** @param inAnyRow whether indexes need not be the same */
export const startsWith = (path: Path, start: Path, inAnyRow: boolean): boolean =>
    start.every((key, i) => key === path[i] || (inAnyRow && typeof key === "number" && typeof path[i] === "number"));

/** Whether a write changes the value at a path. */
export const touches = (write: Write, path: Path, inAnyRow = false): boolean =>
    startsWith(path, write.path, inAnyRow) && (!write.isList || write.path.length === path.length);

/** Whether an edit is one of a data structure. That of a node which was never in a tree is unknown. */
export const isEditOf = ({ path }: UnsentEdit, structure: string): boolean =>
    structure === "" || path.endsWith(`/${structure}`);

/** Returns what a value has below some keys. */
export const valueAt = (value: unknown, keys: Path): unknown =>
    keys.reduce<unknown>((owner, key) => Object(owner)[key], value);

/** Returns a text with the insertions and removals of some places. */
export const withPlaces = (text: string, places: readonly EditPlace[]): string =>
    places.reduce(
        (before, { path: [from], value = "", end = from }) =>
            before.slice(0, from as number) + String(value) + before.slice(end as number),
        text,
    );
