package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.server.storage.internal.Segment;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Deletes old data. Each change is a short transaction on a connection of its own, so that operations of clients do not
 * wait for it.
 */
/*
 * Every upload locks the row of its document first. A deletion of objects takes a stronger lock before it looks for new
 * commits and uploads. So it either sees them, or is finished before they are written, whichever node writes them.
 */
final class PostgresCleaning {
    /* Identifies the reservation among the advisory locks of a database; together with the schema. */
    private static final int RESERVATION = 0x7468616c;

    private final PostgresDatabase database;
    private final DataSource pool;
    private final Ownership ownership;

    PostgresCleaning(PostgresDatabase database, DataSource pool, Ownership ownership) {
        this.database = database;
        this.pool = pool;
        this.ownership = ownership;
    }

    @FunctionalInterface
    private interface Change<T> {
        T make(Connection connection) throws SQLException;
    }

    private <T> T change(String what, Change<T> change) throws StoreException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = change.make(connection);
                connection.commit();
                return result;
            } catch (SQLException e) {
                connection.rollback();
                throw e;
            }
        } catch (SQLException e) {
            throw new StoreException("cannot " + what + ": " + e.getMessage(), e);
        }
    }

    /* The keys of attachments keep the former id as their owner, whose erasure thus finds them. */
    void rename(List<Renaming> renamings) throws StoreException {
        var _ = change("rename " + renamings.getFirst().document(), connection -> {
            for (Renaming renaming : renamings) {
                renaming.make(connection);
            }
            return true;
        });
        renamings.forEach(renaming -> ownership.forget(renaming.document()));
    }

    int deleteMessages(DocumentKey document, int before, int limit) throws StoreException {
        return change("delete messages of " + document, connection -> {
            try (PreparedStatement select = connection
                    .prepareStatement("SELECT key FROM document WHERE tenant = ? AND id = ? FOR KEY SHARE")) {
                PostgresWriter.named(select, document);
                try (ResultSet row = select.executeQuery()) {
                    return row.next() ? Segment.deleteOldest(connection, row.getLong(1), before, limit) : 0;
                }
            }
        });
    }

    boolean compress(Ownership.Claim claim, Segment segment) throws StoreException {
        return change("compress messages of " + claim.document(), connection -> {
            try (PreparedStatement select = connection
                    .prepareStatement("SELECT 1 FROM document WHERE " + Ownership.Claim.CONDITION + " FOR KEY SHARE")) {
                claim.bind(select, 1);
                try (ResultSet row = select.executeQuery()) {
                    return row.next() && segment.replaceRows(connection, claim.row());
                }
            }
        });
    }

    void replaceLog(DocumentKey document, List<LoggedMessage> messages) throws StoreException {
        int first = messages.get(0).sequenceNumber();
        int last = messages.get(messages.size() - 1).sequenceNumber();
        var _ = change("replace the log of " + document, connection -> {
            long key;
            try (PreparedStatement update = connection.prepareStatement("UPDATE document SET head = ?,"
                    + " epoch = ? WHERE tenant = ? AND id = ? AND head < ? RETURNING key")) {
                update.setInt(1, last);
                update.setLong(2, Ownership.newEpoch());
                update.setString(3, document.tenantId());
                update.setString(4, document.documentId());
                update.setInt(5, first);
                try (ResultSet row = update.executeQuery()) {
                    if (!row.next()) {
                        throw new SQLException("it does not exist, or has operations after " + first);
                    }
                    key = row.getLong(1);
                }
            }
            var unusedCount = Segment.deleteBefore(connection, key, Long.MAX_VALUE);
            try (PreparedStatement insert = connection.prepareStatement(
                    "INSERT INTO op (document, seq, quorum, length, message) VALUES (?, ?, ?, ?, ?)")) {
                for (LoggedMessage message : messages) {
                    insert.setLong(1, key);
                    insert.setInt(2, message.sequenceNumber());
                    insert.setBoolean(3, message.shapesQuorum());
                    insert.setInt(4, message.json().length());
                    insert.setString(5, message.json());
                    insert.addBatch();
                }
                insert.executeBatch();
            }
            return true;
        });
        // Its epoch has changed.
        ownership.forget(document);
    }

    boolean deleteObjects(DocumentKey document, List<String> ids, Collection<String> commits, double uploadedSince)
            throws StoreException {
        return change("delete objects of " + document, connection -> {
            Long key = lock(connection, document);
            if (key == null || hasOtherCommit(connection, key, commits)
                    || hasUpload(connection, key, ids, uploadedSince)) {
                return false;
            }
            for (String table : List.of("object", "upload")) {
                try (PreparedStatement delete = connection
                        .prepareStatement("DELETE FROM " + table + " WHERE document = ? AND id = ANY (?)")) {
                    delete.setLong(1, key);
                    delete.setArray(2, connection.createArrayOf("text", ids.toArray()));
                    delete.executeUpdate();
                }
            }
            return true;
        });
    }

    boolean changeRef(RefChange change) throws StoreException {
        return change("change a ref of " + change.document(), connection -> {
            Long key = lock(connection, change.document());
            return key != null && change.make(connection, key);
        });
    }

    boolean rewrite(LogRewrite rewrite) throws StoreException {
        return change("rewrite the log of " + rewrite.document(), connection -> {
            Long key = lock(connection, rewrite.document());
            return key != null && rewrite.make(connection, key, true);
        });
    }

    /* Must be the first statement of its transaction. */
    private static @Nullable Long lock(Connection connection, DocumentKey document) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // With a stricter default, later checks would not see what was committed while the lock was awaited.
            statement.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
        }
        try (PreparedStatement select = connection
                .prepareStatement("SELECT key FROM document WHERE tenant = ? AND id = ? FOR UPDATE")) {
            PostgresWriter.named(select, document);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? row.getLong(1) : null;
            }
        }
    }

    private static boolean hasOtherCommit(Connection connection, long key, Collection<String> commits)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(
                // With "id <> ALL (?)", a prepared statement would compare each commit with each known one.
                "SELECT id FROM object WHERE document = ? AND kind = 'commit' EXCEPT SELECT unnest(?::text[])")) {
            select.setLong(1, key);
            select.setArray(2, connection.createArrayOf("text", commits.toArray()));
            try (ResultSet row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    private static boolean hasUpload(Connection connection, long key, List<String> ids, double since)
            throws SQLException {
        try (PreparedStatement select = connection
                .prepareStatement("SELECT 1 FROM upload WHERE document = ? AND id = ANY (?) AND time >= ? LIMIT 1")) {
            select.setLong(1, key);
            select.setArray(2, connection.createArrayOf("text", ids.toArray()));
            select.setDouble(3, since);
            try (ResultSet row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    void forgetUploads(DocumentKey document, double before) throws StoreException {
        var _ = change("delete the times of uploads to " + document, connection -> {
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM upload WHERE document ="
                    + " (SELECT key FROM document WHERE tenant = ? AND id = ?) AND time < ?")) {
                PostgresWriter.named(delete, document);
                delete.setDouble(3, before);
                return delete.executeUpdate();
            }
        });
    }

    /*
     * The lock belongs to a transaction, because a pooler keeps a session only for that long. The database ends it when the
     * connection is lost, for example because this process was killed.
     */
    @Nullable
    AutoCloseable reserve() throws StoreException {
        Connection connection = null;
        try {
            connection = database.connect();
            connection.setAutoCommit(false);
            if (tryLock(connection)) {
                Connection holder = connection;
                LongTransaction open = LongTransaction.keep(holder);
                return () -> {
                    open.close();
                    end(holder);
                };
            }
            end(connection);
            return null;
        } catch (SQLException e) {
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (SQLException inner) {
                e.addSuppressed(inner);
            }
            throw new StoreException("cannot reserve the deletion of old data: " + e.getMessage(), e);
        }
    }

    private static boolean tryLock(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // Otherwise the transaction could keep its snapshot, and VACUUM could not remove the deleted rows.
            statement.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            try (ResultSet row = statement.executeQuery(
                    "SELECT pg_try_advisory_xact_lock(" + RESERVATION + ", hashtext(current_schema()))")) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    private static void end(Connection connection) throws SQLException {
        try (connection) {
            connection.rollback();
        }
    }
}
