// What a menu or a dialog was opened for. When another user deletes that, the selection moves on to something else.

import type { Editor, EditorEvents, Range } from "@tiptap/core";
import type { EditorState } from "prosemirror-state";

/** Returns the parts of the text that a tool acts on. */
export type Scope = (state: EditorState) => readonly Range[];

/** The selection, or the block with the caret. */
export const selected: Scope = ({ selection: { empty, $head, ranges } }) =>
    empty && $head.parent.isTextblock
        ? [{ from: $head.before(), to: $head.after() }]
        : ranges.map(({ $from, $to }) => ({ from: $from.pos, to: $to.pos }));

/** The start of each selected cell, which is also gone when the cell has been merged into another. */
export const selectedCells: Scope = (state) => {
    const starts = state.selection.ranges.flatMap(({ $from }) => {
        const depth = Array.from({ length: $from.depth }, (_, i) => $from.depth - i).find(
            (each) => "colspan" in $from.node(each).attrs,
        );
        return depth === undefined ? [] : [{ from: $from.before(depth), to: $from.start(depth) }];
    });
    return starts.length > 0 ? starts : selected(state);
};

/**
 * Follows the parts of a scope until the signal aborts.
 *
 * @param changed is called after each change of the text
 * @returns a function that tells whether all of them are still there, and a command would act on nothing else
 */
export function followTarget(editor: Editor, scope: Scope, signal: AbortSignal, changed?: () => void): () => boolean {
    let ranges = scope(editor.state);
    let isDeleted = false;
    const follow = ({ transaction, appendedTransactions }: EditorEvents["transaction"]) => {
        for (const { mapping } of [transaction, ...appendedTransactions]) {
            ranges = ranges.map((old) => {
                const from = mapping.map(old.from, 1);
                const to = mapping.map(old.to, -1);
                isDeleted ||= old.from < old.to && from >= to;
                return { from: Math.min(from, to), to: Math.max(from, to) };
            });
        }
        changed?.();
    };
    editor.on("transaction", follow);
    signal.addEventListener("abort", () => editor.off("transaction", follow));
    return () => {
        const present = scope(editor.state);
        return (
            !isDeleted &&
            present.length === ranges.length &&
            present.every((one) => ranges.some((other) => one.from <= other.to && other.from <= one.to))
        );
    };
}
