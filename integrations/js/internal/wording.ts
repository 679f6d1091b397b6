// The texts of forms. The option `describe` translates them by their codes, and `thalweg/elements` by their keys.

import type { Problem } from "../forms/options.js";

export const TEXTS = {
    formRequired: "Enter a value.",
    formInvalid: "Enter a valid value.",
    formInteger: "Enter a whole number.",
    formUngrouped: (example: string) => `Enter a whole number without a separator, such as ${example}.`,
    formNumber: (example: string) => `Enter a number such as ${example}.`,
    formAmbiguous: (typed: string, one: string, other: string) =>
        `${typed} can mean ${one} or ${other}. Enter one of these.`,
    formDate: (example: string) => `Enter a value such as ${example}.`,
    formBlocked: "This cannot be edited at present.",
    formFailed: "This could not be saved.",
    formUnfinished: "This value is not saved yet. Please check it.",
    formIncomplete: "Fill in the related fields to save this value.",
    formReturned: "This was not saved:",
    formDismiss: "Dismiss",
    formMeanings: (typed: string, one: string, other: string) =>
        `${typed} can mean ${one} or ${other}. Enter confirms ${one}.`,
    formYear: (year: string) => `Do you mean the year ${year}? Type all four digits, or confirm it with Enter.`,
    formWhichMeaning: (typed: string, one: string, other: string) => `${typed} can mean ${one} or ${other}.`,
    formWhichYear: (year: string) => `Do you mean the year ${year}? If not, type all four digits.`,
    formChanged: (value: string) => `While you were typing, this was changed to “${value}”.`,
    formEmptied: "While you were typing, this was emptied.",
    formJustChanged: (value: string) => `Just before you typed, this was changed to “${value}”.`,
    formJustEmptied: "Just before you typed, this was emptied.",
    formRowDisplaced: "This row has only just been added or moved here.",
    formValueDisplaced: (value: string) =>
        `This row has only just been added or moved here. It has the value “${value}”.`,
    formOtherInvalid: "This is saved when the marked fields are corrected.",
    formSave: "Save my value",
    formKeep: "Keep my value",
    formDiscard: "Discard my value",
    formKeepBoth: "Keep both",
    formConfirm: "Are you sure?",
    formRowRemoved: "This row was removed. What you type here is not saved. Press Escape to go on.",
    formSendWaiting:
        "Your latest changes are not saved yet. This will be sent as soon as they are. If you send it now, they may be lost.",
    formSendFailed: "One of your changes is not saved, so this has not been sent. Please check your changes.",
    formSendAnyway: "Send anyway",
    formLeaveWaiting:
        "Your latest changes are not saved yet. The link will open as soon as they are. If you leave now, they may be lost.",
    formLeaveFailed: "One of your changes is not saved, so the link has not been opened. Please check your changes.",
    formLeaveAnyway: "Leave anyway",
    formCancel: "Cancel",
    formBecauseOf: (label: string) => `This was not saved because of the field “${label}”.`,
    formSaveWaiting: "Your changes are not saved yet. They will be saved as soon as possible, even if you cancel now.",
    formRemoveForGood: "Remove this entry for good? Data that this form does not show is deleted with it.",
    formRounded: (typed: string, saved: string) => `${typed} was saved as ${saved}.`,
    formUnshared: "This cannot be entered here, because other users would see it.",
};

/** Identifies a text in every language. */
export interface Message {
    readonly key: keyof typeof TEXTS;
    readonly values: readonly string[];
}

const messages = new WeakMap<Problem, Message>();

/** Returns the message of a problem, or undefined if a rule or the browser has written it. */
export const messageOf = (problem: Problem): Message | undefined => messages.get(problem);

export function textOf({ key, values }: Message, texts: typeof TEXTS): string {
    const text: string | ((...values: string[]) => string) = texts[key];
    return typeof text === "string" ? text : text(...values);
}

export function formProblem(code: Problem["code"], key: Message["key"], ...values: string[]): Problem {
    const problem = { code, reason: textOf({ key, values }, TEXTS) };
    messages.set(problem, { key, values });
    return problem;
}

/** Importing `thalweg/elements` sets `translate`, so that forms use its messages. Those who are `waiting` then show their texts again. */
export const wording: {
    translate?: (problem: Problem, element: Element | undefined) => string;
    readonly waiting: Set<() => void>;
} = { waiting: new Set() };
