package dev.thalweg.sync;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Timers;
import dev.thalweg.sync.internal.HubMessages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The presence of a session. Converts times to the server's clock, and sends the entries of this client again before
 * they expire. An entry is sent only after all events that the document had when the entry was set, so that a cursor
 * does not overtake the text that it refers to.
 */
final class SessionPresence {
    /* The interval in milliseconds at which a client repeats its entries, long before they expire. */
    private static final double REPEAT = 3600_000;
    private static final double CLOCK_SET = 1_000;

    private final EphemeralStore store;
    private final Timers timers;
    private final Connection connection;
    private final List<Delayed> delayed = new ArrayList<>();
    /* The difference between the server's clock and the local one, in milliseconds. */
    private double ahead;
    private double repeatedAt;

    /** What presence needs from its session. */
    interface Connection {
        /** Returns whether presence can be sent now. */
        boolean isOpen();

        /** Returns the number of events of the document. */
        int events();

        /** Returns how many of the first events the hub has, or will have before it handles the next message. */
        int delivered();

        void send(JsonObject message);
    }

    /** An entry that waits until the hub has a number of events. */
    private static final class Delayed {
        final String place;
        final JsonObject message;
        final int events;

        Delayed(String place, JsonObject message, int events) {
            this.place = place;
            this.message = message;
            this.events = events;
        }
    }

    SessionPresence(EphemeralStore store, Timers timers, Connection connection) {
        this.store = store;
        this.timers = timers;
        this.connection = connection;
    }

    /** Returns the estimated time of the server in milliseconds since 1970. */
    double now() {
        return timers.now() + ahead;
    }

    /**
     * Processes the time of the server.
     *
     * @param first whether this is the first time on this connection
     */
    void clock(double now, boolean first) {
        // Messages are delayed, so the largest difference is the most accurate one, unless a clock was changed.
        double difference = now - timers.now();
        ahead = first || difference < ahead - CLOCK_SET ? difference : Math.max(ahead, difference);
        if (!first && timers.now() - repeatedAt > REPEAT) {
            repeat();
        }
    }

    /* Without a fraction: numbers of more than 15 digits take much longer to write and read, for every receiver. */
    private double timestamp() {
        return Math.floor(now());
    }

    void set(String namespace, String key, JsonValue value) {
        send(namespace, key, store.set(namespace, key, value, timestamp()));
    }

    void remove(String namespace, String key) {
        EphemeralEntry removed = store.remove(namespace, key, timestamp());
        if (removed != null) {
            send(namespace, key, removed);
        }
    }

    void send(String namespace, String key, EphemeralEntry entry) {
        if (!connection.isOpen()) {
            return;
        }
        Delayed next = new Delayed(namespace.length() + ":" + namespace + key,
                HubMessages.update(namespace, Map.of(key, entry)), connection.events());
        // Keeps one entry for each key and number of events.
        for (int i = delayed.size() - 1; i >= 0 && delayed.get(i).events == next.events; i--) {
            if (delayed.get(i).place.equals(next.place)) {
                delayed.remove(i);
                break;
            }
        }
        delayed.add(next);
        sendReady();
    }

    /** Sends the latest entry of each key whose events are delivered. */
    void sendReady() {
        if (delayed.isEmpty() || !connection.isOpen()) {
            return;
        }
        int delivered = connection.delivered();
        Map<String, JsonObject> ready = new LinkedHashMap<>();
        for (int i = 0; i < delayed.size() && delayed.get(i).events <= delivered; i++) {
            ready.remove(delayed.get(i).place);
            ready.put(delayed.get(i).place, delayed.get(i).message);
        }
        if (!ready.isEmpty()) {
            delayed.removeIf(each -> each.events <= delivered);
        }
        ready.values().forEach(connection::send);
    }

    /** Discards the delayed entries, because {@link #repeat} sends all on the next connection. */
    void disconnected() {
        delayed.clear();
    }

    /**
     * Sends all entries of this client again. When the connection was lost, the server removed them with a tombstone up
     * to their clocks.
     */
    void repeat() {
        repeatedAt = timers.now();
        store.correct(timestamp());
        for (Map.Entry<String, Map<String, EphemeralEntry>> namespace : store.state().entries().entrySet()) {
            for (Map.Entry<String, EphemeralEntry> entry : namespace.getValue().entrySet()) {
                JsonValue value = entry.getValue().value();
                if (entry.getValue().peer().equals(store.peer()) && value != null) {
                    set(namespace.getKey(), entry.getKey(), value);
                }
            }
        }
    }

    /**
     * Merges the presence of other clients.
     *
     * @return the changes, without entries that were only repeated
     */
    List<EphemeralChange> merge(EphemeralState state) throws ProtocolException {
        List<EphemeralChange> changes = new ArrayList<>();
        for (EphemeralChange change : store.merge(state).changes()) {
            EphemeralEntry before = change.before();
            JsonValue own = before != null && before.peer().equals(store.peer()) ? before.value() : null;
            if (own != null && change.after() == null && state.left().containsKey(store.peer())) {
                // The tombstone of an earlier connection has arrived before the entry was repeated.
                set(change.namespace(), change.key(), own);
            } else if (!isRepeated(change)) {
                changes.add(change);
            }
        }
        return changes;
    }

    /**
     * Replaces the presence of other clients with a snapshot. The hub may be a new one, which cannot say who has left the
     * previous one.
     *
     * @return as in {@link #merge}
     */
    List<EphemeralChange> replace(EphemeralState snapshot) throws ProtocolException {
        Map<String, Integer> left = new TreeMap<>();
        store.state().entries().values().forEach(keys -> keys.values().forEach(
                entry -> left.merge(entry.peer(), entry.clock(), Math::max)));
        left.remove(store.peer());
        snapshot.entries().values().forEach(keys -> keys.values().forEach(entry -> left.remove(entry.peer())));
        // Those who are still connecting send their entries again with later clocks.
        List<EphemeralChange> changes = merge(snapshot);
        // Separately, because the snapshot may already have as many tombstones as one state may have.
        changes.addAll(merge(new EphemeralState(Map.of(), left)));
        return changes;
    }

    private static boolean isRepeated(EphemeralChange change) {
        EphemeralEntry before = change.before();
        EphemeralEntry after = change.after();
        return before != null && after != null && before.peer().equals(after.peer())
                && Objects.equals(before.value(), after.value());
    }
}
