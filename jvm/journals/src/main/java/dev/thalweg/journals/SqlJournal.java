package dev.thalweg.journals;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.sqlite.JDBC;

/**
 * Stores streams in two tables of a database, {@code thalweg_stream} and {@code thalweg_record}, which it creates.
 * Several processes may use the same database, each with its own instance.
 *
 * <p>An instance uses one connection, on one thread. To use a connection pool, pass its {@code DataSource}.
 */
/*
 * A group of writes is one transaction. It first locks the rows of all its streams in the order of their names, which
 * prevents deadlocks between processes. Then it performs the writes and updates the rows. Statements are sent in batches,
 * because a group can have thousands of streams.
 *
 * Rows contain a checksum, because neither database detects all damage in its files.
 *
 * Reconsider the single connection if many writers on one PostgreSQL server wait for each other.
 */
public final class SqlJournal implements BlockingJournal {
    private static final int MAX_PAGE = 256;
    private static final int READERS = 4;
    private static final int NAMES_PER_QUERY = 64;

    private final Opener opener;
    private final SqlDialect dialect;
    private @Nullable Connection connection;

    @FunctionalInterface
    private interface Opener {
        Connection open() throws SQLException;
    }

    @FunctionalInterface
    private interface Work<T extends @Nullable Object> {
        T run(Connection connection) throws SQLException;
    }

    /** The new values of a stream's row. */
    private static final class Row {
        final long id;
        int truncated;
        int version;
        int snapshotVersion;

        Row(ResultSet row) throws SQLException {
            id = row.getLong(1);
            truncated = row.getInt(2);
            version = row.getInt(3);
            int snapshot = row.getInt(4);
            snapshotVersion = row.wasNull() ? -1 : snapshot;
        }

        StreamExtent extent() {
            return new StreamExtent(truncated, version);
        }
    }

    private SqlJournal(Opener opener, SqlDialect dialect) throws IOException {
        this.opener = opener;
        this.dialect = dialect;
        this.<@Nullable Object>inTransaction(opened -> null);
    }

    /** Opens a journal in an SQLite file. Every commit is synced. */
    public static SqlJournal sqlite(Path file) throws IOException {
        // DriverManager does not find the drivers inside a WAR.
        return new SqlJournal(() -> new JDBC().connect(JDBC.PREFIX + file, new Properties()), SqlDialect.SQLITE);
    }

    /**
     * Opens a journal in a PostgreSQL database. Commits are as durable as the server's configuration guarantees
     * ({@code synchronous_commit}, on by default). If the tables exist, a read-only connection is sufficient to read.
     *
     * @param source provides connections, preferably pooled. One is used as long as it works, and up to
     *               {@value #READERS} more while streams are read
     */
    public static SqlJournal postgresql(DataSource source) throws IOException {
        return new SqlJournal(source::getConnection, SqlDialect.POSTGRESQL);
    }

    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        return inTransaction(open -> {
            Map<String, Row> rows = lock(open, group.stream().map(JournalWrite::stream).distinct().sorted().toList());
            List<Written> outcomes = new ArrayList<>(group.size());
            try (PreparedStatement records = open
                    .prepareStatement("INSERT INTO thalweg_record (stream, version, sum, bytes) VALUES (?, ?, ?, ?)")) {
                for (JournalWrite write : group) {
                    outcomes.add(write(open, records, write, Objects.requireNonNull(rows.get(write.stream()))));
                }
                records.executeBatch();
            }
            try (PreparedStatement update = open
                    .prepareStatement("UPDATE thalweg_stream SET truncated = ?, version = ? WHERE id = ?")) {
                for (Row row : rows.values()) {
                    update.setInt(1, row.truncated);
                    update.setInt(2, row.version);
                    update.setLong(3, row.id);
                    update.addBatch();
                }
                update.executeBatch();
            }
            return outcomes;
        });
    }

    @Override
    public boolean start(String stream, int version, byte[] snapshot) throws IOException {
        return inTransaction(open -> {
            Row row = Objects.requireNonNull(lock(open, List.of(stream)).get(stream));
            if (row.version > 0 || row.snapshotVersion >= 0) {
                return false;
            }
            save(open, new JournalWrite.Save(stream, version, snapshot), row);
            update(open, "UPDATE thalweg_stream SET truncated = ?, version = ? WHERE id = ?", version,
                    version, row.id);
            return true;
        });
    }

    /* Locks and returns the rows of streams, which are created if necessary. The names are sorted. */
    private Map<String, Row> lock(Connection open, List<String> names) throws SQLException {
        try (PreparedStatement insert = open.prepareStatement(
                "INSERT INTO thalweg_stream (name, truncated, version) VALUES (?, 0, 0) ON CONFLICT (name) DO NOTHING")) {
            for (String name : names) {
                insert.setString(1, name);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        Map<String, Row> rows = rows(open, names, " ORDER BY " + dialect.orderedName + dialect.forUpdate);
        for (String name : names) {
            if (!rows.containsKey(name)) {
                throw new SQLException("the row of stream " + name + " was deleted by another process");
            }
        }
        return rows;
    }

    private static Map<String, Row> rows(Connection open, List<String> names, String clauses) throws SQLException {
        Map<String, Row> rows = new HashMap<>();
        for (int from = 0; from < names.size(); from += NAMES_PER_QUERY) {
            List<String> some = names.subList(from, Math.min(names.size(), from + NAMES_PER_QUERY));
            try (PreparedStatement select = open
                    .prepareStatement("SELECT id, truncated, version, snapshot_version, name"
                            + " FROM thalweg_stream WHERE name IN (?" + ", ?".repeat(some.size() - 1) + ")"
                            + clauses)) {
                for (int i = 0; i < some.size(); i++) {
                    select.setString(i + 1, some.get(i));
                }
                try (ResultSet found = select.executeQuery()) {
                    while (found.next()) {
                        rows.put(found.getString("name"), new Row(found));
                    }
                }
            }
        }
        return rows;
    }

    /* Records are added to a batch, which is executed before any other write. */
    private static Written write(Connection open, PreparedStatement records, JournalWrite write, Row row)
            throws SQLException {
        if (!(write instanceof JournalWrite.Append)) {
            records.executeBatch();
        }
        switch (write) {
            case JournalWrite.Append append -> {
                if (append.expected() != Journal.ANY && append.expected() != row.version) {
                    return Written.refused(row.extent(), row.version);
                }
                append(records, append.records(), row);
            }
            case JournalWrite.Truncate truncate -> {
                if (truncate.upTo() > row.version) {
                    return Written.refused(row.extent(), row.version);
                }
                if (truncate.upTo() > row.truncated) {
                    update(open, "DELETE FROM thalweg_record WHERE stream = ? AND version <= ?", row.id,
                            truncate.upTo());
                    row.truncated = truncate.upTo();
                }
            }
            case JournalWrite.Save save -> {
                if (row.snapshotVersion > save.version()) {
                    return Written.refused(row.extent(), row.snapshotVersion);
                }
                save(open, save, row);
            }
            case JournalWrite.Delete delete -> {
                update(open, "DELETE FROM thalweg_record WHERE stream = ?", row.id);
                update(open, "UPDATE thalweg_stream SET snapshot = NULL, snapshot_sum = NULL, snapshot_version = NULL"
                        + " WHERE id = ?", row.id);
                row.truncated = 0;
                row.version = 0;
                row.snapshotVersion = -1;
            }
        }
        return Written.made(row.extent());
    }

    private static void append(PreparedStatement insert, List<byte[]> records, Row row) throws SQLException {
        for (byte[] record : records) {
            row.version++;
            insert.setLong(1, row.id);
            insert.setInt(2, row.version);
            insert.setInt(3, JournalLimits.checksum(row.version, record));
            insert.setBytes(4, record);
            insert.addBatch();
        }
    }

    private static void save(Connection open, JournalWrite.Save save, Row row) throws SQLException {
        try (PreparedStatement update = open.prepareStatement(
                "UPDATE thalweg_stream SET snapshot = ?, snapshot_sum = ?, snapshot_version = ? WHERE id = ?")) {
            update.setBytes(1, save.snapshot());
            update.setInt(2, JournalLimits.checksum(save.version(), save.snapshot()));
            update.setInt(3, save.version());
            update.setLong(4, row.id);
            update.executeUpdate();
        }
        row.snapshotVersion = save.version();
    }

    private static void update(Connection open, String sql, long... arguments) throws SQLException {
        try (PreparedStatement update = open.prepareStatement(sql)) {
            for (int i = 0; i < arguments.length; i++) {
                update.setObject(i + 1, arguments[i], Types.BIGINT);
            }
            update.executeUpdate();
        }
    }

    @Override
    public int readers() {
        // SQLite has one connection, because opening another one takes longer than most reads.
        return dialect == SqlDialect.POSTGRESQL ? READERS : 0;
    }

    private <T extends @Nullable Object> T reading(Work<T> work) throws IOException {
        if (readers() == 0) {
            return inTransaction(work);
        }
        try (Connection open = opener.open()) {
            open.setAutoCommit(true);
            return work.run(open);
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public List<JournalEntry> read(String stream, int after, int limit) throws IOException {
        return reading(open -> {
            try (PreparedStatement select = open.prepareStatement("SELECT r.version, r.sum, r.bytes"
                    + " FROM thalweg_stream s JOIN thalweg_record r ON r.stream = s.id"
                    + " WHERE s.name = ? AND r.version > ? ORDER BY r.version LIMIT ?")) {
                select.setString(1, stream);
                select.setInt(2, after);
                select.setInt(3, Math.min(limit, MAX_PAGE));
                List<JournalEntry> entries = new ArrayList<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        entries.add(JournalLimits.entry(rows.getInt(1), rows.getBytes(3), rows.getInt(2)));
                    }
                }
                return entries;
            }
        });
    }

    @Override
    public StreamExtent extent(String stream) throws IOException {
        return extents(List.of(stream)).getFirst();
    }

    @Override
    public List<StreamExtent> extents(List<String> streams) throws IOException {
        Map<String, Row> rows = inTransaction(open -> rows(open, streams, ""));
        return streams.stream().map(rows::get).map(row -> row == null ? StreamExtent.EMPTY : row.extent()).toList();
    }

    @Override
    public long bytes(List<String> streams) throws IOException {
        return inTransaction(open -> {
            long bytes = 0;
            for (int from = 0; from < streams.size(); from += NAMES_PER_QUERY) {
                List<String> some = streams.subList(from, Math.min(streams.size(), from + NAMES_PER_QUERY));
                try (PreparedStatement select = open.prepareStatement("SELECT sum(coalesce(length(snapshot), 0)"
                        + " + (SELECT coalesce(sum(length(bytes)), 0) FROM thalweg_record WHERE stream = id))"
                        + " FROM thalweg_stream WHERE name IN (?" + ", ?".repeat(some.size() - 1) + ")")) {
                    for (int i = 0; i < some.size(); i++) {
                        select.setString(i + 1, some.get(i));
                    }
                    try (ResultSet sum = select.executeQuery()) {
                        bytes += sum.next() ? sum.getLong(1) : 0;
                    }
                }
            }
            return bytes;
        });
    }

    @Override
    public @Nullable JournalEntry snapshot(String stream) throws IOException {
        return this.<@Nullable JournalEntry>reading(open -> {
            try (PreparedStatement select = open.prepareStatement("SELECT snapshot_version, snapshot_sum, snapshot"
                    + " FROM thalweg_stream WHERE name = ? AND snapshot_version IS NOT NULL")) {
                select.setString(1, stream);
                try (ResultSet row = select.executeQuery()) {
                    return row.next() ? JournalLimits.entry(row.getInt(1), row.getBytes(3), row.getInt(2)) : null;
                }
            }
        });
    }

    @Override
    public List<String> streams(String prefix, String after, int limit) throws IOException {
        String name = dialect.orderedName;
        return inTransaction(open -> {
            // Names with the prefix follow each other, so an index finds the page without reading further.
            try (PreparedStatement select = open.prepareStatement("SELECT name FROM thalweg_stream WHERE " + name
                    + " >= ? AND " + name + " > ? AND (version > 0 OR snapshot_version IS NOT NULL) ORDER BY " + name
                    + " LIMIT ?")) {
                select.setString(1, after.startsWith(prefix) ? after : prefix);
                select.setString(2, after);
                select.setInt(3, limit);
                List<String> names = new ArrayList<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next() && rows.getString(1).startsWith(prefix)) {
                        names.add(rows.getString(1));
                    }
                }
                return names;
            }
        });
    }

    @Override
    public List<String> streams(String prefix) throws IOException {
        return inTransaction(open -> {
            try (PreparedStatement select = open.prepareStatement("SELECT name FROM thalweg_stream"
                    + " WHERE substr(name, 1, length(?)) = ? AND (version > 0 OR snapshot_version IS NOT NULL)")) {
                select.setString(1, prefix);
                select.setString(2, prefix);
                List<String> names = new ArrayList<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        names.add(rows.getString(1));
                    }
                }
                return names;
            }
        });
    }

    @Override
    public void close() throws IOException {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                throw new IOException("the database cannot be closed: " + e.getMessage(), e);
            }
        }
    }

    /*
     * A connection is not reused after a failure. One to PostgreSQL may have been lost or become read-only at any time since
     * the last transaction, so the work is repeated with a new one, unless it may have been committed.
     */
    private <T extends @Nullable Object> T inTransaction(Work<T> work) throws IOException {
        boolean repeatable = connection != null && dialect == SqlDialect.POSTGRESQL;
        try {
            Connection open = connection;
            if (open == null) {
                open = opener.open();
                connection = open;
                prepare(open);
            }
            T done = work.run(open);
            repeatable = false;
            open.commit();
            return done;
        } catch (SQLException e) {
            try {
                close();
            } catch (IOException inner) {
                e.addSuppressed(inner);
            }
            if (repeatable) {
                return inTransaction(work);
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    private void prepare(Connection open) throws SQLException {
        if (dialect == SqlDialect.SQLITE) {
            dialect.open(open);
            open.setAutoCommit(false);
        } else {
            open.setAutoCommit(false);
            dialect.open(open);
        }
        try (Statement statement = open.createStatement()) {
            dialect.createTables(statement);
        }
        open.commit();
    }
}
