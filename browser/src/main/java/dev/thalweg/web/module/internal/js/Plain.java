package dev.thalweg.web.module.internal.js;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a plain JavaScript object, such as an event or an outcome. Members whose value is null are omitted. */
public final class Plain {
    private final JsonObject.Builder members = JsonObject.builder();

    private Plain() {}

    /**
     * Starts an event.
     *
     * @param type the name of the event
     */
    public static Plain event(String type) {
        return new Plain().put("type", type);
    }

    /**
     * Starts an event of a data structure.
     *
     * @param type the name of the event
     */
    public static Plain event(String type, ChannelEvent event) {
        return event(type).put("local", event.local());
    }

    /** Starts an outcome. */
    public static Plain outcome(String status) {
        return new Plain().put("status", status);
    }

    /** Starts the outcome of an operation whose result will never be known. */
    public static Plain unknown(String reason) {
        return outcome("unknown").put("reason", reason);
    }

    public static Plain object() {
        return new Plain();
    }

    public Plain put(String name, @Nullable String value) {
        return value == null ? this : put(name, JsonValue.of(value));
    }

    /** Adds an integer with an absolute value of at most 2^53 - 1. */
    public Plain put(String name, long value) {
        return put(name, (double) value);
    }

    public Plain put(String name, double value) {
        return put(name, JsonValue.of(value));
    }

    public Plain put(String name, boolean value) {
        return put(name, JsonValue.of(value));
    }

    Plain put(String name, List<String> values) {
        return put(name, JsonArray.ofStrings(values));
    }

    public Plain put(String name, @Nullable JsonValue value) {
        if (value != null) {
            members.put(name, value);
        }
        return this;
    }

    public JsonObject build() {
        return members.build();
    }
}
