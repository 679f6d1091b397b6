package dev.thalweg.undo;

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
                : new PendingPart(step(), new MatrixPart(operation.revertible()));
    }

    private final class MatrixPart extends RevertiblePart<Revertible> {
        MatrixPart(Revertible first) {
            super(MatrixTracker.this, "cells", first, Revertible::undoable, Revertible::discard);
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
