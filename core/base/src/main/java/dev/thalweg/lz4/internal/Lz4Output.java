package dev.thalweg.lz4.internal;

import dev.thalweg.json.ProtocolException;

/** The output buffer of a decompression, with a size limit. */
class Lz4Output {
    /** Only counts the bytes. */
    static final class Counter extends Lz4Output {
        Counter(int limit) {
            super(0, limit);
        }

        @Override
        void append(byte[] source, int from, int length) throws ProtocolException {
            super.require(length);
            super.size += length;
        }

        @Override
        void repeat(int distance, int length) throws ProtocolException {
            super.require(length);
            super.size += length;
        }
    }

    /* For short ranges a loop is faster than System.arraycopy, especially in JavaScript. */
    private static final int FEW = 24;
    private static final int MANY = 8 * FEW;

    private final int limit;
    private byte[] bytes;
    private int size;

    /**
     * Creates an empty buffer.
     *
     * @param guess the expected size in bytes
     * @param limit the maximum size in bytes
     */
    Lz4Output(int guess, int limit) {
        this.limit = limit;
        this.bytes = new byte[Math.min(guess, limit)];
    }

    int limit() {
        return limit;
    }

    int size() {
        return size;
    }

    /** Returns the content. Nothing may be appended afterwards. */
    byte[] bytes() {
        return size == bytes.length ? bytes : resized(size);
    }

    /** Returns the checksum of the content. */
    int hash() {
        return XxHash32.hash(bytes, 0, size);
    }

    void append(byte[] source, int from, int length) throws ProtocolException {
        reserve(length);
        byte[] out = bytes;
        int to = size;
        if (length > FEW) {
            System.arraycopy(source, from, out, to, length);
        } else {
            for (int i = 0; i < length; i++) {
                out[to + i] = source[from + i];
            }
        }
        size = to + length;
    }

    /**
     * Appends bytes that start {@code distance} bytes before the end. If the length exceeds the distance, they repeat.
     */
    void repeat(int distance, int length) throws ProtocolException {
        if (distance == 0 || distance > size) {
            throw new ProtocolException("lz4: a match reaches " + distance + " bytes back, there are " + size);
        }
        reserve(length);
        byte[] out = bytes;
        int to = size;
        int from = to - distance;
        if (length > FEW && distance > FEW || length > MANY) {
            // Everything copied so far can be copied again, which doubles the amount each time.
            int done = 0;
            while (done < length) {
                int count = Math.min(distance + done, length - done);
                System.arraycopy(out, from, out, to + done, count);
                done += count;
            }
        } else {
            for (int i = 0; i < length; i++) {
                out[to + i] = out[from + i];
            }
        }
        size = to + length;
    }

    private void require(int more) throws ProtocolException {
        if (more > limit - size) {
            throw new ProtocolException("lz4: the content exceeds the limit of " + limit + " bytes");
        }
    }

    private void reserve(int more) throws ProtocolException {
        require(more);
        if (size + more > bytes.length) {
            int doubled = bytes.length > limit / 2 ? limit : 2 * bytes.length;
            bytes = resized(Math.max(doubled, size + more));
        }
    }

    /* In JavaScript, Arrays.copyOf copies each byte by itself. */
    private byte[] resized(int length) {
        byte[] copy = new byte[length];
        System.arraycopy(bytes, 0, copy, 0, size);
        return copy;
    }
}
