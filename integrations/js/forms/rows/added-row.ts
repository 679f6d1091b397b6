import { isObject } from "../../internal/json.js";
import type { Kept } from "../../stores/kept.js";
import type { WaitingWork } from "../../stores/shown.js";
import { watch } from "../../stores/values.js";
import type { RejectedEdit } from "../../thalweg.js";
import type { Form } from "../form.js";
import { isEditOf, mayStore, startsWith, touches, writesOf } from "../model/operations.js";
import { copierOf, identifierOf, isNode } from "../model/sources.js";
import type { Entered } from "./new-row.js";
import type { Rows } from "./rows.js";

/** A row that the user has added, until the service has decided on it. A rejection also takes back the later edits of the row. */
export class AddedRow implements WaitingWork {
    readonly kind = "row";
    /** Whether the user has edited it since. */
    isCorrected = false;
    /** Creates the row with its latest values. */
    copy!: () => unknown;
    value!: Kept;
    /** What it had in the controls of `data-new-row`. */
    entered: Entered | undefined;
    /* Those that it was added with. Operations have an identifier in another form. */
    readonly #values: readonly unknown[];

    /** @param index its place when it was added */
    constructor(readonly list: Rows, readonly form: Form, readonly index: number) {
        const { source, page } = form;
        const identifier = isNode(source.value) ? identifierOf(source.value) : undefined;
        this.#values = Object.values(source.value).filter((value) => value !== identifier && !isObject(value));
        const remember = () => {
            this.copy = copierOf(source.value);
            this.value = { name: list.name, text: form.words() };
        };
        remember();
        // By then a rejection has removed the row.
        const unwatch = watch(source.value, () => queueMicrotask(() => {
            if (page.pending.of("row", source.value) !== this) {
                unwatch();
            } else if (!source.removed()) {
                remember();
                this.isCorrected = true;
                this.entered = this.entered && list.newRow?.withValuesOf(form, this.entered);
            }
        }));
    }

    get control(): Element {
        return this.list.addingControl;
    }

    end(writes: boolean): boolean {
        // Other rows may have waited for the same index.
        return writes && this.list.addAgain(this, Infinity);
    }

    /** Returns whether a rejection has taken back this row, and only its edits with it. */
    isRejectedBy({ edits, code }: RejectedEdit): boolean {
        const { source } = this.list.form;
        const path = source.storedPath(this.list.name);
        // With this code, a linked table has the row already, and adding it again would double it.
        if (code === "row-exists" || !this.form.source.removed() || source.removed()
            || !edits.every((edit) => isEditOf(edit, source.structure))) {
            return false;
        }
        // A missing list is created first.
        const index = edits.findIndex(({ operation }) => writesOf(operation).some((write) => write.isList && touches(write, path, true)));
        const later = edits.slice(index + 1).flatMap(({ operation }) => writesOf(operation));
        return index >= 0 && this.#values.every((value) => mayStore(edits[index]!.operation, value))
            && later.every((write) => this.isCorrected && write.path.length > path.length && startsWith(write.path, path, true));
    }
}
