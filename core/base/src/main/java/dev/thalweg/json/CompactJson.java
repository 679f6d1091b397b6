package dev.thalweg.json;

import dev.thalweg.json.internal.CompactCodec;

/**
 * A compact binary JSON encoding that is unique: each value has exactly one encoding. Members keep their order, so two
 * values have equal bytes exactly if they have equal JSON text.
 */
public final class CompactJson {
    private CompactJson() {}

    /** Returns the encoded value. */
    public static byte[] encode(JsonValue value) {
        return CompactCodec.encode(value);
    }

    /**
     * Decodes a value and rejects bytes that {@link #encode} would not have produced.
     *
     * @param limits the length limit is in bytes
     * @throws ProtocolException if the bytes are not valid or exceed a limit
     */
    public static JsonValue decode(byte[] bytes, JsonLimits limits) throws ProtocolException {
        return CompactCodec.decode(bytes, limits);
    }
}
