package dev.thalweg.replication.data;

import dev.thalweg.crdt.BoundedCounter;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.platform.Outcome;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Moves the rights in {@link BoundedCounter}s from a node's name and its earlier replica ids to its present id. The journal may
 * be a backup that lacks some of their subtractions, so each key is first read from all members.
 */
final class RightsTakeover {
    private static final int MAX_READS = 64;
    private static final double READ_MILLIS = 5_000;

    private final String self;
    private final Store store;
    private final StoreCalls calls;
    private final Set<Key<?>> changed = new LinkedHashSet<>();
    private final Set<Key<?>> reading = new HashSet<>();
    private final Set<Key<?>> complete = new HashSet<>();
    private boolean working;

    RightsTakeover(String self, Store store, StoreCalls calls) {
        this.self = self;
        this.store = store;
        this.calls = calls;
    }

    /** Notes that a key may have rights to take over. */
    void changed(Entry<?> entry) {
        if (entry.state instanceof BoundedCounter) {
            changed.add(entry.key);
        }
    }

    /** Reads all keys again, because the node has discarded them. */
    void reset() {
        complete.clear();
    }

    /** Takes over the rights in the changed keys, or asks for these keys. */
    void run() {
        if (working) {
            return;
        }
        working = true;
        try {
            while (!changed.isEmpty() && reading.size() < MAX_READS) {
                Key<?> key = changed.iterator().next();
                changed.remove(key);
                takeOver(key);
            }
        } finally {
            working = false;
        }
    }

    private <S extends Lattice<S>> void takeOver(Key<S> key) {
        Entry<S> entry = store.get(key);
        if (entry == null || !(entry.state instanceof BoundedCounter counter)) {
            return;
        }
        BoundedCounter delta = counter.takeOver(this::isOwn, calls.replica());
        if (delta.equals(BoundedCounter.ZERO)) {
            return;
        }
        if (complete.contains(key)) {
            @SuppressWarnings("unchecked") // the state has this type
            S change = (S) (Lattice<?>) delta;
            calls.write(entry.at(entry.epoch, change));
        } else if (reading.add(key)) {
            calls.read(key, Consistency.all(), READ_MILLIS, Outcome.then(Outcome.ignored(), read -> {
                reading.remove(key);
                if (read.isEnough()) {
                    complete.add(key);
                }
                changed.add(key);
                run();
            }));
        }
    }

    private boolean isOwn(String replica) {
        return replica.equals(self) || replica.lastIndexOf('#') == self.length() && replica.startsWith(self);
    }
}
