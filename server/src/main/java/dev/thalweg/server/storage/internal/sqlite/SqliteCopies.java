package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CopyingStore;
import java.security.SecureRandom;
import java.sql.Statement;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;

/** The {@link CopyingStore} of a SQLite database. */
/*
 * SQLite has one writer, so one transaction would stop the edits of all documents for seconds. Each object is therefore
 * committed by itself, for a key that has no document yet, and the last transaction creates the document with that key.
 * The key is negative and random, so that SQLite does not give it to another document meanwhile.
 */
final class SqliteCopies {
    /* Such keys take six bytes. */
    private static final long LOWEST_KEY = -(1L << 47);
    /* The lock of the writer is not fair. */
    private static final long PAUSE_NANOS = 1_000_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    private SqliteCopies() {}

    static void create(WriterConnection writer, StoreWrite.Create create, DocumentKey source, Collection<String> ids)
            throws StoreException {
        long key = RANDOM.nextLong(LOWEST_KEY, 0);
        try {
            for (String id : ids) {
                if (!writer.execute(connection -> CopyingStore.copyRow(connection, source, id, key))) {
                    throw CopyingStore.deleted(source, id);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            var _ = writer.change(writing -> writing.createWithKey(create, key));
        } catch (StoreException e) {
            deleteUnfinished(writer, key, key);
            throw e;
        }
    }

    /** Deletes the objects of copies that the end of a process has interrupted. No copy must be in progress. */
    static void deleteUnfinished(WriterConnection writer) {
        deleteUnfinished(writer, LOWEST_KEY, -1);
    }

    private static void deleteUnfinished(WriterConnection writer, long firstKey, long lastKey) {
        String sql = "DELETE FROM object WHERE rowid = (SELECT rowid FROM object WHERE document BETWEEN " + firstKey
                + " AND " + lastKey + " AND document NOT IN (SELECT key FROM document) LIMIT 1)";
        try {
            while (writer.execute(connection -> {
                try (Statement statement = connection.createStatement()) {
                    return statement.executeUpdate(sql) > 0;
                }
            })) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (StoreException e) {
            SafeLog.of(SqliteCopies.class).log(System.Logger.Level.WARNING,
                    "The attachments of an unfinished copy stay until the next start: " + e.getMessage());
        }
    }
}
