// The state machine of a field: what happens to a value that the user has entered. It uses neither the page nor the document.

import { sameJson } from "../../internal/json.js";
import { INVALID_ROW, LATE_WRITE } from "../../internal/rejections.js";
import type { Problem } from "../options.js";
import { BLOCKED, CHANGED, INCOMPLETE, INVALID_VALUE, isDoubt, UNFINISHED } from "./problems.js";
import type { Parsed } from "./values.js";

/** What the controls of a field show. A notice is an error that is not about this text, such as the rejection of a choice. */
export type Entry =
    /** The stored value. With `verbatim`, the user has typed it again, and it stays as it is while they are in its control. */
    | { readonly kind: "stored"; readonly verbatim?: boolean; readonly notice?: Problem | undefined }
    /** A value that is written when the user has finished it. `paused` tells that something has interrupted them since their last input. */
    | { readonly kind: "editing"; readonly paused?: true; readonly notice?: Problem | undefined }
    /** A value that is finished, valid and confirmed, and waits for the Save button of its group. */
    | { readonly kind: "staged"; readonly notice?: Problem | undefined }
    /** A value that could not be written, or that the user has to confirm. */
    | { readonly kind: "held"; readonly problem: Problem };

/** What had arrived just before the user's first key: the value that they have edited, or the row that their keys have reached. */
export type Unnoticed = "value" | "row";

export interface EntryState {
    readonly entry: Entry;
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
    /** The latest text that a script has set without an event. The user is asked about it, or only Save takes it. */
    readonly scripted?: { readonly text: string; readonly use?: "ask" | "save" } | undefined;
    /**
     * A select has `lost` the option of the stored value through the user's change of another field, and they have chosen none since.
     * It is `emptied` once a script has reported that, so that even a `required` one may be empty.
     */
    readonly option?: "lost" | "emptied" | undefined;
    /**
     * The choices when the controls last showed the stored value; undefined if they must show it anew. A click checks a control before
     * `change` reports that, and a framework can render in between. So choices are shown again only if they or the value differ.
     */
    readonly choices?: readonly unknown[] | undefined;
}

/** The stored value was read. `text` is that of the controls. */
interface Read {
    readonly type: "read";
    readonly value: unknown;
    readonly missing: boolean;
    readonly isList: boolean;
    readonly text: string;
}

/** The entered value was compared with the stored one. This follows `read`, whose effects can change the text. */
interface Compared {
    readonly type: "compared";
    readonly result: "equal" | "different" | "invalid";
    /** Whether `read` has found a new value. */
    readonly changed: boolean;
    /** Whether the text must stay in its control, because the user is there or the browser does not reveal it. */
    readonly pinned: boolean;
    readonly text: string;
}

/** Why a typed text may not be what the user means. */
export interface Doubt {
    readonly problem: Problem;
    /** The meanings of a number, first that of the page's language. */
    readonly readings: readonly { readonly label: string; readonly text: string }[];
}

/** What is known about the entered value when the user finishes it. */
export interface Findings {
    /** Whether writing it would change the stored value. */
    readonly replaces?: boolean;
    readonly doubt?: Doubt | undefined;
    /** The text with both the user's changes and those that have arrived, if these are at different places. */
    readonly merged?: string | undefined;
}

/** `submit` is an action of the whole form, and `save` that of a group. `enter` is also the button that confirms a value. */
export interface Finished extends Findings {
    readonly type: "leave" | "submit" | "save" | "enter";
}

/** The user has changed the text. */
interface Typed {
    readonly type: "type";
    /** The outdated value that the control had, if they have begun before the binding. */
    readonly rendered?: string | undefined;
    /** They may have meant the previous value or row. */
    readonly unnoticed?: Unnoticed | undefined;
}

/** A control has reported a choice. The findings are those of a text that the user was typing before. */
interface Choose extends Findings {
    readonly type: "choose";
    readonly parsed: Parsed;
    /** Whether a key is taking the user through the values of the control. */
    readonly browsing: boolean;
    readonly unnoticed?: Unnoticed | undefined;
}

/** An edit of a field. */
export interface Sent {
    /** It is missing if the user has typed into a string. */
    readonly text: string | undefined;
    readonly value: unknown;
    readonly chosen: boolean;
    /** The stored values that the user knew of. */
    readonly seen: readonly unknown[];
    /** Those of its operations. */
    readonly ids: readonly unknown[];
    /** For a string whose control has not seen the rejection: its text with the rejected words. */
    readonly words?: string | undefined;
}

/** The service has rejected an edit. `sent` is the field's latest value, if that was taken back. */
interface Rejected {
    readonly type: "rejected";
    /** It is missing if the field's group shows it. */
    readonly problem: Problem | undefined;
    readonly sent: Sent | undefined;
}

/** What the controls of `bindForm` report beside the user's values. */
type ControlEvent =
    /** A script has set a text. It is a `value` unless it only formats the stored one, is a default, or does not count at this time. */
    | { readonly type: "script"; readonly text: string; readonly meaning: "value" | "forSave" | "none" }
    /** A select has lost its option, and shows this text. */
    | { readonly type: "optionLost"; readonly text: string }
    /** The controls show the stored value. */
    | { readonly type: "shown"; readonly choices: readonly unknown[]; readonly changed: boolean }
    /** They have got other choices. `reportsLoss` tells that a script has reported the loss of an option with them. */
    | { readonly type: "picked"; readonly reportsLoss: boolean }
    /** The user has typed over the text of a script. */
    | { readonly type: "input" };

export type EntryEvent =
    | ControlEvent
    | Read
    | Compared
    | Finished
    | Choose
    | Rejected
    | Typed
    /** `blur` is the window's loss of the focus, or a hidden page. */
    | { readonly type: "escape" | "blur" }
    /** The user is back at the text that the controls showed before. */
    | { readonly type: "revert" }
    /** An edit has put the value into the document. It can be that of another field, which has created their object. */
    | { readonly type: "sent"; readonly value: unknown }
    /** The value could be written, but its field has a Save button. */
    | { readonly type: "staged" }
    /** The result of writing a typed value. */
    | { readonly type: "written"; readonly problem: Problem | undefined }
    /** The result of writing a choice. */
    | { readonly type: "chosen"; readonly problem: Problem | undefined }
    | { readonly type: "rights"; readonly enabled: boolean }
    /** The controls have got a value from before this binding. */
    | { readonly type: "restore"; readonly problem: Problem | undefined; readonly seen: readonly unknown[] }
    /** `notice` is an error that returns no text, and `violation` one of the stored value. Without a problem, it is outdated. */
    | { readonly type: "notice" | "violation"; readonly problem: Problem | undefined };

export type Effect =
    | { readonly type: "writeChoice"; readonly parsed: Parsed }
    | { readonly type: "showStored"; readonly changed: boolean }
    | { readonly type: "showText" | "giveBack"; readonly text: string }
    | { readonly type: "write" | "finish" | "refocus" };

type Transition = readonly [EntryState, readonly Effect[]];

const STORED: Entry = { kind: "stored" };
const EDITING: Entry = { kind: "editing" };
const STAGED = { kind: "staged" } as const;
/* Stands for what the user has seen in another row, or in an earlier page. It equals no stored value. */
const UNKNOWN = Symbol("unknown");
const held = (problem: Problem): Entry => ({ kind: "held", problem });
const to = (state: EntryState, entry: Entry, ...effects: Effect[]): Transition => [{ ...state, entry }, effects];
const isBlank = (value: unknown) => value === false || String((value as string | undefined) ?? "") === "";

export const INITIAL: EntryState = {
    entry: STORED,
    enabled: true,
    stored: undefined,
    seen: [],
    seenBefore: [],
    own: undefined,
    missing: false,
};

/** Whether nothing keeps the entered value from being written, once the user has finished it or pressed its Save button. */
export const isWritable = ({ entry, enabled }: EntryState): boolean =>
    enabled && (entry.kind === "editing" || entry.kind === "staged");

/** Whether the stored value is one that the controls have not shown. */
export const isOutdated = ({ seen, stored }: EntryState): boolean => !seen.some((each) => sameJson(each, stored));

/** Whether the entered value would replace work that the user has not seen. The empty fields of a new object are no work. */
export function competes(state: EntryState): boolean {
    const { stored, seen, missing } = state;
    return isBlank(stored) ? !missing && seen.length > 0 && !seen.some(isBlank) : isOutdated(state);
}

/** Returns the question that the user must answer before the entered value is written. */
export function questionOf({ entry }: EntryState): Problem | undefined {
    const problem = entry.kind === "held" ? entry.problem : undefined;
    return problem === CHANGED || isDoubt(problem) || problem === UNFINISHED ? problem : undefined;
}

/** Returns why the value is not in the document. */
export function problemIn({ entry, enabled, violation, stored }: EntryState): Problem | undefined {
    if (entry.kind === "stored") {
        return entry.notice ?? (violation && sameJson(violation.value, stored) ? violation.problem : undefined);
    }
    return !enabled ? BLOCKED : entry.kind === "held" ? entry.problem : entry.notice;
}

/** Whether the value was rejected for another field of its node, so that the next edit of such a field must include it. */
export const waitsForRow = ({ entry, enabled }: EntryState): boolean =>
    enabled && entry.kind === "held" && entry.problem.code === INVALID_ROW;

/** Whether a linked table has refused the value. It may accept it with another value of its row. */
export const isRefused = ({ entry, enabled }: EntryState): boolean =>
    enabled && entry.kind === "held" && entry.problem.code === INVALID_VALUE;

/** Whether the stored number is the user's latest one with fewer decimals. */
export function isRounded({ entry, written, stored }: EntryState): boolean {
    const decimalsOf = (value: unknown) =>
        /^-?\d+(?:\.(\d+))?$/.exec(String(value))?.map((digits = "") => digits.length)[1] ?? NaN;
    const difference = Math.abs(Number(written) - Number(stored));
    return (
        entry.kind === "stored" &&
        decimalsOf(written) > decimalsOf(stored) &&
        difference > 0 &&
        difference < 10 ** -decimalsOf(stored)
    );
}

/** Returns the stored choices of a list with the changes that a user has made to the earlier ones. */
export function withChanges(
    stored: readonly string[],
    earlier: readonly string[],
    chosen: readonly string[],
): string[] {
    const kept = stored.filter((each) => chosen.includes(each) || !earlier.includes(each));
    return [...new Set([...kept, ...chosen.filter((each) => !earlier.includes(each))])];
}

/* Writing a list would take back the choices of others, so the controls show only the user's differences from what they had seen. */
function addedUp(stored: unknown, [seen]: readonly unknown[], text: string): string {
    const earlier = Array.isArray(seen) ? seen.map(String) : [];
    return Array.isArray(stored)
        ? withChanges(stored.map(String), earlier, text.split("\n")).filter(Boolean).join("\n")
        : text;
}

/** Returns the state after an event, and what the field has to do. */
export function next(state: EntryState, event: EntryEvent): Transition {
    const { entry } = state;
    switch (event.type) {
        case "type":
            return type(state, event);
        case "choose":
            return choose(state, event);
        case "rejected":
            return reject({ ...state, written: undefined }, event);
        case "revert":
            return to({ ...state, own: undefined }, { kind: "stored", verbatim: !isOutdated(state) });
        case "escape":
            return escape(state);
        case "leave":
        case "submit":
        case "save":
        case "enter":
            return finish(state, event);
        case "blur":
            return to(state, entry.kind === "editing" ? { ...entry, paused: true } : entry);
        case "sent":
            return [{ ...state, missing: false, own: undefined, written: event.value }, []];
        case "staged":
            return to({ ...state, seen: [state.stored], own: undefined, unnoticed: undefined }, STAGED);
        case "written":
            return to(state, event.problem ? held(event.problem) : STORED);
        case "chosen":
            // The choice stays until the user has filled in the rest of its object.
            return to(
                { ...state, own: undefined },
                event.problem === INCOMPLETE ? held(INCOMPLETE) : { kind: "stored", notice: event.problem },
            );
        case "restore":
            return restore({ ...state, seen: event.seen }, event.problem);
        case "notice":
            return to(
                state,
                entry.kind === "held"
                    ? held(questionOf(state) ?? event.problem ?? entry.problem)
                    : { ...entry, notice: event.problem },
            );
        case "rights":
            return changeRights(state, event.enabled);
        case "read":
            return read(state, event);
        case "compared":
            return compare(state, event);
        case "violation":
            return [{ ...state, violation: event.problem && { problem: event.problem, value: state.stored } }, []];
        default:
            return followControls(state, event);
    }
}

function followControls(state: EntryState, event: ControlEvent): Transition {
    const { scripted, grouped } = state;
    switch (event.type) {
        case "script":
            return event.meaning === "value"
                ? takeScripted(state, event.text)
                : [
                      {
                          ...state,
                          scripted:
                              event.meaning === "forSave" ? { text: event.text, use: "save" } : { text: event.text },
                      },
                      [],
                  ];
        case "optionLost":
            return takeScripted({ ...state, option: "lost" }, event.text);
        case "shown": {
            // A mask may format the same value again.
            const keepsText = !event.changed && scripted?.use !== "ask" && !grouped;
            return [
                { ...state, choices: event.choices, option: undefined, scripted: keepsText ? scripted : undefined },
                [],
            ];
        }
        case "picked":
            return [
                {
                    ...state,
                    choices: undefined,
                    option: event.reportsLoss && state.option === "lost" ? "emptied" : undefined,
                },
                [],
            ];
        case "input":
            return [{ ...state, scripted: scripted?.use ? undefined : scripted }, []];
    }
}

/* In a group, the value of a script counts as entered, as in a form that is submitted. Otherwise the user is asked about it. */
function takeScripted(state: EntryState, text: string): Transition {
    return state.grouped
        ? type({ ...state, choices: undefined, scripted: { text } }, {})
        : to({ ...state, choices: undefined, scripted: { text, use: "ask" } }, held(UNFINISHED));
}

function escape(state: EntryState): Transition {
    const scripted = state.scripted?.use === "save" ? undefined : state.scripted;
    return to(
        { ...state, own: undefined, choices: undefined, option: undefined, written: undefined, scripted },
        STORED,
    );
}

function restore(state: EntryState, problem: Problem | undefined): Transition {
    // The question stays open, although a new page does not know the value that the user had seen.
    const seen = problem === CHANGED && !competes(state) ? [UNKNOWN] : state.seen;
    return to({ ...state, seen }, problem ? held(problem) : EDITING);
}

/* A question has shown the other value, which stays visible. The text is not based on it, and cannot be merged any more. */
function typing(state: EntryState): EntryState {
    const seen = questionOf(state) === CHANGED ? [...state.seen, state.stored] : state.seen;
    return {
        ...state,
        own: undefined,
        written: undefined,
        seen,
        entry: problemIn(state) === CHANGED ? { kind: "editing", notice: CHANGED } : EDITING,
    };
}

function type(state: EntryState, { rendered, unnoticed }: Omit<Typed, "type">): Transition {
    // The keys replace a held value in the wrong row, too.
    const begins = state.entry.kind === "stored" || (state.entry.kind === "held" && unnoticed === "row");
    const seen =
        rendered !== undefined
            ? [rendered]
            : !begins || !unnoticed
              ? []
              : unnoticed === "row"
                ? [UNKNOWN]
                : state.seenBefore;
    const typed = begins ? { ...typing(state), unnoticed } : typing(state);
    return [seen.length > 0 ? { ...typed, seen } : typed, []];
}

function choose(state: EntryState, event: Choose): Transition {
    if (event.browsing) {
        return type(state, event);
    }
    if (state.enabled && !isWritable(state) && event.unnoticed === "row") {
        return to(type(state, event)[0], held(CHANGED));
    }
    if (isWritable(state) && competes(state)) {
        // The user has finished their typing by choosing a suggestion.
        return finish(state, { ...event, type: "submit" });
    }
    if (state.grouped) {
        return [typing(state), [{ type: "write" }]];
    }
    // The choice replaces a value that was held.
    return to({ ...state, own: undefined }, STORED, { type: "writeChoice", parsed: event.parsed });
}

/*
 * A typed value that was taken back returns to its control, where the user can correct it. So does a choice whose object was taken
 * back, perhaps because of another field, or whose row is invalid.
 */
function reject(state: EntryState, { problem, sent }: Rejected): Transition {
    const isTyping = state.entry.kind !== "stored";
    if (problem?.code === LATE_WRITE) {
        return sent?.text === undefined ? [state, []] : rejectLate({ ...state, seen: sent.seen }, sent.text);
    }
    if (sent?.text !== undefined && !isTyping && state.grouped) {
        // The user may correct another field instead.
        return to({ ...state, seen: sent.seen }, { ...STAGED, notice: problem }, { type: "showText", text: sent.text });
    }
    if (
        sent?.text !== undefined &&
        !isTyping &&
        problem &&
        (!sent.chosen || state.missing || problem.code === INVALID_ROW)
    ) {
        const own = Array.isArray(state.stored) ? sent.text : state.own;
        return to({ ...state, seen: sent.seen, own }, held(problem), {
            type: "showText",
            text: addedUp(state.stored, sent.seen, sent.text),
        });
    }
    // The value that has come back is not the work of another user.
    const seen = isTyping && sent ? [...state.seen, ...sent.seen] : state.seen;
    return next({ ...state, seen }, { type: "notice", problem });
}

/* The other value counts as if it had arrived during the typing. A text that the user has begun since then raises the question later. */
function rejectLate(state: EntryState, text: string): Transition {
    if (state.entry.kind !== "stored") {
        return [state, []];
    }
    const show: Effect = { type: "showText", text };
    return state.grouped
        ? to(state, competes(state) ? held(CHANGED) : STAGED, show)
        : to(state, EDITING, show, { type: "finish" });
}

function finish(state: EntryState, event: Finished): Transition {
    const { entry } = state;
    const action = event.type;
    if (entry.kind === "stored") {
        return entry.verbatim
            ? to(state, { ...entry, verbatim: false }, { type: "showStored", changed: false })
            : [state, []];
    }
    if (entry.kind === "staged") {
        return action === "save" ? askOrWrite(state, { ...event, doubt: undefined }) : [state, []];
    }
    const writes =
        entry.kind === "editing" ||
        action === "enter" ||
        (action === "save" && (!questionOf(state) || entry.problem === UNFINISHED)) ||
        // Lists add up.
        (action === "submit" &&
            !questionOf(state) &&
            (waitsForRow(state) || !competes(state) || Array.isArray(state.stored)));
    return writes ? askOrWrite(state, event) : [state, []];
}

/* The meaning of a text is settled first, and then whether it replaces another value. A question that is open counts as confirmed. */
function askOrWrite(state: EntryState, { doubt, replaces, merged }: Findings): Transition {
    const { entry, stored } = state;
    const write: Effect = { type: "write" };
    if (doubt && (entry.kind !== "held" || entry.problem === UNFINISHED)) {
        return to(state, held(doubt.problem));
    }
    const reading = doubt?.readings.slice(0, 1).map(({ text }): Effect => ({ type: "showText", text })) ?? [];
    // While it is held, its own edit would count as seen, and after a rejection the stored value as that of another user.
    const writing = waitsForRow(state) || isRefused(state) ? typing(state) : state;
    const hasAddedUp = Array.isArray(stored) && state.own !== undefined;
    if (!replaces || !competes(state) || hasAddedUp || questionOf(state) === CHANGED) {
        return [hasAddedUp ? { ...writing, seen: [stored] } : writing, [...reading, write]];
    }
    return merged === undefined
        ? to(state, held(CHANGED), ...reading)
        : [{ ...writing, seen: [stored] }, [{ type: "showText", text: merged }, write]];
}

function changeRights(before: EntryState, enabled: boolean): Transition {
    const { entry } = before;
    const state = { ...before, enabled };
    if (!enabled) {
        return to(state, entry.kind === "editing" ? { ...entry, paused: true } : entry);
    }
    if (before.enabled || entry.kind === "staged" || (entry.kind === "held" && entry.problem !== BLOCKED)) {
        return [state, []];
    }
    return entry.kind === "stored"
        ? to(state, STORED)
        : to(state, { kind: "editing", paused: true }, { type: "refocus" });
}

/* Keeps a value that is not written apart from what another user stores in its field or object, who may undo that again. */
function read(before: EntryState, { value, missing, isList, text }: Read): Transition {
    const { entry } = before;
    const state = { ...before, stored: value, missing };
    const changed = !sameJson(value, before.stored);
    const waits = entry.kind === "held" || (entry.kind === "editing" && entry.paused === true);
    let { own } = before;
    if (missing && own !== undefined) {
        // A text counts as typed only if it differs from what was shown.
        return to(
            { ...state, own: undefined },
            held(INCOMPLETE),
            { type: "showStored", changed: true },
            { type: "showText", text: own },
        );
    }
    if (!missing && (before.missing || (changed && waits && own === undefined))) {
        own = waits ? text : undefined;
    } else if (changed && entry.kind === "stored") {
        own = undefined;
    }
    if (changed && isList && entry.kind !== "stored" && own !== undefined) {
        return [{ ...state, own }, [{ type: "showText", text: addedUp(value ?? [], before.seen, own) }]];
    }
    return [{ ...state, own }, []];
}

function compare(state: EntryState, { result, changed, pinned, text }: Compared): Transition {
    const { entry } = state;
    const current = { ...state, seen: [state.stored], seenBefore: changed ? state.seen : state.seenBefore };
    const show: Effect = { type: "showStored", changed };
    switch (entry.kind) {
        case "stored":
            return entry.verbatim && pinned && !changed
                ? [current, []]
                : to(current, { ...entry, verbatim: false }, show);
        case "staged":
            return result === "equal" ? to(current, STORED, show) : to(state, competes(state) ? held(CHANGED) : entry);
        case "editing":
            // The form asks when the value is finished, because the next key would remove a question unread.
            return [state, []];
        case "held":
            if (changed && result === "equal") {
                return to(current, STORED, show);
            }
            if (entry.problem === CHANGED) {
                return to(state, competes(state) ? entry : held(UNFINISHED));
            }
            if (
                changed &&
                !pinned &&
                !(waitsForRow(state) && Array.isArray(state.stored)) &&
                entry.problem !== UNFINISHED &&
                entry.problem !== INCOMPLETE
            ) {
                return to({ ...current, own: undefined }, STORED, { type: "giveBack", text: state.own ?? text }, show);
            }
            // Another user has created the object, perhaps with a value of this field.
            return to(state, entry.problem === INCOMPLETE && !state.missing ? held(UNFINISHED) : entry);
    }
}
