package dev.thalweg.undo;

import dev.thalweg.dds.string.Revertible;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringOperation;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the edits of a string. Undo and redo are the same: each reverts the previous operation of its part. */
final class StringTracker extends Tracker<StringOperation> {
    StringTracker(UndoRedoStackManager manager, SharedString string) {
        super(manager, string);
    }

    @Override
    PendingEdit record(StringOperation operation) {
        return new PendingPart(manager.step(), new StringPart(operation.revertible()));
    }

    @Override
    void remote(StringOperation operation) {
        // A revertible follows remote edits by itself.
    }

    private final class StringPart extends Part {
        private Revertible last;
        /* Kept until the next undo or redo, because the transaction that has replaced it may be rolled back. */
        private @Nullable Revertible replaced;

        StringPart(Revertible first) {
            super(StringTracker.this, "text");
            last = first;
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            discardReplaced();
            Revertible reverted = last;
            perform(new PendingEdit() {
                @Override
                void submitted(Object operation) {
                    super.submitted(operation);
                    replaced = reverted;
                    last = ((StringOperation) operation).revertible();
                    back.add(() -> {
                        last.discard();
                        last = reverted;
                        replaced = null;
                    });
                }
            }, reverted::revert);
            if (replaced != null) {
                return null;
            }
            // Otherwise a redo would revert the edit that this undo has skipped.
            reverted.discard();
            return Reason.GONE;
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
