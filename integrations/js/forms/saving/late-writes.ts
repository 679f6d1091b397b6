// Asks about the late writes of an earlier page. This page has not made them, so only their returned work tells what they were.

import { LATE_WRITE } from "../../internal/rejections.js";
import { soon } from "../../internal/soon.js";
import type { Unsubscribe } from "../../stores/store.js";
import type { SharedTree } from "../../thalweg-tree.js";
import type { Container, ReturnedWork, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { isEditOf, mayStore, touches, writesOf, type Path } from "../model/operations.js";
import { isNode, snapshot } from "../model/sources.js";

const keyOf = ({ path, operation }: UnsentEdit) => JSON.stringify([path, operation]);

/** Returns the value of a field in an earlier state of its document, with the path that it had there. */
function findIn({ initialObjects }: Container, { name, scope }: Field): { readonly value: unknown; readonly path: Path } | undefined {
    const part = initialObjects[scope.part ?? ""] as unknown as { structure?: object } | undefined;
    const structure = part?.structure ?? part;
    const path = [...scope.source.storedPath(name)];
    if (!structure || !("view" in structure)) {
        return path.length === 1 && structure && "get" in structure
            ? { value: (structure as Map<string, unknown>).get(name), path } : undefined;
    }
    const stable = scope.source.path(true);
    let value: unknown = (structure as SharedTree).view().root;
    for (const [depth, key] of path.entries()) {
        if (typeof key === "number") {
            // Without an identifier, a row cannot be found again.
            path[depth] = Array.isArray(value) ? value.findIndex((row) => isNode(row) && Object.values(row).includes(stable[depth])) : -1;
        }
        value = !isNode(value) ? undefined : typeof value.get === "function" ? value.get(key) : Reflect.get(value, path[depth]!);
    }
    return { value: snapshot(value), path };
}

/** The returned late writes of one container. */
export class LateWrites {
    #work: readonly ReturnedWork[] = [];
    /* The edits whose values are back in their controls. */
    readonly #returned = new Set<string>();
    /** Gives the values to the fields that are bound by the end of this turn. */
    readonly offerSoon = soon(() => this.#work.forEach((work) => this.#offer(work)));

    /**
     * @param fields the bound ones
     * @param taken is called when they have all of some work
     */
    constructor(private readonly container: Container, private readonly fields: ReadonlySet<Field>, private readonly taken: () => void) {}

    watch(): Unsubscribe {
        return this.container.watchReturnedWork((all) => {
            this.#work = all.filter(({ edits }) => edits.some(({ code }) => code === LATE_WRITE));
            this.offerSoon();
        });
    }

    /** Call it for the edits of this page that have returned to their controls. */
    note(edits: readonly UnsentEdit[]): void {
        edits.forEach((edit) => this.#returned.add(keyOf(edit)));
    }

    #offer(work: ReturnedWork): void {
        const isOpen = (edit: UnsentEdit) => !this.#returned.has(keyOf(edit));
        for (const field of [...this.fields].filter(({ string }) => string === undefined)) {
            const { source } = field.scope;
            const found = work.edits.some(isOpen) ? findIn(work.document, field) : undefined;
            const edits = work.edits.filter((edit) => found && isOpen(edit) && isEditOf(edit, source.structure)
                && writesOf(edit.operation).some((write) => touches(write, found.path)));
            if (edits.some(({ operation }) => mayStore(operation, found!.value))
                && field.takeBack(found!.value, edits.some(({ code }) => code === LATE_WRITE))) {
                this.note(edits);
            }
        }
        if (!work.edits.some(isOpen)) {
            // The device keeps the values in the controls.
            work.edits.forEach((edit) => this.#returned.delete(keyOf(edit)));
            this.#work = this.#work.filter((each) => each !== work);
            work.dismiss();
            this.taken();
        }
    }
}
