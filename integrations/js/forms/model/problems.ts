// The problems of fields and rows.

import type { Labelled } from "../../internal/reasons.js";
import { INVALID_ROW, isTechnical } from "../../internal/rejections.js";
import { formProblem, messageOf, type Message } from "../../internal/wording.js";
import type { Problem } from "../options.js";

export const BLOCKED = formProblem("not-saved", "formBlocked");
export const FAILED = formProblem("not-saved", "formFailed");
export const UNSHARED = formProblem("not-saved", "formUnshared");
export const UNFINISHED = formProblem("unfinished", "formUnfinished");
export const INCOMPLETE = formProblem("incomplete", "formIncomplete");
export const REQUIRED = formProblem("required", "formRequired");
export const INVALID = formProblem("invalid", "formInvalid");
export const RETURNED = formProblem("returned", "formReturned");
export const DISMISS = formProblem("dismiss", "formDismiss");
export const OTHER_INVALID = formProblem(INVALID_ROW, "formOtherInvalid");
/** The code with which a constraint or a hook of a linked table refuses a value. */
export const INVALID_VALUE = "row-invalid-value";
export const SAVE_WAITING = formProblem("save-waiting", "formSaveWaiting");
export const REMOVE_FOR_GOOD = formProblem("confirm", "formRemoveForGood");
export const SAVE = formProblem("save", "formSave");
export const KEEP = formProblem("keep", "formKeep");
export const DISCARD = formProblem("discard", "formDiscard");
export const KEEP_BOTH = formProblem("both", "formKeepBoth");
export const ROW_REMOVED = formProblem("removed", "formRowRemoved");
export const CONFIRM = formProblem("confirm", "formConfirm");
export const ROW_DISPLACED = formProblem("changed", "formRowDisplaced");
/** The field shows this problem with the value that is stored at that moment. */
export const CHANGED = formProblem("changed", "formEmptied");

/* The questions about the meaning of a text, each with its wording that does not name Enter. */
const DOUBTS = new Map<unknown, Message["key"]>([
    ["formMeanings", "formWhichMeaning"],
    ["formYear", "formWhichYear"],
]);

/** Whether a problem asks what the user means by a text. */
export const isDoubt = (problem: Problem | undefined): boolean => DOUBTS.has(problem && messageOf(problem)?.key);

/** Returns a problem as it is worded while Enter would not answer it. That key may press the next button instead. */
export function withoutEnter(problem: Problem): Problem {
    const message = messageOf(problem);
    const key = DOUBTS.get(message?.key);
    return key ? formProblem(problem.code, key, ...message!.values) : problem;
}

/** Returns the problem that a user sees for a rejection. */
export function problemOf(rejected: Problem & Labelled): Problem {
    const { reason, code, key, unlabelled } = rejected;
    if (!isTechnical(rejected)) {
        return key === undefined
            ? { reason, code, ...(unlabelled && { unlabelled }) }
            : { reason, code, key, arguments: rejected.arguments };
    }
    console.warn(`Thalweg: ${reason}`);
    return formProblem(code, code === "invalid-value" ? "formInvalid" : "formFailed");
}
