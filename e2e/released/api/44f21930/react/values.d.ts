import { type Store } from "../stores/store.js";
import { type ValueSource } from "../stores/values.js";
import type { SharedTree, NodeFromSchema, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
export declare function useStore<T>({ subscribe, get }: Store<T>): T;
/** Returns the elements of an array node. The component renders when they are inserted, removed or moved, not when edited. */
export declare function useValue<T>(array: TreeNode & readonly T[]): readonly T[];
/**
 * Returns what a function reads from a source, and renders the component again only if that changes.
 *
 * @param select must not edit. Return what is shown: a node or data structure in the result is compared by identity, so
 *     its edits do not render the component
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export declare function useValue<S extends ValueSource, T>(source: S, select: (source: S) => T, equal?: (one: T, other: T) => boolean): T;
/**
 * Returns the root of a tree, and renders the component again if the tree gets another one. A document with an older
 * schema is shown as it is, and upgraded with the first edit. Throws if the stored schema allows more than the view.
 *
 * @param configuration create it outside of components
 */
export declare function useTree<S>(tree: SharedTree, configuration: TreeViewConfiguration<S>): NodeFromSchema<S>;
