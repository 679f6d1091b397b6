package dev.thalweg.web.internal.natives.util.zip;

import java.util.zip.Checksum;

/** A faster implementation of {@link java.util.zip.CRC32} that processes four bytes at a time ("slicing by 4"). */
public class CRC32 implements Checksum {
    private static final int POLYNOMIAL = 0xEDB88320;

    /* Four tables in sequence: table n has the effect of a byte that n more bytes follow. */
    private static final int[] TABLES = new int[4 << 8];

    static {
        for (int i = 0; i < 256; i++) {
            int sum = i;
            for (int bit = 0; bit < 8; bit++) {
                sum = sum >>> 1 ^ ((sum & 1) == 0 ? 0 : POLYNOMIAL);
            }
            TABLES[i] = sum;
        }
        for (int i = 256; i < TABLES.length; i++) {
            TABLES[i] = TABLES[i - 256] >>> 8 ^ TABLES[TABLES[i - 256] & 0xFF];
        }
    }

    private int sum = -1;

    @Override
    public void update(int value) {
        sum = sum >>> 8 ^ TABLES[(sum ^ value) & 0xFF];
    }

    @Override
    public void update(byte[] bytes) {
        update(bytes, 0, bytes.length);
    }

    @Override
    public void update(byte[] bytes, int from, int count) {
        int[] tables = TABLES;
        int now = sum;
        int at = from;
        int end = from + count;
        for (; at + 4 <= end; at += 4) {
            now ^= bytes[at] & 0xFF | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16 | bytes[at + 3] << 24;
            now = tables[768 + (now & 0xFF)] ^ tables[512 + (now >>> 8 & 0xFF)] ^ tables[256 + (now >>> 16 & 0xFF)]
                    ^ tables[now >>> 24];
        }
        sum = now;
        for (; at < end; at++) {
            update(bytes[at]);
        }
    }

    @Override
    public long getValue() {
        return ~sum & 0xFFFFFFFFL;
    }

    @Override
    public void reset() {
        sum = -1;
    }
}
