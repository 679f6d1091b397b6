// What a page does with a rejection, for each kind of pending edit. Names stand for fields, groups and new rows.
import assert from "node:assert/strict";
import { test } from "node:test";
import { INVALID_ROW, OTHER_INVALID } from "./node_modules/thalweg/forms/problems.js";
import { route } from "./node_modules/thalweg/forms/rejections.js";

const NO = { reason: "no" };
const EARLIER = { reason: "earlier" };
const invalid = (reason) => ({ code: INVALID_ROW, reason });
const field = (name, facts) => ({ field: name, name, node: "order", ...facts });
const sent = (name, facts) => field(name, { reverted: true, ...facts });
const saved = (name, facts) => sent(name, { group: "save", ...facts });
const SAVE = [{ group: "save", left: false }];

/* The facts, the outcome, and the actions. */
const CASES = {
    "a typed value": [{ candidates: [sent("amount"), field("unit")] }, "shown", "return amount no, hide all amount"],
    "a typed value that the rule names": [{ path: "amount", candidates: [sent("amount", { hasPath: true })] }, "shown", "return amount no, hide all amount"],
    "a rule that names another field": [{ path: "unit", candidates: [sent("amount"), field("unit", { hasPath: true })] },
        "shown", "return amount no, notice unit no, hide all amount"],
    "a path that another row has now": [{ path: "lines.0.amount", candidates: [sent("amount"), field("amount", { field: "other", hasPath: true })] },
        "shown", "return amount no, hide all amount"],
    "words in a string": [{ candidates: [sent("note", { isString: true })] }, "shown", "return note no, hide reason note"],
    "more edits than fields": [{ edits: 2, entered: 2, candidates: [sent("amount")] }, "shown", "return amount no, hide reason amount"],
    "an edit of a script": [{ candidates: [field("amount")] }, "shown", "report no"],
    "an edit of a script that names a field": [{ path: "amount", candidates: [field("amount", { hasPath: true })] }, "shown", "notice amount no, hide reason"],
    "the value of a button": [{ path: "status", entered: 0, candidates: [field("status", { hasPath: true })] }, "shown", "notice status no, hide all"],
    "a new row": [{ newRow: "lines", candidates: [sent("amount")] }, "shown", "refill lines"],

    "a corrected value": [{ candidates: [field("amount", { corrected: true })] }, "corrected", "forgetEarlier amount, hide all"],
    "a corrected value with further edits": [{ edits: 2, candidates: [field("amount", { corrected: true })] }, "corrected", "forgetEarlier amount, hide reason"],
    "a corrected value beside a reverted one": [{ candidates: [field("amount", { corrected: true }), sent("unit")] }, "shown", "return unit no, hide all unit"],

    "a repetition": [{ path: "end", candidates: [sent("start", { repeated: true, retriedAfter: EARLIER }), sent("end", { repeated: true, retriedAfter: EARLIER })] },
        "repeated", "return start earlier, return end no, hide all start end"],
    "a repetition that the user has discarded": [{ candidates: [sent("start", { repeated: true, discarded: true })] }, "repeated", "forget start, hide all start"],

    "a Save": [{ saves: SAVE, edits: 3, entered: 3, candidates: [saved("amount"), saved("unit")] },
        "shown", "endSave save, return amount, return unit, explain save, hide all amount unit"],
    "a Save with a named field": [{ path: "unit", saves: SAVE, candidates: [saved("amount"), saved("unit")] },
        "shown", "endSave save, return amount, return unit no, explain save, hide all amount unit"],
    "a Save of two rows with the same field": [{ path: "lines.1.unit", saves: SAVE, candidates: [saved("unit"), saved("unit", { field: "second", hasPath: true })] },
        "shown", "endSave save, return unit, return second no, explain save, hide all unit second"],
    "a Save that only removes a row": [{ saves: SAVE, candidates: [] }, "shown", "endSave save, explain save, hide all"],
    "a Save that the user has left": [{ path: "amount", saves: [{ group: "save", left: true }], candidates: [saved("amount", { left: true, hasPath: true })] },
        "shown", "endSave save, forget amount, report no"],

    "other invalid fields": [{ problem: invalid("unit: blank; code: a; b"), candidates: [sent("amount"), field("unit"), field("code")] },
        "shown", "notice unit blank, notice code a; b, return amount other, hide all amount"],
    "another invalid field that has a problem": [{ problem: invalid("unit: blank"), candidates: [sent("amount"), field("unit", { hasProblem: true })] },
        "shown", "return amount other, hide all amount"],
    "another invalid field of a Save": [{ problem: invalid("unit: blank"), saves: SAVE, candidates: [saved("amount"), field("unit")] },
        "shown", "notice unit blank, endSave save, return amount, explain save, hide all amount"],
    "an invalid field without a control": [{ problem: invalid("unit: blank; code: bad"), candidates: [sent("amount"), field("unit")] },
        "shown", "return amount unit: blank; code: bad, hide all amount"],
    "an invalid field of another node": [{ problem: invalid("unit: blank"), candidates: [sent("amount"), field("unit", { node: "line" })] },
        "shown", "return amount unit: blank, hide all amount"],
    "an invalid field with a namesake": [{ problem: invalid("unit: blank"), candidates: [sent("amount"), field("unit"), field("unit", { node: "line" })] },
        "shown", "return amount unit: blank, hide all amount"],
    "an invalid field that was edited": [{ problem: invalid("amount: low"), candidates: [sent("amount")] }, "shown", "return amount amount: low, hide all amount"],
};

function wordsOf(action) {
    const { type, problem, withWork, fields = [] } = action;
    const reason = problem === OTHER_INVALID ? "other" : problem?.reason;
    return [type, action.field ?? action.group ?? action.row, reason, type === "hide" && (withWork ? "all" : "reason"), ...fields].filter(Boolean).join(" ");
}

for (const [name, [facts, expected, steps]] of Object.entries(CASES)) {
    test(name, () => {
        const { outcome, actions } = route({ problem: NO, edits: 1, entered: 1, saves: [], ...facts });
        assert.deepEqual([outcome, actions.map(wordsOf).join(", ")], [expected, steps]);
    });
}
