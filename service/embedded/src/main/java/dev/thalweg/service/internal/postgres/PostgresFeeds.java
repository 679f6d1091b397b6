package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.SqlFeeds;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The feeds in a PostgreSQL database, which several services can share. */
final class PostgresFeeds extends SqlFeeds {
    /* Identifies the feeds among the advisory locks of a database; together with the schema. */
    private static final int LOCK = 0x74666565;
    /* The others are found by the next poll. */
    private static final int MAX_CHANGES = 5000;

    private record Changed(long key, DocumentKey document, int head) {}

    private final DataSource pool;

    PostgresFeeds(DataSource pool) {
        this.pool = pool;
    }

    @Override
    protected <T> T transaction(Work<T> work) throws StoreException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                // The timeout releases the locks of a service that is suspended.
                statement.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"
                        + " SET LOCAL idle_in_transaction_session_timeout = " + LEASE_MILLIS + ";"
                        + " SELECT pg_advisory_xact_lock(" + LOCK + ", hashtext(current_schema()))");
                T result = work.run(connection);
                connection.commit();
                return result;
            } catch (SQLException | RuntimeException e) {
                connection.rollback();
                throw e;
            }
        } catch (SQLException e) {
            throw new StoreException("cannot access the feeds: " + e.getMessage(), e);
        }
    }

    /* A row that is being written is skipped, so that no deadlock is possible. It is found again later. */
    @Override
    protected Work<Boolean> findChanges(Connection connection, @Nullable String tenant, Set<DocumentKey> changed)
            throws SQLException {
        Row<Changed> reader = row -> new Changed(row.getLong(1), new DocumentKey(row.getString(2), row.getString(3)),
                row.getInt(4));
        String query = "SELECT key, tenant, id, head FROM document WHERE changed";
        // The order makes the planner use the index even if its statistics expect many changes.
        List<Changed> found = tenant == null ? list(connection, reader, query + " ORDER BY tenant LIMIT " + MAX_CHANGES)
                : list(connection, reader, query + " AND tenant = ? LIMIT " + MAX_CHANGES, tenant);
        found.forEach(each -> changed.add(each.document()));
        return same -> {
            if (!found.isEmpty()) {
                long[] keys = found.stream().mapToLong(Changed::key).toArray();
                update(same, """
                        UPDATE document SET reported = seen.head FROM unnest(?::bigint[], ?::integer[]) AS seen (key, head)
                        WHERE document.key = seen.key AND document.key IN
                            (SELECT key FROM document WHERE key = ANY (?) FOR NO KEY UPDATE SKIP LOCKED)""", keys,
                        found.stream().mapToInt(Changed::head).toArray(), keys);
            }
            return true;
        };
    }

    @Override
    protected String awaitingDeletions() {
        return " FOR KEY SHARE";
    }
}
