package dev.thalweg.eventgraph.internal;

import dev.thalweg.json.ProtocolException;
import java.util.zip.CRC32;

/** Reads bytes of a range. A read beyond its end throws a {@link ProtocolException} that names what was expected. */
public final class ByteSource {
    private final byte[] bytes;
    private int at;
    private int end;

    public ByteSource(byte[] bytes) {
        this.bytes = bytes;
        end = bytes.length;
    }

    public int at() {
        return at;
    }

    public int left() {
        return end - at;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int next(String what) throws ProtocolException {
        if (at == end) {
            throw new ProtocolException("data ends at byte " + at + ", expected " + what);
        }
        return bytes[at++] & 0xFF;
    }

    public int number(String what, int max) throws ProtocolException {
        int value = 0;
        int shift = 0;
        while (true) {
            int b = next(what);
            if (shift == 28 && b > 0x0F) {
                throw new ProtocolException(what + " at byte " + at + " is too large");
            }
            value |= (b & 0x7F) << shift;
            if (b < 0x80) {
                break;
            }
            shift += 7;
        }
        if (value < 0 || value > max) {
            throw new ProtocolException(what + " before byte " + at + " is above " + max);
        }
        return value;
    }

    public int signed(String what) throws ProtocolException {
        int value = number(what, Integer.MAX_VALUE);
        return value >>> 1 ^ -(value & 1);
    }

    /** Reads four bytes, little-endian. */
    public int word(String what) throws ProtocolException {
        int value = 0;
        for (int shift = 0; shift < 32; shift += 8) {
            value |= next(what) << shift;
        }
        return value;
    }

    /**
     * Skips bytes.
     *
     * @return the index of the first one
     */
    public int skip(int count, String what) throws ProtocolException {
        if (count > end - at) {
            throw new ProtocolException(what + " needs " + count + " bytes, but only " + (end - at) + " are left");
        }
        int from = at;
        at += count;
        return from;
    }

    /** Throws if bytes are left. */
    public void requireEnd(String what) throws ProtocolException {
        if (at < end) {
            throw new ProtocolException(what + " is followed by " + (end - at) + " unexpected bytes");
        }
    }

    /** Reads a CRC-32 and compares it with that of the bytes from {@code from} to here. */
    public void checksum(int from, String what) throws ProtocolException {
        CRC32 crc = new CRC32();
        crc.update(bytes, from, at - from);
        if (word("a checksum") != (int) crc.getValue()) {
            throw new ProtocolException("wrong checksum of " + what);
        }
    }

    /** Returns a source for {@code count} bytes of the same array. */
    public ByteSource part(int from, int count) {
        ByteSource part = new ByteSource(bytes);
        part.at = from;
        part.end = from + count;
        return part;
    }
}
