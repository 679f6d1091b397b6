// Tells the direct edits that the option counterOffers stores as suggestions.

import { BLOCK_END, type Span } from "../internal/blocks.js";
import { changesOf } from "../prosemirror/spans.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { markOfKind } from "./inherited.js";
import { marksOf } from "./tags.js";

/**
 * Returns whether some edits change the words that another author has suggested, or continue a counter-offer.
 *
 * @param stored what they store as direct edits
 * @param latest the id of the user's latest counter-offer
 */
export function isCounterOffer(text: CollaborativeText, edits: readonly Edit[], stored: readonly Edit[], user: string,
    latest?: string): boolean {
    const authorOf = ({ attributes }: Span) => markOfKind(attributes, "insertion")?.tag.author;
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
    const read = (from: number, to: number) => (from < to ? text.contents(Math.max(0, from), to) as Span[] : []);
    const deleted = read(change.at, change.at + change.length);
    if ([...inserted, ...deleted].some(({ insert, attributes }) => insert.includes(BLOCK_END) || attributes?.$block !== undefined)) {
        return false;
    }
    // Words that are typed next belong to the deletion, as after Backspace.
    return inserted.length === 0 ? deleted.some(isOfOthers) && deleted.every(authorOf)
        : deleted.some(isOfOthers)
            || read(change.at - 1, change.at + change.length)
                .some(({ attributes }) => marksOf(attributes).some(({ tag }) => tag.id === latest));
}
