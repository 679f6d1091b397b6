package dev.thalweg.jvm.journal;

import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A journal with blocking calls, which {@link QueuedJournal} turns into an asynchronous
 * {@link dev.thalweg.replication.Journal}. All calls have valid arguments and come from one thread, except for those that
 * {@link #readers} permits.
 */
public interface BlockingJournal extends AutoCloseable {
    /**
     * The result of a write.
     *
     * @param extent the extent of the stream after the write
     * @param stale  the version of the stream if the write was rejected because of another expected version, otherwise
     *               -1
     */
    record Written(StreamExtent extent, int stale) {
        /** Returns the result of a successful write. */
        public static Written made(StreamExtent extent) {
            return new Written(extent, -1);
        }

        /** Returns the result of a write that expected another version. */
        public static Written refused(StreamExtent extent, int version) {
            return new Written(extent, version);
        }
    }

    /**
     * Performs writes in order. When this method returns, all writes that were not rejected are durable.
     *
     * @return one result for each write
     * @throws IOException if writing failed. It is then unknown which writes took effect
     */
    List<Written> write(List<JournalWrite> group) throws IOException;

    /**
     * Creates a stream with a snapshot in one durable step, in a time that does not depend on its version. For copies.
     *
     * @param version that of the snapshot, and the number of truncated records
     * @return false if the stream exists or the journal cannot do this, which is the default; then nothing has changed
     */
    default boolean start(String stream, int version, byte[] snapshot) throws IOException {
        return false;
    }

    /**
     * Returns the number of further threads that may call {@link #read} and {@link #snapshot}, by default 0. They never
     * read a stream while {@link #write} changes it.
     */
    default int readers() {
        return 0;
    }

    /** See {@link dev.thalweg.replication.Journal#read}. */
    List<JournalEntry> read(String stream, int after, int limit) throws IOException;

    /** See {@link dev.thalweg.replication.Journal#extent}. */
    StreamExtent extent(String stream) throws IOException;

    /** Returns the extents of several streams, in their order. A database can read them together. */
    default List<StreamExtent> extents(List<String> streams) throws IOException {
        List<StreamExtent> extents = new ArrayList<>(streams.size());
        for (String stream : streams) {
            extents.add(extent(stream));
        }
        return extents;
    }

    /** Returns the approximate size of the records and snapshots of some streams. By default, it reads all of them. */
    default long bytes(List<String> streams) throws IOException {
        long bytes = 0;
        for (String stream : streams) {
            bytes += length(snapshot(stream));
            for (List<JournalEntry> page = read(stream, 0, JournalLimits.MAX_RECORDS); !page.isEmpty();) {
                bytes += page.stream().mapToLong(BlockingJournal::length).sum();
                page = read(stream, page.getLast().version(), JournalLimits.MAX_RECORDS);
            }
        }
        return bytes;
    }

    private static int length(@Nullable JournalEntry entry) {
        return entry instanceof JournalEntry.Intact intact ? intact.bytes().length : 0;
    }

    /** See {@link dev.thalweg.replication.Journal#snapshot}. */
    @Nullable
    JournalEntry snapshot(String stream) throws IOException;

    /** See {@link dev.thalweg.replication.Journal#streams}. The caller sorts the result. */
    List<String> streams(String prefix) throws IOException;

    /** Returns a sorted page of these streams, as {@link dev.thalweg.replication.Journal} describes. */
    default List<String> streams(String prefix, String after, int limit) throws IOException {
        return streams(prefix).stream().filter(name -> name.compareTo(after) > 0).sorted().limit(limit).toList();
    }

    @Override
    void close() throws IOException;
}
