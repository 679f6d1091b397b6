// Finds what two versions of a text have in common: first lines, then words, then characters. Replacing only the rest
// leaves what others type meanwhile where they have typed it.

import { longestAscending } from "./ascending.js";

/** Some adjacent units. */
interface Token {
    readonly key: string;
    readonly from: number;
    readonly to: number;
}

type Visit = (before: readonly Token[], after: readonly Token[]) => void;

/* In scripts without spaces, each character counts as a word. */
const LETTER = /^(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}])[\p{L}\p{N}\p{M}]$/u;

/* Each level reads its tokens again, and a text can be made to need one for each of its lines. */
const MAX_LEVELS = 16;

const endsLine = (key: string) => key.endsWith("\n");
const endsWord = (key: string, next: string) => !LETTER.test(key) || !LETTER.test(next);
const endsUnit = () => true;

/** Divides the units of some adjacent tokens anew. */
function divide(
    keys: readonly string[],
    range: readonly Omit<Token, "key">[],
    ends: (key: string, next: string) => boolean,
): Token[] {
    const tokens: Token[] = [];
    const end = range.at(-1)?.to ?? 0;
    for (let from = range[0]?.from ?? 0, to = from + 1; to <= end; to++) {
        if (to === end || ends(keys[to - 1]!, keys[to]!)) {
            // The separator tells a key of several letters from a word.
            tokens.push({ key: keys.slice(from, to).join("\0"), from, to });
            from = to;
        }
    }
    return tokens;
}

/** Returns the longest ascending sequence of pairs of indexes whose key occurs once in each version. */
function anchors(before: readonly Token[], after: readonly Token[]): (readonly [number, number])[] {
    const [old, next] = [before, after].map((tokens) => {
        const indexes = new Map<string, number>();
        tokens.forEach(({ key }, i) => indexes.set(key, indexes.has(key) ? -1 : i));
        return indexes;
    });
    const pairs = Array.from(old!, ([key, i]) => [i, next!.get(key) ?? -1] as const);
    return longestAscending(
        pairs.filter(([i, j]) => i >= 0 && j >= 0),
        ([, j]) => j,
    );
}

/**
 * Returns for each unit of a new version the index of the same one in the old version, or -1. The indexes ascend.
 *
 * A unit is a character, or any other key for something that is not text. A key that ends with a line feed ends a line.
 */
export const commonUnits = (before: readonly string[], after: readonly string[]): Int32Array =>
    commonWords(before, after, endsWord);

/** Like {@link commonUnits}. Each unit is a word, unless a function tells where words end. */
export function commonWords(
    before: readonly string[],
    after: readonly string[],
    isWordEnd: typeof endsWord = endsUnit,
): Int32Array {
    const origins = new Int32Array(after.length).fill(-1);
    const keep = (old: Token, { from, to }: Token) => {
        for (let j = from; j < to; j++) {
            origins[j] = old.from + j - from;
        }
    };
    /* Keeps equal tokens at both ends, and visits those between them. */
    const trim = (old: readonly Token[], next: readonly Token[], rest?: Visit) => {
        let start = 0;
        let i = old.length;
        let j = next.length;
        for (; start < i && start < j && old[start]!.key === next[start]!.key; start++) {
            keep(old[start]!, next[start]!);
        }
        while (start < i && start < j && old[i - 1]!.key === next[j - 1]!.key) {
            keep(old[--i]!, next[--j]!);
        }
        if (start < i && start < j) {
            rest?.(old.slice(start, i), next.slice(start, j));
        }
    };
    /* Patience diff: tokens that occur once divide the problem. */
    const align =
        (rest: Visit, level = 0): Visit =>
        (allOld, allNext) =>
            trim(allOld, allNext, (old, next) => {
                const pairs = level < MAX_LEVELS ? anchors(old, next) : [];
                let i = 0;
                let j = 0;
                for (const [iEnd, jEnd] of pairs) {
                    align(rest, level + 1)(old.slice(i, iEnd), next.slice(j, jEnd));
                    keep(old[iEnd]!, next[jEnd]!);
                    i = iEnd + 1;
                    j = jEnd + 1;
                }
                (pairs.length > 0 ? align(rest, level + 1) : rest)(old.slice(i), next.slice(j));
            });
    const by =
        (ends: typeof endsWord, visit: Visit): Visit =>
        (old, next) =>
            visit(divide(before, old, ends), divide(after, next, ends));
    const oneByOne =
        (visit: Visit): Visit =>
        (old, next) =>
            old.slice(0, next.length).forEach((line, i) => visit([line], [next[i]!]));

    const characters = by(endsUnit, (old, next) => trim(old, next, by(endsLine, oneByOne(by(endsUnit, trim)))));
    const words = by(isWordEnd, align(characters));
    const lines = align((old, next) => (old.length === next.length ? oneByOne(words) : words)(old, next));
    if (before.length > 0 && after.length > 0) {
        lines(
            divide(before, [{ from: 0, to: before.length }], endsLine),
            divide(after, [{ from: 0, to: after.length }], endsLine),
        );
    }
    return origins;
}
