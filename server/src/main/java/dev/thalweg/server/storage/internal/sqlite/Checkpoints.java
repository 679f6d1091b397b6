package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.LockSupport;

/**
 * Commits operations that are only in the {@link AppendLog}, and copies committed pages from SQLite's write-ahead log into
 * the database, on a thread and a connection of its own. SQLite would copy them in the middle of a commit, which delays
 * the operations that wait for it by several milliseconds.
 */
final class Checkpoints implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(Checkpoints.class);
    private static final long INTERVAL_NANOS = 1_000_000_000;
    /* Pages, 64 MiB. A log that is written without a pause cannot start from the beginning, so it would grow forever. */
    private static final int LONGEST_LOG = 16_384;

    private final Connection connection;
    private final WriterConnection writer;
    private final Thread thread = new Thread(this::work, "thalweg-checkpoints");
    private volatile boolean closed;

    /**
     * Starts the thread.
     *
     * @param connection for this object alone; closed by it
     */
    Checkpoints(Connection connection, WriterConnection writer) {
        this.connection = connection;
        this.writer = writer;
        thread.setDaemon(true);
        thread.start();
    }

    /** Commits without waiting for the end of the interval. */
    void commitSoon() {
        LockSupport.unpark(thread);
    }

    private void work() {
        long copied = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(this, INTERVAL_NANOS);
            try {
                writer.commit();
                if (System.nanoTime() - copied >= INTERVAL_NANOS && writer.newlyCommitted()) {
                    writer.empty();
                    run();
                    copied = System.nanoTime();
                }
                writer.overwriteLeftovers();
            } catch (SQLException | StoreException e) {
                // The logs keep the data. A full disk is reported by the writes.
                LOG.log(System.Logger.Level.DEBUG, "Cannot write to the database: " + e.getMessage());
            }
        }
    }

    private void run() throws SQLException, StoreException {
        if (copy() > LONGEST_LOG) {
            synchronized (writer) {
                writer.commit();
                copy();
            }
        }
    }

    /* Returns the length of the log in pages. */
    private int copy() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("PRAGMA wal_checkpoint(PASSIVE)")) {
            return row.getInt(2);
        }
    }

    @Override
    public void close() throws SQLException {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connection.close();
    }
}
