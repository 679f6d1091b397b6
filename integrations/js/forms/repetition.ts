// Sends the values again that a linked table has refused, once the user has entered another value of their row. A hook may accept the
// start of a period only with its end. The new value goes alone first, because the refused one may simply be wrong.

import type { Outcome } from "../stores/shown.js";
import { pageChanged } from "../stores/work.js";
import type { Container } from "../thalweg.js";
import type { Field } from "./field.js";
import type { Problem } from "./options.js";
import type { Page } from "./page.js";
import { INVALID_VALUE } from "./problems.js";
import type { Action, Candidate } from "./rejections.js";

/** A rejected choice, which its control no longer shows. */
interface Choice {
    readonly value: unknown;
    /** Those of its field after the rejection. */
    readonly context: string;
    readonly discards: number;
}

/** The repetitions of one container. */
export class Repetition {
    /* By nodes: the field that the user has written last, since the service has last decided on all edits. */
    readonly #latest = new Map<unknown, Field>();
    readonly #choices = new Map<Field, Choice>();
    /* The fields of the pending repetition, each with its `discards` at that time. */
    readonly #sent = new Map<Field, number>();
    #isWriting = false;
    #hasWrapped = false;

    constructor(private readonly container: Container, private readonly page: Page) {}

    /** The fields of the repetition on which the service has not decided yet. */
    get fields(): Field[] {
        return [...this.#sent.keys()];
    }

    get isDue(): boolean {
        return this.#due().length > 0;
    }

    #refused(): Field[] {
        return this.page.unsaved.typed.filter((field) => field.refused && !field.group);
    }

    /* Returns the nodes with a refused value that is older than their latest one. */
    #due(): unknown[] {
        const older = this.#latest.size > 0 ? this.#refused().filter((field) => (this.#latest.get(field.scope.source.value) ?? field) !== field) : [];
        return [...new Set(older.map(({ scope }) => scope.source.value))];
    }

    /** Call it for each edit of a field. */
    wrote(field: Field): void {
        if (!this.#isWriting && field.string === undefined) {
            this.forget(field);
            this.#latest.set(field.scope.source.value, field);
        }
    }

    forget(field: Field): void {
        this.#sent.delete(field);
        this.#choices.delete(field);
    }

    factsOf(field: Field): Pick<Candidate, "repeated" | "discarded"> {
        const discards = this.#sent.get(field);
        return { repeated: discards !== undefined, discarded: discards !== undefined && discards !== field.discards };
    }

    /** Call it for each rejection, before its fields get their values back. */
    reject(outcome: Outcome, actions: readonly Action[], { code }: Problem): void {
        for (const field of actions.flatMap((action) => (action.type === "return" || action.type === "forget" ? action.field : []))) {
            const value = field.pendingChoice;
            this.#sent.delete(field);
            // An outdated list would remove the choices of others.
            if (outcome === "shown" && code === INVALID_VALUE && value !== undefined && !Array.isArray(value) && field.careful && !field.group) {
                this.#choices.set(field, { value, context: field.context(), discards: field.discards });
            }
        }
    }

    /** Call it when the service has decided on all edits. Returns the fields that it has repeated, which go on showing their errors. */
    settle(): Field[] {
        const due = this.#due();
        this.fields.forEach((field) => field.clearRejection());
        this.#sent.clear();
        const problems = this.container.connectionState === "connected" ? due.flatMap((node) => this.#repeat(node)) : [];
        // An error that disappears and returns would move the form twice.
        problems.forEach(([field, problem]) => field.complain(field.retriedAfter = problem));
        this.#latest.clear();
        this.#choices.clear();
        if (due.length > 0) {
            pageChanged();
        }
        return this.fields;
    }

    #repeat(node: unknown): (readonly [Field, Problem])[] {
        const fields = this.#refused().filter(({ scope }) => scope.source.value === node);
        const problems = fields.map((field) => [field, field.problem!] as const);
        const latest = this.#latest.get(node)!;
        const choice = this.#choices.get(latest);
        const isChosen = choice?.discards === latest.discards && choice.context === latest.context() && !latest.typed && latest.problem !== undefined;
        this.#wrapSynced();
        this.#isWriting = true;
        try {
            this.container.edit(() => {
                fields.forEach((field) => field.finish());
                if (isChosen && fields.some((field) => !field.typed) && latest.adopt(latest.scope.source.slot(latest.name)!, choice.value)) {
                    this.#sent.set(latest, latest.discards);
                }
            });
        } finally {
            this.#isWriting = false;
        }
        // A value that would replace that of another user stays where it is.
        const written = problems.filter(([field]) => !field.typed && this.container.dirty);
        written.forEach(([field]) => this.#sent.set(field, field.discards));
        return written;
    }

    /* The application has not made this edit, and the compiled modules know nothing of forms. */
    #wrapSynced(): void {
        const { container, page } = this;
        if (!this.#hasWrapped) {
            this.#hasWrapped = true;
            const original = container.synced.bind(container);
            const synced: Container["synced"] = (options) => page.outcomes.despite(["repeated"], () => original(options));
            ["synced", "saved"].forEach((name) => Object.defineProperty(container, name, { configurable: true, writable: true, value: synced }));
        }
    }
}
