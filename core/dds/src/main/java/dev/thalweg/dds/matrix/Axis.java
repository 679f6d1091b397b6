package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.SequenceObserver;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** The rows or the columns of a matrix: a sequence of {@link Lines}. */
final class Axis implements SequenceObserver {
    final boolean rows;
    final Cells cells;
    final Sequence sequence;
    /** The number of lines in the sequence, including removed ones. */
    int stored;
    final MatrixKernel kernel;
    /* The shown range that was looked up last, because cells are mostly read and written next to each other. */
    private @Nullable Lines recent;
    private int recentStart;
    private int recentEnd;
    private int recentIndex;

    Axis(MatrixKernel kernel, Cells cells, boolean rows, int nodeCapacity) {
        this.kernel = kernel;
        this.cells = cells;
        this.rows = rows;
        sequence = new Sequence(this, nodeCapacity);
    }

    /** Returns the name in operations and summaries. */
    String target() {
        return rows ? "rows" : "cols";
    }

    /** Returns the name in errors. */
    String noun() {
        return rows ? "row" : "column";
    }

    SequenceEdit.Insert insertion(int position, int count, @Nullable Original original) {
        return new SequenceEdit.Insert(position, new Lines(this), count, JsonObject.EMPTY, original);
    }

    /**
     * Checks that more lines can be stored.
     *
     * @throws IllegalArgumentException if there would be too many
     */
    void requireRoom(int count) {
        if (count > Integer.MAX_VALUE - 1 - stored) {
            throw new IllegalArgumentException("cannot insert " + count + " " + noun() + "s: the limit is "
                    + (Integer.MAX_VALUE - 1) + ", and there are " + stored + " with those removed recently");
        }
    }

    /** Counts the lines of an edit that is about to be applied, with the errors of {@link #requireRoom}. */
    void count(SequenceEdit edit) {
        if (edit instanceof SequenceEdit.Insert insert) {
            requireRoom(insert.length());
            stored += insert.length();
        }
    }

    /** Returns the line at a valid shown position, or null if none of its cells has been written. */
    @Nullable
    Line find(int position) {
        Lines lines = locate(position);
        return lines.find(position - recentStart + recentIndex);
    }

    /** Returns the line at a valid shown position. */
    Line open(int position) {
        Lines lines = locate(position);
        return lines.open(position - recentStart + recentIndex);
    }

    /**
     * Returns the line at a position of a view.
     *
     * @throws IllegalArgumentException if there is none
     */
    Line open(int position, View view) {
        Run run = require(position, view);
        return ((Lines) run.content()).open(run.start() + sequence.positions().foundOffset());
    }

    /** Visits the written lines that are shown, with their positions, in order. */
    void forEachShown(ObjIntConsumer<Line> visitor) {
        int[] position = {0};
        sequence.positions().forEach(0, sequence.length(), (run, from, to) -> {
            for (Line line : ((Lines) run.content()).written(run.start(), run.start() + to)) {
                visitor.accept(line, position[0] + line.index - run.start());
            }
            position[0] += to;
        });
    }

    private Lines locate(int position) {
        Lines lines = recent;
        if (lines == null || position < recentStart || position >= recentEnd) {
            Run run = require(position, null);
            lines = (Lines) run.content();
            recent = lines;
            recentStart = position - sequence.positions().foundOffset();
            recentEnd = recentStart + run.length();
            recentIndex = run.start();
        }
        return lines;
    }

    private Run require(int position, @Nullable View view) {
        Run run = sequence.positions().find(position, view);
        if (run == null) {
            throw new IllegalArgumentException("the matrix has no " + noun() + " " + position);
        }
        return run;
    }

    @Override
    public void inserted(int position, Run run) {
        recent = null;
        kernel.changed(this, position, 0, run.length());
        // Lines that return or move have values, but listeners take inserted ones for empty.
        for (Line line : MatrixEffects.written(run)) {
            cells.forEach(line, (other, content) -> {
                JsonValue value = Cells.shown(content);
                if (value != null) {
                    kernel.changed(rows ? line : other, rows ? other : line, value);
                }
            });
        }
    }

    @Override
    public void removed(int position, Run run) {
        recent = null;
        kernel.changed(this, position, run.length(), 0);
        Effects effects = kernel.effects;
        if (effects != null && effects.isLate()) {
            MatrixEffects.written(run).forEach(line -> MatrixEffects.removal(line, effects));
        }
        if (kernel.earlier != null) {
            kernel.earlier.removed(run);
        }
    }

    @Override
    public void annotated(int position, Run run, JsonObject previous) {
        throw new IllegalStateException("the lines of a matrix have no properties");
    }
}
