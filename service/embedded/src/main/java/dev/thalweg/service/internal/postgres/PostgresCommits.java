package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.WriteHealth;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes groups of changes one after another, and repeats them when the database was restarted. A longer outage is
 * reported.
 */
/*
 * When the connection is lost, the server may have committed the group before. Then the attempt is not repeated: an
 * append that is already the last one is recognized by its message.
 */
final class PostgresCommits implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(PostgresCommits.class);
    private static final int RETRY_MILLIS = 200;

    private final Opener opener;
    private final Ownership ownership;
    private final Availability availability;
    private final long patienceNanos;
    private @Nullable PostgresWriter writer;

    /** @param patienceMillis how long a write waits for the database */
    PostgresCommits(Opener opener, Ownership ownership, Availability availability,
            long patienceMillis) throws SQLException {
        this.opener = opener;
        this.ownership = ownership;
        this.availability = availability;
        patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        writer = new PostgresWriter(opener.getConnection(), ownership);
    }

    synchronized void write(List<StoreWrite> group) throws StoreException {
        availability.requireReachable();
        long end = System.nanoTime() + patienceNanos;
        boolean repeated = false;
        WriteHealth.Write write = availability.writes().begin();
        try (write) {
            while (!attempt(group, repeated, end)) {
                repeated = true;
            }
        }
        if (repeated) {
            LOG.log(System.Logger.Level.INFO, "The database responds again; no operation was lost");
        }
    }

    /* Returns false if the database was lost during the attempt. */
    private boolean attempt(List<StoreWrite> group, boolean repeated, long end) throws StoreException {
        PostgresWriter current = null;
        try {
            current = writer == null ? new PostgresWriter(opener.getConnection(), ownership) : writer;
            writer = current;
            if (!repeated || !current.contains(group)) {
                current.write(group);
            }
            return true;
        } catch (StoreException e) {
            if (repeated && current != null && isStored(current, group)) {
                // The server completed the first attempt only now.
                return true;
            }
            throw e;
        } catch (SQLException e) {
            if (SqlErrors.isFull(e)) {
                throw availability.failed(e);
            }
            // Without a connection, the group cannot be the cause.
            if (current != null && !SqlErrors.isOutage(e)) {
                availability.writes().doubt();
                throw new StoreException("cannot write: " + e.getMessage(), e);
            }
            close();
            if (System.nanoTime() >= end) {
                throw availability.failed(e);
            }
            if (!repeated) {
                LOG.log(System.Logger.Level.WARNING,
                        "The database does not respond; operations wait for it. Cause: " + e.getMessage());
            }
            pause(e);
            return false;
        }
    }

    private static boolean isStored(PostgresWriter writer, List<StoreWrite> group) throws StoreException {
        try {
            return writer.contains(group);
        } catch (SQLException e) {
            throw new StoreException("cannot write: " + e.getMessage(), e);
        }
    }

    private static void pause(SQLException cause) throws StoreException {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while waiting for the database", cause);
        }
    }

    @Override
    public synchronized void close() {
        PostgresWriter current = writer;
        writer = null;
        if (current != null) {
            try {
                current.close();
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "cannot close the connection", e);
            }
        }
    }
}
