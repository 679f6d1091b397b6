// Decides where a page shows a rejected edit, and which controls get their values back. It uses neither the page nor the document.

import { INVALID_ROW, LATE_WRITE } from "../../internal/rejections.js";
import { formProblem } from "../../internal/wording.js";
import type { Outcome, WaitingWork } from "../../stores/shown.js";
import type { UnsentEdit } from "../../thalweg.js";
import type { Problem } from "../options.js";

/** The types of a page's objects. `route` only compares these objects, and names them in its actions. */
export interface Parts {
    readonly field: unknown;
    readonly group: unknown;
    readonly row: { readonly isCorrected: boolean };
}

/** A bound field, with what a rejection has to do with it. */
export interface Candidate<P extends Parts> {
    readonly field: P["field"];
    readonly name: string;
    readonly label: string;
    /** The rejected edits that have written it. */
    readonly edits?: readonly UnsentEdit[];
    /** Whether the user types directly into a string. Such words return to their control only to wait for an invalid row. */
    readonly isString?: boolean;
    /** Whether the rejection has taken back its latest edit. */
    readonly reverted?: boolean;
    /** Whether the rejection is about an earlier value, which the user has replaced since. */
    readonly corrected?: boolean;
    /** Whether the rejection's path is that of the field, and cannot have been that of another row. */
    readonly hasPath?: boolean;
    /** Whether the form has sent the value again by itself. */
    readonly repeated?: boolean;
    /** Whether the user has discarded such a value since. */
    readonly discarded?: boolean;
    /** The problem that the value had before it was sent again. */
    readonly retriedAfter?: Problem | undefined;
    readonly group?: P["group"] | undefined;
    /** Whether the user has cancelled its group after Save, and may not look at these controls any more. */
    readonly left?: boolean;
}

/** A rejection, and what a page has. */
export interface Facts<P extends Parts> {
    readonly problem: Problem;
    /** The field that the rejection names. */
    readonly path?: string | undefined;
    /** The edits that the user has entered, and no button has set. */
    readonly entered: readonly UnsentEdit[];
    /** The row whose addition is rejected, if the page can add it again or give it back to its controls. */
    readonly row?: P["row"] | undefined;
    /** The rejected work, if it is in no field and waits for an invalid row. */
    readonly waiting?: WaitingWork | undefined;
    /** The groups whose Save was taken back. If that was in an `earlier` page, they do not know the rows that it has removed. */
    readonly saves: readonly { readonly group: P["group"]; readonly left: boolean; readonly earlier?: boolean }[];
    readonly candidates: readonly Candidate<P>[];
}

export type Action<P extends Parts> =
    /** `return` gives a field its value back, and `notice` only shows the problem. Without one, the field's group shows it. */
    | { readonly type: "return" | "notice"; readonly field: P["field"]; readonly problem: Problem | undefined }
    /** The field forgets its latest edit, or the earlier value. */
    | { readonly type: "forget" | "forgetEarlier"; readonly field: P["field"] }
    | { readonly type: "addAgain" | "refill"; readonly row: P["row"] }
    | { readonly type: "wait"; readonly work: WaitingWork }
    | { readonly type: "endSave" | "explain"; readonly group: P["group"] }
    /** The status need not show the reason, nor the work if the controls of these fields have all of it. */
    | { readonly type: "hide"; readonly withWork: boolean; readonly fields: readonly P["field"][] }
    /** No control shows the problem. */
    | { readonly type: "report" };

/** Whether a path ends with the name of a field. */
export const endsWithName = (path: string | undefined, name: string): boolean => `.${path}`.endsWith(`.${name}`);

/** Whether the control of a field gets its rejected work back. */
export const takesBack = ({ isString }: Candidate<Parts>, { code }: Problem): boolean =>
    !isString || code === INVALID_ROW;

/* Returns the fields at which the reason appears, if the rejection names one. */
function blamedBy<P extends Parts>(
    { problem, path, candidates }: Facts<P>,
    takenBack: readonly Candidate<P>[],
): Candidate<P>[] {
    if (problem.code === INVALID_ROW) {
        // The invalid fields have their own marks.
        return [];
    }
    // The index of a row in the path may be outdated, so the edits of this page count first.
    const namesakes = takenBack.filter(({ name }) => endsWithName(path, name));
    const withPath = (namesakes.length > 0 ? takenBack : candidates).filter(({ hasPath, left }) => hasPath && !left);
    return withPath.length > 0 ? withPath : namesakes;
}

/** Returns what has become of a rejection, and what the page has to do, in that order. */
export function route<P extends Parts>(
    facts: Facts<P>,
): { readonly outcome: Outcome; readonly actions: readonly Action<P>[] } {
    const { problem, row, waiting, candidates, saves } = facts;
    const reverted = candidates.filter((each) => each.reverted);
    const isCovered = (by: readonly Candidate<P>[]) =>
        facts.entered.every((edit) => by.some(({ edits }) => edits?.includes(edit)));
    if (waiting) {
        return { outcome: "shown", actions: [{ type: "wait", work: waiting }] };
    }
    if (row && reverted.length === 0) {
        return row.isCorrected
            ? {
                  outcome: "corrected",
                  actions: [
                      { type: "addAgain", row },
                      { type: "hide", withWork: true, fields: [] },
                  ],
              }
            : { outcome: "shown", actions: [{ type: "refill", row }] };
    }
    const corrected = candidates.filter((each) => each.corrected);
    if (corrected.length > 0 && reverted.length === 0 && isCovered(corrected)) {
        // The service will decide on the later values.
        const forgotten = corrected.map(({ field }): Action<P> => ({ type: "forgetEarlier", field }));
        return { outcome: "corrected", actions: [...forgotten, { type: "hide", withWork: true, fields: [] }] };
    }
    // The values of a group that the user has left go to the status.
    const takenBack = reverted.filter(({ left }) => !left);
    const groups = saves.filter(({ left }) => !left).map(({ group }) => group);
    const blamed = blamedBy(facts, takenBack);
    const problemAt = (each: Candidate<P>): Problem | undefined => {
        if (blamed.includes(each) || problem.code === LATE_WRITE) {
            return problem;
        }
        // A group shows the reason once: at the field that it names, or else at its button.
        if (groups.includes(each.group!)) {
            return undefined;
        }
        return each.retriedAfter ?? (blamed[0] ? formProblem(problem.code, "formBecauseOf", blamed[0].label) : problem);
    };
    const isForgotten = (each: Candidate<P>) => each.reverted && (each.left || each.discarded);
    const shown = [...new Set([...takenBack, ...blamed])];
    // One rejection has all late writes, also those of other batches than the Save.
    const withWork =
        (groups.length > 0 && problem.code !== LATE_WRITE && !saves.some(({ earlier }) => earlier)) ||
        isCovered([...corrected, ...takenBack.filter((each) => takesBack(each, problem))]);
    const isShown = groups.length + shown.length > 0;
    return {
        outcome: takenBack.some(({ repeated }) => repeated) ? "repeated" : "shown",
        actions: [
            ...saves.map(({ group }): Action<P> => ({ type: "endSave", group })),
            ...reverted.filter(isForgotten).map(({ field }): Action<P> => ({ type: "forget", field })),
            ...shown
                .filter((each) => !isForgotten(each))
                .map((each): Action<P> => ({
                    type: each.reverted ? "return" : "notice",
                    field: each.field,
                    problem: problemAt(each),
                })),
            ...groups.map((group): Action<P> => ({ type: "explain", group })),
            isShown ? { type: "hide", withWork, fields: takenBack.map(({ field }) => field) } : { type: "report" },
        ],
    };
}
