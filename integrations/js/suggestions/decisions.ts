// The edits that accept or decline suggestions.

import type { Span } from "../internal/blocks.js";
import type { Edit, JsonValue } from "../thalweg-local.js";
import { checksumOf, randomFactor } from "./checksum.js";
import { DECIDED, declined, marksOf, type Mark } from "./tags.js";

export interface Decision {
    /** The calls of `apply`, which must be in one batch. */
    readonly steps: readonly (readonly Edit[])[];
    /** The tags that it removes. */
    readonly marks: readonly Mark[];
}

/* Each edit costs a call of the text, also one that leaves its characters alone. */
function joined(edits: readonly Edit[]): Edit[] {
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

/**
 * Returns the decision on some suggestions of a text.
 *
 * It first names each suggestion on its characters. The service rejects that if the suggestion has changed meanwhile; otherwise
 * opposite decisions on a replacement would delete both the old and the new words.
 */
export function decide(contents: readonly Edit[], ids: ReadonlySet<string>, accept: boolean): Decision {
    const factor = randomFactor();
    const tagged = new Map([...ids].map((id) => [id, [] as Span[]]));
    const spans = (contents as Span[]).map((span) => {
        const marks = marksOf(span.attributes).filter(({ tag }) => ids.has(tag.id));
        const named = [...new Set(marks.map(({ tag }) => tag.id))];
        named.forEach((id) => tagged.get(id)!.push(span));
        return { length: span.insert.length, marks, named };
    });
    const decided = new Map<string, JsonValue>([...tagged].map(([id, own]) =>
        [id, { id, length: own.reduce((sum, { insert }) => sum + insert.length, 0), checksum: checksumOf(id, own, factor) }]));
    const steps: Edit[][] = [];
    for (let i = 0; spans.some(({ named }) => i < named.length); i++) {
        steps.push(spans.map(({ length, named }) =>
            ({ retain: length, ...(i < named.length && { attributes: { [DECIDED]: decided.get(named[i]!)! } }) })));
    }
    steps.push(spans.map(({ length, marks }) => {
        if (marks.some(({ kind }) => kind === (accept ? "deletion" : "insertion"))) {
            return { delete: length };
        }
        const restored = accept ? {} : declined(marks.filter(({ kind, pending }) => kind === "format" && pending));
        const attributes = { ...restored, ...Object.fromEntries(marks.map(({ key }) => [key, null])), [DECIDED]: null };
        return { retain: length, ...(marks.length > 0 && { attributes }) };
    }));
    return { steps: steps.map(joined), marks: spans.flatMap(({ marks }) => marks) };
}
