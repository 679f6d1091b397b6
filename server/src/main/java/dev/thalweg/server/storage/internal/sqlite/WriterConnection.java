package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.internal.SqlFeeds;
import dev.thalweg.server.storage.internal.WriteHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes through one connection and replaces it when it is no longer usable. After a disk-full error SQLite may have
 * rolled back the transaction without informing the driver.
 */
/*
 * Small groups of messages are inserted and committed up to a second later. Until then they are in the AppendLog, from
 * which they are repeated after a crash and when the transaction is rolled back.
 */
final class WriterConnection {
    private static final System.Logger LOG = SafeLog.of(WriterConnection.class);
    private static final int TRUNCATE_ATTEMPTS = 100;
    private static final long TRUNCATE_PAUSE_NANOS = 10_000_000;

    /** Opens a connection that can start transactions. */
    @FunctionalInterface
    interface Opener {
        Connection open() throws SQLException;
    }

    private final Opener opener;
    private final Opener other;
    private final AppendLog log;
    private final Checkpoints checkpoints;
    private @Nullable SqliteWriter writer;
    /* Whether the writer and the database know everything that is in the log. */
    private boolean complete;
    private volatile boolean uncommitted;
    private boolean closed;
    /* Whether changes belong to a transaction that is committed later. */
    private boolean together;
    private volatile boolean committed;
    /* Whether the logs may have copies of a deleted document. */
    private volatile boolean leftovers;
    private Runnable failed = () -> {};

    /**
     * Opens the first connection, and one for checkpoints, and commits what is in the log.
     *
     * @param log closed with this object
     */
    WriterConnection(Opener opener, Opener other, AppendLog log) throws SQLException, IOException, StoreException {
        this.opener = opener;
        this.other = other;
        this.log = log;
        try {
            empty();
        } catch (StoreException e) {
            closeWriter(e);
            log.close();
            throw e;
        }
        checkpoints = new Checkpoints(other.open(), this);
    }

    /** Opens a database, which is created if it is missing. */
    static WriterConnection open(Path file) throws SQLException, IOException, StoreException {
        Path log = file.resolveSibling(AppendLog.NAME);
        // A crash may have come between a deletion and the overwriting.
        boolean crashed = Files.exists(log);
        WriterConnection connection = new WriterConnection(() -> SqliteSchema.openForWriting(file),
                () -> SqliteSchema.openForCheckpoints(file), AppendLog.open(log));
        connection.leftovers = crashed;
        return connection;
    }

    /** Sets what is called after each failed change. */
    synchronized void onFailure(Runnable listener) {
        failed = listener;
    }

    /** Returns why the database cannot be written, for example because another program has locked it, or null. */
    WriteHealth.@Nullable Problem probe() {
        try {
            var _ = execute(connection -> {
                try (Statement statement = connection.createStatement()) {
                    return statement.executeUpdate("DELETE FROM document WHERE 0");
                }
            });
            return null;
        } catch (StoreException e) {
            return new WriteHealth.Problem("The service's database cannot be written", String.valueOf(e.getMessage()));
        }
    }

    /** A change with the current writer. */
    @FunctionalInterface
    interface Change<T> {
        T make(SqliteWriter writer) throws StoreException;
    }

    /** Makes changes, which are on the disk when this method returns. */
    synchronized void write(List<StoreWrite> group) throws StoreException {
        if (together) {
            current().write(group);
            return;
        }
        var _ = attempt(writing -> {
            if (!log.fits(group)) {
                writing.write(group);
                commit(writing);
                return true;
            }
            writing.defer(group);
            // Also if this fails, because the file may contain a part of the group then.
            uncommitted = true;
            access(file -> file.add(group));
            if (log.filling()) {
                checkpoints.commitSoon();
            }
            return true;
        });
    }

    /** Makes a change, commits it, and returns its result. */
    synchronized <T> T change(Change<T> change) throws StoreException {
        if (together) {
            return change.make(current());
        }
        return attempt(writing -> {
            T result = change.make(writing);
            commit(writing);
            // A document that was deleted may be created again, and would then get its old messages after a crash.
            access(AppendLog::clear);
            return result;
        });
    }

    /** Makes a change that calls {@link #write} and {@link #change} any number of times, and commits it once. */
    synchronized void together(Change<Boolean> changes) throws StoreException {
        if (together) {
            var _ = changes.make(current());
            return;
        }
        // Otherwise a read would commit in the middle.
        empty();
        var _ = change(writing -> {
            together = true;
            try {
                return changes.make(writing);
            } catch (RuntimeException | Error e) {
                writing.rollBack(e);
                throw e;
            } finally {
                together = false;
            }
        });
    }

    /** Executes statements that see all messages and change no document, commits them, and returns their result. */
    synchronized <T> T execute(SqlFeeds.Work<T> work) throws StoreException {
        return attempt(writing -> {
            T result = writing.execute(work);
            commit(writing);
            return result;
        });
    }

    /** Commits what is only in the log, so that other connections can read it. */
    void commit() throws StoreException {
        if (uncommitted) {
            synchronized (this) {
                var _ = attempt(writing -> {
                    commit(writing);
                    return true;
                });
            }
        }
    }

    /** Commits what is only in the log, and empties it. */
    synchronized void empty() throws StoreException {
        var _ = attempt(writing -> {
            if (uncommitted) {
                commit(writing);
            }
            access(AppendLog::clear);
            return true;
        });
    }

    /** Deletes a document. Its copies in the logs stay until {@link #overwriteLeftovers}. */
    synchronized boolean delete(DocumentKey document) throws StoreException {
        boolean deleted = change(writing -> writing.delete(document));
        leftovers |= deleted;
        return deleted;
    }

    /** Empties both logs if a document has been deleted since they were last emptied. */
    void overwriteLeftovers() throws StoreException {
        if (leftovers) {
            // The writes of all documents would wait for further attempts, so these are left to the next call.
            overwriteJournals(0);
        }
    }

    /** Empties both logs, which can have copies of rows that were deleted since. */
    void overwriteJournals() throws StoreException {
        overwriteJournals(TRUNCATE_ATTEMPTS);
    }

    private void overwriteJournals(int retries) throws StoreException {
        try (Connection connection = other.open(); Statement statement = connection.createStatement()) {
            // Most pages are copied while others still write.
            statement.execute("PRAGMA wal_checkpoint(PASSIVE)");
            synchronized (this) {
                empty();
                access(AppendLog::overwrite);
                for (int attempt = 0; !truncate(statement); attempt++) {
                    if (attempt == retries) {
                        throw new StoreException("another program, such as a backup, is reading the database");
                    }
                    LockSupport.parkNanos(TRUNCATE_PAUSE_NANOS);
                }
                leftovers = false;
            }
        } catch (SQLException e) {
            throw new StoreException("cannot empty the write-ahead log: " + e.getMessage(), e);
        }
    }

    /* Fails at once during a read or a checkpoint, because the writes of all documents wait meanwhile. */
    private static boolean truncate(Statement statement) throws SQLException {
        statement.execute("PRAGMA busy_timeout = 0");
        try (ResultSet row = statement.executeQuery("PRAGMA wal_checkpoint(TRUNCATE)")) {
            return row.getInt(1) == 0;
        }
    }

    /** Returns whether anything was committed since the previous call. */
    boolean newlyCommitted() {
        boolean result = committed;
        committed = false;
        return result;
    }

    private void commit(SqliteWriter writing) throws StoreException {
        writing.commit();
        committed = true;
        if (uncommitted) {
            access(AppendLog::restart);
            uncommitted = false;
        }
    }

    @FunctionalInterface
    private interface Access {
        void make(AppendLog log) throws IOException;
    }

    private void access(Access access) throws StoreException {
        try {
            access.make(log);
        } catch (IOException e) {
            throw new StoreException("cannot write: " + e.getMessage(), e);
        }
    }

    private <T> T attempt(Change<T> change) throws StoreException {
        SqliteWriter current = current();
        try {
            if (!complete) {
                uncommitted = true;
                current.repeat(read());
                commit(current);
                complete = true;
            }
            return change.make(current);
        } catch (StoreException e) {
            failed.run();
            complete = !uncommitted;
            current.rollBack(e);
            if (!current.usable()) {
                LOG.log(System.Logger.Level.WARNING,
                        "Reopening the database after a failed write: " + e.getMessage());
                closeWriter(e);
            }
            throw e;
        }
    }

    private void closeWriter(StoreException reason) {
        if (writer != null) {
            try {
                writer.close();
            } catch (SQLException e) {
                reason.addSuppressed(e);
            }
            writer = null;
        }
    }

    private List<Append> read() throws StoreException {
        try {
            return log.read();
        } catch (IOException e) {
            throw new StoreException("cannot read the last operations: " + e.getMessage(), e);
        }
    }

    synchronized Map<String, String> settings() throws StoreException {
        return change(SqliteWriter::settings);
    }

    void close() throws SQLException, IOException, StoreException {
        // Not while holding the lock, for which a checkpoint may be waiting.
        checkpoints.close();
        synchronized (this) {
            if (closed) {
                return;
            }
            try {
                empty();
                current().release();
                log.delete();
            } finally {
                closed = true;
                log.close();
                if (writer != null) {
                    writer.close();
                }
            }
        }
    }

    private SqliteWriter current() throws StoreException {
        if (closed) {
            throw new StoreException("cannot write: the store is closed");
        }
        SqliteWriter current = writer;
        if (current == null) {
            try {
                current = new SqliteWriter(opener.open());
            } catch (SQLException e) {
                failed.run();
                throw new StoreException("cannot write: " + e.getMessage(), e);
            }
            writer = current;
        }
        return current;
    }
}
