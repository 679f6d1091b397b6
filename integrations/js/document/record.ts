// Follows the record of a linked document. A deployment can rebuild its tree for another release than that of the page.

import type { FormValue } from "../forms/options.js";
import { displaysOf } from "../stores/shown.js";
import type { Unsubscribe } from "../stores/store.js";
import { pageChanged } from "../stores/work.js";
import type { SharedTree, TreeViewConfiguration, ViewOptions } from "../thalweg-tree.js";
import type { Container } from "../thalweg.js";

export interface RecordView {
    /** Returns the record's node, or undefined while the tree does not fit the page's schema. */
    value(): FormValue | undefined;
    /** The listener is called in the middle of an edit, so it must not read nodes. */
    watch(listener: () => void): Unsubscribe;
}

/* The token and the schema can come from different releases. `linked` tolerates the fields that only one of them has: JsSharedTree. */
const OPTIONS: ViewOptions & { readonly linked: true } = { upgradeOnWrite: true, linked: true };

/** A type of the page's schema, or a field with its types. */
interface Declared {
    readonly kind?: string;
    readonly identifier?: string;
    readonly info?: unknown;
    readonly key?: string | undefined;
    readonly allowedTypes?: unknown;
}

interface StoredSchema {
    readonly nodes: Readonly<Record<string, { readonly object?: object } | undefined>>;
}

/** Adds the types that can be in a place or below it. */
function collectTypes(place: unknown, types: Set<Declared>): Set<Declared> {
    for (const each of [(place as Declared).allowedTypes ?? place].flat()) {
        const type =
            typeof each === "function" && !("identifier" in each) ? (each as () => Declared)() : (each as Declared);
        if (type.kind !== "leaf" && !types.has(type)) {
            types.add(type);
            (type.kind === "object" ? Object.values(type.info as object) : [type.info]).forEach((inner) =>
                collectTypes(inner, types),
            );
        }
    }
    return types;
}

/** Returns the fields of the page's schema that a tree has, as "type key". */
function storedFields(tree: SharedTree, root: unknown): string[] {
    const { nodes } = tree.storedSchema as unknown as StoredSchema;
    return [...collectTypes(root, new Set())]
        .filter(({ kind }) => kind === "object")
        .flatMap(({ identifier, info }) =>
            Object.entries(info as Record<string, Declared>)
                .map(([name, { key = name }]) => key)
                .filter((key) => Object.hasOwn(nodes[identifier!]?.object ?? {}, key))
                .map((key) => `${identifier} ${key}`),
        );
}

/* A tree without an optional field still fits the page, whose control would be empty although the table can have a value. */
function watchRemovedFields(container: Container, tree: SharedTree, root: unknown): void {
    let known = storedFields(tree, root);
    tree.on("schemaChanged", () => {
        const present = storedFields(tree, root);
        // The page's next edit adds the field again, but no value.
        if (known.some((field) => !present.includes(field))) {
            displaysOf(container).otherFormats.add(tree);
            pageChanged();
        }
        known = present;
    });
}

export function recordView(container: Container, part: string, configuration: unknown): RecordView {
    const tree = container.initialObjects[part] as unknown as SharedTree;
    const view = tree.viewWith(configuration as TreeViewConfiguration<unknown>, OPTIONS);
    watchRemovedFields(container, tree, (configuration as TreeViewConfiguration<unknown>).schema);
    return {
        value: () => (view.compatibility.canView ? (view.root as FormValue | undefined) : undefined),
        // A view also reports this after each change of the schema.
        watch: (listener) => view.on("rootChanged", listener),
    };
}
