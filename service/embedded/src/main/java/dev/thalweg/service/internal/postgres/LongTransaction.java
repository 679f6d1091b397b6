package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a transaction open while it waits for other work, however long that takes. If this process fails, the server
 * still ends the transaction after a minute, and releases its locks.
 */
public final class LongTransaction implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int SIGNS_PER_LIMIT = 6;

    private final CountDownLatch closed = new CountDownLatch(1);

    private LongTransaction() {}

    /** Keeps the current transaction of a connection open until the result is closed. */
    public static LongTransaction keep(Connection connection) throws SQLException {
        return keep(connection, LIMIT);
    }

    /** @param limit the time after which the server ends the transaction of a silent process */
    public static LongTransaction keep(Connection connection, Duration limit) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LOCAL idle_in_transaction_session_timeout = " + limit.toMillis());
        }
        LongTransaction transaction = new LongTransaction();
        Thread.ofPlatform().name("thalweg-transaction").daemon()
                .start(() -> transaction.renew(connection, limit.toMillis() / SIGNS_PER_LIMIT));
        return transaction;
    }

    /* The driver sends an empty query, between the statements of other threads. */
    private void renew(Connection connection, long intervalMillis) {
        try {
            boolean open = true;
            while (open) {
                open = !closed.await(intervalMillis, TimeUnit.MILLISECONDS) && connection.isValid(0);
            }
        } catch (SQLException e) {
            // The next statement of the transaction reports the failure.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops renewing the transaction. The caller commits it or rolls it back. */
    @Override
    public void close() {
        closed.countDown();
    }
}
