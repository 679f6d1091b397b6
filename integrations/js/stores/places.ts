// Reads what the places of edits say about a document.

import { classOf, isTreeNode } from "../internal/hooks.js";
import type { TreeNode } from "../thalweg-tree.js";
import type { EditPlace } from "../thalweg.js";

export const isNode = (value: unknown): value is TreeNode => isTreeNode(value);

/** Whether a place is a position in a text. */
export const isInText = ({ path, identifiers }: EditPlace): boolean =>
    !identifiers && path.length === 1 && typeof path[0] === "number";

/** Whether a place is an element of an array in a tree. */
export const isElement = ({ path, identifiers }: EditPlace): boolean =>
    identifiers !== undefined && typeof path.at(-1) === "number";

const isMap = (node: TreeNode) => classOf<{ kind: string }>(node).kind === "map";

/** Returns the root of a tree, and the values along the path of a place for as far as the tree has them. */
export function valuesAlong(root: unknown, { path, identifiers = [] }: EditPlace): unknown[] {
    const values = [root];
    for (const [depth, key] of path.entries()) {
        const parent = values[depth];
        const identifier = identifiers[depth];
        const has = (node: unknown) => isNode(node) && Object.values(node).includes(identifier);
        const child: unknown = !isNode(parent)
            ? undefined
            : isMap(parent)
              ? (parent as unknown as Map<unknown, unknown>).get(key)
              : Reflect.get(parent, key);
        const found: unknown = identifier && Array.isArray(parent) && !has(child) ? parent.find(has) : child;
        if (found === undefined) {
            break;
        }
        values.push(found);
    }
    return values;
}

/** Returns the last place for each field, key and cell, and all others. New content has the later edits inside it already. */
export function lastOf(places: readonly EditPlace[]): EditPlace[] {
    const last = new Map<unknown, EditPlace>();
    const written = new Set<string>();
    // After a change of rows or columns, the same indexes can mean another cell.
    let layout = 0;
    for (const place of places) {
        const { action, path, identifiers, inexact } = place;
        const isPosition = action !== "set" && typeof path.at(-1) === "number";
        layout += Number(isPosition && (!identifiers || inexact === true));
        if (!path.some((_, depth) => written.has(JSON.stringify(path.slice(0, depth))))) {
            last.set(isPosition ? place : JSON.stringify([layout, path, identifiers]), place);
        }
        if (identifiers && !inexact && (action === "insert" || action === "set")) {
            written.add(JSON.stringify(path));
        }
    }
    return [...last.values()];
}
