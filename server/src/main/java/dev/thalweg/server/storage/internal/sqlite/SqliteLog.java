package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogRange;
import dev.thalweg.server.storage.internal.Segment;
import java.sql.ResultSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the messages of documents from segments, rows, and the {@link AppendLog} of a snapshot. */
final class SqliteLog {
    private static final String OF_DOCUMENT = " WHERE document = (SELECT key FROM document WHERE tenant = ?1 AND id = ?2)";

    private final SqliteReaders readers;
    private final UncommittedMessages uncommitted;
    private volatile boolean segments;

    SqliteLog(SqliteReaders readers, UncommittedMessages uncommitted) {
        this.readers = readers;
        this.uncommitted = uncommitted;
    }

    /** Returns false for a database of an earlier release that is only being read. */
    boolean hasSegments() throws StoreException {
        if (!segments) {
            segments = readers.read("SELECT 1 FROM sqlite_schema WHERE name = 'op_segment'", statement -> {
                try (ResultSet row = statement.executeQuery()) {
                    return row.next() ? Boolean.TRUE : null;
                }
            }) != null;
        }
        return segments;
    }

    List<LoggedMessage> read(DocumentKey document, LogRange range) throws StoreException {
        return range.complete(rows(document, range), after -> !hasSegments() ? null
                : readers.read("SELECT " + Segment.COLUMNS + " FROM op_segment" + OF_DOCUMENT
                        + range.segmentCondition(), statement -> {
                            SqliteDocuments.named(statement, document);
                            statement.setInt(3, after);
                            try (ResultSet row = statement.executeQuery()) {
                                return row.next() ? Segment.read(row, document, range) : null;
                            }
                        }));
    }

    private List<LoggedMessage> rows(DocumentKey document, LogRange range) throws StoreException {
        List<LoggedMessage> messages = readers.read("SELECT seq, quorum, message FROM op" + OF_DOCUMENT
                + " AND seq > ? AND seq < ?" + (range.quorum() ? " AND quorum" : "") + " ORDER BY seq LIMIT ?",
                statement -> {
                    SqliteDocuments.named(statement, document);
                    statement.setInt(3, range.after());
                    statement.setInt(4, range.before());
                    statement.setInt(5, range.limit());
                    LogRange.Page page = range.new Page();
                    try (ResultSet row = statement.executeQuery()) {
                        while (row.next()) {
                            if (!page.add(new LoggedMessage(row.getInt(1), row.getBoolean(2), row.getString(3)))) {
                                return page.messages();
                            }
                        }
                    }
                    var _ = page.add(uncommitted.between(document, range.after(), range.before()));
                    return page.messages();
                });
        return messages == null ? List.of() : messages;
    }

    boolean isWorthCompressing(DocumentKey document) throws StoreException {
        return next(document) != null;
    }

    /** Compresses the oldest rows of a document, or returns null if there are too few. */
    @Nullable
    Segment oldest(DocumentKey document) throws StoreException {
        LogRange range = next(document);
        return range == null ? null : Segment.of(rows(document, range));
    }

    private @Nullable LogRange next(DocumentKey document) throws StoreException {
        return readers.read("SELECT (SELECT min(seq) FROM op" + OF_DOCUMENT + "), (SELECT max(seq) FROM op"
                + OF_DOCUMENT + ")", statement -> {
                    SqliteDocuments.named(statement, document);
                    try (ResultSet row = statement.executeQuery()) {
                        return Segment.next(row.getInt(1), row.getInt(2));
                    }
                });
    }
}
