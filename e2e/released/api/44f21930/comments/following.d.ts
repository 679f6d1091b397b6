import type { Characters, Replacement, TextRange } from "./characters.js";
import type { Quotation } from "./store.js";
/** The insertions of one change, in a text that has them. */
export declare class Insertions {
    #private;
    readonly characters: Characters;
    readonly all: readonly Replacement[];
    constructor(characters: Characters, replacements: readonly Replacement[]);
    /** Visits the occurrences of some words of which a part was inserted. */
    forEachOccurrence(words: string, visit: (range: TextRange, insertion: Replacement) => void): void;
    /** Returns whether some characters were inserted at a position. */
    has(characters: string, position: number): boolean;
}
/** The place of a thread in the text. */
export declare class Anchor {
    #private;
    readonly id: string;
    readonly quotation: Quotation;
    /** The range of the interval. If no character is left, it is empty, at the place of the words. */
    from: number;
    to: number;
    /** Whether the words were gone at the last check. */
    gone: boolean;
    constructor(id: string, quotation: Quotation);
    /** Whether it waits for deleted words. */
    get hasLosses(): boolean;
    /** Returns where the words of an interval are, or undefined if they are gone. */
    words(characters: Characters, interval?: TextRange): TextRange | undefined;
    /** Takes the range that another client has chosen. */
    adopt({ from, to }: TextRange): void;
    /** Looks for words that were deleted before this client saw them, and returns whether it has moved to them. */
    search(characters: Characters): boolean;
    /**
     * Follows a change that `characters` does not have yet.
     *
     * @returns `slid` if an end was deleted, and `moved` if the interval may not get the same range by itself
     */
    follow(characters: Characters, replacements: readonly Replacement[]): "slid" | "moved" | undefined;
    /** Ends a change: moves to deleted words that it has inserted again, and returns whether there were any. */
    recover(insertions: Insertions): boolean;
}
