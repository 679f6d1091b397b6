// Marks the text whose events no other replica has yet.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, type DecorationSet } from "@codemirror/view";

interface Pending {
    readonly from: number;
    readonly to: number;
    /** The number after that of the range's last event. */
    readonly behind: number;
}

export const addPending = StateEffect.define<Pending>();
/** Removes the marks of events before a number. */
export const dropPending = StateEffect.define<number>();

function pendingMark(length: number, behind: number): Decoration {
    return Decoration.mark({ class: "pending", length, behind });
}

/* Extends the previous mark if its events are directly before the new ones, so that typing creates one mark. */
function add(marks: DecorationSet, { from, to, behind }: Pending): DecorationSet {
    let before: number | undefined;
    marks.between(from, from, (start, end, { spec }) => {
        if (end === from && end - start === spec.length && spec.behind + to - from === behind) {
            before = start;
        }
    });
    const start = before ?? from;
    return marks.update({
        filter: (each) => each !== before,
        filterFrom: from,
        filterTo: from,
        add: [pendingMark(to - start, behind).range(start, to)],
    });
}

function drop(marks: DecorationSet, next: number): DecorationSet {
    const parts: ReturnType<Decoration["range"]>[] = [];
    marks.between(0, Infinity, (from, to, { spec }) => {
        const left = spec.behind - next;
        if (left > 0 && left < spec.length && to - from === spec.length) {
            parts.push(pendingMark(left, spec.behind).range(to - left, to));
        }
    });
    return marks.update({
        filter: (from, to, { spec }) => spec.behind - next >= (to - from === spec.length ? spec.length : 1),
        add: parts,
        sort: true,
    });
}

export const pending = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(marks, transaction) {
        let next = marks.map(transaction.changes);
        for (const effect of transaction.effects) {
            if (effect.is(addPending) && effect.value.from < effect.value.to) {
                next = add(next, effect.value);
            } else if (effect.is(dropPending)) {
                next = drop(next, effect.value);
            }
        }
        return next;
    },
    provide: (field) => EditorView.decorations.from(field),
});
