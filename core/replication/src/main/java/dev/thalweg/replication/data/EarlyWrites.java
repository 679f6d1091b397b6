package dev.thalweg.replication.data;

import dev.thalweg.platform.Outcome;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;

/**
 * Keeps the writes of a run until all members are known to be in its pruning round. A node that was started from a backup may
 * have to discard its data before that, and then repeats them. So it does with those of earlier runs that reached no node.
 */
/*
 * The records of writes that reached no node have the start of their run in the member `alone`. The journal may be a
 * backup whose run has reached the others later, so only runs count that began after the node last agreed to a round.
 * Its consent has the `time` of its own clock, and the round has these in `times`. What builds before 0.1.0 have stored
 * lacks `alone` and `times`.
 */
final class EarlyWrites {
    private static final double READ_MILLIS = 10_000;

    private final Store store;
    private final StoreCalls calls;
    private final Map<String, KeyWrites<?>> byKey = new HashMap<>();
    /* The same for earlier runs, by the times at which they started, oldest first. */
    private final Map<Double, Map<String, KeyWrites<?>>> earlier = new LinkedHashMap<>();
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
        KeyWrites<?> writes = ended ? unplaced.get(name) : of(byKey, write);
        if (writes != null) {
            writes.add(write);
        }
    }

    /** Records a write that an earlier run has made before it reached another node. Called before it is in the store. */
    void recovered(Entry<?> write, double started) {
        KeyWrites<?> writes = of(earlier.computeIfAbsent(started, any -> new HashMap<>()), write);
        Entry<?> before = store.get(write.key.name());
        // One record can stand for a deletion and a later write.
        if (before != null && before.state != null && before.epoch < write.epoch) {
            writes.add(before.deletion());
        }
        writes.add(write);
    }

    /** Forgets the writes of the earlier runs so far, because one of these has reached another node. */
    void forgetRecovered() {
        earlier.clear();
    }

    /**
     * Visits all writes, with the start of their runs.
     *
     * @param started that of this run
     */
    void forEach(double started, ObjDoubleConsumer<Entry<?>> visitor) {
        earlier.forEach((time, run) -> visit(run, write -> visitor.accept(write, time)));
        visit(byKey, write -> visitor.accept(write, started));
    }

    private static void visit(Map<String, KeyWrites<?>> run, Consumer<Entry<?>> visitor) {
        run.values().forEach(writes -> writes.entries().forEach(visitor));
    }

    private static KeyWrites<?> of(Map<String, KeyWrites<?>> run, Entry<?> write) {
        return run.computeIfAbsent(write.key.name(), any -> new KeyWrites<>(write.key));
    }

    /** Records that a member is in the same round. */
    void agrees(String node) {
        agreeing.add(node);
    }

    /** Forgets the writes if all other members have been in the same round, and returns whether they have. */
    boolean forgetIfAgreed(List<String> others) {
        if (!ended && agreeing.containsAll(others)) {
            ended = true;
            byKey.clear();
            earlier.clear();
        }
        return ended;
    }

    /** Repeats the writes after the store of a node was emptied for a round. */
    void repeat(PruningRound round, String self) {
        // Without this node, the others may have pruned writes that they had received, which would then count twice.
        if (!round.members.contains(self) && !agreeing.isEmpty()) {
            byKey.clear();
        }
        // The same holds for a backup whose last run has reached the others afterwards.
        earlier.keySet().removeIf(started -> !round.precedes(self, started));
        if (!earlier.isEmpty()) {
            Map<String, KeyWrites<?>> all = new HashMap<>();
            forEach(0, (write, started) -> of(all, write).add(write));
            earlier.clear();
            byKey.putAll(all);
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
