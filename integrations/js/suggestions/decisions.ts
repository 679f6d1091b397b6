// The edits that accept or decline suggestions.

import type { Span } from "../internal/blocks.js";
import type { Edit } from "../thalweg-local.js";
import { DECIDED, declined, marksOf, type Mark } from "./tags.js";

export interface Decision {
    /** The calls of `apply`, which must be in one batch. */
    readonly steps: readonly (readonly Edit[])[];
    /** The tags that it removes. */
    readonly marks: readonly Mark[];
}

/**
 * Returns the decision on some suggestions of a text.
 *
 * It first names each suggestion on its characters. The service rejects that if another decision has come first; otherwise
 * opposite decisions on a replacement would delete both the old and the new words.
 */
export function decide(contents: readonly Edit[], ids: ReadonlySet<string>, accept: boolean): Decision {
    const spans = (contents as Span[]).map(({ insert, attributes }) => {
        const marks = marksOf(attributes).filter(({ tag }) => ids.has(tag.id));
        return { length: insert.length, marks, named: [...new Set(marks.map(({ tag }) => tag.id))] };
    });
    const decided = new Map<string, { id: string; length: number }>();
    for (const { length, named } of spans) {
        named.forEach((id) => decided.set(id, { id, length: length + (decided.get(id)?.length ?? 0) }));
    }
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
    return { steps, marks: spans.flatMap(({ marks }) => marks) };
}
