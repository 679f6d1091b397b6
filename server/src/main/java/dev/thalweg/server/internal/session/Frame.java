package dev.thalweg.server.internal.session;

import dev.thalweg.bytes.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A frame that is encoded once and written to any number of connections. */
public final class Frame {
    private final byte[] bytes;
    private final boolean binary;
    private @Nullable Map<Object, Object> conversions;

    /** Encodes a text. */
    public Frame(String text) {
        // The JDK's encoder is several times faster. It differs only for unpaired surrogates, which neither WebSocket
        // texts nor the JSON writer's output contain.
        this(text.getBytes(StandardCharsets.UTF_8), false);
    }

    private Frame(byte[] bytes, boolean binary) {
        this.bytes = bytes;
        this.binary = binary;
    }

    /** Returns a text frame. The UTF-8 bytes must not be modified afterwards. */
    public static Frame text(byte[] bytes) {
        return new Frame(bytes, false);
    }

    /** Returns a binary frame. The bytes must not be modified afterwards. */
    public static Frame binary(byte[] bytes) {
        return new Frame(bytes, true);
    }

    /** Returns whether this is a binary frame and not a text. */
    public boolean isBinary() {
        return binary;
    }

    /**
     * Returns this frame in another protocol. It is converted for the first connection that uses the protocol, and
     * stored for the others.
     *
     * @param protocol identifies the protocol and the type of the result
     */
    @SuppressWarnings("unchecked")
    public synchronized <T> T in(Object protocol, Function<Frame, T> conversion) {
        if (conversions == null) {
            conversions = new HashMap<>(2);
        }
        return (T) conversions.computeIfAbsent(protocol, absent -> conversion.apply(this));
    }

    /** Returns the bytes, UTF-8 for a text. They must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public String toString() {
        return Utf8.decode(bytes);
    }
}
