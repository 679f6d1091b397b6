// The steps from a value in the controls to a stored one, for values of users and of scripts. See entry.ts for the invariant.

import { sameJson } from "../../internal/json.js";
import { INVALID_ROW, LATE_WRITE } from "../../internal/rejections.js";
import type { Problem } from "../options.js";
import {
    competes,
    INITIAL,
    isOutdated,
    isRefused,
    isWritable,
    problemIn,
    questionOf,
    STORED,
    waitsForRow,
    type EntryState,
    type Step,
} from "./entry.js";
import type { Choose, Compared, Effect, EntryEvent, Findings, Finished, Read, Rejected, Typed } from "./events.js";
import { BLOCKED, CHANGED, INCOMPLETE, UNFINISHED } from "./problems.js";

type State = EntryState<Step>;
type Transition = readonly [State, readonly Effect[]];

const EDITING: Step = { kind: "editing" };
const STAGED = { kind: "staged" } as const;
const REFRESH: Effect = { type: "refresh" };
/* Stands for what the user has seen in another row, or in an earlier page. It equals no stored value. */
const UNKNOWN = Symbol("unknown");
const held = (problem: Problem): Step => ({ kind: "held", problem });
const to = (state: State, entry: Step, ...effects: Effect[]): Transition => [{ ...state, entry }, effects];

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

/** Returns the state with the step after an event, and what the field has to do. */
export function nextStep(state: State, event: EntryEvent): Transition {
    const { entry } = state;
    switch (event.type) {
        case "type":
            return type(state, event);
        case "choose":
            return choose(state, event);
        case "rejected":
            return reject({ ...state, written: undefined }, event);
        case "revert":
            return to({ ...state, own: undefined }, { kind: "stored", verbatim: !isOutdated(state) }, REFRESH);
        case "escape":
            return to({ ...state, own: undefined, written: undefined }, STORED, REFRESH);
        case "close":
            return [INITIAL, []];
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
            return to(state, event.problem ? held(event.problem) : STORED, REFRESH);
        case "chosen":
            // The choice stays until the user has filled in the rest of its object.
            return to(
                { ...state, own: undefined },
                event.problem === INCOMPLETE ? held(INCOMPLETE) : { kind: "stored", notice: event.problem },
                REFRESH,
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
        case "read": {
            const [entitled, whenEnabled] = changeRights(state, event.enabled);
            const changed = !sameJson(event.value, state.stored);
            const [after, effects] = read(entitled, event, changed);
            return [after, [...effects, { type: "compare", changed, text: event.text }, ...whenEnabled]];
        }
        case "compared":
            return compare(state, event);
        case "violation":
            return [{ ...state, violation: event.problem && { problem: event.problem, value: state.stored } }, []];
        case "script":
        case "optionLost":
            // In a group, the value of a script counts as entered, as in a form that is submitted. Otherwise the user is asked about it.
            return state.grouped ? type(state, {}) : to(state, held(UNFINISHED));
        default:
            // The other events change only the kind of the entry.
            return [state, []];
    }
}

function restore(state: State, problem: Problem | undefined): Transition {
    // The question stays open, although a new page does not know the value that the user had seen.
    const seen = problem === CHANGED && !competes(state) ? [UNKNOWN] : state.seen;
    return to({ ...state, seen }, problem ? held(problem) : EDITING);
}

/* A question has shown the other value, which stays visible. The text is not based on it, and cannot be merged any more. */
function typing(state: State): State {
    const seen = questionOf(state) === CHANGED ? [...state.seen, state.stored] : state.seen;
    return {
        ...state,
        own: undefined,
        written: undefined,
        seen,
        entry: problemIn(state) === CHANGED ? { kind: "editing", notice: CHANGED } : EDITING,
    };
}

function type(state: State, { rendered, unnoticed }: Omit<Typed, "type">): Transition {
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

function choose(state: State, event: Choose): Transition {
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
function reject(state: State, { problem, sent }: Rejected): Transition {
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
    return nextStep({ ...state, seen }, { type: "notice", problem });
}

/* The other value counts as if it had arrived during the typing. A text that the user has begun since then raises the question later. */
function rejectLate(state: State, text: string): Transition {
    if (state.entry.kind !== "stored") {
        return [state, []];
    }
    const show: Effect = { type: "showText", text };
    return state.grouped
        ? to(state, competes(state) ? held(CHANGED) : STAGED, show)
        : to(state, EDITING, show, { type: "finish" });
}

function finish(state: State, event: Finished): Transition {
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
function askOrWrite(state: State, { doubt, replaces, merged }: Findings): Transition {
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

function changeRights(before: State, enabled: boolean): Transition {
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
function read(before: State, { value, missing, isList, text }: Read, changed: boolean): Transition {
    const { entry } = before;
    const state = { ...before, stored: value, missing };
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

function compare(state: State, { result, changed, pinned, text }: Compared): Transition {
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
