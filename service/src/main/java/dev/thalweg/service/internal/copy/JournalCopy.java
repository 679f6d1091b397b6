package dev.thalweg.service.internal.copy;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the streams of a journal, which contain local-first documents, to another one. An interrupted copy can be
 * repeated: it continues where it ended. Records keep their versions. A target that has the id of a service keeps it.
 */
public final class JournalCopy {
    private static final byte[] NOTHING = {};
    private static final String ANOTHER = "the target has another document with this name";

    private final BlockingJournal source;
    private final BlockingJournal target;
    private final Progress progress;

    /** Creates a copy between two open journals, which are not used otherwise. */
    public JournalCopy(BlockingJournal source, BlockingJournal target, Progress progress) {
        this.source = source;
        this.target = target;
        this.progress = progress;
    }

    /** Copies all streams. */
    public void run() throws IOException {
        List<String> streams = new ArrayList<>(Streams.all(source));
        progress.total((int) streams.stream().filter(Streams::isDocument).count());
        String ours = Streams.serviceId(source);
        String theirs = Streams.serviceId(target);
        if (theirs != null) {
            streams.remove(Streams.SERVICE_ID);
        }
        for (String stream : streams) {
            copy(stream, ours != null && theirs != null && !ours.equals(theirs));
        }
    }

    /** @param foreign whether the journals belong to different services */
    private void copy(String stream, boolean foreign) throws IOException {
        StreamExtent extent = source.extent(stream);
        StreamExtent existing = target.extent(stream);
        JournalEntry snapshot = source.snapshot(stream);
        JournalEntry known = target.snapshot(stream);
        String conflict = Streams.differ(snapshot, known) ? ANOTHER : conflict(stream, extent, existing, foreign);
        String damage = Streams.damage(snapshot, extent);
        if (damage != null) {
            progress.damaged(stream, damage);
            conflict = conflict == null && existing.version() > 0 ? "it is damaged" : conflict;
        }
        if (conflict != null) {
            progress.skipped(stream, conflict);
            return;
        }
        if (snapshot instanceof JournalEntry.Intact intact && intact.version() == extent.truncated()
                && existing.version() == 0 && target.start(stream, intact.version(), intact.bytes())) {
            copyRecords(stream, extent.truncated(), extent.version());
        } else {
            skip(stream, existing.version(), extent.truncated());
            copyRecords(stream, Math.max(existing.version(), extent.truncated()), extent.version());
            // Last, so that the target keeps its own snapshot and records until it has everything that replaces them.
            if (snapshot != null && (known == null || known.version() < snapshot.version()
                    || known instanceof JournalEntry.Damaged && known.version() == snapshot.version())) {
                write(new JournalWrite.Save(stream, snapshot.version(), bytes(snapshot)));
            }
            if (existing.truncated() < extent.truncated()) {
                write(new JournalWrite.Truncate(stream, extent.truncated()));
            }
        }
        if (Streams.isDocument(stream)) {
            progress.copied(stream, extent.version() - existing.version());
        }
    }

    private @Nullable String conflict(String stream, StreamExtent extent, StreamExtent existing, boolean foreign)
            throws IOException {
        int common = Math.min(extent.version(), existing.version());
        if (common > Math.max(extent.truncated(), existing.truncated())) {
            JournalEntry ours = Streams.page(source, stream, common - 1, common).get(0);
            JournalEntry theirs = Streams.page(target, stream, common - 1, common).get(0);
            if (ours instanceof JournalEntry.Intact && !Arrays.equals(bytes(ours), bytes(theirs))) {
                return ANOTHER;
            }
        } else if (foreign && common > 0 && !extent.equals(existing) && !isInterrupted(stream, existing)) {
            // No record can be compared, and the snapshot would replace those of the target.
            return ANOTHER;
        }
        int newer = existing.version() - extent.version();
        return newer > 0 ? "the target has " + newer + " newer records" : null;
    }

    /* Returns whether the target ends with an empty record, which only a copy writes. */
    private boolean isInterrupted(String stream, StreamExtent existing) throws IOException {
        List<JournalEntry> last = target.read(stream, existing.version() - 1, 1);
        return !last.isEmpty() && bytes(last.get(0)).length == 0;
    }

    /* Only records can be truncated, so empty ones take the place of those that the source no longer has. */
    private void skip(String stream, int from, int to) throws IOException {
        for (int version = from; version < to;) {
            int count = Math.min(JournalLimits.MAX_RECORDS, to - version);
            write(new JournalWrite.Append(stream, version, Collections.nCopies(count, NOTHING)));
            version += count;
        }
    }

    private void copyRecords(String stream, int from, int to) throws IOException {
        for (int version = from; version < to;) {
            List<byte[]> records = new ArrayList<>();
            for (JournalEntry record : Streams.page(source, stream, version, to)) {
                String damage = Streams.damage(record);
                if (damage != null) {
                    progress.damaged(stream, damage);
                }
                records.add(bytes(record));
            }
            write(new JournalWrite.Append(stream, version, records));
            version += records.size();
        }
    }

    private void write(JournalWrite write) throws IOException {
        if (target.write(List.of(write)).get(0).stale() >= 0) {
            throw new IOException("the target was changed during the copy");
        }
    }

    /* A damaged record is copied as an empty one, which readers skip in the same way. */
    private static byte[] bytes(JournalEntry entry) {
        return switch (entry) {
            case JournalEntry.Intact intact -> intact.bytes();
            case JournalEntry.Damaged damaged -> NOTHING;
        };
    }
}
