import { isObject, sameJson } from "../internal/json.js";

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
export class SentValues {
    #latest: Sent | undefined;
    /* The values of the earlier edits. */
    #corrected: unknown[] = [];

    get latest(): Sent | undefined {
        return this.#latest;
    }

    add(sent: Sent): void {
        if (this.#latest && sent.text !== undefined) {
            this.#corrected.push(this.#latest.value);
        }
        this.#latest = { ...sent, seen: [...new Set([...this.#latest?.seen ?? [], ...sent.seen])] };
    }

    clear(): void {
        [this.#latest, this.#corrected] = [undefined, []];
    }

    isLatest(value: unknown): boolean {
        return this.#latest !== undefined && sameJson(value, this.#latest.value);
    }

    /** Returns whether the rejected operations of the field's data structure include the latest edit. */
    isTakenBack(operations: readonly unknown[], stored: unknown): boolean {
        return this.#latest !== undefined && operations.length > 0 && (this.#latest.text === undefined || !this.isLatest(stored));
    }

    /** Returns which of the earlier values they are about, or -1. */
    indexOfCorrected(operations: readonly unknown[], name: string): number {
        return this.#corrected.findIndex((value) => stores(operations, name.split(".").at(-1)!, value));
    }

    forgetCorrected(operations: readonly unknown[], name: string): void {
        this.#corrected.splice(0, this.indexOfCorrected(operations, name) + 1);
    }
}
