import { useMemo, useSyncExternalStore } from "react";
import { keepingEqual, same, type Store } from "../stores/store.js";
import { selectionStore, treeStore, type Equal, type Select, type ValueSource } from "../stores/values.js";
import type { SharedTree, NodeFromSchema, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";

export function useStore<T>({ subscribe, get }: Store<T>): T {
    return useSyncExternalStore(subscribe, get, get);
}

/** The last result of a store that each render makes anew. React asks for it several times, and needs the same object. */
class Selection {
    readonly #keep = keepingEqual<unknown>();
    readonly #events: Store<unknown>;
    #last: { readonly store: Store<unknown>; readonly value: unknown } | undefined;

    constructor(events: Store<unknown>) {
        this.#events = events;
    }

    readonly subscribe = (render: () => void): (() => void) => {
        // Changes between rendering and now were missed. React reads again after it has subscribed.
        this.#last = undefined;
        return this.#events.subscribe(() => {
            this.#last = undefined;
            render();
        });
    };

    get(store: Store<unknown>, equal: Equal): unknown {
        if (this.#last?.store !== store) {
            this.#last = { store, value: this.#keep(store.get(), equal) };
        }
        return this.#last.value;
    }
}

/** Returns the elements of an array node. The component renders when they are inserted, removed or moved, not when edited. */
export function useValue<T>(array: TreeNode & readonly T[]): readonly T[];
/**
 * Returns what a function reads from a source, and renders the component again only if that changes.
 *
 * @param source a tree node, data structure, typed view or text, or a document or its `audience`
 * @param select must not edit. Return what is shown: a node or data structure in the result is compared by identity, so
 *     its edits do not render the component
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export function useValue<S extends ValueSource, T>(
    source: S,
    select: (source: S) => T,
    equal?: (one: T, other: T) => boolean,
): T;
export function useValue(source: ValueSource, select?: Select, equal: Equal = same): unknown {
    // The selection compares the results of all renders, so a single store need not.
    const store = selectionStore(source, select, Object.is);
    const selection = useMemo(() => new Selection(store), [source, !select]);
    return useStore({ subscribe: selection.subscribe, get: () => selection.get(store, equal) });
}

/**
 * Returns the root of a tree, and renders the component again if the tree gets another one. A document with an older
 * schema is shown as it is, and upgraded with the first edit. Throws if the stored schema allows more than the view.
 *
 * @param configuration create it outside of components
 */
export function useTree<S>(tree: SharedTree, configuration: TreeViewConfiguration<S>): NodeFromSchema<S> {
    return useStore(useMemo(() => treeStore(tree, configuration), [tree, configuration]));
}
