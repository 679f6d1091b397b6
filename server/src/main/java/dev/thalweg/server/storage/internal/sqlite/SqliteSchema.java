package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.internal.SqliteDriver;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The tables and settings of the SQLite database. */
final class SqliteSchema {
    private static final int VERSION = 3;
    /*
     * Instead of it while a service uses the database, or when it has crashed: the last messages may only be in the
     * AppendLog. Releases that do not know this file cannot open the database then.
     */
    private static final int IN_USE = 4;
    /* The same for version 1, which has no compressed messages and objects. */
    private static final int FIRST_IN_USE = 2;

    private static final List<String> TABLES = List.of("""
            CREATE TABLE document (
                key INTEGER PRIMARY KEY,
                tenant TEXT NOT NULL,
                id TEXT NOT NULL,
                created REAL NOT NULL,
                checkpoint TEXT,
                UNIQUE (tenant, id))""", """
            CREATE TABLE op (
                document INTEGER NOT NULL REFERENCES document (key),
                seq INTEGER NOT NULL,
                quorum INTEGER NOT NULL,
                message TEXT NOT NULL,
                PRIMARY KEY (document, seq)) WITHOUT ROWID""", """
            CREATE INDEX op_quorum ON op (document, seq) WHERE quorum""", """
            CREATE TABLE object (
                document INTEGER NOT NULL REFERENCES document (key),
                id TEXT NOT NULL,
                kind TEXT NOT NULL,
                bytes BLOB NOT NULL,
                UNIQUE (document, id))""", """
            CREATE TABLE ref (
                document INTEGER NOT NULL REFERENCES document (key),
                name TEXT NOT NULL,
                target TEXT NOT NULL,
                PRIMARY KEY (document, name)) WITHOUT ROWID""");

    /* When clients sent objects. Releases without this table can still use the database, so its version is the same. */
    private static final String UPLOADS = """
            CREATE TABLE IF NOT EXISTS upload (
                document INTEGER NOT NULL,
                id TEXT NOT NULL,
                time REAL NOT NULL,
                PRIMARY KEY (document, id)) WITHOUT ROWID""";

    private static final String SEGMENTS = """
            CREATE TABLE IF NOT EXISTS op_segment (
                document INTEGER NOT NULL REFERENCES document (key),
                first_seq INTEGER NOT NULL,
                last_seq INTEGER NOT NULL,
                quorum INTEGER NOT NULL,
                length INTEGER NOT NULL,
                bytes BLOB NOT NULL,
                UNIQUE (document, last_seq))""";

    private SqliteSchema() {}

    /** Opens the database for writing and creates missing tables. */
    static Connection openForWriting(Path file) throws SQLException {
        Connection connection = SqliteDriver.open(file.toString());
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute("PRAGMA synchronous = FULL");
            // See Checkpoints.
            statement.execute("PRAGMA wal_autocheckpoint = 0");
            // Otherwise the rows that were compressed would stay in free pages after their document is deleted.
            statement.execute("PRAGMA secure_delete = ON");
            int version = version(connection);
            connection.setAutoCommit(false);
            if (version == 0) {
                for (String table : TABLES) {
                    statement.execute(table);
                }
            }
            statement.execute(UPLOADS);
            statement.execute(SEGMENTS);
            SqliteFeeds.create(statement);
            if (version != IN_USE) {
                statement.execute("PRAGMA user_version = " + IN_USE);
            }
            connection.commit();
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private static int version(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("PRAGMA user_version")) {
            int version = row.getInt(1);
            if (version > IN_USE) {
                throw new SQLException("the database has schema version " + version
                        + "; this release supports versions up to " + IN_USE);
            }
            return version;
        }
    }

    /** Returns whether a service uses the database or has crashed, so that it needs its {@link AppendLog}. */
    static boolean isInUse(Connection connection) throws SQLException {
        int version = version(connection);
        return version == IN_USE || version == FIRST_IN_USE;
    }

    /** Marks a database that is complete without any other file. */
    static void release(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA user_version = " + VERSION);
        }
        connection.commit();
    }

    static Connection openForCheckpoints(Path file) throws SQLException {
        return SqliteDriver.open(file.toString());
    }

    static Connection openForReading(Path file) throws SQLException {
        Connection connection = SqliteDriver.open(file.toString());
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA query_only = true");
            statement.execute("PRAGMA busy_timeout = 5000");
        }
        return connection;
    }
}
