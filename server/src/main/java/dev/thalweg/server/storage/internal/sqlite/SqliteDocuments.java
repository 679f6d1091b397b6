package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CompressingStore;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.FolderLock;
import dev.thalweg.server.storage.internal.LogRange;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.server.storage.internal.PrivateFolder;
import dev.thalweg.server.storage.internal.ReadOnlySqlite;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.server.storage.internal.Segment;
import dev.thalweg.server.storage.internal.TransactionalStore;
import dev.thalweg.server.storage.internal.WriteHealth;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link SqliteStore}. */
/*
 * The database uses write-ahead logging and is synced at every commit (synchronous=FULL), so that committed data
 * survives a power failure if the disk honours syncs. One connection writes, others read committed data. The primary
 * key of the log consists of document and sequence number. A second writer that circumvents the lock of the folder
 * therefore fails with its first message instead of overwriting one.
 */
public final class SqliteDocuments extends SqliteStore
        implements CompressingStore, TransactionalStore, Feeds.Store, RefChange.Store,
        LogRewrite.Store, WriteHealth.Store, CopyingStore.Provider, Renaming.Store {
    private static final System.Logger LOG = SafeLog.of(SqliteStore.class);
    /* How long a reader waits for a service, which commits every second. */
    private static final long COMMIT_NANOS = 10_000_000_000L;
    private static final long POLL_MILLIS = 10;

    /* Both are null if the store was opened for reading. */
    private final @Nullable FolderLock lock;
    private final @Nullable WriterConnection writer;
    private final SqliteReaders readers;
    private final SqliteLog log;
    private final UncommittedMessages uncommitted;
    private final File directory;
    private final DiskHealth disk;

    private SqliteDocuments(Path directory, @Nullable FolderLock lock, @Nullable WriterConnection writer,
            SqliteReaders readers, UncommittedMessages uncommitted) {
        this.directory = directory.toFile();
        disk = new DiskHealth(directory, () -> writer == null ? null : writer.probe());
        if (writer != null) {
            writer.onFailure(disk.writes()::doubt);
        }
        this.lock = lock;
        this.writer = writer;
        this.readers = readers;
        log = new SqliteLog(readers, uncommitted);
        this.uncommitted = uncommitted;
    }

    /** See {@link SqliteStore#open}. */
    public static SqliteDocuments open(Path directory) throws StoreException {
        FolderLock lock = null;
        try {
            PrivateFolder.prepare(directory);
            lock = FolderLock.take(directory);
            if (lock == null) {
                throw new StoreException("another process uses the data in " + directory);
            }
            Path file = directory.resolve("documents.sqlite");
            PrivateFolder.prepareFile(file);
            if (Files.deleteIfExists(directory.resolve(UncommittedMessages.ACCEPT_LOSS))) {
                LOG.log(System.Logger.Level.WARNING, "Opening {0} without checking {1}; the last edits may be lost",
                        directory, AppendLog.NAME);
            } else {
                requireAppendLog(directory, file);
            }
            WriterConnection writer = WriterConnection.open(file);
            SqliteCopies.deleteUnfinished(writer);
            return new SqliteDocuments(directory, lock, writer, new SqliteReaders(file), UncommittedMessages.NONE);
        } catch (IOException | SQLException e) {
            throw closing(lock, new StoreException("cannot open the data in " + directory + ": " + e.getMessage(),
                    e));
        } catch (StoreException e) {
            throw closing(lock, e);
        }
    }

    /** See {@link SqliteStore#openForReading}. */
    public static SqliteDocuments openForReading(Path directory) throws StoreException {
        Path file = directory.resolve("documents.sqlite");
        if (!Files.isRegularFile(file)) {
            throw new StoreException(directory + " is not the folder of a service: it has no documents.sqlite");
        }
        try {
            requireAppendLog(directory, file);
        } catch (IOException | SQLException e) {
            throw new StoreException("cannot read: " + e.getMessage(), e);
        }
        complete(directory);
        SqliteDocuments store = new SqliteDocuments(directory, null, null, new SqliteReaders(file),
                UncommittedMessages.NONE);
        var _ = store.documents(null, 1);
        return store;
    }

    @Override
    public @Nullable Path localFirstFolder() {
        return writer == null ? null : directory.toPath().resolve("local-first");
    }

    /**
     * Returns the documents of a folder as they are now, whatever a service writes later. Nothing in the folder is
     * changed, even if the service has crashed. One thread at a time can read; writes fail.
     *
     * @param database the file {@code documents.sqlite}; closed with the store
     */
    public static SqliteDocuments snapshot(ReadOnlySqlite database) throws StoreException {
        Path directory = Objects.requireNonNull(database.file().toAbsolutePath().getParent());
        try {
            return new SqliteDocuments(directory, null, null, new SqliteReaders(database.connection()),
                    UncommittedMessages.begin(directory, database.connection()));
        } catch (IOException | SQLException e) {
            throw new StoreException("cannot read " + database.file() + ": " + e.getMessage(), e);
        }
    }

    private static void requireAppendLog(Path directory, Path file) throws SQLException, IOException, StoreException {
        try (Connection connection = SqliteSchema.openForReading(file)) {
            var _ = UncommittedMessages.begin(directory, connection);
        }
    }

    /* Waits until the service has committed its last messages, or does it if the service has crashed. */
    private static void complete(Path directory) throws StoreException {
        Path log = directory.resolve(AppendLog.NAME);
        try {
            long run = AppendLog.run(log);
            long end = System.nanoTime() + COMMIT_NANOS;
            while (run != 0 && AppendLog.run(log) == run) {
                FolderLock free = FolderLock.take(directory);
                if (free != null) {
                    free.close();
                    open(directory).close();
                    return;
                }
                if (System.nanoTime() - end > 0) {
                    throw new StoreException("the service that uses " + directory
                            + " cannot write its last operations to the database; its log states the reason");
                }
                Thread.sleep(POLL_MILLIS);
            }
        } catch (IOException e) {
            throw new StoreException("cannot read " + log + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
    }

    private static StoreException closing(@Nullable FolderLock lock, StoreException e) {
        if (lock != null) {
            try {
                lock.close();
            } catch (IOException inner) {
                e.addSuppressed(inner);
            }
        }
        return e;
    }

    @Override
    public void write(List<StoreWrite> group) throws StoreException {
        WriterConnection writing = writer();
        WriteHealth.Write write = disk.writes().begin();
        try (write) {
            writing.write(group);
        }
    }

    @Override
    public CopyingStore copies() {
        return (create, source, ids) -> SqliteCopies.create(writer(), create, source, ids);
    }

    @Override
    public void atomically(Work work) throws StoreException {
        writer().together(writing -> {
            work.run(this);
            return true;
        });
    }

    /* The read connections do not see messages that are only in the log. */
    private void commit() throws StoreException {
        if (writer != null) {
            writer.commit();
        }
    }

    private WriterConnection writer() throws StoreException {
        if (writer == null) {
            throw new StoreException("the data in " + directory + " was opened for reading");
        }
        return writer;
    }

    @Override
    public @Nullable String full() {
        return writer == null ? null : disk.problem();
    }

    @Override
    public WriteHealth writeHealth() {
        return disk.writes();
    }

    @Override
    public @Nullable Header header(DocumentKey document) throws StoreException {
        commit();
        Header header = readers.read("SELECT created, checkpoint, coalesce((SELECT max(seq) FROM op"
                + " WHERE document = key), 0) FROM document WHERE tenant = ? AND id = ?", statement -> {
                    named(statement, document);
                    try (ResultSet row = statement.executeQuery()) {
                        return row.next() ? new Header(row.getDouble(1), row.getInt(3), row.getString(2)) : null;
                    }
                });
        return uncommitted.addTo(document, header);
    }

    @Override
    public List<LoggedMessage> messages(DocumentKey document, int after, int before, int limit)
            throws StoreException {
        return log(document, false, after, before, limit, Long.MAX_VALUE);
    }

    @Override
    public List<LoggedMessage> page(DocumentKey document, int after, int before, int limit, int characters)
            throws StoreException {
        return log(document, false, after, before, limit, characters);
    }

    @Override
    public List<LoggedMessage> quorumMessages(DocumentKey document, int after, int before) throws StoreException {
        return log(document, true, after, before, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    private List<LoggedMessage> log(DocumentKey document, boolean quorum, int after, int before, int limit,
            long characters) throws StoreException {
        commit();
        return log.read(document, new LogRange(quorum, after, before, limit, characters));
    }

    @Override
    public Compressor compressor() {
        // The writer is locked meanwhile, so that the document cannot be replaced by another one.
        return document -> log.isWorthCompressing(document) && writer().change(writing -> {
            Segment segment = log.oldest(document);
            return segment != null && writing.compress(document, segment);
        });
    }

    @Override
    public @Nullable GitObject object(DocumentKey document, String id) throws StoreException {
        return readers.read("SELECT kind, bytes FROM object"
                + " WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?) AND id = ?", statement -> {
                    named(statement, document);
                    statement.setString(3, id);
                    try (ResultSet row = statement.executeQuery()) {
                        return row.next() ? ObjectRow.read(row, document, id) : null;
                    }
                });
    }

    @Override
    public @Nullable ObjectInfo objectInfo(DocumentKey document, String id) throws StoreException {
        // SQLite returns the length of a blob without reading it.
        return readers.read("SELECT kind, " + ObjectRow.SIZE + " FROM object"
                + " WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?) AND id = ?", statement -> {
                    named(statement, document);
                    statement.setString(3, id);
                    try (ResultSet row = statement.executeQuery()) {
                        return row.next() ? ObjectRow.info(row) : null;
                    }
                });
    }

    @Override
    public @Nullable String ref(DocumentKey document, String name) throws StoreException {
        return readers.read("SELECT target FROM ref"
                + " WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?) AND name = ?",
                statement -> {
                    named(statement, document);
                    statement.setString(3, name);
                    try (ResultSet row = statement.executeQuery()) {
                        return row.next() ? row.getString(1) : null;
                    }
                });
    }

    @Override
    public Usage usage(String tenantId) throws StoreException {
        commit();
        return list("SELECT count(*), sum((SELECT coalesce(sum(octet_length(message)), 0) FROM op WHERE document = key)"
                + (log.hasSegments() ? " + " + Segment.LENGTH : "")
                + " + (SELECT coalesce(sum(" + ObjectRow.SIZE + "), 0) FROM object WHERE document = key))"
                + " FROM document WHERE tenant = ?", statement -> statement.setString(1, tenantId),
                row -> new Usage(row.getLong(1), row.getLong(2))).get(0);
    }

    @Override
    public List<DocumentKey> documents(@Nullable DocumentKey after, int limit) throws StoreException {
        return list("SELECT tenant, id FROM document WHERE (tenant, id) > (?, ?) ORDER BY tenant, id LIMIT ?",
                statement -> {
                    named(statement, after == null ? new DocumentKey("", "") : after);
                    statement.setInt(3, limit);
                }, row -> new DocumentKey(row.getString(1), row.getString(2)));
    }

    @Override
    public List<String> objects(DocumentKey document, String after, int limit) throws StoreException {
        return list("SELECT id FROM object WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?)"
                + " AND id > ? ORDER BY id LIMIT ?", statement -> {
                    named(statement, document);
                    statement.setString(3, after);
                    statement.setInt(4, limit);
                }, row -> row.getString(1));
    }

    @Override
    public Map<String, String> refs(DocumentKey document) throws StoreException {
        Map<String, String> refs = new HashMap<>();
        for (Map.Entry<String, String> ref : list("SELECT name, target FROM ref"
                + " WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?)",
                statement -> named(statement, document), row -> Map.entry(row.getString(1), row.getString(2)))) {
            refs.put(ref.getKey(), ref.getValue());
        }
        return refs;
    }

    @Override
    public boolean delete(DocumentKey document) throws StoreException {
        return writer().delete(document);
    }

    @Override
    public int deleteMessages(DocumentKey document, int before, int limit) throws StoreException {
        return writer().change(writing -> writing.deleteMessages(document, before, limit));
    }

    @Override
    public void replaceLog(DocumentKey document, List<LoggedMessage> messages) throws StoreException {
        var _ = writer().change(writing -> {
            writing.replaceLog(document, messages);
            return true;
        });
    }

    @Override
    public List<String> uploads(DocumentKey document, double since) throws StoreException {
        return list("SELECT id FROM upload WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?)"
                + " AND time >= ?", statement -> {
                    named(statement, document);
                    statement.setDouble(3, since);
                }, row -> row.getString(1));
    }

    @Override
    public void forgetUploads(DocumentKey document, double before) throws StoreException {
        var _ = writer().change(writing -> {
            writing.forgetUploads(document, before);
            return true;
        });
    }

    @Override
    public List<String> commits(DocumentKey document) throws StoreException {
        return list("SELECT id FROM object WHERE document = (SELECT key FROM document WHERE tenant = ? AND id = ?)"
                + " AND kind = 'commit'", statement -> named(statement, document), row -> row.getString(1));
    }

    @Override
    public boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> commits) throws StoreException {
        return deleteObjects(document, ids, commits, Double.MAX_VALUE);
    }

    @Override
    public boolean deleteObjects(DocumentKey document, List<String> ids, Set<String> commits, double uploadedSince)
            throws StoreException {
        return writer().change(writing -> writing.deleteObjects(document, ids, commits, uploadedSince));
    }

    @FunctionalInterface
    private interface Binding {
        void bind(PreparedStatement statement) throws SQLException;
    }

    @FunctionalInterface
    private interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private <T> List<T> list(String sql, Binding binding, Row<T> row) throws StoreException {
        List<T> found = readers.read(sql, statement -> {
            binding.bind(statement);
            List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(row.read(result));
                }
            }
            return rows;
        });
        return found == null ? List.of() : found;
    }

    static void named(PreparedStatement statement, DocumentKey document) throws SQLException {
        statement.setString(1, document.tenantId());
        statement.setString(2, document.documentId());
    }

    @Override
    public Feeds feeds() {
        return new SqliteFeeds(writer);
    }

    @Override
    public boolean change(RefChange change) throws StoreException {
        return writer().change(writing -> writing.changeRef(change));
    }

    @Override
    public boolean rewrite(LogRewrite rewrite) throws StoreException {
        return writer().change(writing -> writing.rewrite(rewrite));
    }

    @Override
    public void rename(List<Renaming> renamings) throws StoreException {
        var _ = writer().change(writing -> writing.rename(renamings));
    }

    @Override
    public void overwriteJournals() throws StoreException {
        writer().overwriteJournals();
    }

    @Override
    public boolean durable() {
        return true;
    }

    @Override
    public void close() throws StoreException {
        disk.writes().close();
        try {
            readers.close();
            if (writer != null) {
                writer.close();
            }
            if (lock != null) {
                lock.close();
            }
        } catch (IOException | SQLException e) {
            throw new StoreException("cannot close the data: " + e.getMessage(), e);
        }
    }

    /** Returns the settings of the database, as reported by SQLite, for tests and {@code /health}. */
    Map<String, String> settings() throws StoreException {
        return writer().settings();
    }
}
