package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/**
 * An event with its causal metadata.
 *
 * @param dot   the replica and its number for the event, from 1 without gaps
 * @param seen  all events that the replica had applied before, including its own
 * @param stamp a timestamp of the same replica, later than those of all events in {@code seen}
 * @param event the event
 * @param <E>   the type of events
 */
public record EventEnvelope<E>(Dot dot, VersionVector seen, Stamp stamp, E event) {
    public EventEnvelope {
        if (seen.get(dot.replica()) != dot.counter() - 1 || !stamp.replica().equals(dot.replica())) {
            throw new IllegalArgumentException("event " + dot.counter() + " of " + dot.replica()
                    + " must follow all earlier events of its replica and have a stamp of that replica");
        }
    }

    /** Returns whether neither event was created with knowledge of the other. */
    public boolean concurrentWith(EventEnvelope<E> other) {
        return !seen.contains(other.dot) && !other.seen.contains(dot) && !dot.equals(other.dot);
    }

    /** Returns the same metadata with another form of the event. */
    <F> EventEnvelope<F> with(F other) {
        return new EventEnvelope<>(dot, seen, stamp, other);
    }

    /** {@code {"counter":…,"seen":{…},"stamp":[…],"event":…}}; the stamp names the replica. */
    static JsonObject write(EventEnvelope<JsonValue> encoded) {
        return JsonObject.builder().put("counter", encoded.dot.counter()).put("seen", encoded.seen.toJson())
                .put("stamp", encoded.stamp.toJson()).put("event", encoded.event).build();
    }

    /** Decodes the metadata, and leaves the event encoded. */
    static EventEnvelope<JsonValue> read(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "event");
        Stamp stamp = Stamp.read(object.require("stamp"), "stamp");
        Dot dot = new Dot(stamp.replica(), object.integer("counter", 1, Integer.MAX_VALUE));
        VersionVector seen = VersionVector.read(object.require("seen"), "seen");
        if (seen.get(dot.replica()) != dot.counter() - 1) {
            throw new ProtocolException("event " + dot.counter() + " of its replica has seen "
                    + seen.get(dot.replica()) + " of them");
        }
        return new EventEnvelope<>(dot, seen, stamp, object.require("event"));
    }
}
