package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.json.internal.Fault;

/** The wrapper around each value of a map or directory in Fluid's operations and summaries. */
public final class PlainValue {
    /** The only supported type. Types that Fluid wrote before 2018 are rejected. */
    public static final String PLAIN = "Plain";

    private static final JsonValue PLAIN_TYPE = JsonValue.of(PLAIN);

    private PlainValue() {}

    /** Wraps a value. */
    public static JsonObject wrap(JsonValue value) {
        return JsonObject.of("type", PLAIN_TYPE, "value", value);
    }

    /** Writes a member with a wrapped value whose text is known. */
    public static JsonWriter write(JsonWriter out, String key, RawJson value) {
        return out.name(key).beginObject().name("type").string(PLAIN).name("value").raw(value).endObject();
    }

    /**
     * Unwraps a value. A wrapper without a value, which is how JavaScript serializes {@code undefined}, is read as
     * null.
     *
     * @throws ProtocolException if the type is not {@link #PLAIN}
     */
    public static JsonValue unwrap(JsonObject wrapper) throws ProtocolException {
        String type = wrapper.string("type");
        if (!type.equals(PLAIN)) {
            // Fluid's oldest clients wrote the type Shared.
            throw (type.equals("Shared") ? Fault.UNSUPPORTED : Fault.MALFORMED)
                    .exception("a value must be of type " + PLAIN + ", was " + type);
        }
        JsonValue value = wrapper.get("value");
        return value == null ? JsonNull.NULL : value;
    }
}
