import { isObject, sameJson } from "../internal/json.js";
import type { RejectedEdit } from "../thalweg.js";
import type { Field } from "./field.js";
import type { Problem } from "./options.js";
import type { Candidate } from "./rejections.js";
import { snapshot } from "./sources.js";

/** An edit of a field. */
export interface Sent {
    /** It is missing if the user has typed into a string. */
    readonly text: string | undefined;
    readonly value: unknown;
    readonly chosen: boolean;
    /** The stored values that the user knew of. */
    readonly seen: readonly unknown[];
}

/** Whether an encoded operation has a value or a member name anywhere in it. */
export function mentions(json: unknown, value: unknown): boolean {
    return sameJson(json, value) || typeof json === "object" && json !== null
        && Object.entries(json).some(([name, member]) => name === value || mentions(member, value));
}

/** Whether one of some operations may store a value under a key. */
export const stores = (operations: readonly unknown[], key: string, value: unknown): boolean => operations.some((operation) =>
    mentions(operation, key) && (value === undefined || Array.isArray(value) || isObject(value) || mentions(operation, value)));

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
        const { latest, repetition, retriedAfter, field: { scope, name } } = this;
        const isAffected = latest !== undefined && this.#operationsIn(rejected).length > 0;
        return {
            reverted: isAffected && (latest.text === undefined || !this.isLatest(snapshot(scope.source.slot(name)?.get()))),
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

    #indexOfCorrected(rejected: RejectedEdit): number {
        return this.#corrected.findIndex((value) => stores(this.#operationsIn(rejected), this.field.name.split(".").at(-1)!, value));
    }

    #operationsIn({ edits }: RejectedEdit): unknown[] {
        const structure = this.field.string ?? this.field.scope.source.structure;
        return edits.filter(({ path }) => structure === "" || path.endsWith(`/${structure}`)).map(({ operation }) => operation);
    }
}
