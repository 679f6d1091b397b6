package dev.thalweg.lz4.internal;

import dev.thalweg.json.ProtocolException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Compresses and decompresses LZ4 blocks: sequences of literal bytes and matches, which repeat earlier bytes. */
public final class Lz4Block {
    private static final int MIN_MATCH = 4;
    /**
     * The minimum match length for the best compression. Shorter matches save at most one byte and can hide longer
     * ones.
     */
    public static final int WORTH_IT = 5;
    /* The format's rules for the end of a block: no match starts in the last 12 bytes or includes the last 5. */
    private static final int NO_MATCH_FROM = 12;
    private static final int LAST_LITERALS = 5;
    private static final int MAX_DISTANCE = 0xFFFF;
    static final int HASH_BITS = 14;
    private static final int FEWEST_BITS = 8;

    private Lz4Block() {}

    /** Compresses bytes into one block. Returns the same array if the block would not be smaller. */
    public static byte[] compress(byte[] bytes) {
        byte[] block = compress(bytes, bytes.length, WORTH_IT);
        return block == null ? bytes : block;
    }

    /**
     * Compresses the first {@code count} bytes into one block.
     *
     * @param shortest the minimum match length, at least {@link #WORTH_IT}. With 10, text becomes about a fifth larger
     *                 than with 5, in half the time
     * @return null if the block would not be smaller
     */
    public static byte @Nullable [] compress(byte[] bytes, int count, int shortest) {
        byte[] out = new byte[count];
        int bits = Math.min(HASH_BITS, Math.max(FEWEST_BITS, 32 - Integer.numberOfLeadingZeros(count)));
        int size = encode(bytes, 0, count, out, 0, new int[1 << bits], shortest);
        return size < 0 ? null : Arrays.copyOf(out, size);
    }

    /**
     * Decompresses a block.
     *
     * @param from   the first byte of the block
     * @param to     its end, exclusive
     * @param length the expected size of the result
     * @throws ProtocolException if the block is damaged or has another size
     */
    public static byte[] decompress(byte[] block, int from, int to, int length) throws ProtocolException {
        Lz4Output out = new Lz4Output(length, length);
        decode(block, from, to, out);
        if (out.size() != length) {
            throw new ProtocolException("lz4: a block of " + length + " bytes holds " + out.size());
        }
        return out.bytes();
    }

    /** Returns four bytes as a little-endian integer. */
    static int word(byte[] bytes, int at) {
        return bytes[at] & 0xFF | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16 | bytes[at + 3] << 24;
    }

    /**
     * Decompresses a block and appends the result. Matches may refer to output of earlier blocks, as the frame format
     * allows.
     *
     * @param from the first byte of the block
     * @param to   its end, exclusive
     */
    static void decode(byte[] block, int from, int to, Lz4Output out) throws ProtocolException {
        int at = from;
        while (at < to) {
            int token = block[at++] & 0xFF;
            int literals = token >>> 4;
            if (literals == 15) {
                int more;
                do {
                    more = at < to ? block[at++] & 0xFF : -1;
                    literals += more;
                } while (more == 255 && literals <= to);
                if (more < 0) {
                    throw cut(at);
                }
            }
            if (literals > to - at) {
                throw cut(at);
            }
            out.append(block, at, literals);
            at += literals;
            if (at == to) {
                return;
            }
            if (to - at < 2) {
                throw cut(at);
            }
            int distance = block[at] & 0xFF | (block[at + 1] & 0xFF) << 8;
            at += 2;
            int length = (token & 15) + MIN_MATCH;
            if (length == 15 + MIN_MATCH) {
                int more;
                do {
                    more = at < to ? block[at++] & 0xFF : -1;
                    length += more;
                } while (more == 255 && length <= out.limit());
                if (more < 0) {
                    throw cut(at);
                }
            }
            out.repeat(distance, length);
        }
        throw new ProtocolException("lz4: a block must end with literals, at byte " + to);
    }

    /**
     * Compresses a range of bytes into a block.
     *
     * @param table    working memory with a power of two as length
     * @param shortest the minimum match length
     * @return the number of bytes written, or -1 if the block would not be smaller than the input
     */
    static int encode(byte[] bytes, int from, int to, byte[] out, int outFrom, int[] table,
            int shortest) {
        Arrays.fill(table, -1);
        int shift = Integer.numberOfLeadingZeros(table.length) + 1;
        int outLimit = outFrom + (to - from) - 1;
        int put = outFrom;
        int anchor = from;
        int at = from;
        int misses = 0;
        while (at + NO_MATCH_FROM <= to) {
            int slot = slot(bytes, at, shift);
            int match = table[slot];
            table[slot] = at;
            if (match < 0 || at - match > MAX_DISTANCE || word(bytes, match) != word(bytes, at)) {
                // Skip incompressible data in growing steps.
                at += 1 + (misses++ >>> 6);
                continue;
            }
            int distance = at - match;
            int end = at + MIN_MATCH;
            while (end < to - LAST_LITERALS && bytes[end] == bytes[end - distance]) {
                end++;
            }
            int first = at;
            while (first > anchor && first - distance > from && bytes[first - 1] == bytes[first - 1 - distance]) {
                first--;
            }
            if (end - first < shortest) {
                at++;
                continue;
            }
            misses = 0;
            at = first;
            put = sequence(bytes, anchor, at, end - at, distance, out, put, outLimit);
            if (put < 0) {
                return -1;
            }
            // Positions inside a match are rarely useful for later matches, but its end is, especially in text.
            table[slot(bytes, end - 2, shift)] = end - 2;
            at = end;
            anchor = end;
        }
        put = sequence(bytes, anchor, to, 0, 0, out, put, outLimit);
        return put < 0 ? -1 : put - outFrom;
    }

    private static int slot(byte[] bytes, int at, int shift) {
        return word(bytes, at) * 0x9E3779B1 >>> shift;
    }

    /* Writes a sequence. The last one of a block has no match (length is 0). */
    private static int sequence(byte[] bytes, int anchor, int at, int length, int distance, byte[] out, int from,
            int limit) {
        int literals = at - anchor;
        if (from + 1 + literals / 255 + 1 + literals + 2 + length / 255 + 1 > limit) {
            return -1;
        }
        int match = length - MIN_MATCH;
        int put = from;
        out[put++] = (byte) (Math.min(literals, 15) << 4 | (length == 0 ? 0 : Math.min(match, 15)));
        put = rest(literals, out, put);
        System.arraycopy(bytes, anchor, out, put, literals);
        put += literals;
        if (length > 0) {
            out[put++] = (byte) distance;
            out[put++] = (byte) (distance >>> 8);
            put = rest(match, out, put);
        }
        return put;
    }

    /* Writes the part of a length that does not fit into the four bits of the token. */
    private static int rest(int length, byte[] out, int from) {
        int put = from;
        if (length >= 15) {
            int rest = length - 15;
            for (; rest >= 255; rest -= 255) {
                out[put++] = (byte) 255;
            }
            out[put++] = (byte) rest;
        }
        return put;
    }

    private static ProtocolException cut(int at) {
        return new ProtocolException("lz4: a block is truncated at byte " + at);
    }
}
