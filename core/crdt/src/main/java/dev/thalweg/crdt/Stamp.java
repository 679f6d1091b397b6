package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * The timestamp of a write, created by a hybrid logical clock: later than everything the writer had seen, and close to
 * its time. The caller chooses the unit of time: a {@code HybridClock} uses milliseconds, documents of a service use
 * sequence numbers.
 *
 * @param time    an integer from 0 to 2^53 - 1
 * @param count   distinguishes writes at the same time, from 0
 * @param replica the replica that wrote
 */
public record Stamp(double time, int count, String replica) implements Comparable<Stamp> {
    public Stamp {
        if (!(time >= 0 && time <= GCounter.MAX) || time != Math.floor(time) || count < 0) {
            throw new IllegalArgumentException(
                    "time and count of a stamp must be at least 0 and the time at most 2^53 - 1, were "
                            + JsonValue.of(time).toJson()
                            + " and " + count);
        }
        time = time == 0 ? 0 : time;
        Replicas.require(replica);
    }

    /**
     * Returns the timestamp for a new write.
     *
     * @param seen    the latest known timestamp of the overwritten value, or null
     * @param time    the time of the replica
     * @param replica the replica that writes
     * @throws IllegalStateException if there is no later timestamp
     */
    public static Stamp after(@Nullable Stamp seen, double time, String replica) {
        if (seen == null || seen.time < time) {
            return new Stamp(time, 0, replica);
        }
        if (seen.count < Integer.MAX_VALUE) {
            return new Stamp(seen.time, seen.count + 1, replica);
        }
        if (seen.time < GCounter.MAX) {
            return new Stamp(seen.time + 1, 0, replica);
        }
        throw new IllegalStateException("there is no later stamp than " + seen.toJson().toJson());
    }

    @Override
    public int compareTo(Stamp other) {
        if (time != other.time) {
            return time < other.time ? -1 : 1;
        }
        if (count != other.count) {
            return count < other.count ? -1 : 1;
        }
        return replica.compareTo(other.replica);
    }

    /** Returns {@code [<time>,<count>,"<replica>"]}. */
    public JsonArray toJson() {
        return JsonArray.of(JsonValue.of(time), JsonValue.of(count), JsonValue.of(replica));
    }

    /**
     * Decodes a timestamp.
     *
     * @param what the name of the value for the error message
     */
    public static Stamp read(JsonValue json, String what) throws ProtocolException {
        JsonArray array = JsonCasts.array(json, what);
        if (array.size() != 3) {
            throw new ProtocolException(what + " must have 3 elements, had " + array.size());
        }
        return new Stamp(StrictJson.whole(array.get(0), what + " time", 0, GCounter.MAX),
                JsonCasts.integer(array.get(1), what + " count", 0, Integer.MAX_VALUE),
                Replicas.read(JsonCasts.string(array.get(2), what + " replica"), what));
    }
}
