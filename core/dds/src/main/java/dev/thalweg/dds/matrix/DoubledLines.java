package dev.thalweg.dds.matrix;

import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.sequence.internal.DoubledRange;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Merges the rows and columns that both an undo of this client and a concurrent restore have brought back. Two lines are the
 * same if they are in the same gap, and were inserted with the same values. It also removes superseded copies.
 */
final class DoubledLines {
    /* Empty lines take no memory, so that a range can have any number. Larger ranges are left alone. */
    private static final int MAX_LINES = 1_000_000;
    /* The number of restored lines with which a line is compared if none is equal. */
    private static final int CANDIDATES = 16;

    private final MatrixKernel kernel;
    /* The values with which undos and restores have inserted lines, by the lines that cross. */
    private final Map<Line, Map<Line, JsonValue>> inserted = new HashMap<>();
    private final Set<Object> restored = new HashSet<>();
    /* The lines that the latest undo from a store has inserted. Its writes to them follow. */
    private @Nullable Lines stored;
    private boolean waiting;

    DoubledLines(MatrixKernel kernel) {
        this.kernel = kernel;
    }

    /** Notes a value with which a line has been inserted. */
    void inserted(Line line, Line crossing, JsonValue value) {
        inserted.computeIfAbsent(line, absent -> new HashMap<>()).put(crossing, value);
    }

    /** Called for each edit of rows or columns of an undo that comes from a store. */
    void stored(MatrixOperation operation) {
        for (SequenceEdit edit : operation.edits) {
            stored = edit instanceof SequenceEdit.Insert insert ? (Lines) insert.content() : null;
        }
    }

    /** Called for each write of such an undo. */
    void stored(Write write) {
        if (write.value != null && write.row.lines == stored) {
            inserted(write.row, write.column, write.value);
        } else if (write.value != null && write.column.lines == stored) {
            inserted(write.column, write.row, write.value);
        }
    }

    /** Called for each sequenced write of a restore. */
    void restored(Line row, Line column, @Nullable JsonValue value) {
        if (value != null && restored.contains(row.lines)) {
            inserted(row, column, value);
        }
        if (value != null && restored.contains(column.lines)) {
            inserted(column, row, value);
        }
    }

    /** Called after each operation of a restore has been applied. */
    void received(Restore restore, MatrixOperation operation, int sequenceNumber, SharedMatrix matrix) {
        boolean rows = kernel.rows.sequence.reinsertions.received(restore, sequenceNumber);
        if (!kernel.columns.sequence.reinsertions.received(restore, sequenceNumber) && !rows) {
            return;
        }
        for (SequenceEdit edit : operation.edits) {
            if (edit instanceof SequenceEdit.Insert insert) {
                restored.add(insert.content());
            }
        }
        repairLater(matrix);
    }

    /** Repairs the matrix once this client has caught up. */
    void repairLater(SharedMatrix matrix) {
        if (!waiting) {
            waiting = true;
            ChannelDriver.restores(matrix).whenCaughtUp.on(() -> repair(matrix));
        }
    }

    /** Frees the values once no restore can be concurrent to the undos. */
    void tidy() {
        if (!inserted.isEmpty() && kernel.rows.sequence.reinsertions.isEmpty()
                && kernel.columns.sequence.reinsertions.isEmpty()) {
            inserted.clear();
        }
    }

    private void repair(SharedMatrix matrix) {
        waiting = false;
        List<DoubledRange> ranges = new ArrayList<>();
        // Its operations are no steps of an undo stack.
        Revertible edits = new Revertible(matrix);
        matrix.withoutListeners(() -> {
            try {
                for (Axis axis : List.of(kernel.rows, kernel.columns)) {
                    axis.sequence.superseded.remove(run -> !hasNewWrites(run), edit -> edits.edit(axis, edit));
                }
                kernel.rows.sequence.reinsertions.repair(ranges::add,
                        () -> kernel.columns.sequence.reinsertions.repair(ranges::add,
                                () -> new Merge(ranges).apply(edits)));
            } finally {
                restored.clear();
                edits.discard();
            }
        });
    }

    /* The writes that were pending when a copy was superseded return to their author. Later ones would be lost. */
    private boolean hasNewWrites(Run copy) {
        boolean[] found = {false};
        for (Line line : ((Lines) copy.content()).written(copy.start(), copy.start() + copy.length())) {
            kernel.cells.forEach(line, (crossing, content) -> {
                Write write = content instanceof Cell cell ? cell.newest : null;
                found[0] |= write != null && write.value != null && !write.copies && !write.deleted;
            });
        }
        return found[0];
    }

    private static Lines linesOf(DoubledRange.Span span, int offset) {
        return (Lines) span.run(offset).content();
    }

    private static @Nullable Line line(DoubledRange.Span span, int offset) {
        return linesOf(span, offset).find(span.index(offset));
    }

    private final class Merge {
        private final List<DoubledRange> ranges;
        private final Set<Line> copies = new HashSet<>();
        private final Map<Line, Line> counterparts = new LinkedHashMap<>();

        Merge(List<DoubledRange> ranges) {
            this.ranges = ranges;
            ranges.removeIf(range -> Math.max(range.own.length(), range.restored.length()) > MAX_LINES);
            for (DoubledRange range : ranges) {
                for (int i = 0; i < range.own.length(); i++) {
                    Line line = line(range.own, i);
                    if (line != null) {
                        copies.add(line);
                    }
                }
            }
            ranges.forEach(this::supersedeRemoved);
            ranges.removeIf(range -> !range.hasBoth());
        }

        /* The undo of their removal would double the restored lines whose copies stay. */
        private void supersedeRemoved(DoubledRange range) {
            if (range.removed.length() > 0 && range.removed.length() <= MAX_LINES) {
                for (int target : pair(range.own, range.removed)) {
                    range.removed.supersede(target, target < 0 ? 0 : 1);
                }
            }
        }

        void apply(Revertible edits) {
            List<int[]> targets = new ArrayList<>();
            for (DoubledRange range : ranges) {
                int[] found = pair(range.own, range.restored);
                targets.add(found);
                for (int i = 0; i < found.length; i++) {
                    Line line = line(range.own, i);
                    if (line != null && found[i] >= 0) {
                        counterparts.put(line, linesOf(range.restored, found[i]).open(range.restored.index(found[i])));
                    }
                }
            }
            counterparts.forEach((line, counterpart) -> {
                line.replacement = counterpart;
                for (Line crossing : toRepeat(line, true)) {
                    int along = counterparts.getOrDefault(crossing, crossing).position();
                    edits.write(line.cells != null ? counterpart.position() : along,
                            line.cells != null ? along : counterpart.position(),
                            ShownValue.of(content(line, crossing)), false);
                }
            });
            for (int i = 0; i < ranges.size(); i++) {
                Axis axis = linesOf(ranges.get(i).own, 0).axis;
                ranges.get(i).merge(targets.get(i), edit -> edits.edit(axis, edit));
            }
        }

        private int[] pair(DoubledRange.Span own, DoubledRange.Span others) {
            Map<Map<Line, JsonValue>, ArrayDeque<Integer>> byValues = new HashMap<>();
            for (int i = 0; i < others.length(); i++) {
                byValues.computeIfAbsent(comparable(line(others, i)), absent -> new ArrayDeque<>()).add(i);
            }
            int[] targets = new int[own.length()];
            Arrays.fill(targets, DoubledRange.SINGLE);
            boolean[] taken = new boolean[others.length()];
            for (int i = 0; i < targets.length; i++) {
                ArrayDeque<Integer> equal = byValues.get(comparable(line(own, i)));
                if (equal != null && !equal.isEmpty()) {
                    targets[i] = equal.removeFirst();
                    taken[targets[i]] = true;
                }
            }
            for (int i = 0, from = 0; i < targets.length; i++) {
                Line line = line(own, i);
                // An edit must not reach a line that is only similar.
                if (targets[i] < 0 && line != null && line.position() >= 0 && toRepeat(line, false).isEmpty()) {
                    targets[i] = similar(comparable(line), others, from, taken);
                }
                if (targets[i] >= 0) {
                    taken[targets[i]] = true;
                    from = targets[i] + 1;
                }
            }
            return targets;
        }

        /* Finds a line that has at least half of some values. */
        private int similar(Map<Line, JsonValue> values, DoubledRange.Span span, int from, boolean[] taken) {
            int best = DoubledRange.SINGLE;
            int most = (values.size() - 1) / 2;
            for (int i = from; i < Math.min(taken.length, from + CANDIDATES); i++) {
                int common = 0;
                for (Map.Entry<Line, JsonValue> value : comparable(line(span, i)).entrySet()) {
                    common += value.getValue().equals(values.get(value.getKey())) ? 1 : 0;
                }
                if (!taken[i] && common > most) {
                    best = i;
                    most = common;
                }
            }
            return best;
        }

        /* Returns the values with which a line was inserted, in the lines that both the undo and the restore have seen. */
        private Map<Line, JsonValue> comparable(@Nullable Line line) {
            Map<Line, JsonValue> values = new HashMap<>();
            inserted.getOrDefault(line, Map.of()).forEach((crossing, value) -> {
                if (crossing.position() >= 0 && !isNew(crossing) && !restored.contains(crossing.lines)) {
                    values.put(crossing, value);
                }
            });
            return values;
        }

        private boolean isNew(Line shown) {
            return copies.contains(shown) || shown.lines.axis.sequence.positions().pending(shown.position());
        }

        /*
         * Returns the lines that cross the cells of a copy which were edited, or which the restore cannot have. Until all
         * lines are paired, any copy counts as one that the restore has.
         */
        private List<Line> toRepeat(Line line, boolean paired) {
            Map<Line, JsonValue> first = inserted.getOrDefault(line, Map.of());
            Set<Line> crossings = new HashSet<>(first.keySet());
            kernel.cells.forEach(line, (crossing, content) -> crossings.add(crossing));
            List<Line> found = new ArrayList<>();
            for (Line crossing : crossings) {
                JsonValue before = first.containsKey(crossing) ? first.get(crossing)
                        : inserted.getOrDefault(crossing, Map.of()).get(line);
                if (crossing.position() >= 0 && (!Objects.equals(before, Cells.shown(content(line, crossing)))
                        || isNew(crossing) && !(paired ? counterparts.keySet() : copies).contains(crossing))) {
                    found.add(crossing);
                }
            }
            found.sort((one, other) -> one.position() - other.position());
            return found;
        }

        private @Nullable Object content(Line line, Line crossing) {
            return line.cells != null ? Cells.get(line, crossing) : Cells.get(crossing, line);
        }
    }
}
