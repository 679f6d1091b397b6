// Tells the direct edits that the option counterOffers stores as suggestions.
//
// These are the edits of which all inserted characters would get the `$insertion` of another author, and those inside one
// block that replace such characters, delete only suggested ones, or continue the latest counter-offer. Cuts and moves stay
// direct.

import type { Author } from "../comments/index.js";
import { BLOCK_END, type Span } from "../internal/blocks.js";
import type { Translation } from "../internal/suggested.js";
import { changesOf } from "../prosemirror/spans.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { isStruck, markOfKind } from "./inherited.js";
import { DIGIT, NUMBER, NUMBER_REACH } from "./numbers.js";
import { marksOf } from "./tags.js";
import { translate } from "./translate.js";

const insertionOf = (span: Span | undefined) => markOfKind(span?.attributes, "insertion")?.tag;

/* Returns the number that another author has suggested directly before a position, unless their suggestion goes on there. */
function offeredNumber(text: CollaborativeText, at: number, user: string): Span[] {
    const before = text.contents(Math.max(0, at - NUMBER_REACH), at) as Span[];
    const [offer, next] = [before.at(-1), (text.contents(at, Math.min(text.length, at + 1)) as Span[])[0]].map(
        insertionOf,
    );
    if (!offer || offer.author === user || offer.id === next?.id) {
        return [];
    }
    const words = before
        .slice(before.findLastIndex((span) => insertionOf(span)?.id !== offer.id || isStruck(span.attributes)) + 1)
        .map(({ insert }) => insert)
        .join("");
    const number = [...words.matchAll(NUMBER)].at(-1);
    return number && number.index + number[0].length === words.length
        ? (text.contents(at - number[0].length, at) as Span[])
        : [];
}

/**
 * Returns a replacement of the offered number, if some edits only append a digit to it. The digit alone would not build on the offer,
 * and so would join the old number if the offer were declined.
 */
export function extendedOffer(
    text: CollaborativeText,
    edits: readonly Edit[],
    user: Author,
): (Translation & { readonly id: string }) | undefined {
    const [change, ...further] = changesOf(edits, Infinity);
    const typed = change?.length === 0 && further.length === 0 ? (change.edits as readonly Span[]) : [];
    if (
        !typed[0] ||
        !DIGIT.test([...typed[0].insert][0] ?? "") ||
        typed.some(({ insert }) => insert.includes(BLOCK_END))
    ) {
        return undefined;
    }
    const number = offeredNumber(text, change!.at, user.id);
    const length = number.reduce((sum, { insert }) => sum + insert.length, 0);
    return length === 0
        ? undefined
        : {
              ...translate(text, [{ retain: change!.at - length }, { delete: length }, ...number, ...typed], user),
              correction: [{ retain: change!.at }, ...number],
          };
}

/**
 * Returns whether some edits change the words that another author has suggested, or continue a counter-offer.
 *
 * @param stored what they store as direct edits
 * @param latest the id of the user's latest counter-offer
 */
export function isCounterOffer(
    text: CollaborativeText,
    edits: readonly Edit[],
    stored: readonly Edit[],
    user: string,
    latest?: string,
): boolean {
    const authorOf = (span: Span) => insertionOf(span)?.author;
    const isOfOthers = (span: Span) => (authorOf(span) ?? user) !== user;
    const inserted = stored.filter((edit): edit is Span => "insert" in edit);
    // A new column also has cells outside of the suggested row that it crosses.
    if (inserted.length > 0 && inserted.every(isOfOthers)) {
        return true;
    }
    const [change, ...further] = changesOf(edits, Infinity);
    if (!change || further.length > 0 || change.edits.some((edit) => "retain" in edit)) {
        return false;
    }
    const read = (from: number, to: number) => (from < to ? (text.contents(Math.max(0, from), to) as Span[]) : []);
    const deleted = read(change.at, change.at + change.length);
    if (
        [...inserted, ...deleted].some(
            ({ insert, attributes }) => insert.includes(BLOCK_END) || attributes?.$block !== undefined,
        )
    ) {
        return false;
    }
    // Words that are typed next belong to the deletion, as after Backspace.
    return inserted.length === 0
        ? deleted.some(isOfOthers) && deleted.every(authorOf)
        : deleted.some(isOfOthers) ||
              read(change.at - 1, change.at + change.length).some(({ attributes }) =>
                  marksOf(attributes).some(({ tag }) => tag.id === latest),
              );
}
