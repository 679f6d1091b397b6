package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CompressingStore;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.FencedStore;
import dev.thalweg.server.storage.internal.LogRange;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.server.storage.internal.Segment;
import dev.thalweg.server.storage.internal.TransactionalStore;
import dev.thalweg.server.storage.internal.WriteHealth;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stores documents in a PostgreSQL database. Several services can share it: each document belongs to the service that
 * loaded it last, and operations of another one are rejected.
 */
/*
 * One connection writes, others read. An append is one statement that checks the epoch and the last sequence number of
 * the document and inserts the operations. So two writers can never both succeed, whatever they believe to own.
 */
public final class PostgresStore
        implements FencedStore, ManagedStore, CompressingStore, TransactionalStore, Feeds.Store, RefChange.Store,
        LogRewrite.Store, WriteHealth.Store, CopyingStore.Provider, ObjectBatches.Store, ExternalBlobs.Store,
        Renaming.Store {
    /* Shorter than the time that a service takes to stop, so that it can report operations that were not stored. */
    private static final long PATIENCE_MILLIS = WriteHealth.PATIENCE_MILLIS;
    private static final String KEY = "(SELECT key FROM document WHERE tenant = ? AND id = ?)";

    private final PostgresDatabase database;
    private final @Nullable SharedTransaction transaction;
    private final Ownership ownership = new Ownership();
    private final Availability availability;
    private final PostgresReaders readers;
    private final PostgresCommits commits;
    private final PostgresCleaning cleaning;
    /* Otherwise a segment could replace messages that were rewritten after it had been made of them. */
    private final Object compressing = new Object();

    /**
     * Opens the store in a database.
     *
     * @param database is not closed with the store
     */
    public PostgresStore(PostgresDatabase database) throws StoreException {
        this(database, PATIENCE_MILLIS);
    }

    /** Opens a store that reads and writes in a transaction, which it neither commits nor closes. */
    public PostgresStore(PostgresDatabase database, SharedTransaction transaction) throws StoreException {
        // A transaction does not survive its connection.
        this(database, transaction, 0);
    }

    /** @param patienceMillis how long a write waits for a database that does not respond */
    PostgresStore(PostgresDatabase database, long patienceMillis) throws StoreException {
        this(database, null, patienceMillis);
    }

    private PostgresStore(PostgresDatabase database, @Nullable SharedTransaction transaction, long patienceMillis)
            throws StoreException {
        this.database = database;
        this.transaction = transaction;
        DataSource pool = transaction == null ? database.pool() : transaction.source();
        // A probe would wait for the locks of a transaction, whose writes can take any time.
        availability = new Availability(database::connect, database.isWriting() && transaction == null,
                transaction == null ? patienceMillis : Integer.MAX_VALUE);
        cleaning = new PostgresCleaning(database, pool, ownership);
        readers = new PostgresReaders(pool, availability);
        try {
            commits = new PostgresCommits(this::connect, ownership, availability,
                    patienceMillis);
        } catch (SQLException e) {
            throw new StoreException("cannot open the store: " + e.getMessage(), e);
        }
    }

    private Connection connect() throws SQLException {
        return transaction == null ? database.connect() : transaction.connection();
    }

    @Override
    public void write(List<StoreWrite> group) throws StoreException {
        commits.write(group);
    }

    @Override
    public CopyingStore copies() {
        return new PostgresCopies(database);
    }

    @Override
    public void atomically(Work work) throws StoreException {
        if (transaction != null) {
            work.run(this);
            return;
        }
        try (SharedTransaction own = SharedTransaction.begin(database.pool());
                PostgresStore store = new PostgresStore(database, own)) {
            work.run(store);
            own.commit();
        } catch (SQLException e) {
            throw new StoreException("cannot write: " + e.getMessage(), e);
        }
    }

    @Override
    public @Nullable Header claim(DocumentKey document) throws StoreException {
        WriteHealth.Write write = availability.writes().begin();
        try (write) {
            return changeEpoch(document);
        }
    }

    private @Nullable Header changeEpoch(DocumentKey document) throws StoreException {
        return readers.one("UPDATE document SET epoch = ? WHERE tenant = ? AND id = ?"
                + " RETURNING created, head, checkpoint, key, epoch", statement -> {
                    statement.setLong(1, Ownership.newEpoch());
                    statement.setString(2, document.tenantId());
                    statement.setString(3, document.documentId());
                }, row -> {
                    ownership.put(new Ownership.Claim(document, row.getDouble(1), row.getLong(4), row.getLong(5)));
                    return header(row);
                });
    }

    @Override
    public @Nullable Header header(DocumentKey document) throws StoreException {
        return readers.one("SELECT created, head, checkpoint FROM document WHERE tenant = ? AND id = ?",
                statement -> named(statement, document), PostgresStore::header);
    }

    private static Header header(ResultSet row) throws SQLException {
        return new Header(row.getDouble(1), row.getInt(2), row.getString(3));
    }

    @Override
    public List<LoggedMessage> messages(DocumentKey document, int after, int before, int limit)
            throws StoreException {
        return log(document, new LogRange(false, after, before, limit, Long.MAX_VALUE));
    }

    @Override
    public List<LoggedMessage> quorumMessages(DocumentKey document, int after, int before) throws StoreException {
        return log(document, new LogRange(true, after, before, Integer.MAX_VALUE, Long.MAX_VALUE));
    }

    @Override
    public List<LoggedMessage> page(DocumentKey document, int after, int before, int limit, int characters)
            throws StoreException {
        return log(document, new LogRange(false, after, before, limit, characters));
    }

    private List<LoggedMessage> log(DocumentKey document, LogRange range) throws StoreException {
        return range.complete(rows(document, range), after -> !database.hasSegments() ? null
                : readers.one("SELECT " + Segment.COLUMNS + " FROM op_segment WHERE document = " + KEY
                        + range.segmentCondition(), statement -> {
                            named(statement, document);
                            statement.setInt(3, after);
                        }, row -> Segment.read(row, document, range)));
    }

    private List<LoggedMessage> rows(DocumentKey document, LogRange range) throws StoreException {
        String rows = " FROM op WHERE document = " + KEY + " AND seq > ? AND seq < ?"
                + (range.quorum() ? " AND quorum" : "") + " ORDER BY seq LIMIT ?";
        if (range.characters() == Long.MAX_VALUE) {
            return readers.all("SELECT seq, quorum, message" + rows, statement -> range(statement, document, range),
                    PostgresStore::message);
        }
        // The driver receives all rows of a result, so the database has to limit their size.
        return readers.all("SELECT seq, quorum, message FROM (SELECT seq, quorum, length, message,"
                + " sum(length) OVER (ORDER BY seq) AS total FROM (SELECT *" + rows + ") AS part) AS sums"
                + " WHERE total <= ? OR total = length ORDER BY seq", statement -> {
                    range(statement, document, range);
                    statement.setLong(6, range.characters());
                }, PostgresStore::message);
    }

    private static void range(PreparedStatement statement, DocumentKey document, LogRange range) throws SQLException {
        named(statement, document);
        statement.setInt(3, range.after());
        statement.setInt(4, range.before());
        statement.setInt(5, range.limit());
    }

    @Override
    public Compressor compressor() {
        return document -> {
            synchronized (compressing) {
                return compress(document);
            }
        };
    }

    private boolean compress(DocumentKey document) throws StoreException {
        record Rows(Ownership.Claim claim, int first, int last) {}
        Rows rows = readers.one("SELECT created, key, epoch, coalesce((SELECT min(seq) FROM op WHERE document = key),"
                + " head), head FROM document WHERE tenant = ? AND id = ?",
                statement -> named(statement, document),
                row -> new Rows(new Ownership.Claim(document, row.getDouble(1), row.getLong(2), row.getLong(3)),
                        row.getInt(4), row.getInt(5)));
        if (rows == null) {
            return false;
        }
        LogRange range = Segment.next(rows.first(), rows.last());
        Segment segment = range == null ? null : Segment.of(rows(document, range));
        // The claim was read first: if the document has got other messages with these numbers since, it does not match.
        return segment != null && cleaning.compress(rows.claim(), segment);
    }

    private static LoggedMessage message(ResultSet row) throws SQLException {
        return new LoggedMessage(row.getInt(1), row.getBoolean(2), row.getString(3));
    }

    @Override
    public @Nullable GitObject object(DocumentKey document, String id) throws StoreException {
        String sql = "SELECT kind, bytes FROM object WHERE document = " + KEY + " AND id = ?";
        StoredObject stored = readers.one(sql, statement -> {
            named(statement, document);
            statement.setString(3, id);
        }, row -> StoredObject.read(row, document, id));
        return stored == null ? null : stored.fetch(database.attachments(), document);
    }

    @Override
    public ExternalBlobs externalBlobs() {
        return database.attachments();
    }

    @Override
    public @Nullable ObjectInfo objectInfo(DocumentKey document, String id) throws StoreException {
        return readers.one("SELECT kind, " + ObjectRow.SIZE + " FROM object WHERE document = " + KEY + " AND id = ?",
                statement -> {
                    named(statement, document);
                    statement.setString(3, id);
                }, ObjectRow::info);
    }

    @Override
    public ObjectBatches.Queries batches(DocumentKey document) {
        return new PostgresBatches(readers, database.attachments(), document);
    }

    @Override
    public @Nullable String ref(DocumentKey document, String name) throws StoreException {
        return readers.one("SELECT target FROM ref WHERE document = " + KEY + " AND name = ?", statement -> {
            named(statement, document);
            statement.setString(3, name);
        }, row -> row.getString(1));
    }

    @Override
    public Usage usage(String tenantId) throws StoreException {
        return readers.all(
                "SELECT count(*), coalesce(sum((SELECT coalesce(sum(length), 0) FROM op WHERE document = key)"
                        + (database.hasSegments() ? " + " + Segment.LENGTH : "")
                        + " + (SELECT coalesce(sum(" + ObjectRow.SIZE + "), 0) FROM object WHERE document = key)), 0)"
                        + " FROM document WHERE tenant = ?",
                statement -> statement.setString(1, tenantId),
                row -> new Usage(row.getLong(1), row.getLong(2))).get(0);
    }

    @Override
    public List<DocumentKey> documents(@Nullable DocumentKey after, int limit) throws StoreException {
        return readers.all("SELECT tenant, id FROM document WHERE (tenant, id) > (?, ?) ORDER BY tenant, id LIMIT ?",
                statement -> {
                    named(statement, after == null ? new DocumentKey("", "") : after);
                    statement.setInt(3, limit);
                }, row -> new DocumentKey(row.getString(1), row.getString(2)));
    }

    @Override
    public List<String> objects(DocumentKey document, String after, int limit) throws StoreException {
        return readers.all("SELECT id FROM object WHERE document = " + KEY + " AND id > ? ORDER BY id LIMIT ?",
                statement -> {
                    named(statement, document);
                    statement.setString(3, after);
                    statement.setInt(4, limit);
                }, row -> row.getString(1));
    }

    @Override
    public Map<String, String> refs(DocumentKey document) throws StoreException {
        Map<String, String> refs = new HashMap<>();
        for (Map.Entry<String, String> ref : readers.all("SELECT name, target FROM ref WHERE document = " + KEY,
                statement -> named(statement, document), row -> Map.entry(row.getString(1), row.getString(2)))) {
            refs.put(ref.getKey(), ref.getValue());
        }
        return refs;
    }

    @Override
    public boolean delete(DocumentKey document) throws StoreException {
        try (Connection connection = connect();
                PreparedStatement row = connection
                        .prepareStatement("DELETE FROM document WHERE tenant = ? AND id = ? RETURNING key");
                PreparedStatement messages = connection.prepareStatement("DELETE FROM op WHERE document = ?")) {
            connection.setAutoCommit(false);
            named(row, document);
            try (ResultSet deleted = row.executeQuery()) {
                if (!deleted.next()) {
                    return false;
                }
                // Waits for a concurrent append, whose messages are then deleted as well.
                messages.setLong(1, deleted.getLong(1));
                messages.executeUpdate();
            }
            connection.commit();
            ownership.forget(document);
            return true;
        } catch (SQLException e) {
            throw new StoreException("cannot delete " + document + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void rename(List<Renaming> renamings) throws StoreException {
        cleaning.rename(renamings);
    }

    @Override
    public int deleteMessages(DocumentKey document, int before, int limit) throws StoreException {
        return cleaning.deleteMessages(document, before, limit);
    }

    @Override
    public void replaceLog(DocumentKey document, List<LoggedMessage> messages) throws StoreException {
        cleaning.replaceLog(document, messages);
    }

    @Override
    public List<String> uploads(DocumentKey document, double since) throws StoreException {
        return readers.all("SELECT id FROM upload WHERE document = " + KEY + " AND time >= ?", statement -> {
            named(statement, document);
            statement.setDouble(3, since);
        }, row -> row.getString(1));
    }

    @Override
    public void forgetUploads(DocumentKey document, double before) throws StoreException {
        cleaning.forgetUploads(document, before);
    }

    @Override
    public List<String> commits(DocumentKey document) throws StoreException {
        return readers.all("SELECT id FROM object WHERE document = " + KEY + " AND kind = 'commit'",
                statement -> named(statement, document), row -> row.getString(1));
    }

    @Override
    public boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> known) throws StoreException {
        return deleteObjects(document, ids, known, Double.MAX_VALUE);
    }

    @Override
    public boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> known, double uploadedSince)
            throws StoreException {
        return cleaning.deleteObjects(document, ids, known, uploadedSince);
    }

    @Override
    public boolean change(RefChange change) throws StoreException {
        return cleaning.changeRef(change);
    }

    @Override
    public boolean rewrite(LogRewrite rewrite) throws StoreException {
        synchronized (compressing) {
            return cleaning.rewrite(rewrite);
        }
    }

    @Override
    public @Nullable AutoCloseable reserveCleaning() throws StoreException {
        return cleaning.reserve();
    }

    private static void named(PreparedStatement statement, DocumentKey document) throws SQLException {
        PostgresWriter.named(statement, document);
    }

    @Override
    public @Nullable String full() {
        return availability.writes().problem();
    }

    @Override
    public WriteHealth writeHealth() {
        return availability.writes();
    }

    @Override
    public Feeds feeds() {
        return new PostgresFeeds(database.pool());
    }

    @Override
    public boolean durable() {
        return true;
    }

    @Override
    public void close() {
        availability.close();
        commits.close();
    }
}
