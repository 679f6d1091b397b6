package dev.thalweg.crdt;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * A last-writer-wins register: a value with a timestamp, of which the latest wins. If two values have the same
 * timestamp, which only happens if a replica id was used twice, the one with the greatest JSON text wins, so that
 * replicas converge.
 */
public final class LWWRegister implements Lattice<LWWRegister> {
    private final Stamp stamp;
    private final JsonValue value;

    private LWWRegister(Stamp stamp, JsonValue value) {
        this.stamp = stamp;
        this.value = value;
    }

    /** Creates a register, which is also the delta that writes it. */
    public static LWWRegister of(Stamp stamp, JsonValue value) {
        return new LWWRegister(stamp, value);
    }

    /**
     * Replaces the value.
     *
     * @return the delta, which is always later than this register
     */
    public LWWRegister assign(JsonValue newValue, double time, String replica) {
        return new LWWRegister(Stamp.after(stamp, time, replica), newValue);
    }

    /** Returns the timestamp of the value. */
    public Stamp stamp() {
        return stamp;
    }

    /** Returns the value. */
    @Override
    public JsonValue value() {
        return value;
    }

    @Override
    public LWWRegister join(LWWRegister other) {
        return compare(other) >= 0 ? this : other;
    }

    @Override
    public boolean covers(LWWRegister other) {
        return compare(other) >= 0;
    }

    /** Returns {@code {"stamp":[…],"value":…}}. The members of the value keep their order. */
    @Override
    public JsonObject toJson() {
        return JsonObject.of("stamp", stamp.toJson(), "value", value);
    }

    /**
     * Decodes a register.
     *
     * @param what the name of the value for the error message
     */
    public static LWWRegister read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = StrictJson.object(json, 2, what);
        return new LWWRegister(Stamp.read(object.require("stamp"), what + ".stamp"), object.require("value"));
    }

    /**
     * Returns a decoder that rejects registers with a later timestamp, because they would win permanently.
     *
     * @param latest the latest accepted time
     */
    public static Reader<LWWRegister> until(double latest) {
        return (json, what) -> {
            LWWRegister register = read(json, what);
            if (register.stamp.time() > latest) {
                throw new ProtocolException(what + ".stamp time must be at most " + JsonValue.of(latest).toJson()
                        + ", was " + JsonValue.of(register.stamp.time()).toJson());
            }
            return register;
        };
    }

    private int compare(LWWRegister other) {
        int byStamp = stamp.compareTo(other.stamp);
        return byStamp != 0 ? byStamp : MaxRegister.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof LWWRegister that && compare(that) == 0;
    }

    @Override
    public int hashCode() {
        return stamp.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }
}
