// The attributes that store suggestions. docs/specifications/suggestions.md has the rules.

import { isObject, sameJson } from "../internal/json.js";
import { isSuggestionKey } from "../internal/suggested.js";
import type { Attributes, Edit, JsonValue } from "../thalweg-local.js";

export const INSERTION = "$insertion";
export const DELETION = "$deletion:";
export const FORMAT = "$format:";
export const DECIDED = "$decided";

export type Tag = {
    readonly id: string;
    readonly author: string;
    readonly name: string;
    readonly time: number;
};

/** What one attribute of a character suggests. */
export interface Mark {
    readonly kind: "insertion" | "deletion" | "format";
    /** The attribute with the tag. */
    readonly key: string;
    readonly tag: Tag;
    /** False for a format whose attribute has been changed again. */
    readonly pending: boolean;
    /** For a format, the attribute that it has changed, and its previous value. */
    readonly changed: string;
    readonly before: JsonValue;
}

function markOf(attributes: Attributes, key: string): Mark | undefined {
    const value = attributes[key];
    if (!isObject(value) || typeof value.id !== "string" || typeof value.author !== "string") {
        return undefined;
    }
    const { id, author, name, time, before = null, after = null } = value;
    const tag = { id, author, name: typeof name === "string" ? name : "", time: typeof time === "number" ? time : 0 };
    if (key === INSERTION || key === DELETION + author) {
        return {
            kind: key === INSERTION ? "insertion" : "deletion",
            key,
            tag,
            pending: true,
            changed: "",
            before: null,
        };
    }
    const changed = key.slice(FORMAT.length);
    return key.startsWith(FORMAT) && isFormattable(changed)
        ? { kind: "format", key, tag, pending: sameJson(valueOf(attributes, changed), after), changed, before }
        : undefined;
}

export const isFormattable = (key: string): boolean => key !== "" && key !== "markerId" && !isSuggestionKey(key);

/** Returns an attribute, or null. Other clients choose the names. */
export const valueOf = (attributes: Attributes, key: string): JsonValue =>
    Object.hasOwn(attributes, key) ? attributes[key]! : null;

/** Returns the valid tags of a character, also those of formats that are no longer pending. */
export function marksOf(attributes: Attributes = {}): Mark[] {
    return Object.keys(attributes).flatMap((key) => (isSuggestionKey(key) && markOf(attributes, key)) || []);
}

export const pendingFormats = (attributes: Attributes): Mark[] =>
    marksOf(attributes).filter(({ kind, pending }) => kind === "format" && pending);

/** Returns the attribute that a key is a part of, or else the key itself. */
export function wholeKey(key: string): string {
    return key.indexOf(".") > 0 && !/^\$(?:null)?\./.test(key) ? key.slice(0, key.indexOf(".")) : key;
}

/** Returns attributes after some changes, in which null removes one. */
export function withChanges(attributes: Attributes, changes: Attributes): Attributes {
    return Object.fromEntries(Object.entries({ ...attributes, ...changes }).filter(([, value]) => value !== null));
}

export function withoutTags(attributes: Attributes = {}): Attributes {
    return Object.fromEntries(Object.entries(attributes).filter(([key]) => !isSuggestionKey(key)));
}

/** Returns the changes that decline some formats. */
export function declined(formats: readonly Mark[]): Attributes {
    return Object.fromEntries(
        formats.flatMap(({ key, changed, before }) => [
            [key, null],
            [changed, before],
        ]),
    ) as Attributes;
}

/** Returns the attributes of a character without suggested changes and tags. */
export const baseAttributes = (stored: Attributes): Attributes =>
    withoutTags(withChanges(stored, declined(pendingFormats(stored))));

/* The function returns the attributes that a character gets, or undefined if it is left out. */
function rewritten(contents: readonly Edit[], attributesOf: (stored: Attributes) => Attributes | undefined): Edit[] {
    const result: { insert: string; attributes?: Attributes }[] = [];
    for (const edit of contents) {
        const attributes = "insert" in edit ? attributesOf(edit.attributes ?? {}) : undefined;
        if ("insert" in edit && attributes) {
            const last = result.at(-1);
            if (last && sameJson(last.attributes ?? {}, attributes)) {
                last.insert += edit.insert;
            } else {
                result.push({ insert: edit.insert, ...(Object.keys(attributes).length > 0 && { attributes }) });
            }
        }
    }
    return result;
}

/** Returns the contents of a text with all its suggestions declined. Use it to export or search a text. */
export function baseOf(contents: readonly Edit[]): Edit[] {
    return rewritten(contents, (stored) => (markOf(stored, INSERTION) ? undefined : baseAttributes(stored)));
}

/** Returns the contents that a text would have if all its suggestions were accepted. */
export function acceptedOf(contents: readonly Edit[]): Edit[] {
    return rewritten(contents, (stored) =>
        marksOf(stored).some(({ kind }) => kind === "deletion") ? undefined : withoutTags(stored),
    );
}
