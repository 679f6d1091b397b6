// Asks about the late writes of an earlier page. This page has not made them, so only their returned work tells what they were.

import { placesOf } from "../../internal/hooks.js";
import { LATE_WRITE } from "../../internal/rejections.js";
import { soon } from "../../internal/soon.js";
import type { Unsubscribe } from "../../stores/store.js";
import type { SharedTree } from "../../thalweg-tree.js";
import type { Container, ReturnedItem, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { isEditOf, touches, writesOf, type Path, type Write } from "../model/operations.js";
import { isNode, snapshot } from "../model/sources.js";

const isLate = ({ code }: UnsentEdit) => code === LATE_WRITE;

/* A later edit of the same field may have been saved. A list takes several edits, and a secret has no value. */
function gives({ path: start, place }: Write, path: Path, value: unknown): boolean {
    const written = path.slice(start.length).reduce<unknown>((owner, key) => Object(owner)[key], place.value);
    return typeof value === "object" || (place.action === "remove" ? value === undefined : place.value !== undefined && written === value);
}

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
    #items: readonly ReturnedItem[] = [];
    /* The ids of the edits whose values are back in their controls. */
    readonly #returned = new Set<unknown>();
    /** Gives the values to the fields that are bound by the end of this turn. */
    readonly offerSoon = soon(() => this.#items.forEach((item) => this.#offer(item)));

    /**
     * @param fields the bound ones
     * @param taken is called when they have all of an item
     */
    constructor(private readonly container: Container, private readonly fields: ReadonlySet<Field>, private readonly taken: () => void) {}

    watch(): Unsubscribe {
        return this.container.watchReturnedWork((all) => {
            this.#items = all.filter(({ edits }) => edits.some(isLate)).flatMap(({ items }) => items);
            this.offerSoon();
        });
    }

    /** Call it for the edits of this page that have returned to their controls. */
    note(edits: readonly UnsentEdit[]): void {
        edits.forEach(({ id }) => this.#returned.add(id));
    }

    #offer(item: ReturnedItem): void {
        const isOpen = ({ id }: UnsentEdit) => !this.#returned.has(id);
        for (const field of [...this.fields].filter(({ string }) => string === undefined)) {
            const found = item.edits.some(isOpen) ? findIn(item.document, field) : undefined;
            const writesIn = (edit: UnsentEdit) => writesOf(placesOf(item.document, edit)).filter((write) => touches(write, found!.path));
            const edits = item.edits.filter((edit) => found && isOpen(edit) && isEditOf(edit, field.scope.source.structure) && writesIn(edit).length > 0);
            if (edits.flatMap(writesIn).some((write) => gives(write, found!.path, found!.value)) && field.takeBack(found!.value, edits.some(isLate))) {
                this.note(edits);
            }
        }
        if (!item.edits.some(isOpen)) {
            // The device keeps the values in the controls.
            item.edits.forEach(({ id }) => this.#returned.delete(id));
            this.#items = this.#items.filter((each) => each !== item);
            item.dismiss();
            this.taken();
        }
    }
}
