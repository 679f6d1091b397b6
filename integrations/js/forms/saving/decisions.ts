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
import { endsWithName, route, takesBack, type Action, type Candidate, type Facts } from "../model/rejections.js";
import type { Page } from "../page.js";
import type { RejectedRow } from "../rows/added-row.js";
import { EarlierEdits, type Recalled } from "./earlier.js";
import type { Group } from "./group.js";
import { isDraft } from "./unsaved.js";

interface PageParts {
    readonly field: Field;
    readonly group: Group;
    readonly row: RejectedRow;
}

export class Decisions {
    /** Whether a rejection has arrived during the present click, which shows it only when it ends. */
    isRejectionUnseen = false;
    /* The fields that show a rejection. */
    readonly #rejected = new Set<Field>();
    #writes = 0;
    readonly earlier: EarlierEdits;

    /** @param fields the bound ones */
    constructor(
        private readonly container: Container,
        private readonly page: Page,
        private readonly fields: ReadonlySet<Field>,
    ) {
        this.earlier = new EarlierEdits(container, page, fields, (rejected, recalled) =>
            this.#reject(rejected, recalled),
        );
    }

    watch(): Unsubscribe {
        const { container, earlier } = this;
        let isPast = true;
        const unsubscribe = all(
            container.on("saved", () => this.#settleSoon()),
            // A listener of this event must not edit.
            container.on("changed", () => queueMicrotask(() => this.page.invalidRow.check())),
            onFailedEdit(container, (rejected) => earlier.receive(rejected, isPast)),
            isDraft(container) ? undefined : earlier.watch(),
        );
        isPast = false;
        return unsubscribe;
    }

    /** Call it for each edit of the user, after which earlier rejections are outdated. */
    wrote(field: Field | undefined): void {
        this.#writes++;
        this.page.invalidRow.wrote();
        this.#rejected.forEach((each) => each !== field && this.#rejected.delete(each) && each.complain(undefined));
    }

    forget(field: Field): void {
        this.#rejected.delete(field);
    }

    /* A rejection can be reported in the same turn. */
    #settleSoon(): void {
        setTimeout(() => this.container.dirty || this.#settle());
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

    #reject(rejected: RejectedEdit, recalled: Recalled): void {
        const row = recalled.row ?? this.page.pending.all("row").find((each) => each.isRejectedBy(rejected));
        const facts = this.#factsOf(rejected, { ...recalled, row });
        const waiting =
            facts.problem.code === INVALID_ROW
                ? (row ?? (recalled.isPast ? undefined : this.#heldWords(rejected)))
                : undefined;
        const { outcome, actions } = route({ ...facts, waiting });
        this.page.pending.set(row?.form?.source.value, undefined);
        if (outcome === "shown" && isPressed()) {
            this.isRejectionUnseen = true;
            afterPress(() => setTimeout(() => (this.isRejectionUnseen = false)));
        }
        actions.forEach((action) => this.#perform(action, rejected, facts, outcome));
        if (recalled.isPast) {
            // The form may have reported it while its control was missing.
            if (actions.some(({ type }) => type === "return")) {
                this.page.clearReport();
            }
            this.container.connected().then(
                () => this.#settleSoon(),
                () => {},
            );
        } else {
            this.page.outcomes.tell(outcome);
        }
    }

    /* Makes an editor keep its words, if they are all that is rejected. */
    #heldWords({ edits }: RejectedEdit): WaitingWork | undefined {
        const [, hold] =
            [...displaysOf(this.container).editors].find(([text]) => edits.every((edit) => isEditOf(edit, text))) ?? [];
        return hold?.();
    }

    #factsOf(rejected: RejectedEdit, { row, groups = [], isPast = false }: Recalled): Facts<PageParts> {
        const { pending, invalidRow } = this.page;
        const fields = new Set([...pending.all("field").map(({ field }) => field), ...this.fields]);
        const candidates = Array.from(fields, (field) => this.#candidateOf(field, rejected));
        const reverted = candidates.filter((each) => each.reverted).map(({ field }) => field);
        const isClicked = ({ id }: UnsentEdit) => pending.all("button").some(({ ids }) => ids.includes(id));
        const problem = problemOf(rejected);
        return {
            // Only the merge of a draft sends its edits again.
            problem:
                problem.code === INVALID_ROW && !isDraft(this.container)
                    ? invalidRow.reject(rejected, problem, isPast)
                    : problem,
            path: rejected.field,
            entered: rejected.edits.filter((edit) => !isClicked(edit)),
            row: row?.isCorrected || (row?.entered && row.list.newRow?.isEmpty) ? row : undefined,
            saves: [
                ...pending.all("save").filter(({ group }) => group.isTakenBack(reverted)),
                ...groups.map((group) => ({ group, left: false, earlier: true })),
            ],
            candidates,
        };
    }

    #candidateOf(field: Field, rejected: RejectedEdit): Candidate<PageParts> {
        const { pending, lists } = this.page;
        const {
            name,
            group,
            scope: { source },
        } = field;
        // A draft keeps its edits, and its rows their places.
        const draft = isDraft(this.container);
        const edit = draft ? undefined : pending.of("field", field);
        const isString = field.string !== undefined;
        const isAtPath = (isString || endsWithName(rejected.field, name)) && field.paths().includes(rejected.field!);
        return {
            field,
            name,
            isString,
            group,
            get label() {
                return originOf(field.controls).label ?? name;
            },
            hasPath: isAtPath && (draft || !lists.hasShifted(source.value)),
            left: group?.isLeft === true,
            ...edit?.factsOf(rejected),
        };
    }

    #perform(
        action: Action<PageParts>,
        rejected: RejectedEdit,
        { problem, entered, candidates }: Facts<PageParts>,
        outcome: Outcome,
    ): void {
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
                return action.row.list.addAgain(action.row) ? undefined : page.unsaved.giveBack(action.row.value);
            case "wait":
                page.invalidRow.wait(action.work, problem, page.anyScope);
                return markShown(container, rejected, {
                    withWork: true,
                    settled: () => !page.invalidRow.waiting.includes(action.work),
                });
            case "refill":
                return action.row.list.newRow!.refill(action.row.entered!, rejected, problem);
            case "endSave":
                return action.group.takeBack();
            case "explain":
                return action.group.explain(problem);
            case "hide":
                return rejected.edits.forEach((edit) => {
                    const own = candidates.filter(
                        ({ field, edits }) => action.fields.includes(field) && edits?.includes(edit),
                    );
                    const fields = own.length > 0 ? own.map(({ field }) => field) : action.fields;
                    const unsaved = () => fields.some((field) => field.typed || field.waitsForRow);
                    const writes = this.#writes;
                    const isObsolete = () => outcome === "corrected" || entered.length === 0 || this.#writes > writes;
                    // The device keeps an open question itself.
                    const settled =
                        problem.code === LATE_WRITE ? () => true : unsaved() ? () => !unsaved() : isObsolete;
                    const withWork = action.withWork || own.some((each) => takesBack(each, problem));
                    markShown(container, { edits: [edit] }, { withWork, settled });
                });
            case "report":
                return displaysOf(container).statuses > 0 ? undefined : page.report(problemOf(rejected));
        }
    }
}
