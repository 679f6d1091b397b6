// The commands that Tiptap lacks.

import type { Editor } from "@tiptap/core";
import type { Run } from "./kinds.js";

const ITEMS = ["listItem", "taskItem"];
/* Further steps would leave no room for the words. */
const MAX_INDENT = 8;

function itemAround({
    state: {
        selection: { $from },
    },
}: Editor): string | undefined {
    const names = Array.from({ length: $from.depth }, (_, i) => $from.node($from.depth - i).type.name);
    return names.find((name) => ITEMS.includes(name));
}

/* A table or a rule follows the block at the selection, so that it neither replaces nor splits anything. */
export const afterBlock: Run = (
    chain,
    {
        state: {
            selection: { $to, empty },
        },
    },
) => {
    const position = $to.parent.isTextblock ? $to.end() : $to.pos;
    // After a selected picture or the whole text, there is no place for a caret yet.
    return $to.parent.isTextblock
        ? chain.setTextSelection(position)
        : empty
          ? chain
          : chain.insertContentAt(position, { type: "paragraph" });
};

export const insertTable: Run = (chain, editor) => afterBlock(chain, editor).insertTable({ rows: 3, cols: 3 });

export const listLevel =
    (step: 1 | -1): Run =>
    (chain, editor) =>
        chain[step > 0 ? "sinkListItem" : "liftListItem"](itemAround(editor) ?? "listItem");

export const indentation =
    (step: 1 | -1): Run =>
    (chain, editor) =>
        itemAround(editor)
            ? listLevel(step)(chain, editor)
            : chain.command(({ tr, dispatch }) => {
                  const changed = new Map<number, number>();
                  for (const { $from, $to } of tr.selection.ranges) {
                      // A selection of whole lines ends at the start of the next block.
                      tr.doc.nodesBetween(
                          $from.pos,
                          Math.max($from.pos, $to.pos - ($to.parent.isTextblock ? 1 : 0)),
                          ({ type, attrs }, position) => {
                              const indent = Number(attrs["indent"]) + step;
                              if (indent >= 0 && (step < 0 || indent <= MAX_INDENT)) {
                                  changed.set(position, indent);
                              }
                              return !ITEMS.includes(type.name);
                          },
                      );
                  }
                  changed.forEach((indent, position) => dispatch && tr.setNodeAttribute(position, "indent", indent));
                  return changed.size > 0;
              });
