import type { Edit } from "../thalweg-local.js";
/** The positions of a text from `from` to before `to`. */
export interface TextRange {
    readonly from: number;
    readonly to: number;
}
/** A range of the previous text, with what has replaced it and where that begins in the new text. */
export interface Replacement extends TextRange {
    readonly inserted: string;
    readonly at: number;
}
/** Returns the replacements of some edits in ascending order. No two are adjacent. The start of a block becomes a line feed, unless it is a picture. */
export declare function replacementsOf(edits: readonly Edit[]): Replacement[];
export declare class Characters {
    #private;
    length: number;
    constructor(contents: readonly Edit[]);
    /** Returns the characters of a range, as far as the text has them. */
    slice(from: number, to: number): string;
    apply(replacements: readonly Replacement[]): void;
    /** Returns a range without the ends of blocks at both of its ends. */
    trim({ from, to }: TextRange): TextRange;
    /** Returns all ranges that have some characters. */
    occurrences(characters: string): TextRange[];
    /** Returns the position of some characters if they occur exactly once. */
    findOnce(characters: string): number | undefined;
}
