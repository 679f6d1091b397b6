// The edits of a container's forms on which the service has not decided yet.

import type { Field } from "../field/field.js";
import type { AddedRow } from "../rows/added-row.js";
import type { Rows } from "../rows/rows.js";
import type { Group } from "./group.js";
import { FieldEdit } from "./sent.js";

/** The edit of a Save button. Each of its fields has an item, too. */
export interface Save {
    readonly kind: "save";
    readonly group: Group;
    readonly button: HTMLButtonElement;
    readonly fields: readonly Field[];
    /** The nodes that it removes, with their lists. */
    readonly rows: ReadonlyMap<unknown, Rows>;
    /** Whether the user has pressed Cancel since. That does not take the edit back. */
    left: boolean;
}

type Item =
    | FieldEdit
    | Save
    | AddedRow
    /** The edits of a button with `data-set`. Their rejection leaves nothing to give back. */
    | { readonly kind: "button"; readonly ids: readonly unknown[] };

type ItemOf<Kind> = Extract<Item, { kind: Kind }>;

/** Each item has an owner: its field, group, node or button. A later edit of that owner replaces it. */
export class Pending {
    readonly #items = new Map<unknown, Item>();

    all<Kind extends Item["kind"]>(kind: Kind): ItemOf<Kind>[] {
        return [...this.#items.values()].filter((item): item is ItemOf<Kind> => item.kind === kind);
    }

    of<Kind extends Item["kind"]>(kind: Kind, owner: unknown): ItemOf<Kind> | undefined {
        const item = this.#items.get(owner);
        return item?.kind === kind ? (item as ItemOf<Kind>) : undefined;
    }

    /** Adds, replaces or removes an item. */
    set(owner: unknown, item: Item | undefined): void {
        if (item) {
            this.#items.set(owner, item);
        } else {
            this.#items.delete(owner);
        }
    }

    /** Returns the item of a field, which it adds if there is none. */
    editOf(field: Field): FieldEdit {
        const edit = this.of("field", field) ?? new FieldEdit(field);
        this.set(field, edit);
        return edit;
    }

    /** Call it when the service has decided on all edits. Returns the Saves, which stay until their groups have ended them. */
    settle(): Save[] {
        this.#items.forEach(({ kind }, owner) => kind === "save" || this.#items.delete(owner));
        return this.all("save");
    }
}
