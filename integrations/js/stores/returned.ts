import { placesOf } from "../internal/hooks.js";
import type { SharedTree, TreeNode } from "../thalweg-tree.js";
import type { Container, ContainerSchema, EditPlace, Handle, ReturnedWork, UnsentEdit } from "../thalweg.js";
import { isInText, isNode, lastOf, valuesAlong } from "./places.js";
import { storeOf, type Store } from "./store.js";
import { workOf, type DocumentWork } from "./work.js";

/** What the edits of returned work have changed. */
export interface Affected {
    /** The keys of the initial objects that were edited, or that have the handle of an edited data structure. */
    readonly parts: readonly string[];
    /**
     * The nodes of `work.document` that were inserted or moved, whose fields or arrays were edited, or that have the handle of an
     * edited data structure. They belong to `tree.view()`.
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
export function returnedWorkStore<S extends ContainerSchema>(
    container: Container<S>,
): Store<readonly ReturnedWork<S>[]> {
    let all: readonly ReturnedWork<S>[] = NONE;
    return storeOf(
        (changed) => {
            countReturned(workOf(container));
            return container.watchReturnedWork((work) => {
                all = work.length > 0 ? work : NONE;
                changed();
            });
        },
        () => all,
        Object.is,
    );
}

interface Structure {
    readonly handle: Handle;
    readonly structure?: Structure;
    entries?(): Iterable<readonly [string, unknown]>;
}

const found = new WeakMap<object, Affected>();

/** Returns the parts, nodes and words of returned work, of one of its items, or of the work that `onUnsentWork` receives. The result is cached. */
export function affectedBy<S extends ContainerSchema>(work: Pick<ReturnedWork<S>, "document" | "edits">): Affected {
    const affected = found.get(work) ?? find(work);
    found.set(work, affected);
    return affected;
}

function find<S extends ContainerSchema>({ document, edits }: Pick<ReturnedWork<S>, "document" | "edits">): Affected {
    const byPath = new Map<string, UnsentEdit[]>();
    edits.forEach((edit) => byPath.get(edit.path)?.push(edit) ?? byPath.set(edit.path, [edit]));
    const initial = Object.entries(document.initialObjects as Record<string, Structure>).map(([part, object]) => ({
        part,
        structure: object.structure ?? object,
    }));
    const parts = new Set<string>();
    const nodes = new Set<TreeNode>();
    const words = [] as string[];
    const search = (value: unknown, part: string, owner: TreeNode | undefined): void => {
        if (isHandle(value)) {
            if (byPath.has(value.url)) {
                parts.add(part);
                if (owner) {
                    nodes.add(owner);
                }
            }
        } else {
            childrenOf(value).forEach((child) =>
                search(child, part, isNode(value) && !Array.isArray(value) ? value : owner),
            );
        }
    };
    for (const [path, edited] of byPath) {
        const own = initial.find(({ structure }) => structure.handle.url === path);
        if (own) {
            parts.add(own.part);
        }
        const places = edited.flatMap((edit) => placesOf(document, edit));
        if (places.some(isInText)) {
            passagesOf(withAccepted(document, edited)).forEach((passage) => addWords(passage, words));
            continue;
        }
        const resolved =
            own || !places[0]?.identifiers ? undefined : document.resolve({ type: "__fluid_handle__", url: path });
        const tree = own?.structure ?? (resolved?.kind === "structure" ? resolved.object : undefined);
        const root = isTree(tree) ? tree.view().root : undefined;
        for (const place of lastOf(places)) {
            const node = nodeAt(root, place);
            if (node) {
                nodes.add(node);
            }
            if (place.action !== "remove" && place.action !== "move") {
                addWords(place.value, words, place.contains);
            }
        }
    }
    if ([...byPath.keys()].some((path) => !initial.some(({ structure }) => structure.handle.url === path))) {
        for (const { part, structure } of initial) {
            search(isTree(structure) ? structure.view().root : [...(structure.entries?.() ?? [])], part, undefined);
        }
    }
    return { parts: [...parts], nodes: [...nodes], words };
}

const isTree = (structure: unknown): structure is SharedTree => "viewWith" in Object(structure);
const isHandle = (value: unknown): value is Handle =>
    (value as Partial<Handle> | null | undefined)?.type === "__fluid_handle__";

function childrenOf(value: unknown): unknown[] {
    return typeof value !== "object" || value === null
        ? []
        : Symbol.iterator in value
          ? [...(value as Iterable<unknown>)]
          : Object.values(value);
}

function addWords(value: unknown, words: string[], identifiers: readonly unknown[] = []): void {
    if (
        typeof value === "number" ||
        (typeof value === "string" && value.trim() !== "" && !identifiers.includes(value))
    ) {
        words.push(String(value));
    } else if (!isHandle(value)) {
        childrenOf(value).forEach((child) => addWords(child, words, identifiers));
    }
}

/** Returns the node that a place has written, or else the nearest one around it that is no array. */
function nodeAt(root: unknown, place: EditPlace): TreeNode | undefined {
    const { action, path, value, inexact } = place;
    const depth = path.length + (action === "remove" ? 0 : 1);
    const values = valuesAlong(root, place).slice(0, depth);
    // Without identifiers, only the value shows that an index still leads to the same node.
    const isThere =
        values.length === depth &&
        (action === "remove" || typeof value === "object" ? !inexact : values.at(-1) === value);
    return isThere
        ? (values.findLast((each) => isNode(each) && !Array.isArray(each)) as TreeNode | undefined)
        : undefined;
}

/**
 * Returns the returned places in a text among the others that were pending with them. Their positions depend on these, and the
 * service accepts the removal of a rejected character.
 */
function withAccepted(document: Container, returned: readonly UnsentEdit[]): (EditPlace & { accepted?: true })[] {
    const counts = new Map<string, number>();
    const count = ({ operation }: UnsentEdit, change: number) => {
        const key = JSON.stringify(operation);
        const sum = (counts.get(key) ?? 0) + change;
        counts.set(key, sum);
        return sum;
    };
    returned.forEach((edit) => edit.operation === null || count(edit, 1));
    const all = document.unsentEdits
        .filter(({ path }) => path === returned[0]!.path)
        .flatMap((edit) =>
            count(edit, -1) >= 0
                ? placesOf(document, edit)
                : placesOf(document, edit).map((place) => ({ ...place, accepted: true as const })),
        );
    return [...counts.values()].some((left) => left > 0) ? returned.flatMap((edit) => placesOf(document, edit)) : all;
}

/** Joins the keystrokes in a string to passages, without the characters that their author has removed again. */
function passagesOf(places: ReturnType<typeof withAccepted>): string[] {
    const passages: { start: number; text: string }[] = [];
    for (const {
        action,
        path: [from],
        end: to = 0,
        value: text,
        accepted,
    } of places) {
        if (typeof from !== "number") {
            continue;
        }
        if (action === "insert" && typeof text === "string") {
            let into = passages.find(({ start, text: own }) => start <= from && from <= start + own.length);
            if (accepted) {
                into = passages.find(({ start, text: own }) => start < from && from < start + own.length);
                if (into) {
                    passages.push({ start: from, text: into.text.slice(from - into.start) });
                    into.text = into.text.slice(0, from - into.start);
                }
            } else {
                if (!into) {
                    passages.push((into = { start: from, text: "" }));
                }
                into.text = into.text.slice(0, from - into.start) + text + into.text.slice(from - into.start);
            }
            for (const other of passages) {
                other.start += other !== into && other.start >= from ? text.length : 0;
            }
        } else if (action === "remove") {
            for (const passage of passages) {
                const { start, text } = passage;
                passage.text = text.slice(0, Math.max(0, from - start)) + text.slice(Math.max(0, to - start));
                passage.start -= Math.max(0, Math.min(start, to) - from);
            }
        }
    }
    return passages.sort((one, other) => one.start - other.start).map(({ text }) => text.trim());
}
