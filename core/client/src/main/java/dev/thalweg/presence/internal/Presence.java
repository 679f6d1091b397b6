package dev.thalweg.presence.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.presence.internal.Attendee.RemoteValue;
import dev.thalweg.presence.internal.PresenceMessage.Kind;
import dev.thalweg.presence.internal.PresenceMessage.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ephemeral values of the connected clients, such as cursors and selections. Each attendee has its own values, which
 * only it can set and all others can read. They are sent as signals, not sequenced or stored.
 *
 * <p>The concepts are those of Fluid's Presence, but the protocol is different (see {@code docs/specifications/presence.md}).
 */
/*
 * Each value has a revision number, so that duplicate and reordered signals have no effect. A client that connects
 * broadcasts its complete values (HELLO), and each of the others responds with its own (STATE). The same happens after
 * a reconnect, with the same attendee id, so that missed changes are recovered. Values that are missing in a complete
 * list were deleted, so clients need not remember deleted values. All values of a client share one revision counter, so
 * that a value that is set again after its deletion has a higher revision. Disconnected clients are detected by the
 * audience, because signals can be lost.
 *
 * Changes are collected for a short time and sent together. Invalid signals are ignored.
 */
public final class Presence {
    /** The time in milliseconds for which changes are collected before they are sent, as in Fluid. */
    public static final int LATENCY_MILLIS = 60;
    /** The time in milliseconds after which a disconnected attendee is removed. */
    public static final int FORGET_MILLIS = 30_000;
    /** The maximum length of a value in characters of JSON. */
    public static final int MAX_VALUE = 16_384;
    /** The maximum number of values per client. Each key of a map counts. */
    public static final int MOST_VALUES = 1_000;

    private static final int MAX_ATTENDEES = 10_000;

    private final Container container;
    private final Timers timers;
    private final String id;
    private final Map<String, Attendee> attendees = new LinkedHashMap<>();
    private final Map<ValueKey, LocalValue> own = new LinkedHashMap<>();
    private final Map<ValueKey, LocalValue> unsent = new LinkedHashMap<>();
    private final Listeners<PresenceEvent> listeners = new Listeners<>();
    private final Subscription subscription;
    private @Nullable Subscription sending;
    private int revision;
    private boolean disposed;

    /** A value of this client. */
    private static final class LocalValue {
        int revision;
        @Nullable
        JsonValue value;
        double ttlMillis;
        double setAt;
    }

    private Presence(Container container, Timers timers, Ids ids) {
        this.container = container;
        this.timers = timers;
        this.id = ids.uuid();
        this.subscription = container.subscribe(this::on);
        if (container.connectionState() == ConnectionState.CONNECTED) {
            send(Kind.HELLO, all(), null);
        }
    }

    /**
     * Joins the presence of a container's document, until {@link #dispose}.
     *
     * @param timers the container's clock
     * @param ids    the source of the attendee id
     */
    public static Presence of(Container container, Timers timers, Ids ids) {
        return new Presence(container, timers, ids);
    }

    /** Returns this client's attendee id. */
    public String myself() {
        return id;
    }

    /**
     * Returns a copy of the list of other attendees, in the order in which they appeared. Attendees that have
     * disconnected recently are included.
     */
    public List<Attendee> attendees() {
        return new ArrayList<>(attendees.values());
    }

    /** Returns another attendee by its id, or null if there is none. */
    public @Nullable Attendee attendee(String attendeeId) {
        return attendees.get(attendeeId);
    }

    /**
     * Returns a named group of values. Programs that share a document must use the same names.
     *
     * @param name 1 to 256 characters
     * @throws IllegalArgumentException if the name is invalid
     */
    public Workspace workspace(String name) {
        return new Workspace(this, PresenceMessage.requireName("workspace", name));
    }

    /** Adds a listener for events until the returned subscription is cancelled. */
    public Subscription subscribe(Listener<? super PresenceEvent> listener) {
        return listeners.add(listener);
    }

    /** Leaves the presence. Other clients are notified if there is a connection. */
    public void dispose() {
        if (!disposed) {
            send(Kind.BYE, List.of(), null);
            stop();
        }
    }

    @Nullable
    JsonValue localValue(ValueKey valueKey) {
        LocalValue value = own.get(valueKey);
        return value == null ? null : value.value;
    }

    /** Returns the keys of one of this client's maps. */
    List<String> localKeys(String workspace, String name) {
        List<String> keys = new ArrayList<>();
        own.forEach((valueKey, value) -> {
            if (valueKey.workspace().equals(workspace) && valueKey.name().equals(name)) {
                keys.add(valueKey.key());
            }
        });
        return keys;
    }

    /** Sets a value of this client, or deletes it. */
    void set(ValueKey valueKey, @Nullable JsonValue value, double ttlMillis) {
        if (disposed) {
            throw new IllegalStateException("presence was disposed");
        }
        if (value != null && value.toJson().length() > MAX_VALUE) {
            throw new IllegalArgumentException(
                    "a value can have at most " + MAX_VALUE + " characters of JSON, was " + value.toJson().length());
        }
        LocalValue known = own.get(valueKey);
        if (known == null) {
            if (own.size() >= MOST_VALUES) {
                own.values().removeIf(this::expired);
            }
            if (own.size() >= MOST_VALUES) {
                throw new IllegalStateException("a client can have at most " + MOST_VALUES + " values");
            }
            known = new LocalValue();
            own.put(valueKey, known);
        }
        known.revision = ++revision;
        known.value = value;
        known.ttlMillis = ttlMillis;
        known.setAt = timers.now();
        unsent.put(valueKey, known);
        if (value == null) {
            own.remove(valueKey);
        }
        if (sending == null) {
            sending = timers.schedule(LATENCY_MILLIS, () -> {
                sending = null;
                List<Value> values = new ArrayList<>();
                unsent.forEach((place, changed) -> add(values, place, changed));
                unsent.clear();
                // A connect in the meantime has already sent all values.
                if (!values.isEmpty()) {
                    send(Kind.UPDATE, values, null);
                }
            });
        }
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.SignalReceived signal) {
            String from = signal.clientId();
            if (!signal.local() && from != null && signal.address() == null
                    && signal.type().equals(PresenceMessage.TYPE)) {
                received(from, signal.content());
            }
        } else if (event instanceof ContainerEvent.AudienceChanged changed) {
            if (!changed.present()) {
                left(changed.clientId());
            }
        } else if (event instanceof ContainerEvent.ConnectionChanged changed) {
            if (changed.state() == ConnectionState.CONNECTED) {
                unsent.clear();
                send(Kind.HELLO, all(), null);
            }
        } else if (event instanceof ContainerEvent.Closed) {
            stop();
        }
    }

    private void received(String from, JsonValue content) {
        PresenceMessage message;
        try {
            message = PresenceMessage.read(content);
        } catch (ProtocolException e) {
            return;
        }
        if (message.kind() == Kind.BYE) {
            left(from);
            return;
        }
        Attendee known = attendees.get(message.attendeeId());
        if (message.attendeeId().equals(id) || known == null && attendees.size() >= MAX_ATTENDEES) {
            return;
        }
        // Only a HELLO can change the connection of an attendee. Other messages from another connection are not the
        // attendee's.
        if (known != null && known.status() == Attendee.Status.CONNECTED && !known.clientId().equals(from)
                && message.kind() != Kind.HELLO) {
            return;
        }
        Attendee attendee = known == null ? new Attendee(message.attendeeId(), from) : known;
        boolean news = attendee.connected(from) || known == null;
        attendees.put(attendee.id(), attendee);
        if (message.kind() == Kind.HELLO) {
            send(Kind.STATE, all(), from);
        }
        List<PresenceEvent> events = new ArrayList<>();
        if (news) {
            events.add(new PresenceEvent.AttendeeConnected(attendee));
        }
        for (Value value : message.values()) {
            if (take(attendee, value)) {
                events.add(changed(attendee, value.valueKey()));
            }
        }
        if (message.kind() != Kind.UPDATE) {
            for (ValueKey valueKey : attendee.retain(message.values())) {
                events.add(changed(attendee, valueKey));
            }
        }
        events.forEach(listeners::tell);
    }

    private boolean take(Attendee attendee, Value value) {
        ValueKey valueKey = value.valueKey();
        RemoteValue before = attendee.values().get(valueKey);
        if (before == null ? !attendee.hasRoom(MOST_VALUES) : before.revision() >= value.revision()) {
            return false;
        }
        if (before != null) {
            before.cancel();
        }
        Subscription expiry = value.value() == null || value.ttlMillis() == 0 ? null
                : timers.schedule(value.ttlMillis(), () -> expired(attendee, valueKey, value.revision()));
        attendee.values().put(valueKey, new RemoteValue(value.revision(), value.value(), expiry));
        return value.value() != null || before != null && before.value() != null;
    }

    private void expired(Attendee attendee, ValueKey valueKey, double revision) {
        RemoteValue remote = attendee.values().get(valueKey);
        if (remote != null && remote.revision() == revision && !disposed) {
            attendee.values().put(valueKey, new RemoteValue(revision, null, null));
            listeners.tell(changed(attendee, valueKey));
        }
    }

    /* Several attendees can share one connection. */
    private void left(String clientId) {
        for (Attendee attendee : attendees()) {
            if (attendee.status() == Attendee.Status.CONNECTED && attendee.clientId().equals(clientId)) {
                left(attendee);
            }
        }
    }

    private void left(Attendee attendee) {
        attendee.disconnected(timers.schedule(FORGET_MILLIS, () -> {
            attendee.close();
            attendees.remove(attendee.id());
            listeners.tell(new PresenceEvent.AttendeeForgotten(attendee));
        }));
        listeners.tell(new PresenceEvent.AttendeeDisconnected(attendee));
    }

    private static PresenceEvent changed(Attendee attendee, ValueKey valueKey) {
        return new PresenceEvent.ValueChanged(attendee, valueKey.workspace(), valueKey.name(), valueKey.key());
    }

    private List<Value> all() {
        own.values().removeIf(this::expired);
        List<Value> values = new ArrayList<>();
        own.forEach((valueKey, value) -> add(values, valueKey, value));
        return values;
    }

    private boolean expired(LocalValue value) {
        return value.ttlMillis > 0 && value.setAt + value.ttlMillis <= timers.now();
    }

    /** Adds a value with its remaining time to live. An expired one is sent as deleted. */
    private void add(List<Value> values, ValueKey valueKey, LocalValue value) {
        boolean expired = expired(value);
        double left = value.ttlMillis == 0 || expired ? 0 : value.setAt + value.ttlMillis - timers.now();
        values.add(new Value(valueKey, value.revision, expired ? null : value.value, left));
    }

    private void send(Kind kind, List<Value> values, @Nullable String target) {
        if (container.connectionState() != ConnectionState.CONNECTED) {
            return;
        }
        JsonValue content = new PresenceMessage(kind, id, values).toJson();
        if (target == null) {
            container.signal(PresenceMessage.TYPE, content);
        } else {
            container.signal(PresenceMessage.TYPE, content, target);
        }
    }

    private void stop() {
        disposed = true;
        subscription.cancel();
        if (sending != null) {
            sending.cancel();
            sending = null;
        }
        attendees.values().forEach(Attendee::close);
    }
}
