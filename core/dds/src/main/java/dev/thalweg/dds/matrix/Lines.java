package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.Units;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows or columns of one insertion. */
final class Lines extends Units {
    final Axis axis;
    /** The written lines that these replace, until an undo has copied their cells. */
    List<Line> originals = List.of();
    /** The index of the first replaced line in its insertion. */
    int originalStart;
    private @Nullable SparseArray written;

    Lines(Axis axis) {
        this.axis = axis;
    }

    /** Returns a line, or null if none of its cells has been written. */
    @Nullable
    Line find(int index) {
        return written == null ? null : (Line) written.get(index);
    }

    Line open(int index) {
        Line line = find(index);
        return line != null ? line : add(index);
    }

    private Line add(int index) {
        Line line = new Line(this, index);
        axis.cells.add(line);
        if (written == null) {
            written = new SparseArray();
        }
        written.set(index, line);
        return line;
    }

    /** Returns the written lines from one index to before another, in order. */
    List<Line> written(int start, int end) {
        if (written == null) {
            return new ArrayList<>();
        }
        List<Line> lines = new ArrayList<>();
        written.forEach(start, end, (index, line) -> lines.add((Line) line));
        return lines;
    }

    @Override
    protected void forgotten(int start, int end) {
        axis.stored -= end - start;
        SparseArray all = written;
        if (all != null) {
            for (Line line : written(start, end)) {
                all.set(line.index, null);
                axis.cells.forget(line);
            }
        }
    }

    /* A crossing line returns with its values, if these lines are back by then. */
    @Override
    protected boolean isNeeded(int start, int end) {
        boolean[] needed = {false};
        for (Line line : written(start, end)) {
            axis.cells.forEach(line,
                    (other, content) -> needed[0] |= other.lines.mayReturn(other.index) && line.returnsWithout(other));
        }
        return needed[0];
    }

    @Override
    protected void replaced(int start, int length, Units others, int otherStart) {
        for (Line line : written(start, start + length)) {
            Line other = ((Lines) others).open(otherStart + line.index - start);
            if (line.successor != other && !line.isPending() && !line.copied) {
                axis.kernel.pending.returned(line);
            }
            line.cancelled = (line.isPending() || isBeingUndone(line.index)) && line.position() < 0
                    && other.position() >= 0;
            other.replacement = null;
            line.replacement = other;
            line.successor = other;
        }
    }

    @Override
    protected Units copy(int start, int end) {
        Lines copy = new Lines(axis);
        copy.originals = written(start, end);
        copy.originalStart = start;
        return copy;
    }
}
