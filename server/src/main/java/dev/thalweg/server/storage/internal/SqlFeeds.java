package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Feeds in the tables {@code feed}, {@code feed_entry} and {@code changed_document} of SQLite or PostgreSQL. */
public abstract class SqlFeeds implements Feeds {
    /** Statements that are committed together. */
    @FunctionalInterface
    public interface Work<T> {
        /** Executes them. */
        T run(Connection connection) throws SQLException;
    }

    /** Reads a row of a result. */
    @FunctionalInterface
    protected interface Row<T> {
        /** Returns its value. */
        T read(ResultSet row) throws SQLException;
    }

    private record Feed(long key, String consumer, long leased) {}

    /** Creates the feeds of a database that has the tables. */
    protected SqlFeeds() {}

    /** Runs a transaction that sees all completed writes. Only one of these runs at a time in the whole database. */
    protected abstract <T> T transaction(Work<T> work) throws StoreException;

    /**
     * Adds the ids of changed documents that {@code changed_document} does not have.
     *
     * @return forgets these changes; it is run last in the transaction
     */
    protected Work<Boolean> findChanges(Connection connection, String tenant, Set<String> ids) throws SQLException {
        return same -> true;
    }

    /** Returns the clause that makes a query of {@code document} wait for deletions that have begun. */
    protected String awaitingDeletions() {
        return "";
    }

    @Override
    public final Page poll(Poll poll) throws StoreException {
        return transaction(connection -> {
            Feed feed = feed(connection, poll);
            boolean own = feed.consumer().equals(poll.consumer());
            Set<String> changed = new TreeSet<>();
            if (own) {
                store(connection, feed, poll);
            } else {
                for (Entry late : poll.handled()) {
                    update(connection, "UPDATE feed_entry SET created = ? WHERE feed = ? AND id = ?", -poll.now(),
                            feed.key(), late.id());
                    changed.add(late.id());
                }
            }
            boolean active = lease(connection, feed, poll);
            changed.addAll(list(connection, row -> row.getString(1),
                    "DELETE FROM changed_document WHERE tenant = ? RETURNING id", poll.tenant()));
            Work<Boolean> forget = findChanges(connection, poll.tenant(), changed);
            mark(connection, poll, changed);
            Page page = new Page(active, active ? due(connection, feed, poll) : List.of(),
                    !poll.after().isEmpty() ? -1 : list(connection, row -> row.getLong(1),
                            "SELECT count(*) FROM feed_entry WHERE feed = ? AND mark <> handled", feed.key()).get(0));
            var unused = forget.run(connection);
            return page;
        });
    }

    private Feed feed(Connection connection, Poll poll) throws SQLException {
        List<Feed> found = list(connection, row -> new Feed(row.getLong(1), row.getString(2), row.getLong(3)),
                "SELECT key, consumer, leased FROM feed WHERE tenant = ? AND name = ?", poll.tenant(), poll.name());
        if (!found.isEmpty()) {
            return found.get(0);
        }
        long key = list(connection, row -> row.getLong(1),
                "INSERT INTO feed (tenant, name) VALUES (?, ?) RETURNING key", poll.tenant(), poll.name()).get(0);
        update(connection, "INSERT INTO feed_entry (feed, id, mark, since) SELECT ?, id, 1, 0 FROM document"
                + " WHERE tenant = ?" + awaitingDeletions(), key, poll.tenant());
        return new Feed(key, "", 0);
    }

    private static void store(Connection connection, Feed feed, Poll poll) throws SQLException {
        batch(connection, "UPDATE feed_entry SET handled = ?, position = ?, since = ?,"
                + " created = CASE WHEN -created > ? THEN created ELSE ? END WHERE feed = ? AND id = ?",
                poll.handled().stream().map(entry -> List.<Object>of(entry.mark(), entry.position(), poll.now(),
                        entry.mark(), entry.created(), feed.key(), entry.id())).toList());
        // Nothing remains of a deleted document.
        batch(connection, "DELETE FROM feed_entry WHERE feed = ? AND id = ? AND mark = handled AND NOT EXISTS"
                + " (SELECT 1 FROM document WHERE tenant = ? AND document.id = feed_entry.id)",
                poll.handled().stream().map(entry -> List.<Object>of(feed.key(), entry.id(), poll.tenant())).toList());
    }

    /* Returns whether the consumer has the lease. It is renewed only now and then, so most idle polls write nothing. */
    private static boolean lease(Connection connection, Feed feed, Poll poll) throws SQLException {
        boolean own = feed.consumer().equals(poll.consumer());
        if (!own && (poll.release() || feed.leased() > poll.now())) {
            return false;
        }
        if (!own || poll.release() || feed.leased() < poll.now() + LEASE_MILLIS * 2 / 3) {
            update(connection, "UPDATE feed SET consumer = ?, leased = ? WHERE key = ?", poll.consumer(),
                    poll.release() ? 0 : poll.now() + LEASE_MILLIS, feed.key());
        }
        return !poll.release();
    }

    private static void mark(Connection connection, Poll poll, Collection<String> ids) throws SQLException {
        if (ids.isEmpty()) {
            return;
        }
        update(connection, "UPDATE feed SET mark = CASE WHEN mark < ? THEN ? ELSE mark + 1 END WHERE tenant = ?",
                poll.now(), poll.now(), poll.tenant());
        batch(connection, "INSERT INTO feed_entry AS old (feed, id, mark, since) SELECT key, ?, mark, mark FROM feed"
                + " WHERE tenant = ? ON CONFLICT (feed, id) DO UPDATE SET mark = excluded.mark,"
                + " since = CASE WHEN old.mark = old.handled THEN excluded.since ELSE old.since END",
                ids.stream().map(id -> List.<Object>of(id, poll.tenant())).toList());
    }

    private static List<Entry> due(Connection connection, Feed feed, Poll poll) throws SQLException {
        return list(connection, row -> new Entry(row.getString(1), row.getLong(2), row.getDouble(3), row.getInt(4)),
                "SELECT id, mark, created, position FROM feed_entry WHERE feed = ? AND mark <> handled AND id > ?"
                        + " AND (mark <= ? OR since <= ?) ORDER BY id LIMIT " + PAGE,
                feed.key(), poll.after(), poll.dueMark(), poll.now() - MAX_WAIT_MILLIS);
    }

    @Override
    public final boolean delete(String tenant, String name) throws StoreException {
        return transaction(connection -> {
            update(connection, "DELETE FROM feed_entry WHERE feed = (SELECT key FROM feed WHERE tenant = ?"
                    + " AND name = ?)", tenant, name);
            return !list(connection, row -> true, "DELETE FROM feed WHERE tenant = ? AND name = ? RETURNING key",
                    tenant, name).isEmpty();
        });
    }

    /** Executes a statement without a result. */
    protected static void update(Connection connection, String sql, Object... values) throws SQLException {
        batch(connection, sql, List.of(List.of(values)));
    }

    private static void batch(Connection connection, String sql, List<List<Object>> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<Object> values : rows) {
                bind(statement, values);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** Executes a statement, and returns the rows of its result. */
    protected static <T> List<T> list(Connection connection, Row<T> row, String sql, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, List.of(values));
            List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(row.read(result));
                }
            }
            return rows;
        }
    }

    private static void bind(PreparedStatement statement, List<Object> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, values.get(i));
        }
    }
}
