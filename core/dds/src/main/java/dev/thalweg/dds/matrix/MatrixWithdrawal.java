package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.SequenceWithdrawal;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The withdrawal of a matrix. A write needs the insertions of its row and its column. */
final class MatrixWithdrawal extends SequenceWithdrawal<MatrixOperation, MatrixEvent> {
    private final MatrixKernel kernel;
    private final Set<Object> lostLines = new HashSet<>();
    /* The lines that a pending undo has inserted in the place of lost ones. */
    private final Set<Object> lostCopies = new HashSet<>();
    /* The removed edits of rows and columns, and the pending ones before them. */
    private final Map<Stamp, @Nullable Stamp> before = new HashMap<>();
    /* The axes whose removed lines return. */
    private final Set<Axis> returning = new HashSet<>();
    /* The axes with a restored insertion, and the restored removals before it, which that may undo. */
    private final Set<Axis> extended = new HashSet<>();
    private final Set<MatrixOperation> mayBeUndone = new HashSet<>();

    MatrixWithdrawal(MatrixKernel kernel) {
        super(kernel, kernel.events);
        this.kernel = kernel;
    }

    @Override
    protected List<MatrixEvent> setAside(MatrixOperation operation) {
        Axis axis = operation.axis;
        if (operation.restored && axis != null && !operation.edits.isEmpty()) {
            if (operation.edits.get(0) instanceof SequenceEdit.Insert) {
                extended.add(axis);
            } else if (extended.contains(axis)) {
                mayBeUndone.add(operation);
            }
        }
        return super.setAside(operation);
    }

    @Override
    protected @Nullable MatrixOperation again(MatrixOperation operation) {
        Write write = operation.write;
        if (undoWithdrawn(operation.stamps)) {
            return null;
        }
        if (write == null) {
            if (operation.axis != null && operation.stamps.size() == 1
                    && !correctUndo(operation.axis.sequence, operation.stamps.get(0))) {
                operation.edits.forEach(edit -> lostCopies.add(((SequenceEdit.Insert) edit).content()));
            }
            // A store lacks the cells that an undo has copied into removed lines. The originals must keep them.
            Axis crossing = operation.axis == kernel.rows ? kernel.columns : kernel.rows;
            return mayBeUndone.contains(operation) && returning.contains(crossing) ? null : operation;
        }
        if (write.restores != null) {
            restore(operation, write, write.restores.remaining().value());
        }
        write.afterRows = remaining(write.afterRows);
        write.afterColumns = remaining(write.afterColumns);
        // The rest of such an undo stays. Its writes to these lines are dropped when they are resubmitted.
        return isIn(lostLines, write) || write.restores == null && isIn(lostCopies, write) ? null : operation;
    }

    private static boolean isIn(Set<Object> lines, Write write) {
        return lines.contains(write.row.lines) || lines.contains(write.column.lines);
    }

    /* An undo that would bring back a withdrawn value brings back the one before it. */
    private void restore(MatrixOperation operation, Write write, @Nullable JsonValue value) {
        if (!Objects.equals(value, write.value)) {
            showToNext(write, value);
            write.value = value;
            operation.value = value;
            if (write.newer == null && !write.lost) {
                kernel.changed(write.row, write.column, value);
            }
        }
    }

    /* The next write would otherwise take that value for another client's, and the pending undos would keep it. */
    private static void showToNext(Write write, @Nullable JsonValue instead) {
        Write next = write.newer;
        if (next != null && next.fills() == null && write.fills() == null
                && Objects.equals(next.replaced, write.value)) {
            next.replaced = instead;
        }
    }

    @Override
    protected void discard(MatrixOperation operation) {
        Axis axis = operation.axis;
        if (axis != null) {
            discarding(operation.stamps);
            operation.stamps.forEach(stamp -> before.put(stamp, axis.sequence.pendingBefore(stamp)));
        }
        for (SequenceEdit edit : operation.edits) {
            if (edit instanceof SequenceEdit.Insert insert) {
                lostLines.add(insert.content());
            } else if (axis != null) {
                returning.add(axis);
            }
        }
        if (operation.write != null) {
            showToNext(operation.write, operation.write.replaced);
        }
        // This works for any pending operation. The events stay in the queue.
        kernel.dropOldest(operation);
    }

    /* Writes that were not sent because their line was removed are needed after all. */
    @Override
    protected List<MatrixEvent> finished(List<MatrixEvent> all) {
        List<Write> unsent = new ArrayList<>();
        if (!returning.isEmpty()) {
            kernel.rows.forEachShown((row, position) -> kernel.cells.forEach(row, (column, content) -> {
                for (Write write = content instanceof Cell cell ? cell.newest
                        : null; write != null; write = write.older) {
                    if (write.unsent && column.position() >= 0) {
                        unsent.add(write);
                    }
                }
            }));
        }
        List<Write> shown = new ArrayList<>(unsent);
        shown.removeIf(write -> write.newer != null || write.lost);
        unsent.forEach(Write::remove);
        shown.forEach(kernel.resend);
        return super.finished(all);
    }

    private @Nullable Stamp remaining(@Nullable Stamp stamp) {
        Stamp kept = stamp;
        while (kept != null && before.containsKey(kept)) {
            kept = before.get(kept);
        }
        return kept;
    }
}
