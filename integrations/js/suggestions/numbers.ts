// The numbers that a decision on a suggestion gives. They differ from its own digits if others stand beside these, as in "2030" for
// a suggested "30" whose struck "60" a job has replaced with "20".

import type { Span } from "../internal/blocks.js";
import type { Runs } from "./runs.js";
import { marksOf } from "./tags.js";

/** How many characters beside a suggestion can belong to its numbers. */
export const NUMBER_REACH = 40;
export const DIGIT = /\p{Nd}/u;
/** With the separators of its groups and decimals. */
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
    // The stretches of the result that it has inserted or struck, and the empty ones where it deletes digits.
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
