package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.Subscribers;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** The listeners of all keys and their queued notifications. */
final class ChangeNotifier {
    private final Map<String, Subscribers<DistributedData.Listener<?>>> listeners = new HashMap<>();
    private final Subscribers<DistributedData.StoreListener> storeListeners = new Subscribers<>();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean notifying;

    Subscription subscribe(String key, DistributedData.Listener<?> listener) {
        return listeners.computeIfAbsent(key, name -> new Subscribers<>()).add(listener);
    }

    Subscription subscribe(DistributedData.StoreListener listener) {
        return storeListeners.add(listener);
    }

    @SuppressWarnings("unchecked") // listeners of a key have its type
    <S extends Lattice<S>> void add(Key<S> key, DataEvent<S> event) {
        Subscribers<DistributedData.Listener<?>> all = listeners.get(key.name());
        if (all != null) {
            all.queue(waiting, listener -> ((DistributedData.Listener<S>) listener).happened(event));
        }
        storeListeners.queue(waiting, listener -> listener.happened(key, event));
    }

    /** Queues the notification of a removed entry. */
    <S extends Lattice<S>> void entryRemoved(Entry<S> entry) {
        if (entry.state != null) {
            add(entry.key, new DataEvent.Deleted<>());
        }
    }

    /** Queues the notifications of an entry that lost some of its contents. */
    <S extends Lattice<S>> void entryReduced(Entry<S> entry) {
        S state = entry.state;
        add(entry.key, new DataEvent.Deleted<>());
        if (state != null) {
            add(entry.key, new DataEvent.Changed<>(state, state));
        }
    }

    /**
     * Delivers all queued notifications, including those that listeners cause. Has no effect when called by a listener.
     */
    void notifyListeners() {
        if (notifying) {
            return;
        }
        notifying = true;
        try {
            Subscribers.run(waiting);
        } finally {
            notifying = false;
        }
    }

    /** Drops all queued notifications. */
    void clear() {
        waiting.clear();
    }
}
