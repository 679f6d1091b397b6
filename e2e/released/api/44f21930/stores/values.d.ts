import type { NodeFromSchema, SharedTree, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
import { type Store, type Unsubscribe } from "./store.js";
interface Emits {
    on(event: never, listener: () => void): Unsubscribe;
}
/** A tree node, a data structure, a typed view, a document, a local-first text, or another object of Thalweg with events. */
export type ValueSource = TreeNode | Emits | {
    readonly structure: Emits;
} | {
    collaborative(): Emits;
};
/** Calls a listener after each event of a source. For a node, the event is `nodeEvent`. */
export declare function watch(source: ValueSource, listener: () => void, nodeEvent?: string): Unsubscribe;
/** Returns the store of the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export declare function valueStore<T>(array: TreeNode & readonly T[]): Store<readonly T[]>;
/**
 * Returns the store of what a function reads from a source.
 *
 * @param select must not edit. Return what is shown: a node or data structure in the result is compared by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export declare function valueStore<S extends ValueSource, T>(source: S, select: (source: S) => T, equal?: (one: T, other: T) => boolean): Store<T>;
export type Select = (source: ValueSource) => unknown;
export type Equal = (one: unknown, other: unknown) => boolean;
/** Both forms of {@link valueStore}, for functions that have the same two. */
export declare function selectionStore(source: ValueSource, select: Select | undefined, equal: Equal | undefined): Store<unknown>;
/**
 * Returns the store of the root of a tree. A document with an older schema is shown as it is, and upgraded with the first
 * edit. Reading throws if the stored schema allows more than the view. The value is undefined for a tree that is not
 * initialized, unless the configuration has an `initial` value.
 */
export declare function treeStore<S>(tree: SharedTree, configuration: TreeViewConfiguration<S>): Store<NodeFromSchema<S>>;
export {};
