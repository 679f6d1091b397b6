package dev.thalweg.presence.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client that takes part in {@link Presence}. Its id does not change when it reconnects. */
public final class Attendee {
    /** Whether an attendee is connected. */
    public enum Status {
        /** The attendee is connected. */
        CONNECTED,
        /** The attendee has lost its connection and may reconnect. */
        DISCONNECTED
    }

    private final String id;
    private final Map<ValueKey, RemoteValue> values = new LinkedHashMap<>();
    private Status status = Status.CONNECTED;
    private String clientId;
    private @Nullable Subscription removal;

    /**
     * A received value.
     *
     * @param revision its revision
     * @param value    the value, or null if it was deleted
     * @param expiry   the timer for its expiry, or null
     */
    record RemoteValue(double revision, @Nullable JsonValue value, @Nullable Subscription expiry) {
        void cancel() {
            if (expiry != null) {
                expiry.cancel();
            }
        }
    }

    Attendee(String id, String clientId) {
        this.id = id;
        this.clientId = clientId;
    }

    /** Returns the unique attendee id. */
    public String id() {
        return id;
    }

    /** Returns whether the attendee is connected. */
    public Status status() {
        return status;
    }

    /**
     * Returns the client id of its current or last connection. The container's {@link dev.thalweg.container.Audience}
     * contains the user.
     */
    public String clientId() {
        return clientId;
    }

    Map<ValueKey, RemoteValue> values() {
        return values;
    }

    @Nullable
    JsonValue value(ValueKey valueKey) {
        RemoteValue remote = values.get(valueKey);
        return remote == null ? null : remote.value;
    }

    /** Returns whether a value can be added. If the limit has been reached, the oldest deleted value is removed. */
    boolean hasRoom(int limit) {
        if (values.size() >= limit) {
            for (Map.Entry<ValueKey, RemoteValue> entry : values.entrySet()) {
                if (entry.getValue().value == null) {
                    values.remove(entry.getKey());
                    return true;
                }
            }
        }
        return values.size() < limit;
    }

    /**
     * Deletes all values that are not in a list of the attendee's complete values.
     *
     * @return the keys of the deleted values
     */
    List<ValueKey> retain(List<PresenceMessage.Value> all) {
        Set<ValueKey> named = new HashSet<>();
        for (PresenceMessage.Value value : all) {
            named.add(value.valueKey());
        }
        List<ValueKey> gone = new ArrayList<>();
        for (Map.Entry<ValueKey, RemoteValue> entry : values.entrySet()) {
            RemoteValue remote = entry.getValue();
            if (remote.value != null && !named.contains(entry.getKey())) {
                gone.add(entry.getKey());
                remote.cancel();
                entry.setValue(new RemoteValue(remote.revision, null, null));
            }
        }
        return gone;
    }

    /**
     * Sets the attendee's connection.
     *
     * @return whether it was disconnected before
     */
    boolean connected(String clientId) {
        this.clientId = clientId;
        boolean was = status == Status.CONNECTED;
        status = Status.CONNECTED;
        cancelRemoval();
        return !was;
    }

    void disconnected(Subscription removal) {
        status = Status.DISCONNECTED;
        this.removal = removal;
    }

    /** Cancels all timers. */
    void close() {
        cancelRemoval();
        values.values().forEach(RemoteValue::cancel);
    }

    private void cancelRemoval() {
        if (removal != null) {
            removal.cancel();
            removal = null;
        }
    }
}
