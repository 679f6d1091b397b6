package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.ChangeSink.Value;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceObserver;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the changes of a matrix. The filled cells of removed lines are reported before those lines. */
final class MatrixChanges implements Describer {
    /** A cell, wherever its lines move. */
    private record Place(Line row, Line column) {
        List<String> path() {
            return MatrixChanges.path(row.position(), column.position());
        }
    }

    private record Filled(int row, int column, Place place, JsonValue value) {}

    private final MatrixKernel kernel;
    private final ChangeSink sink;
    /* The cell that is being written, and its value before. */
    private @Nullable Place written;
    private @Nullable JsonValue previous;

    MatrixChanges(MatrixKernel kernel, SharedMatrix matrix, ChangeSink sink) {
        this.kernel = kernel;
        this.sink = sink;
        kernel.rows.sequence.observe(new AxisObserver(kernel.rows));
        kernel.columns.sequence.observe(new AxisObserver(kernel.columns));
        kernel.writing = (row, column) -> {
            written = new Place(row, column);
            previous = Cells.shown(Cells.get(row, column));
        };
        Subscription _ = matrix.subscribe(event -> {
            if (event instanceof MatrixEvent.CellChanged cell && written != null) {
                cell(sink, written, path(cell.row(), cell.col()), previous, cell.value());
            }
        });
    }

    @Override
    public void content(ChangeSink to) {
        for (Axis axis : List.of(kernel.rows, kernel.columns)) {
            if (axis.sequence.length() > 0) {
                lines(to, Kind.INSERT, axis, 0, axis.sequence.length());
            }
        }
        List<Filled> cells = new ArrayList<>();
        kernel.rows.forEachShown((row, position) -> collect(kernel.rows, row, position, cells));
        for (Filled cell : sorted(cells)) {
            cell(to, cell.place, path(cell.row, cell.column), null, cell.value);
        }
    }

    /* Adds the filled cells of a line that are shown. */
    private void collect(Axis axis, Line line, int position, List<Filled> into) {
        kernel.cells.forEach(line, (other, content) -> {
            JsonValue value = Cells.shown(content);
            int crossing = value == null ? -1 : other.position();
            if (value != null && crossing >= 0) {
                into.add(axis.rows ? new Filled(position, crossing, new Place(line, other), value)
                        : new Filled(crossing, position, new Place(other, line), value));
            }
        });
    }

    private static List<Filled> sorted(List<Filled> cells) {
        cells.sort((one, other) -> one.row != other.row ? one.row - other.row : one.column - other.column);
        return cells;
    }

    private static void cell(ChangeSink sink, Place place, List<String> path, @Nullable JsonValue before,
            @Nullable JsonValue after) {
        if (before != null || after != null) {
            sink.changed(after == null ? Kind.REMOVE : Kind.SET, path, -1, Value.of(before), Value.of(after));
        }
        if (after != null) {
            sink.stored(place, after, 1, place::path);
        }
        if (before != null) {
            sink.stored(place, before, -1, () -> path);
        }
    }

    private static void lines(ChangeSink sink, Kind kind, Axis axis, int position, int count) {
        Value lines = Value.of(JsonValue.of(count));
        sink.changed(kind, List.of(axis.rows ? "rows" : "columns"), position, kind == Kind.REMOVE ? lines : Value.NONE,
                kind == Kind.INSERT ? lines : Value.NONE);
    }

    private static List<String> path(int row, int column) {
        return List.of(Integer.toString(row), Integer.toString(column));
    }

    private final class AxisObserver implements SequenceObserver {
        private final Axis axis;

        AxisObserver(Axis axis) {
            this.axis = axis;
        }

        @Override
        public void inserted(int position, Run run) {
            lines(sink, Kind.INSERT, axis, position, run.length());
        }

        @Override
        public void removed(int position, Run run) {
            List<Filled> cells = new ArrayList<>();
            for (Line line : ((Lines) run.content()).written(run.start(), run.start() + run.length())) {
                collect(axis, line, position + line.index - run.start(), cells);
            }
            for (Filled cell : sorted(cells)) {
                cell(sink, cell.place, path(cell.row, cell.column), cell.value, null);
            }
            lines(sink, Kind.REMOVE, axis, position, run.length());
        }

        @Override
        public void annotated(int position, Run run, JsonObject before) {}
    }
}
