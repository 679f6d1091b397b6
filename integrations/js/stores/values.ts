import { nodeEventsOf } from "../internal/hooks.js";
import type { NodeFromSchema, SharedTree, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
import { all, storeOf, type Store, type Unsubscribe } from "./store.js";

interface Emits {
    on(event: never, listener: () => void): Unsubscribe;
}

/** A tree node, a data structure, a typed view, a document, a local-first text, or another object of Thalweg with events. */
export type ValueSource = TreeNode | Emits | { readonly structure: Emits } | { collaborative(): Emits };

/** The members by which the kinds of sources are recognized. */
interface Members {
    on?(event: string, listener: () => void): Unsubscribe;
    onReadOnlyChanged?(listener: () => void): Unsubscribe;
    collaborative?(): Members;
    readonly structure?: Members;
}

/** Calls a listener after each event of a source. For a node, the event is `nodeEvent`. */
export function watch(source: ValueSource, listener: () => void, nodeEvent = "treeChanged"): Unsubscribe {
    const members = source as Members | undefined;
    // Nodes come first, because their fields can have any name.
    const onNode = nodeEventsOf(members);
    if (onNode) {
        return onNode(nodeEvent, listener);
    }
    const emitter = members?.on ? members : (members?.structure ?? members?.collaborative?.());
    if (!emitter?.on) {
        throw new TypeError(
            `the source must be a tree node or an object of Thalweg with events, was ${String(source)}`,
        );
    }
    return all(emitter.on("*", listener), emitter.onReadOnlyChanged?.(listener));
}

/** Returns the store of the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export function valueStore<T>(array: TreeNode & readonly T[]): Store<readonly T[]>;
/**
 * Returns the store of what a function reads from a source.
 *
 * @param select must not edit. Return what is shown: a node or data structure in the result is compared by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export function valueStore<S extends ValueSource, T>(
    source: S,
    select: (source: S) => T,
    equal?: (one: T, other: T) => boolean,
): Store<T>;
export function valueStore(source: ValueSource, select?: Select, equal?: Equal): Store<unknown> {
    return selectionStore(source, select, equal);
}

export type Select = (source: ValueSource) => unknown;
export type Equal = (one: unknown, other: unknown) => boolean;

/** Both forms of {@link valueStore}, for functions that have the same two. */
export function selectionStore(
    source: ValueSource,
    select: Select | undefined,
    equal: Equal | undefined,
): Store<unknown> {
    if (!select && !Array.isArray(source)) {
        throw new TypeError("useValue needs a function as its second argument, unless the first is an array node");
    }
    return storeOf(
        (changed) => watch(source, changed, select ? "treeChanged" : "nodeChanged"),
        () => (select ? select(source) : [...(source as unknown as unknown[])]),
        equal,
    );
}

/**
 * Returns the store of the root of a tree. A document with an older schema is shown as it is, and upgraded with the first
 * edit. Reading throws if the stored schema allows more than the view. The value is undefined for a tree that is not
 * initialized, unless the configuration has an `initial` value.
 */
export function treeStore<S>(tree: SharedTree, configuration: TreeViewConfiguration<S>): Store<NodeFromSchema<S>> {
    const view = tree.viewWith(configuration, { upgradeOnWrite: true });
    return storeOf(
        (changed) => view.on("rootChanged", changed),
        () => (view.compatibility.canInitialize ? (undefined as NodeFromSchema<S>) : view.root),
    );
}
