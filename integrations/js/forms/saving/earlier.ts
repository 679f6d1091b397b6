// Passes on the rejections of the edits that an earlier page has made. If the forms were not bound when one arrived, its item of
// returned work stands for it. So does that of a late write whose control was gone.

import { isEarlier } from "../../internal/hooks.js";
import { LATE_WRITE } from "../../internal/rejections.js";
import { isInText } from "../../stores/places.js";
import { displaysOf, markOf, markShown, settleShown } from "../../stores/shown.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { pageChanged, watchPage } from "../../stores/work.js";
import type { Container, RejectedEdit, ReturnedItem, ReturnedWork, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { INVALID_VALUE } from "../model/problems.js";
import type { Page } from "../page.js";
import type { RejectedRow } from "../rows/added-row.js";
import type { Group } from "./group.js";
import { recallField, recallRow, writesTo, type Earlier } from "./recall.js";

/** What the forms know of a rejection beside their own pending edits. */
export interface Recalled {
    readonly row?: RejectedRow | undefined;
    /** Those whose Save it has taken back. */
    readonly groups?: readonly Group[];
    /** Whether it has arrived before they could see it. */
    readonly isPast?: boolean;
}

/* Only an edit that was taken back has its index in its transaction. */
const stepOf = (edit: UnsentEdit) => (edit as { step?: number }).step;

/* Returns the rejections of an item, each with the edits that have needed it. All words in a text count as one. */
function rejectionsOf(item: ReturnedItem): RejectedEdit[] {
    const found: (RejectedEdit & { readonly edits: UnsentEdit[] })[] = [];
    for (const edit of item.edits) {
        const isCause = edit.reason === item.reason;
        if (
            found.length === 0 ||
            (isCause && stepOf(edit) === 0 && item.code !== LATE_WRITE && !edit.places.some(isInText))
        ) {
            found.push({ ...(isCause ? edit : item), edits: [] });
        }
        found.at(-1)!.edits.push(edit);
    }
    return found;
}

/** The rejected edits of a container's earlier pages. */
export class EarlierEdits {
    #work: readonly ReturnedWork[] = [];
    /* The ids of those that a field or a list has taken, and of those whose reason the forms have got or still have to get. */
    readonly #taken = new Set<unknown>();
    readonly #told = new Map<unknown, boolean>();
    #isDue = false;

    /** @param fields the bound ones */
    constructor(
        private readonly container: Container,
        private readonly page: Page,
        private readonly fields: ReadonlySet<Field>,
        private readonly reject: (rejected: RejectedEdit, recalled: Recalled) => void,
    ) {}

    watch(): Unsubscribe {
        return all(
            watchPage(() => this.#offer()),
            this.container.watchReturnedWork((work) => {
                this.#work = work;
                this.offerSoon();
            }),
        );
    }

    /** Call it when further controls may take returned work. */
    offerSoon(): void {
        this.#isDue = true;
        pageChanged();
    }

    /** @param isPast whether the container has kept it for its first listener */
    receive(rejected: RejectedEdit, isPast: boolean): void {
        const edits = rejected.edits.filter((edit) => isEarlier(this.container, edit));
        edits.forEach(({ id }) => this.#told.set(id, !isPast));
        if (edits.length === 0) {
            this.reject(rejected, {});
        } else if (!isPast) {
            this.#recall({ rejected, edits, following: [...rejected.edits, ...this.#pending()] }, true);
        }
    }

    #pending(): UnsentEdit[] {
        return this.container.unsentEdits.filter(({ code }) => code === "pending");
    }

    #offer(): void {
        const { container, page } = this;
        // The values that the device has kept come first.
        if (this.#isDue && !page.unsaved.isRestoring && !container.disposed) {
            this.#isDue = false;
            const listed = this.#work.flatMap(({ edits }) => edits);
            const isOpen = (edit: UnsentEdit) =>
                !this.#taken.has(edit.id) && !markOf(container, edit)?.withWork && stepOf(edit) !== undefined;
            const open = this.#work
                .flatMap(({ items }) => items)
                .filter(
                    ({ code, edits, takenOver }) =>
                        !takenOver && (code === LATE_WRITE || isEarlier(container, edits[0]!)),
                )
                .flatMap((item) =>
                    rejectionsOf(item).map((rejected) => ({
                        rejected,
                        past: item.document,
                        edits: rejected.edits.filter(isOpen),
                        index: listed.indexOf(rejected.edits[0]!),
                    })),
                )
                .filter(({ edits }) => edits.length > 0)
                .sort((one, other) => one.index - other.index);
            const pending = open.length > 0 ? this.#pending() : [];
            for (const { rejected, past, edits, index } of open) {
                const told = this.#told.get(edits[0]!.id);
                // Without a status, the user could never dismiss an old reason.
                const tells =
                    told === undefined ? displaysOf(container).statuses > 0 && isEarlier(container, edits[0]!) : !told;
                this.#recall(
                    { rejected: { ...rejected, edits }, past, edits, following: [...listed.slice(index), ...pending] },
                    tells,
                );
            }
        }
        settleShown(container, this.#work);
    }

    /** @param tells whether the forms get the reason also if they take nothing */
    #recall(earlier: Earlier, tells: boolean): void {
        const { container, page } = this;
        const { rejected, edits, past, following } = earlier;
        // A disabled control would hide the stored value for good.
        const bound = [...this.fields].filter(({ scope, name }) => !past || scope.allows(name));
        const obsolete = new Set<UnsentEdit>();
        const fields = new Map<string, Field>();
        for (const field of bound) {
            const taken = fields.has(field.key()) ? [] : recallField(field, earlier, obsolete);
            taken.forEach(({ id }) => (this.#taken.add(id), fields.set(field.key(), field)));
        }
        const row =
            [...page.lists.bound]
                .map((list) => list.form.allows(list.name) && recallRow(list, earlier))
                .find(Boolean) || undefined;
        const rest = rejected.edits.filter((edit) => !obsolete.has(edit));
        if (fields.size > 0 && rejected.code === INVALID_VALUE) {
            (past?.unsentEdits ?? following)
                .toReversed()
                .forEach((edit) =>
                    bound.forEach((field) => writesTo(field, [edit]).length > 0 && page.repetition.wroteEarlier(field)),
                );
        }
        markShown(container, { edits: [...obsolete] }, { withWork: true, settled: () => true });
        if (rest.length === 0 && !past) {
            page.outcomes.tell("corrected");
        } else if (rest.length > 0 && (tells || row || fields.size > 0)) {
            edits.forEach(({ id }) => (this.#told.set(id, true), row && this.#taken.add(id)));
            const groups = [...new Set([...fields.values()].flatMap(({ group }) => group ?? []))];
            // An old reason is not about the value that its field has now.
            const named = past && !row && fields.size === 0 ? { field: undefined } : {};
            this.reject({ ...rejected, ...named, edits: rest }, { row, groups, isPast: past !== undefined });
            page.unsaved.dropDoubles();
        }
    }
}
