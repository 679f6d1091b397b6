package dev.thalweg.server.internal.http.rest;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** A compressed part of a response. Parts can be joined to the format gzip without compressing them again. Immutable. */
public final class Deflated {
    /** Higher levels take twice as long, and save a few percent. */
    public static final int LEVEL = 5;

    /* RFC 1952: no name, no time, and an unknown operating system. */
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    private static final byte[] EMPTY_FINAL_BLOCK = {3, 0};
    /* The polynomial of CRC-32. As in a checksum, the highest bit is the coefficient of 1. */
    private static final int POLYNOMIAL = 0xedb88320;
    private static final int X_TO_THE_8 = 1 << 23;

    /* They end at a whole byte, and none is marked as final. */
    private final byte[] blocks;
    private final int checksum;
    private final int length;

    /** Compresses some bytes, which takes about 15 ms for each MB. */
    Deflated(byte[] bytes) {
        length = bytes.length;
        CRC32 crc = new CRC32();
        crc.update(bytes);
        checksum = (int) crc.getValue();
        try (Deflater deflater = new Deflater(LEVEL, true)) {
            deflater.setInput(bytes);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] buffer = new byte[16 * 1024];
            for (int count = buffer.length; count == buffer.length || !deflater.needsInput();) {
                count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                out.write(buffer, 0, count);
            }
            blocks = out.toByteArray();
        }
    }

    /** Returns whether a value of the header {@code accept-encoding} permits gzip. */
    static boolean isAccepted(@Nullable String encodings) {
        for (String encoding : String.valueOf(encodings).toLowerCase(Locale.ROOT).replace(" ", "").split(",", -1)) {
            if (encoding.equals("gzip") || encoding.startsWith("gzip;")) {
                return !encoding.matches("gzip;q=0(\\.0*)?");
            }
        }
        return false;
    }

    /** Returns some parts, one after the other, in the format gzip. */
    static byte[] gzip(Deflated... parts) {
        ByteBuffer all = ByteBuffer.allocate(HEADER.length + Arrays.stream(parts).mapToInt(Deflated::size).sum()
                + EMPTY_FINAL_BLOCK.length + 2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).put(HEADER);
        int checksum = 0;
        int length = 0;
        for (Deflated part : parts) {
            all.put(part.blocks);
            checksum = shifted(checksum, part.length) ^ part.checksum;
            length += part.length;
        }
        return all.put(EMPTY_FINAL_BLOCK).putInt(checksum).putInt(length).array();
    }

    /** Returns the number of compressed bytes. */
    int size() {
        return blocks.length;
    }

    /** Returns the number of original bytes. */
    int length() {
        return length;
    }

    /** Returns the original bytes, followed by others. */
    byte[] inflate(byte[] following) {
        byte[] all = new byte[length + following.length];
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(blocks);
            for (int done = 0; done < length;) {
                done += inflater.inflate(all, done, length - done);
            }
        } catch (DataFormatException e) {
            throw new IllegalStateException(e);
        }
        System.arraycopy(following, 0, all, length, following.length);
        return all;
    }

    /* Returns what a checksum contributes to that of a longer text: its product with x^8 for each further byte. */
    private static int shifted(int checksum, int bytes) {
        int result = checksum;
        for (int rest = bytes, power = X_TO_THE_8; rest > 0; rest >>= 1, power = product(power, power)) {
            result = (rest & 1) == 0 ? result : product(result, power);
        }
        return result;
    }

    private static int product(int one, int other) {
        int sum = 0;
        for (int terms = one, multiple = other; terms != 0; terms <<= 1) {
            sum ^= terms < 0 ? multiple : 0;
            multiple = multiple >>> 1 ^ ((multiple & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return sum;
    }
}
