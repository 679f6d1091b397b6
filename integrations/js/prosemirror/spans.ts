// Edits of stored text, outside of the shared text.

import { BLOCK_END, MARKER, NO_ATTRIBUTES, type Block, type Span } from "../internal/blocks.js";
import { sameJson } from "../internal/json.js";
import { consumed } from "../internal/edits.js";
import type { Attributes, Edit } from "../thalweg-local.js";

/** Adjacent edits that begin at a position, and delete or format `length` characters. */
export interface Change {
    readonly at: number;
    readonly length: number;
    readonly edits: readonly Edit[];
}

/** Appends characters, if possible to the last span. */
export function appendSpan(spans: Span[], insert: string, attributes: Attributes = NO_ATTRIBUTES): void {
    const last = spans.at(-1);
    if (last && last.insert !== MARKER && insert !== MARKER && sameJson(last.attributes ?? NO_ATTRIBUTES, attributes)) {
        spans[spans.length - 1] = { insert: last.insert + insert, attributes };
    } else if (insert !== "") {
        spans.push({ insert, attributes });
    }
}

export function spansOf({ marker, content, closed }: Block): Span[] {
    return [
        ...(marker ? [{ insert: MARKER, attributes: marker }] : []),
        ...content,
        ...(closed ? [{ insert: BLOCK_END }] : []),
    ];
}

/** Returns spans after edits that begin at an offset. */
export function applyEdits(spans: readonly Span[], offset: number, edits: readonly Edit[]): Span[] {
    const result: Span[] = [];
    let index = 0;
    let used = 0;
    const take = (length: number, keep: boolean, changed?: Attributes) => {
        for (let rest = length; rest > 0 && index < spans.length;) {
            const { insert, attributes } = spans[index]!;
            const part = insert.slice(used, Math.min(insert.length, used + rest));
            if (keep) {
                appendSpan(
                    result,
                    part,
                    changed
                        ? Object.fromEntries(
                              Object.entries({ ...attributes, ...changed }).filter(([, value]) => value !== null),
                          )
                        : attributes,
                );
            }
            rest -= part.length;
            used += part.length;
            if (used === insert.length) {
                index++;
                used = 0;
            }
        }
    };
    take(offset, true);
    for (const edit of edits) {
        if ("insert" in edit) {
            appendSpan(result, edit.insert, edit.attributes);
        } else if ("retain" in edit) {
            take(edit.retain, true, edit.attributes);
        } else {
            take(edit.delete, false);
        }
    }
    take(Infinity, true);
    return result;
}

/**
 * Divides edits at the text that they leave alone. Positions refer to the text before all of them.
 *
 * @param limit with more changes than this, the result is one that includes the text between them
 */
export function changesOf(edits: readonly Edit[], limit: number): Change[] {
    const changes: { at: number; length: number; edits: Edit[] }[] = [];
    let position = 0;
    for (const edit of edits) {
        if (!("retain" in edit) || edit.attributes) {
            let last = changes.at(-1);
            if (!last || last.at + last.length < position) {
                changes.push((last = { at: position, length: 0, edits: [] }));
            }
            last.edits.push(edit);
            last.length += consumed(edit);
        }
        position += consumed(edit);
    }
    return changes.length <= limit ? changes : [joinChanges(changes)];
}

/** Returns one change for some ascending ones, which includes the text between them. */
export function joinChanges(changes: readonly Change[]): Change {
    const { at } = changes[0]!;
    const end = (i: number) => changes[i]!.at + changes[i]!.length;
    const edits = changes.flatMap((change, i) =>
        i > 0 ? [{ retain: change.at - end(i - 1) }, ...change.edits] : change.edits,
    );
    return { at, length: end(changes.length - 1) - at, edits };
}

/** Returns the span with a character. */
export function spanAt(spans: readonly Span[], index: number): Span | undefined {
    let rest = index;
    return index < 0 ? undefined : spans.find(({ insert }) => (rest -= insert.length) < 0);
}
