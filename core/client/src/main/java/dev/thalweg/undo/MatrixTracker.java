package dev.thalweg.undo;

import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.matrix.MatrixOperation;
import dev.thalweg.dds.matrix.Revertible;
import dev.thalweg.dds.matrix.SharedMatrix;
import java.util.function.Consumer;

/** Records the edits of a matrix. */
final class MatrixTracker extends Tracker<MatrixOperation> {
    MatrixTracker(UndoRedoStackManager manager, SharedMatrix matrix) {
        super(manager, matrix);
    }

    @Override
    PendingEdit record(MatrixOperation operation) {
        return operation.reverts() ? new PendingEdit()
                : new PendingPart(manager.step(), new MatrixPart(operation.revertible()));
    }

    @Override
    void remote(MatrixOperation operation) {
        // A revertible follows remote edits by itself.
    }

    private final class MatrixPart extends RevertiblePart<Revertible> {
        MatrixPart(Revertible first) {
            super(MatrixTracker.this, "cells", first);
        }

        @Override
        void revert(Revertible revertible, Consumer<Revertible> next) {
            Revertible redo = revertible.revert();
            if (redo != null) {
                next.accept(redo);
            }
        }

        @Override
        void discard(Revertible revertible) {
            revertible.discard();
        }

        @Override
        Undoable undoable(Revertible revertible) {
            return revertible.undoable();
        }
    }
}
