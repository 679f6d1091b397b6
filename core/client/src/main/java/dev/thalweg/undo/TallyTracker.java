package dev.thalweg.undo;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.ormap.internal.OrMapOperation;
import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records the edits of an OR-map of counters. An increment can be undone while its key exists and no other
 * client has reset it. Adding or removing a key
 * can be undone only if no other client has changed the key since.
 */
final class TallyTracker extends Tracker<OrMapOperation> {
    private final SharedOrMap map;
    private final Map<String, KeyState> keys = new HashMap<>();

    /** The state of a key that is referenced by the undo or redo stack. */
    private static final class KeyState {
        /** The number of sequenced remote operations on the key. */
        int remoteCount;
        /** The number of resets among them. */
        int remoteResets;
        /** The number of parts that refer to the key. */
        int references;
        /** The number of pending operations by undo and redo. */
        int pendingRestores;
        /** The value of {@link #remoteCount} at the last of them. */
        int remoteCountAtRestore;
    }

    /** A part that affects one key. */
    private abstract class KeyPart extends Part {
        final String key;
        final KeyState state;
        int remoteCount;

        KeyPart(String key) {
            super(TallyTracker.this, key);
            this.key = key;
            state = keys.computeIfAbsent(key, absent -> new KeyState());
            state.references++;
            remoteCount = state.remoteCount;
        }

        @Override
        void forget() {
            if (--state.references == 0) {
                keys.remove(key);
            }
        }

        final void restore(Runnable edit) {
            state.remoteCountAtRestore = state.remoteCount;
            perform(new PendingEdit() {
                @Override
                void submitted(Object operation) {
                    super.submitted(operation);
                    state.pendingRestores++;
                }

                @Override
                void completed() {
                    state.pendingRestores--;
                }

                @Override
                void rolledBack() {
                    state.pendingRestores--;
                }
            }, edit);
        }
    }

    private final class Add extends KeyPart {
        private final long amount;
        private final boolean opened;
        private final int remoteResets = state.remoteResets;

        Add(String key, long amount) {
            super(key);
            this.amount = amount;
            this.opened = !present(key);
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            if (!present(key)) {
                return Reason.GONE;
            }
            if (state.remoteResets != remoteResets) {
                return Reason.OVERWRITTEN;
            }
            if (amount != 0) {
                restore(() -> map.increment(key, -amount));
            }
            if (opened && state.remoteCount == remoteCount) {
                restore(() -> map.remove(key));
            }
            return null;
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            if (!present(key) && (!opened || state.remoteCount != remoteCount)) {
                return Reason.GONE;
            }
            restore(() -> map.increment(key, amount));
            return null;
        }
    }

    private final class Removal extends KeyPart {
        Removal(String key) {
            super(key);
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            if (present(key) || state.remoteCount != remoteCount) {
                return Reason.OVERWRITTEN;
            }
            restore(() -> map.add(key));
            return null;
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            if (!present(key) || state.remoteCount != remoteCount) {
                return Reason.OVERWRITTEN;
            }
            restore(() -> map.remove(key));
            return null;
        }
    }

    TallyTracker(UndoRedoStackManager manager, SharedOrMap map) {
        super(manager, map);
        this.map = map;
    }

    @Override
    PendingEdit record(OrMapOperation operation) {
        if (manager.offStack()) {
            return offStack(operation);
        }
        String key = operation.key();
        return switch (operation) {
            case OrMapOperation.Increment increment -> part(new Add(key, (long) increment.amount()));
            case OrMapOperation.Open open -> present(key) ? new PendingEdit() : part(new Add(key, 0));
            case OrMapOperation.Remove remove -> part(new Removal(key));
            case OrMapOperation.Write write -> new PendingEdit();
        };
    }

    @Override
    void remote(OrMapOperation operation) {
        KeyState state = keys.get(operation.key());
        if (state == null) {
            return;
        }
        boolean first = state.remoteCount == state.remoteCountAtRestore;
        count(state, operation, 1);
        // The other client removed the key that it saw. A pending undo that adds the key again must not preserve it.
        if (operation instanceof OrMapOperation.Remove && state.pendingRestores > 0 && first
                && present(operation.key())) {
            String key = operation.key();
            ChannelDriver.of(channel).afterThisMessage(() -> perform(new PendingEdit(), () -> map.remove(key)));
        }
    }

    /* Counts an operation like a remote one, unless it is taken back. */
    private PendingEdit offStack(OrMapOperation made) {
        KeyState state = keys.get(made.key());
        if (state == null) {
            return new PendingEdit();
        }
        count(state, made, 1);
        return new PendingEdit() {
            @Override
            void rolledBack() {
                count(state, made, -1);
            }

            @Override
            void withdrawn() {
                rolledBack();
            }
        };
    }

    private static void count(KeyState state, OrMapOperation operation, int more) {
        state.remoteCount += more;
        if (operation instanceof OrMapOperation.Increment increment && increment.isReset()) {
            state.remoteResets += more;
        }
    }

    private PendingEdit part(KeyPart part) {
        return new PendingPart(manager.step(), part);
    }

    private boolean present(String key) {
        return map.has(key) && !map.removing(key);
    }
}
