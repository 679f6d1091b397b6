// Finds the places that encoded operations write. It uses neither the page nor the document.

import { sameJson } from "../../internal/json.js";
import type { UnsentEdit } from "../../thalweg.js";

/* Fluid's encoding of a tree's changes, as far as it is read here. */
interface NodeChange {
    readonly fieldChanges?: readonly FieldChange[];
}

interface FieldChange {
    readonly fieldKey: string;
    readonly fieldKind: string;
    readonly change: unknown;
}

interface Mark {
    readonly count: number;
    readonly effect?: object;
    readonly cellId?: unknown;
    readonly changes?: NodeChange;
}

interface Operation {
    readonly changeset?: readonly { readonly data?: { readonly changes: readonly FieldChange[] } }[];
    /** Those of maps and directories. */
    readonly key?: string;
    readonly path?: string;
}

/** The stored keys that lead to a value, with the indexes of rows as numbers. */
export type Path = readonly (string | number)[];

/** A value that is replaced with all that it contains, or a list that gains, loses or moves elements. */
export interface Write {
    readonly path: Path;
    readonly isList: boolean;
}

function writesIn({ fieldChanges = [] }: NodeChange, parent: Path): Write[] {
    return fieldChanges.flatMap(({ fieldKey, fieldKind, change }) => {
        // The elements of an array are in the field without a name.
        const below = (index: number, inner: NodeChange = {}) => writesIn(inner, [...parent, fieldKey === "" ? index : fieldKey]);
        if (fieldKind === "Sequence") {
            let next = 0;
            return (change as Mark[]).flatMap(({ count, effect, cellId, changes }) => {
                const index = next;
                next += cellId === undefined ? count : 0;
                return [...effect ? [{ path: parent, isList: true }] : [], ...below(index, changes)];
            });
        }
        if (Array.isArray(change)) {
            return (change as [number, NodeChange][]).flatMap(([index, inner]) => below(index, inner));
        }
        const { r: replacement, c: children = [] } = change as { r?: unknown; c?: [unknown, NodeChange][] };
        return [...replacement ? [{ path: [...parent, fieldKey], isList: false }] : [],
            ...children.flatMap(([, inner]) => below(0, inner))];
    });
}

/** Returns what an operation of a tree, a map or a directory writes. The indexes are those of the moment at which it was made. */
export function writesOf(operation: unknown): Write[] {
    const { changeset = [], key, path = "" } = (operation ?? {}) as Operation;
    if (key !== undefined) {
        return [{ path: [...path.split("/").filter(Boolean), key], isList: false }];
    }
    // Each path begins with the field that has the root.
    return changeset.flatMap(({ data }) => writesIn({ fieldChanges: data?.changes ?? [] }, []))
        .map((write) => ({ ...write, path: write.path.slice(1) }));
}

/** @param inAnyRow whether indexes need not be the same */
export const startsWith = (path: Path, start: Path, inAnyRow: boolean): boolean =>
    start.every((key, i) => key === path[i] || inAnyRow && typeof key === "number" && typeof path[i] === "number");

/** Whether a write changes the value at a path. */
export const touches = (write: Write, path: Path, inAnyRow = false): boolean =>
    startsWith(path, write.path, inAnyRow) && (!write.isList || write.path.length === path.length);

/** Whether an edit is one of a data structure. That of a node which was never in a tree is unknown. */
export const isEditOf = ({ path }: UnsentEdit, structure: string): boolean => structure === "" || path.endsWith(`/${structure}`);

/** Whether an encoded operation has a value or a member name anywhere in it. */
export function mentions(json: unknown, value: unknown): boolean {
    return sameJson(json, value) || typeof json === "object" && json !== null
        && Object.entries(json).some(([name, member]) => name === value || mentions(member, value));
}

/** Whether an operation may store a value. It does not have an empty one, nor the whole of a list. */
export const mayStore = (operation: unknown, value: unknown): boolean =>
    value === undefined || typeof value === "object" || mentions(operation, value);
