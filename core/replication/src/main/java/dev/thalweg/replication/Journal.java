package dev.thalweg.replication;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable store of named streams. A stream is an append-only sequence of records, which can be truncated at its
 * start, with at most one snapshot that replaces truncated records.
 *
 * <p>The records of a stream are numbered from 1 without gaps. The number of a record is its version, and the version
 * of the last record is the version of the stream. Streams need not be created: a stream without records is empty.
 *
 * <p>Calls take effect in the order in which they are made, so each call sees the changes of earlier ones. A change is
 * durable when its outcome succeeds, as far as the journal can guarantee it. When an outcome fails, the change was not
 * made, unless the failure is {@linkplain Failure#retryable retryable}: then its effect is unknown, and the caller
 * reads the stream to find out.
 *
 * <p>Invalid arguments result in an {@link IllegalArgumentException}: an empty name, a name of more than
 * {@value JournalLimits#MAX_NAME} characters, with a NUL character or a lone surrogate; a record of more than
 * {@value JournalLimits#MAX_RECORD} bytes, or more than {@value JournalLimits#MAX_RECORDS} records in one call.
 */
public interface Journal {
    /** An expected version that matches any version. */
    int ANY = -1;

    /** The code of a {@link Failure} because the stream does not have the expected version. */
    int STALE = 409;

    /**
     * Appends records to a stream, atomically.
     *
     * @param expected the version of the stream before the call, or {@link #ANY}. With any other version the call fails
     *                 with {@link #STALE}
     * @param records  at least one. The journal keeps the arrays, so they must not be changed afterwards
     * @param outcome  receives the new extent of the stream
     */
    void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome);

    /**
     * Reads records in order, starting with the first existing record after a version.
     *
     * @param after at least 0
     * @param limit the maximum number of records, at least 1. A journal may return fewer, but at least one if there is
     *              one
     */
    void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome);

    /** Returns the extent of a stream. */
    void extent(String stream, Outcome<StreamExtent> outcome);

    /**
     * Deletes the records at the start of a stream. The version of the stream does not change.
     *
     * @param upTo the last version to delete, from 0 to the version of the stream. Beyond it the call fails with
     *             {@link #STALE}
     */
    void truncate(String stream, int upTo, Outcome<StreamExtent> outcome);

    /**
     * Stores a snapshot in place of the previous one. Records are not deleted.
     *
     * @param version the version that the snapshot represents, from 0, usually the state after the record with this
     *                version. If there is a snapshot of a later version, the call fails with {@link #STALE}
     */
    void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome);

    /** Reads the snapshot. The result is null if there is none. */
    void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome);

    /** Deletes a stream with its records, snapshot and version. */
    void delete(String stream, Outcome<StreamExtent> outcome);

    /**
     * Lists the streams that have a version or a snapshot.
     *
     * @param prefix  the start of their names; empty for all streams
     * @param outcome receives the names, sorted by UTF-16 code unit
     */
    void streams(String prefix, Outcome<List<String>> outcome);

    /**
     * Lists a page of these streams. The default implementation reads all names.
     *
     * @param after   the last name of the previous page, or an empty text
     * @param limit   the maximum number of names
     * @param outcome receives the names, sorted by UTF-16 code unit; in a database, by code point
     */
    default void streams(String prefix, String after, int limit, Outcome<List<String>> outcome) {
        streams(prefix, Outcome.then(outcome, all -> {
            int first = 0;
            while (first < all.size() && all.get(first).compareTo(after) <= 0) {
                first++;
            }
            outcome.succeeded(all.subList(first, first + Math.min(limit, all.size() - first)));
        }));
    }
}
