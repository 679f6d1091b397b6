// A linked row can be invalid in its table, for example because it is older than a constraint. Its link then rejects each edit that does
// not correct it. The page marks the invalid fields, keeps the other work, and writes that after a correction.

import { violationsOf } from "../../internal/rejections.js";
import type { WaitingWork } from "../../stores/shown.js";
import type { Unsubscribe } from "../../stores/store.js";
import type { Container, RejectedEdit } from "../../thalweg.js";
import { Note } from "../browser/marks.js";
import type { Field } from "../field/field.js";
import { answersTo } from "../field/questions.js";
import { OTHER_INVALID } from "../model/problems.js";
import type { Problem } from "../options.js";
import type { Page } from "../page.js";
import type { Scope } from "../scope.js";

interface Wait {
    readonly problem: Problem;
    /** It has the texts. */
    readonly scope: Scope;
    readonly note: Note;
    /** Stops counting the work as unsaved. */
    stop?: Unsubscribe;
}

/** The state of one container's forms between such a rejection and the correction. */
export class InvalidRow {
    /* The fields whose change may be a correction, with their contexts at the rejection. It is empty while the row is valid. */
    readonly #watched = new Map<Field, string>();
    /* The work that is in no field, in the order of its rejections. */
    readonly #waits = new Map<WaitingWork, Wait>();
    /* Whether an edit that was pending at the rejection may be a correction, alone or together with the rejected one. */
    #mayBeCorrected = false;
    /* Whether the latest edits are those of `#retry`. */
    #hasRetried = false;

    /** @param fields the bound ones */
    constructor(
        private readonly container: Container,
        private readonly page: Page,
        private readonly fields: ReadonlySet<Field>,
    ) {}

    /**
     * Marks the invalid fields of a rejection, and returns the problem for the values that wait.
     *
     * @param isPast whether the forms have not seen what has happened since
     */
    reject(rejected: RejectedEdit, problem: Problem, isPast: boolean): Problem {
        const { code } = problem;
        // The message refers to the marks, so it needs one that the user can see for each violation.
        let isMarked = true;
        for (const { path, reason } of violationsOf(rejected)) {
            const found = [...this.fields].filter(
                (field) =>
                    path !== "" &&
                    field.paths().includes(path) &&
                    !this.page.lists.hasShifted(field.scope.source.value),
            );
            isMarked &&= found.some(({ group }) => !group?.isHidden);
            for (const field of found) {
                field.markInvalid({ code, reason });
                this.#watched.set(field, field.context());
            }
        }
        if (!isMarked) {
            this.fields.forEach((field) => this.#watched.set(field, field.context()));
        }
        this.#mayBeCorrected ||= isPast || (this.container.dirty && !this.#hasRetried);
        return isMarked ? OTHER_INVALID : problem;
    }

    get waiting(): WaitingWork[] {
        return [...this.#waits.keys()];
    }

    /** Keeps work until the correction, and says so. */
    wait(work: WaitingWork, problem: Problem, scope: Scope): void {
        const { control } = work;
        const note = new Note("error", [control]);
        this.#waits.set(work, { note, ...this.#waits.get(work), problem, scope });
        this.update(work);
    }

    update(work: WaitingWork): void {
        const wait = this.#waits.get(work)!;
        const { problem, scope, note, stop } = wait;
        const { value, isShown, control } = work;
        note.set((isShown || value.text === "" ? "" : `${value.text}: `) + scope.describe(problem, control));
        // The form cannot see the correction of an attribute that it lacks.
        note.offer(
            answersTo(
                undefined,
                scope,
                () => this.end(work, "write"),
                () => this.end(work, "discard"),
            ).slice(problem === OTHER_INVALID ? 1 : 0),
        );
        wait.stop = this.page.unsaved.wait(value);
        stop?.();
    }

    end(work: WaitingWork, how: "write" | "discard" | "return"): void {
        const wait = this.#waits.get(work);
        if (wait) {
            const { value } = work;
            this.#waits.delete(work);
            wait.note.offer([]);
            wait.note.set("");
            if (!work.end(how === "write") && how !== "discard") {
                this.page.unsaved.giveBack({ ...value, cause: "reasonFormEnded" });
            }
            wait.stop!();
        }
    }

    /** Call it for each edit of a form. */
    wrote(): void {
        this.#hasRetried = false;
    }

    /** Ends the state if anybody may have corrected the row. If that is wrong, the next rejection begins it again. */
    check(): void {
        const isChanged = ([field, context]: [Field, string]) => field.context() !== context;
        const { container } = this;
        if (
            this.#watched.size > 0 &&
            !container.disposed &&
            !container.dirty &&
            !container.readOnly &&
            (this.#mayBeCorrected || [...this.#watched].some(isChanged))
        ) {
            this.#watched.forEach((_, field) => this.fields.has(field) && field.markInvalid(undefined));
            this.#watched.clear();
            this.#mayBeCorrected = false;
            this.#retry();
        }
    }

    #retry(): void {
        const { container, page } = this;
        const waiting = [...this.fields].filter((field) => field.waitsForRow);
        const values = waiting.filter(({ string }) => string === undefined);
        // Several of them can be corrections, which succeed only together.
        if (values.length > 0) {
            container.edit(() => values.forEach((field) => field.finish()));
        }
        waiting.forEach((field) => values.includes(field) || field.finish());
        page.groups.all.forEach((group) => group.retry());
        this.#hasRetried = true;
        // The edits of one turn are one batch, so a rejected row would take the others back.
        for (const work of this.waiting) {
            setTimeout(() => {
                this.end(work, "write");
                this.#hasRetried = true;
            });
        }
    }
}
