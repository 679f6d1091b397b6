// What forms and elements both read from a rejection.

import type { Problem } from "../forms/options.js";

/** The code of a rejection because of another field of the same node. Only one edit of both can succeed. */
export const INVALID_ROW = "row-invalid";
/** The code of a write that has missed another value of its field. */
export const LATE_WRITE = "late-write";

/* The service writes these reasons for developers: see Reasons.java. A rule can use the same codes for its own texts. */
const TECHNICAL: unknown[] = ["invalid-value", "unreadable-value", "batch-too-large"];

/** Returns whether the service has rejected a value for its type or its size. */
export const isTechnical = ({ code, key }: Problem): boolean => key !== undefined && TECHNICAL.includes(code);

/** Returns the fields that make a linked row invalid. The path is empty if the form has no such field. */
export function violationsOf({
    reason,
    arguments: given,
}: Problem): { readonly path: string; readonly reason: string }[] {
    // A rule cannot give arguments, so it has the syntax "name: message; …" for them.
    const values =
        given ??
        reason.split(/; (?=[\w.]+: )/).flatMap((part) => /^([\w.]+): (.*)/s.exec(part)?.slice(1) ?? ["", part]);
    return values.flatMap((path, i) => (i % 2 === 0 ? { path, reason: values[i + 1] ?? "" } : []));
}
