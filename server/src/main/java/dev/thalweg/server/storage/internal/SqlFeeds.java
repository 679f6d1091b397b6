package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Feeds in the tables {@code feed}, {@code feed_entry} and {@code changed_document} of SQLite or PostgreSQL. */
/* An extension has no lease of its own. Its column "consumer" names the first tenant, which it leaves out. */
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

    private record Feed(long key, String consumer, long leased, long started) {}

    /** Creates the feeds of a database that has the tables. */
    protected SqlFeeds() {}

    /** Runs a transaction that sees all completed writes. Only one of these runs at a time in the whole database. */
    protected abstract <T> T transaction(Work<T> work) throws StoreException;

    /**
     * Adds the changed documents that {@code changed_document} does not have.
     *
     * @param tenant null for all
     * @return forgets these changes; it is run last in the transaction
     */
    protected Work<Boolean> findChanges(Connection connection, @Nullable String tenant, Set<DocumentKey> changed)
            throws SQLException {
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
            Set<DocumentKey> changed = new HashSet<>();
            report(connection, feed.key(), feed.consumer().equals(poll.consumer()), poll, changed);
            boolean active = lease(connection, feed, poll);
            Work<Boolean> forget = collect(connection, poll.tenant(), changed, poll.now());
            Page page = page(connection, feed, active, poll);
            var _ = forget.run(connection);
            return page;
        });
    }

    @Override
    public final Pages pollAll(Poll poll, List<Entry> handled, FairScan scan) throws StoreException {
        return transaction(connection -> {
            Feed feed = feed(connection, poll);
            long extension = extension(connection, poll);
            boolean own = feed.consumer().equals(poll.consumer());
            Set<DocumentKey> changed = new HashSet<>();
            report(connection, feed.key(), own, poll, changed);
            report(connection, extension, own, poll.ofOthers(handled), changed);
            boolean active = lease(connection, feed, poll);
            Work<Boolean> forget = collect(connection, null, changed, poll.now());
            long backlog = scan.counts() ? backlog(connection, extension) : -1;
            List<Entry> others = !active || backlog == 0 ? List.of()
                    : scan.read((after, limit) -> due(connection, extension, poll, after, limit));
            Pages pages = new Pages(page(connection, feed, active, poll),
                    new Page(active, others, backlog, feed.started()));
            var _ = forget.run(connection);
            return pages;
        });
    }

    @Override
    public final boolean isPending(String tenant, long now) throws StoreException {
        return transaction(connection -> {
            var _ = collect(connection, tenant, new HashSet<>(), now).run(connection);
            return !list(connection, row -> true, """
                    SELECT 1 FROM feed AS others JOIN feed AS own
                        ON own.tenant = others.consumer AND others.name = own.tenant || '/' || own.name
                    WHERE others.tenant = '' AND own.leased > ? AND EXISTS (SELECT 1 FROM feed_entry
                        WHERE feed = others.key AND mark <> handled AND id > ? AND id < ?)""",
                    now - LEASE_MILLIS, Feeds.qualified(tenant, ""), Feeds.endOf(tenant)).isEmpty();
        });
    }

    /* Marks the changes of a tenant, or of all. Returns what must be run last in the transaction. */
    private Work<Boolean> collect(Connection connection, @Nullable String tenant, Set<DocumentKey> changed, long now)
            throws SQLException {
        Row<DocumentKey> key = row -> new DocumentKey(row.getString(1), row.getString(2));
        changed.addAll(tenant == null ? list(connection, key, "DELETE FROM changed_document RETURNING tenant, id")
                : list(connection, key, "DELETE FROM changed_document WHERE tenant = ? RETURNING tenant, id", tenant));
        Work<Boolean> forget = findChanges(connection, tenant, changed);
        mark(connection, changed, now);
        return forget;
    }

    private static Page page(Connection connection, Feed feed, boolean active, Poll poll) throws SQLException {
        long backlog = poll.after().isEmpty() ? backlog(connection, feed.key()) : -1;
        return new Page(active,
                active && backlog != 0 ? due(connection, feed.key(), poll, poll.after(), PAGE) : List.of(), backlog,
                feed.started());
    }

    private static long backlog(Connection connection, long feed) throws SQLException {
        return list(connection, row -> row.getLong(1),
                "SELECT count(*) FROM feed_entry WHERE feed = ? AND mark <> handled", feed).get(0);
    }

    private long extension(Connection connection, Poll poll) throws SQLException {
        String name = Feeds.qualified(poll.tenant(), poll.name());
        List<Long> found = list(connection, row -> row.getLong(1),
                "SELECT key FROM feed WHERE tenant = '' AND name = ?", name);
        if (!found.isEmpty()) {
            return found.get(0);
        }
        long key = list(connection, row -> row.getLong(1),
                "INSERT INTO feed (tenant, name, consumer) VALUES ('', ?, ?) RETURNING key", name, poll.tenant())
                .get(0);
        update(connection, "INSERT INTO feed_entry (feed, id, mark, since) SELECT ?, tenant || '/' || id, 1, 0"
                + " FROM document WHERE tenant <> ? AND tenant NOT LIKE '%/%'" + awaitingDeletions(), key,
                poll.tenant());
        return key;
    }

    private Feed feed(Connection connection, Poll poll) throws SQLException {
        List<Feed> found = list(connection,
                row -> new Feed(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4)),
                "SELECT key, consumer, leased, started FROM feed WHERE tenant = ? AND name = ?", poll.tenant(),
                poll.name());
        if (!found.isEmpty()) {
            return found.get(0);
        }
        long key = list(connection, row -> row.getLong(1),
                "INSERT INTO feed (tenant, name, started) VALUES (?, ?, ?) RETURNING key", poll.tenant(), poll.name(),
                poll.started()).get(0);
        update(connection, "INSERT INTO feed_entry (feed, id, mark, since) SELECT ?, id, 1, 0 FROM document"
                + " WHERE tenant = ?" + awaitingDeletions(), key, poll.tenant());
        return new Feed(key, "", 0, poll.started());
    }

    private static void report(Connection connection, long feed, boolean own, Poll poll, Set<DocumentKey> changed)
            throws SQLException {
        if (!own) {
            for (Entry late : poll.handled()) {
                update(connection, "UPDATE feed_entry SET created = ? WHERE feed = ? AND id = ?", -poll.now(), feed,
                        late.id());
                changed.add(Feeds.document(poll.tenant(), late.id()));
            }
            return;
        }
        batch(connection, "UPDATE feed_entry SET handled = ?, position = ?, since = ?,"
                + " created = CASE WHEN -created > ? THEN created ELSE ? END WHERE feed = ? AND id = ?",
                poll.handled().stream().map(entry -> List.<Object>of(entry.mark(), entry.position(), poll.now(),
                        entry.mark(), entry.created(), feed, entry.id())).toList());
        // Nothing remains of a deleted document.
        batch(connection, "DELETE FROM feed_entry WHERE feed = ? AND id = ? AND mark = handled AND NOT EXISTS"
                + " (SELECT 1 FROM document WHERE tenant = ? AND document.id = ?)",
                poll.handled().stream().map(entry -> {
                    DocumentKey document = Feeds.document(poll.tenant(), entry.id());
                    return List.<Object>of(feed, entry.id(), document.tenantId(), document.documentId());
                }).toList());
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

    private static void mark(Connection connection, Collection<DocumentKey> changed, long now) throws SQLException {
        if (changed.isEmpty()) {
            return;
        }
        batch(connection, "UPDATE feed SET mark = CASE WHEN mark < ? THEN ? ELSE mark + 1 END WHERE tenant = ?",
                Stream.concat(Stream.of(OTHERS), changed.stream().map(DocumentKey::tenantId)).distinct()
                        .map(tenant -> List.<Object>of(now, now, tenant)).toList());
        batch(connection, """
                INSERT INTO feed_entry AS old (feed, id, mark, since)
                SELECT key, CASE WHEN tenant = '' THEN ? ELSE ? END, mark, mark FROM feed
                WHERE tenant IN (?, '') AND (tenant <> '' OR consumer <> ? AND ? NOT LIKE '%/%')
                ON CONFLICT (feed, id) DO UPDATE SET mark = excluded.mark,
                    since = CASE WHEN old.mark = old.handled THEN excluded.since ELSE old.since END""",
                changed.stream().map(key -> List.<Object>of(Feeds.qualified(key.tenantId(), key.documentId()),
                        key.documentId(), key.tenantId(), key.tenantId(), key.tenantId())).toList());
    }

    private static List<Entry> due(Connection connection, long feed, Poll poll, String after, int limit)
            throws SQLException {
        return list(connection, row -> new Entry(row.getString(1), row.getLong(2), row.getDouble(3), row.getInt(4)),
                "SELECT id, mark, created, position FROM feed_entry WHERE feed = ? AND mark <> handled AND id > ?"
                        + " AND (mark <= ? OR since <= ?) ORDER BY id LIMIT " + limit,
                feed, after, poll.dueMark(), poll.now() - MAX_WAIT_MILLIS);
    }

    @Override
    public final boolean delete(String tenant, String name) throws StoreException {
        return transaction(connection -> {
            var _ = deleteWhere(connection, "tenant = '' AND name = ? AND consumer = ?",
                    Feeds.qualified(tenant, name), tenant);
            return deleteWhere(connection, "tenant = ? AND name = ?", tenant, name);
        });
    }

    @Override
    public final void deleteAll(String tenant) throws StoreException {
        var _ = transaction(connection -> deleteWhere(connection, "tenant = ?", tenant));
    }

    private static boolean deleteWhere(Connection connection, String condition, Object... values) throws SQLException {
        update(connection, "DELETE FROM feed_entry WHERE feed IN (SELECT key FROM feed WHERE " + condition + ")",
                values);
        return !list(connection, row -> true, "DELETE FROM feed WHERE " + condition + " RETURNING key", values)
                .isEmpty();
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
