// Finds the users whose changes a restore takes back.

import type { Author, StoredChange, StoredEdit } from "../../thalweg.js";
import { isIndex } from "./changes.js";

const haveSameStart = (one: readonly string[], other: readonly string[]) =>
    one.every((each, i) => i >= other.length || each === other[i]);

/* Indexes change with each insertion, so only identifiers tell rows apart. */
function placeOf({ part, path, identifiers = [] }: StoredChange): string {
    return JSON.stringify([[part, ...path.filter((key) => !isIndex(key))], identifiers]);
}

/** Returns the authors of those edits that have changed a place which a restore changes, or something in or around it. */
export function overwrittenBy(restore: readonly StoredChange[], edits: readonly StoredEdit[]): Author[] {
    const placesOf = (changes: readonly StoredChange[]) =>
        [...new Set(changes.filter(({ kind }) => kind !== "interval" && kind !== "schema").map(placeOf))].map(
            (place) => JSON.parse(place) as string[][],
        );
    const restored = placesOf(restore);
    return [...new Map(edits.map(({ user }) => [user.id, user])).values()].filter(({ id }) =>
        placesOf(edits.flatMap(({ user, changes }) => (user.id === id ? changes : []))).some((edited) =>
            restored.some((place) => place.every((keys, i) => haveSameStart(keys, edited[i]!))),
        ),
    );
}
