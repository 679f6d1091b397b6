// The checksum of the attributes that a decision covers. docs/specifications/suggestions.md has the rules.

import { NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { isObject, sameJson } from "../internal/json.js";
import type { JsonValue } from "../thalweg-local.js";
import { baseAttributes, marksOf, valueOf } from "./tags.js";

/* The largest prime below 2^26. All products are exact. */
const MODULUS = 67_108_859;

/** Nobody can prepare other attributes with the same sum for a factor that they do not know. */
export const randomFactor = (): number => 2 + (crypto.getRandomValues(new Uint32Array(1))[0]! % (MODULUS - 2));

function encoded(value: JsonValue): string {
    if (isObject(value)) {
        return `{${Object.keys(value)
            .sort()
            .map((name) => encoded(name) + encoded(value[name]!))
            .join("")}}`;
    }
    if (Array.isArray(value)) {
        return `[${value.map(encoded).join("")}]`;
    }
    return typeof value === "string" ? `"${value.length}:${value}` : `${JSON.stringify(value)},`;
}

/** Returns the factor and the sum for all characters that have a tag of a suggestion. */
export function checksumOf(id: string, spans: readonly Span[], factor: number): [number, number] {
    const stretches: [number, JsonValue][] = [];
    for (const { insert, attributes = NO_ATTRIBUTES } of spans) {
        const marks = marksOf(attributes).filter(({ tag, pending }) => pending && tag.id === id);
        const formats = marks
            .filter(({ kind }) => kind === "format")
            .map(({ key, changed, before }) => [key, [before, valueOf(attributes, changed)]]);
        const covered = [
            marks.some(({ kind }) => kind === "insertion") ? baseAttributes(attributes) : null,
            Object.fromEntries(formats),
        ] as JsonValue;
        const last = stretches.at(-1);
        if (last && sameJson(last[1], covered)) {
            last[0] += insert.length;
        } else {
            stretches.push([insert.length, covered]);
        }
    }
    const text = stretches.map(encoded).join("");
    let sum = 1;
    for (let i = 0; i < text.length; i++) {
        sum = (sum * factor + text.charCodeAt(i)) % MODULUS;
    }
    return [factor, sum];
}
