// The state of a field: what its controls show, and why that is not in the document. `next` in transitions.ts takes this state and an
// event (events.ts), and returns the next state with the effects that the field must perform. None of them uses the page or the document.
//
// Invariant: a value that the user has entered stays in its controls until it is stored, the user discards it, or the status gets it.
// A typed value replaces only a stored one that the user has seen or was asked about.
//
// Example: Ada and Bob both see the quantity 10.
//
//   what happens                     event            entry          stored  seen  effect
//   Ada types 12                     type             editing        10      10
//   Bob's 15 arrives                 read, compared   editing        15      10    none, so her control keeps 12
//   Ada leaves the control           leave            held: CHANGED  15      10    none; the field shows Bob's 15, and asks
//   Ada presses Enter                enter            held: CHANGED  15      10    write
//   her edit changes the document    read, compared   stored         12      12    showStored
//
// Without Bob's edit, `seen` would have had the stored value, and `leave` would have written 12 without a question.

import { sameJson } from "../../internal/json.js";
import { INVALID_ROW } from "../../internal/rejections.js";
import type { Problem } from "../options.js";
import { BLOCKED, CHANGED, INVALID_VALUE, isDoubt, UNFINISHED } from "./problems.js";

/** The document has the value. A `notice` is an error that is not about this text, such as the rejection of a choice. */
export interface Stored {
    readonly kind: "stored";
    /** Whether the user has typed the value again. Their spelling stays while they are in its control. */
    readonly verbatim?: boolean;
    readonly notice?: Problem | undefined;
}

/** The controls have a value that the document lacks. */
export type Entered =
    /** It is written when the user has finished it. `paused` tells that something has interrupted them since their last input. */
    | { readonly kind: "editing"; readonly paused?: true; readonly notice?: Problem | undefined }
    /** It is finished, valid and confirmed, and waits for the Save button of its group. */
    | { readonly kind: "staged"; readonly notice?: Problem | undefined }
    /** It could not be written, or the user has to confirm it. */
    | { readonly kind: "held"; readonly problem: Problem };

/** How far a value is on its way into the document. steps.ts has the rules for that way. */
export type Step = Stored | Entered;

/**
 * What the controls of a field show. Usually that is the stored value or the user's, and so only a step. The other kinds exclude each
 * other. Each has the steps that are possible for it: a city that has lost its option can be held with a question, or staged for Save.
 */
export type Entry =
    | Step
    /** A script has set the value without an event, and no Save button would confirm it. So the user is asked. */
    | { readonly kind: "scripted"; readonly step: Entered }
    /** A script has set a default, or has formatted the stored value. The text stays, but only a Save button takes it. */
    | { readonly kind: "prefilled"; readonly step: Stored; readonly text: string }
    /** The user's change of another field has removed the stored value's option from a select, and they have chosen none since. */
    | { readonly kind: "optionLost"; readonly step: Entered }
    /** A script has reported that loss as a choice, so that even a `required` select may be empty. */
    | { readonly kind: "emptied"; readonly step: Entered }
    /** An invalid row has rejected words of a `SharedString`. The control has them, and writes nothing until the row is corrected. */
    | { readonly kind: "waitingWords"; readonly step: Stored; readonly problem: Problem };

/** What had arrived just before the user's first key: the value that they have edited, or the row that their keys have reached. */
export type Unnoticed = "value" | "row";

export interface EntryState<E extends Entry = Entry> {
    readonly entry: E;
    /** Whether the field has a Save button. The effect `write` then only stages the value. */
    readonly grouped?: boolean;
    /** Whether the user may edit the field. */
    readonly enabled: boolean;
    readonly stored: unknown;
    /** The stored value that the controls have last shown. For a rejected value, those before each edit that was pending. */
    readonly seen: readonly unknown[];
    /** What `seen` was before the controls showed the stored value. */
    readonly seenBefore: readonly unknown[];
    readonly unnoticed?: Unnoticed | undefined;
    /** The text that was waiting when another user created the field's object, or changed the field. */
    readonly own: string | undefined;
    /** Whether the field's object is missing. */
    readonly missing: boolean;
    /** The user's latest value that an edit has put into the document, until they type again or press Escape. */
    readonly written?: unknown;
    /** Why a stored value makes its linked row invalid. */
    readonly violation?: { readonly problem: Problem; readonly value: unknown } | undefined;
}

export const STORED: Stored = { kind: "stored" };
const isBlank = (value: unknown) => value === false || String((value as string | undefined) ?? "") === "";

export const INITIAL: EntryState<Step> = {
    entry: STORED,
    enabled: true,
    stored: undefined,
    seen: [],
    seenBefore: [],
    own: undefined,
    missing: false,
};

export const stepOf = ({ entry }: EntryState): Step => ("step" in entry ? entry.step : entry);

/** Whether nothing keeps the entered value from being written, once the user has finished it or pressed its Save button. */
export const isWritable = (state: EntryState): boolean =>
    state.enabled && ["editing", "staged"].includes(stepOf(state).kind);

/** Returns why the value is held, if it is. */
export function heldFor(state: EntryState): Problem | undefined {
    const step = stepOf(state);
    return step.kind === "held" ? step.problem : undefined;
}

/** Whether the stored value is one that the controls have not shown. */
export const isOutdated = ({ seen, stored }: EntryState): boolean => !seen.some((each) => sameJson(each, stored));

/** Whether the entered value would replace work that the user has not seen. The empty fields of a new object are no work. */
export function competes(state: EntryState): boolean {
    const { stored, seen, missing } = state;
    return isBlank(stored) ? !missing && seen.length > 0 && !seen.some(isBlank) : isOutdated(state);
}

/** Returns the question that the user must answer before the entered value is written. */
export function questionOf(state: EntryState): Problem | undefined {
    const problem = heldFor(state);
    return problem === CHANGED || isDoubt(problem) || problem === UNFINISHED ? problem : undefined;
}

/** Returns why the value is not in the document. */
export function problemIn(state: EntryState): Problem | undefined {
    const { entry, enabled, violation, stored } = state;
    const step = stepOf(state);
    if (entry.kind === "waitingWords") {
        return entry.problem;
    }
    if (step.kind === "stored") {
        return step.notice ?? (violation && sameJson(violation.value, stored) ? violation.problem : undefined);
    }
    return !enabled ? BLOCKED : step.kind === "held" ? step.problem : step.notice;
}

/** Whether the value was rejected for another field of its node, so that the next edit of such a field must include it. */
export const waitsForRow = (state: EntryState): boolean =>
    state.entry.kind === "waitingWords" || (state.enabled && heldFor(state)?.code === INVALID_ROW);

/** Whether a linked table has refused the value. It may accept it with another value of its row. */
export const isRefused = (state: EntryState): boolean => state.enabled && heldFor(state)?.code === INVALID_VALUE;

/** Whether the stored number is the user's latest one with fewer decimals. */
export function isRounded(state: EntryState): boolean {
    const { written, stored } = state;
    const decimalsOf = (value: unknown) =>
        /^-?\d+(?:\.(\d+))?$/.exec(String(value))?.map((digits = "") => digits.length)[1] ?? NaN;
    const difference = Math.abs(Number(written) - Number(stored));
    return (
        stepOf(state).kind === "stored" &&
        decimalsOf(written) > decimalsOf(stored) &&
        difference > 0 &&
        difference < 10 ** -decimalsOf(stored)
    );
}
