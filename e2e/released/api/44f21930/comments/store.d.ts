import type { JsonValue, SharedMap } from "../thalweg.js";
/** The length and the checksum of the characters before some words, and of those after them. */
export type Surroundings = readonly [number, number, number, number];
/** What a thread was written about. Each of its comments has a copy, so that none depends on another. */
export interface Quotation {
    /** The URL of the handle of the string. A handle would give commenters the right to edit it. */
    readonly text: string;
    readonly quote: string;
    /** It is stored only if it identifies the place of the words. */
    readonly around?: Surroundings;
    /** What earlier releases store instead: the characters themselves. */
    readonly before?: string;
    readonly after?: string;
}
export interface StoredComment extends Quotation {
    readonly author: string;
    readonly name: string;
    readonly body: string;
    readonly created: number;
    readonly edited?: number;
    readonly order: number;
    /** Not checked yet. */
    readonly mentions?: JsonValue;
    /** What the suggestion was that the comment has started a thread on. Not checked yet. */
    readonly suggestion?: JsonValue;
    /** Not checked yet. */
    readonly proposal?: {
        readonly from?: JsonValue;
        readonly to?: JsonValue;
        readonly group?: JsonValue;
    } | null;
}
export interface StoredResolution {
    readonly author: string;
    readonly name: string;
    readonly time: number;
}
export interface StoredThread {
    /** With their ids, in order. There is at least one. */
    readonly comments: readonly (readonly [id: string, comment: StoredComment])[];
    readonly resolved: StoredResolution | undefined;
}
/** Returns the first comment of a thread, whose quotation counts. */
export declare const firstOf: (thread: StoredThread) => StoredComment;
/** The beginning of the member `text` of a comment on a target. The store treats all of these as one text. */
export declare const TARGETS = "/_target/";
export declare const compareIds: (one: string, other: string) => number;
export declare class Store {
    #private;
    readonly map: SharedMap;
    constructor(map: SharedMap);
    /** Returns a thread of a text. It is the same object until the thread changes. */
    thread(text: string, id: string): StoredThread | undefined;
    threadIds(text: string): Iterable<string>;
    /** Sets the listener for the threads of a text. */
    listen(text: string, listener: (threadId: string) => void): void;
}
