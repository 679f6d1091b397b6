// Lets changes of one stored value merge, and be undone separately: `$in` and marks are also stored in parts, each under a key
// of its own. Parts apply to a base, never to the whole value, which may contain a change that has been undone.
// docs/specifications/rich-text.md has the rules.

import type { Attributes, JsonValue } from "../thalweg-local.js";
import { differing, membersOf, sameJson } from "./json.js";

/* The parts of a value by name, without their base: `[value]`, or `[]` for a removal. */
type Parts = ReadonlyMap<string, readonly JsonValue[]>;

/** The mark whose attributes have nothing to do with each other. */
export const TEXT_STYLE = "textStyle";
const CHECK = "$";
const PATH = "path";

const isPart = (key: string, value: JsonValue) => Array.isArray(value) && key.indexOf(".") > 0 && !key.startsWith("$.");
const partOf = (members: Attributes, name: string): JsonValue[] =>
    Object.hasOwn(members, name) ? [members[name]!] : [];
const partKeys = (stored: Attributes, key: string) =>
    Object.keys(stored).filter((name) => name.startsWith(`${key}.`) && isPart(name, stored[name]!));

/** Returns the parts of a value that count, and what they apply to. */
function storedParts(stored: Attributes, key: string): { base: JsonValue; parts: Parts } {
    const whole = stored[key] ?? null;
    const check = stored[`${key}.${CHECK}`];
    const parts = new Map<string, JsonValue[]>();
    if (Array.isArray(check) && !sameJson(check[1], whole)) {
        return { base: whole, parts };
    }
    const base = Array.isArray(check) ? (check[0] as JsonValue) : whole;
    for (const name of partKeys(stored, key)) {
        const part = stored[name] as JsonValue[];
        if (part !== check && sameJson(part[0], base)) {
            parts.set(name.slice(key.length + 1), part.slice(1, 2));
        }
    }
    return { base, parts };
}

function withParts(members: Attributes, parts: Parts, prefix = ""): Attributes {
    const all = new Map(Object.entries(members));
    for (const [name, [value]] of parts) {
        if (name.startsWith(prefix) && value === undefined) {
            all.delete(name.slice(prefix.length));
        } else if (name.startsWith(prefix)) {
            all.set(name.slice(prefix.length), value!);
        }
    }
    return Object.fromEntries(all);
}

/** Returns the index of the last entry of each type. */
function innermost(entries: readonly JsonValue[]): Map<JsonValue | undefined, number> {
    return new Map(entries.map((entry, i) => [membersOf(entry).type, i]));
}

const attrsOf = (entry: JsonValue | undefined) => membersOf(membersOf(entry).attrs);

function pathOf(base: JsonValue, parts: Parts): readonly JsonValue[] {
    return ([parts.get(PATH)?.[0], base].find(Array.isArray) ?? []) as JsonValue[];
}

function containersWith(path: readonly JsonValue[], parts: Parts): JsonValue[] {
    const entries = [...path];
    for (const [type, i] of innermost(path)) {
        if (typeof type === "string") {
            const { attrs: whole, ...entry } = membersOf(path[i]);
            const attrs = withParts(membersOf(whole), parts, `${type}.`);
            entries[i] = Object.keys(attrs).length > 0 ? { ...entry, attrs } : entry;
        }
    }
    return entries;
}

function combinedValue(stored: Attributes, key: string): JsonValue {
    const { base, parts } = storedParts(stored, key);
    if (parts.size === 0) {
        return base;
    }
    if (key === "$in") {
        const entries = containersWith(pathOf(base, parts), parts);
        return entries.length > 0 ? entries : null;
    }
    const members = withParts(membersOf(base), parts);
    return Object.keys(members).length > 0 ? members : key !== TEXT_STYLE || stored[key] === true || null;
}

/** Returns the attributes of a character as they count: with the parts in their values. */
export function combined(stored: Attributes): Attributes {
    const keys = Object.keys(stored);
    if (!keys.some((key) => isPart(key, stored[key]!))) {
        return stored;
    }
    return Object.fromEntries(
        [...new Set([...keys.filter((key) => !isPart(key, stored[key]!)), "$in", TEXT_STYLE])].flatMap((key) => {
            const value = key === "$in" || !key.startsWith("$") ? combinedValue(stored, key) : stored[key]!;
            return value === null ? [] : [[key, value]];
        }),
    );
}

/**
 * Returns how to store the attributes of typed text: like those of the character before it, if they count as the same.
 * Other keys would be a change of formatting, which competes with those that others make meanwhile.
 */
export function storedLike(attributes: Attributes, previous: Attributes | undefined): Attributes {
    return previous && sameJson(combined(previous), attributes) ? previous : attributes;
}

function changeWhole(stored: Attributes, key: string, whole: JsonValue): Attributes {
    return { [key]: whole, ...Object.fromEntries(partKeys(stored, key).map((name) => [name, null])) };
}

function changeParts(
    stored: Attributes,
    key: string,
    whole: JsonValue,
    base: JsonValue,
    kept: Parts,
    changed: Parts,
): Attributes {
    return Object.fromEntries([
        // In a local-first text, only adjacent keys are sure to have the same last writer.
        [key, whole],
        [`${key}.${CHECK}`, [base, whole]],
        ...partKeys(stored, key)
            .filter((name) => name !== `${key}.${CHECK}` && !kept.has(name.slice(key.length + 1)))
            .map((name) => [name, null]),
        ...[...changed].map(([name, part]) => [`${key}.${name}`, [base, ...part]]),
    ]) as Attributes;
}

function changeMark(stored: Attributes, key: string, present: JsonValue | undefined, wanted: JsonValue): Attributes {
    const after = membersOf(wanted);
    const names = differing(membersOf(present), after);
    // Two new links or comments must not be mixed.
    const inParts =
        key === TEXT_STYLE ? names.length > 0 : names.length === 1 && present !== undefined && wanted !== null;
    if (!inParts || names.includes(CHECK)) {
        return changeWhole(stored, key, wanted);
    }
    const { base, parts } = storedParts(stored, key);
    return changeParts(stored, key, wanted, base, parts, new Map(names.map((name) => [name, partOf(after, name)])));
}

function changeContainers(
    stored: Attributes,
    present: JsonValue | undefined,
    wanted: readonly JsonValue[],
    shared: number,
): Attributes {
    const whole = wanted.length > 0 ? wanted : null;
    if (!Array.isArray(present)) {
        // Nobody can change an attribute of a container meanwhile.
        return changeWhole(stored, "$in", whole);
    }
    const before = present as JsonValue[];
    const nesting = (entries: readonly JsonValue[]) => {
        const last = innermost(entries);
        return entries
            .map(membersOf)
            .map((entry, i) => (i < shared || last.get(entry.type) === i ? { ...entry, attrs: null } : entry));
    };
    const { base, parts } = storedParts(stored, "$in");
    const types = [...innermost(wanted)] as [string, number][];
    if (sameJson(nesting(before), nesting(wanted))) {
        const changed = new Map(
            types.flatMap(([type, i]) =>
                differing(attrsOf(before[i]), attrsOf(wanted[i])).map(
                    (name) => [`${type}.${name}`, partOf(attrsOf(wanted[i]), name)] as const,
                ),
            ),
        );
        return changed.size === 0 ? {} : changeParts(stored, "$in", whole, base, parts, changed);
    }
    // The path gets the values that the remaining parts have replaced, so that these can still be undone.
    const path = pathOf(base, parts);
    const kept = new Map<string, readonly JsonValue[]>();
    for (const [type, i] of types) {
        for (const [key, part] of parts) {
            const name = key.slice(type.length + 1);
            if (key.startsWith(`${type}.`) && sameJson(part, partOf(attrsOf(wanted[i]), name))) {
                kept.set(key, partOf(attrsOf(path.findLast((entry) => membersOf(entry).type === type)), name));
            }
        }
    }
    return changeParts(stored, "$in", whole, base, kept, new Map([[PATH, [containersWith(wanted, kept)]]]));
}

/**
 * Returns what to store for a change of the {@link combined} attributes of a character. Null removes an attribute.
 *
 * @param shared the number of containers that begin before this block, so that their attributes here do not count
 */
export function storedChanges(stored: Attributes, changes: Attributes, shared = 0): Attributes {
    const present = combined(stored);
    const entries = Object.entries(changes).flatMap(([key, wanted]) =>
        Object.entries(
            key === "$in"
                ? changeContainers(stored, present.$in, (wanted ?? []) as JsonValue[], shared)
                : key.startsWith("$")
                  ? { [key]: wanted }
                  : changeMark(stored, key, present[key], wanted),
        ),
    );
    // A suggested format would be pending again if its attribute got the same value later.
    const replaced = entries.map(([key]) => [`$format:${key}`, null] as const).filter(([key]) => key in stored);
    return Object.fromEntries([...entries, ...replaced]);
}
