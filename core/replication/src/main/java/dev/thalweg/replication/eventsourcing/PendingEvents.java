package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Received events whose dependencies are still missing.
 *
 * @param <E> the type of events
 */
final class PendingEvents<E> {
    private final int limit;
    private final Map<String, TreeMap<Integer, EventEnvelope<E>>> byReplica = new TreeMap<>();
    private int size;

    PendingEvents(int limit) {
        this.limit = limit;
    }

    /**
     * Adds an event.
     *
     * @return false if the limit is reached
     */
    boolean add(EventEnvelope<E> event) {
        TreeMap<Integer, EventEnvelope<E>> events = byReplica.get(event.dot().replica());
        if (events != null && events.containsKey(event.dot().counter())) {
            return true;
        }
        if (size >= limit) {
            return false;
        }
        if (events == null) {
            events = new TreeMap<>();
            byReplica.put(event.dot().replica(), events);
        }
        events.put(event.dot().counter(), event);
        size++;
        return true;
    }

    /** Returns a vector that also includes these events. */
    VersionVector addedTo(VersionVector seen) {
        VersionVector all = seen;
        for (TreeMap<Integer, EventEnvelope<E>> events : byReplica.values()) {
            for (EventEnvelope<E> event : events.values()) {
                all = all.with(event.dot());
            }
        }
        return all;
    }

    /** Removes and returns an event whose dependencies are available, or null if there is none. */
    @Nullable
    EventEnvelope<E> next(VersionVector seen) {
        for (Map.Entry<String, TreeMap<Integer, EventEnvelope<E>>> entry : byReplica.entrySet()) {
            TreeMap<Integer, EventEnvelope<E>> events = entry.getValue();
            while (!events.isEmpty() && events.firstKey() <= seen.get(entry.getKey())) {
                events.pollFirstEntry();
                size--;
            }
            Map.Entry<Integer, EventEnvelope<E>> first = events.firstEntry();
            if (first != null && seen.covers(first.getValue().seen())) {
                events.pollFirstEntry();
                size--;
                return first.getValue();
            }
        }
        return null;
    }
}
