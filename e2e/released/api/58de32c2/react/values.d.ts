import type { SharedTree, NodeFromSchema, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
type Unsubscribe = () => void;
interface Emits {
    on(event: never, listener: () => void): Unsubscribe;
}
/** A tree node, a data structure, a typed view, a document, a local-first text, or another object of Thalweg with events. */
export type ValueSource = TreeNode | Emits | {
    readonly structure: Emits;
} | {
    collaborative(): Emits;
};
/** Combines subscriptions. */
export declare function all(...subscriptions: (Unsubscribe | undefined)[]): Unsubscribe;
/** Calls a listener after each event of a source. For a node, the event is `nodeEvent`. */
export declare function watch(source: ValueSource, listener: () => void, nodeEvent?: string): Unsubscribe;
/** The last result of a function that reads mutable objects. It stays the same object while its contents do. */
export declare class Observed<T> {
    #private;
    constructor(watch: (changed: () => void) => Unsubscribe);
    readonly subscribe: (render: () => void) => Unsubscribe;
    get(read: () => T, equal: (one: T, other: T) => boolean): T;
}
export declare function useObserved<T>(observed: Observed<T>, read: () => T, equal?: (one: T, other: T) => boolean): T;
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
export {};
