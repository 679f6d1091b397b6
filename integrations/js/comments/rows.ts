// The nodes of a tree that have identifiers.

import { isTreeNode, placeOf, type Placed } from "../internal/hooks.js";
import type { Unsubscribe } from "../stores/store.js";
import { watch } from "../stores/values.js";
import type { SharedTree, TreeNode } from "../thalweg-tree.js";
import { invalid } from "./shared.js";

interface Schema {
    readonly kind: string;
    readonly identifier: string;
    /** The fields of an object. Classes that are derived from a stored schema have none. */
    readonly info?: Record<string, { readonly kind?: string; readonly key?: string } | undefined>;
}

export interface Node extends Placed<Node> {
    [field: string]: unknown;
}

export const isNode = (value: unknown): value is Node => isTreeNode(value);

/* A field can have the name "constructor". */
const schemaOf = (node: Node) => (Object.getPrototypeOf(node) as { constructor: Schema }).constructor;
const topOf = (node: Node): Node => (placeOf(node).parent ? topOf(placeOf(node).parent!) : node);

function storedKey(node: Node, name: string): string {
    const { kind, info } = schemaOf(node);
    return (kind === "object" ? info?.[name]?.key : undefined) ?? name;
}

/** Reads the tree once. After that it visits only the children of changed nodes, and only while a row is missing. */
export class Rows {
    /* A row that was removed can share its identifier with a copy. */
    readonly #byId = new Map<string, Node[]>();
    readonly #changed = new Set<Node>();
    #watched = new Map<Node, Unsubscribe>();
    #indexed: unknown;
    #types: Record<string, { readonly object?: Record<string, { readonly kind: string }> }> | undefined;
    readonly #view;

    constructor(
        private readonly tree: SharedTree,
        changed: () => void,
    ) {
        this.#view = tree.view();
        tree.on("schemaChanged", () => (this.#types = undefined));
        watch(tree, changed);
    }

    get #root(): unknown {
        return this.#view.compatibility.canView ? this.#view.root : undefined;
    }

    #identifiers(node: Node): string[] {
        const { kind, identifier, info } = schemaOf(node);
        this.#types ??= ((this.tree.storedSchema as { nodes?: object }).nodes as never) ?? {};
        const fields = kind !== "object" ? {} : (info ?? this.#types[identifier]?.object ?? {});
        return Object.entries(fields)
            .filter(([, field]) => field?.kind?.toLowerCase() === "identifier")
            .map(([name]) => node[name] as string);
    }

    /**
     * Returns the nearest identifier at or above a field of a node, and the stored keys below that. The same follows for the
     * objects around it, where a thread was stored if the nearer ones did not exist yet.
     */
    locate(node: Node, field: string): { node: string; field: string }[] {
        const names = field === "" ? [] : field.split(".");
        // A name with points leads through objects, which can have identifiers of their own.
        let owner = node;
        while (
            names.length > 0 &&
            isNode(owner[names[0]!]) &&
            !Array.isArray(owner[names[0]!]) &&
            schemaOf(owner).kind === "object"
        ) {
            owner = owner[names.shift()!] as Node;
        }
        const keys = names.map((name, i) => (i === 0 ? storedKey(owner, name) : name));
        const places = [];
        for (let at = owner; ;) {
            const [id] = this.#identifiers(at);
            const { parent, key } = placeOf(at);
            const root = this.#root;
            if (
                id !== undefined ||
                (!parent && isNode(root) && schemaOf(root).identifier === schemaOf(at).identifier)
            ) {
                places.push({ node: id ?? "", field: keys.join(".") });
            }
            if (!parent || typeof key === "number") {
                if (places.length > 0) {
                    return places;
                }
                throw invalid(
                    `a node that is in an array or was removed needs a field of the type identifier for comments, but ${schemaOf(at).identifier} has none`,
                );
            }
            keys.unshift(storedKey(parent, key!));
            at = parent;
        }
    }

    /** Returns whether the tree has a node with an identifier. */
    has(id: string): boolean {
        const root = this.#root;
        const isFound = () => this.#byId.get(id)?.some((node) => topOf(node) === root) === true;
        if (root !== this.#indexed) {
            this.#watched.forEach((unwatch) => unwatch());
            this.#indexed = root;
            this.#watched = new Map();
            this.#byId.clear();
            this.#changed.clear();
            this.#add(root);
        }
        if (this.#changed.size > 0 && !isFound()) {
            // New nodes join the set while it is passed.
            for (const node of this.#changed) {
                this.#changed.delete(node);
                const { kind } = schemaOf(node);
                (kind === "object" ? Object.values(node) : [...(node as unknown as Set<unknown>).values()]).forEach(
                    (child) => this.#add(child),
                );
            }
        }
        return isFound();
    }

    #add(node: unknown): void {
        if (isNode(node) && !this.#watched.has(node)) {
            this.#watched.set(
                node,
                watch(node as unknown as TreeNode, () => this.#changed.add(node), "nodeChanged"),
            );
            this.#changed.add(node);
            this.#identifiers(node).forEach((id) => this.#byId.set(id, [...(this.#byId.get(id) ?? []), node]));
        }
    }
}
