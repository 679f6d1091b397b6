package dev.thalweg.undo;

import dev.thalweg.dds.string.Revertible;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringOperation;
import java.util.function.Consumer;

/** Records the edits of a string. */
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

    private final class StringPart extends RevertiblePart<Revertible> {
        StringPart(Revertible first) {
            super(StringTracker.this, "text", first);
        }

        @Override
        void revert(Revertible revertible, Consumer<Revertible> next) {
            perform(new PendingEdit() {
                @Override
                void submitted(Object operation) {
                    super.submitted(operation);
                    next.accept(((StringOperation) operation).revertible());
                }
            }, revertible::revert);
        }

        @Override
        void discard(Revertible revertible) {
            revertible.discard();
        }
    }
}
