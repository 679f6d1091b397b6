package dev.thalweg.dds.counter.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** Validates integers that a double represents exactly. */
public final class SafeInteger {
    /** The largest one, JavaScript's {@code Number.MAX_SAFE_INTEGER}. */
    public static final double MAX = 9007199254740991.0;

    private SafeInteger() {}

    /**
     * Returns the number in a JSON value.
     *
     * @param what the name of the value in error messages
     * @throws ProtocolException if it is not an integer or is out of range
     */
    static double number(JsonValue value, String what) throws ProtocolException {
        double number = JsonCasts.number(value, what);
        if (number != Math.floor(number) || Math.abs(number) > MAX) {
            throw new ProtocolException(
                    what + " must be an integer between -(2^53 - 1) and 2^53 - 1, was " + value.toJson());
        }
        return number;
    }
}
