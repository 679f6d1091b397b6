// Finds the numbers that a decision on a suggestion gives. A card shows only the words of its suggestion. If other
// digits stand beside these, the decision joins them to a number that nobody has typed, and the card must say so.
//
// `joinedNumbers` builds the text around the suggestion as it would be after the decision, and notes which of its
// characters are the suggestion's own. The invariant is that each returned number is in that text, touches a change of
// the suggestion, and has a character that is not the suggestion's.
//
// The text is "Pay in 30 days". Bob suggests "90" for "30", and Ada suggests a "5" between his two digits:
//
//     suggestion  accepted  text after the decision  result
//     Bob's       Bob's     Pay in 90 days           []
//     Ada's       both      Pay in 950 days          ["950"]
//     Ada's       Ada's     Pay in 305 days          ["305"]
//     Ada's       none      Pay in 30 days           []

import type { Span } from "../internal/blocks.js";
import type { Runs } from "./runs.js";
import { marksOf } from "./tags.js";

/** How many characters beside a suggestion can belong to its numbers. */
export const NUMBER_REACH = 40;
export const DIGIT = /\p{Nd}/u;
/** Matches a number with the separators of its groups and decimals. */
export const NUMBER = /\p{Nd}+(?:[.,'’\u00a0\u202f]\p{Nd}+)*/gu;

/**
 * Returns the numbers in which a decision leaves or removes digits of a suggestion, and that have other digits, too.
 *
 * @param accepted the ids of the suggestions that the decision accepts. All others count as declined
 */
export function joinedNumbers(runs: Runs, id: string, accepted: readonly string[]): string[] {
    const range = runs.range(id);
    if (!range) {
        return [];
    }
    // Struck and suggested words between two digits can be long.
    const near = runs.within(range.from - NUMBER_REACH, range.to + NUMBER_REACH);
    const from = Math.max(0, near[0]!.from - NUMBER_REACH);
    const to = Math.min(runs.text.length, near.at(-1)!.to + NUMBER_REACH);
    // The ranges of the result that the suggestion has inserted or struck, and empty ones where it deletes digits.
    const changes: { readonly start: number; readonly end: number }[] = [];
    let result = "";
    for (const { insert, attributes } of runs.text.contents(from, to) as Span[]) {
        const marks = marksOf(attributes);
        const inserter = marks.find(({ kind }) => kind === "insertion")?.tag.id;
        const deleters = marks.filter(({ kind }) => kind === "deletion").map(({ tag }) => tag.id);
        const start = result.length;
        const stays =
            !deleters.some((each) => accepted.includes(each)) &&
            (inserter === undefined || accepted.includes(inserter));
        result += stays ? insert : "";
        if (
            stays
                ? inserter === id || deleters.includes(id)
                : accepted.includes(id) && deleters.includes(id) && DIGIT.test(insert)
        ) {
            changes.push({ start, end: result.length });
        }
    }
    const joined = [...result.matchAll(NUMBER)].filter(({ 0: number, index }) => {
        const last = index + number.length;
        const own = changes.filter(({ start, end }) =>
            start === end ? index <= start && end <= last : index < end && start < last,
        );
        return (
            own.length > 0 &&
            own.reduce((sum, { start, end }) => sum + Math.min(end, last) - Math.max(start, index), 0) < number.length
        );
    });
    return [...new Set(joined.map(([number]) => number))];
}
