import { placesOf } from "../../internal/hooks.js";
import { sameJson } from "../../internal/json.js";
import type { RejectedEdit, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import type { Sent } from "../model/events.js";
import { isEditOf, touches, writesOf } from "../model/operations.js";
import type { Candidate } from "../model/rejections.js";
import { snapshot } from "../model/sources.js";
import type { Problem } from "../options.js";

/** The edits of one field on which the service has not decided yet. */
export class FieldEdit {
    readonly kind = "field";
    latest: Sent | undefined;
    /** Whether the form has sent the latest value again by itself, and whether the user has discarded it since. */
    repetition: "sent" | "discarded" | undefined;
    /** The problem that the value had, if the edit of another field has sent it again. */
    retriedAfter: Problem | undefined;
    /* The ids of each earlier edit. */
    readonly #corrected: Sent["ids"][] = [];

    /* The ids of those that an earlier page has made. */
    #recalled: Sent["ids"] = [];

    constructor(readonly field: Field) {}

    /** Replaces the latest edit by those of an earlier page. */
    recall(sent: Sent): void {
        this.latest = undefined;
        this.add(sent);
        this.#recalled = sent.ids;
    }

    /** Adds stored values that the user has known in an earlier page. */
    see(values: readonly unknown[]): void {
        this.latest &&= { ...this.latest, seen: [...this.latest.seen, ...values] };
    }

    add(sent: Sent): void {
        if (this.latest && sent.text !== undefined) {
            this.#corrected.push(this.latest.ids);
        }
        this.latest = { ...sent, seen: [...new Set([...(this.latest?.seen ?? []), ...sent.seen])] };
        this.repetition = this.retriedAfter = undefined;
    }

    isLatest(value: unknown): boolean {
        return this.latest !== undefined && sameJson(value, this.latest.value);
    }

    /** Returns those of some pending or rejected edits that have written the field. */
    among(edits: readonly UnsentEdit[]): UnsentEdit[] {
        const {
            name,
            string,
            scope: { container, source, page },
        } = this.field;
        const own = this.latest ? edits.filter((edit) => isEditOf(edit, string ?? source.structure)) : [];
        const ids = new Set([this.latest?.ids, ...this.#corrected].flat());
        const path = source.storedPath(name);
        const mayHaveMoved = page.lists.mayHaveMoved(source.value);
        // An undo is no edit of the field, so only its path tells. That may be another row's if rows have moved.
        return string !== undefined
            ? own
            : own.filter(
                  (edit) =>
                      this.#recalled.includes(edit.id) ||
                      ((!mayHaveMoved || ids.has(edit.id)) &&
                          writesOf(placesOf(container, edit)).some((write) => touches(write, path, mayHaveMoved))),
              );
    }

    /** Returns what a rejection has to do with these edits. */
    factsOf(rejected: RejectedEdit): Partial<Candidate<never>> {
        const { latest, repetition, retriedAfter, field } = this;
        const edits = this.among(rejected.edits);
        return {
            edits,
            reverted:
                edits.length > 0 &&
                (latest!.text === undefined || !this.isLatest(snapshot(field.scope.source.slot(field.name)?.get()))),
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
        const rejected = new Set<unknown>(edits.map(({ id }) => id));
        return this.#corrected.findIndex((ids) => ids.some((id) => rejected.has(id)));
    }
}
