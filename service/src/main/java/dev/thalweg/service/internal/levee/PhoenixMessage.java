package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import org.jspecify.annotations.Nullable;

/**
 * A message of Phoenix Channels: {@code [joinRef, ref, topic, event, payload]}.
 *
 * @param joinRef identifies the client's {@code phx_join}; null for messages to the socket and for broadcasts
 * @param ref identifies a request and its reply, or null
 * @param payload usually an object
 */
record PhoenixMessage(@Nullable String joinRef, @Nullable String ref, String topic, String event, RawJson payload) {
    static final RawJson EMPTY = new RawJson("{}");

    private static final RawJson OK = new RawJson("{\"status\":\"ok\",\"response\":{}}");

    /** Reads the JSON form. */
    static PhoenixMessage read(String text, JsonLimits limits) throws ProtocolException {
        JsonReader reader = new JsonReader(text, limits);
        reader.beginArray();
        PhoenixMessage message = new PhoenixMessage(next(reader).stringOrNull(), next(reader).stringOrNull(),
                next(reader).string(), next(reader).string(), next(reader).raw());
        if (reader.nextElement()) {
            throw new ProtocolException("a message has 5 elements");
        }
        reader.end();
        return message;
    }

    private static JsonReader next(JsonReader reader) throws ProtocolException {
        if (!reader.nextElement()) {
            throw new ProtocolException("a message has 5 elements");
        }
        return reader;
    }

    /** Returns the successful reply to this message. */
    PhoenixMessage ok() {
        return new PhoenixMessage(joinRef, ref, topic, "phx_reply", OK);
    }

    /** Returns the reply that rejects this message. */
    PhoenixMessage error(String reason) {
        return new PhoenixMessage(joinRef, ref, topic, "phx_reply",
                new RawJson("{\"status\":\"error\",\"response\":{\"reason\":\"" + reason + "\"}}"));
    }
}
