package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Connections that use the schema of the service, and whose commits are on the server's disk. Thread-safe. */
interface ConnectionSource extends AutoCloseable {
    /** Returns connections for short tasks. */
    DataSource pool();

    /** Returns a connection that the caller may keep. */
    Connection open() throws SQLException;

    /** Returns a connection whose statements can take any time. */
    Connection openWithoutTimeout() throws SQLException;

    /** Called when the tables are ready to be written. */
    default void writing() {}

    @Override
    default void close() {}
}
