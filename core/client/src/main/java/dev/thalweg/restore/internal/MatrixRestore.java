package dev.thalweg.restore.internal;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.restore.internal.MatrixMatch.Cell;
import dev.thalweg.restore.internal.MatrixMatch.Common;
import dev.thalweg.restore.internal.MatrixMatch.Grid;
import java.util.function.BiConsumer;

/** Gives a matrix its earlier rows, columns and cells. The work follows the filled cells, not the size. */
final class MatrixRestore {
    private MatrixRestore() {}

    /** Makes the edits. */
    static void apply(SharedMatrix earlier, SharedMatrix matrix, Lineage lineage, Place place) {
        Grid wanted = Grid.of(earlier, place::value);
        Grid present = Grid.of(matrix, value -> value);
        Origins rows = lineage.origins(earlier, 0);
        Origins columns = lineage.origins(earlier, 1);
        Common common = MatrixMatch.complete(wanted, present,
                rows == Origins.UNKNOWN ? MatrixMatch.guess(wanted, present, lineage.comparesOnly())
                        : new Common(rows.kept, columns.kept));
        common.rows().restore(wanted.rows(), present.rows(), named(matrix, rows, matrix::insertRows),
                matrix::removeRows);
        common.columns().restore(wanted.columns(), present.columns(), named(matrix, columns, matrix::insertCols),
                matrix::removeCols);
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

    private static BiConsumer<Integer, Integer> named(SharedMatrix matrix, Origins origins,
            BiConsumer<Integer, Integer> insert) {
        return (start, count) -> ChannelDriver.currentEdit(matrix).with(EditContext.restoring(origins::name), () -> {
            for (int from = start, to; from < start + count; from = to) {
                to = origins.end(from, start + count);
                insert.accept(from, to - from);
            }
        });
    }
}
