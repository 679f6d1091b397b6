// Each event of a field's state machine, in each state.
import assert from "node:assert/strict";
import { test } from "node:test";
import { INITIAL, isRounded, problemIn, waitsForRow } from "./node_modules/thalweg/forms/model/entry.js";
import { BLOCKED, CHANGED, INCOMPLETE, INVALID, INVALID_VALUE, OTHER_INVALID, UNFINISHED } from "./node_modules/thalweg/forms/model/problems.js";
import { next } from "./node_modules/thalweg/forms/model/transitions.js";
import { LATE_WRITE } from "./node_modules/thalweg/internal/rejections.js";
import { formProblem } from "./node_modules/thalweg/internal/wording.js";

const ENTRIES = {
    stored: { kind: "stored" },
    verbatim: { kind: "stored", verbatim: true },
    editing: { kind: "editing" },
    paused: { kind: "editing", paused: true },
    invalid: { kind: "held", problem: INVALID },
    unfinished: { kind: "held", problem: UNFINISHED },
    "not-saved": { kind: "held", problem: BLOCKED },
};
const nameOf = (entry) => entry.step ? `${entry.kind}:${nameOf(entry.step)}`
    : entry.problem?.code ?? (entry.paused ? "paused" : entry.verbatim ? "verbatim" : entry.kind);
/* The effects that only make the field read the stored value have a test of their own. */
const withoutReading = (effects) => effects.filter(({ type }) => type !== "compare" && type !== "refresh");
const LATE = { code: LATE_WRITE, reason: "late" };
const rights = (enabled) => ({ type: "read", enabled, value: "old", missing: false, isList: false, text: "mine" });
const picked = (reportsLoss) => ({ type: "picked", reportsLoss });
const rejected = (problem, sent) => ({ type: "rejected", problem, sent: { text: "mine", chosen: false, seen: ["old"], ...sent } });
const refresh = (value, { pinned = true, missing = false } = {}) => [
    { type: "read", enabled: true, value, missing, isList: false, text: "mine" },
    { type: "compared", result: value === "mine" ? "equal" : "different", changed: value !== "old", pinned, text: "mine" },
];

function play(state, events) {
    return events.flat().reduce(([before], event) => next(before, typeof event === "string" ? { type: event } : event), [state]);
}

/* The events, and for each of ENTRIES the next state with the effects of the last event. "=" is the same state; a single result is for all. */
const TABLE = {
    typing: [["type"], "editing"],
    "going back to the shown text": [["revert"], "verbatim"],
    Escape: [["escape"], "stored"],
    leaving: [["leave"], "= stored,showStored =,write =,write = = ="],
    submitting: [["submit"], "= stored,showStored =,write =,write =,write = =,write"],
    Enter: [["enter"], "= stored,showStored =,write =,write =,write =,write =,write"],
    "another window or a hidden page": [["blur"], "= = paused = = = ="],
    "an edit": [["sent"], "="],
    "a successful write": [["written"], "stored"],
    "a failed write": [[{ type: "written", problem: INVALID }], "invalid"],
    "a failed choice": [[{ type: "chosen", problem: INVALID }], "stored"],
    "a choice in an incomplete object": [[{ type: "chosen", problem: INCOMPLETE }], "incomplete"],
    "a choice": [["choose"], "stored,writeChoice"],
    "a rejected text": [[rejected(INVALID)], "invalid,showText invalid,showText = = invalid = invalid"],
    "a rejected choice": [[rejected(INVALID, { chosen: true })], "= = = = invalid = invalid"],
    "a choice in an invalid row": [["escape", rejected(OTHER_INVALID, { chosen: true })], "row-invalid,showText"],
    "Enter in an invalid row": [["escape", rejected(OTHER_INVALID), "enter"], "editing,write"],
    "a late write": [[rejected(LATE)], "editing,showText,finish editing,showText,finish = = = = ="],
    "a held text of the previous binding": [[{ type: "restore", problem: INVALID, seen: [] }], "invalid"],
    "a text of the previous binding": [[{ type: "restore", seen: [] }], "editing"],
    "a question of the previous page": [[{ type: "restore", problem: CHANGED, seen: ["old"] }, refresh("old")], "changed"],
    "another rejection": [[{ type: "notice", problem: INVALID }], "= = = = invalid = invalid"],
    "an outdated rejection": [[{ type: "notice" }], "="],
    "a lock": [[rights(false)], "= = paused = = = ="],
    "an unlock": [[rights(false), rights(true)], "= stored paused,refocus =,refocus = = paused,refocus"],
    "the same value": [[refresh("old")], "=,showStored = = = = = ="],
    "a new value": [[refresh("new")], "=,showStored stored,showStored = = = = ="],
    "a new value while the user is elsewhere": [[refresh("new", { pinned: false })],
        "=,showStored stored,showStored = = stored,giveBack,showStored = stored,giveBack,showStored"],
    "an equal value": [[refresh("mine")], "=,showStored stored,showStored = = stored,showStored stored,showStored stored,showStored"],
    "submitting after a new value": [[refresh("new"), "submit"], "= stored =,write =,write = = ="],
    "the value of a script": [["script"], "scripted:unfinished"],
    "the formatting of a script": [[{ type: "prefill", text: "set" }], "prefilled:stored prefilled:verbatim = = = = ="],
    "a lost option": [["optionLost"], "optionLost:unfinished"],
    "the end of the binding": [["close"], "stored"],
};

const doubt = { problem: formProblem("ambiguous", "formMeanings", "2.000", "2", "2000"), readings: [{ text: "2.000" }, { text: "2000" }] };
const finish = (type, findings) => ({ type, replaces: true, ...findings });
const REFUSED = { code: INVALID_VALUE, reason: "The end is before the start" };
const QUESTION_ENTRIES = {
    editing: ENTRIES.editing,
    paused: ENTRIES.paused,
    invalid: ENTRIES.invalid,
    unfinished: ENTRIES.unfinished,
    ambiguous: { kind: "held", problem: doubt.problem },
    changed: { kind: "held", problem: CHANGED },
};
const QUESTION_TABLE = {
    leaving: [[finish("leave")], "=,write =,write = = = ="],
    submitting: [[finish("submit")], "=,write =,write =,write = = ="],
    Enter: [[finish("enter")], "=,write"],
    "leaving a doubtful text": [[finish("leave", { doubt })], "ambiguous ambiguous = = = ="],
    "Enter in a doubtful text": [[finish("enter", { doubt })], "ambiguous ambiguous =,showText,write ambiguous =,showText,write =,showText,write"],
    "a new value": [[refresh("new")], "="],
    "a new value that is undone": [[refresh("new"), refresh("old")], "= = = = = unfinished"],
    "leaving after a new value": [[refresh("new"), finish("leave")], "changed changed = = = ="],
    "leaving an emptied field": [[refresh(""), finish("leave")], "changed changed = = = ="],
    "Enter after a new value": [[refresh("new"), finish("enter")], "changed changed changed changed changed =,write"],
    "typing on after a new value": [[refresh("new"), "type", finish("leave")], "changed changed changed changed changed editing,write"],
    "a second new value": [[refresh("new"), "type", refresh("newer"), finish("leave")], "changed"],
    "a text that replaces nothing": [[refresh("new"), "leave"], "=,write =,write = = = ="],
    "a text that can be merged": [[refresh("new"), finish("leave", { merged: "both" })], "=,showText,write =,showText,write = = = ="],
    "the user's own edit is taken back": [["type", refresh("older"), rejected(INVALID, { seen: ["older"] }), finish("leave")], "editing,write"],
    "an arrow key in a select": [[{ type: "choose", browsing: true }], "editing"],
    "a choice": [[{ type: "choose" }], "stored,writeChoice"],
    "a suggestion after a new value": [[refresh("new"), finish("choose")], `changed changed${" stored,writeChoice".repeat(4)}`],
    "a first key in a value that has just arrived": [["escape", refresh("new"), { type: "type", unnoticed: "value" }, finish("leave")], "changed"],
    "a first key in a row that has just arrived": [["escape", { type: "type", unnoticed: "row" }, finish("leave")], "changed"],
    "a tick in such a row": [["escape", { type: "choose", unnoticed: "row" }], "changed"],
    "a first key that replaces a value that has just arrived": [["escape", refresh("new"), "type", finish("leave")], "editing,write"],
    "typing into an outdated page": [[{ type: "type", rendered: "older" }, finish("leave")], "changed"],
    "a rejection": [[{ type: "notice", problem: INVALID }], "="],
    "a text that a table refuses": [["escape", rejected(REFUSED)], "row-invalid-value,showText"],
    "a choice that a table refuses": [["escape", rejected(REFUSED, { chosen: true })], "stored"],
    "leaving a refused text": [["escape", rejected(REFUSED), finish("leave")], "row-invalid-value"],
    "repeating a refused text": [["escape", rejected(REFUSED), finish("submit")], "editing,write"],
    "repeating it after a new value": [["escape", rejected(REFUSED), refresh("new"), finish("submit")], "row-invalid-value"],
};

const GROUPED_ENTRIES = {
    staged: { kind: "staged" },
    editing: ENTRIES.editing,
    invalid: ENTRIES.invalid,
    unfinished: ENTRIES.unfinished,
    changed: QUESTION_ENTRIES.changed,
    "row-invalid-value": { kind: "held", problem: REFUSED },
};
const GROUPED_TABLE = {
    typing: [["type"], "editing"],
    Escape: [["escape"], "stored"],
    "a choice": [[{ type: "choose" }], "editing,write"],
    "a valid value": [["staged"], "staged"],
    leaving: [[finish("leave")], "= =,write = = = ="],
    submitting: [[finish("submit")], "= =,write =,write = = editing,write"],
    Enter: [[finish("enter")], "= =,write =,write =,write =,write editing,write"],
    Save: [[finish("save")], "=,write =,write =,write =,write = editing,write"],
    "Save with a doubtful text": [[finish("save", { doubt })], "=,write ambiguous =,showText,write ambiguous = editing,showText,write"],
    "another window or a hidden page": [["blur"], "= paused = = = ="],
    "a lock": [[rights(false)], "= paused = = = ="],
    "the value of a script": [["script"], "editing"],
    "a lost option": [["optionLost"], "optionLost:editing"],
    "a late Save": [["escape", refresh("new"), rejected(LATE)], "changed,showText"],
    "a Save that is late for another field": [["escape", rejected(LATE)], "staged,showText"],
    "an unlock": [[rights(false), rights(true)], "= paused,refocus = = = ="],
    "a new value": [[refresh("new")], "changed = = = = ="],
    "an equal value": [[refresh("mine")], `stored,showStored =${" stored,showStored".repeat(4)}`],
    "Save after a new value": [[refresh("new"), finish("save")], "changed"],
    "Save after confirming the value": [[refresh("new"), "staged", finish("save")], "staged,write"],
    "a rejected Save": [["escape", rejected(REFUSED)], "staged,showText"],
    "a rejected Save of a choice": [["escape", rejected(REFUSED, { chosen: true })], "staged,showText"],
    "a Save that is rejected for another field": [["escape", rejected(undefined)], "staged,showText"],
    "a rejection after further changes": [[rejected(INVALID)], "= = = = = invalid"],
};

const KIND_ENTRIES = {
    "scripted:unfinished": { kind: "scripted", step: ENTRIES.unfinished },
    "prefilled:stored": { kind: "prefilled", step: ENTRIES.stored, text: "set" },
    "optionLost:unfinished": { kind: "optionLost", step: ENTRIES.unfinished },
    "waitingWords:stored": { kind: "waitingWords", step: ENTRIES.stored, problem: OTHER_INVALID },
};
const KIND_TABLE = {
    leaving: [["leave"], "="],
    submitting: [["submit"], "= = = stored,release"],
    Enter: [["enter"], "=,write = =,write ="],
    Escape: [["escape"], "stored stored stored stored,release"],
    "the end of the binding": [["close"], "stored stored stored stored,release"],
    "the end of the string": [["stringEnded"], "= = = stored,release"],
    typing: [["type"], "editing editing editing editing,release"],
    "other choices": [[picked(false)], "= = unfinished ="],
    "another text of a script": [["prefill"], "= stored = ="],
    "a lock and an unlock": [[rights(false), rights(true)], "="],
    "another rejection": [[{ type: "notice", problem: INVALID }], "="],
    "a new value": [[refresh("new")], "= =,showStored = =,showStored"],
    "Enter after a new value": [[refresh("new"), finish("enter")], "scripted:changed = optionLost:changed ="],
    "that value is undone": [[refresh("new"), finish("enter"), refresh("old")], "= =,showStored = =,showStored"],
};

const SELECT_ENTRIES = {
    "optionLost:editing": { kind: "optionLost", step: ENTRIES.editing },
    "emptied:staged": { kind: "emptied", step: GROUPED_ENTRIES.staged },
    staged: GROUPED_ENTRIES.staged,
};
const SELECT_TABLE = {
    "a Save that another field stops": [["staged"], "optionLost:staged = ="],
    "a Save of an empty required select": [[{ type: "written", problem: INVALID }], "optionLost:invalid emptied:invalid invalid"],
    "a successful Save": [["written"], "stored"],
    "the user's choice": [[picked(false), "choose"], "editing,write"],
    "a script that reports an empty select": [[picked(true), "choose", "staged"], "emptied:staged staged staged"],
    "such a script after Escape": [["escape", picked(true), "choose", "staged"], "staged"],
};

for (const [prefix, options, table, entries] of [
    ["", {}, TABLE, ENTRIES],
    ["questions: ", {}, QUESTION_TABLE, QUESTION_ENTRIES],
    ["with Save: ", { grouped: true }, GROUPED_TABLE, GROUPED_ENTRIES],
    ["not the user's value: ", {}, KIND_TABLE, KIND_ENTRIES],
    ["a select with Save: ", { grouped: true }, SELECT_TABLE, SELECT_ENTRIES],
]) {
    for (const [name, [events, row]] of Object.entries(table)) {
        test(prefix + name, () => Object.entries(entries).forEach(([from, entry], index) => {
            const [state, effects] = play({ ...INITIAL, ...options, entry, stored: "old", seen: ["old"] }, events);
            assert.equal([nameOf(state.entry), ...withoutReading(effects).map(({ type }) => type)].join(), (row.split(" ")[index] ?? row).replace("=", from), `from ${from}`);
        }));
    }
}

test("a value waits again when another user undoes the creation of its object", () => {
    const [created] = play({ ...INITIAL, entry: { kind: "held", problem: INCOMPLETE }, missing: true }, refresh("mine"));
    assert.equal(created.entry.kind, "stored");
    const [undone, effects] = next(created, refresh(undefined, { missing: true })[0]);
    assert.deepEqual([undone.entry.problem, withoutReading(effects).at(-1)], [INCOMPLETE, { type: "showText", text: "mine" }]);
});

test("a field is marked only while it has the value that makes its row invalid", () => {
    const marked = [{ type: "violation", problem: INVALID }];
    const problemAfter = (...events) => problemIn(play({ ...INITIAL, stored: "old", seen: ["old"] }, [...marked, ...events])[0]);
    assert.deepEqual([[], ["type"], ["type", "escape"], [refresh("new")], [refresh("new"), refresh("old")]].map((events) => problemAfter(...events)),
        [INVALID, undefined, INVALID, undefined, INVALID]);
});

test("rejected words wait until they are written, discarded or returned", () => {
    const [waiting, effects] = next(INITIAL, { type: "wordsRejected", problem: OTHER_INVALID, words: "mine" });
    assert.deepEqual(effects, [{ type: "hold", words: "mine" }]);
    const [locked] = next(waiting, rights(false));
    assert.deepEqual([problemIn(locked), waitsForRow(locked)], [OTHER_INVALID, true]);
    assert.deepEqual(["submit", "escape", "close", "stringEnded"].map((type) => next(waiting, { type })[1][0].how),
        ["write", "discard", "return", "return"]);
});

test("the field reads the stored value when an entered one ends, and compares it before the user goes on", () => {
    const editing = { ...INITIAL, entry: ENTRIES.editing, stored: "old", seen: ["old"] };
    for (const type of ["written", "chosen", "revert", "escape"]) {
        assert.deepEqual(next(editing, { type })[1], [{ type: "refresh" }], type);
    }
    assert.deepEqual(next({ ...editing, enabled: false }, refresh("new")[0])[1],
        [{ type: "compare", changed: true, text: "mine" }, { type: "refocus" }]);
});

test("waiting ticks follow the ticks and unticks of others", () => {
    const waiting = { ...INITIAL, entry: { kind: "held", problem: OTHER_INVALID }, stored: ["a", "b"], seen: [["a", "b"]] };
    const [, effects] = next(waiting, { type: "read", enabled: true, value: ["a", "c"], missing: false, isList: true, text: "b\nd" });
    assert.deepEqual(withoutReading(effects), [{ type: "showText", text: "c\nd" }]);
});

test("rejected ticks add up with those that have arrived, without a question", () => {
    const state = { ...INITIAL, stored: ["b"], seen: [["b"]] };
    const [waiting, effects] = next(state, rejected(OTHER_INVALID, { text: "a", chosen: true, seen: [[]] }));
    assert.deepEqual(effects, [{ type: "showText", text: "b\na" }]);
    assert.deepEqual(next(waiting, finish("submit"))[1], [{ type: "write" }]);
});

test("only the user's number with fewer decimals counts as rounded", () => {
    const check = ([written, stored]) => isRounded({ ...INITIAL, written, stored });
    assert.deepEqual([["1.239", "1.24"], ["1.239", "1.23"], [-0.5, -1], ["0.001", "0.00"]].filter((pair) => !check(pair)), []);
    assert.deepEqual([["1.240", "1.24"], ["1.2", "1.24"], ["1.239", "1.25"], [undefined, "1"], ["1.5", undefined], ["1.5", ""]].filter(check), []);
});
