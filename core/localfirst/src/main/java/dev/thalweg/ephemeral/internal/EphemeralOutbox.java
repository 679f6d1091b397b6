package dev.thalweg.ephemeral.internal;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.json.JsonValue;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the rate of outgoing updates: collects entries, replaces those that are outdated, and releases them in
 * batches. Has no clock of its own; the caller passes the time to {@link #take}.
 */
public final class EphemeralOutbox {
    private final double interval;
    private final int most;
    private final Map<String, Map<String, EphemeralEntry>> entries = new TreeMap<>();
    private final Map<String, Integer> left = new TreeMap<>();
    private double sentAt = Double.NEGATIVE_INFINITY;

    /**
     * Creates an empty outbox.
     *
     * @param interval the minimum time between two batches, at least 0
     * @param most the largest number of entries and tombstones in a batch, at least 1
     * @throws IllegalArgumentException if a parameter is out of range
     */
    public EphemeralOutbox(double interval, int most) {
        if (!(interval >= 0) || most < 1) {
            // TeaVM's own conversion of doubles to strings would add 10 kB to browser programs.
            throw new IllegalArgumentException("interval must be at least 0 and most at least 1, was "
                    + JsonValue.of(interval).toJson() + " and " + most);
        }
        this.interval = interval;
        this.most = most;
    }

    /** Adds an entry, unless there is a greater one for the key. */
    public void add(String namespace, String key, EphemeralEntry entry) {
        entries.computeIfAbsent(namespace, name -> new TreeMap<>()).merge(key, entry,
                (old, fresh) -> old.compareTo(fresh) >= 0 ? old : fresh);
    }

    /** Adds all entries and tombstones of a state. */
    public void add(EphemeralState state) {
        state.entries().forEach((namespace, keys) -> keys.forEach((key, entry) -> add(namespace, key, entry)));
        state.left().forEach((peer, clock) -> left.merge(peer, clock, Math::max));
    }

    /** Returns whether nothing is waiting to be sent. */
    public boolean isEmpty() {
        return entries.isEmpty() && left.isEmpty();
    }

    /**
     * Removes and returns the next batch. It is empty if nothing is waiting or the interval has not passed.
     *
     * @param now the current time, in the unit of the interval
     */
    public EphemeralState take(double now) {
        Map<String, Map<String, EphemeralEntry>> portion = new TreeMap<>();
        Map<String, Integer> marks = new TreeMap<>();
        if (!isEmpty() && now >= sentAt + interval) {
            sentAt = now;
            int room = most;
            while (room > 0 && !left.isEmpty()) {
                String peer = left.keySet().iterator().next();
                marks.put(peer, left.remove(peer));
                room--;
            }
            while (room > 0 && !entries.isEmpty()) {
                String namespace = entries.keySet().iterator().next();
                Map<String, EphemeralEntry> keys = entries.getOrDefault(namespace, Map.of());
                String key = keys.keySet().iterator().next();
                portion.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, keys.remove(key));
                room--;
                if (keys.isEmpty()) {
                    entries.remove(namespace);
                }
            }
        }
        return new EphemeralState(portion, marks);
    }
}
