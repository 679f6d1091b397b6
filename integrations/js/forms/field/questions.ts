// Finds what the user must be asked before an entered value is written.

import { sameJson } from "../../internal/json.js";
import { isSecret } from "../../internal/secrets.js";
import { formProblem } from "../../internal/wording.js";
import { competes, type EntryState, type Unnoticed } from "../model/entry.js";
import type { Doubt, Findings } from "../model/events.js";
import { mergeWords } from "../model/merge.js";
import { DISCARD, KEEP_BOTH, ROW_DISPLACED, SAVE } from "../model/problems.js";
import type { Slot } from "../model/sources.js";
import {
    hasPartialYear,
    isTyping,
    kindOf,
    plainDigits,
    separatorIn,
    separatorOf,
    type Control,
    type Parsed,
} from "../model/values.js";
import type { Answer, Problem } from "../options.js";
import type { Scope } from "../scope.js";
import { wordsOf } from "./origin.js";

/** What the user has entered for a field. */
export interface Input {
    readonly slot: Slot;
    readonly parsed: Parsed;
    readonly text: string;
    /** The control that has this text. It is missing if a component has converted the text. */
    readonly control: Control | undefined;
}

function yearDoubt({ slot, parsed, control }: Input): Doubt | undefined {
    const year = "value" in parsed && hasPartialYear(parsed.value, control, slot) && String(parsed.value).slice(0, 4);
    return year && !String(slot.get()).startsWith(year)
        ? { problem: formProblem("year", "formYear", String(Number(year))), readings: [] }
        : undefined;
}

function numberDoubt({ slot, text, control }: Input): Doubt | undefined {
    const [typed, whole, mark, digits = ""] = /^([+-]?[1-9]\d{0,2})([.,])(\d{3})$/.exec(plainDigits(text)) ?? [];
    const { type, format } = kindOf(control, slot);
    const isInteger = format === "integer";
    if (
        !typed ||
        !control ||
        !isTyping(control) ||
        control.type === "number" ||
        (type !== "number" && format !== "decimal" && !isInteger)
    ) {
        return undefined;
    }
    const separator = separatorOf(control);
    if (
        mark === separator &&
        (isInteger ? digits !== "000" : mark === separatorIn(control.ownerDocument.defaultView?.navigator.language))
    ) {
        return undefined;
    }
    const decimal = `${whole}${separator}${digits}`;
    // With three decimals, the label and the saved text would have two meanings themselves. Only the label
    // gets a fourth one, because a field may limit their number.
    const label = digits.endsWith("0") ? decimal.replace(/[.,]000$|0+$/, "") : `${decimal}0`;
    const both = [
        { label, text: digits.endsWith("0") ? label : decimal },
        { label: `${whole}${digits}`, text: `${whole}${digits}` },
    ];
    const readings = mark === separator ? both : both.toReversed();
    return {
        problem: formProblem("ambiguous", "formMeanings", typed, ...readings.map((each) => each.label)),
        readings,
    };
}

/** Returns why a typed value may not be what the user means. */
export const doubtOf = (input: Input): Doubt | undefined => yearDoubt(input) ?? numberDoubt(input);

/**
 * Returns the text of a `textarea` with both the user's changes and those that have arrived, if there is one.
 *
 * @param joins whether it may have two insertions at one place
 */
export function merge({ text, control }: Input, { seen, stored }: EntryState, joins = false): string | undefined {
    const [base] = seen;
    if (
        control?.localName !== "textarea" ||
        seen.length !== 1 ||
        typeof base !== "string" ||
        typeof stored !== "string"
    ) {
        return undefined;
    }
    const merged = mergeWords(base, text, stored, joins);
    // Browsers check the length only of what a user has typed.
    const { maxLength } = control as HTMLTextAreaElement;
    return merged && maxLength > 0 && merged.length > maxLength ? undefined : merged;
}

export function findingsOf(input: Input, state: EntryState): Findings {
    const { parsed } = input;
    const doubt = doubtOf(input);
    const replaces = doubt !== undefined || ("value" in parsed && !sameJson(parsed.value, state.stored));
    return { doubt, replaces, merged: replaces && competes(state) ? merge(input, state) : undefined };
}

/** Returns the question that shows the stored value beside the entered one. */
export function conflictOf(controls: readonly Element[], slot: Slot, unnoticed: Unnoticed | undefined): Problem {
    const words = controls.some(isSecret) ? "•••" : String(wordsOf(slot.get(), controls as Control[], slot));
    if (unnoticed === "row") {
        return words === "" || typeof slot.get() === "boolean"
            ? ROW_DISPLACED
            : formProblem("changed", "formValueDisplaced", words);
    }
    return words === ""
        ? formProblem("changed", unnoticed ? "formJustEmptied" : "formEmptied")
        : formProblem("changed", unnoticed ? "formJustChanged" : "formChanged", words);
}

/**
 * Returns the readings of a doubt, or else the choice between saving and discarding.
 *
 * @param save receives the text of a reading, or that with both changes
 * @param both returns the latter if there is one. It is asked again, because components keep answers whose labels stay
 */
export function answersTo(
    doubt: Doubt | undefined,
    scope: Scope,
    save: (text?: string) => void,
    discard: () => void,
    both?: () => string | undefined,
    accept = SAVE,
): Answer[] {
    if (doubt?.readings.length) {
        return doubt.readings.map(({ label, text }) => ({ label, choose: () => save(text) }));
    }
    const answers = [
        { label: scope.describe(accept), choose: () => save() },
        { label: scope.describe(DISCARD), choose: discard },
    ];
    return both?.()
        ? [...answers, { label: scope.describe(KEEP_BOTH), choose: () => void (both() && save(both())) }]
        : answers;
}
