// Leaves out what the rebuild of a linked form has changed only in the document, and not in its table.

import { same } from "../../stores/store.js";
import type { StoredChange, StoredEdit } from "../../thalweg.js";
import { isDatabase } from "../authors.js";
import { memberOf } from "../values.js";
import { isObject } from "./changes.js";

/* Links store a decimal as a string with its scale. Long ones must not be rounded. */
const digitsOf = (value: unknown) =>
    /^-?\d+(\.\d+)?$/.test(String(value)) && typeof value !== "object"
        ? String(value).replace(/\.0+$|(\.\d*[1-9])0+$/, "$1")
        : undefined;

/** Whether two values are the same number, each as a number or a string. */
export const isSameNumber = (one: unknown, other: unknown): boolean =>
    digitsOf(one) !== undefined && digitsOf(one) === digitsOf(other);

/* Returns the field of a stored schema below another one, or undefined if there is none. An array has one under the empty key. */
function fieldIn(schema: unknown, field: unknown, key: string): unknown {
    return (memberOf(field, "types") as string[] | undefined)
        ?.map((type) => {
            const node = memberOf(memberOf(schema, "nodes"), type);
            const fields = memberOf(memberOf(node, "kind") ?? node, "object") ?? {};
            return memberOf(fields, Object.hasOwn(fields, key) ? key : "");
        })
        .find(Boolean);
}

/* Returns an earlier value without the fields that a schema lacks, and with the later spelling of its numbers. */
function adapted(before: unknown, after: unknown, schema: unknown, field: unknown): unknown {
    const below = (key: string) =>
        adapted(memberOf(before, key), memberOf(after, key), schema, fieldIn(schema, field, key));
    if (Array.isArray(before) && Array.isArray(after)) {
        return before.map((_, i) => below(String(i)));
    }
    if (isObject(before) && (isObject(after) || after === undefined)) {
        return Object.fromEntries(
            Object.keys(before)
                .filter((key) => fieldIn(schema, field, key))
                .map((key) => [key, below(key)]),
        );
    }
    return isSameNumber(before, after) ? after : before;
}

/** Returns an edit as it concerns the table. Only a rebuild differs from the stored one. */
export function withoutRebuild(edit: StoredEdit): StoredEdit {
    const rebuild =
        isDatabase(edit.user) &&
        edit.changes.findLast(({ kind, before, after }) => kind === "schema" && before && after);
    if (!rebuild) {
        return edit;
    }
    const { part, after: schema } = rebuild;
    return {
        ...edit,
        changes: edit.changes.flatMap((change) => {
            if (change.part !== part || change.kind === "schema") {
                return change;
            }
            const field = change.path.reduce((outer, key) => fieldIn(schema, outer, key), memberOf(schema, "root"));
            const before = adapted(change.before, change.after, schema, field);
            return !field || same(before, change.after)
                ? []
                : same(before, change.before)
                  ? change
                  : ({ ...change, before } as StoredChange);
        }),
    };
}
