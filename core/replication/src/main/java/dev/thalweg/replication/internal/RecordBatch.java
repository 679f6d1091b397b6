package dev.thalweg.replication.internal;

import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The records of one append as bytes: each with its length and checksum, 32 bits each with the high byte first. */
final class RecordBatch {
    private static final int HEADER = 8;

    private RecordBatch() {}

    /** @param before the version of the stream without these records */
    static byte[] encode(int before, List<byte[]> records) {
        int length = 0;
        for (byte[] record : records) {
            length += HEADER + record.length;
        }
        byte[] bytes = new byte[length];
        int at = 0;
        int version = before;
        for (byte[] record : records) {
            put(bytes, at, record.length);
            put(bytes, at + 4, JournalLimits.checksum(++version, record));
            System.arraycopy(record, 0, bytes, at + HEADER, record.length);
            at += HEADER + record.length;
        }
        return bytes;
    }

    /**
     * Decodes the records, or returns none if their lengths do not fit.
     *
     * @param last the version of the last one
     */
    static List<JournalEntry> decode(byte[] bytes, int last) {
        List<Integer> starts = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += HEADER + get(bytes, at)) {
            if (bytes.length - at < HEADER || get(bytes, at) < 0 || get(bytes, at) > bytes.length - at - HEADER) {
                return new ArrayList<>();
            }
            starts.add(at);
        }
        List<JournalEntry> entries = new ArrayList<>();
        int version = last - starts.size();
        for (int at : starts) {
            entries.add(JournalLimits.entry(++version,
                    Arrays.copyOfRange(bytes, at + HEADER, at + HEADER + get(bytes, at)), get(bytes, at + 4)));
        }
        return entries;
    }

    private static void put(byte[] bytes, int at, int value) {
        for (int i = 0; i < 4; i++) {
            bytes[at + i] = (byte) (value >> (24 - 8 * i));
        }
    }

    private static int get(byte[] bytes, int at) {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            value = (value << 8) | (bytes[at + i] & 0xFF);
        }
        return value;
    }
}
