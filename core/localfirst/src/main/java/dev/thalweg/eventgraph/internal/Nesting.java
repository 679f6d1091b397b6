package dev.thalweg.eventgraph.internal;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.JsonDepth;

/** The nesting limit for values in documents. */
public final class Nesting {
    /** The limit for a single value, without the objects and arrays around it in messages and files. */
    public static final int MAX = JsonLimits.DEFAULT.maxDepth();

    private Nesting() {}

    /**
     * Checks the nesting of a local value.
     *
     * @throws IllegalArgumentException if it exceeds the limit
     */
    public static void require(JsonValue value) {
        JsonDepth.require(value, MAX);
    }

    /**
     * Checks the nesting of a received value and returns the value.
     *
     * @throws ProtocolException if it exceeds the limit
     */
    public static JsonValue check(JsonValue value) throws ProtocolException {
        if (JsonDepth.exceeds(value, MAX)) {
            throw new ProtocolException("a value has more than " + MAX + " nested arrays and objects");
        }
        return value;
    }
}
