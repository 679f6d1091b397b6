package dev.thalweg.service.internal.postgres;

import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** New databases on a PostgreSQL server that all tests of this JVM share. It stops with the JVM. */
public final class TestDatabase {
    static final Duration START = Duration.ofSeconds(60);

    private static final AtomicInteger COUNT = new AtomicInteger();
    private static EmbeddedPostgres server;

    private TestDatabase() {}

    /** Creates an empty database. */
    public static PostgresSettings create() throws IOException, SQLException {
        return create("");
    }

    /** @param options of {@code CREATE DATABASE} */
    public static PostgresSettings create(String options) throws IOException, SQLException {
        String name = "test" + COUNT.incrementAndGet();
        EmbeddedPostgres running = server();
        try (Connection connection = running.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name + " " + options);
        }
        return settings(running.getPort(), name);
    }

    /** Returns connections without the settings of the service. */
    public static DataSource plain(PostgresSettings settings) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(settings.url());
        source.setUser(settings.user());
        return source;
    }

    /** Executes a statement and returns the first value of its result, or null. */
    public static String query(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return query(connection, sql);
        }
    }

    static String query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next() ? statement.getResultSet().getString(1)
                    : null;
        }
    }

    static PostgresSettings settings(int port, String name) {
        return new PostgresSettings("jdbc:postgresql://127.0.0.1:" + port + "/" + name, "postgres", null);
    }

    /** Starts another server, which the caller has to close. */
    public static EmbeddedPostgres startServer() throws IOException {
        // The port that the library would choose can be taken while it creates the files of the server.
        return EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(START).start();
    }

    private static synchronized EmbeddedPostgres server() throws IOException {
        if (server == null) {
            server = startServer();
        }
        return server;
    }
}
