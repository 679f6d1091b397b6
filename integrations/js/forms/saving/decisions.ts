// Passes the service's decisions on the pending edits of a container to its fields, groups and new rows.

import { originOf } from "../../internal/origin.js";
import { afterPress, isPressed } from "../../internal/press.js";
import { INVALID_ROW, LATE_WRITE } from "../../internal/rejections.js";
import { onFailedEdit } from "../../stores/outdated.js";
import { displaysOf, markShown, type Outcome, type WaitingWork } from "../../stores/shown.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { Container, RejectedEdit, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { isEditOf } from "../model/operations.js";
import { problemOf } from "../model/problems.js";
import { endsWithName, route, type Action, type Candidate, type Facts } from "../model/rejections.js";
import type { Page } from "../page.js";
import type { AddedRow } from "../rows/added-row.js";
import { isDraft } from "./unsaved.js";

export class Decisions {
    /** Whether a rejection has arrived during the present click, which shows it only when it ends. */
    isRejectionUnseen = false;
    /* The fields that show a rejection. */
    readonly #rejected = new Set<Field>();
    #writes = 0;

    /** @param fields the bound ones */
    constructor(private readonly container: Container, private readonly page: Page, private readonly fields: ReadonlySet<Field>) {}

    watch(): Unsubscribe {
        const { container } = this;
        return all(
            // A rejection can be reported in the same turn.
            container.on("saved", () => void setTimeout(() => container.dirty || this.#settle())),
            // A listener of this event must not edit.
            container.on("changed", () => queueMicrotask(() => this.page.invalidRow.check())),
            onFailedEdit(container, (rejected) => this.#reject(rejected)),
        );
    }

    /** Call it for each edit of the user, after which earlier rejections are outdated. */
    wrote(field: Field | undefined): void {
        this.#writes++;
        this.page.invalidRow.wrote();
        this.#rejected.forEach((each) => each !== field && this.#rejected.delete(each) && each.clearRejection());
    }

    forget(field: Field): void {
        this.#rejected.delete(field);
    }

    #settle(): void {
        const { pending, lists, repetition } = this.page;
        const repeated = repetition.fields;
        const saves = pending.settle();
        lists.settle();
        repetition.settle(repeated);
        repetition.fields.forEach((field) => this.#rejected.add(field));
        saves.forEach(({ group }) => group.settle());
        this.page.invalidRow.check();
    }

    #reject(rejected: RejectedEdit): void {
        const row = this.page.pending.all("row").find((each) => each.isRejectedBy(rejected));
        const facts = this.#factsOf(rejected, row);
        const waiting = facts.problem.code === INVALID_ROW ? row ?? this.#heldWords(rejected) : undefined;
        const { outcome, actions } = route({ ...facts, waiting });
        this.page.pending.set(row?.form.source.value, undefined);
        if (outcome === "shown" && isPressed()) {
            this.isRejectionUnseen = true;
            afterPress(() => setTimeout(() => (this.isRejectionUnseen = false)));
        }
        if (rejected.code === LATE_WRITE) {
            this.page.lateWrites.note(facts.candidates.flatMap(({ edits = [], left }) => (left ? [] : edits)));
        }
        actions.forEach((action) => this.#perform(action, rejected, facts, outcome));
        this.page.outcomes.tell(outcome);
    }

    /* Makes an editor keep its words, if they are all that is rejected. */
    #heldWords({ edits }: RejectedEdit): WaitingWork | undefined {
        const [, hold] = [...displaysOf(this.container).editors].find(([text]) => edits.every((edit) => isEditOf(edit, text))) ?? [];
        return hold?.();
    }

    #factsOf(rejected: RejectedEdit, row: AddedRow | undefined): Facts {
        const { pending, invalidRow } = this.page;
        const fields = new Set([...pending.all("field").map(({ field }) => field), ...this.fields]);
        const candidates = Array.from(fields, (field) => this.#candidateOf(field, rejected));
        const reverted = candidates.filter((each) => each.reverted).map(({ field }) => field);
        const isClicked = ({ id }: UnsentEdit) => pending.all("button").some(({ ids }) => ids.includes(id));
        const problem = problemOf(rejected);
        return {
            // Only the merge of a draft sends its edits again.
            problem: problem.code === INVALID_ROW && !isDraft(this.container) ? invalidRow.reject(rejected, problem) : problem,
            path: rejected.field,
            entered: rejected.edits.filter((edit) => !isClicked(edit)),
            row: row?.isCorrected || row?.entered && row.list.newRow?.isEmpty ? row : undefined,
            saves: pending.all("save").filter(({ group }) => group.isTakenBack(reverted)),
            candidates,
        };
    }

    #candidateOf(field: Field, rejected: RejectedEdit): Candidate {
        const { pending, lists } = this.page;
        const { name, group, scope: { source } } = field;
        // A draft keeps its edits, and its rows their places.
        const draft = isDraft(this.container);
        const edit = draft ? undefined : pending.of("field", field);
        const isString = field.string !== undefined;
        const isAtPath = (isString || endsWithName(rejected.field, name)) && field.paths().includes(rejected.field!);
        return {
            field, name, isString, group,
            get label() {
                return originOf(field.controls).label ?? name;
            },
            hasPath: isAtPath && (draft || !lists.hasShifted(source.value)),
            left: group?.isLeft === true,
            ...edit?.factsOf(rejected),
        };
    }

    #perform(action: Action, rejected: RejectedEdit, { problem, entered }: Facts, outcome: Outcome): void {
        const { page, container } = this;
        switch (action.type) {
            case "return":
            case "notice":
                if (action.type === "return" && outcome === "shown") {
                    page.repetition.keepChoice(action.field, problem);
                }
                action.field.reject(action.problem, action.type === "return");
                return void this.#rejected.add(action.field);
            case "forget":
                return page.pending.set(action.field, undefined);
            case "forgetEarlier":
                return page.pending.editOf(action.field).forgetCorrected(rejected);
            case "addAgain":
                return void action.row.list.addAgain(action.row);
            case "wait":
                page.invalidRow.wait(action.work, problem, page.anyScope);
                return markShown(container, rejected, { withWork: true, settled: () => !page.invalidRow.waiting.includes(action.work) });
            case "refill":
                return action.row.list.newRow!.refill(action.row.entered!, rejected, problem);
            case "endSave":
                return action.group.takeBack();
            case "explain":
                return action.group.explain(problem);
            case "hide": {
                const unsaved = () => action.fields.some((field) => field.typed || field.waitsForRow);
                const writes = this.#writes;
                const isObsolete = () => outcome === "corrected" || entered.length === 0 || this.#writes > writes;
                // The device keeps an open question itself.
                const settled = problem.code === LATE_WRITE ? () => true : unsaved() ? () => !unsaved() : isObsolete;
                return markShown(container, rejected, { withWork: action.withWork, settled });
            }
            case "report":
                return displaysOf(container).statuses > 0 ? undefined : page.report(problemOf(rejected));
        }
    }
}
