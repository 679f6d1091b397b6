package dev.thalweg.undo;

import dev.thalweg.dds.matrix.MatrixOperation;
import dev.thalweg.dds.matrix.Revertible;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the edits of a matrix. Undo and redo are the same: each reverts the previous operations of its part. */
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

    private final class MatrixPart extends Part {
        private Revertible last;
        /* Kept until the next undo or redo, because the transaction that has replaced it may be rolled back. */
        private @Nullable Revertible replaced;

        MatrixPart(Revertible first) {
            super(MatrixTracker.this, "cells");
            last = first;
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            discardReplaced();
            Revertible reverted = last;
            Revertible redo = reverted.revert();
            if (redo == null) {
                // Otherwise a redo would revert the edit that this undo has skipped.
                reverted.discard();
                return Reason.GONE;
            }
            replaced = reverted;
            last = redo;
            back.add(() -> {
                redo.discard();
                last = reverted;
                replaced = null;
            });
            return null;
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            return revert(back);
        }

        @Override
        void forget() {
            discardReplaced();
            last.discard();
        }

        private void discardReplaced() {
            if (replaced != null) {
                replaced.discard();
                replaced = null;
            }
        }
    }
}
