// Follows the record of a linked document. A deployment can rebuild its tree for another release than that of the page.

import type { FormValue } from "../forms/options.js";
import type { Unsubscribe } from "../stores/store.js";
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

export function recordView(container: Container, part: string, configuration: unknown): RecordView {
    const view = (container.initialObjects[part] as unknown as SharedTree).viewWith(configuration as TreeViewConfiguration<unknown>, OPTIONS);
    return {
        value: () => (view.compatibility.canView ? view.root as FormValue | undefined : undefined),
        // A view also reports this after each change of the schema.
        watch: (listener) => view.on("rootChanged", listener),
    };
}
