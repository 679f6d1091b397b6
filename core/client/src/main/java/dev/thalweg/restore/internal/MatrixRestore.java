package dev.thalweg.restore.internal;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.restore.internal.MatrixMatch.Cell;
import dev.thalweg.restore.internal.MatrixMatch.Common;
import dev.thalweg.restore.internal.MatrixMatch.Grid;

/** Gives a matrix its earlier rows, columns and cells. The work follows the filled cells, not the size. */
final class MatrixRestore {
    private MatrixRestore() {}

    /** Makes the edits. */
    static void apply(SharedMatrix earlier, SharedMatrix matrix, Lineage lineage, Place place) {
        Grid wanted = Grid.of(earlier, place::value);
        Grid present = Grid.of(matrix, value -> value);
        Common known = lineage.lines(earlier);
        Common common = MatrixMatch.complete(wanted, present,
                known == null ? MatrixMatch.guess(wanted, present, lineage.comparesOnly()) : known);
        common.rows().restore(wanted.rows(), present.rows(), matrix::insertRows, matrix::removeRows);
        common.columns().restore(wanted.columns(), present.columns(), matrix::insertCols, matrix::removeCols);
        for (Cell cell : present.cells().keySet()) {
            Cell kept = new Cell(common.rows().earlier(cell.row()), common.columns().earlier(cell.column()));
            if (kept.row() >= 0 && kept.column() >= 0 && !wanted.cells().containsKey(kept)) {
                matrix.setCell(kept.row(), kept.column(), null);
            }
        }
        wanted.cells().forEach((cell, value) -> {
            if (!value.equals(matrix.getCell(cell.row(), cell.column()))) {
                matrix.setCell(cell.row(), cell.column(), value);
            }
        });
    }
}
