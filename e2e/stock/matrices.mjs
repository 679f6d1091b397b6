// A SharedMatrix in random runs (runs.mjs). MatrixSubject.java has the same edits.

import { SharedMatrix } from "@fluidframework/matrix/legacy";

function apply(table, { kind, numbers }) {
  const pick = (number, bound) => numbers[number] % bound;
  const { rowCount, colCount } = table;
  const count = 1 + pick(2, 2);
  if (kind === "insertRows") return table.insertRows(pick(0, rowCount + 1), count);
  if (kind === "insertCols") return table.insertCols(pick(1, colCount + 1), count);
  if (rowCount === 0 || colCount === 0) return undefined;
  const [row, col] = [pick(0, rowCount), pick(1, colCount)];
  const [height, width] = [Math.min(count, rowCount - row), Math.min(count, colCount - col)];
  return {
    removeRows: () => table.removeRows(row, height),
    removeCols: () => table.removeCols(col, width),
    set: () => table.setCell(row, col, `t${numbers[4]}`),
    clear: () => table.setCell(row, col, undefined),
    block: () => table.setCells(row, col, width, Array.from({ length: width * height }, () => ({ n: numbers[4] }))),
    switch: () => table.switchSetCellPolicy(),
  }[kind]();
}

function open(table) {
  const stacks = { undo: [], redo: [] };
  let step;

  // Returns the revertibles of some edits.
  function record(edits) {
    if (step === undefined) table.openUndo({ pushToCurrentOperation: (revertible) => step.push(revertible) });
    step = [];
    edits();
    return step;
  }

  return {
    initialize() {
      table.insertRows(0, 3);
      table.insertCols(0, 2);
      table.setCell(1, 1, "a");
    },
    edit(edit) {
      if (Object.hasOwn(stacks, edit.kind)) {
        const reverted = stacks[edit.kind].pop();
        if (reverted === undefined) return;
        const inverse = record(() => reverted.toReversed().forEach((each) => each.revert()));
        stacks[edit.kind === "undo" ? "redo" : "undo"].push(inverse);
      } else if (record(() => apply(table, edit)).length > 0) {
        stacks.undo.push(step);
        for (const each of stacks.redo.splice(0).flat()) each.discard();
      }
    },
    state() {
      const { rowCount, colCount } = table;
      const cells = [];
      for (let row = 0; row < rowCount; row++) {
        for (let col = 0; col < colCount; col++) {
          const value = table.getCell(row, col);
          if (value !== undefined) cells.push([row, col, value]);
        }
      }
      return { rowCount, colCount, cells };
    },
  };
}

export const matrix = { kind: SharedMatrix, open };
