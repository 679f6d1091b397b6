// Finds the nodes that operations of a tree have written. The positions in an operation are those of the moment when it was made,
// so a node counts only if it also has the written content.

import { isTreeNode } from "../internal/hooks.js";
import type { SharedTree, TreeNode } from "../thalweg-tree.js";

/* Fluid's encoding of changes, as far as it is read here. */
interface NodeChange {
    readonly fieldChanges?: readonly FieldChange[];
}

interface FieldChange {
    readonly fieldKey: string;
    readonly fieldKind: string;
    readonly change: unknown;
}

interface Mark {
    readonly count: number;
    readonly effect?: object;
    readonly cellId?: unknown;
    readonly changes?: NodeChange;
}

interface Shape {
    readonly a?: number;
    readonly b?: { readonly length: number; readonly shape: number };
    readonly c?: {
        readonly type?: string | number;
        readonly value?: unknown;
        readonly fields?: readonly (readonly [string | number, number])[];
        readonly extraFields?: number;
    };
}

interface Builds {
    readonly trees: { readonly identifiers: readonly string[]; readonly shapes: readonly Shape[]; readonly data: readonly unknown[][] };
}

interface Change {
    readonly changes: readonly FieldChange[];
    readonly builds?: Builds;
    readonly refreshers?: Builds;
}

/** A node that an operation contains. */
interface Content {
    readonly type: string;
    readonly value: unknown;
    readonly fields: ReadonlyMap<string, readonly Content[]>;
}

type Path = readonly (readonly [key: string, index: number])[];

/** A changed position. Without `contents`, something was moved there or removed from there. */
interface Write {
    readonly path: Path;
    readonly contents?: readonly Content[];
    readonly removed?: boolean;
}

/** A value, and the nearest node around it that is no array. */
interface Place {
    readonly value: unknown;
    readonly owner: TreeNode | undefined;
}

const LEAF = "com.fluidframework.leaf.";

export const isNode = (value: unknown): value is TreeNode => isTreeNode(value);
/* A field can have the name "constructor". */
const schemaOf = (node: TreeNode) => (Object.getPrototypeOf(node) as { constructor: { kind: string; identifier: string } }).constructor;

function field(node: unknown, key: string): unknown {
    return !isNode(node) ? undefined : schemaOf(node).kind === "map" ? (node as unknown as Map<string, unknown>).get(key) : Reflect.get(node, key);
}

function decode({ trees: { identifiers, shapes, data } }: Builds): Content[] {
    const name = (id: unknown) => String(typeof id === "number" ? identifiers[id] : id);
    // Each call takes its items from the end of a reversed array.
    const reversed = (items: unknown) => [...items as unknown[]].reverse();
    const read = (shape: number, items: unknown[]): Content[] => {
        const { a, b, c } = shapes[shape]!;
        if (b) {
            return Array.from({ length: b.length }, () => read(b.shape, items)).flat();
        }
        if (a !== undefined) {
            const next = items.pop();
            const [elements, all] = [typeof next === "number" ? [] : reversed(next), [] as Content[]];
            while (elements.length > 0) {
                all.push(...read(a, elements));
            }
            return all;
        }
        if (!c) {
            return read(items.pop() as number, items);
        }
        const type = name(c.type ?? items.pop());
        const value: unknown = Array.isArray(c.value) ? c.value[0] : (c.value ?? items.pop()) === false ? undefined : items.pop();
        const fields = new Map((c.fields ?? []).map(([key, inner]) => [name(key), read(inner, items)]));
        for (const extra = c.extraFields === undefined ? [] : reversed(items.pop()); extra.length > 0;) {
            fields.set(name(extra.pop()), read(c.extraFields!, extra));
        }
        return [{ type, value, fields }];
    };
    return data.flatMap((chunk) => {
        const items = reversed(chunk);
        return read(items.pop() as number, items);
    });
}

/** The nodes and values of a tree that operations have written. */
export class TreeEdits {
    readonly nodes = new Set<TreeNode>();
    /** The leaves of the written content as the tree has them, without identifiers. */
    readonly values: unknown[] = [];
    readonly #root: unknown;
    readonly #types: Readonly<Record<string, { readonly object?: Readonly<Record<string, { readonly kind: string }>> }>>;
    readonly #writes: Write[] = [];
    readonly #counted = new Map<unknown, Set<unknown>>();

    /** @param tree shows the operations; undefined if it is not available */
    constructor(tree: SharedTree | undefined, operations: readonly unknown[]) {
        this.#root = tree?.view().root;
        this.#types = (tree?.storedSchema as { nodes?: object } | undefined)?.nodes as never ?? {};
        for (const { data } of (operations as { changeset?: { data?: Change }[] }[]).flatMap(({ changeset }) => changeset ?? [])) {
            if (data) {
                this.#collect(data.changes, [], [data.builds, data.refreshers].flatMap((builds) => (builds ? decode(builds) : [])));
            }
        }
        this.#writes.forEach((write) => this.#find(write));
        if (this.values.length === 0) {
            // The store had no room for the document that showed the work.
            new Set(this.#writes.flatMap(({ contents }) => contents ?? [])).forEach((content) => this.#addContent(content));
        }
    }

    #collect(changes: readonly FieldChange[] | undefined, parent: Path, contents: readonly Content[]): void {
        for (const { fieldKey: key, fieldKind, change } of changes ?? []) {
            const at = (index: number): Path => [...parent, [key, index]];
            if (fieldKind === "Sequence") {
                let index = 0;
                for (const { count, effect = {}, cellId, changes: inner } of change as Mark[]) {
                    const attaches = "insert" in effect || "moveIn" in effect;
                    if ("remove" in effect) {
                        this.#writes.push({ path: at(index), removed: true });
                    } else if (attaches || (cellId === undefined && !("moveOut" in effect))) {
                        this.#collect(inner?.fieldChanges, at(index), contents);
                        for (let offset = 0; attaches && offset < count; offset++) {
                            this.#writes.push({ path: at(index + offset), ..."insert" in effect && contents.length > 0 && { contents } });
                        }
                        index += count;
                    }
                }
            } else if (Array.isArray(change)) {
                (change as [number, NodeChange][]).forEach(([index, inner]) => this.#collect(inner.fieldChanges, at(index), contents));
            } else {
                const { r: replacement, c: children } = change as { r?: { s?: unknown }; c?: [unknown, NodeChange][] };
                children?.forEach(([, inner]) => this.#collect(inner.fieldChanges, at(0), contents));
                if (replacement) {
                    // Typing into a field writes it many times in a row, and only the last value is in the tree.
                    if (JSON.stringify(this.#writes.at(-1)?.path) === JSON.stringify(at(0))) {
                        this.#writes.pop();
                    }
                    const written = replacement.s !== undefined && contents.length > 0;
                    this.#writes.push(written ? { path: at(0), contents } : { path: at(0), removed: true });
                }
            }
        }
    }

    /** Lists the place at a path first, and with `all` then those with the same keys and other indexes. */
    * #places(path: Path, all: boolean, depth = 1, place: Place = { value: this.#root, owner: undefined }): Generator<Place> {
        const { value } = place;
        if (depth === path.length) {
            yield place;
        } else if (isNode(value)) {
            const [key, index] = path[depth]!;
            if (!Array.isArray(value)) {
                yield* this.#places(path, all, depth + 1, { value: field(value, key), owner: value });
                return;
            }
            yield* this.#places(path, all, depth + 1, { ...place, value: value[index] });
            for (let other = 0; all && other < value.length; other++) {
                if (other !== index) {
                    yield* this.#places(path, all, depth + 1, { ...place, value: value[other] });
                }
            }
        }
    }

    #find({ path, contents, removed }: Write): void {
        const [key] = path.at(-1)!;
        for (const { value, owner } of this.#places(path, contents !== undefined)) {
            if (!contents || contents.some((content) => this.#has(value, content))) {
                const node = !removed && isNode(value) && !Array.isArray(value) ? value : owner;
                if (node) {
                    this.nodes.add(node);
                }
                if (contents) {
                    this.#addValue(value, owner, key);
                }
                return;
            }
        }
    }

    /** Returns whether a value is some content: by its identifier, or else by one of its leaves, since later edits change others. */
    #has(value: unknown, { type, value: written, fields }: Content): boolean {
        if (type.startsWith(LEAF)) {
            return typeof written === "object" ? !isNode(value) && JSON.stringify(value) === JSON.stringify(written) : value === written;
        }
        if (!isNode(value) || schemaOf(value).identifier !== type) {
            return false;
        }
        const leaves = Array.isArray(value) ? [] : [...fields].filter(([, [child]]) => child?.type.startsWith(LEAF));
        // An identifier that is a number is compressed.
        const identifiers = leaves.filter(([key, [child]]) => this.#isIdentifier(type, key) && typeof child!.value === "string");
        return leaves.length === 0
            || (identifiers.length > 0 ? identifiers : leaves).some(([key, [child]]) => this.#has(field(value, key), child!));
    }

    #isIdentifier(type: string, key: string): boolean {
        return this.#types[type]?.object?.[key]?.kind === "Identifier";
    }

    #addValue(value: unknown, owner: TreeNode | undefined, key: string): void {
        if (Array.isArray(value)) {
            value.forEach((element) => this.#addValue(element, owner, ""));
        } else if (isNode(value)) {
            const entries = schemaOf(value).kind === "map" ? [...value as unknown as Map<string, unknown>] : Object.entries(value);
            entries.forEach(([name, child]) => this.#isIdentifier(schemaOf(value).identifier, name) || this.#addValue(child, value, name));
        } else {
            // A node can be inserted and then edited.
            const counted = this.#counted.get(owner) ?? new Set();
            const entry = JSON.stringify([key, value]);
            if (value !== undefined && !counted.has(entry)) {
                this.#counted.set(owner, counted.add(entry));
                this.values.push(value);
            }
        }
    }

    #addContent({ type, value, fields }: Content): void {
        this.values.push(value);
        fields.forEach((children, key) => this.#isIdentifier(type, key) || children.forEach((child) => this.#addContent(child)));
    }
}
