package dev.thalweg.lz4.internal;

import dev.thalweg.json.ProtocolException;
import java.util.Arrays;

/** Compresses and decompresses LZ4 frames, version 1 of the format. */
/*
 * A frame consists of a magic number, a descriptor, blocks with their lengths, and a length of 0. The descriptor states
 * whether blocks may refer to earlier ones, whether blocks and content have checksums, and whether the content size is
 * included; all of this is supported and checked. Fluid does not use skippable frames, dictionaries or concatenated
 * frames, so they are rejected.
 *
 * The encoder writes what Fluid clients write: blocks of up to 4 MB without optional fields. Its blocks are
 * independent, which costs almost nothing at that size.
 */
public final class Lz4Frame {
    private static final int MAGIC = 0x184D2204;
    private static final int VERSION = 0x40;
    private static final int INDEPENDENT = 0x20;
    private static final int BLOCK_CHECKSUMS = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;
    private static final int RESERVED = 0x02;
    private static final int DICTIONARY = 0x01;
    private static final int BLOCKS_OF_4_MB = 0x70;
    private static final int BLOCK = 4 << 20;
    private static final int PLAIN = 0x80000000;

    private Lz4Frame() {}

    /** Returns the compressed frame. */
    public static byte[] encode(byte[] bytes) {
        int blocks = (bytes.length + BLOCK - 1) / BLOCK;
        byte[] out = new byte[7 + 4 * blocks + bytes.length + 4];
        put(out, 0, MAGIC);
        out[4] = VERSION | INDEPENDENT;
        out[5] = BLOCKS_OF_4_MB;
        out[6] = (byte) (XxHash32.hash(out, 4, 6) >>> 8);
        int at = 7;
        int[] table = new int[1 << Lz4Block.HASH_BITS];
        for (int from = 0; from < bytes.length; from += BLOCK) {
            int to = Math.min(bytes.length, from + BLOCK);
            int size = Lz4Block.encode(bytes, from, to, out, at + 4, table, Lz4Block.WORTH_IT);
            if (size < 0) {
                put(out, at, to - from | PLAIN);
                System.arraycopy(bytes, from, out, at + 4, to - from);
                size = to - from;
            } else {
                put(out, at, size);
            }
            at += 4 + size;
        }
        return Arrays.copyOf(out, at + 4);
    }

    /**
     * Decompresses a frame.
     *
     * @param limit the maximum size of the result in bytes
     * @throws ProtocolException if the frame is not valid, is damaged or exceeds the limit
     */
    public static byte[] decode(byte[] frame, int limit) throws ProtocolException {
        Lz4Output out = new Lz4Output(frame.length < limit / 4 ? 4 * frame.length : limit, limit);
        int at = read(frame, out);
        int flags = frame[4];
        if ((flags & CONTENT_SIZE) != 0
                && (Lz4Block.word(frame, 6) != out.size() || Lz4Block.word(frame, 10) != 0)) {
            throw damaged("size");
        }
        if ((flags & CONTENT_CHECKSUM) != 0) {
            require(frame, at, 4);
            if (Lz4Block.word(frame, at) != out.hash()) {
                throw damaged("content");
            }
            at += 4;
        }
        if (at != frame.length) {
            throw damaged("end");
        }
        return out.bytes();
    }

    /**
     * Returns the size of the decompressed frame in bytes, without needing memory for it.
     *
     * @throws ProtocolException if the frame is not valid or exceeds the limit. Not every damage is noticed
     */
    public static int length(byte[] frame, int limit) throws ProtocolException {
        Lz4Output counter = new Lz4Output.Counter(limit);
        var _ = read(frame, counter);
        return counter.size();
    }

    /* Returns the offset after the last block. */
    private static int read(byte[] frame, Lz4Output out) throws ProtocolException {
        require(frame, 0, 7);
        if (Lz4Block.word(frame, 0) != MAGIC) {
            throw new ProtocolException("lz4: not a frame");
        }
        int flags = frame[4] & 0xFF;
        if ((flags & 0xC0) != VERSION || (flags & (RESERVED | DICTIONARY)) != 0) {
            throw new ProtocolException("lz4: flags " + flags + " of a frame are not supported");
        }
        int header = (flags & CONTENT_SIZE) == 0 ? 6 : 14;
        require(frame, header, 1);
        if (frame[header] != (byte) (XxHash32.hash(frame, 4, header) >>> 8)) {
            throw damaged("header");
        }
        return blocks(frame, header + 1, (flags & BLOCK_CHECKSUMS) != 0, out);
    }

    private static int blocks(byte[] frame, int from, boolean checksums, Lz4Output out) throws ProtocolException {
        int at = from;
        while (true) {
            require(frame, at, 4);
            int word = Lz4Block.word(frame, at);
            at += 4;
            if (word == 0) {
                return at;
            }
            int size = word & ~PLAIN;
            require(frame, at, size);
            if ((word & PLAIN) != 0) {
                out.append(frame, at, size);
            } else {
                Lz4Block.decode(frame, at, at + size, out);
            }
            if (checksums) {
                require(frame, at + size, 4);
                if (Lz4Block.word(frame, at + size) != XxHash32.hash(frame, at, at + size)) {
                    throw damaged("block");
                }
                at += 4;
            }
            at += size;
        }
    }

    private static void require(byte[] frame, int at, int bytes) throws ProtocolException {
        if (bytes > frame.length - at) {
            throw new ProtocolException("lz4: the frame is truncated, it has " + frame.length + " bytes");
        }
    }

    private static ProtocolException damaged(String part) {
        return new ProtocolException("lz4: the frame's " + part + " is damaged");
    }

    private static void put(byte[] out, int at, int word) {
        out[at] = (byte) word;
        out[at + 1] = (byte) (word >>> 8);
        out[at + 2] = (byte) (word >>> 16);
        out[at + 3] = (byte) (word >>> 24);
    }
}
