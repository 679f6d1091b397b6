package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The earlier view of a matrix. Removed lines keep their cells while an operation can refer to them. */
final class EarlierMatrix implements EarlierView {
    private record Overwritten(Line row, Line column, JsonValue value) {}

    private final MatrixKernel kernel;
    private final int sequenceNumber;
    private final List<Line> removed = new ArrayList<>();
    private final List<Overwritten> overwritten = new ArrayList<>();

    EarlierMatrix(MatrixKernel kernel, int sequenceNumber) {
        this.kernel = kernel;
        this.sequenceNumber = sequenceNumber;
    }

    /** Called when rows or columns are no longer shown. */
    void removed(Run run) {
        removed.addAll(written(run));
    }

    /** Called before a write of another client is applied. */
    void writing(Line row, Line column) {
        JsonValue value = Cells.shown(Cells.get(row, column));
        if (value != null) {
            overwritten.add(new Overwritten(row, column, value));
        }
    }

    private static List<Line> written(Run run) {
        return ((Lines) run.content()).written(run.start(), run.start() + run.length());
    }

    @Override
    public void findErased(Erased found) {
        overwritten.forEach(cell -> found.accept(cell.value, Cells.shown(Cells.get(cell.row, cell.column))));
        for (Line line : removed) {
            if (!line.forgotten()) {
                kernel.cells.forEach(line, (other, content) -> {
                    JsonValue value = Cells.shown(content);
                    if (value != null) {
                        found.accept(value, null);
                    }
                });
            }
        }
    }

    @Override
    public SummaryNode.Tree summarize() {
        MatrixKernel copy = new MatrixKernel();
        Map<Line, Line> rows = copy(kernel.rows, copy, copy.rows);
        Map<Line, Line> columns = copy(kernel.columns, copy, copy.columns);
        rows.forEach((row, into) -> kernel.cells.forEach(row,
                (column, content) -> put(into, columns.get(column), Cells.shown(content))));
        for (int i = overwritten.size() - 1; i >= 0; i--) {
            Overwritten cell = overwritten.get(i);
            put(rows.get(cell.row), columns.get(cell.column), cell.value);
        }
        return copy.summarize();
    }

    /* Returns the copies of the written lines. */
    private Map<Line, Line> copy(Axis from, MatrixKernel copy, Axis to) {
        Map<Line, Line> copies = new LinkedHashMap<>();
        from.sequence.positions().forEach(View.shownAt(sequenceNumber - 1), run -> {
            int start = to.sequence.length();
            copy.detached(new MatrixOperation(to, List.of(to.insertion(start, run.length(), null))));
            written(run).forEach(line -> copies.put(line, to.open(start + line.index - run.start())));
        });
        return copies;
    }

    private static void put(@Nullable Line row, @Nullable Line column, @Nullable JsonValue value) {
        if (row != null && column != null) {
            Cells.put(row, column, value);
        }
    }

    @Override
    public void close() {
        kernel.earlier = null;
    }
}
