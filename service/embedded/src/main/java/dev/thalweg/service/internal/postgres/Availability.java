package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.WriteHealth;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Whether the database can be written, and whether it can at least be read. Thread-safe. */
final class Availability implements AutoCloseable {
    private static final String AWAY = "The service's database is not available";
    /* Identifies the probe among the advisory locks of a database; together with the schema. */
    private static final int PROBING = 0x7470726f;
    /*
     * Writes to each table of documents, and takes that back. The commit still waits for the disk and for synchronous
     * standby servers. A session that waits for these outlives its connection, so the lock keeps further ones from joining
     * it. No tenant has an empty name.
     */
    private static final String PROBE = """
            SELECT pg_advisory_xact_lock(%d, hashtext(current_schema()));
            SAVEPOINT probe;
            DO $$ DECLARE probed bigint; BEGIN
                INSERT INTO document (tenant, id, created) VALUES ('', 'probe', 0) RETURNING key INTO probed;
                UPDATE document SET head = 1 WHERE key = probed;
                INSERT INTO op (document, seq, quorum, length, message) VALUES (probed, 1, false, 0, '');
                INSERT INTO object (document, id, kind, bytes) VALUES (probed, '', 'blob', '');
                INSERT INTO ref (document, name, target) VALUES (probed, '', '');
                INSERT INTO upload (document, id, time) VALUES (probed, '', 0);
                IF to_regclass('thalweg_record') IS NOT NULL THEN
                    INSERT INTO thalweg_stream (name, truncated, version) VALUES ('', 0, 0) RETURNING id INTO probed;
                    INSERT INTO thalweg_record (stream, version, sum, bytes) VALUES (probed, 1, 0, '');
                END IF;
            END $$;
            ROLLBACK TO probe""".formatted(PROBING);
    /* Some megabytes. Unlogged, so that the probe does not fill the disk with its own log. */
    private static final String SPACE_PROBE = "SAVEPOINT space; CREATE UNLOGGED TABLE space_probe AS"
            + " SELECT repeat('x', 1000) AS text FROM generate_series(1, 8000); ROLLBACK TO space";

    private final Opener opener;
    private final boolean writing;
    private final WriteHealth writes;
    /* Whether the problem also prevents reading. */
    private volatile boolean lost;
    private volatile boolean full;

    /**
     * @param writing false if the database only has to respond
     * @param patienceMillis after which a write that still waits is a problem
     */
    Availability(Opener opener, boolean writing, long patienceMillis) {
        this.opener = opener;
        this.writing = writing;
        writes = new WriteHealth("The service's database", patienceMillis, this::probe);
    }

    WriteHealth writes() {
        return writes;
    }

    /**
     * Throws an exception while the database is known to be away, so that callers need not wait for a connection. The
     * probe notices when it is back.
     */
    void requireReachable() throws StoreException {
        String reason = lost ? writes.problem() : null;
        if (reason != null) {
            throw StoreException.forClients(reason, null);
        }
    }

    /** Records an outage or a full disk, and returns the exception for the caller. */
    StoreException failed(SQLException error) {
        WriteHealth.Problem problem = note(error, !SqlErrors.isFull(error));
        writes.failed(problem);
        return StoreException.forClients(problem.reason(), error);
    }

    private WriteHealth.Problem note(SQLException error, boolean away) {
        lost = away;
        full |= SqlErrors.isFull(error);
        return new WriteHealth.Problem(away ? AWAY : SqlErrors.isFull(error)
                ? "The disk of the service's database is full" : "The service's database does not accept writes",
                String.valueOf(error.getMessage()));
    }

    /** Returns null if the database commits a write. */
    WriteHealth.@Nullable Problem probe() {
        boolean connected = false;
        try (Connection connection = opener.getConnection(); Statement statement = connection.createStatement()) {
            connected = true;
            lost = false;
            if (writing) {
                connection.setAutoCommit(false);
                statement.execute(full ? PROBE + "; " + SPACE_PROBE : PROBE);
                connection.commit();
            }
            full = false;
            return null;
        } catch (SQLException e) {
            return note(e, !connected || SqlErrors.isOutage(e));
        }
    }

    @Override
    public void close() {
        writes.close();
    }
}
