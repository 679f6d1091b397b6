// The texts of forms that do not depend on a value. The option `describe` translates them by their codes.

import type { Problem } from "./options.js";

export const BLOCKED: Problem = { code: "not-saved", reason: "This cannot be edited at present." };
export const FAILED: Problem = { code: "not-saved", reason: "This could not be saved." };
export const UNFINISHED: Problem = { code: "unfinished", reason: "This value is not saved yet. Please check it." };
export const INCOMPLETE: Problem = { code: "incomplete", reason: "Fill in the related fields to save this value." };
export const INVALID: Problem = { code: "invalid", reason: "Enter a valid value." };
export const RETURNED: Problem = { code: "returned", reason: "This was not saved:" };
export const DISMISS: Problem = { code: "dismiss", reason: "Dismiss" };

/** Importing `thalweg/elements` sets `translate`, so that forms use its messages. */
export const wording: { translate?: (problem: Problem, element: Element | undefined) => string } = {};

/* The service writes the reasons of these rejections for developers. */
const TECHNICAL = new Map<unknown, Problem>([["invalid-value", INVALID], ["unreadable-value", FAILED], ["batch-too-large", FAILED]]);

/** Returns the problem that a user sees for a rejection. */
export function problemOf({ reason, code }: Problem): Problem {
    const plain = TECHNICAL.get(code);
    if (plain) {
        console.warn(`Thalweg: ${reason}`);
    }
    return { reason: plain?.reason ?? reason, code };
}
