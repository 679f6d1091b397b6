package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGProperty;

/**
 * The names of the schemas of a service, exactly as in PostgreSQL's catalog.
 *
 * @param tables contains the tables
 * @param history contains the table {@code document_migration}
 */
/*
 * Both are the parameter currentSchema, with one exception. The first release also used this parameter as a search path,
 * in which PostgreSQL ignores capitals and splits at commas. If that led to an existing schema, the tables are there.
 */
record Schemas(String tables, String history) {
    static final String DEFAULT = "thalweg";

    /** Returns the schema that the URL names. */
    static Schemas named(PostgresSettings settings) {
        String name = settings.parameters().getProperty(PGProperty.CURRENT_SCHEMA.getName(), DEFAULT);
        return new Schemas(name, name);
    }

    /**
     * Returns the default schema instead of this one if that belongs to an application. Earlier releases used it all the
     * same, so it stays if it has the tables of a service.
     */
    Schemas besideApplication(PostgresSettings settings, Connection connection) throws SQLException {
        String shared = settings.parameters().getProperty(PostgresUrl.SCHEMA_OF_APPLICATION);
        if (shared == null) {
            return this;
        }
        String migrations = quote(history) + ".document_migration";
        // A start that failed because of the application's tables has left a history without this version.
        if (exists(connection, migrations)
                && any(connection, "SELECT 1 FROM " + migrations + " WHERE version = ? AND success", "1")) {
            return this;
        }
        return shared.equals("yes") || any(connection,
                "SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename <> 'document_migration'", tables)
                        ? new Schemas(DEFAULT, DEFAULT) : this;
    }

    private static boolean any(Connection connection, String query, String parameter) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(query)) {
            select.setString(1, parameter);
            try (ResultSet rows = select.executeQuery()) {
                return rows.next();
            }
        }
    }

    /** Returns a name as an identifier of SQL. */
    static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Returns where the tables of the named schema are. */
    Schemas locate(Connection connection) throws SQLException {
        String migrations = quote(history) + ".document_migration";
        if (!exists(connection, migrations) || exists(connection, quote(history) + ".document")) {
            return this;
        }
        connection.setAutoCommit(false);
        try (PreparedStatement path = connection.prepareStatement(
                "SELECT set_config('search_path', ?, true) FROM " + migrations + " WHERE version = '1'");
                Statement statement = connection.createStatement()) {
            path.setString(1, history);
            path.execute();
            try (ResultSet found = statement.executeQuery("SELECT nspname FROM pg_namespace WHERE oid ="
                    + " (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('document'))")) {
                return found.next() ? new Schemas(found.getString(1), history) : this;
            }
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /**
     * Returns whether the default search path leads other programs of this user to the schema of the service, because both
     * have the same name. A database that has this name too, and no other tables, is taken to be the service's own.
     */
    boolean isDefaultOfUser(Connection connection) throws SQLException {
        return any(connection,
                """
                SELECT 1 FROM pg_settings WHERE name = 'search_path' AND reset_val LIKE '"$user"%' AND current_user = ?""",
                tables)
                && (!any(connection, "SELECT 1 WHERE current_database() = ?", tables) || hasOtherTables(connection));
    }

    /** Returns whether another program has tables that a schema of the service's user would hide. */
    boolean hasOtherTables(Connection connection) throws SQLException {
        return any(connection,
                "SELECT 1 FROM pg_tables WHERE schemaname NOT IN (?, 'pg_catalog', 'information_schema')",
                tables);
    }

    /** Returns whether a service has created its tables. */
    boolean areUsed(Connection connection) throws SQLException {
        return exists(connection, quote(tables) + ".document");
    }

    private static boolean exists(Connection connection, String table) throws SQLException {
        return any(connection, "SELECT 1 WHERE to_regclass(?) IS NOT NULL", table);
    }
}
