package dev.thalweg.service.internal.accounts;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.service.internal.postgres.Migrations;
import dev.thalweg.service.internal.postgres.Statistics;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;

/** Runs SQL on SQLite and PostgreSQL. Thread-safe. Blocks. */
public final class Database {
    /** The history of these tables, separate from those of documents in the same database. */
    private static final String HISTORY = "account_history";
    /* A release does not start if the first history has a migration that it does not know, but it ignores this one. */
    private static final String HISTORY_OF_ADDITIONS = "account_addition_history";
    private static final int LOCK_MILLIS = 10_000;
    /* The user_version of an SQLite file that has no remains of deleted users. Others have 0. */
    private static final int COMPACTED = 1;

    private final DataSource source;
    private final boolean sqlite;

    private Database(DataSource source, boolean sqlite) {
        this.source = source;
        this.sqlite = sqlite;
    }

    /** Creates missing tables, and updates those of earlier versions. */
    public static Database open(DataSource source) throws SQLException {
        try {
            Migrations.apply(Flyway.configure(Database.class.getClassLoader()).dataSource(source).table(HISTORY)
                    .locations("classpath:dev/thalweg/service/accounts").baselineOnMigrate(true).baselineVersion("0")
                    .ignoreMigrationPatterns(new String[0]));
            Migrations.apply(Flyway.configure(Database.class.getClassLoader()).dataSource(source)
                    .table(HISTORY_OF_ADDITIONS).locations("classpath:dev/thalweg/service/access")
                    .baselineOnMigrate(true).baselineVersion("0"));
        } catch (FlywayException | SQLException e) {
            throw new SQLException("the tables of accounts cannot be created: " + e.getMessage(), e);
        }
        boolean sqlite;
        try (Connection connection = source.getConnection()) {
            sqlite = connection.getMetaData().getDatabaseProductName().equals("SQLite");
        }
        if (!sqlite) {
            Statistics.disable(source);
        }
        return new Database(source, sqlite);
    }

    /** Reads one row. */
    public interface Row<T> {
        /** Returns the value of a row. */
        T read(ResultSet row) throws SQLException;
    }

    /** The statements of one transaction. */
    public static final class Transaction {
        private final Connection connection;
        private final boolean sqlite;

        private Transaction(Connection connection, boolean sqlite) {
            this.connection = connection;
            this.sqlite = sqlite;
        }

        /** Runs a statement and returns the number of changed rows. */
        public int update(String sql, @Nullable Object... values) throws SQLException {
            if (findsNothing(sql, values)) {
                return 0;
            }
            try (PreparedStatement statement = prepare(sql, values)) {
                return statement.executeUpdate();
            }
        }

        /** Returns all rows of a query, or of a change with {@code RETURNING}. */
        public <T> List<T> list(Row<T> row, String sql, @Nullable Object... values) throws SQLException {
            if (findsNothing(sql, values)) {
                return new ArrayList<>();
            }
            try (PreparedStatement statement = prepare(sql, values); ResultSet rows = statement.executeQuery()) {
                List<T> all = new ArrayList<>();
                while (rows.next()) {
                    all.add(row.read(rows));
                }
                return all;
            }
        }

        /** Returns the first row, or null if there is none. */
        public <T> @Nullable T first(Row<T> row, String sql, @Nullable Object... values) throws SQLException {
            List<T> all = list(row, sql, values);
            return all.isEmpty() ? null : all.get(0);
        }

        /** Lets the next {@link Database#compact} rewrite the file. */
        void requestCompaction() throws SQLException {
            if (sqlite) {
                update("PRAGMA user_version = 0");
            }
        }

        /* PostgreSQL cannot store the character NUL, and even refuses to search for it. */
        private boolean findsNothing(String sql, @Nullable Object... values) {
            return !sqlite && (sql.startsWith("SELECT") || sql.startsWith("DELETE"))
                    && Arrays.stream(values).anyMatch(value -> value instanceof String text && text.indexOf(0) >= 0);
        }

        private PreparedStatement prepare(String sql, @Nullable Object... values) throws SQLException {
            PreparedStatement statement = connection.prepareStatement(sql);
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement;
        }
    }

    /** A part of a transaction. */
    public interface Work<T extends @Nullable Object> {
        /** Runs the statements. */
        T run(Transaction transaction) throws SQLException;
    }

    /** Runs a single statement or several independent ones. */
    public <T extends @Nullable Object> T run(Work<T> work) throws SQLException {
        try (Connection connection = connect()) {
            return work.run(new Transaction(connection, sqlite));
        }
    }

    /**
     * Runs a transaction. Its first statement must be a write: otherwise SQLite rejects the later ones if another
     * connection has written meanwhile.
     */
    public <T extends @Nullable Object> T write(Work<T> work) throws SQLException {
        try (Connection connection = connect()) {
            connection.setAutoCommit(false);
            boolean complete = false;
            try {
                T result = work.run(new Transaction(connection, sqlite));
                connection.commit();
                complete = true;
                return result;
            } finally {
                if (!complete) {
                    connection.rollback();
                }
                connection.setAutoCommit(true);
            }
        }
    }

    /**
     * Rewrites the file of SQLite if that was requested, or has never been done. Deleted rows are overwritten at once,
     * but SQLite leaves copies of a few where it has moved them from, and earlier releases have left all.
     */
    void compact() {
        if (!sqlite) {
            return;
        }
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            if (!new Transaction(connection, true).list(row -> row.getInt(1), "PRAGMA user_version")
                    .contains(COMPACTED)) {
                statement.execute("VACUUM");
                statement.execute("PRAGMA user_version = " + COMPACTED);
            }
        } catch (SQLException e) {
            SafeLog.of(Database.class).log(System.Logger.Level.WARNING,
                    "The file of the accounts may still have data of deleted users: {0}", e.getMessage());
        }
    }

    /** Returns whether only one process uses the database. */
    public boolean exclusive() {
        return sqlite;
    }

    private Connection connect() throws SQLException {
        Connection connection = source.getConnection();
        if (sqlite) {
            // SQLite forgets these when a connection is closed.
            try (Statement statement = connection.createStatement()) {
                statement.execute("PRAGMA foreign_keys = ON");
                statement.execute("PRAGMA busy_timeout = " + LOCK_MILLIS);
                statement.execute("PRAGMA secure_delete = ON");
            } catch (SQLException e) {
                connection.close();
                throw e;
            }
        }
        return connection;
    }
}
