package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.sequence.internal.Reconciliation;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The pending writes of a matrix. Before they are resubmitted, they follow their lines to copies and back to originals. */
final class PendingCells {
    private record Address(Line row, Line column) {}

    private final MatrixKernel kernel;
    private final Axis rows;
    private final Axis columns;
    /* Includes the pending writes, oldest first. Removed lines are kept for them, because a copy may name these. */
    private final ArrayDeque<Write> writes = new ArrayDeque<>();
    /* The cells that other clients have written in lines of which a pending undo has copied the earlier values. */
    private final List<Address> missed = new ArrayList<>(0);
    /* The writes that bring these values to empty cells of the copies. No operation has them while they are unsent. */
    private final List<Write> added = new ArrayList<>(0);
    /* The edits that were resubmitted last. */
    private @Nullable Stamp lastRows;
    private @Nullable Stamp lastColumns;

    PendingCells(MatrixKernel kernel, Axis rows, Axis columns) {
        this.kernel = kernel;
        this.rows = rows;
        this.columns = columns;
    }

    /**
     * Adds the write of a local operation to its cell.
     *
     * @param undoes whether the operation is a part of an undo or a redo
     */
    void add(Write write, MatrixOperation operation, boolean undoes) {
        Cell cell = Cells.open(write.row, write.column);
        Line previous = operation.fills == null || operation.restored ? null
                : (operation.fills == rows ? write.row : write.column).original(false);
        write.replaced = previous == null ? cell.shown() : Cells.shown(
                operation.fills == rows ? Cells.get(previous, write.column) : Cells.get(write.row, previous));
        write.restores = operation.restored && undoes ? cell.pendingValue(write.value) : operation.restores;
        if (operation.fills != null) {
            write.purpose = new Write.Fill(operation.fills, previous != null && !previous.copied);
        } else if (write.restores != null || undoes || operation.yields) {
            write.purpose = new Write.Revert(operation.yields);
        }
        cell.add(write);
        writes.add(write);
        if (write.isEdit() && write.value != null) {
            // Only the writes that were pending when a copy was superseded return to their author.
            write.row.lines.keep(write.row.index);
            write.column.lines.keep(write.column.index);
        }
    }

    /** Called before each sequenced operation. */
    void sequencing() {
        added.clear();
    }

    /** Called before the write of another client is applied. */
    void remoteWrite(Line row, Line column, @Nullable JsonValue value) {
        if (rows.sequence.newestPending() == null && columns.sequence.newestPending() == null) {
            missed.clear();
        } else if (row.newest().isPending() || column.newest().isPending()) {
            missed.add(new Address(row, column));
            // The copy may have a pending value of this client instead, and an undo of that.
            if (Cells.get(row, column) instanceof Cell cell && cell.newest != null
                    && Cells.get(row.newest(), column.newest()) instanceof Cell copy) {
                copy.hide(value, null);
            }
        }
    }

    /** Forgets the writes that are over. Returns the oldest state that the others need, or a lower sequence number. */
    int advance(int minimum) {
        while (!writes.isEmpty() && (writes.getFirst().done || writes.getFirst().unsent)) {
            writes.removeFirst();
        }
        return writes.isEmpty() ? minimum : Math.min(minimum, writes.getFirst().reference);
    }

    /** Adapts the pending edits of lines, and then the writes. Returns whether one may have changed. */
    boolean reconcile() {
        boolean changed = Reconciliation.run(rows.sequence);
        changed |= Reconciliation.run(columns.sequence);
        added.removeIf(write -> !write.unsent);
        lastRows = null;
        lastColumns = null;
        changed |= !missed.isEmpty();
        // All are added to their cells again, because these must have them in their order.
        for (Write write : writes) {
            if (changed && !write.done && !write.unsent) {
                move(write, write.row.current(), write.column.current());
            }
        }
        missed.forEach(this::copy);
        missed.clear();
        for (Write write : writes) {
            changed |= keepHidden(write);
        }
        return changed;
    }

    /* Lets an undo write the value that it would hide, or nothing if its cell has that anyway. Returns whether it does. */
    private boolean keepHidden(Write write) {
        if (write.done || write.unsent || write.forgotten()) {
            return false;
        }
        Cell cell = Cells.open(write.row, write.column);
        JsonValue below = ShownValue.of(cell, write.older).value();
        // The write may have moved to another line. A redo finds its own value there if it has cancelled out with the undo.
        if (write.fills() == null && !Objects.equals(below, write.replaced) && !Objects.equals(below, write.value)) {
            cell.hide(below, write);
        }
        write.replaced = write.fills() == null ? below : write.replaced;
        ShownValue hidden = write.hidden;
        if (hidden == null || !write.yields()) {
            return false;
        }
        write.hidden = null;
        write.done = Objects.equals(below, hidden.value());
        if (!write.done) {
            write.value = hidden.value();
            write.restores = hidden;
        }
        kernel.changed(write.row, write.column, write.done ? write.remove() : cell.shown());
        return true;
    }

    /** Called for a removed line that is back. The pending copies that were made while it was removed lack its cells. */
    void returned(Line line) {
        kernel.cells.forEach(line, (crossing, content) -> {
            if (line.returnsWithout(crossing) && crossing.newest().isPending() && Cells.shown(content) != null) {
                missed.add(line.lines.axis.rows ? new Address(line, crossing) : new Address(crossing, line));
            }
        });
    }

    /* Gives a pending copy the present value of a cell of its original, below what the user has written there. */
    private void copy(Address original) {
        Line row = original.row.newest();
        Line column = original.column.newest();
        if (!row.isPending() && !column.isPending() || original.row.forgotten() || original.column.forgotten()) {
            return;
        }
        Cell cell = Cells.open(row, column);
        Write write = cell.newest;
        while (write != null && write.older != null && write.fills() == null) {
            write = write.older;
        }
        if (write == null || write.fills() == null) {
            Write newer = write == null || write.unsent ? null : write;
            write = new Write(row, column, null);
            write.purpose = new Write.Fill(row.isPending() ? rows : columns, false);
            write.unsent = true;
            if (newer == null) {
                cell.add(write);
            } else {
                write.newer = newer;
                newer.older = write;
            }
            writes.addFirst(write);
            added.add(write);
        }
        write.value = Cells.shown(Cells.get(original.row, original.column));
        write.restores = null;
        kernel.changed(row, column, cell.shown());
    }

    /** Called for each edit of rows or columns that is resubmitted. */
    void resubmitted(Axis axis, Stamp stamp) {
        if (axis.rows) {
            lastRows = stamp;
        } else {
            lastColumns = stamp;
        }
    }

    /** Submits an insertion together with the values that its lines have got. Returns the last operation instead. */
    MatrixOperation withAdded(MatrixOperation insertion) {
        SharedMatrix matrix = kernel.matrix;
        MatrixOperation last = insertion;
        for (Write write : added) {
            if (write.unsent && matrix != null && !write.row.isRemovedAfter(lastRows)
                    && !write.column.isRemovedAfter(lastColumns)) {
                write.unsent = false;
                write.afterRows = lastRows;
                write.afterColumns = lastColumns;
                last.ready = true;
                ChannelDriver.of(matrix).resubmit(last);
                last = matrix.writing(0, 0, write.value);
                last.write = write;
                last.fills = write.fills();
                last.reverts = true;
                var _ = kernel.resubmit(last);
            }
        }
        return last;
    }

    private void move(Write write, Line row, Line column) {
        if (!write.forgotten()) {
            write.remove();
        }
        boolean moves = row != write.row || column != write.column;
        Line crossing = write.fills() == rows ? column : row;
        // What takes the place of a copy has its own values, except in lines that only this client knows.
        write.done = write.fills() != null && (write.fills() == rows ? row != write.row : column != write.column)
                && !crossing.isPending();
        if (write.done && write.purpose instanceof Write.Fill fill && fill.skipsCopy()
                && !Objects.equals(write.value, write.replaced)) {
            // The undo has copied an earlier state of the line than the one that stays.
            write.done = false;
            write.purpose = new Write.Revert(true);
        }
        // The writes of a redo and its undo cancel out with their line, unless they take back one of the user.
        write.done |= !write.isEdit() && (write.row.cancelled || write.column.cancelled)
                && !row.forgotten() && !column.forgotten()
                && !(Cells.get(row, column) instanceof Cell cell && cell.newest != null);
        write.row = row;
        write.column = column;
        write.newer = null;
        if (!write.done && !row.forgotten() && !column.forgotten()) {
            Cell cell = Cells.open(row, column);
            Write cleared = cell.newest;
            cell.add(write);
            if (moves && !write.isEdit() && cleared != null && !cleared.isEdit() && cleared.value == null) {
                // The undo of an insertion clears the cells before it removes their line. The redo cancels both.
                cleared.done = true;
                cell.remove(cleared);
            }
            if (moves) {
                kernel.changed(row, column, cell.shown());
            }
        }
    }
}
