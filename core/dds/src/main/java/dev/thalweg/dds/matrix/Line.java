package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.dds.sequence.internal.View;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A row or column in which a cell has been written. Other rows and columns are only counted. */
final class Line {
    final Lines lines;
    final int index;
    /** The values of a row by the number of their column, see {@link Cells}. */
    final @Nullable RowCells cells;
    /** The number of a column, or the place of a row among all; -1 once it is forgotten. */
    int number;
    /** The number of a column's cells. */
    int filled;
    /** The line that an undo has inserted in place of this one. */
    @Nullable
    Line replacement;
    /** The line to which its pending writes go when they are resubmitted. */
    @Nullable
    Line successor;
    /** Whether this client has removed it as a copy or by an undo, although its successor stays. */
    boolean cancelled;
    /** Whether an undo of this client has copied it. */
    boolean copied;
    /** The crossing lines at which others have written to a copy of it, while this client can undo its removal. */
    Map<Line, Line> writtenInCopies = Map.of();

    Line(Lines lines, int index) {
        this.lines = lines;
        this.index = index;
        cells = lines.axis.rows ? lines.axis.cells.newRow() : null;
    }

    boolean forgotten() {
        return number < 0;
    }

    /** Returns whether an undo has inserted it in the place of a line that another client had removed first. */
    boolean isSuperseded() {
        return lines.isSuperseded(index);
    }

    /** Returns its latest copy, or else this line. */
    Line newest() {
        Run copy = lines.copyOf(index);
        return copy == null ? this : ((Lines) copy.content()).open(copy.start() + lines.offset(index));
    }

    /** See {@link Lines#originalOf}. */
    @Nullable
    Line original(boolean returning) {
        Run run = lines.originalOf(index, returning);
        return run != null && run.content() instanceof Lines originals
                ? originals.open(run.start() + lines.offset(index)) : null;
    }

    /** Called when another user writes to a cell of this line. An undo that copies its original then takes that value. */
    void written(Line crossing) {
        Line line = original(true);
        if (line != null) {
            line.writtenInCopies = line.writtenInCopies.isEmpty() ? new LinkedHashMap<>() : line.writtenInCopies;
            line.writtenInCopies.put(crossing, this);
        }
    }

    boolean isPending() {
        return lines.isNewer(index, Integer.MAX_VALUE - 1);
    }

    /** Returns whether its copies lack the cell of a crossing line, because that was removed before any was made. */
    boolean returnsWithout(Line crossing) {
        int removal = crossing.lines.removedAt(crossing.index);
        // A copy of this client has the cell even then, and may have cleared it since.
        return lines.removedAt(index) > removal || !copied && lines.returnsAfter(index, removal);
    }

    /** Returns the last of its successors, or else this line. */
    Line current() {
        Line line = this;
        while (line.successor != null) {
            line = line.successor;
        }
        return line;
    }

    /** Returns the position that this client shows, or -1 if the line is removed. */
    int position() {
        return lines.axis.sequence.positions().position(lines, index, null);
    }

    /** Returns whether the sequenced state with the pending edits up to one lacks it. */
    boolean isRemovedAfter(@Nullable Stamp stamp) {
        return lines.axis.sequence.positions().position(lines, index, View.after(stamp)) < 0;
    }

    /** Returns the position of this line or of its replacement, or -1 if none is shown. */
    int currentPosition() {
        for (Line line = this; line != null; line = line.replacement) {
            int position = line.position();
            if (position >= 0) {
                return position;
            }
        }
        return -1;
    }
}
