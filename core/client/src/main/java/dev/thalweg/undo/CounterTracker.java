package dev.thalweg.undo;

import dev.thalweg.dds.counter.CounterOperation;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the increments of a counter. Increments commute, so an increment can be undone regardless of remote ones. */
final class CounterTracker extends Tracker<CounterOperation> {
    /* A restore takes seconds, so that it has seen all but the pending and the latest undos. */
    private static final int MAX_RECENT = 1000;

    /** An increment, its undo or redo, or the correction of these after a restore. */
    private record Entry(Undoable edit, long amount, boolean correction) {}

    private final SharedCounter counter;
    /* The increments that were undone or redone, the latest one last. */
    private final Set<Increment> recent = new LinkedHashSet<>();
    /* The increment that was recorded last. */
    private @Nullable Undoable recorded;

    CounterTracker(UndoRedoStackManager manager, SharedCounter counter) {
        super(manager, counter);
        this.counter = counter;
    }

    @Override
    PendingEdit record(CounterOperation operation) {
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
        correctAfter(restorer());
    }

    @Override
    void remote(CounterOperation operation) {
        restores.received(lastRemoteClient, null);
        correctAfter(lastRemoteClient);
    }

    private void correctAfter(String clientId) {
        Restore restore = restores.by(clientId);
        if (restore != null && !recent.isEmpty()) {
            restore.author.whenCaughtUp(() -> {
                if (!closed && restore == restores.latest()) {
                    new ArrayList<>(recent).forEach(increment -> increment.correct(restore));
                }
            });
        }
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
        private final List<Entry> entries = new ArrayList<>(1);

        Increment(long amount) {
            super(CounterTracker.this, "value");
            this.amount = amount;
            entries.add(new Entry(last, amount, false));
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
            restores.undoing(reverted.lastAcknowledged(),
                    () -> perform(new PendingIncrement(next), () -> counter.increment(difference)));
            next.reverts(reverted);
            last = next;
            back.add(() -> last = reverted);
            entries.add(new Entry(next, difference, false));
            recent.remove(this);
            recent.add(this);
            while (recent.size() > MAX_RECENT && !recent.iterator().next().last.isPending()) {
                recent.remove(recent.iterator().next());
            }
            return null;
        }

        /* Takes back an undo or redo whose effect a concurrent restore has had as well. */
        void correct(Restore restore) {
            long wanted = 0;
            long concurrent = 0;
            long restored = 0;
            long present = 0;
            for (Entry entry : entries) {
                wanted += entry.correction || entry.edit.isRolledBack() ? 0 : entry.amount;
                concurrent += !entry.correction && entry.edit.isConcurrentToRestore() ? entry.amount : 0;
                restored += restores.includes(restore.author.point(), entry.edit) ? entry.amount : 0;
                present += restores.includes(Integer.MAX_VALUE, entry.edit) ? entry.amount : 0;
            }
            long difference = (concurrent == 0 ? restored : wanted) - present;
            if (difference != 0) {
                Entry entry = new Entry(new Undoable(restores), difference, true);
                PendingEdit edit = new PendingIncrement(entry.edit);
                // If the undo is rejected, this is withdrawn with it.
                edit.part = this;
                perform(edit, () -> counter.increment(difference));
                entries.add(entry);
            }
        }
    }
}
