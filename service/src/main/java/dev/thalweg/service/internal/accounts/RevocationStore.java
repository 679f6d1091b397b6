package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.auth.internal.Revocation.Cause;
import dev.thalweg.server.auth.internal.Revocation.Target;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores revocations, and numbers them together with changes of keys, so that nodes can read what is new. Blocks.
 * Thread-safe.
 */
/*
 * A transaction holds the lock of the row with the revision until it commits, so revisions become visible in order. It
 * takes that lock last. A revision is at least the time, so that it still grows after a backup was restored.
 */
final class RevocationStore {
    private static final String ACCESS = "access";
    private static final String KEYS = "keys";

    private final Database database;
    private final LongSupplier clock;
    private volatile Runnable listener = () -> {};

    RevocationStore(Database database, LongSupplier clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * The latest changes.
     *
     * @param access the revision of the last one of any kind, or 0
     * @param keys that of the last one that added or removed a key
     */
    record Revisions(long access, long keys) {}

    /** Sets what is called after each {@link #write}. */
    void onWritten(Runnable written) {
        listener = written;
    }

    /** Runs a transaction that may revoke tokens or change keys, as {@link Database#write} does. */
    <T extends @Nullable Object> T write(Database.Work<T> work) throws SQLException {
        try {
            return database.write(work);
        } finally {
            // Also after an error, because a commit can succeed without being confirmed.
            listener.run();
        }
    }

    private long next(Transaction work) throws SQLException {
        return work.list(row -> row.getLong(1), "INSERT INTO account_revision AS r (name, revision) VALUES (?, ?)"
                + " ON CONFLICT (name) DO UPDATE SET revision = CASE WHEN r.revision < excluded.revision"
                + " THEN excluded.revision ELSE r.revision + 1 END RETURNING revision", ACCESS, clock.getAsLong())
                .get(0);
    }

    /** Records that keys or tenants were added or removed. */
    void keysChanged(Transaction work) throws SQLException {
        work.update("INSERT INTO account_revision (name, revision) VALUES (?, ?)"
                + " ON CONFLICT (name) DO UPDATE SET revision = excluded.revision", KEYS, next(work));
    }

    /** Adds a revocation. */
    Revocation revoke(Transaction work, Target target, Cause cause) throws SQLException {
        long revision = next(work);
        long now = clock.getAsLong();
        work.update("INSERT INTO account_revocation AS r (user_id, tenant_id, document_id, session_id, cause, revoked,"
                + " revision) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (user_id, tenant_id, document_id, session_id,"
                + " cause) DO UPDATE SET revision = excluded.revision, revoked = CASE WHEN r.revoked < excluded.revoked"
                + " THEN excluded.revoked ELSE r.revoked END", target.user(), target.tenant(), target.document(),
                target.session(), cause.name(), now, revision);
        return new Revocation(target, cause, now, revision);
    }

    /** Revokes the tokens of a user in all tenants. */
    void revokeUser(Transaction work, String userId) throws SQLException {
        revoke(work, new Target(userId, "", "", ""), Cause.REVOKED);
    }

    /** Revokes the tokens that were issued for sessions. */
    void revokeSessions(Transaction work, String userId, List<String> sessions) throws SQLException {
        for (String session : sessions) {
            revoke(work, new Target(userId, "", "", session), Cause.REVOKED);
        }
    }

    /**
     * Revokes the tokens whose scopes do not fit a new role.
     *
     * @param document empty for all of the tenant
     * @param before null if the user had no access
     * @param after null if the user has none now
     */
    void roleChanged(Transaction work, String tenantId, String document, String userId, @Nullable Role before,
            @Nullable Role after) throws SQLException {
        if (before != null && (after == null || !before.scopes().equals(after.scopes()))) {
            revoke(work, new Target(userId, tenantId, document, ""),
                    after == null ? Cause.REVOKED : after == Role.VIEWER ? Cause.DEMOTED : Cause.PROMOTED);
        }
    }

    Revisions revisions() throws SQLException {
        Map<String, Long> rows = new HashMap<>();
        database.run(work -> work.list(row -> Map.entry(row.getString(1), row.getLong(2)),
                "SELECT name, revision FROM account_revision")).forEach(row -> rows.put(row.getKey(), row.getValue()));
        return new Revisions(rows.getOrDefault(ACCESS, 0L), rows.getOrDefault(KEYS, 0L));
    }

    /** Returns the revocations after a revision. */
    List<Revocation> after(long revision) throws SQLException {
        return database.run(work -> work.list(row -> new Revocation(
                new Target(row.getString(1), row.getString(2), row.getString(3), row.getString(4)),
                cause(row.getString(5)), row.getLong(6), row.getLong(7)), "SELECT user_id, tenant_id, document_id,"
                        + " session_id, cause, revoked, revision FROM account_revocation WHERE revision > ?",
                revision));
    }

    /* A cause of a later release counts as the strictest one. */
    private static Cause cause(String name) {
        return Stream.of(Cause.values()).filter(cause -> cause.name().equals(name)).findAny().orElse(Cause.REVOKED);
    }

    /** Deletes the revocations of sessions, and the nodes, that ended before a time. */
    void forget(long before) throws SQLException {
        database.run(
                work -> work.update("DELETE FROM account_revocation WHERE session_id <> '' AND revoked < ?", before)
                        + work.update("DELETE FROM account_node WHERE seen < ?", before));
    }

    // ---- nodes

    /** Returns whether other nodes can use the database. */
    boolean shared() {
        return !database.exclusive();
    }

    /** Records that a node is running and has read a revision. */
    void report(String node, long revision) throws SQLException {
        database.run(work -> work.update("INSERT INTO account_node (id, revision, seen) VALUES (?, ?, ?)"
                + " ON CONFLICT (id) DO UPDATE SET revision = excluded.revision, seen = excluded.seen", node, revision,
                clock.getAsLong()));
    }

    /** Returns whether a node that has reported within some milliseconds lacks a revision. */
    boolean lacked(long revision, long millis) throws SQLException {
        return database.run(work -> work.first(row -> row.getString(1),
                "SELECT id FROM account_node WHERE revision < ? AND seen > ?", revision,
                clock.getAsLong() - millis)) != null;
    }

    void removeNode(String node) throws SQLException {
        database.run(work -> work.update("DELETE FROM account_node WHERE id = ?", node));
    }
}
