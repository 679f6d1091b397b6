package dev.thalweg.service.internal.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link MessageWriter} has written. Throws {@link java.nio.BufferUnderflowException} at the end. */
final class MessageReader {
    private final ByteBuffer buffer;

    MessageReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    MessageReader(byte[] bytes, int from, int length) {
        buffer = ByteBuffer.wrap(bytes, from, length);
    }

    int remaining() {
        return buffer.remaining();
    }

    /** Returns the next number without reading it. */
    int peek() {
        return buffer.getInt(buffer.position());
    }

    boolean flag() {
        return buffer.get() != 0;
    }

    byte number8() {
        return buffer.get();
    }

    int number32() {
        return buffer.getInt();
    }

    long number64() {
        return buffer.getLong();
    }

    String text() {
        String text = textOrNull();
        if (text == null) {
            throw new IllegalArgumentException("a text is missing");
        }
        return text;
    }

    @Nullable
    String textOrNull() {
        int length = buffer.getInt();
        if (length < 0) {
            return null;
        }
        String text = new String(buffer.array(), buffer.position(), length, StandardCharsets.UTF_8);
        buffer.position(buffer.position() + length);
        return text;
    }

    byte[] bytes() {
        byte[] bytes = new byte[buffer.getInt()];
        buffer.get(bytes);
        return bytes;
    }

    /** Copies the next bytes. */
    void transfer(MessageWriter target, int length) {
        target.raw(buffer.array(), buffer.position(), length);
        buffer.position(buffer.position() + length);
    }
}
