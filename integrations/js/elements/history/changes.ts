// Tells the kinds of stored changes apart. docs/reference/rules.md lists them.

import { same } from "../../stores/store.js";
import type { StoredChange } from "../../thalweg.js";
import { isHandle } from "../values.js";

export const isIndex = (key = ""): boolean => /^\d+$/.test(key);

export const isText = ({ position, before, after }: StoredChange): boolean =>
    position !== undefined && typeof (after ?? before) === "object";

/** Whether an element of an array is inserted, removed or moved. Two indexes at the end are those of a cell. */
export const isElement = ({ kind, path }: StoredChange): boolean =>
    kind !== "set" && isIndex(path.at(-1)) && (kind !== "remove" || !isIndex(path.at(-2)));

export const isEmpty = (value: unknown): boolean =>
    value === undefined || value === null || value === "" || same(value, []);

export const isObject = (value: unknown): value is object =>
    typeof value === "object" && value !== null && !Array.isArray(value) && !isHandle(value);

/** Returns a test for the new objects of trees in an edit, whose fields are also changes of their own. */
export function repeatedIn(changes: readonly StoredChange[]): (change: StoredChange) => boolean {
    const placeOf = (part: string, path: readonly string[]) => JSON.stringify([part, path]);
    const parents = new Set(
        changes
            .filter(({ path, listsContent }) => path.length > 0 && !listsContent)
            .map(({ part, path }) => placeOf(part, path.slice(0, -1))),
    );
    return ({ kind, part, path }) => kind === "set" && parents.has(placeOf(part, path));
}

/**
 * Returns what is shown for each position of changed text. A marker takes one, also if it is a mention. The labels of references and notes
 * are not stored. A picture is its address between two markers, which `Names.quote` replaces.
 */
export function charactersOf({ before, after }: StoredChange): string[] {
    const { text, properties = {} } = (after ?? before) as { text?: string; properties?: Record<string, unknown> };
    const name = properties["$.label"] ?? properties["$.id"];
    return (
        text?.split("") ?? [
            properties.$embed === "mention" && typeof name === "string"
                ? `@${name}`
                : (properties.$embed ?? properties.$block) === "image"
                  ? `\ufffc${String(properties["$.src"])}\ufffc`
                  : properties.$embed === "thalwegReference"
                    ? "§"
                    : properties.$embed === "thalwegNote"
                      ? "*"
                      : " ",
        ]
    );
}
