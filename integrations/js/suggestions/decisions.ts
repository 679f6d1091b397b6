// The edits that accept or decline suggestions.

import type { Span } from "../internal/blocks.js";
import type { Attributes, Edit, JsonValue } from "../thalweg-local.js";
import { checksumOf, randomFactor } from "./checksum.js";
import { CounterOffers } from "./counter-offers.js";
import { DECIDED, declined, DELETION, INSERTION, marksOf, withChanges, type Mark, type Tag } from "./tags.js";

export interface Decision {
    /** The calls of `apply`, which must be in one batch. */
    readonly steps: readonly (readonly Edit[])[];
    /** The tags of the given suggestions, which it removes. */
    readonly marks: readonly Mark[];
}

/** Joins the edits that leave their characters alone. Each edit costs a call of the text. */
export function joined(edits: readonly Edit[]): Edit[] {
    const result: Edit[] = [];
    for (const edit of edits) {
        const last = result.at(-1);
        if (last && "retain" in last && !last.attributes && "retain" in edit && !edit.attributes) {
            result[result.length - 1] = { retain: last.retain + edit.retain };
        } else {
            result.push(edit);
        }
    }
    return result;
}

/* Returns the changes that decline some tags of a character and give it those of counter-offers, or undefined if it is removed. */
function declining(
    stored: Attributes,
    marks: readonly Mark[],
    successors: ReadonlyMap<string, readonly Tag[]>,
): Attributes | undefined {
    const next = (kind: Mark["kind"]) =>
        marks.flatMap((mark) => (mark.kind === kind && successors.get(mark.tag.id)) || []);
    const [inserter] = next("insertion");
    const changes: Record<string, JsonValue> = {
        ...declined(marks.filter(({ kind, pending }) => kind === "format" && pending)),
        ...removing(marks),
        ...(inserter && { [INSERTION]: inserter }),
    };
    for (const tag of next("deletion")) {
        if (!Object.hasOwn(withChanges(stored, changes), DELETION + tag.author)) {
            changes[DELETION + tag.author] = tag;
        }
    }
    const removes = inserter
        ? marksOf(withChanges(stored, changes)).some(({ kind, tag }) => kind === "deletion" && tag.id === inserter.id)
        : marks.some(({ kind }) => kind === "insertion");
    return removes ? undefined : changes;
}

const removing = (marks: readonly Mark[]): Attributes => Object.fromEntries(marks.map(({ key }) => [key, null]));

/**
 * Returns the decision on some suggestions of a text.
 *
 * It first names each suggestion on its characters. The service rejects that if the suggestion has changed meanwhile; otherwise
 * opposite decisions on a replacement would delete both the old and the new words.
 *
 * @param alone whether all other suggestions stay as they are, also offers and counter-offers
 */
export function decide(
    contents: readonly Edit[],
    given: ReadonlySet<string>,
    accept: boolean,
    alone: boolean,
): Decision {
    const counterOffers = new CounterOffers(contents as Span[]);
    const ids = accept && !alone ? counterOffers.withOffers(given) : given;
    const successors = !accept && !alone ? counterOffers.successors(ids) : new Map<string, Tag[]>();
    const factor = randomFactor();
    const tagged = new Map([...ids].map((id) => [id, [] as Span[]]));
    const spans = (contents as Span[]).map((span) => {
        const marks = marksOf(span.attributes).filter(({ tag }) => ids.has(tag.id));
        const named = [...new Set(marks.map(({ tag }) => tag.id))];
        named.forEach((id) => tagged.get(id)!.push(span));
        return { length: span.insert.length, stored: span.attributes ?? {}, marks, named };
    });
    const decided = new Map<string, JsonValue>(
        [...tagged].map(([id, own]) => [
            id,
            {
                id,
                length: own.reduce((sum, { insert }) => sum + insert.length, 0),
                checksum: checksumOf(id, own, factor),
            },
        ]),
    );
    const steps: Edit[][] = [];
    for (let i = 0; spans.some(({ named }) => i < named.length); i++) {
        steps.push(
            spans.map(({ length, named }) => ({
                retain: length,
                ...(i < named.length && { attributes: { [DECIDED]: decided.get(named[i]!)! } }),
            })),
        );
    }
    steps.push(
        spans.map(({ length, stored, marks }) => {
            const changes = !accept
                ? declining(stored, marks, successors)
                : marks.some(({ kind }) => kind === "deletion")
                  ? undefined
                  : removing(marks);
            return changes
                ? { retain: length, ...(marks.length > 0 && { attributes: { ...changes, [DECIDED]: null } }) }
                : { delete: length };
        }),
    );
    return {
        steps: steps.map(joined),
        marks: spans.flatMap(({ marks }) => marks).filter(({ tag }) => given.has(tag.id)),
    };
}
