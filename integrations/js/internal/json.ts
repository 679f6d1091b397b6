// Comparisons of attributes.

import type { Attributes, JsonValue } from "../thalweg-local.js";

export function isObject(value: unknown): value is Attributes {
    return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Compares JSON values, whatever the order of their members. */
export function sameJson(one: unknown, other: unknown): boolean {
    if (one === other) {
        return true;
    }
    if (Array.isArray(one)) {
        return (
            Array.isArray(other) &&
            one.length === other.length &&
            one.every((element, i) => sameJson(element, other[i]))
        );
    }
    if (!isObject(one) || !isObject(other)) {
        return false;
    }
    const names = Object.keys(one);
    return (
        names.length === Object.keys(other).length &&
        names.every((name) => Object.hasOwn(other, name) && sameJson(one[name], other[name]))
    );
}

/** Returns an object itself, and an empty one for any other value. */
export function membersOf(value: JsonValue | undefined): Attributes {
    return isObject(value) ? value : {};
}

/** Returns the names whose values differ. */
export function differing(before: Attributes, after: Attributes): string[] {
    return before === after
        ? []
        : Object.keys({ ...before, ...after }).filter((name) => !sameJson(before[name], after[name]));
}

/** Returns the attributes that turn some into others, with null for removed ones. */
export function difference(before: Attributes, after: Attributes): Record<string, JsonValue> {
    return Object.fromEntries(
        differing(before, after)
            .filter((name) => (before[name] ?? after[name] ?? null) !== null)
            .map((name) => [name, after[name] ?? null]),
    );
}
