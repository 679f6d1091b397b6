package dev.thalweg.service.internal.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes values to a growing array of bytes. Numbers are in big-endian order; texts are UTF-8 after their length. */
final class MessageWriter {
    private static final int INITIAL = 512;

    private byte[] bytes;
    private int size;

    MessageWriter() {
        this(INITIAL);
    }

    /** @param capacity expected number of bytes */
    MessageWriter(int capacity) {
        bytes = new byte[capacity];
    }

    int size() {
        return size;
    }

    MessageWriter flag(boolean value) {
        return number((byte) (value ? 1 : 0));
    }

    MessageWriter number(byte value) {
        grow(1);
        bytes[size++] = value;
        return this;
    }

    MessageWriter number(int value) {
        grow(Integer.BYTES);
        ByteBuffer.wrap(bytes).putInt(size, value);
        size += Integer.BYTES;
        return this;
    }

    MessageWriter number(long value) {
        grow(Long.BYTES);
        ByteBuffer.wrap(bytes).putLong(size, value);
        size += Long.BYTES;
        return this;
    }

    MessageWriter text(@Nullable String text) {
        return text == null ? number(-1) : bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes an array after its length. */
    MessageWriter bytes(byte[] value) {
        number(value.length);
        return raw(value, 0, value.length);
    }

    /** Writes a part of an array without its length. */
    MessageWriter raw(byte[] value, int from, int length) {
        grow(length);
        System.arraycopy(value, from, bytes, size, length);
        size += length;
        return this;
    }

    /** Replaces a number that was written before. */
    void replace(int at, int value) {
        ByteBuffer.wrap(bytes).putInt(at, value);
    }

    private void grow(int more) {
        int needed = Math.addExact(size, more);
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(2L * bytes.length, Integer.MAX_VALUE - 8)));
        }
    }

    /** Returns the bytes. Nothing may be written afterwards. */
    byte[] toBytes() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    /** Returns a reader of the written bytes, which is valid until the next change. */
    MessageReader reader() {
        return new MessageReader(bytes, 0, size);
    }

    /** Removes the first bytes. */
    void removeFirst(int count) {
        size -= count;
        if (size == 0 && bytes.length > 1 << 20) {
            bytes = new byte[INITIAL];
        } else {
            System.arraycopy(bytes, count, bytes, 0, size);
        }
    }
}
