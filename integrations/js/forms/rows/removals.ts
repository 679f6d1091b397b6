// Lets `thalweg-status` bring back the rows that the user has removed. The document's undo would take back their later edits first.

import { displaysOf, type RemovedRow } from "../../stores/shown.js";
import { watch } from "../../stores/values.js";
import { pageChanged } from "../../stores/work.js";
import type { TreeNode } from "../../thalweg-tree.js";
import type { Container } from "../../thalweg.js";
import { copierOf, identifierOf, isNode } from "../model/sources.js";

const MAX_ROWS = 20;
const RESTORED_MILLIS = 5000;

const identityOf = (row: unknown) => (isNode(row) ? identifierOf(row) : undefined) ?? row;

/** The removed rows of one list. */
export class Removals {
    /* By the identities of the rows, oldest first. */
    readonly #offers = new Map<unknown, RemovedRow>();

    /** @param insert returns whether it has succeeded */
    constructor(
        private readonly container: Container,
        private readonly insert: (index: number, create: () => unknown) => boolean,
    ) {}

    /** Removes a row, and offers to bring it back. */
    remove(rows: TreeNode & readonly unknown[] & { removeAt(index: number): void }, index: number): void {
        const row = rows[index];
        const previous = index > 0 ? rows[index - 1] : undefined;
        const identity = identityOf(row);
        const values = { ...(row as object) };
        const copy = copierOf(row);
        rows.removeAt(index);
        this.#show(identity, values, () => {
            const position = rows.indexOf(previous) + 1 || Math.min(index, rows.length);
            if (this.#offers.has(identity) && this.insert(position, copy)) {
                this.#hide(identity);
                this.#confirm(rows, rows[position], values);
            }
        });
        [...this.#offers.keys()].slice(0, -MAX_ROWS).forEach((each) => this.#hide(each));
    }

    /** Call it for a row that has arrived. A rejection or the document's undo may have brought it back. */
    arrived(row: unknown): void {
        if (this.#offers.size > 0) {
            this.#hide(identityOf(row));
        }
    }

    clear(): void {
        this.#offers.forEach((_, key) => this.#hide(key));
    }

    /* Says that a row is back, unless a rejection or another edit takes it away again. */
    #confirm(rows: TreeNode & readonly unknown[], row: unknown, values: object): void {
        const unwatch = watch(rows, () => rows.includes(row) || this.#hide(values), "nodeChanged");
        this.#show(values, values);
        setTimeout(() => {
            unwatch();
            this.#hide(values);
        }, RESTORED_MILLIS);
    }

    #show(key: unknown, values: object, undo?: () => void): void {
        const offer = { values, undo, dismiss: () => this.#hide(key) };
        this.#hide(key);
        this.#offers.set(key, offer);
        displaysOf(this.container).removedRows.add(offer);
        pageChanged();
    }

    #hide(key: unknown): void {
        if (displaysOf(this.container).removedRows.delete(this.#offers.get(key)!)) {
            this.#offers.delete(key);
            pageChanged();
        }
    }
}
