// The tags that new characters take from others.

import { containersOf, continued } from "../internal/blocks.js";
import { sameJson } from "../internal/json.js";
import { combined } from "../internal/parts.js";
import type { Attributes, JsonValue } from "../thalweg-local.js";
import { declined, FORMAT, marksOf, pendingFormats, valueOf, wholeKey, withChanges, type Mark } from "./tags.js";

export const markOfKind = (attributes: Attributes | undefined, kind: Mark["kind"]): Mark | undefined =>
    marksOf(attributes).find((mark) => mark.kind === kind);

export const isStruck = (attributes: Attributes | undefined): boolean =>
    markOfKind(attributes, "deletion") !== undefined;

/** Returns the attributes that say that a character is inserted or struck. */
export function existenceTags(attributes: Attributes | undefined): Attributes {
    return Object.fromEntries(
        marksOf(attributes)
            .filter(({ kind }) => kind !== "format")
            .map(({ key }) => [key, attributes![key]!]),
    );
}

/** Returns the tags for the attributes of a new character that a stored one has only as a suggestion. */
export function formatTags(stored: Attributes | undefined, attributes: Attributes): Attributes {
    const formats = stored ? pendingFormats(stored) : [];
    if (formats.length === 0) {
        return {};
    }
    const shown = combined(stored!);
    const base = combined(withChanges(stored!, declined(formats)));
    const comparable = (all: Attributes, key: string): JsonValue =>
        key === "$in" ? continued(containersOf(all)) : valueOf(all, key);
    return Object.fromEntries(
        formats.flatMap(({ tag, changed }) => {
            const key = wholeKey(changed);
            return sameJson(comparable(attributes, key), comparable(shown, key)) &&
                !sameJson(valueOf(base, key), valueOf(attributes, key))
                ? [[FORMAT + key, { ...tag, before: valueOf(base, key), after: valueOf(attributes, key) }]]
                : [];
        }),
    );
}
