package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Opens all connections to a database. They use the schema of the service, and their commits are on the server's disk,
 * even if the server's configuration says otherwise. Thread-safe.
 */
final class Connections {
    /** Is notified of each new connection. */
    @FunctionalInterface
    interface Observer {
        /** @param server differs for another server, and after a restart */
        void opened(Connection connection, String server, boolean writable) throws SQLException;
    }

    private static final int CONNECT_SECONDS = 5;
    /* A server that does not answer for this long is considered lost. */
    private static final int ANSWER_SECONDS = 60;
    private static final int RECHECK_SECONDS = 3600;
    /* The server then ends the transaction of a machine that has failed, and releases its locks. */
    private static final String IDLE_LIMIT = "'10s'";
    /* Longer, so that a statement outlasts such a transaction. */
    private static final String LOCK_LIMIT = "'20s'";
    private static final String MIGRATION_LIMIT = "'1h'";
    /* No other limit ends a session whose machine has failed while a statement or its result was being transferred. */
    private static final String KEEP_ALIVE = "SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 3;"
            + " SET tcp_keepalives_count = 3; SET tcp_user_timeout = '60s'; ";

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final int answerSeconds;
    private final String schema;
    private final Observer observer;
    private final LoginSource logins;
    /* Has the user and the password that were read last. */
    private volatile PostgresSettings login;

    /**
     * @param writing whether only a primary server is acceptable, if the URL has several hosts
     * @throws SQLException if a parameter of the URL is invalid
     */
    Connections(PostgresSettings settings, LoginSource logins, String schema, boolean writing, Observer observer)
            throws SQLException {
        this.logins = logins;
        login = settings;
        this.schema = schema;
        this.observer = observer;
        source.setURL(settings.url());
        Properties given = settings.parameters();
        // It would become a startup parameter, which PgBouncer refuses.
        source.setCurrentSchema(null);
        byDefault(given, PGProperty.APPLICATION_NAME, "thalweg");
        byDefault(given, PGProperty.TCP_KEEP_ALIVE, true);
        byDefault(given, PGProperty.CONNECT_TIMEOUT, CONNECT_SECONDS);
        if (source.getServerNames().length > 1) {
            byDefault(given, PGProperty.TARGET_SERVER_TYPE, writing ? "primary" : "any");
            // The driver then waits for a failed host again only when no other one is suitable.
            byDefault(given, PGProperty.HOST_RECHECK_SECONDS, RECHECK_SECONDS);
        }
        answerSeconds = PGProperty.SOCKET_TIMEOUT.isPresent(given) ? PGProperty.SOCKET_TIMEOUT.getInt(given)
                : ANSWER_SECONDS;
        // Until the connection is ready, because a server that hangs can still accept it.
        source.setSocketTimeout(
                PGProperty.CONNECT_TIMEOUT.isPresent(given) ? PGProperty.CONNECT_TIMEOUT.getInt(given)
                        : CONNECT_SECONDS);
    }

    private void byDefault(Properties given, PGProperty property, Object value) {
        if (!property.isPresent(given)) {
            source.setProperty(property, value.toString());
        }
    }

    /** Returns how long a caller should wait for a new connection, in milliseconds. */
    long connectMillis() {
        return TimeUnit.SECONDS.toMillis(Math.max(CONNECT_SECONDS, source.getConnectTimeout()));
    }

    Connection open() throws SQLException {
        return open(answerSeconds, false);
    }

    /** Opens a connection whose statements can take any time. */
    Connection openWithoutTimeout() throws SQLException {
        return open(0, true);
    }

    private Connection open(int timeoutSeconds, boolean migrating) throws SQLException {
        Connection connection = logIn();
        try {
            Connection prepared = prepare(connection, migrating);
            connection.setNetworkTimeout(Runnable::run, (int) TimeUnit.SECONDS.toMillis(timeoutSeconds));
            return prepared;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private Connection logIn() throws SQLException {
        PostgresSettings tried = login;
        try {
            return logIn(tried);
        } catch (SQLException e) {
            // Poolers refuse a password with the code of a protocol violation, so any failure is a reason to look.
            PostgresSettings current;
            try {
                current = logins.read();
            } catch (IllegalArgumentException unreadable) {
                e.addSuppressed(unreadable);
                throw e;
            }
            if (current.equals(tried)) {
                throw e;
            }
            login = current;
            return logIn(current);
        }
    }

    private Connection logIn(PostgresSettings as) throws SQLException {
        return source.getConnection(as.user() == null ? source.getUser() : as.user(), as.password());
    }

    /**
     * Returns the statements that select the schema, durable commits and time limits.
     *
     * @param commit the server's synchronous_commit
     * @param migrating whether transactions may have to wait for a migration
     */
    static String settings(String set, String schema, String commit, boolean migrating) {
        // The other values also wait for the server's disk, and some for standby servers.
        return set + "search_path = " + Schemas.quote(schema) + "; " + set + "synchronous_commit = "
                + Schemas.quote(commit.equals("off") ? "on" : commit) + "; "
                + set + "idle_in_transaction_session_timeout = " + (migrating ? MIGRATION_LIMIT : IDLE_LIMIT) + "; "
                + set + "lock_timeout = " + (migrating ? MIGRATION_LIMIT : LOCK_LIMIT);
    }

    private Connection prepare(Connection connection, boolean migrating) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        try (Statement statement = connection.createStatement()) {
            boolean direct;
            String commit;
            try (ResultSet row = statement.executeQuery("SELECT pg_backend_pid(),"
                    + " current_setting('synchronous_commit'), extract(epoch FROM pg_postmaster_start_time()),"
                    + " current_setting('transaction_read_only') = 'off'")) {
                row.next();
                // A pooler gives its clients process ids of its own, because it has to forward their cancellations.
                direct = row.getInt(1) == driver.getBackendPID();
                commit = row.getString(2);
                observer.opened(connection, row.getString(3), row.getBoolean(4));
            }
            String settings = settings(direct ? "SET " : "SET LOCAL ", schema, commit, migrating);
            if (!direct) {
                return PoolerConnection.wrap(connection, schema, settings);
            }
            statement.execute(KEEP_ALIVE + settings);
            return connection;
        }
    }
}
