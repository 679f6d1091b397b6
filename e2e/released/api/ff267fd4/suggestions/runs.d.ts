import type { TextRange } from "../comments/characters.js";
import { type Span } from "../internal/blocks.js";
import type { CollaborativeText } from "../thalweg-local.js";
import { type Mark } from "./tags.js";
/** A suggestion at one moment. It is the same object until the suggestion changes. */
export interface Suggestion {
    readonly id: string;
    readonly author: {
        readonly id: string;
        readonly name: string;
    };
    /** When it was begun, in milliseconds since 1970, by the clock of the author. */
    readonly time: number;
    /** The plain text that it adds, with a line feed for the end of each block. */
    readonly inserted: string;
    /** The same for what it removes. */
    readonly deleted: string;
    /** The stored attributes that it changes, such as `bold`, `$block` for the type of a block, or `$in` for its list or table. */
    readonly formatted: readonly string[];
}
/** Characters with the same attributes, among them those of a suggestion. */
export interface Run {
    from: number;
    to: number;
    /** Undefined for a range that has changed, and has not been read since. */
    readonly span: Span | undefined;
    /** The pending ones. */
    readonly marks: readonly Mark[];
    /** Those of the marks, by id. */
    readonly entries: readonly Entry[];
}
interface Entry {
    readonly id: string;
    readonly runs: Set<Run>;
    snapshot?: Suggestion;
    /** Its place in the last list, if that has it. */
    index: number;
}
export declare class Runs {
    #private;
    readonly text: CollaborativeText;
    constructor(text: CollaborativeText);
    /** Adds a listener that is called during each edit that may change a suggestion. */
    listen(listener: () => void): () => void;
    /** Returns the runs that overlap a range. */
    within(from: number, to: number): Run[];
    range(id: string): TextRange | undefined;
    authorOf(id: string): string | undefined;
    list(): readonly Suggestion[];
}
/** The runs of each `Suggestions`, for the highlights. They are not API. */
export declare const runsOf: WeakMap<object, Runs>;
export {};
