package dev.thalweg.replication.data;

import dev.thalweg.platform.Outcome;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the writes of a run until all members are known to be in its pruning round. A node that was started from a backup may
 * have to discard its data before that, and then repeats them.
 */
final class EarlyWrites {
    private static final double READ_MILLIS = 10_000;

    private final Store store;
    private final StoreCalls calls;
    private final Map<String, KeyWrites<?>> byKey = new HashMap<>();
    /* The keys that wait for their epoch after a reset. */
    private final Map<String, KeyWrites<?>> unplaced = new HashMap<>();
    private final ArrayDeque<String> unread = new ArrayDeque<>();
    private final Set<String> agreeing = new HashSet<>();
    private boolean ended;

    EarlyWrites(Store store, StoreCalls calls) {
        this.store = store;
        this.calls = calls;
    }

    /** Records a write of the application. */
    void add(Entry<?> write) {
        String name = write.key.name();
        KeyWrites<?> writes = ended ? unplaced.get(name)
                : byKey.computeIfAbsent(name, any -> new KeyWrites<>(write.key));
        if (writes != null) {
            writes.add(write);
        }
    }

    /** Records that a member is in the same round. */
    void agrees(String node) {
        agreeing.add(node);
    }

    /** Forgets the writes if all other members have been in the same round. */
    void forgetIfAgreed(List<String> others) {
        if (!ended && agreeing.containsAll(others)) {
            ended = true;
            byKey.clear();
        }
    }

    /**
     * Repeats the writes after the store was emptied.
     *
     * @param member whether this node is a member of the new round. If not, the others may have pruned writes that they had
     *               received, which would then count twice
     */
    void repeat(boolean member) {
        if (!member && !agreeing.isEmpty()) {
            byKey.clear();
        }
        agreeing.clear();
        boolean reading = !unread.isEmpty();
        for (KeyWrites<?> writes : List.copyOf(byKey.values())) {
            writes.repeatUpdates(store, calls);
            // Pruning changes the epochs of deleted keys, so only another node knows the present one.
            if (!writes.isFirstEpoch() && unplaced.put(writes.key.name(), writes) == null) {
                unread.add(writes.key.name());
            }
        }
        if (!reading) {
            placeNext();
        }
    }

    private void placeNext() {
        KeyWrites<?> writes = unread.isEmpty() ? null : unplaced.get(unread.peek());
        if (writes != null) {
            calls.read(writes.key, Consistency.from(2), READ_MILLIS, Outcome.then(Outcome.ignored(), read -> {
                if (read.isEnough()) {
                    unplaced.remove(unread.remove());
                    writes.repeat(store, calls);
                }
                placeNext();
            }));
        }
    }
}
