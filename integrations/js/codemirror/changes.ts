// Corrects the changes of an editor, and converts them to edits of the text.

import {
    EditorSelection,
    type ChangeSpec,
    type Text as Lines,
    type Transaction,
    type TransactionSpec,
} from "@codemirror/state";
import { Decoration, type DecorationSet, type EditorView } from "@codemirror/view";
import { MARKER } from "../internal/blocks.js";
import { commonUnits } from "../internal/diff.js";
import type { Policy } from "../internal/safe.js";
import type { Edit } from "../thalweg-local.js";

const CHARACTERS = /\r\n|./gsu;

function splitsPair(doc: Lines, position: number): boolean {
    return position > 0 && (doc.sliceString(position - 1, position + 1).codePointAt(0) ?? 0) > 0xffff;
}

/** Removes inserted markers, and the halves of surrogate pairs that a transaction inserts or leaves behind. */
export function withValidText(transaction: Transaction, policy: Policy): readonly TransactionSpec[] {
    const invalid: ChangeSpec[] = [];
    transaction.changes.iterChangedRanges((_from, _to, from, to) => {
        const doc = transaction.newDoc;
        const start = Math.max(0, from - 1);
        for (const { 0: found, index } of doc.sliceString(start, to + 1).matchAll(/[\uFFFC\p{Surrogate}]/gu)) {
            const at = start + index;
            if (found === MARKER ? at >= from && at < to : !splitsPair(doc, at) && !splitsPair(doc, at + 1)) {
                policy.checkText(found);
                invalid.push({ from: at, to: at + 1 });
            }
        }
    });
    return invalid.length === 0 ? [transaction] : [transaction, { changes: invalid, sequential: true }];
}

/** Lets a drop move the text that it deletes. CodeMirror inserts that from the start of the drag, but others can edit it meanwhile. */
export function withPresentText(transaction: Transaction): readonly TransactionSpec[] {
    if (!transaction.isUserEvent("move.drop")) {
        return [transaction];
    }
    let moved = "";
    let start = 0;
    let end = 0;
    transaction.changes.iterChangedRanges((from, to, newFrom, newTo) => {
        moved += transaction.startState.sliceDoc(from, to);
        [start, end] = newFrom < newTo ? [newFrom, newTo] : [start, end];
    });
    const selection = EditorSelection.range(start, start + moved.length);
    return moved === transaction.newDoc.sliceString(start, end)
        ? [transaction]
        : [transaction, { changes: { from: start, to: end, insert: moved }, selection, sequential: true }];
}

function splitsLineEnd(doc: Lines, position: number): boolean {
    return position > 0 && doc.sliceString(position - 1, position + 1) === "\r\n";
}

/** Treats CR LF as one line end. For CodeMirror, the CR is the last character of its line. */
export function withWholeLineEnds(transaction: Transaction): readonly TransactionSpec[] {
    const old = transaction.startState.doc;
    const changes: ChangeSpec[] = [];
    transaction.changes.iterChangedRanges((from, to, start, end) => {
        if (splitsLineEnd(old, from) && (from === to || !splitsLineEnd(transaction.newDoc, start))) {
            // An insertion goes before the CR, and a deleted LF takes it along.
            changes.push({ from: start - 1, to: start }, from === to ? { from: end, insert: "\r" } : []);
        }
    });
    if (changes.length > 0) {
        return [transaction, { changes, sequential: true }];
    }
    const { selection } = transaction;
    if (
        !selection?.ranges.some(
            ({ anchor, head }) => splitsLineEnd(transaction.newDoc, anchor) || splitsLineEnd(transaction.newDoc, head),
        )
    ) {
        return [transaction];
    }
    const outside = (position: number) => position - Number(splitsLineEnd(transaction.newDoc, position));
    const ranges = selection.ranges.map(({ anchor, head, goalColumn }) =>
        EditorSelection.range(outside(anchor), outside(head), goalColumn),
    );
    return [transaction, { selection: EditorSelection.create(ranges, selection.mainIndex), sequential: true }];
}

/** Returns each CR LF beside a caret, which keys pass and delete as a whole. Moving down would skip the others, too. */
export function lineEndsAtCarets({ state: { doc, selection } }: EditorView): DecorationSet {
    const middles = selection.ranges
        .flatMap(({ head }) => [head - 1, head + 1])
        .filter((position) => position < doc.length && splitsLineEnd(doc, position));
    return Decoration.set(
        middles.map((middle) => Decoration.mark({}).range(middle - 1, middle + 1)),
        true,
    );
}

/** Returns the edits that turn a text into another. They keep what both have in common, as when a program replaces all. */
function replacement(before: string, after: string): Edit[] {
    if (before === "" || after === "") {
        return [{ delete: before.length }, { insert: after }];
    }
    const old = before.match(CHARACTERS)!;
    const next = after.match(CHARACTERS)!;
    const edits: Edit[] = [];
    let i = 0;
    let j = 0;
    let kept = 0;
    const replaceUntil = (iEnd: number, jEnd: number) => {
        if (iEnd > i || jEnd > j) {
            edits.push(
                { retain: kept },
                { delete: old.slice(i, iEnd).join("").length },
                { insert: next.slice(j, jEnd).join("") },
            );
            kept = 0;
        }
    };
    commonUnits(old, next).forEach((origin, index) => {
        if (origin >= 0) {
            replaceUntil(origin, index);
            kept += old[origin]!.length;
            i = origin + 1;
            j = index + 1;
        }
    });
    replaceUntil(old.length, next.length);
    return [...edits, { retain: kept }];
}

/** Converts a change of the editor. One that replaces half of a surrogate pair replaces all of it. */
export function editsOf({ changes, startState, newDoc }: Transaction): Edit[] {
    const ranges: { from: number; to: number; start: number; end: number }[] = [];
    changes.iterChangedRanges((from, to, start, end) => {
        const before = Number(splitsPair(startState.doc, from));
        const after = Number(splitsPair(startState.doc, to));
        const last = ranges.at(-1);
        if (last && last.to > from - before) {
            Object.assign(last, { to: to + after, end: end + after });
        } else {
            ranges.push({ from: from - before, to: to + after, start: start - before, end: end + after });
        }
    });
    return ranges.flatMap(({ from, to, start, end }, i) => [
        { retain: from - (ranges[i - 1]?.to ?? 0) },
        ...replacement(startState.sliceDoc(from, to), newDoc.sliceString(start, end)),
    ]);
}
