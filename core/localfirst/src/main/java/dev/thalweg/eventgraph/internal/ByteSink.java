package dev.thalweg.eventgraph.internal;

import dev.thalweg.bytes.internal.Ascii;
import java.util.Arrays;
import java.util.zip.CRC32;

/** A growing byte array with writers for the number formats of event files. */
public final class ByteSink {
    /* Shorter ranges are copied byte by byte, see Chars.copy. */
    private static final int SMALL_COPY = 32;

    private byte[] bytes;
    private int size;
    private final CRC32 crc = new CRC32();

    public ByteSink(int capacity) {
        bytes = new byte[capacity];
    }

    public int size() {
        return size;
    }

    /** Returns the backing array, which is longer than the content and is replaced when it grows. */
    public byte[] bytes() {
        return bytes;
    }

    /** Removes everything. */
    public void clear() {
        size = 0;
    }

    /** Removes all but the first {@code count} bytes. */
    public void truncate(int count) {
        size = count;
    }

    /** Reserves capacity for more bytes. */
    public void reserve(int more) {
        if (size + more > bytes.length) {
            byte[] longer = new byte[Math.max(size + more, 2 * bytes.length)];
            System.arraycopy(bytes, 0, longer, 0, size);
            bytes = longer;
        }
    }

    public void add(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    /** Writes a number that is at least 0 in groups of seven bits, lowest first (LEB128). */
    public void number(int value) {
        reserve(5);
        int left = value;
        while (left > 0x7F) {
            bytes[size++] = (byte) (left | 0x80);
            left >>>= 7;
        }
        bytes[size++] = (byte) left;
    }

    /** Writes a number that may be negative, mapped to 0, -1, 1, -2, … (zigzag). */
    public void signed(int value) {
        number(value << 1 ^ value >> 31);
    }

    /** Writes four bytes, little-endian. */
    public void word(int value) {
        reserve(4);
        for (int shift = 0; shift < 32; shift += 8) {
            bytes[size++] = (byte) (value >> shift);
        }
    }

    public void addAll(byte[] more, int from, int count) {
        reserve(count);
        if (count > SMALL_COPY) {
            System.arraycopy(more, from, bytes, size, count);
        } else {
            for (int i = 0; i < count; i++) {
                bytes[size + i] = more[from + i];
            }
        }
        size += count;
    }

    /**
     * Writes a text if it is all ASCII.
     *
     * @return false if it is not; then nothing was written
     */
    public boolean addAscii(String text) {
        reserve(text.length());
        if (!Ascii.encode(text, bytes, size)) {
            return false;
        }
        size += text.length();
        return true;
    }

    public void addAll(ByteSink other) {
        addAll(other.bytes, 0, other.size);
    }

    /** Writes the CRC-32 of everything from {@code from} on, little-endian. */
    public void checksum(int from) {
        crc.reset();
        crc.update(bytes, from, size - from);
        word((int) crc.getValue());
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }
}
