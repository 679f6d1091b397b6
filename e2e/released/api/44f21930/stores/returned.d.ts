import type { TreeNode } from "../thalweg-tree.js";
import type { Container, ContainerSchema, ReturnedWork } from "../thalweg.js";
import { type Store } from "./store.js";
/** What the edits of returned work have changed. */
export interface Affected {
    /** The keys of the initial objects that were edited, or that have the handle of an edited data structure. */
    readonly parts: readonly string[];
    /**
     * The nodes of `work.document` that were inserted or moved, whose fields or arrays were edited, or that have the handle of an
     * edited data structure. They belong to `tree.view()`. Moves and removals are found by their position, which concurrent
     * edits may have shifted.
     */
    readonly nodes: readonly TreeNode[];
    /** What the user has written: each passage of a text, and the strings and numbers in other values, without identifiers. */
    readonly words: readonly string[];
}
/** Returns the store of the returned work that is not dismissed, oldest first. See `Container.watchReturnedWork`. */
export declare function returnedWorkStore<S extends ContainerSchema>(container: Container<S>): Store<readonly ReturnedWork<S>[]>;
/** Returns the parts, nodes and words of returned work, or of the work that `onUnsentWork` receives. The result is cached. */
export declare function affectedBy<S extends ContainerSchema>(work: Pick<ReturnedWork<S>, "document" | "edits">): Affected;
