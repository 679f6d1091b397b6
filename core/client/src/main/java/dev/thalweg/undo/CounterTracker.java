package dev.thalweg.undo;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.counter.internal.CounterOperation;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the increments of a counter. Increments commute, so an increment can be undone regardless of remote ones. */
final class CounterTracker extends Tracker<CounterOperation> {

    private final SharedCounter counter;
    /* The increment that was recorded last. */
    private @Nullable Undoable recorded;

    CounterTracker(UndoRedoStackManager manager, SharedCounter counter) {
        super(manager, counter);
        this.counter = counter;
    }

    @Override
    PendingEdit record(CounterOperation operation) {
        if (manager.offStack()) {
            return new PendingEdit();
        }
        Increment increment = new Increment(switch (operation) {
            case CounterOperation.Increment by -> (long) by.amount();
        });
        recorded = increment.last;
        Step step = manager.step();
        step.parts.add(increment);
        PendingEdit edit = new PendingIncrement(increment.last) {
            @Override
            void rolledBack() {
                manager.removePart(step, increment);
            }
        };
        edit.part = increment;
        return edit;
    }

    @Override
    void recordRestore(Object edit) {
        super.recordRestore(edit);
        restores.received(restorer(), recorded);
    }

    @Override
    void remote(CounterOperation operation) {
        restores.received(lastRemoteClient, null);
    }

    private class PendingIncrement extends PendingEdit {
        private final Undoable undoable;

        PendingIncrement(Undoable undoable) {
            this.undoable = undoable;
        }

        @Override
        void completed() {
            undoable.sequenced(manager.sequenceNumber());
        }

        @Override
        void rolledBack() {
            undoable.rolledBack();
        }

        @Override
        void withdrawn() {
            undoable.rolledBack();
        }
    }

    private final class Increment extends Part {
        private final long amount;
        /* The increment itself, or its latest undo or redo. */
        Undoable last = new Undoable(restores);

        Increment(long amount) {
            super(CounterTracker.this, "value");
            this.amount = amount;
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            return add(-amount, back);
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            return add(amount, back);
        }

        @Override
        boolean isBlocked() {
            return last.blocked();
        }

        private @Nullable Reason add(long difference, List<Runnable> back) {
            Undoable reverted = last;
            Undoable next = new Undoable(restores);
            currentEdit.with(EditContext.reverting(reverted),
                    () -> perform(new PendingIncrement(next), () -> counter.increment(difference)));
            next.reverts(reverted);
            last = next;
            back.add(() -> last = reverted);
            return null;
        }
    }
}
