// A linked row can be invalid in its table, for example because it is older than a constraint. Its link then rejects each edit that does
// not correct it. The page marks the invalid fields, keeps the other values in their controls, and writes them after a correction.

import type { Container, RejectedEdit } from "../thalweg.js";
import type { Field } from "./field.js";
import type { Problem } from "./options.js";
import type { Page } from "./page.js";
import { OTHER_INVALID, violationsOf } from "./problems.js";

/** The state of one container's forms between such a rejection and the correction. */
export class InvalidRow {
    /* The fields whose change may be a correction, with their contexts at the rejection. It is empty while the row is valid. */
    readonly #watched = new Map<Field, string>();
    /* Whether an edit that was pending at the rejection may be a correction, alone or together with the rejected one. */
    #mayBeCorrected = false;
    /* Whether the latest edits are those of `#retry`. */
    #hasRetried = false;

    /** @param fields the bound ones */
    constructor(private readonly container: Container, private readonly page: Page, private readonly fields: ReadonlySet<Field>) {}

    /** Marks the invalid fields of a rejection, and returns the problem for the values that wait. */
    reject(rejected: RejectedEdit, problem: Problem): Problem {
        const { code } = problem;
        // The message refers to the marks, so it needs one that the user can see for each violation.
        let isMarked = true;
        for (const { path, reason } of violationsOf(rejected)) {
            const found = [...this.fields].filter((field) => path !== "" && field.paths().includes(path) && !this.page.lists.hasShifted(field.scope.source.value));
            isMarked &&= found.some(({ group }) => !group?.isHidden);
            for (const field of found) {
                field.markInvalid({ code, reason });
                this.#watched.set(field, field.context());
            }
        }
        if (!isMarked) {
            this.fields.forEach((field) => this.#watched.set(field, field.context()));
        }
        this.#mayBeCorrected ||= this.container.dirty && !this.#hasRetried;
        return isMarked ? OTHER_INVALID : problem;
    }

    /** Call it for each edit of a form. */
    wrote(): void {
        this.#hasRetried = false;
    }

    /** Ends the state if anybody may have corrected the row. If that is wrong, the next rejection begins it again. */
    check(): void {
        const isChanged = ([field, context]: [Field, string]) => field.context() !== context;
        const { container } = this;
        if (this.#watched.size > 0 && !container.disposed && !container.dirty && !container.readOnly && (this.#mayBeCorrected || [...this.#watched].some(isChanged))) {
            this.#watched.forEach((_, field) => this.fields.has(field) && field.markInvalid(undefined));
            this.#watched.clear();
            this.#mayBeCorrected = false;
            this.#retry();
        }
    }

    #retry(): void {
        const { container, page } = this;
        const waiting = [...this.fields].filter((field) => field.waitsForRow);
        const [texts, values] = [waiting.filter(({ string }) => string !== undefined), waiting.filter(({ string }) => string === undefined)];
        // Several of them can be corrections, which succeed only together.
        if (values.length > 0) {
            container.edit(() => values.forEach((field) => field.finish()));
        }
        texts.forEach((field) => field.finish());
        page.groups.all.forEach((group) => group.retry());
        page.newRows.forEach((row) => row.retry());
        this.#hasRetried = true;
    }
}
