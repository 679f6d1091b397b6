// Sends the values again that a linked table has refused, once the user has entered another value of their row. A hook may accept the
// start of a period only with its end. The new value goes alone first, because the refused one may simply be wrong.

import { pageChanged } from "../../stores/work.js";
import type { Container } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { INVALID_VALUE } from "../model/problems.js";
import type { Problem } from "../options.js";
import type { Page } from "../page.js";

/** A rejected choice, which its control no longer shows. */
interface Choice {
    readonly value: unknown;
    /** That of its field after the rejection. */
    readonly context: string;
}

/** The repetitions of one container. */
export class Repetition {
    /* By nodes: the field that the user has written last, since the service has last decided on all edits. */
    readonly #latest = new Map<unknown, Field>();
    readonly #choices = new Map<Field, Choice>();
    #isWriting = false;

    constructor(
        private readonly container: Container,
        private readonly page: Page,
    ) {}

    /** The fields of the repetition on which the service has not decided yet. */
    get fields(): Field[] {
        return this.page.pending
            .all("field")
            .filter(({ repetition }) => repetition)
            .map(({ field }) => field);
    }

    get isDue(): boolean {
        return this.#due().length > 0;
    }

    #refused(): Field[] {
        return this.page.unsaved.typed.filter((field) => field.refused && !field.group);
    }

    /* Returns the nodes with a refused value that is older than their latest one. */
    #due(): unknown[] {
        const older =
            this.#latest.size > 0
                ? this.#refused().filter((field) => (this.#latest.get(field.scope.source.value) ?? field) !== field)
                : [];
        return [...new Set(older.map(({ scope }) => scope.source.value))];
    }

    /** Call it for each edit of a field. */
    wrote(field: Field): void {
        if (!this.#isWriting && field.string === undefined) {
            this.forget(field);
            this.#latest.set(field.scope.source.value, field);
        }
    }

    /** Call it for the edits of an earlier page, beginning with the last. */
    wroteEarlier(field: Field): void {
        const node = field.scope.source.value;
        this.#latest.set(node, this.#latest.get(node) ?? field);
    }

    forget(field: Field): void {
        this.#choices.delete(field);
    }

    /** Call it when the user has discarded the value of a field. */
    discard(field: Field): void {
        const edit = this.page.pending.of("field", field);
        this.forget(field);
        if (edit?.repetition) {
            edit.repetition = "discarded";
        }
    }

    /** Call it before a field gets its rejected value back, unless that was a repetition. */
    keepChoice(field: Field, { code }: Problem): void {
        const sent = this.page.pending.of("field", field)?.latest;
        // An outdated list would remove the choices of others.
        const isSingleChoice = sent?.chosen && sent.value !== undefined && !Array.isArray(sent.value);
        if (code === INVALID_VALUE && isSingleChoice && !field.group) {
            this.#choices.set(field, { value: sent.value, context: field.context() });
        }
    }

    /**
     * Call it when the service has decided on all edits. The fields that it repeats go on showing their errors.
     *
     * @param accepted the fields of the previous repetition
     */
    settle(accepted: readonly Field[]): void {
        const due = this.#due();
        accepted.forEach((field) => field.complain(undefined));
        const problems =
            this.container.connectionState === "connected" ? due.flatMap((node) => this.#repeat(node)) : [];
        // An error that disappears and returns would move the form twice.
        problems.forEach(([field, problem]) => field.complain(problem));
        this.#latest.clear();
        this.#choices.clear();
        if (due.length > 0) {
            pageChanged();
        }
    }

    #repeat(node: unknown): (readonly [Field, Problem])[] {
        const fields = this.#refused().filter(({ scope }) => scope.source.value === node);
        const problems = fields.map((field) => [field, field.problem!] as const);
        const latest = this.#latest.get(node)!;
        const choice = this.#choices.get(latest);
        const isChosen = choice && choice.context === latest.context() && !latest.typed && latest.problem !== undefined;
        const { pending } = this.page;
        this.#isWriting = true;
        try {
            this.container.edit(() => {
                fields.forEach((field) => field.finish());
                if (
                    isChosen &&
                    fields.some((field) => !field.typed) &&
                    latest.adopt(latest.scope.source.slot(latest.name)!, choice.value)
                ) {
                    pending.editOf(latest).repetition = "sent";
                }
            });
        } finally {
            this.#isWriting = false;
        }
        // A value that would replace that of another user stays where it is.
        const written = problems.filter(([field]) => !field.typed && this.container.dirty);
        for (const [field, problem] of written) {
            const edit = pending.editOf(field);
            edit.repetition = "sent";
            edit.retriedAfter = problem;
        }
        return written;
    }
}
