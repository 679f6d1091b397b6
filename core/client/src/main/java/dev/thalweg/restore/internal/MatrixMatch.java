package dev.thalweg.restore.internal;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.restore.internal.Alignment.Gap;
import dev.thalweg.restore.internal.Lines.Run;
import dev.thalweg.schema.internal.Subsequence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Chooses the rows and columns of a matrix that a restore keeps. The work follows the filled cells, not the size. */
final class MatrixMatch {
    /** What two states of a matrix have in common. */
    record Common(Lines rows, Lines columns) {}

    /** The place of a cell. */
    record Cell(int row, int column) {}

    /** A state of a matrix, with its filled cells. */
    record Grid(int rows, int columns, Map<Cell, JsonValue> cells) {
        static Grid of(SharedMatrix matrix, UnaryOperator<JsonValue> values) {
            Map<Cell, JsonValue> cells = new LinkedHashMap<>();
            if (matrix.snapshot() instanceof JsonObject snapshot && snapshot.get("cells") instanceof JsonArray filled) {
                for (JsonValue each : filled.values()) {
                    JsonArray cell = (JsonArray) each;
                    JsonValue value = values.apply(cell.get(2));
                    if (!(value instanceof JsonNull)) {
                        cells.put(new Cell((int) ((JsonNumber) cell.get(0)).value(),
                                (int) ((JsonNumber) cell.get(1)).value()), value);
                    }
                }
            }
            return new Grid(matrix.rowCount(), matrix.colCount(), cells);
        }

        Grid transposed() {
            Map<Cell, JsonValue> swapped = new LinkedHashMap<>();
            cells.forEach((cell, value) -> swapped.put(new Cell(cell.column, cell.row), value));
            return new Grid(columns, rows, swapped);
        }
    }

    private MatrixMatch() {}

    /**
     * Returns the lines that still exist, and their copies: those that fill a gap between them with its earlier
     * content, as after an undo or a restore.
     */
    static Common complete(Grid earlier, Grid present, Common known) {
        if (earlier.equals(present)) {
            return new Common(new Lines().add(0, 0, earlier.rows), new Lines().add(0, 0, earlier.columns));
        }
        Lines possibleColumns = sameSize(known.columns, earlier.columns, present.columns);
        Lines rows = union(known.rows, equalRows(earlier, present, sameSize(known.rows, earlier.rows, present.rows),
                union(known.columns, possibleColumns)));
        return new Common(rows, union(known.columns, equalRows(earlier.transposed(), present.transposed(),
                /* rows= */ possibleColumns, /* columns= */ rows)));
    }

    /**
     * Returns the lines that two states have in common if the edits between them are unknown. A value that occurs
     * once in both is taken for the same cell.
     *
     * @param changedRows whether to include rows in which other cells differ. Such a row may be another one
     */
    static Common guess(Grid earlier, Grid present, boolean changedRows) {
        Map<JsonValue, List<Cell>> now = byValue(present);
        Map<Integer, Integer> rows = new TreeMap<>();
        Map<Integer, Integer> columns = new TreeMap<>();
        byValue(earlier).forEach((value, then) -> {
            List<Cell> found = now.getOrDefault(value, List.of());
            if (then.size() == 1 && found.size() == 1) {
                rows.putIfAbsent(then.get(0).row, found.get(0).row);
                columns.putIfAbsent(then.get(0).column, found.get(0).column);
            }
        });
        Lines sameColumns = inOrder(columns);
        Lines sameRows = inOrder(rows);
        Lines possibleColumns = union(sameColumns, sameSize(sameColumns, earlier.columns, present.columns));
        return changedRows
                ? new Common(union(sameRows, sameSize(sameRows, earlier.rows, present.rows)), possibleColumns)
                : new Common(equalRows(earlier, present, sameRows, possibleColumns), sameColumns);
    }

    /* Returns the gaps that have the same number of lines in both states. */
    private static Lines sameSize(Lines known, int earlierCount, int presentCount) {
        Lines lines = new Lines();
        for (Gap gap : known.gaps(earlierCount, presentCount)) {
            if (gap.to() - gap.from() == gap.otherTo() - gap.otherFrom()) {
                lines.add(gap.from(), gap.otherFrom(), gap.to() - gap.from());
            }
        }
        return lines;
    }

    /* Returns the runs of rows that are empty, or else agree in a cell and in all others of the common columns. */
    private static Lines equalRows(Grid earlier, Grid present, Lines rows, Lines columns) {
        Set<Run> filled = new HashSet<>();
        Set<Run> agreeing = new HashSet<>();
        Set<Run> differing = new HashSet<>();
        earlier.cells.forEach((cell, value) -> {
            Run run = rows.withEarlier(cell.row);
            Cell other = new Cell(rows.present(cell.row), columns.present(cell.column));
            if (run != null) {
                (other.column < 0 ? filled : value.equals(present.cells.get(other)) ? agreeing : differing).add(run);
            }
        });
        present.cells.forEach((cell, value) -> {
            Run run = rows.withPresent(cell.row);
            Cell other = new Cell(rows.earlier(cell.row), columns.earlier(cell.column));
            if (run != null && !earlier.cells.containsKey(other)) {
                (other.column < 0 ? filled : differing).add(run);
            }
        });
        Lines equal = new Lines();
        for (Run run : rows.runs()) {
            if (!differing.contains(run) && (agreeing.contains(run) || !filled.contains(run))) {
                equal.add(run.earlier(), run.present(), run.count());
            }
        }
        return equal;
    }

    private static Lines union(Lines one, Lines other) {
        List<Run> runs = new ArrayList<>(one.runs());
        runs.addAll(other.runs());
        runs.sort(Comparator.comparingInt(Run::earlier));
        Lines lines = new Lines();
        runs.forEach(run -> lines.add(run.earlier(), run.present(), run.count()));
        return lines;
    }

    private static Map<JsonValue, List<Cell>> byValue(Grid grid) {
        Map<JsonValue, List<Cell>> found = new LinkedHashMap<>();
        grid.cells.forEach((cell, value) -> found.computeIfAbsent(value, absent -> new ArrayList<>(1)).add(cell));
        return found;
    }

    private static Lines inOrder(Map<Integer, Integer> presentByEarlier) {
        int[] present = presentByEarlier.values().stream().mapToInt(Integer::intValue).toArray();
        boolean[] chosen = Subsequence.increasing(present);
        Lines lines = new Lines();
        int i = 0;
        for (int earlier : presentByEarlier.keySet()) {
            lines.add(earlier, present[i], chosen[i] ? 1 : 0);
            i++;
        }
        return lines;
    }
}
