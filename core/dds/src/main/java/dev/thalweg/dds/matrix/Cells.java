package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a matrix by row and column. Each row has an array that is indexed by numbers of columns, which are
 * reused. An element is a {@link JsonValue} or a {@link Cell}.
 */
final class Cells {
    /** Receives the cells of a line. */
    @FunctionalInterface
    interface Visitor {
        /** Called with the line that crosses, and a value or a {@link Cell}. */
        void visit(Line other, Object content);
    }

    private record Protection(Line row, Line column, int sequenceNumber) {}

    private final List<Line> rows = new ArrayList<>();
    private final List<Line> columns = new ArrayList<>();
    private final IntSupplier width = this::columnNumbers;
    private final ArrayDeque<Integer> freeNumbers = new ArrayDeque<>();
    /* In the order of their sequence numbers. */
    private final ArrayDeque<Protection> protections = new ArrayDeque<>();

    RowCells newRow() {
        return new RowCells(width);
    }

    void add(Line line) {
        if (line.cells != null) {
            line.number = rows.size();
            rows.add(line);
        } else if (freeNumbers.isEmpty()) {
            line.number = columns.size();
            columns.add(line);
        } else {
            line.number = freeNumbers.removeLast();
            columns.set(line.number, line);
        }
    }

    /** Deletes a line with its cells. */
    void forget(Line line) {
        if (line.cells != null) {
            List<Line> crossing = new ArrayList<>();
            forEach(line, (column, content) -> crossing.add(column));
            crossing.forEach(column -> put(line, column, null));
            Line last = rows.remove(rows.size() - 1);
            if (last != line) {
                last.number = line.number;
                rows.set(last.number, last);
            }
        } else {
            for (int i = 0; line.filled > 0; i++) {
                put(rows.get(i), line, null);
            }
            freeNumbers.addLast(line.number);
        }
        line.number = -1;
    }

    /** Visits the cells of a line that is not forgotten, in no particular order. */
    void forEach(Line line, Visitor visitor) {
        if (line.cells != null) {
            line.cells.forEach((number, content) -> visitor.visit(columns.get(number), content));
            return;
        }
        int missing = line.filled;
        for (int i = 0; missing > 0; i++) {
            Object content = get(rows.get(i), line);
            if (content != null) {
                missing--;
                visitor.visit(rows.get(i), content);
            }
        }
    }

    /** Returns a bound for the numbers of columns. */
    int columnNumbers() {
        return columns.size();
    }

    /** Returns a value, a {@link Cell} or null. */
    static @Nullable Object get(Line row, Line column) {
        return row.cells == null || column.forgotten() ? null : row.cells.get(column.number);
    }

    /** Sets the content of a cell whose lines are not forgotten. */
    static void put(Line row, Line column, @Nullable Object content) {
        if (row.cells != null) {
            boolean replaced = row.cells.set(column.number, content);
            column.filled += (content == null ? 0 : 1) - (replaced ? 1 : 0);
        }
    }

    static @Nullable JsonValue shown(@Nullable Object content) {
        return content instanceof Cell cell ? cell.shown() : (JsonValue) content;
    }

    /** Returns a cell for a change, after which {@link #close} must be called unless it has a pending write. */
    static Cell open(Line row, Line column) {
        Object content = get(row, column);
        if (content instanceof Cell cell) {
            return cell;
        }
        Cell cell = new Cell();
        cell.value = (JsonValue) content;
        put(row, column, cell);
        return cell;
    }

    static void close(Line row, Line column, Cell cell) {
        if (cell.newest == null && cell.writer == null) {
            put(row, column, cell.value);
        }
    }

    /** Protects a cell against writes that have not seen a sequence number. The numbers must not decrease. */
    void protect(Line row, Line column, String writer, int sequenceNumber) {
        Cell cell = open(row, column);
        cell.writer = writer;
        cell.writtenAt = sequenceNumber;
        protections.addLast(new Protection(row, column, sequenceNumber));
    }

    /** Ends the protections that all clients have seen. */
    void advance(int minimum) {
        while (!protections.isEmpty() && protections.getFirst().sequenceNumber <= minimum) {
            Protection ended = protections.removeFirst();
            if (get(ended.row, ended.column) instanceof Cell cell && cell.writtenAt <= minimum) {
                cell.writer = null;
                close(ended.row, ended.column, cell);
            }
        }
    }

    /** Throws an {@link IllegalStateException} if a count or a number is wrong. */
    void check() {
        int[] filled = new int[columns.size()];
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).number != i) {
                throw new IllegalStateException("row " + i + " has the number " + rows.get(i).number);
            }
            forEach(rows.get(i), (column, content) -> {
                if (column.forgotten() || content instanceof Cell cell && cell.newest == null && cell.writer == null) {
                    throw new IllegalStateException("a cell was not released");
                }
                filled[column.number]++;
            });
        }
        for (int i = 0; i < filled.length; i++) {
            if (columns.get(i).filled != filled[i]) {
                throw new IllegalStateException(
                        "column " + i + " has " + filled[i] + " cells, not " + columns.get(i).filled);
            }
        }
    }
}
