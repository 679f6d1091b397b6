// Finds the part of a document that a value belongs to.

import type { SharedTree } from "../thalweg-tree.js";
import { classOf, isTreeNode, placeOf, topOf } from "./hooks.js";

interface Structure {
    readonly id?: string;
    /** The map of a typed view. */
    readonly structure?: Structure;
}

const typeOf = (node: object) => classOf<{ identifier?: string }>(node).identifier;
const structureOf = (value: Structure) => value.structure ?? value;

/* Each view has its own objects for the nodes, so only their types can be compared. */
function hasRootLike(tree: SharedTree, node: object): boolean {
    const view = tree.view();
    return view.compatibility.canView && isTreeNode(view.root) && typeOf(view.root as object) === typeOf(topOf(node));
}

/**
 * Returns the name of the initial object that is a data structure, or that has a node. The id alone does not tell, because all parts
 * that were added to an existing document have the same.
 */
export function partOf(initialObjects: object, value: object): string | undefined {
    const parts = initialObjects as Record<string, Structure>;
    const isNode = isTreeNode(value);
    const id = isNode ? placeOf(value).tree : structureOf(value).id;
    const names = Object.keys(parts).filter(
        (name) => id !== undefined && structureOf(parts[name]!).id === id && "viewWith" in parts[name]! === isNode,
    );
    const isOwner = (name: string) =>
        isNode ? hasRootLike(parts[name] as SharedTree, value) : structureOf(parts[name]!) === structureOf(value);
    return names.length > 1 ? (names.find(isOwner) ?? names[0]) : names[0];
}
