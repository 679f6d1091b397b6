package dev.thalweg.service.internal.copy;

import dev.thalweg.service.internal.accounts.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads and copies the tables of users, tenants, keys and webhooks, in SQLite and PostgreSQL. */
public final class AccountTables {
    /** The tables, those first to which others refer. */
    public static final List<String> ALL = List.of("account_user", "account_identity", "account_session",
            "account_tenant", "account_member", "account_invitation", "account_code", "account_webhook",
            "account_webhook_delivery", "account_webhook_service", "account_webhook_document", "account_secret",
            "account_document", "account_document_member", "account_document_invitation", "account_revision",
            "account_revocation", "account_webhook_details", "account_webhook_local_first",
            "account_invitation_issuer", "account_lock", "account_provider", "account_webhook_attempt",
            "account_webhook_repetition");

    private static final int BATCH = 1000;

    private AccountTables() {}

    /** Returns whether a database has a table. */
    public static boolean exists(Connection connection, String table) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(isSqlite(connection)
                ? "SELECT 1 FROM sqlite_master WHERE name = ?"
                : "SELECT 1 WHERE to_regclass(?) IS NOT NULL")) {
            select.setString(1, table);
            try (ResultSet row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    private static boolean isSqlite(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("SQLite");
    }

    /** Returns whether a database has the tables, as far as the release that used it had them. */
    public static boolean exist(Connection connection) throws SQLException {
        return exists(connection, ALL.get(0));
    }

    /** Returns whether the accounts have or had a tenant. Those of the configuration have rows without keys. */
    public static boolean hadTenant(Connection connection, String id) throws SQLException {
        if (!exists(connection, "account_tenant")) {
            return false;
        }
        try (PreparedStatement select = connection
                .prepareStatement("SELECT 1 FROM account_tenant WHERE id = ? AND first_key <> ''")) {
            select.setString(1, id);
            try (ResultSet row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    /** Returns the number of rows of a table, or 0 if it does not exist. */
    public static int count(Connection connection, String table) throws SQLException {
        if (!exists(connection, table)) {
            return 0;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table)) {
            row.next();
            return row.getInt(1);
        }
    }

    /**
     * Replaces all rows in one transaction. The source is only read.
     *
     * @param to has the current tables
     * @return the number of users
     */
    public static int replace(Connection from, Connection to) throws SQLException {
        if (!isSqlite(from)) {
            from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        }
        from.setAutoCommit(false);
        to.setAutoCommit(false);
        try (Statement delete = to.createStatement()) {
            requireKnown(from, "account_history", "/dev/thalweg/service/accounts/");
            if (exists(from, "account_addition_history")) {
                requireKnown(from, "account_addition_history", "/dev/thalweg/service/access/");
            }
            for (String table : ALL.reversed()) {
                delete.executeUpdate("DELETE FROM " + table);
            }
            for (String table : ALL) {
                if (exists(from, table)) {
                    copy(from, to, table);
                }
            }
            int users = count(from, ALL.get(0));
            // Ends the transaction, for which the writers of SQLite wait.
            from.setAutoCommit(true);
            to.commit();
            return users;
        } catch (SQLException | RuntimeException e) {
            try {
                to.rollback();
            } catch (SQLException inner) {
                e.addSuppressed(inner);
            }
            throw e;
        }
    }

    /* A later release may have tables that would be left out. */
    private static void requireKnown(Connection connection, String history, String folder) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT script FROM " + history + " WHERE type = 'SQL'")) {
            while (row.next()) {
                if (Database.class.getResource(folder + row.getString(1)) == null) {
                    throw new SQLException("a later release has changed their tables (" + row.getString(1)
                            + "); use that release");
                }
            }
        }
    }

    private static void copy(Connection from, Connection to, String table) throws SQLException {
        try (Statement select = from.createStatement()) {
            select.setFetchSize(BATCH);
            try (ResultSet rows = select.executeQuery("SELECT * FROM " + table)) {
                ResultSetMetaData columns = rows.getMetaData();
                List<String> names = new ArrayList<>();
                for (int i = 1; i <= columns.getColumnCount(); i++) {
                    names.add("\"" + columns.getColumnName(i).replace("\"", "\"\"") + "\"");
                }
                try (PreparedStatement insert = to.prepareStatement("INSERT INTO " + table + " ("
                        + String.join(", ", names) + ") VALUES ("
                        + String.join(", ", Collections.nCopies(names.size(), "?")) + ")")) {
                    for (int count = 1; rows.next(); count++) {
                        for (int i = 1; i <= names.size(); i++) {
                            insert.setObject(i, rows.getObject(i));
                        }
                        insert.addBatch();
                        if (count % BATCH == 0) {
                            insert.executeBatch();
                        }
                    }
                    insert.executeBatch();
                }
            }
        }
    }

    /** Returns whether two databases have the same rows. A missing table counts as an empty one. */
    public static boolean equal(Connection one, Connection other) throws SQLException {
        for (String table : ALL) {
            if (!rows(one, table).equals(rows(other, table))) {
                return false;
            }
        }
        return true;
    }

    private static Set<List<String>> rows(Connection connection, String table) throws SQLException {
        Set<List<String>> rows = new HashSet<>();
        if (exists(connection, table)) {
            try (Statement select = connection.createStatement();
                    ResultSet row = select.executeQuery("SELECT * FROM " + table)) {
                while (row.next()) {
                    List<String> values = new ArrayList<>();
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(String.valueOf(row.getString(i)));
                    }
                    rows.add(values);
                }
            }
        }
        return rows;
    }
}
