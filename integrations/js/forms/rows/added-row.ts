import { placesOf } from "../../internal/hooks.js";
import type { Kept } from "../../stores/kept.js";
import type { WaitingWork } from "../../stores/shown.js";
import { watch } from "../../stores/values.js";
import type { RejectedEdit } from "../../thalweg.js";
import type { Form } from "../form.js";
import { isEditOf, startsWith, writesOf } from "../model/operations.js";
import { copierOf } from "../model/sources.js";
import type { Entered } from "./new-row.js";
import type { Rows } from "./rows.js";

/** What the forms need of a new row after its rejection. */
export class RejectedRow implements WaitingWork {
    /** Whether the user has edited it since its addition. */
    isCorrected = false;
    /** Creates the row with its latest values. */
    copy!: () => unknown;
    value!: Kept;
    /** What it had in the controls of `data-new-row`. */
    entered: Entered | undefined;

    /**
     * @param index its place when it was added
     * @param form it is missing if an earlier page has added the row
     */
    constructor(
        readonly list: Rows,
        readonly index: number,
        readonly form?: Form,
    ) {}

    get control(): Element {
        return this.list.addingControl;
    }

    end(writes: boolean): boolean {
        // Other rows may have waited for the same index.
        return writes && this.list.addAgain(this, Infinity);
    }
}

/** A row that the user has added, until the service has decided on it. A rejection also takes back the later edits of the row. */
export class AddedRow extends RejectedRow {
    readonly kind = "row";
    declare readonly form: Form;

    /** @param ids those of the edits that have added it */
    constructor(
        list: Rows,
        form: Form,
        index: number,
        readonly ids: readonly unknown[],
    ) {
        super(list, index, form);
        const { source, page } = form;
        const remember = () => {
            this.copy = copierOf(source.value);
            this.value = { name: list.name, text: form.words() };
        };
        remember();
        // By then a rejection has removed the row.
        const unwatch = watch(source.value, () =>
            queueMicrotask(() => {
                if (page.pending.of("row", source.value) !== this) {
                    unwatch();
                } else if (!source.removed()) {
                    remember();
                    this.isCorrected = true;
                    this.entered &&= list.newRow?.withValues((name) => source.slot(name)!.get(), this.entered.others);
                }
            }),
        );
    }

    /** Returns whether a rejection has taken back this row, and only its edits with it. */
    isRejectedBy({ edits, code }: RejectedEdit): boolean {
        const { container, source } = this.list.form;
        const path = source.storedPath(this.list.name);
        // With this code, a linked table has the row already, and adding it again would double it.
        if (
            code === "row-exists" ||
            !this.form.source.removed() ||
            source.removed() ||
            !edits.every((edit) => isEditOf(edit, source.structure))
        ) {
            return false;
        }
        // A missing list is created first.
        const index = edits.findLastIndex(({ id }) => this.ids.includes(id));
        const later = writesOf(edits.slice(index + 1).flatMap((edit) => placesOf(container, edit)));
        return (
            index >= 0 &&
            later.every(
                (write) => this.isCorrected && write.path.length > path.length && startsWith(write.path, path, true),
            )
        );
    }
}
