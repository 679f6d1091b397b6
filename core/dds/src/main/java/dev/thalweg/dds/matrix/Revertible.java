package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.dds.sequence.internal.Tracked;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Operations of this client on a {@link SharedMatrix} that can be reverted, whatever has been edited since. It is the
 * basis of undo managers. The matrix keeps removed rows and columns until {@link #discard} is called.
 */
public final class Revertible extends Undoable.Owner {
    private sealed interface Change {}

    private record CellChange(Line row, Line column, ShownValue before, MatrixOperation made) implements Change {}

    private record LinesChange(Axis axis, Tracked lines) implements Change {}

    private final SharedMatrix matrix;
    private final List<Change> changes = new ArrayList<>(1);
    private final Undoable undoable;
    /* For its operations, see EditContext.undoes. */
    private int undoes;

    Revertible(SharedMatrix matrix) {
        this.matrix = matrix;
        undoable = new Undoable(ChannelDriver.restores(matrix));
    }

    @Override
    protected Undoable undoable() {
        return undoable;
    }

    void add(Line row, Line column, ShownValue before, MatrixOperation made) {
        changes.add(new CellChange(row, column, before, made));
    }

    Tracked add(Axis axis, SequenceEdit edit) {
        Tracked lines = new Tracked(axis.sequence, edit);
        changes.add(new LinesChange(axis, lines));
        return lines;
    }

    /** If this is one acknowledged write, returns an object that is equal for all writes to its cell. Not API. */
    public @Nullable Object writtenCell() {
        return changes.size() == 1 && changes.get(0) instanceof CellChange cell && cell.made.write != null
                && cell.made.write.done && !cell.made.write.lost && cell.row.position() >= 0
                && cell.column.position() >= 0 ? List.of(cell.row, cell.column) : null;
    }

    /** Makes a yielding undo of this write also revert an earlier one to the same {@link #writtenCell}. Not API. */
    public void supersede(Revertible earlier) {
        CellChange cell = (CellChange) changes.get(0);
        CellChange old = (CellChange) earlier.changes.get(0);
        if (Objects.equals(replacedBy(cell).value(), Objects.requireNonNull(old.made.write).value)) {
            Objects.requireNonNull(cell.made.write).hidden = replacedBy(old);
        }
    }

    private static ShownValue replacedBy(CellChange cell) {
        Write made = cell.made.write;
        return made != null && made.hidden != null ? made.hidden : cell.before.remaining();
    }

    /**
     * Submits operations that revert what is left. They remove the inserted rows and columns that still exist, insert
     * copies of removed ones with their latest values unless another client has removed them first, and put back the
     * values of cells that still exist. Call it only once, unless the new operations are rolled back.
     *
     * @return the new operations, or null if nothing was left to revert, for example because a restore has reverted it
     * @throws IllegalStateException if the channel does not accept edits
     */
    public @Nullable Revertible revert() {
        if (undoable.blocked()) {
            return null;
        }
        Revertible redo = new Revertible(matrix);
        redo.undoes = undoable.start();
        matrix.withoutListeners(() -> {
            for (int i = changes.size() - 1; i >= 0; i--) {
                switch (changes.get(i)) {
                    case CellChange cell -> redo.writeBack(cell);
                    case LinesChange change -> change.lines.revert(edit -> redo.edit(change.axis, edit));
                }
            }
        });
        if (redo.changes.isEmpty()) {
            return null;
        }
        redo.undoable.reverts(undoable);
        return redo;
    }

    private void writeBack(CellChange cell) {
        int row = cell.row.currentPosition();
        int column = cell.column.currentPosition();
        if (row < 0 || column < 0) {
            return;
        }
        CurrentEdit edit = ChannelDriver.currentEdit(matrix);
        boolean yields = edit.context().yields();
        Write made = cell.made.write;
        if (yields && !Objects.equals(matrix.getCell(row, column), made == null ? cell.made.value : made.value)) {
            edit.yielded();
            return;
        }
        ShownValue value = yields ? replacedBy(cell) : cell.before.remaining();
        Write source = value.write();
        // The return to a pending write counts as a new one.
        write(row, column, value, null, yields && (source == null || source.done || source.yields()));
    }

    private void write(int row, int column, ShownValue value, @Nullable Axis fills, boolean yields) {
        MatrixOperation operation = matrix.writing(row, column, value.value());
        operation.restores = value;
        operation.fills = fills;
        operation.yields = yields;
        send(operation, fills == null);
    }

    private Stamp edit(Axis axis, SequenceEdit edit) {
        MatrixOperation operation = new MatrixOperation(axis, List.of(edit));
        send(operation, true);
        if (edit instanceof SequenceEdit.Insert insert && insert.content() instanceof Lines copies) {
            for (Line original : copies.originals) {
                copy(original, copies.open(original.index - copies.originalStart));
            }
            copies.originals = List.of();
        }
        return operation.stamps.get(0);
    }

    /* The writes need no record: reverting the insertion removes them, and the removal keeps their values. */
    private void copy(Line original, Line copy) {
        original.replacement = copy;
        original.copied = true;
        Axis axis = copy.lines.axis;
        List<Write> writes = new ArrayList<>();
        Map<Line, @Nullable Object> contents = new LinkedHashMap<>();
        axis.cells.forEach(original, contents::put);
        original.writtenInCopies.forEach((other, line) -> {
            if (!line.forgotten() && !other.forgotten()) {
                contents.put(other, axis.rows ? Cells.get(line, other) : Cells.get(other, line));
            }
        });
        for (Line other : new ArrayList<>(contents.keySet())) {
            if (other.returnsWithout(original)) {
                contents.putIfAbsent(other.newest(), contents.get(other));
            }
        }
        contents.forEach((other, content) -> {
            JsonValue value = Cells.shown(content);
            if (value != null) {
                Write write = axis.rows ? new Write(copy, other, value) : new Write(other, copy, value);
                write.restores = ShownValue.of(content);
                writes.add(write);
            }
        });
        for (Write write : writes) {
            int row = write.row.position();
            int column = write.column.position();
            if (row >= 0 && column >= 0) {
                write(row, column, Objects.requireNonNull(write.restores), axis, false);
            } else if (!write.forgotten()) {
                // The line that crosses is removed. The value is not sent, but returns if that is reverted as well.
                write.unsent = true;
                Cells.open(write.row, write.column).add(write);
            }
        }
    }

    private void send(MatrixOperation operation, boolean recorded) {
        operation.reverts = true;
        operation.revertible = recorded ? this : null;
        ChannelDriver.currentEdit(matrix).undoing(undoes, () -> matrix.send(operation));
    }

    /** Releases what the matrix keeps for these operations. Afterwards, {@link #revert} does nothing. */
    public void discard() {
        for (Change change : changes) {
            if (change instanceof LinesChange edit) {
                edit.lines.release();
            }
        }
        changes.clear();
    }
}
