// The threads that are about fields, rows or the whole document.

import { partOf } from "../internal/owners.js";
import type { SharedTree } from "../thalweg-tree.js";
import type { CommentedContainer } from "./anchors.js";
import type { Target, ThreadTarget } from "./index.js";
import { isNode, Rows } from "./rows.js";
import { invalid, sharedOf } from "./shared.js";
import { firstOf, TARGETS, type Store } from "./store.js";

/** A thread, and whether its row is gone. */
export interface Targeted {
    readonly id: string;
    readonly target: ThreadTarget;
    gone: boolean;
}

/** Returns the member `text` of the comments on a target. */
export const pathOf = ({ part, node, field }: ThreadTarget): string =>
    TARGETS +
    [part, node, field].map((each) => encodeURIComponent(each.replaceAll(/\p{Surrogate}/gu, "\ufffd"))).join("/");

/** Returns the target in the member `text` of a comment. */
export function parse(path: string): ThreadTarget | undefined {
    try {
        const [part, node, field, excess] = path.slice(TARGETS.length).split("/").map(decodeURIComponent);
        return field === undefined || excess !== undefined ? undefined : { part: part!, node: node!, field };
    } catch {
        // Other programs can store anything.
        return undefined;
    }
}

const ownerOf = (target: ThreadTarget) => pathOf({ ...target, field: "" });

export class Targets {
    /** Counts the changes of the threads. */
    version = 0;
    readonly url = TARGETS;
    readonly #byId = new Map<string, Targeted>();
    /* By part and node. */
    readonly #byOwner = new Map<string, Set<Targeted>>();
    readonly #rows = new Map<string, Rows>();
    readonly #stale: Set<string>;
    readonly #listeners = new Set<() => void>();
    #rowsChanged = false;
    #reported: string;
    #scheduled = false;

    constructor(
        readonly container: CommentedContainer,
        readonly part: string,
        readonly store: Store,
    ) {
        this.#stale = new Set(store.threadIds(TARGETS));
        this.#reported = this.#state;
        store.listen(TARGETS, (id) => {
            this.#stale.add(id);
            this.version++;
            this.#schedule();
        });
        container.on("connected", () => this.#schedule());
        container.on("closed", () => this.#schedule());
        container.onReadOnlyChanged(() => this.#schedule());
    }

    get writable(): boolean {
        return !this.container.disposed && this.container.canEdit(this.part);
    }

    get #state(): string {
        return `${this.version} ${this.writable} ${this.container.user?.id !== undefined}`;
    }

    get #parts(): Record<string, { readonly id?: string; readonly structure?: { readonly id?: string } }> {
        return (sharedOf.get(this.container) ?? this.container).initialObjects as never;
    }

    get(id: string): Targeted | undefined {
        this.#update();
        return this.#byId.get(id);
    }

    /** Returns the threads of a target and its fields, or else all. */
    all(target?: ThreadTarget): Targeted[] {
        this.#update();
        return !target
            ? [...this.#byId.values()]
            : [...(this.#byOwner.get(ownerOf(target)) ?? [])].filter(
                  (each) => target.field === "" || `${each.target.field}.`.startsWith(`${target.field}.`),
              );
    }

    /** Adds a listener, which is called in a microtask. */
    listen(listener: () => void): () => void {
        const own = () => listener();
        this.#listeners.add(own);
        this.#update();
        return () => void this.#listeners.delete(own);
    }

    /** Returns the forms in which a target can be stored. The first is that of a new thread. */
    resolve(target: Target): ThreadTarget[] {
        if (
            typeof target !== "object" ||
            target === null ||
            isNode(target) ||
            "from" in target ||
            typeof (target.field ?? "") !== "string" ||
            ("node" in target && target.node == null)
        ) {
            throw invalid(
                "without the option text, a thread needs a target: { node, field }, { node }, or {} for the document",
            );
        }
        const { node = "", field = "" } = target;
        if (typeof node === "string" && !target.part && node + field === "") {
            return [{ part: "", node, field }];
        }
        const parts = this.#parts;
        const part =
            typeof node === "string"
                ? target.part
                : isNode(node)
                  ? partOf(parts, node)
                  : Object.keys(parts).find((name) => parts[name] === node);
        if (part === undefined || !Object.hasOwn(parts, part)) {
            throw invalid(
                typeof node === "string"
                    ? `the part of a target must be an initial object, was ${String(part)}`
                    : "the node of a target must be an initial object, or a node in one that is a tree",
            );
        }
        return isNode(node)
            ? this.#rowsOf(part)!
                  .locate(node, field)
                  .map((place) => ({ part, ...place }))
            : [{ part, node: typeof node === "string" ? node : "", field }];
    }

    #rowsOf(part: string): Rows | undefined {
        const tree = this.#rows.has(part) ? undefined : this.#parts[part];
        if (tree && "viewWith" in tree) {
            this.#rows.set(
                part,
                new Rows(tree as unknown as SharedTree, () => {
                    this.#rowsChanged = true;
                    this.#schedule();
                }),
            );
        }
        return this.#rows.get(part);
    }

    #isGone({ part, node }: ThreadTarget): boolean {
        // A page of an earlier release may not declare the part, and then cannot tell.
        return node !== "" && Object.hasOwn(this.#parts, part) && this.#rowsOf(part)?.has(node) !== true;
    }

    #update(): void {
        for (const id of this.#stale) {
            const stored = this.store.thread(TARGETS, id);
            const known = this.#byId.get(id);
            if (known) {
                this.#byId.delete(id);
                this.#byOwner.get(ownerOf(known.target))!.delete(known);
            }
            const target = stored && parse(firstOf(stored).text);
            if (target) {
                const thread = { id, target, gone: this.#isGone(target) };
                this.#byId.set(id, thread);
                this.#byOwner.set(
                    ownerOf(target),
                    (this.#byOwner.get(ownerOf(target)) ?? new Set<Targeted>()).add(thread),
                );
            }
        }
        this.#stale.clear();
        if (this.#rowsChanged) {
            this.#checkRows();
        }
    }

    #checkRows(): void {
        // A reader may come before the listeners of the nodes, so the microtask checks again.
        this.#rowsChanged = false;
        for (const threads of this.#byOwner.values()) {
            const [first] = threads;
            const gone = first !== undefined && this.#isGone(first.target);
            for (const thread of threads) {
                this.version += thread.gone === gone ? 0 : 1;
                thread.gone = gone;
            }
        }
    }

    #schedule(): void {
        if (!this.#scheduled) {
            this.#scheduled = true;
            queueMicrotask(() => {
                this.#scheduled = false;
                this.#rowsChanged = true;
                this.#update();
                if (this.#reported !== this.#state) {
                    this.#reported = this.#state;
                    this.#listeners.forEach((listener) => listener());
                }
            });
        }
    }
}
