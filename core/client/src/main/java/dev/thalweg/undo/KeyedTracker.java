package dev.thalweg.undo;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoOutcome.Reason;
import dev.thalweg.undo.WriteHistory.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the writes to a DDS with last-writer-wins values, such as the keys of a map.
 *
 * @param <O> the operations
 */
/*
 * Undo must restore the value that would be visible without the undone write, and it must not override newer writes of
 * other clients. Each location that this client has written therefore has a stack of writes, its `WriteHistory`. Below
 * each write of this client is the write that precedes it in the total order, which need not be the one this client saw
 * when it wrote. Undo moves the top of the stack down by one write, and redo moves it up. Both are possible only while
 * the affected write is on top.
 *
 * Example: the key k has the value 0. Client A, whose stack is shown with its top first, writes 1 and 2. Client B
 * writes 9 concurrently, and the service sequences B's write first. `*` marks pending writes.
 *
 *     A does            sequenced        A sees   stack of A
 *     set k=1                            1        1* 0
 *     set k=2                            2        2* 1* 0
 *                       B: k=9           2        2* 1* 9    below the pending writes, not visible
 *                       A: k=1, A: k=2   2        2 1 9
 *     undo (set k=1)                     1        1 9
 *     undo (set k=9)                     9        9          not 0: B's write remains
 *
 * A write by B after A's writes would be on top of the stack. Undo would then skip the key and report it as
 * overwritten.
 *
 * A pending undo is different from a pending write: it sends an old value that must not override a concurrent remote
 * write. The operation cannot be recalled, so A repairs the key afterwards:
 *
 *     undo (set k=0)                     0        0          pending, possibly for long if A is offline
 *                       B: k=9           0        9          on top: newer than what undo restores
 *                       A: k=0           0        9          the value differs from the top
 *     set k=9                            9        9          repair
 *
 * The same applies to the redo of an acknowledged write. A map needs the repair only if its service does not defer the undo,
 * because MapKernel corrects what is resubmitted.
 *
 * The repair may override an even newer write, which its author may repair in turn. If two clients undo concurrently,
 * this could continue forever. After MAX_REPAIRS repairs, only the client with the smaller client id continues.
 *
 * A write that stays off the stacks has no part, so it covers the earlier ones like a remote write.
 *
 * In a step of several turns, each turn has a write of its own, because it can be rejected alone. Once it is acknowledged,
 * it takes the place of the previous one.
 *
 * A history exists while a step or a pending edit refers to it. A clear writes all keys, including those without a
 * history. If such a key gets a history while clears are pending, their writes are added to it.
 */
abstract class KeyedTracker<O> extends Tracker<O> {
    /** The scope of DDSes that are always cleared as a whole. */
    static final String ALL = "";
    private static final int MAX_REPAIRS = 4;

    private final Map<String, WriteHistory> histories = new HashMap<>();
    private final ArrayDeque<PendingWrites> clears = new ArrayDeque<>();

    /** The change of a history by an operation, with the previous state for a rollback. */
    private static final class HistoryChange {
        final WriteHistory history;
        final @Nullable Write write;
        final @Nullable Part part;
        final Write before;
        final @Nullable JsonValue valueBefore;
        final @Nullable Object operationBefore;

        /**
         * Saves the previous state and increments the number of pending edits.
         *
         * @param part the part that was added to the step, or null
         */
        HistoryChange(WriteHistory history, @Nullable Write write, @Nullable Part part, Write before) {
            this.history = history;
            this.write = write;
            this.part = part;
            this.before = before;
            this.valueBefore = write == null ? null : write.value;
            this.operationBefore = write == null ? null : write.operation;
            history.pending++;
        }
    }

    /** A pending operation that writes one or more locations. */
    final class PendingWrites extends PendingEdit {
        private final List<HistoryChange> changes = new ArrayList<>(1);
        private final @Nullable Step step;
        private final int turn;
        /** The cleared scope, or null if this is not a clear, or that scope is gone. */
        private @Nullable String scope;
        /** For an undo or redo, the top of the history that it has left. */
        private @Nullable Write left;

        PendingWrites(@Nullable Step step) {
            this.step = step;
            turn = step == null ? 0 : step.turn;
        }

        private boolean clears(String location) {
            return !done && scope != null && scope.equals(scope(location));
        }

        /**
         * Adds this clear to a history that was created later.
         *
         * @param below the write that the clear replaces
         * @return the top after the clear
         */
        private Write insertClear(WriteHistory history, Write below) {
            Step step = Objects.requireNonNull(this.step);
            if (step.undone && step.released) {
                changes.add(new HistoryChange(history, null, null, history.top));
                return below;
            }
            Write write = new Write(null, step.undone ? below : history.top, step);
            write.operation = operation;
            write.turn = turn;
            Part added = add(step, history, write);
            changes.add(new HistoryChange(history, write, added, history.top));
            if (!step.undone) {
                history.top = write;
            }
            return write;
        }

        @Override
        void submitted(Object operation) {
            super.submitted(operation);
            for (HistoryChange change : changes) {
                if (change.write != null) {
                    change.write.operation = operation;
                }
            }
        }

        @Override
        void completed() {
            for (HistoryChange change : changes) {
                if (change.write != null && change.write.operation == operation) {
                    change.write.operation = null;
                }
                if (step != null && step.released && change.write != null) {
                    change.write.below = null;
                } else if (step != null && step.compacts && change.part != null) {
                    change.part.completed(step);
                }
                change.history.pending--;
                repair(change.history);
                removeIfUnused(change.history);
            }
        }

        @Override
        void withdrawing() {
            for (HistoryChange change : changes) {
                if (change.write != null && step != null) {
                    change.write.withdrawing = true;
                }
            }
        }

        /* An undo writes the value of what it has made the top. */
        @Override
        @Nullable
        Correction correction() {
            Write written = step == null ? Write.remaining(changes.get(0).before) : null;
            Write stays = written;
            while (stays != null && stays.withdrawing) {
                stays = Write.remaining(stays.below);
            }
            return stays == null || stays == written ? null : new Correction(stays.value);
        }

        @Override
        void withdrawn() {
            for (HistoryChange change : changes) {
                if (change.write != null && step != null) {
                    change.history.remove(change.write);
                    writeWithdrawn(change.history, change.write);
                } else if (left != null && !left.withdrawing) {
                    change.history.replace(Objects.requireNonNull(Write.remaining(change.before)),
                            Write.remaining(left));
                }
                if (change.part != null) {
                    change.part.withdrawn = true;
                }
                if (--change.history.pending == 0) {
                    setTop(change.history, change.history.top);
                }
                removeIfUnused(change.history);
            }
        }

        @Override
        void rolledBack() {
            for (int i = changes.size() - 1; i >= 0; i--) {
                HistoryChange change = changes.get(i);
                Write write = change.write;
                if (write != null && step != null) {
                    write.value = change.valueBefore;
                    change.history.top = change.before;
                }
                if (write != null) {
                    write.operation = change.operationBefore;
                }
                if (change.part != null && step != null) {
                    manager.removePart(step, change.part);
                    change.history.references--;
                }
                change.history.pending--;
                removeIfUnused(change.history);
            }
            if (step != null) {
                manager.forgetIfEmpty(step);
            }
        }
    }

    /** A write to one location by a step. */
    private final class UndoableWrite extends Part {
        private final WriteHistory history;
        private final Write write;

        UndoableWrite(WriteHistory history, Write write) {
            super(KeyedTracker.this, name(history.location));
            this.history = history;
            this.write = write;
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            return move(write, Write.remaining(write.below), null, back);
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            return move(Write.remaining(write.below), write, write.operation == null ? null : write, back);
        }

        private @Nullable Reason move(@Nullable Write from, @Nullable Write to, @Nullable Write redone,
                List<Runnable> back) {
            Reason unavailable = unavailable(history.location);
            if (unavailable != null || from == null || to == null || history.top != from) {
                return unavailable == null ? Reason.OVERWRITTEN : unavailable;
            }
            boolean restoredByUndo = history.restoredByUndo;
            back.add(() -> {
                history.top = from;
                history.restoredByUndo = restoredByUndo;
            });
            history.top = to;
            history.repairs = 0;
            writeTop(history, redone, from);
            return null;
        }

        /* If another write is between the two, no undo can reach the earlier one. */
        @Override
        void completed(Step step) {
            if (history.acknowledged instanceof KeyedTracker<?>.UndoableWrite earlier && earlier.write.step == step) {
                if (Write.remaining(write.below) == earlier.write) {
                    write.below = earlier.write.below;
                }
                step.supersede(earlier);
            }
            history.acknowledged = this;
        }

        @Override
        void forget() {
            write.below = null;
            history.references--;
            removeIfUnused(history);
        }
    }

    KeyedTracker(UndoRedoStackManager manager, SharedObject<? extends O, ?> channel) {
        super(manager, channel);
    }

    /** Returns the visible value of a location, or null. */
    abstract @Nullable JsonValue read(String location);

    /** Sets the value of a location, or deletes it if the value is null. */
    abstract void write(String location, @Nullable JsonValue value);

    /** Returns the scope with which a location is cleared. */
    String scope(String location) {
        return ALL;
    }

    /** Returns the name of a location in an {@link UndoOutcome}. */
    String name(String location) {
        return location;
    }

    /** Returns why a location cannot be written, or null if it can. */
    @Nullable
    Reason unavailable(String location) {
        return null;
    }

    /** Returns all locations with a history. */
    final List<String> locations() {
        return new ArrayList<>(histories.keySet());
    }

    final @Nullable WriteHistory history(String location) {
        return histories.get(location);
    }

    /** Puts a write on top if it has the visible value, and otherwise a new one, so that nothing needs a repair. */
    final void setTop(WriteHistory history, @Nullable Write write) {
        JsonValue value = read(history.location);
        history.top = write != null && Objects.equals(value, write.value) ? write : new Write(value, null, null);
    }

    /** Returns the history of a location, and creates it if necessary. */
    final WriteHistory requireHistory(String location) {
        WriteHistory history = histories.get(location);
        return history == null ? createHistory(location, read(location)) : history;
    }

    /** Records a write by the application. */
    final PendingWrites pendingWrite(String location, @Nullable JsonValue value) {
        PendingWrites writes = new PendingWrites(manager.step());
        addWrite(writes, location, value);
        return writes;
    }

    /**
     * Records a clear by the application.
     *
     * @param scope     the cleared scope
     * @param locations the locations in it
     */
    final PendingWrites pendingClear(String scope, Iterable<String> locations) {
        PendingWrites writes = new PendingWrites(manager.step());
        writes.scope = scope;
        for (String location : locations) {
            addWrite(writes, location, null);
        }
        while (!clears.isEmpty() && clears.getFirst().done) {
            clears.removeFirst();
        }
        clears.addLast(writes);
        return writes;
    }

    /** Notes that the pending clears of some scopes will have no effect on what is written there from now on. */
    final void endClears(Predicate<String> scopes) {
        for (PendingWrites clear : clears) {
            if (clear.scope != null && scopes.test(clear.scope)) {
                clear.scope = null;
            }
        }
    }

    /** Records a remote write or deletion. */
    final void remote(String location, @Nullable JsonValue value) {
        WriteHistory history = histories.get(location);
        if (history == null && value != null && isBeingCleared(location)) {
            history = createHistory(location, null);
        }
        if (history != null) {
            remote(history, value);
        }
    }

    /** Records an {@linkplain #untracked untracked} write, which replaces the remote ones that have arrived before it. */
    final void untracked(String location, @Nullable JsonValue value) {
        WriteHistory history = histories.get(location);
        if (history != null) {
            history.untracked = null;
            if (history.displaced) {
                history.addRemote(new Write(value, null, null));
            }
        }
    }

    /** Returns whether a pending operation writes a location, and so hides remote writes. */
    final boolean isPending(String location) {
        WriteHistory history = histories.get(location);
        return history != null && history.pending > 0 || isBeingCleared(location);
    }

    private boolean isBeingCleared(String location) {
        for (PendingWrites clear : clears) {
            if (clear.clears(location)) {
                return true;
            }
        }
        return false;
    }

    /** Creates a history that includes the pending clears of the location. */
    private WriteHistory createHistory(String location, @Nullable JsonValue seen) {
        WriteHistory history = new WriteHistory(location, seen);
        histories.put(location, history);
        historyChanged(history, true);
        Write below = history.top;
        for (PendingWrites clear : clears) {
            if (clear.clears(location)) {
                below = clear.insertClear(history, below);
            }
        }
        return history;
    }

    /** Records a remote write or deletion. */
    final void remote(WriteHistory history, @Nullable JsonValue value) {
        history.lastRemoteClient = lastRemoteClient;
        history.addRemote(new Write(value, null, null));
    }

    /**
     * Writes the top of a history again if it is not the visible value and no edit is pending. See the example above.
     */
    final void repair(WriteHistory history) {
        boolean maySend = history.repairs < MAX_REPAIRS || localClient.compareTo(history.lastRemoteClient) < 0;
        if (history.pending == 0 && maySend && !Objects.equals(read(history.location), history.top.value)) {
            history.repairs++;
            history.references++;
            ChannelDriver.of(channel).afterThisMessage(() -> {
                history.references--;
                if (!closed && history.pending == 0 && unavailable(history.location) == null) {
                    writeTop(history, null, null);
                }
                removeIfUnused(history);
            });
        }
    }

    /**
     * Restores the value of a key in a restored directory.
     *
     * @param deleted the top of its history when the directory was deleted, or null
     * @param back    receives an action that reverts the change of the history
     */
    final void restore(String location, JsonValue value, @Nullable Write deleted, List<Runnable> back) {
        WriteHistory history = requireHistory(location);
        Write before = history.top;
        back.add(() -> history.top = before);
        history.top = deleted != null && value.equals(deleted.value) ? deleted : new Write(value, null, null);
        writeTop(history, null, null);
    }

    /**
     * Writes the top of a history to the DDS if it is not the visible value.
     *
     * @param redone the pending write that is redone, or null
     * @param left   the previous top if this is an undo or redo, or null
     */
    private void writeTop(WriteHistory history, @Nullable Write redone, @Nullable Write left) {
        history.restoredByUndo = redone == null;
        JsonValue value = history.top.value;
        if (Objects.equals(read(history.location), value)) {
            return;
        }
        PendingWrites writes = new PendingWrites(null);
        writes.left = left;
        writes.changes.add(new HistoryChange(history, redone, null, history.top));
        JsonObject marks = ChannelDriver.marks(channel);
        if (history.top.operation != null || history.top == history.untracked) {
            var _ = ChannelDriver.mark(channel, marks.with(Marks.AGAIN, JsonValue.of(true)));
        }
        try {
            perform(writes, () -> write(history.location, value));
        } finally {
            var _ = ChannelDriver.mark(channel, marks);
            if (writes.operation == null) {
                // The write was rejected, or its directory does not exist. Another attempt would fail as well.
                history.pending--;
            }
        }
    }

    private void addWrite(PendingWrites writes, String location, @Nullable JsonValue value) {
        Step step = Objects.requireNonNull(writes.step);
        WriteHistory history = requireHistory(location);
        Write top = history.top;
        history.restoredByUndo = false;
        history.repairs = 0;
        if (top.step == step && top.turn == writes.turn) {
            writes.changes.add(new HistoryChange(history, top, null, top));
            top.value = value;
        } else {
            Write write = new Write(value, top, step);
            write.turn = writes.turn;
            writes.part = add(step, history, write);
            writes.changes.add(new HistoryChange(history, write, writes.part, top));
            history.top = write;
        }
    }

    private @Nullable Part add(Step step, WriteHistory history, Write write) {
        if (step.released) {
            return null;
        }
        Part part = new UndoableWrite(history, write);
        step.parts.add(part);
        history.references++;
        return part;
    }

    private void removeIfUnused(WriteHistory history) {
        if (history.pending == 0 && history.references == 0) {
            WriteHistory removed = histories.remove(history.location);
            if (removed != null) {
                historyChanged(removed, false);
            }
        }
    }

    /** Called when a write of the application has been withdrawn. */
    void writeWithdrawn(WriteHistory history, Write write) {}

    /** Called when a history has been added or removed. */
    void historyChanged(WriteHistory history, boolean added) {}

    /** Returns a read-only view of all histories. */
    final Iterable<WriteHistory> all() {
        return Collections.unmodifiableCollection(histories.values());
    }
}
