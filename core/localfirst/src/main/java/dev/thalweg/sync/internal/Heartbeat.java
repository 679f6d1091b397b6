package dev.thalweg.sync.internal;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Timeouts;
import org.jspecify.annotations.Nullable;

/**
 * A message that the server sends at regular intervals to clients that request it when they join, because browsers hide
 * the pings of a WebSocket: {@code {"type":"heartbeat","now","bytes"}}. A client that receives nothing for longer than
 * {@link #timeout} considers the connection lost.
 *
 * @param now the server's clock in milliseconds since 1970
 * @param bytes the size of the next message if it is large, otherwise 0; a browser reports a message only after all of
 *              it has arrived
 */
public record Heartbeat(double now, int bytes) {
    /** The interval between two heartbeats in milliseconds. */
    public static final int INTERVAL_MILLIS = 12_000;
    /** The size in bytes from which on a message is announced by a heartbeat. */
    public static final int LARGE = 32 * 1024;
    private static final String TYPE = "heartbeat";

    /** Returns the message as JSON. */
    public JsonObject toJson() {
        JsonObject.Builder message = JsonObject.builder().put("type", TYPE).put("now", now);
        return (bytes == 0 ? message : message.put("bytes", bytes)).build();
    }

    /** Reads {@link #toJson}. Returns null if it is another message. */
    public static @Nullable Heartbeat read(JsonValue message) {
        if (message instanceof JsonObject object && object.get("type") instanceof JsonString type
                && type.value().equals(TYPE) && object.get("now") instanceof JsonNumber now) {
            return new Heartbeat(now.value(),
                    object.get("bytes") instanceof JsonNumber bytes ? (int) bytes.value() : 0);
        }
        return null;
    }

    /** Returns the time in milliseconds within which a message must arrive after the server has sent {@code bytes}. */
    public static double timeout(double bytes) {
        return 3 * INTERVAL_MILLIS + Timeouts.transfer(bytes);
    }

    /** Adds a request for heartbeats to a join message. */
    public static JsonObject ask(JsonObject join) {
        return join.with(TYPE, JsonValue.of(true));
    }

    /** Returns whether a join message requests heartbeats. */
    public static boolean isAskedFor(JsonValue join) {
        return join instanceof JsonObject object && object.get(TYPE) instanceof JsonBoolean wanted && wanted.value();
    }
}
