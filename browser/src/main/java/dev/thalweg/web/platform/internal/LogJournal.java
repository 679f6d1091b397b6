package dev.thalweg.web.platform.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** A journal in one file that is also kept in memory, for the streams of one document. */
/*
 * The file has a header and then an entry for each write. All numbers have four bytes and are little-endian:
 *
 *   length of the rest without the checksum, checksum of the rest (CRC-32)
 *   kind, version, length of the stream's name, name in UTF-8
 *   for each record, or for the snapshot: length, bytes
 *
 * Entries that a crash left incomplete are ignored, and so are damaged ones and a damaged header. The next write then
 * replaces the file, as truncating and deleting always do.
 */
public final class LogJournal implements Journal {
    private static final byte[] HEADER = Utf8.encode("thalweg journal 1\n");
    private static final byte[] EMPTY = {};
    private static final int PAGE = 1_000;
    /* The kinds of entries. A stream starts after the version, as if earlier records had been truncated. */
    private static final int START = 1;
    private static final int APPEND = 2;
    private static final int SAVE = 3;

    private final MemoryJournal memory = new MemoryJournal();
    private final LogFile file;
    private boolean replaces;
    private boolean whole = true;

    /** The file. Calls take effect in order. After one has failed, all others do until {@link #replace} succeeds. */
    public interface LogFile {
        /** Appends bytes. The outcome succeeds when they are on disk. */
        void append(byte[] bytes, Outcome<Boolean> outcome);

        /** Replaces the content, completely or not at all. The outcome succeeds when it is on disk. */
        void replace(byte[] bytes, Outcome<Boolean> outcome);
    }

    /**
     * Opens a journal.
     *
     * @param content of the file; empty if it does not exist
     * @throws ProtocolException if the file is a journal of another version
     */
    public LogJournal(LogFile file, byte[] content) throws ProtocolException {
        this.file = file;
        replaces = content.length == 0;
        if (!replaces) {
            byte[] header = Arrays.copyOf(content, HEADER.length);
            whole = Arrays.equals(HEADER, header);
            byte version = header[HEADER.length - 2];
            header[HEADER.length - 2] = '1';
            if (version > '1' && version <= '9' && Arrays.equals(HEADER, header)) {
                throw new ProtocolException("the file is not a journal of this version");
            }
            recover(content);
        }
    }

    /** Returns whether all entries of the file were intact when it was opened. */
    public boolean isWhole() {
        return whole;
    }

    private void recover(byte[] content) {
        int place = HEADER.length;
        while (place < content.length) {
            if (intact(content, place)) {
                int end = end(content, place);
                apply(content, place + 8, end);
                place = end;
            } else {
                whole = false;
                place = afterDamage(content, place);
            }
        }
        replaces = !whole;
    }

    private static boolean intact(byte[] content, int place) {
        int end = end(content, place);
        return end > 0 && number(content, place + 4) == checksum(content, place + 8, end - place - 8);
    }

    /* Returns where an entry ends according to its length, or -1 if that is impossible. */
    private static int end(byte[] content, int place) {
        int rest = content.length - place - 8;
        int length = rest < 12 ? -1 : number(content, place);
        return length < 12 || length > rest ? -1 : place + 8 + length;
    }

    /* Returns where the next intact entry starts. The length of the damaged one may be wrong. */
    private static int afterDamage(byte[] content, int damaged) {
        int end = end(content, damaged);
        if (end == content.length || end > 0 && intact(content, end)) {
            return end;
        }
        for (int place = damaged + 1; place < content.length - 20; place++) {
            // Few places look like an entry, so checksums are computed only for these.
            int kind = number(content, place + 8);
            if (kind >= START && kind <= SAVE && intact(content, place)) {
                return place;
            }
        }
        return content.length;
    }

    private void apply(byte[] content, int from, int end) {
        int version = number(content, from + 4);
        int place = from + 12 + number(content, from + 8);
        String stream = Utf8.decode(Arrays.copyOfRange(content, from + 12, place));
        List<byte[]> records = new ArrayList<>();
        while (place < end) {
            int length = number(content, place);
            records.add(Arrays.copyOfRange(content, place + 4, place + 4 + length));
            place += 4 + length;
        }
        switch (number(content, from)) {
            case START -> {
                for (int i = 0; i < version; i += PAGE) {
                    memory.append(stream, ANY, Collections.nCopies(Math.min(PAGE, version - i), EMPTY),
                            Outcome.ignored());
                }
                memory.truncate(stream, version, Outcome.ignored());
            }
            case APPEND -> memory.append(stream, ANY, records, Outcome.ignored());
            case SAVE -> memory.save(stream, version, records.get(0), Outcome.ignored());
            default -> whole = false;
        }
    }

    private static int number(byte[] bytes, int at) {
        return bytes[at] & 0xFF | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16 | bytes[at + 3] << 24;
    }

    private static int checksum(byte[] bytes, int from, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static byte[] entry(int kind, String stream, int version, List<byte[]> records) {
        byte[] name = Utf8.encode(stream);
        int size = 20 + name.length;
        for (byte[] record : records) {
            size += 4 + record.length;
        }
        byte[] out = new byte[size];
        put(out, 0, size - 8);
        put(out, 8, kind);
        put(out, 12, version);
        int place = putAll(out, 16, name);
        for (byte[] record : records) {
            place = putAll(out, place, record);
        }
        put(out, 4, checksum(out, 8, size - 8));
        return out;
    }

    private static void put(byte[] out, int at, int number) {
        for (int i = 0; i < 4; i++) {
            out[at + i] = (byte) (number >> 8 * i);
        }
    }

    private static int putAll(byte[] out, int at, byte[] bytes) {
        put(out, at, bytes.length);
        System.arraycopy(bytes, 0, out, at + 4, bytes.length);
        return at + 4 + bytes.length;
    }

    private void write(byte[] entry, StreamExtent extent, Outcome<StreamExtent> outcome) {
        if (replaces) {
            replace(extent, outcome);
        } else {
            file.append(entry, written(extent, outcome));
        }
    }

    private void replace(StreamExtent extent, Outcome<StreamExtent> outcome) {
        replaces = false;
        file.replace(content(), written(extent, outcome));
    }

    private Outcome<Boolean> written(StreamExtent extent, Outcome<StreamExtent> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                outcome.succeeded(extent);
            }

            @Override
            public void failed(Failure failure) {
                replaces = true;
                outcome.failed(failure);
            }
        };
    }

    private byte[] content() {
        List<byte[]> parts = new ArrayList<>(List.of(HEADER));
        memory.streams("", Outcome.then(Outcome.ignored(), streams -> streams.forEach(name -> add(name, parts))));
        int size = 0;
        for (byte[] part : parts) {
            size += part.length;
        }
        byte[] content = new byte[size];
        int place = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, content, place, part.length);
            place += part.length;
        }
        return content;
    }

    private void add(String name, List<byte[]> parts) {
        memory.extent(name, Outcome.then(Outcome.ignored(), extent -> {
            parts.add(entry(START, name, extent.truncated(), List.of()));
            for (int version = extent.truncated(); version < extent.version(); version += PAGE) {
                memory.read(name, version, PAGE, Outcome.then(Outcome.ignored(), entries -> {
                    // An entry for each record, so that damage costs only one.
                    entries.forEach(entry -> parts.add(entry(APPEND, name, 0, List.of(bytes(entry)))));
                }));
            }
        }));
        memory.snapshot(name, Outcome.<@Nullable JournalEntry>then(Outcome.ignored(), snapshot -> {
            if (snapshot != null) {
                parts.add(entry(SAVE, name, snapshot.version(), List.of(bytes(snapshot))));
            }
        }));
    }

    private static byte[] bytes(JournalEntry entry) {
        return entry instanceof JournalEntry.Intact intact ? intact.bytes() : EMPTY;
    }

    @Override
    public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
        memory.append(stream, expected, records, Outcome.then(outcome,
                extent -> write(entry(APPEND, stream, 0, records), extent, outcome)));
    }

    @Override
    public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
        memory.save(stream, version, snapshot, Outcome.then(outcome,
                extent -> write(entry(SAVE, stream, version, List.of(snapshot)), extent, outcome)));
    }

    @Override
    public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
        memory.truncate(stream, upTo, Outcome.then(outcome, extent -> replace(extent, outcome)));
    }

    @Override
    public void delete(String stream, Outcome<StreamExtent> outcome) {
        memory.delete(stream, Outcome.then(outcome, extent -> replace(extent, outcome)));
    }

    @Override
    public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
        memory.read(stream, after, limit, outcome);
    }

    @Override
    public void extent(String stream, Outcome<StreamExtent> outcome) {
        memory.extent(stream, outcome);
    }

    @Override
    public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
        memory.snapshot(stream, outcome);
    }

    @Override
    public void streams(String prefix, Outcome<List<String>> outcome) {
        memory.streams(prefix, outcome);
    }
}
