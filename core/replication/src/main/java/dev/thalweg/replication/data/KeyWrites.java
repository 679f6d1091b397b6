package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The local writes of a key since some moment, in a form that can be repeated in another epoch. */
final class KeyWrites<S extends Lattice<S>> {
    final Key<S> key;
    private boolean deletes;
    private boolean repeated;
    private int epoch;
    private @Nullable S delta;

    KeyWrites(Key<S> key) {
        this.key = key;
    }

    /** Adds a write of this key. */
    @SuppressWarnings("unchecked") // entries with equal names have equal types
    void add(Entry<?> write) {
        S state = (S) write.state;
        deletes |= state == null;
        // Otherwise another epoch means that another node has deleted the earlier writes.
        boolean continues = repeated || write.epoch == epoch;
        delta = state != null && delta != null && continues ? delta.join(state) : state;
        epoch = write.epoch;
    }

    /** Returns entries that have the same effect when they are added in their order. */
    List<Entry<S>> entries() {
        List<Entry<S>> entries = new ArrayList<>();
        if (deletes) {
            entries.add(Entry.living(key, Math.max(0, delta == null ? epoch - 1 : epoch - 2), key.type().bottom())
                    .deletion());
        }
        if (delta != null) {
            entries.add(Entry.living(key, epoch, delta));
        }
        return entries;
    }

    /** Returns whether there was no update since the last deletion. */
    boolean isEmpty() {
        return delta == null;
    }

    /** Returns whether the key was never deleted, as far as the writes knew. */
    boolean isFirstEpoch() {
        return epoch == 0;
    }

    /** Returns whether the value of an entry consists of these writes. */
    boolean cover(Entry<S> entry) {
        return delta != null && Entry.living(key, epoch, delta).covers(entry);
    }

    /** Repeats the deletion, if there was one, and the writes after it. */
    void repeat(Store store, StoreCalls calls) {
        Entry<S> entry = store.get(key);
        if (deletes && entry != null) {
            calls.write(entry.deletion());
        }
        repeatUpdates(store, calls);
    }

    /** Repeats the writes since the last deletion. */
    void repeatUpdates(Store store, StoreCalls calls) {
        Entry<S> entry = store.get(key);
        repeated = true;
        if (delta != null) {
            calls.write(Entry.living(key, entry == null ? 0 : entry.epochOfWrites(), delta));
        }
    }
}
