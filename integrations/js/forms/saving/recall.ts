// Finds what the rejected edits of an earlier page have entered. Fields and lists then have what they would know of their own edits, so
// that `Decisions` treats both alike.

import { lineageOf, placesOf } from "../../internal/hooks.js";
import { sameJson } from "../../internal/json.js";
import { INVALID_ROW, LATE_WRITE } from "../../internal/rejections.js";
import type { SharedString } from "../../thalweg-string.js";
import type { Container, RejectedEdit, UnsentEdit } from "../../thalweg.js";
import type { Field } from "../field/field.js";
import { isEditOf, startsWith, touches, valueAt, withPlaces, writesOf, type Write } from "../model/operations.js";
import { snapshot, type Source } from "../model/sources.js";
import { RejectedRow } from "../rows/added-row.js";
import type { Rows } from "../rows/rows.js";

/** A rejection with edits that the forms of this page have not made. */
export interface Earlier {
    readonly rejected: RejectedEdit;
    /** Those edits. */
    readonly edits: readonly UnsentEdit[];
    /** All that have followed the first of them, and that are pending or returned. */
    readonly following: readonly UnsentEdit[];
    /** The document that showed them, if the forms have not seen the rejection. */
    readonly past?: Container | undefined;
}

/* It stands for the value that a late write has seen, and equals no stored one. */
const UNKNOWN = {};

const hasSecret = (edit: UnsentEdit) => "secret" in edit;

/* Rows may have moved since, so only their identifiers tell them apart. */
function isInSameRows({ place }: Write, source: Source): boolean {
    const nodes = lineageOf(source.value).toReversed();
    return place.path.every(
        (key, i) =>
            typeof key === "string" ||
            !nodes[i + 1] ||
            Object.values(nodes[i + 1]!).includes(place.identifiers?.[i] || NaN),
    );
}

/** Returns the writes of those edits that change only a field. */
export function writesTo(
    { name, string, scope: { container, source } }: Field,
    edits: readonly UnsentEdit[],
): (Write & { readonly edit: UnsentEdit })[] {
    const path = source.storedPath(name);
    return edits
        .filter((edit) => !string && isEditOf(edit, source.structure) && !hasSecret(edit))
        .flatMap((edit) => {
            const writes = writesOf(placesOf(container, edit));
            return writes.every((write) => touches(write, path, true) && isInSameRows(write, source))
                ? writes.map((write) => ({ ...write, edit }))
                : [];
        });
}

function recallWords(field: Field, { rejected, edits, past }: Earlier): readonly UnsentEdit[] {
    const own = edits.filter((edit) => isEditOf(edit, field.string!));
    const waits = past && rejected.code === INVALID_ROW;
    const words =
        waits && own[0]
            ? (
                  past.resolve({ type: "__fluid_handle__", url: own[0].path }) as { object?: SharedString }
              ).object?.getText()
            : undefined;
    // If the stored text lacks more than these edits, others have typed since, and writing the words would take that back.
    const fits =
        !waits ||
        (!field.waitsForRow &&
            words ===
                withPlaces(
                    field.context(),
                    own.flatMap(({ places }) => places),
                ));
    return own.length > 0 && fits && field.recall({ value: undefined, seen: [], ids: own.map(({ id }) => id), words })
        ? own
        : [];
}

/**
 * Lets a field recall its value, and returns the edits that it has taken.
 *
 * @param obsolete gets those whose value the user has replaced since, or that is stored
 */
export function recallField(field: Field, earlier: Earlier, obsolete: Set<UnsentEdit>): readonly UnsentEdit[] {
    if (field.string) {
        return recallWords(field, earlier);
    }
    const {
        name,
        scope: { source, page },
    } = field;
    const writes = writesTo(field, earlier.following);
    const own = writes.filter(({ edit }) => earlier.edits.includes(edit));
    const isLate = own.some(({ edit }) => edit.code === LATE_WRITE);
    const slot = source.slot(name);
    if (!slot || own.length === 0) {
        return [];
    }
    const path = source.storedPath(name);
    const stored = snapshot(slot.get());
    const isList = slot.type === "array";
    const valueOf = (write: Write) => valueAt(write.place.value, path.slice(write.path.length));
    const last = own.at(-1)!;
    let value = last.place.action === "remove" ? undefined : valueOf(last);
    let seen = isLate ? [UNKNOWN] : [...own.map(({ place }) => place.replaced), ...(earlier.past ? [] : [stored])];
    if (isList) {
        // Each tick is an edit of its own, and the first rejection returns them all.
        const ticks = writes.flatMap((write) =>
            [valueOf(write) ?? []].flat().map((each): [unknown, boolean] => [each, write.place.action !== "remove"]),
        );
        const first = new Map(ticks.toReversed());
        const latest = new Map(ticks);
        const all = [...new Set([...((stored as unknown[] | undefined) ?? []), ...latest.keys()])];
        value = all.filter((each) => latest.get(each) !== false);
        seen = [all.filter((each) => !first.get(each))];
    }
    if ((!isList && last !== writes.at(-1)) || sameJson(value, stored)) {
        page.pending.of("field", field)?.see(seen);
        own.forEach((write) => write.path.length === path.length && obsolete.add(write.edit));
        return [];
    }
    // A new object also has the fields for which nothing was entered.
    const isEntered = last.path.length === path.length || (last.place.action === "set" && String(value || "") !== "");
    // Others may have written the field since. Only a tree tells what its author has replaced.
    const hides = !isLate && !isList && !seen.some((each) => sameJson(each, stored));
    const edits = own.map(({ edit }) => edit);
    return isEntered &&
        !hides &&
        field.recall({ value, seen, ids: edits.map(({ id }) => id) }, edits.length === earlier.edits.length)
        ? edits
        : [];
}

/** Returns the row of a list that a rejection has taken back, if it has only the edits of that row. */
export function recallRow(list: Rows, { rejected: { edits, code }, edits: earlier }: Earlier): RejectedRow | undefined {
    const { container, source } = list.form;
    const path = source.storedPath(list.name);
    const writes = writesOf(edits.flatMap((edit) => placesOf(container, edit)));
    // A missing list is created first.
    const [added, ...later] = writes.slice(
        Number(writes[0]?.place.action === "set" && writes[0].path.length === path.length),
    );
    const place = added?.place;
    if (
        !place ||
        place.action !== "insert" ||
        place.inexact ||
        code === "row-exists" ||
        earlier[0] !== edits[0] ||
        !touches(added, path, true) ||
        !isInSameRows(added, source) ||
        edits.some((edit) => hasSecret(edit) || !isEditOf(edit, source.structure)) ||
        later.some((write) => write.path.length <= path.length || !startsWith(write.path, place.path, false)) ||
        Object.keys(place.value!).some((key) => !source.slot(list.name)?.elementSchema?.info?.[key])
    ) {
        return undefined;
    }
    const valueOf = (name: string) => valueAt(place.value, name.split("."));
    const row = new RejectedRow(list, place.path.at(-1) as number);
    row.isCorrected = later.length > 0;
    row.copy = () => place.value;
    row.value = { name: list.name, text: list.names.map(valueOf).filter(Boolean).join(", ") };
    row.entered = list.newRow?.withValues(valueOf);
    return row;
}
