package dev.thalweg.journals;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The differences between the supported databases. */
enum SqlDialect {
    SQLITE("INTEGER PRIMARY KEY", "BLOB", "", "name") {
        @Override
        void open(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("PRAGMA busy_timeout = 10000");
                changeToWal(statement);
                statement.execute("PRAGMA synchronous = FULL");
            }
        }

        /*
         * SQLite waits for locks in general, but not when the journal mode of a file changes: then it immediately
         * reports that the file is busy. Locking the file briefly does wait, after which the change is attempted again.
         */
        private void changeToWal(Statement statement) throws SQLException {
            for (int tries = 1;; tries++) {
                try {
                    statement.execute("PRAGMA journal_mode = WAL");
                    return;
                } catch (SQLException e) {
                    if (e.getErrorCode() != BUSY || tries == MOST_TRIES) {
                        throw e;
                    }
                    statement.execute("BEGIN EXCLUSIVE");
                    statement.execute("COMMIT");
                }
            }
        }
    },
    POSTGRESQL("BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY", "BYTEA", " FOR UPDATE", "name COLLATE \"C\"") {
        @Override
        void open(Connection connection) throws SQLException {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }

        @Override
        void createTables(Statement statement) throws SQLException {
            // A standby server and a role that can only read refuse even CREATE TABLE IF NOT EXISTS.
            try (ResultSet count = statement.executeQuery("SELECT count(*) FROM pg_tables WHERE schemaname ="
                    + " current_schema() AND tablename IN ('thalweg_stream', 'thalweg_record')")) {
                if (count.next() && count.getInt(1) == 2) {
                    return;
                }
            }
            // Otherwise two processes that open a new database simultaneously would both create the tables.
            statement.execute("SELECT pg_advisory_xact_lock(6017432719)");
            super.createTables(statement);
        }
    };

    /* SQLITE_BUSY, https://sqlite.org/rescode.html#busy */
    private static final int BUSY = 5;
    private static final int MOST_TRIES = 20;

    /* Appended to a query to lock the selected rows. */
    final String forUpdate;
    /* The name of a stream, compared by code point. */
    final String orderedName;
    private final String key;
    private final String bytes;

    SqlDialect(String key, String bytes, String forUpdate, String orderedName) {
        this.orderedName = orderedName;
        this.key = key;
        this.bytes = bytes;
        this.forUpdate = forUpdate;
    }

    /** Initializes a new connection. */
    abstract void open(Connection connection) throws SQLException;

    /** Creates missing tables. */
    void createTables(Statement statement) throws SQLException {
        statement.execute("CREATE TABLE IF NOT EXISTS thalweg_stream (id " + key + ", name TEXT NOT NULL UNIQUE,"
                + " truncated INTEGER NOT NULL, version INTEGER NOT NULL, snapshot_version INTEGER,"
                + " snapshot_sum INTEGER, snapshot " + bytes + ")");
        statement.execute("CREATE TABLE IF NOT EXISTS thalweg_record (stream BIGINT NOT NULL, version INTEGER NOT NULL,"
                + " sum INTEGER NOT NULL, bytes " + bytes + " NOT NULL, PRIMARY KEY (stream, version))");
    }
}
