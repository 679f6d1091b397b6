// Reads stored JSON of any shape.

import { secretKeys } from "../internal/secrets.js";

export const memberOf = (value: unknown, name: string): unknown =>
    (value as Record<string, unknown> | null | undefined)?.[name];

export const isHandle = (value: unknown): boolean => memberOf(value, "type") === "__fluid_handle__";

export const isUuid = (text: string): boolean => /^[\da-f-]{36}$/.test(text);

/** Returns the body of a stored comment, or undefined for another value. */
export function bodyOf(value: unknown): string | undefined {
    return ["author", "quote", "body"].every((name) => typeof memberOf(value, name) === "string")
        ? (memberOf(value, "body") as string)
        : undefined;
}

/** Whether a value records who has resolved a thread. */
export const isResolution = (value: unknown): boolean =>
    Object.keys(Object(value) as object)
        .sort()
        .join() === "author,name,time";

/** Returns the string by which a user knows an object: its title or name, or else its first string that is no identifier. */
export function titleOf(value: unknown): string | undefined {
    const strings = Object.entries(typeof value === "object" && !isHandle(value) ? (value ?? {}) : {})
        .filter((entry): entry is [string, string] => typeof entry[1] === "string" && entry[1].trim() !== "")
        .filter(([key, text]) => !/^id$|Id$/.test(key) && !isUuid(text) && !secretKeys.has(key));
    return (
        strings.find(([key]) => /^(title|name|label|subject)$/i.test(key)) ??
        // Decimals, dates and the constants of enums are strings, too.
        strings.find(([, text]) => !/^([\d.:+TZ-]+|[A-Z_]+)$/.test(text))
    )?.[1];
}

/** Turns a key such as `dueDate` or `due_date` into "Due date". */
export function inWords(key: string): string {
    const words = key
        .replaceAll(
            /(\p{Ll})(\p{Lu})(?=\p{Ll})/gu,
            (_, last: string, first: string) => `${last} ${first.toLowerCase()}`,
        )
        .replaceAll(/[_.]/g, " ");
    return words.charAt(0).toUpperCase() + words.slice(1);
}
