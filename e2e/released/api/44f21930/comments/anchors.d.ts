import type { SharedString } from "../thalweg-string.js";
import type { Characters, TextRange } from "./characters.js";
import { Anchor } from "./following.js";
import { type Quotation, type Store } from "./store.js";
/** What comments need of a service document. */
export interface CommentedContainer {
    readonly initialObjects: object;
    readonly disposed: boolean;
    readonly user?: {
        readonly [name: string]: unknown;
    };
    canEdit(part: string): boolean;
    edit(edits: () => void): void;
    onReadOnlyChanged(listener: () => void): () => void;
    on(event: "connected" | "saved" | "closed", listener: () => void): () => void;
}
export declare class Anchors {
    #private;
    readonly container: CommentedContainer;
    readonly part: string;
    readonly store: Store;
    readonly text: SharedString;
    /** Counts the changes of the threads, of their order, and of whether their words exist. */
    version: number;
    readonly url: string;
    constructor(container: CommentedContainer, part: string, store: Store, text: SharedString);
    get writable(): boolean;
    get characters(): Characters;
    /** Returns the anchor of a thread of this text. */
    get(id: string): Anchor | undefined;
    all(): readonly Anchor[];
    /** Adds a listener, which is called in a microtask with the threads that have changed or whose anchors have jumped. */
    listen(listener: (threadIds: ReadonlySet<string>) => void): () => void;
    /** Stores the anchor of a new thread. */
    add(id: string, quotation: Quotation, range: TextRange): void;
    remove(id: string): void;
    /** Gives a thread a range that is not stored as an interval, unless it would lose its words. Returns whether the range has words. */
    place(id: string, range: TextRange): boolean;
}
