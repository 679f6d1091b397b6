package dev.thalweg.server.storage.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.sqlite.JDBC;

/** Opens SQLite without {@code DriverManager}, which does not find the drivers inside a WAR. */
public final class SqliteDriver {
    private SqliteDriver() {}

    /** Opens the database with a path or a {@code file:} URI. */
    public static Connection open(String location) throws SQLException {
        return new JDBC().connect(JDBC.PREFIX + location, new Properties());
    }
}
