package dev.thalweg.lz4.internal;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.ColumnJson;
import java.util.Arrays;

/**
 * The smallest binary JSON encoding: {@link CompactJson} for small values, and LZ4-compressed {@link ColumnJson} for
 * others if that is smaller. Each value has exactly one encoding.
 */
public final class PackedJson {
    /*
     * The first byte distinguishes this from CompactJson's version 1. The length of the columns (four bytes,
     * little-endian) and an LZ4 block follow.
     */
    private static final int VERSION = 2;
    private static final int HEADER = 5;

    /* Smaller values rarely contain enough repetition. */
    private static final int SMALL = 1024;

    /* The maximum compression ratio of an LZ4 block. */
    private static final int MOST_FROM_ONE = 255;

    private PackedJson() {}

    /** Returns the encoded value. */
    public static byte[] encode(JsonValue value) {
        byte[] compact = CompactJson.encode(value);
        if (compact.length < SMALL) {
            return compact;
        }
        byte[] columns = ColumnJson.encode(value);
        if (columns.length > compact.length) {
            return compact; // so that limits on the compact size also hold for the columns
        }
        byte[] block = Lz4Block.compress(columns);
        if (block.length == columns.length || HEADER + block.length >= compact.length) {
            return compact;
        }
        byte[] packed = new byte[HEADER + block.length];
        packed[0] = VERSION;
        for (int i = 0; i < 4; i++) {
            packed[1 + i] = (byte) (columns.length >>> 8 * i);
        }
        System.arraycopy(block, 0, packed, HEADER, block.length);
        return packed;
    }

    /**
     * Decodes a value and rejects bytes that {@link #encode} would not have produced.
     *
     * @param limits the length limit is in bytes, compressed and decompressed
     * @throws ProtocolException if the bytes are not valid or exceed a limit
     */
    public static JsonValue decode(byte[] bytes, JsonLimits limits) throws ProtocolException {
        if (bytes.length < HEADER || bytes[0] != VERSION) {
            JsonValue value = CompactJson.decode(bytes, limits);
            return bytes.length < SMALL ? value : requireCanonical(value, bytes);
        }
        int length = Lz4Block.word(bytes, 1);
        if (length < 0 || length > limits.maxLength() || length / MOST_FROM_ONE > bytes.length) {
            throw new ProtocolException("packed JSON has " + bytes.length + " bytes, decompressed " + length
                    + ", the limit is " + limits.maxLength());
        }
        byte[] columns = Lz4Block.decompress(bytes, HEADER, bytes.length, length);
        return requireCanonical(ColumnJson.decode(columns, limits.maxDepth()), bytes);
    }

    private static JsonValue requireCanonical(JsonValue value, byte[] bytes) throws ProtocolException {
        if (!Arrays.equals(encode(value), bytes)) {
            throw new ProtocolException("packed JSON is not canonical");
        }
        return value;
    }
}
