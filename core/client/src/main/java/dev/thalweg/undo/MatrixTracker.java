package dev.thalweg.undo;

import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.matrix.MatrixOperation;
import dev.thalweg.dds.matrix.Revertible;
import dev.thalweg.dds.matrix.SharedMatrix;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records the edits of a matrix. */
final class MatrixTracker extends Tracker<MatrixOperation> {
    /* The step that is being compacted, and its latest acknowledged write to each cell. */
    private @Nullable Step compacted;
    private final Map<Object, MatrixPart> written = new HashMap<>();

    MatrixTracker(UndoRedoStackManager manager, SharedMatrix matrix) {
        super(manager, matrix);
    }

    @Override
    PendingEdit record(MatrixOperation operation) {
        return operation.reverts() || manager.offStack() ? new PendingEdit()
                : new PendingPart(step(), new MatrixPart(operation.revertible()));
    }

    private final class MatrixPart extends RevertiblePart<Revertible> {
        MatrixPart(Revertible first) {
            super(MatrixTracker.this, "cells", first, Undoable::of, Revertible::discard);
        }

        @Override
        void completed(Step step) {
            Object cell = last.writtenCell();
            if (cell == null || step != compacted) {
                written.clear();
                compacted = step;
            }
            MatrixPart earlier = cell == null ? null : written.put(cell, this);
            if (earlier != null) {
                last.supersede(earlier.last);
                step.supersede(earlier);
            }
        }

        @Override
        void revert(Revertible revertible, Consumer<Revertible> next) {
            Revertible redo = revertible.revert();
            if (redo != null) {
                next.accept(redo);
            }
        }
    }
}
