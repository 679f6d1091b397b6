// What a page does with a rejection, for each kind of pending edit. Names stand for fields, groups, rows and the edits of fields.
import assert from "node:assert/strict";
import { test } from "node:test";
import { OTHER_INVALID } from "./node_modules/thalweg/forms/model/problems.js";
import { route } from "./node_modules/thalweg/forms/model/rejections.js";
import { LATE_WRITE, violationsOf } from "./node_modules/thalweg/internal/rejections.js";

const NO = { reason: "no" };
const EARLIER = { reason: "earlier" };
const LATE = { code: LATE_WRITE, reason: "late" };
const field = (name, facts) => ({ field: name, name, label: name, ...facts });
const sent = (name, facts) => field(name, { reverted: true, edits: [name], ...facts });
const corrected = (name) => field(name, { corrected: true, edits: [name] });
const saved = (name, facts) => sent(name, { group: "save", ...facts });
const SAVE = [{ group: "save", left: false }];
const row = (isCorrected) => ({ isCorrected, toString: () => "line" });

/* The facts, the outcome, and the actions. */
const CASES = {
    "a typed value": [{ candidates: [sent("amount"), field("unit")] }, "shown", "return amount no, hide all amount"],
    "a typed value that the rule names": [{ path: "amount", candidates: [sent("amount", { hasPath: true })] }, "shown", "return amount no, hide all amount"],
    "a rule that names another field": [{ path: "unit", candidates: [sent("amount"), field("unit", { hasPath: true })] },
        "shown", "return amount because of unit, notice unit no, hide all amount"],
    "a rule that names a field without a control": [{ path: "unit", candidates: [sent("amount")] }, "shown", "return amount no, hide all amount"],
    "a path that another row has now": [{ path: "lines.0.amount", candidates: [sent("amount"), field("amount", { field: "other", hasPath: true })] },
        "shown", "return amount no, hide all amount"],
    "words in a string": [{ candidates: [sent("note", { isString: true })] }, "shown", "return note no, hide reason note"],
    "an edit that no field has made": [{ entered: ["amount", "other"], candidates: [sent("amount")] }, "shown", "return amount no, hide reason amount"],
    "an edit of a script": [{ entered: ["other"], candidates: [field("amount")] }, "shown", "report"],
    "an edit of a script that names a field": [{ path: "amount", entered: ["other"], candidates: [field("amount", { hasPath: true })] },
        "shown", "notice amount no, hide reason"],
    "the value of a button": [{ path: "status", candidates: [field("status", { hasPath: true })] }, "shown", "notice status no, hide all"],
    "a new row": [{ row: row(false), candidates: [field("amount")] }, "shown", "refill line"],
    "a new row that waits for an invalid one": [{ row: row(true), waiting: "line", candidates: [] }, "shown", "wait line"],
    "a new row that was corrected": [{ row: row(true), candidates: [] }, "corrected", "addAgain line, hide all"],

    "a corrected value": [{ candidates: [corrected("amount")] }, "corrected", "forgetEarlier amount, hide all"],
    "a corrected value with further edits": [{ entered: ["amount", "other"], candidates: [corrected("amount")] }, "shown", "report"],
    "a corrected value beside a reverted one": [{ candidates: [corrected("amount"), sent("unit")] }, "shown", "return unit no, hide all unit"],

    "a repetition": [{ path: "end", candidates: [sent("start", { repeated: true, retriedAfter: EARLIER }), sent("end", { repeated: true, retriedAfter: EARLIER })] },
        "repeated", "return start earlier, return end no, hide all start end"],
    "a repetition that the user has discarded": [{ candidates: [sent("start", { repeated: true, discarded: true })] }, "repeated", "forget start, hide all start"],

    "a Save": [{ saves: SAVE, candidates: [saved("amount"), saved("unit")] },
        "shown", "endSave save, return amount, return unit, explain save, hide all amount unit"],
    "a Save with a named field": [{ path: "unit", saves: SAVE, candidates: [saved("amount"), saved("unit")] },
        "shown", "endSave save, return amount, return unit no, explain save, hide all amount unit"],
    "a Save of two rows with the same field": [{ path: "lines.1.unit", saves: SAVE, candidates: [saved("unit"), saved("unit", { field: "second", hasPath: true })] },
        "shown", "endSave save, return unit, return second no, explain save, hide all unit second"],
    "a Save that only removes a row": [{ saves: SAVE, entered: ["removal"], candidates: [] }, "shown", "endSave save, explain save, hide all"],
    "a Save that the user has left": [{ path: "amount", saves: [{ group: "save", left: true }], candidates: [saved("amount", { left: true, hasPath: true })] },
        "shown", "endSave save, forget amount, report"],

    "a value of an invalid row": [{ problem: OTHER_INVALID, path: "amount", candidates: [sent("amount", { hasPath: true }), field("unit")] },
        "shown", "return amount waits, hide all amount"],
    "words in an invalid row": [{ problem: OTHER_INVALID, candidates: [sent("note", { isString: true })] }, "shown", "return note waits, hide all note"],
    "a Save in an invalid row": [{ problem: OTHER_INVALID, path: "amount", saves: SAVE, candidates: [saved("amount", { hasPath: true })] },
        "shown", "endSave save, return amount, explain save, hide all amount"],
    "late writes": [{ problem: LATE, saves: SAVE, candidates: [sent("amount"), saved("unit")] },
        "shown", "endSave save, return amount late, return unit late, explain save, hide all amount unit"],
};

function wordsOf(action) {
    const { type, problem, withWork, fields = [] } = action;
    const reason = problem === OTHER_INVALID ? "waits" : problem?.reason.replace(/^This was not saved (because of) the field “(.+)”\.$/, "$1 $2");
    return [type, action.field ?? action.group ?? action.row ?? action.work, reason, type === "hide" && (withWork ? "all" : "reason"), ...fields].filter(Boolean).join(" ");
}

for (const [name, [facts, expected, steps]] of Object.entries(CASES)) {
    test(name, () => {
        const { outcome, actions } = route({ problem: NO, entered: facts.candidates.flatMap(({ edits = [] }) => edits), saves: [], ...facts });
        assert.deepEqual([outcome, actions.map(wordsOf).join(", ")], [expected, steps]);
    });
}

test("the invalid fields of a row come from the arguments, or else from the sentence", () => {
    const read = (problem) => violationsOf(problem).map(({ path, reason }) => `${path}=${reason}`);
    assert.deepEqual(read({ reason: "unit: blank", arguments: ["lines.0.unit", "a; b: c", "", "too early"] }), ["lines.0.unit=a; b: c", "=too early"]);
    assert.deepEqual(read({ reason: "too early; unit: blank; code: a; b" }), ["=too early", "unit=blank", "code=a; b"]);
});
