// Decides where a page shows a rejected edit, and which controls get their values back. It uses neither the page nor the document.

import type { Outcome } from "../stores/shown.js";
import type { Field } from "./field.js";
import type { Group } from "./group.js";
import type { NewRow } from "./new-row.js";
import type { Problem } from "./options.js";
import { INVALID_ROW, OTHER_INVALID } from "./problems.js";

/** A bound field, with what a rejection has to do with it. */
export interface Candidate {
    readonly field: Field;
    readonly name: string;
    readonly node: unknown;
    /** Whether the user types directly into a string. Such words do not return to their control. */
    readonly isString?: boolean;
    readonly hasProblem?: boolean;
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
    readonly group?: Group | undefined;
    /** Whether the user has cancelled its group after Save, and may not look at these controls any more. */
    readonly left?: boolean;
}

/** A rejection, and what a page has. */
export interface Facts {
    readonly problem: Problem;
    /** The field that the rejection names. */
    readonly path?: string | undefined;
    /** The number of its edits. */
    readonly edits: number;
    /** How many of them the user has entered, and no button has set. */
    readonly entered: number;
    /** The new row whose empty controls can take the rejected one. */
    readonly newRow?: NewRow | undefined;
    /** The groups whose Save was taken back. */
    readonly saves: readonly { readonly group: Group; readonly left: boolean }[];
    readonly candidates: readonly Candidate[];
}

export type Action =
    /** `return` gives a field its value back, and `notice` only shows the problem. Without one, the field's group shows it. */
    | { readonly type: "return" | "notice"; readonly field: Field; readonly problem: Problem | undefined }
    /** The field forgets its latest edit, or the earlier value. */
    | { readonly type: "forget" | "forgetEarlier"; readonly field: Field }
    | { readonly type: "refill"; readonly row: NewRow }
    | { readonly type: "endSave" | "explain"; readonly group: Group }
    /** The status need not show the reason, nor the work if the controls of these fields have all of it. */
    | { readonly type: "hide"; readonly withWork: boolean; readonly fields: readonly Field[] }
    /** No control shows the problem. */
    | { readonly type: "report"; readonly problem: Problem };

/** Whether a path ends with the name of a field. */
export const endsWithName = (path: string | undefined, name: string): boolean => `.${path}`.endsWith(`.${name}`);

/** Returns what has become of a rejection, and what the page has to do, in that order. */
export function route(facts: Facts): { readonly outcome: Outcome; readonly actions: readonly Action[] } {
    const { newRow, candidates, saves } = facts;
    if (newRow) {
        return { outcome: "shown", actions: [{ type: "refill", row: newRow }] };
    }
    const reverted = candidates.filter((each) => each.reverted);
    const corrected = candidates.find((each) => each.corrected);
    if (corrected && reverted.length === 0) {
        // The service will decide on the later value.
        return { outcome: "corrected", actions: [{ type: "forgetEarlier", field: corrected.field }, { type: "hide", withWork: facts.edits === 1, fields: [] }] };
    }
    // The values of a group that the user has left go to the status.
    const takenBack = reverted.filter(({ left }) => !left);
    const hasName = ({ name }: Candidate) => endsWithName(facts.path, name);
    // The index of a row in the path may be outdated, so the edits of this page count first.
    const named = takenBack.some(hasName) ? [] : candidates.filter(({ hasPath, left }) => hasPath && !left);
    const others = otherInvalidFields(facts, takenBack);
    const problem = others ? OTHER_INVALID : facts.problem;
    const groups = saves.filter(({ left }) => !left).map(({ group }) => group);
    // A group shows the reason once: at the field that it names, or else at its button.
    const withPath = takenBack.filter(({ hasPath }) => hasPath);
    const blamed = others ? [] : [...named, ...withPath.length > 0 ? withPath : takenBack.filter(hasName)];

    const show = (each: Candidate): Action => {
        const isSilent = groups.includes(each.group!) && !blamed.includes(each);
        const own = hasName(each) ? problem : each.retriedAfter ?? problem;
        return { type: each.reverted ? "return" : "notice", field: each.field, problem: isSilent ? undefined : own };
    };
    const isForgotten = (each: Candidate) => each.reverted && (each.left || each.discarded);
    const withWork = groups.length > 0 || facts.entered <= takenBack.filter(({ isString }) => !isString).length;
    const isShown = groups.length + takenBack.length + named.length > 0;
    return {
        outcome: takenBack.some(({ repeated }) => repeated) ? "repeated" : "shown",
        actions: [
            ...others ?? [],
            ...saves.map(({ group }): Action => ({ type: "endSave", group })),
            ...reverted.filter(isForgotten).map(({ field }): Action => ({ type: "forget", field })),
            ...[...new Set([...takenBack, ...named])].filter((each) => !isForgotten(each)).map(show),
            ...groups.map((group): Action => ({ type: "explain", group })),
            isShown ? { type: "hide", withWork, fields: takenBack.map(({ field }) => field) } : { type: "report", problem },
        ],
    };
}

/* A link lists the other invalid attributes as "name: message; …". Returns their notices, unless one of them has no certain field. */
function otherInvalidFields({ problem: { code, reason }, candidates }: Facts, [edited]: readonly Candidate[]): Action[] | undefined {
    if (code !== INVALID_ROW || !edited) {
        return undefined;
    }
    const notices: Action[] = [];
    for (const part of reason.split(/; (?=[\w.]+: )/)) {
        // The reason does not tell whether it is about a row or its parent.
        const [found, namesake] = candidates.filter(({ name }) => part.startsWith(`${name}: `));
        if (!found || namesake || found.node !== edited.node || found.reverted && !found.left) {
            return undefined;
        }
        if (!found.hasProblem) {
            notices.push({ type: "notice", field: found.field, problem: { code, reason: part.slice(`${found.name}: `.length) } });
        }
    }
    return notices;
}
