// Follows the lists of a document's forms, whichever code renders their rows: which rows have changed their place, and who has removed one.

import { activeElement } from "../../internal/focus.js";
import { isTreeNode, lineageOf, nodeEventsOf, placeOf, topOf } from "../../internal/hooks.js";
import type { TreeChangeEvents } from "../../thalweg-tree.js";
import type { Container } from "../../thalweg.js";
import { isReachedByKey, isUnnoticed } from "../browser/attention.js";
import { INPUTS } from "../browser/inputs.js";
import type { Field } from "../field/field.js";
import type { Rows } from "./rows.js";

type Change = TreeChangeEvents["nodeChanged"];

/** When the number of keys that lead to a row has last changed, for a user who was before it or after it. */
interface Displacement {
    readonly forwards: number | undefined;
    readonly backwards: number | undefined;
    /** The element that had the focus then. */
    readonly from: Element | undefined;
}

const onChange = (node: object, listener: (change: Change) => void) =>
    nodeEventsOf(node)!("nodeChanged", listener as () => void);

/** The lists around and inside the nodes that are bound. Its listeners end with their nodes. */
export class Lists {
    readonly #followed = new WeakSet<object>();
    readonly #displaced = new WeakMap<object, Displacement>();
    readonly #ownRemovals = new WeakSet<object>();
    /* While edits are pending: the rows whose index has belonged to another row, and the greatest length of each list. */
    readonly #shifted = new Set<unknown>();
    readonly #lengths = new Map<unknown, number>();
    /** Those whose rows `bindForm` renders. */
    readonly bound = new Set<Rows>();
    /** The field that has had the focus last. */
    latest: Field | undefined;

    constructor(private readonly container: Container) {}

    /** Call it for each value that is bound. */
    follow(value: unknown): void {
        if (isTreeNode(value) && !this.#followed.has(value as object)) {
            this.#followed.add(value as object);
            if (Array.isArray(value)) {
                this.#followList(value);
            } else {
                this.#followChildren(value as object);
            }
            this.follow(placeOf(value as object).parent);
        }
    }

    /* An empty list has no bound row, but its first row can arrive. */
    #followChildren(node: object): void {
        const children = new Map(Object.entries(node).filter(([, child]) => isTreeNode(child)) as [string, object][]);
        children.forEach((child) => this.follow(child));
        if (children.size > 0) {
            onChange(node, ({ local, changedProperties = [] }) => {
                for (const key of [...changedProperties].filter((each) => children.has(each))) {
                    const child: unknown = Reflect.get(node, key);
                    this.#noteRemoval(children.get(key), local);
                    children.set(key, isTreeNode(child) ? (child as object) : children.get(key)!);
                }
            });
        }
    }

    #followList(list: readonly unknown[]): void {
        let rows = Array.from(list);
        onChange(list, ({ local }) => {
            const before = new Map(rows.map((row, index) => [row, index]));
            const length = rows.length;
            rows = Array.from(list);
            const present = new Set(rows);
            before.forEach((_, row) => present.has(row) || this.#noteRemoval(row, local));
            if (local || this.container.dirty) {
                const used = Math.max(length, this.#lengths.get(list) ?? 0);
                this.#lengths.set(list, used);
                rows.forEach((row, index) => index < used && before.get(row) !== index && this.#shifted.add(row));
            }
            if (!local) {
                this.#displace(before, rows);
            }
        });
    }

    #noteRemoval(node: unknown, local: boolean): void {
        if (isTreeNode(node)) {
            // An undo can bring the node back.
            this.#ownRemovals[local ? "add" : "delete"](node as object);
        }
    }

    #displace(before: ReadonlyMap<unknown, number>, rows: readonly unknown[]): void {
        const now = performance.now();
        const from = activeElement();
        const { latest } = this;
        // A user who is not in another control may be on a button of that field's row.
        const around = from === latest?.element || !from?.matches(INPUTS) ? lineageOf(latest?.scope.source.value) : [];
        const own = rows.findIndex((row) => before.has(row) && around.includes(row as object));
        // By how much the index of a row changes if it keeps its distance from the user.
        const [forwards, backwards] =
            own < 0 ? [0, rows.length - before.size] : Array<number>(2).fill(own - before.get(rows[own])!);
        rows.forEach((row, index) => {
            const moved = index - (before.get(row) ?? NaN);
            if (isTreeNode(row) && (moved !== forwards || moved !== backwards)) {
                const earlier = this.#displaced.get(row as object);
                this.#displaced.set(row as object, {
                    forwards: moved === forwards ? earlier?.forwards : now,
                    backwards: moved === backwards ? earlier?.backwards : now,
                    from,
                });
            }
        });
    }

    /** Returns whether the keys that have led to an element of a row would have led elsewhere a moment ago. */
    isDisplaced(node: unknown, element: Element | undefined): boolean {
        return (
            isReachedByKey(element) &&
            lineageOf(node).some((row) => {
                const { forwards, backwards, from } = this.#displaced.get(row) ?? {};
                const isBehind =
                    from?.isConnected && from.compareDocumentPosition(element!) & from.DOCUMENT_POSITION_PRECEDING;
                return isUnnoticed(isBehind ? backwards : forwards);
            })
        );
    }

    /** Returns whether an edit of this page has removed a node, or one of its ancestors. */
    isRemovedHere(node: unknown): boolean {
        return this.#ownRemovals.has(topOf(node));
    }

    /** Returns whether the service may have seen another row at the path of a node, when it decided on a pending edit. */
    hasShifted(node: unknown): boolean {
        return lineageOf(node).some((row) => this.#shifted.has(row));
    }

    /** Returns whether a node may have had another path in a pending edit. */
    mayHaveMoved(node: unknown): boolean {
        return lineageOf(node).some((each) => this.#lengths.has(each));
    }

    /** Call it when the service has decided on all edits. */
    settle(): void {
        this.#shifted.clear();
        this.#lengths.clear();
    }
}
