import type { SharedTree, TreeNode } from "../thalweg-tree.js";
import type { Container, ContainerSchema, Handle, ReturnedWork } from "../thalweg.js";
import { storeOf, type Store } from "./store.js";
import { isNode, TreeEdits } from "./tree-edits.js";
import { workOf, type DocumentWork } from "./work.js";

/** What the edits of returned work have changed. */
export interface Affected {
    /** The keys of the initial objects that were edited, or that have the handle of an edited data structure. */
    readonly parts: readonly string[];
    /**
     * The nodes of `work.document` that were inserted or moved, whose fields or arrays were edited, or that have the handle of an
     * edited data structure. They belong to `tree.view()`. Moves and removals are found by their position, which concurrent
     * edits may have shifted.
     */
    readonly nodes: readonly TreeNode[];
    /**
     * What the user has written: each passage of a text, and the strings and numbers in other values, without identifiers. A passage lacks
     * the characters that its author has removed again. Accepted text between rejected characters begins a new passage.
     */
    readonly words: readonly string[];
}

const NONE: readonly never[] = Object.freeze([]);

/** Counts the returned work of a document as unsaved. That is not done unasked, because the page must then dismiss it. */
export function countReturned(work: DocumentWork): void {
    if (!work.returned && work.container && !work.closed) {
        work.returned = [];
        work.container.watchReturnedWork((all) => {
            work.returned = all;
            work.changed();
        });
    }
}

/** Returns the store of the returned work that is not dismissed, oldest first. See `Container.watchReturnedWork`. */
export function returnedWorkStore<S extends ContainerSchema>(container: Container<S>): Store<readonly ReturnedWork<S>[]> {
    let all: readonly ReturnedWork<S>[] = NONE;
    return storeOf((changed) => {
        countReturned(workOf(container));
        return container.watchReturnedWork((work) => {
            all = work.length > 0 ? work : NONE;
            changed();
        });
    }, () => all, Object.is);
}

/** The members of the operations of strings, maps, directories, cells and matrices. */
interface Operation {
    readonly type?: string | number;
    readonly ops?: readonly Operation[];
    readonly pos1?: number;
    readonly pos2?: number;
    readonly seg?: string | { readonly text?: string };
    readonly target?: string;
    readonly path?: string;
    readonly key?: string;
    readonly row?: number;
    readonly col?: number;
    readonly value?: unknown;
}

interface Structure {
    readonly handle: Handle;
    readonly structure?: Structure;
    entries?(): Iterable<readonly [string, unknown]>;
}

const [INSERT, REMOVE] = [0, 1];
const found = new WeakMap<object, Affected>();

/** Returns the parts, nodes and words of returned work, or of the work that `onUnsentWork` receives. The result is cached. */
export function affectedBy<S extends ContainerSchema>(work: Pick<ReturnedWork<S>, "document" | "edits">): Affected {
    const affected = found.get(work) ?? find(work);
    found.set(work, affected);
    return affected;
}

function find<S extends ContainerSchema>({ document, edits }: Pick<ReturnedWork<S>, "document" | "edits">): Affected {
    const byPath = new Map<string, unknown[]>();
    for (const { path, operation } of edits) {
        const operations = byPath.get(path) ?? [];
        byPath.set(path, operations);
        if (operation !== null) {
            operations.push(operation);
        }
    }
    const initial = Object.entries(document.initialObjects as Record<string, Structure>)
        .map(([part, object]) => ({ part, structure: object.structure ?? object }));
    const [parts, nodes, words] = [new Set<string>(), new Set<TreeNode>(), [] as string[]];
    const search = (value: unknown, part: string, owner: TreeNode | undefined): void => {
        if (isHandle(value)) {
            if (byPath.has(value.url)) {
                parts.add(part);
                if (owner) {
                    nodes.add(owner);
                }
            }
        } else {
            childrenOf(value).forEach((child) => search(child, part, isNode(value) && !Array.isArray(value) ? value : owner));
        }
    };
    for (const [path, operations] of byPath) {
        const own = initial.find(({ structure }) => structure.handle.url === path);
        if (own) {
            parts.add(own.part);
        }
        if (operations.some((operation) => "changeset" in Object(operation))) {
            const resolved = own ? undefined : document.resolve({ type: "__fluid_handle__", url: path });
            const tree = own?.structure ?? (resolved?.kind === "structure" ? resolved.object : undefined);
            const written = new TreeEdits(isTree(tree) ? tree : undefined, operations);
            written.nodes.forEach((node) => nodes.add(node));
            written.values.forEach((value) => addWords(value, words));
        } else {
            const pending = document.unsentEdits.filter((edit) => edit.path === path).map(({ operation }) => operation);
            [...passagesOf(withAccepted(operations, pending)), ...valuesOf(operations.flatMap(membersOf))].forEach((value) => addWords(value, words));
        }
    }
    if ([...byPath.keys()].some((path) => !initial.some(({ structure }) => structure.handle.url === path))) {
        for (const { part, structure } of initial) {
            search(isTree(structure) ? structure.view().root : [...structure.entries?.() ?? []], part, undefined);
        }
    }
    return { parts: [...parts], nodes: [...nodes], words };
}

const isTree = (structure: unknown): structure is SharedTree => "viewWith" in Object(structure);
const isHandle = (value: unknown): value is Handle => (value as Partial<Handle> | null | undefined)?.type === "__fluid_handle__";

function childrenOf(value: unknown): unknown[] {
    return typeof value !== "object" || value === null ? [] : Symbol.iterator in value ? [...value as Iterable<unknown>] : Object.values(value);
}

function addWords(value: unknown, words: string[]): void {
    if (typeof value === "number" || (typeof value === "string" && value.trim() !== "")) {
        words.push(String(value));
    } else if (!isHandle(value)) {
        childrenOf(value).forEach((child) => addWords(child, words));
    }
}

const membersOf = (operation: unknown): readonly Operation[] => (operation as Operation | null)?.ops ?? (operation ? [operation] : []);

/** Returns the last value for each key or cell. */
function valuesOf(operations: readonly Operation[]): Iterable<unknown> {
    const values = new Map<string, unknown>();
    // After a change of rows or columns, the same indexes can mean another cell.
    let layout = 0;
    for (const { type, target, path, key, row, col, value } of operations) {
        layout += target === undefined ? 0 : 1;
        // Only matrices have numbers as types, and values without a wrapper.
        values.set(JSON.stringify([layout, path, key, row, col]), typeof type === "number" ? value : (value as Operation | undefined)?.value);
    }
    return values.values();
}

/**
 * Returns the returned operations of a data structure among the others that were pending with them. Their positions depend on
 * these, and the service accepts the removal of a rejected character.
 */
function withAccepted(returned: readonly unknown[], pending: readonly unknown[]): (Operation & { accepted?: true })[] {
    const counts = new Map<string, number>();
    const count = (operation: unknown, change: number) => {
        const key = JSON.stringify(operation);
        const sum = (counts.get(key) ?? 0) + change;
        counts.set(key, sum);
        return sum;
    };
    returned.forEach((operation) => count(operation, 1));
    const all = pending.flatMap((operation) =>
        (count(operation, -1) >= 0 ? membersOf(operation) : membersOf(operation).map((member) => ({ ...member, accepted: true as const }))));
    return [...counts.values()].some((left) => left > 0) ? returned.flatMap(membersOf) : all;
}

/** Joins the keystrokes in a string to passages, without the characters that their author has removed again. */
function passagesOf(operations: ReturnType<typeof withAccepted>): string[] {
    const passages: { start: number; text: string }[] = [];
    for (const { type, pos1: from, pos2: to = 0, seg, target, accepted } of operations) {
        if (from === undefined || target !== undefined) {
            continue;
        }
        if (type === INSERT) {
            // A marker takes one position.
            const text = typeof seg === "string" ? seg : seg?.text ?? "\n";
            let into = passages.find(({ start, text: own }) => start <= from && from <= start + own.length);
            if (accepted) {
                into = passages.find(({ start, text: own }) => start < from && from < start + own.length);
                if (into) {
                    passages.push({ start: from, text: into.text.slice(from - into.start) });
                    into.text = into.text.slice(0, from - into.start);
                }
            } else {
                if (!into) {
                    passages.push(into = { start: from, text: "" });
                }
                into.text = into.text.slice(0, from - into.start) + text + into.text.slice(from - into.start);
            }
            for (const other of passages) {
                other.start += other !== into && other.start >= from ? text.length : 0;
            }
        } else if (type === REMOVE) {
            for (const passage of passages) {
                const { start, text } = passage;
                passage.text = text.slice(0, Math.max(0, from - start)) + text.slice(Math.max(0, to - start));
                passage.start -= Math.max(0, Math.min(start, to) - from);
            }
        }
    }
    return passages.sort((one, other) => one.start - other.start).map(({ text }) => text.trim());
}
