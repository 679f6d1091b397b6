package dev.thalweg.replication.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The stream of a stored document, which several clients read and write at the same time. A client can append only
 * when it has read all earlier records. So the last record describes the whole document, and any client can compact it.
 *
 * <p>Not thread-safe. Make a call only after the outcome of the previous one.
 */
/*
 * A read begins with the last known record. If that is gone, the stream was compacted, cleared or restored, and is read
 * from its start; the id of the log and its version tell which.
 *
 * A snapshot is written when there are at least MIN_RECORDS, which together are SNAPSHOT_RATIO times as large as the
 * previous snapshot. So however large a text is, snapshots add at most about a quarter to the bytes written for edits.
 * In Node.js they add half, because the file is rewritten.
 */
public final class DocumentLog {
    private static final int PAGE = 256;
    private static final int MIN_RECORDS = 256;
    private static final int SNAPSHOT_RATIO = 4;
    private static final int ID_LENGTH = 8;

    private final Journal journal;
    private final String stream;
    private final Ids ids;
    private final Consumer<String> damage;
    private String id = "";
    private int version;
    private int snapshotVersion;
    private double snapshotBytes;
    /* What the stream has besides its snapshot. */
    private int records;
    private double recordBytes;
    private boolean damaged;
    private boolean lost;

    /**
     * Creates a log.
     *
     * @param damage receives a description of each record that cannot be read
     */
    public DocumentLog(Journal journal, String stream, Ids ids, Consumer<String> damage) {
        this.journal = journal;
        this.stream = stream;
        this.ids = ids;
        this.damage = damage;
    }

    /** Reads the records of any stream that follow a version, and adds them to a list. */
    public static void readRecords(Journal journal, String stream, int after, List<JournalEntry> entries,
            Outcome<List<JournalEntry>> outcome) {
        journal.read(stream, after, PAGE, Outcome.then(outcome, page -> {
            if (page.isEmpty()) {
                outcome.succeeded(entries);
            } else {
                entries.addAll(page);
                readRecords(journal, stream, page.get(page.size() - 1).version(), entries, outcome);
            }
        }));
    }

    /** Reads the records that are new since the last call. Earlier ones may be repeated. */
    public void read(Outcome<List<LogRecord>> outcome) {
        lost = false;
        if (version == 0) {
            readAll(outcome);
            return;
        }
        readRecords(journal, stream, version - 1, new ArrayList<>(), Outcome.then(outcome, entries -> {
            JournalEntry known = entries.isEmpty() ? null : entries.remove(0);
            LogRecord last = known != null && known.version() == version ? decode(known) : null;
            if (last != null && last.log.equals(id)) {
                outcome.succeeded(take(entries, new ArrayList<>()));
            } else {
                readAll(outcome);
            }
        }));
    }

    /*
     * The snapshot is read last, so that it contains what another client has compacted meanwhile. Records that it
     * contains are not skipped, because a file renumbers its records after damage.
     */
    private void readAll(Outcome<List<LogRecord>> outcome) {
        journal.extent(stream, Outcome.then(outcome, extent -> readRecords(journal, stream, 0, new ArrayList<>(),
                Outcome.then(outcome, entries -> journal.snapshot(stream, Outcome.<@Nullable JournalEntry>then(outcome,
                        snapshot -> outcome.succeeded(takeAll(extent, snapshot, entries))))))));
    }

    private List<LogRecord> takeAll(StreamExtent extent, @Nullable JournalEntry snapshot, List<JournalEntry> entries) {
        String knownId = id;
        int knownVersion = version;
        List<LogRecord> found = new ArrayList<>();
        id = "";
        recordBytes = 0;
        if (snapshot != null) {
            take(List.of(snapshot), found);
        }
        compacted(snapshot == null ? 0 : snapshot.version(), recordBytes);
        version = extent.truncated();
        take(entries, found);
        lost = !knownId.isEmpty() && (!knownId.equals(id) || version < knownVersion);
        // A slow client may have saved a snapshot after the log was restarted.
        while (!found.isEmpty() && found.get(0).state.generation < found.get(found.size() - 1).state.generation) {
            found.remove(0);
        }
        return found;
    }

    private List<LogRecord> take(List<JournalEntry> entries, List<LogRecord> found) {
        for (JournalEntry entry : entries) {
            version = entry.version();
            records++;
            LogRecord record = decode(entry);
            if (record == null) {
                damaged = true;
                damage.accept("record " + version + " of " + stream + " is damaged");
            } else {
                id = record.log;
                recordBytes += record.size;
                found.add(record);
            }
        }
        return found;
    }

    private static @Nullable LogRecord decode(JournalEntry entry) {
        try {
            return entry instanceof JournalEntry.Intact intact ? new LogRecord(intact.bytes()) : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** Returns whether the last read found that records are gone, because the store was cleared or restored. */
    public boolean hasLostRecords() {
        return lost;
    }

    /**
     * Appends a record.
     *
     * @param outcome fails with {@link Journal#STALE} if there are records that have not been read
     */
    public void append(StoredState state, byte[] contents, Outcome<Boolean> outcome) {
        append(version, state, contents, outcome);
    }

    private void append(int expected, StoredState state, byte[] contents, Outcome<Boolean> outcome) {
        String log = id.isEmpty() ? ids.uuid().substring(0, ID_LENGTH) : id;
        byte[] record = LogRecord.encode(log, state, contents);
        if (record.length > JournalLimits.MAX_RECORD) {
            outcome.failed(Failure.permanent(0,
                    "the edits have " + record.length + " bytes, the limit is " + JournalLimits.MAX_RECORD));
            return;
        }
        journal.append(stream, expected, List.of(record), Outcome.then(outcome, extent -> {
            id = log;
            version = extent.version();
            records++;
            recordBytes += record.length;
            outcome.succeeded(true);
        }));
    }

    /** Deletes all records and appends one without contents. */
    public void restart(StoredState state, Outcome<Boolean> outcome) {
        id = "";
        // The second call does not wait for the first, so that no other client finds the stream empty.
        journal.delete(stream, Outcome.ignored());
        append(Journal.ANY, state, new byte[0], outcome);
    }

    /**
     * Returns whether it is time to {@link #compact}. That is not before the records are much larger than the snapshot,
     * so that the average cost of a record does not grow with the document.
     */
    public boolean needsCompaction() {
        return damaged || (records >= MIN_RECORDS && recordBytes >= SNAPSHOT_RATIO * snapshotBytes);
    }

    /**
     * Replaces all records but the last with a snapshot. Call it after an append.
     *
     * @param contents everything that the records have
     */
    public void compact(StoredState state, byte[] contents, Outcome<StreamExtent> outcome) {
        byte[] snapshot = LogRecord.encode(id, state, contents);
        damaged = false;
        compacted(Math.max(version, snapshotVersion), snapshot.length);
        if (snapshot.length > JournalLimits.MAX_RECORD) {
            outcome.succeeded(StreamExtent.EMPTY);
            return;
        }
        journal.save(stream, snapshotVersion, snapshot,
                Outcome.then(outcome, saved -> journal.truncate(stream, version - 1, outcome)));
    }

    private void compacted(int upTo, double bytes) {
        snapshotVersion = upTo;
        snapshotBytes = bytes;
        records = 0;
        recordBytes = 0;
    }
}
