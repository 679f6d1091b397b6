// When each kind of `Entry` begins and ends. The step inside of it follows the same rules for all kinds (steps.ts).

import { stepOf, type Entered, type Entry, type EntryState, type Stored } from "./entry.js";
import type { Effect, EntryEvent } from "./events.js";
import { nextStep } from "./steps.js";

/** Returns the state after an event, and what the field has to do. */
export function next(state: EntryState, event: EntryEvent): readonly [EntryState, readonly Effect[]] {
    const [after, effects] = nextStep({ ...state, entry: stepOf(state) }, event);
    const entry =
        after.entry.kind === "stored" ? ofStored(state, event, after.entry) : ofEntered(state, event, after.entry);
    return [{ ...after, entry }, [...moveWords(state.entry, event, entry), ...effects]];
}

/* Returns the entry for a step in which the document has the value. Whatever was entered has ended by then. */
function ofStored({ entry }: EntryState, event: EntryEvent, step: Stored): Entry {
    const lastsUntil = (...ends: EntryEvent["type"][]) => !["escape", "close", ...ends].includes(event.type);
    if (event.type === "wordsRejected") {
        return { kind: "waitingWords", step, problem: event.problem };
    }
    if (entry.kind === "waitingWords" && lastsUntil("submit", "stringEnded")) {
        return { ...entry, step };
    }
    if (event.type === "prefill") {
        return event.text === undefined ? step : { kind: "prefilled", step, text: event.text };
    }
    return entry.kind === "prefilled" && lastsUntil("revert", "choose") ? { ...entry, step } : step;
}

/* Returns the entry for a step with an entered value. The value becomes the user's own when they type or choose. */
function ofEntered({ entry, grouped }: EntryState, event: EntryEvent, step: Entered): Entry {
    const { kind } = entry;
    switch (event.type) {
        case "script":
            return grouped ? step : { kind: "scripted", step };
        case "optionLost":
            return { kind: "optionLost", step };
        case "picked":
            // Each choice in a select begins with this event.
            if (kind === "optionLost" && event.reportsLoss) {
                return { kind: "emptied", step };
            }
            return kind === "scripted" ? { kind, step } : step;
        case "type":
        case "choose":
            return kind === "emptied" ? { kind, step } : step;
        default:
            return kind === "scripted" || kind === "optionLost" || kind === "emptied" ? { kind, step } : step;
    }
}

/* However their wait ends, words are written or go to the status, unless the user discards them. */
function moveWords(before: Entry, event: EntryEvent, after: Entry): Effect[] {
    if (after.kind === "waitingWords") {
        return event.type === "wordsRejected" ? [{ type: "hold", words: event.words }] : [];
    }
    const how = event.type === "submit" ? "write" : event.type === "escape" ? "discard" : "return";
    return before.kind === "waitingWords" ? [{ type: "release", how }] : [];
}
