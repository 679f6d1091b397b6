package dev.thalweg.jvm.journal;

import dev.thalweg.jvm.journal.Frame.Kind;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Scans a journal file when it is opened, and finds its entries and damaged parts. */
/*
 * Everything acknowledged is complete on disk. So after a crash the file is intact up to some offset and arbitrary from
 * there on: the torn tail, which is truncated. If only some entries of a write are complete, all of them are truncated.
 *
 * Damage is different. If the header of an entry is intact, the entry is valid, and reading its body detects the
 * damage. If the header is damaged, the scan continues at the next intact one, and the gap in the versions shows whose
 * record was lost. If no intact header follows, damage cannot be distinguished from a torn tail and is treated as one.
 */
final class Recovery {
    /** Receives the results. */
    interface Found {
        /** Called for each valid entry. */
        void entry(Frame frame, long place) throws IOException;

        /** Called for damaged bytes and for entries with a damaged body. */
        void damage(long from, long to, String reason) throws IOException;
    }

    private record Entry(Frame frame, long place) {}

    private record DamagedBody(Entry entry, String reason) {}

    private final FileScanner scanner;
    private final Found found;
    /* The entries of the write that is being read. */
    private final List<Entry> write = new ArrayList<>();
    /* Reported last, because a deletion overwrites bodies, and a crash or a backup can find one half overwritten. */
    private final List<DamagedBody> damagedBodies = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> namesByAlias = new HashMap<>();

    Recovery(FileScanner scanner, Found found) {
        this.scanner = scanner;
        this.found = found;
    }

    /**
     * Scans the file.
     *
     * @return the offset of the torn tail, or of the end of the file if there is none
     */
    long run() throws IOException {
        long place = 0;
        while (place < scanner.end()) {
            Frame frame = scanner.frame(place);
            if (frame == null) {
                long next = scanner.search(place + 1);
                if (next < 0) {
                    break;
                }
                found.damage(place, next, "there is no valid entry");
                place = next;
                continue;
            }
            if (place + frame.size() > scanner.end()) {
                break;
            }
            if (!write.isEmpty() && write.get(write.size() - 1).frame.following() != frame.following() + 1) {
                // Part of that write is damaged. It was completed, because another write follows.
                count();
            }
            write.add(new Entry(named(frame), place));
            if (frame.following() == 0) {
                count();
            }
            place += frame.size();
        }
        for (DamagedBody body : damagedBodies) {
            found.damage(body.entry.place, body.entry.place + body.entry.frame.size(), body.reason);
        }
        return write.isEmpty() ? place : write.get(0).place;
    }

    /* Replaces the alias in a deletion by the name, if the file still has entries with that name. */
    private Frame named(Frame frame) {
        if (Erasure.isNamed(frame) && names.add(frame.stream())) {
            namesByAlias.put(Erasure.alias(frame.stream()), frame.stream());
        }
        String name = namesByAlias.get(frame.stream());
        return name == null ? frame : new Frame(frame.kind(), name, 0, frame.following(), frame.length());
    }

    private void count() throws IOException {
        for (Entry entry : write) {
            boolean body = entry.frame.kind() == Kind.APPEND || entry.frame.kind() == Kind.SAVE;
            if (body && entry(entry.frame,
                    scanner.bytes(entry.place, entry.frame.size())) instanceof JournalEntry.Damaged damaged) {
                damagedBodies.add(new DamagedBody(entry, damaged.reason()));
            } else if (entry.frame.kind() == Kind.DELETE) {
                damagedBodies.removeIf(earlier -> earlier.entry.frame.stream().equals(entry.frame.stream()));
            }
            found.entry(entry.frame, entry.place);
        }
        write.clear();
    }

    /** Returns the record or snapshot of an entry. */
    static JournalEntry entry(Frame frame, byte[] bytes) {
        byte[] body = body(frame, bytes);
        return JournalLimits.entry(frame.version(), body, checksum(bytes));
    }

    static byte[] body(Frame frame, byte[] bytes) {
        byte[] body = new byte[frame.length()];
        System.arraycopy(bytes, frame.head(), body, 0, body.length);
        return body;
    }

    static int checksum(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - 4);
    }
}
