package dev.thalweg.service.postgres;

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

    /** Returns whether a service has created its tables. */
    boolean areUsed(Connection connection) throws SQLException {
        return exists(connection, quote(tables) + ".document");
    }

    private static boolean exists(Connection connection, String table) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT to_regclass(?) IS NOT NULL")) {
            select.setString(1, table);
            try (ResultSet row = select.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }
}
