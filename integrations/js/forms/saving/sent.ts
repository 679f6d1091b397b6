import { sameJson } from "../../internal/json.js";
import type { RejectedEdit, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { isEditOf, mayStore, touches, writesOf } from "../model/operations.js";
import type { Candidate } from "../model/rejections.js";
import { snapshot } from "../model/sources.js";
import type { Problem } from "../options.js";

/** An edit of a field. */
export interface Sent {
    /** It is missing if the user has typed into a string. */
    readonly text: string | undefined;
    readonly value: unknown;
    readonly chosen: boolean;
    /** The stored values that the user knew of. */
    readonly seen: readonly unknown[];
}

/** Returns those of some pending or rejected edits that may have written a field, whose values were the given ones. */
export function editsOf(field: Field, edits: readonly UnsentEdit[], values: readonly unknown[]): UnsentEdit[] {
    const { name, string, scope: { source, page } } = field;
    const own = edits.filter((edit) => isEditOf(edit, string ?? source.structure));
    const path = source.storedPath(name);
    // Operations have the indexes of their time, so only the value then tells the rows of a list apart.
    const inAnyRow = page.lists.mayHaveMoved(source.value);
    return string !== undefined ? own : own.filter(({ operation }) => writesOf(operation).some((write) => touches(write, path, inAnyRow))
        && (!inAnyRow || values.some((value) => mayStore(operation, value))));
}

/** The edits of one field on which the service has not decided yet. */
export class FieldEdit {
    readonly kind = "field";
    latest: Sent | undefined;
    /** Whether the form has sent the latest value again by itself, and whether the user has discarded it since. */
    repetition: "sent" | "discarded" | undefined;
    /** The problem that the value had, if the edit of another field has sent it again. */
    retriedAfter: Problem | undefined;
    /* The values of the earlier edits. */
    readonly #corrected: unknown[] = [];

    constructor(readonly field: Field) {}

    add(sent: Sent): void {
        if (this.latest && sent.text !== undefined) {
            this.#corrected.push(this.latest.value);
        }
        this.latest = { ...sent, seen: [...new Set([...this.latest?.seen ?? [], ...sent.seen])] };
        this.repetition = this.retriedAfter = undefined;
    }

    isLatest(value: unknown): boolean {
        return this.latest !== undefined && sameJson(value, this.latest.value);
    }

    /** Returns what a rejection has to do with these edits. */
    factsOf(rejected: RejectedEdit): Partial<Candidate> {
        const { latest, repetition, retriedAfter, field } = this;
        const edits = latest ? editsOf(field, rejected.edits, [latest.value, ...this.#corrected]) : [];
        return {
            edits,
            reverted: edits.length > 0 && (latest!.text === undefined
                || !this.isLatest(snapshot(field.scope.source.slot(field.name)?.get()))),
            corrected: this.#indexOfCorrected(rejected) >= 0,
            repeated: repetition !== undefined,
            discarded: repetition === "discarded",
            retriedAfter,
        };
    }

    /** Forgets the earlier value that a rejection is about, and those before it. */
    forgetCorrected(rejected: RejectedEdit): void {
        this.#corrected.splice(0, this.#indexOfCorrected(rejected) + 1);
    }

    #indexOfCorrected({ edits }: RejectedEdit): number {
        return this.#corrected.findIndex((value) =>
            editsOf(this.field, edits, [value]).some(({ operation }) => mayStore(operation, value)));
    }
}
