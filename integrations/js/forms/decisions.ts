// Passes the service's decisions on the pending edits of a container to its fields, groups and new rows.

import { onFailedEdit } from "../stores/outdated.js";
import { displaysOf, markShown, type Outcome } from "../stores/shown.js";
import { all, type Unsubscribe } from "../stores/store.js";
import type { Container, RejectedEdit, UnsentEdit } from "../thalweg.js";
import type { Field } from "./field.js";
import type { Page } from "./page.js";
import { afterPress, isPressed } from "./press.js";
import { problemOf } from "./problems.js";
import { endsWithName, route, type Action, type Candidate, type Facts } from "./rejections.js";
import { mentions } from "./sent.js";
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
            onFailedEdit(container, (rejected) => this.#reject(rejected)),
        );
    }

    /** Call it for each edit of the user, after which earlier rejections are outdated. */
    wrote(field: Field | undefined): void {
        this.#writes++;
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
    }

    #reject(rejected: RejectedEdit): void {
        const facts = this.#factsOf(rejected);
        const { outcome, actions } = route(facts);
        if (outcome === "shown" && isPressed()) {
            this.isRejectionUnseen = true;
            afterPress(() => setTimeout(() => (this.isRejectionUnseen = false)));
        }
        actions.forEach((action) => this.#perform(action, rejected, facts, outcome));
        this.page.outcomes.tell(outcome);
    }

    #factsOf(rejected: RejectedEdit): Facts {
        const { pending, newRows } = this.page;
        const fields = new Set([...pending.all("field").map(({ field }) => field), ...this.fields]);
        const candidates = Array.from(fields, (field) => this.#candidateOf(field, rejected));
        const reverted = candidates.filter((each) => each.reverted).map(({ field }) => field);
        const isClicked = ({ operation }: UnsentEdit) =>
            pending.all("button").some(({ name, value }) => mentions(operation, name.split(".").at(-1)) && mentions(operation, value));
        return {
            problem: problemOf(rejected),
            path: rejected.field,
            edits: rejected.edits.length,
            entered: rejected.edits.filter((edit) => !isClicked(edit)).length,
            newRow: [...newRows].find((row) => row.canRefill(rejected)),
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
            node: source.value,
            hasProblem: field.problem !== undefined,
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
            case "refill":
                return action.row.refill(rejected, problem);
            case "endSave":
                return action.group.takeBack();
            case "explain":
                return action.group.explain(problem);
            case "hide": {
                const [typed, writes] = [action.fields.filter((field) => field.typed), this.#writes];
                const isObsolete = () => outcome === "corrected" || entered === 0 || this.#writes > writes;
                const settled = typed.length > 0 ? () => !typed.some((field) => field.typed) : isObsolete;
                return markShown(container, rejected, { withWork: action.withWork, settled });
            }
            case "report":
                return displaysOf(container).hasStatus ? undefined : page.report(action.problem);
        }
    }
}
