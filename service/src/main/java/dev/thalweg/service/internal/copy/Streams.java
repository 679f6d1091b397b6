package dev.thalweg.service.internal.copy;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the streams in the journal of a service: local-first documents, records of deletions, revocations, and its id. */
public final class Streams {
    /** The stream whose first record is the id of the service. */
    public static final String SERVICE_ID = "service-id";
    /** The number of records that are read at a time. */
    public static final int PAGE = 1000;

    private Streams() {}

    /** Returns the sorted names of all streams. */
    public static List<String> all(BlockingJournal journal) throws IOException {
        return journal.streams("").stream().sorted().toList();
    }

    /** Returns whether a stream contains a document, whose name is {@code TENANT/ID}. */
    public static boolean isDocument(String stream) {
        return stream.contains("/");
    }

    /** Returns the id of the service, or null if no service that has one has used the journal. */
    public static @Nullable String serviceId(BlockingJournal journal) throws IOException {
        List<JournalEntry> first = journal.read(SERVICE_ID, 0, 1);
        return !first.isEmpty() && first.get(0) instanceof JournalEntry.Intact id
                ? new String(id.bytes(), StandardCharsets.UTF_8)
                : null;
    }

    /** Describes the damage of a record, or returns null if it is intact. */
    public static @Nullable String damage(JournalEntry record) {
        return record instanceof JournalEntry.Damaged damaged ? "record " + record.version() + ": " + damaged.reason()
                : null;
    }

    /** Describes the damage of a snapshot, or returns null if it is intact and contains all truncated records. */
    public static @Nullable String damage(@Nullable JournalEntry snapshot, StreamExtent extent) {
        if (snapshot instanceof JournalEntry.Damaged damaged) {
            return "snapshot: " + damaged.reason();
        }
        return extent.truncated() > (snapshot == null ? 0 : snapshot.version())
                ? "the snapshot of its first " + extent.truncated() + " records is missing"
                : null;
    }

    /** Reads a whole stream, and returns its damage. */
    public static List<String> verify(BlockingJournal journal, String stream) throws IOException {
        List<String> found = new ArrayList<>();
        StreamExtent extent = journal.extent(stream);
        String snapshot = damage(journal.snapshot(stream), extent);
        if (snapshot != null) {
            found.add(snapshot);
        }
        for (int version = extent.truncated(); version < extent.version();) {
            for (JournalEntry record : page(journal, stream, version, extent.version())) {
                String damage = damage(record);
                if (damage != null) {
                    found.add(damage);
                }
                version++;
            }
        }
        return found;
    }

    /**
     * Returns at least one record, with consecutive versions. Missing records are returned as damaged ones.
     *
     * @param after exclusive
     * @param last inclusive, greater than {@code after}
     * @throws IOException also if the records have been truncated meanwhile
     */
    public static List<JournalEntry> page(BlockingJournal journal, String stream, int after, int last)
            throws IOException {
        List<JournalEntry> page = new ArrayList<>();
        for (JournalEntry record : journal.read(stream, after, Math.min(PAGE, last - after))) {
            if (record.version() != after + page.size() + 1) {
                break;
            }
            page.add(record);
        }
        if (page.isEmpty() && journal.extent(stream).truncated() > after) {
            throw new IOException("the stream " + stream + " was compacted while it was read");
        }
        return page.isEmpty() ? List.of(new JournalEntry.Damaged(after + 1, "it is missing")) : page;
    }

    /** Returns whether two journals have the same version of a stream, and the same records where both have them. */
    public static boolean equal(BlockingJournal one, BlockingJournal other, String stream) throws IOException {
        StreamExtent ours = one.extent(stream);
        StreamExtent theirs = other.extent(stream);
        if (ours.version() != theirs.version() || differ(one.snapshot(stream), other.snapshot(stream))) {
            return false;
        }
        for (int version = Math.max(ours.truncated(), theirs.truncated()); version < ours.version();) {
            List<JournalEntry> page = page(one, stream, version, ours.version());
            List<JournalEntry> same = page(other, stream, version, version + page.size());
            if (!page.subList(0, same.size()).equals(same)) {
                return false;
            }
            version += same.size();
        }
        return true;
    }

    /** Returns whether two intact entries have the same version but other contents. */
    public static boolean differ(@Nullable JournalEntry one, @Nullable JournalEntry other) {
        return one instanceof JournalEntry.Intact && other instanceof JournalEntry.Intact
                && one.version() == other.version() && !one.equals(other);
    }
}
