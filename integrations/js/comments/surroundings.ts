// Recognizes the place of a thread by the characters around its words. Only checksums of these are stored, because they may be
// deleted from the text later.

import type { Characters, TextRange } from "./characters.js";
import type { Quotation, Surroundings } from "./store.js";

const CONTEXT = 32;
/** Fewer equal characters next to equal words can be chance. */
export const MIN_AGREEMENT = 5;

/** The characters around some words. */
export interface Context {
    readonly before: string;
    readonly after: string;
}

const isLowSurrogate = (unit: string | undefined) => unit !== undefined && (unit.charCodeAt(0) & 0xfc00) === 0xdc00;

/** Returns a range without the halves of surrogate pairs at its ends, which cannot be stored. */
export function wholeCharacters(characters: Characters, from: number, to: number): string {
    const text = characters.slice(from, to + 1);
    const length = to - Math.max(0, from);
    return text.slice(isLowSurrogate(text[0]) ? 1 : 0, isLowSurrogate(text[length]) ? length - 1 : length);
}

/** Returns the characters around some words, within their blocks. */
export function contextOf(characters: Characters, { from, to }: TextRange): Context {
    const before = wholeCharacters(characters, from - CONTEXT, from);
    const after = wholeCharacters(characters, to, to + CONTEXT);
    return {
        before: before.slice(Math.max(0, before.lastIndexOf("\n"))),
        after: after.slice(0, after.indexOf("\n") + 1 || undefined),
    };
}

const around = (characters: Characters, { from, to }: TextRange, left: number, right: number): Context => ({
    before: characters.slice(from - left, from),
    after: characters.slice(to, to + right),
});

export const checksum = (side: string) =>
    side.split("").reduce((sum, unit) => (sum * 257 + unit.charCodeAt(0)) % 65_521, 0);
const checksums = ({ before, after }: Context): Surroundings => [
    before.length,
    checksum(before),
    after.length,
    checksum(after),
];

/** Returns whether a context tells its place from all others, whatever words these have. That of a whole cell does not. */
function identifies(characters: Characters, { before, after }: Context): boolean {
    return [before, after].some(
        (side) => side.replaceAll("\n", "").length >= MIN_AGREEMENT && characters.findOnce(side) !== undefined,
    );
}

/** Returns what a new thread stores. The blocks next to its words count only if their own block does not identify them. */
export function surroundingsAt(characters: Characters, words: TextRange): Surroundings | undefined {
    const context = [contextOf(characters, words), around(characters, words, CONTEXT, CONTEXT)].find((each) =>
        identifies(characters, each),
    );
    return context && checksums(context);
}

/** Returns what a thread has stored, also in the form of earlier releases. */
export function surroundingsOf({ around: stored, before, after = "" }: Quotation): Surroundings | undefined {
    const isValid =
        Array.isArray(stored) &&
        stored.length === 4 &&
        stored.every((each) => Number.isInteger(each) && each >= 0 && each <= 0xffff);
    return isValid ? stored : before === undefined ? undefined : checksums({ before, after });
}

/** Compares the characters around a range with stored ones. `certain` means that these cannot belong to another place. */
export function compare(
    characters: Characters,
    range: TextRange,
    stored: Surroundings | undefined,
): { sides: number; certain: boolean } {
    if (!stored) {
        return { sides: 0, certain: false };
    }
    const context = around(characters, range, stored[0], stored[2]);
    const found = checksums(context);
    const sides = [0, 2].filter((i) => found[i] === stored[i] && found[i + 1] === stored[i + 1]).length;
    return { sides, certain: sides === 2 && identifies(characters, context) };
}

/** The characters around a range, for comparisons with those of many threads. It is valid until the text changes. */
export class Neighbours {
    readonly context: Context;
    #identifies: boolean | undefined;
    /* The checksums of each side by their length. */
    readonly #before: number[] = [];
    readonly #after: number[] = [];

    constructor(
        readonly characters: Characters,
        readonly range: TextRange,
    ) {
        this.context = contextOf(characters, range);
    }

    /** Returns whether they are equal to a context, which no other place has. */
    identify({ before, after }: Context): boolean {
        const { context } = this;
        return (
            context.before === before &&
            context.after === after &&
            (this.#identifies ??= identifies(this.characters, context))
        );
    }

    /** Returns whether they have the checksums that a thread has stored. */
    match(stored: Surroundings | undefined): boolean {
        const {
            characters,
            range: { from, to },
        } = this;
        return (
            stored !== undefined &&
            (this.#before[stored[0]] ??= checksum(characters.slice(from - stored[0], from))) === stored[1] &&
            (this.#after[stored[2]] ??= checksum(characters.slice(to, to + stored[2]))) === stored[3]
        );
    }
}

/** Returns what a comment has stored if the text still has it. Otherwise it may have been erased, and must not be stored again. */
export function remainingSurroundings(characters: Characters, quotation: Quotation): Surroundings | undefined {
    const stored = surroundingsOf(quotation);
    return stored &&
        characters.occurrences(quotation.quote).some((range) => compare(characters, range, stored).sides === 2)
        ? stored
        : undefined;
}
