package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.server.storage.StoreWrite.SetRef;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.server.storage.internal.Segment;
import dev.thalweg.server.storage.internal.SqlFeeds;
import dev.thalweg.storage.GitObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes changes through one connection. All changes since the last commit are one transaction. */
final class SqliteWriter {
    /* The cache is cleared when it exceeds this size. A miss costs two index lookups. */
    private static final int REMEMBERED = 100_000;

    private static final class Known {
        final long key;
        int head;

        Known(long key, int head) {
            this.key = key;
            this.head = head;
        }
    }

    private final Connection connection;
    private final PreparedStatement create;
    private final PreparedStatement find;
    private final PreparedStatement append;
    private final PreparedStatement checkpoint;
    private final PreparedStatement put;
    private final PreparedStatement setRef;
    private final PreparedStatement upload;
    private final Map<DocumentKey, Known> documents = new HashMap<>();
    /* Messages that are inserted together, which takes a fraction of the time of single inserts. */
    private final List<Append> deferred = new ArrayList<>();
    private boolean usable = true;

    SqliteWriter(Connection connection) throws SQLException {
        this.connection = connection;
        create = connection.prepareStatement("INSERT INTO document (tenant, id, created, key) VALUES (?, ?, ?, ?)");
        find = connection.prepareStatement("SELECT key, coalesce((SELECT max(seq) FROM op WHERE document = key), 0)"
                + " FROM document WHERE tenant = ? AND id = ?");
        append = connection.prepareStatement("INSERT INTO op (document, seq, quorum, message) VALUES (?, ?, ?, ?)");
        checkpoint = connection.prepareStatement("UPDATE document SET checkpoint = ? WHERE key = ?");
        put = connection
                .prepareStatement("INSERT OR IGNORE INTO object (document, id, kind, bytes) VALUES (?, ?, ?, ?)");
        setRef = connection.prepareStatement("INSERT INTO ref (document, name, target) VALUES (?, ?, ?)"
                + " ON CONFLICT (document, name) DO UPDATE SET target = excluded.target");
        upload = connection.prepareStatement("INSERT OR REPLACE INTO upload (document, id, time) VALUES (?, ?, ?)");
    }

    /** Returns whether the connection can start another transaction. */
    boolean usable() {
        return usable;
    }

    /** Makes changes. The caller {@linkplain #commit commits} them, or {@linkplain #rollBack rolls them back} if it fails. */
    void write(List<StoreWrite> group) throws StoreException {
        var _ = change("write", () -> {
            for (StoreWrite write : group) {
                apply(write);
            }
            return true;
        });
    }

    /** Checks a group of appended messages, and inserts them before the next change or commit. */
    void defer(List<StoreWrite> group) throws StoreException {
        try {
            for (StoreWrite write : group) {
                Append append = (Append) write;
                advance(append);
                deferred.add(append);
            }
        } catch (SQLException e) {
            throw failure("write", e);
        }
    }

    /** Makes those of some changes that the database has not committed. */
    void repeat(List<Append> appends) throws StoreException {
        var _ = change("repeat the last operations", () -> {
            for (Append append : appends) {
                // A document that is missing was deleted afterwards.
                if (exists(append.document())) {
                    int head = known(append.document()).head;
                    append(new Append(append.document(),
                            append.messages().stream().filter(message -> message.sequenceNumber() > head).toList(),
                            null, null));
                }
            }
            return true;
        });
    }

    /** Executes statements of the feeds. */
    <T> T execute(SqlFeeds.Work<T> work) throws StoreException {
        return change("access the feeds", () -> work.run(connection));
    }

    void commit() throws StoreException {
        var _ = change("write", () -> {
            connection.commit();
            return true;
        });
    }

    private void apply(StoreWrite write) throws SQLException {
        switch (write) {
            case Create create -> create(create, null);
            case Append append -> append(append);
            case Put put -> {
                long key = known(put.document()).key;
                put(key, put.objects());
                uploaded(key, put.objects());
            }
            case SetRef ref -> setRef(known(ref.document()).key, ref.name(), ref.commit());
        }
    }

    /** Creates a document with a key that {@link SqliteCopies} has chosen, and returns true. */
    boolean createWithKey(Create write, long key) throws StoreException {
        return change("create " + write.document(), () -> {
            create(write, key);
            return true;
        });
    }

    private void create(Create write, @Nullable Long chosenKey) throws SQLException {
        create.setString(1, write.document().tenantId());
        create.setString(2, write.document().documentId());
        create.setDouble(3, write.now());
        create.setObject(4, chosenKey);
        create.executeUpdate();
        long key = known(write.document()).key;
        put(key, write.objects());
        setRef(key, write.document().documentId(), write.ref());
    }

    /* Checks the sequence numbers of new messages. */
    private void advance(Append write) throws SQLException {
        Known known = known(write.document());
        for (LoggedMessage message : write.messages()) {
            if (message.sequenceNumber() != known.head + 1) {
                throw new SQLException(
                        "document " + write.document() + " has the sequence number " + known.head + ", cannot append "
                                + message.sequenceNumber());
            }
            known.head++;
        }
    }

    /* Adds rows to the batch of the statement. */
    private void insert(Append write) throws SQLException {
        long key = known(write.document()).key;
        for (LoggedMessage message : write.messages()) {
            append.setLong(1, key);
            append.setInt(2, message.sequenceNumber());
            append.setInt(3, message.shapesQuorum() ? 1 : 0);
            append.setString(4, message.json());
            append.addBatch();
        }
    }

    private void append(Append write) throws SQLException {
        Known known = known(write.document());
        advance(write);
        insert(write);
        append.executeBatch();
        if (write.checkpoint() != null) {
            checkpoint.setString(1, write.checkpoint());
            checkpoint.setLong(2, known.key);
            checkpoint.executeUpdate();
        }
        if (write.ref() != null) {
            setRef(known.key, write.document().documentId(), write.ref());
        }
    }

    private void put(long key, List<GitObject> objects) throws SQLException {
        for (GitObject object : objects) {
            put.setLong(1, key);
            put.setString(2, object.id());
            ObjectRow.bind(put, 3, object);
            put.executeUpdate();
        }
    }

    private void uploaded(long key, List<GitObject> objects) throws SQLException {
        double now = System.currentTimeMillis();
        for (GitObject object : objects) {
            upload.setLong(1, key);
            upload.setString(2, object.id());
            upload.setDouble(3, now);
            upload.executeUpdate();
        }
    }

    private void setRef(long key, String name, String target) throws SQLException {
        setRef.setLong(1, key);
        setRef.setString(2, name);
        setRef.setString(3, target);
        setRef.executeUpdate();
    }

    /** Executes some statements. */
    @FunctionalInterface
    private interface Change<T> {
        T make() throws SQLException;
    }

    private <T> T change(String what, Change<T> change) throws StoreException {
        try {
            if (!deferred.isEmpty()) {
                for (Append write : deferred) {
                    insert(write);
                }
                append.executeBatch();
                deferred.clear();
            }
            return change.make();
        } catch (SQLException e) {
            throw failure(what, e);
        }
    }

    private static StoreException failure(String what, SQLException e) {
        return new StoreException("cannot " + what + ": " + e.getMessage(), e);
    }

    /** Deletes a document, and overwrites its data in the file. */
    boolean delete(DocumentKey document) throws StoreException {
        return change("delete " + document, () -> {
            if (!exists(document)) {
                return false;
            }
            long key = known(document).key;
            try (Statement statement = connection.createStatement()) {
                for (String table : List.of("op", "op_segment", "object", "ref", "upload")) {
                    statement.executeUpdate("DELETE FROM " + table + " WHERE document = " + key);
                }
                statement.executeUpdate("DELETE FROM document WHERE key = " + key);
            }
            documents.remove(document);
            return true;
        });
    }

    /** See {@link Renaming.Store#rename}. Returns true. */
    boolean rename(List<Renaming> renamings) throws StoreException {
        return change("rename " + renamings.getFirst().document(), () -> {
            for (Renaming renaming : renamings) {
                renaming.make(connection);
                documents.remove(renaming.document());
            }
            return true;
        });
    }

    /** See {@link ManagedStore#deleteMessages}. */
    int deleteMessages(DocumentKey document, int before, int limit) throws StoreException {
        return change("delete messages of " + document, () -> exists(document)
                ? Segment.deleteOldest(connection, known(document).key, before, limit)
                : 0);
    }

    /** See {@link Segment#replaceRows}. */
    boolean compress(DocumentKey document, Segment segment) throws StoreException {
        return change("compress messages of " + document,
                () -> segment.replaceRows(connection, known(document).key));
    }

    /** See {@link ManagedStore#replaceLog}. */
    void replaceLog(DocumentKey document, List<LoggedMessage> messages) throws StoreException {
        var _ = change("replace the log of " + document, () -> {
            Known known = known(document);
            int first = messages.get(0).sequenceNumber();
            if (first <= known.head) {
                throw new SQLException("it has the sequence number " + known.head + ", cannot continue with " + first);
            }
            var unusedCount = Segment.deleteBefore(connection, known.key, Long.MAX_VALUE);
            known.head = first - 1;
            append(new Append(document, messages, null, null));
            return true;
        });
    }

    /** See {@link ManagedStore#deleteObjects}. */
    boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> commits, double uploadedSince)
            throws StoreException {
        return change("delete objects of " + document, () -> exists(document)
                && SqliteCleaning.deleteObjects(connection, known(document).key, ids, commits, uploadedSince));
    }

    /** See {@link RefChange.Store#change}. */
    boolean changeRef(RefChange change) throws StoreException {
        DocumentKey document = change.document();
        return change("change a ref of " + document,
                () -> exists(document) && change.make(connection, known(document).key));
    }

    /** See {@link LogRewrite.Store#rewrite}. */
    boolean rewrite(LogRewrite rewrite) throws StoreException {
        DocumentKey document = rewrite.document();
        return change("rewrite the log of " + document,
                () -> exists(document) && rewrite.make(connection, known(document).key, false));
    }

    /** See {@link ManagedStore#forgetUploads}. */
    void forgetUploads(DocumentKey document, double before) throws StoreException {
        var _ = change("delete the times of uploads to " + document, () -> {
            if (exists(document)) {
                SqliteCleaning.forgetUploads(connection, known(document).key, before);
            }
            return true;
        });
    }

    private boolean exists(DocumentKey document) throws SQLException {
        find.setString(1, document.tenantId());
        find.setString(2, document.documentId());
        try (ResultSet row = find.executeQuery()) {
            return row.next();
        }
    }

    private Known known(DocumentKey document) throws SQLException {
        Known known = documents.get(document);
        if (known != null) {
            return known;
        }
        find.setString(1, document.tenantId());
        find.setString(2, document.documentId());
        try (ResultSet row = find.executeQuery()) {
            if (!row.next()) {
                throw new SQLException("unknown document " + document);
            }
            // The database does not know the sequence numbers of deferred messages.
            if (documents.size() >= REMEMBERED && deferred.isEmpty()) {
                documents.clear();
            }
            known = new Known(row.getLong(1), row.getInt(2));
            documents.put(document, known);
            return known;
        }
    }

    void rollBack(Throwable cause) {
        // The sequence numbers and documents of this transaction are rolled back, too.
        documents.clear();
        deferred.clear();
        try {
            append.clearBatch();
            connection.rollback();
        } catch (SQLException e) {
            usable = false;
            cause.addSuppressed(e);
        }
    }

    Map<String, String> settings() throws StoreException {
        Map<String, String> settings = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement()) {
            for (String name : List.of("journal_mode", "synchronous", "user_version")) {
                try (ResultSet row = statement.executeQuery("PRAGMA " + name)) {
                    settings.put(name, row.getString(1));
                }
            }
            return settings;
        } catch (SQLException e) {
            throw new StoreException("cannot read the settings: " + e.getMessage(), e);
        }
    }

    /** See {@link SqliteSchema#release}. */
    void release() throws SQLException {
        SqliteSchema.release(connection);
    }

    void close() throws SQLException {
        connection.close();
    }
}
