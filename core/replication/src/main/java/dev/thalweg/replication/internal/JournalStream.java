package dev.thalweg.replication.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State that one writer persists in a stream of a {@link Journal}: an optional snapshot and the records after it.
 * Replays, appends and compacts them.
 *
 * <p>Nothing else may write to the stream. The caller decides what a record contains and how to treat a damaged one.
 * Not thread-safe.
 *
 * <p>Internal: this class is public only because several packages of Thalweg use it.
 */
public final class JournalStream {
    /* Records per read. */
    private static final int PAGE = 512;

    private final Journal journal;
    private final String name;
    private int version;
    private int records;

    /** Receives the contents of a stream, oldest first. */
    @FunctionalInterface
    public interface Reader {
        /**
         * Processes a record or the snapshot, which may be damaged.
         *
         * @param snapshot whether the entry is the snapshot
         * @return null to continue; otherwise reading stops and fails with this
         */
        @Nullable
        Failure read(JournalEntry entry, boolean snapshot);
    }

    /**
     * Creates a view of a stream without reading it.
     *
     * @param name the name of the stream, see {@link JournalLimits#name}
     */
    public JournalStream(Journal journal, String name) {
        this.journal = journal;
        this.name = name;
    }

    /** Returns the version of the last record that was replayed or appended. */
    public int version() {
        return version;
    }

    /** Returns how many records were replayed or appended since the last attempt to compact the stream. */
    public int records() {
        return records;
    }

    /** Reads the snapshot, if there is one, and all records after it. */
    public void replay(Reader reader, Outcome<@Nullable Void> outcome) {
        journal.extent(name, Outcome.then(outcome, extent -> journal.snapshot(name, Outcome.then(outcome, snapshot -> {
            Failure failure = snapshot == null ? null : reader.read(snapshot, true);
            if (failure != null) {
                outcome.failed(failure);
                return;
            }
            version = extent.version();
            read(snapshot == null ? 0 : snapshot.version(), version, (entry, isSnapshot) -> {
                records++;
                return reader.read(entry, isSnapshot);
            }, outcome);
        }))));
    }

    /**
     * Reads records without the snapshot. Truncated records are skipped.
     *
     * @param after the version before the first record to read
     * @param upTo  reading ends with the page that contains this version
     */
    public void read(int after, int upTo, Reader reader, Outcome<@Nullable Void> outcome) {
        new Pages(after, upTo, reader, outcome).next();
    }

    /**
     * Appends records, in several steps if they are more than a journal accepts in one call.
     *
     * @param added   the records, at least one
     * @param outcome succeeds when all of them are durable. After a failure, some of them may have been written
     */
    public void append(List<byte[]> added, Outcome<StreamExtent> outcome) {
        append(added, 0, outcome);
    }

    private void append(List<byte[]> added, int from, Outcome<StreamExtent> outcome) {
        int to = Math.min(added.size(), from + JournalLimits.MAX_RECORDS);
        journal.append(name, Journal.ANY, new ArrayList<>(added.subList(from, to)), Outcome.then(outcome, extent -> {
            version = extent.version();
            records += to - from;
            if (to == added.size()) {
                outcome.succeeded(extent);
            } else {
                append(added, to, outcome);
            }
        }));
    }

    /**
     * Replaces records by a snapshot: saves it, then truncates the stream.
     *
     * @param upTo     the last version that the snapshot includes
     * @param snapshot the state; it may include later records if replaying them again has no effect
     * @param outcome  fails if either step fails. The stream is intact then
     */
    public void compact(int upTo, byte[] snapshot, Outcome<StreamExtent> outcome) {
        records = 0;
        journal.save(name, upTo, snapshot, Outcome.then(outcome, saved -> journal.truncate(name, upTo, outcome)));
    }

    /**
     * Replaces all records by new ones: appends them, then truncates the stream before them. A crash in between leaves
     * both.
     *
     * @param all     the records that describe the whole state, at least one
     * @param outcome fails if either step fails. The old records are intact then
     */
    public void rewrite(List<byte[]> all, Outcome<StreamExtent> outcome) {
        records = 0;
        append(all, Outcome.then(outcome,
                extent -> journal.truncate(name, extent.version() - all.size(), outcome)));
    }

    /** Reads page after page. A loop, not recursion: a journal in memory responds before {@code read} returns. */
    private final class Pages {
        private final int upTo;
        private final Reader reader;
        private final Outcome<@Nullable Void> outcome;
        private int after;
        private boolean looping;
        private boolean ready;

        Pages(int after, int upTo, Reader reader, Outcome<@Nullable Void> outcome) {
            this.after = after;
            this.upTo = upTo;
            this.reader = reader;
            this.outcome = outcome;
        }

        void next() {
            ready = true;
            if (looping) {
                return;
            }
            looping = true;
            while (ready) {
                ready = false;
                if (after < upTo) {
                    journal.read(name, after, PAGE, Outcome.then(outcome, this::page));
                } else {
                    outcome.succeeded(null);
                }
            }
            looping = false;
        }

        private void page(List<JournalEntry> entries) {
            for (JournalEntry entry : entries) {
                after = entry.version();
                Failure failure = reader.read(entry, false);
                if (failure != null) {
                    outcome.failed(failure);
                    return;
                }
            }
            if (entries.isEmpty()) {
                after = upTo;
            }
            next();
        }
    }
}
