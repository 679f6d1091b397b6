package dev.thalweg.undo;

import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.cell.internal.CellOperation;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** Records the edits of a cell, which is a single location. */
final class CellTracker extends KeyedTracker<CellOperation> {
    private static final String VALUE = "value";

    private final SharedCell cell;

    CellTracker(UndoRedoStackManager manager, SharedCell cell) {
        super(manager, cell);
        this.cell = cell;
    }

    @Override
    PendingEdit record(CellOperation operation) {
        return pendingWrite(VALUE, value(operation));
    }

    @Override
    boolean canRecord(CellOperation operation) {
        return !isPending(VALUE) && !cell.pending();
    }

    @Override
    void remote(CellOperation operation) {
        remote(VALUE, value(operation));
    }

    @Override
    void untracked(CellOperation operation) {
        untracked(VALUE, value(operation));
    }

    @Override
    @Nullable
    JsonValue read(String location) {
        return cell.get();
    }

    @Override
    void write(String location, @Nullable JsonValue value) {
        if (value == null) {
            cell.delete();
        } else {
            cell.set(value);
        }
    }

    private static @Nullable JsonValue value(CellOperation operation) {
        return switch (operation) {
            case CellOperation.Set set -> set.value();
            case CellOperation.Delete delete -> null;
        };
    }
}
