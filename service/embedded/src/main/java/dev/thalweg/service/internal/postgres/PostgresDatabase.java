package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL database with the tables of a service. All its connections commit synchronously, also through a pooler
 * such as PgBouncer, and are replaced after a switchover.
 */
public final class PostgresDatabase implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(PostgresDatabase.class);
    private static final int START_SECONDS = 60;
    /* A release does not start if this history has a migration that it does not know. */
    private static final String MIGRATIONS = "classpath:dev/thalweg/service/postgres/migrations";
    private static final String HISTORY = "document_migration";
    /* Changes with which earlier releases keep working, so that their nodes can restart during an upgrade. */
    private static final String ADDITIONS = "classpath:dev/thalweg/service/postgres/additions";
    private static final String HISTORY_OF_ADDITIONS = "addition_migration";
    /* A backup before an upgrade reads tables that lack the later migrations. */
    private static final String OLDEST_READABLE = "3";
    /* Identifies migrations among the advisory locks of a database. */
    private static final long MIGRATING = 0x7468_616c_6d69_6772L;

    /* Names the database in messages. */
    private final String name;
    private final Schemas schemas;
    private final boolean writing;
    private final ConnectionSource connections;
    private final PostgresAttachments attachments;
    private volatile boolean segments;

    private PostgresDatabase(String name, Schemas schemas, boolean writing, ConnectionSource connections) {
        this.name = name;
        this.schemas = schemas;
        this.writing = writing;
        this.connections = connections;
        attachments = new PostgresAttachments(connections.pool());
    }

    /**
     * Connects to a database, and creates or updates the tables of documents. Waits for a server that is starting.
     *
     * @throws StoreException if the server cannot be reached, rejects the user, or has tables of a later release, or if
     *             the encoding of the database is not UTF-8
     */
    public static PostgresDatabase open(PostgresSettings settings) throws StoreException {
        return open(settings, () -> settings);
    }

    /** Does the same with a password that can change. */
    public static PostgresDatabase open(PostgresSettings settings, LoginSource login) throws StoreException {
        return open(settings, login, true);
    }

    /**
     * Like {@link #open(PostgresSettings)}, with the connections of an application and the schema {@code thalweg}. Their
     * sessions are not changed, and the source is not closed.
     */
    public static PostgresDatabase open(DataSource source) throws StoreException {
        String name = "DataSource";
        try {
            ApplicationPool connections = new ApplicationPool(source, Schemas.DEFAULT);
            try (Connection connection = connections.open()) {
                requireSafe(connection, name);
            }
            return new PostgresDatabase(name, new Schemas(Schemas.DEFAULT, Schemas.DEFAULT), true, connections)
                    .prepared();
        } catch (SQLException e) {
            throw new StoreException("cannot use the DataSource: " + e.getMessage(), e);
        }
    }

    /**
     * Connects to a database that a service has used, without changing it. A standby server, or a role that can only
     * read, is sufficient.
     *
     * @throws StoreException if the server cannot be reached or rejects the user, or if the database has no tables of a
     *             service or those of a later release
     */
    public static PostgresDatabase openForReading(PostgresSettings settings) throws StoreException {
        return open(settings, () -> settings, false);
    }

    private static PostgresDatabase open(PostgresSettings settings, LoginSource login, boolean writing)
            throws StoreException {
        try {
            Schemas schemas = inspect(settings, writing);
            return new PostgresDatabase(settings.toString(), schemas, writing,
                    new OwnPool(settings, login, schemas.tables(), writing)).prepared();
        } catch (SQLException e) {
            throw new StoreException("cannot connect to " + settings + ": " + e.getMessage(), e);
        }
    }

    private PostgresDatabase prepared() throws SQLException, StoreException {
        try {
            prepare();
            return this;
        } catch (StoreException | SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /* Checks whether the database is suitable, and finds the tables. */
    private static Schemas inspect(PostgresSettings settings, boolean writing) throws SQLException, StoreException {
        Schemas named = Schemas.named(settings);
        Connections source = new Connections(settings, () -> settings, named.tables(), writing,
                (opened, server, writable) -> {});
        try (Connection connection = awaitStart(source, settings)) {
            Schemas schemas = named.besideApplication(settings, connection).locate(connection);
            if (writing) {
                requireSafe(connection, settings.toString());
                if (settings.parameters().getProperty(PostgresUrl.APPLICATION_SELECTS_SCHEMA) == null) {
                    requireNothingHidden(schemas, connection);
                }
            } else if (!schemas.areUsed(connection)) {
                throw new StoreException("No service has used the schema " + schemas.tables() + " of " + settings
                        + ". Check the name of the database and the parameter currentSchema.");
            }
            return schemas;
        }
    }

    private static Connection awaitStart(Connections source, PostgresSettings settings) throws SQLException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                return source.open();
            } catch (SQLException e) {
                if (!SqlErrors.isStarting(e) || System.nanoTime() > end) {
                    throw e;
                }
                LOG.log(System.Logger.Level.INFO, "Waiting for {0}: {1}", settings, e.getMessage());
            }
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SQLException("interrupted while waiting for the database", e);
            }
        }
    }

    private static void requireSafe(Connection connection, String name) throws SQLException, StoreException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement
                        .executeQuery("SELECT current_setting('server_encoding'), current_setting('fsync')")) {
            row.next();
            if (!row.getString(1).equals("UTF8")) {
                throw new StoreException("The database " + name + " has the encoding " + row.getString(1)
                        + ", but documents need UTF8. Create one with CREATE DATABASE thalweg ENCODING 'UTF8'"
                        + " TEMPLATE template0. The commands backup and restore can move existing documents there.");
            }
            if (row.getString(2).equals("off")) {
                LOG.log(System.Logger.Level.WARNING, "The database has fsync=off in its configuration, so that it"
                        + " can lose operations when its machine fails");
            }
        }
    }

    private void prepare() throws SQLException, StoreException {
        if (!writing) {
            try {
                flyway(schemas.history(), MIGRATIONS, HISTORY).target(OLDEST_READABLE).load().validate();
            } catch (FlywayException e) {
                throw new StoreException("cannot read the tables in " + name + ": " + e.getMessage(), e);
            }
            return;
        }
        // Flyway's own lock does not cover its decision whether a schema is new.
        try (Connection lock = connections.openWithoutTimeout(); Statement statement = lock.createStatement()) {
            warnOfUserName(lock);
            lock.setAutoCommit(false);
            statement.execute("SELECT pg_advisory_xact_lock(" + MIGRATING + ")");
            LongTransaction open = LongTransaction.keep(lock);
            try (open) {
                migrate(flyway(schemas.history(), MIGRATIONS, HISTORY));
                migrate(flyway(schemas.tables(), ADDITIONS, HISTORY_OF_ADDITIONS).ignoreMigrationPatterns("*:future"));
            } finally {
                lock.rollback();
            }
        }
        Statistics.disable(connections.pool());
        connections.writing();
    }

    /* An existing installation must still start, although its application may be affected. */
    private static void requireNothingHidden(Schemas schemas, Connection connection)
            throws SQLException, StoreException {
        if (!schemas.areUsed(connection) && schemas.isDefaultOfUser(connection) && schemas.hasOtherTables(connection)) {
            throw new StoreException(describeUserName(schemas) + " Or name another schema with the parameter"
                    + " currentSchema of the service's URL.");
        }
    }

    private static String describeUserName(Schemas schemas) {
        String user = Schemas.quote(schemas.tables());
        return "The database user " + user + " has the name of the service's schema, so PostgreSQL makes that the"
                + " user's default schema. An application that logs in as this user creates its own tables there, even"
                + " if they exist in the schema public, and then finds them empty. Use a user with another name, or run"
                + " 'ALTER ROLE " + user + " SET search_path = public'.";
    }

    private void warnOfUserName(Connection connection) throws SQLException {
        if (schemas.isDefaultOfUser(connection)) {
            LOG.log(System.Logger.Level.WARNING, describeUserName(schemas));
        }
    }

    /** Returns the attachments that are in a bucket. */
    public PostgresAttachments attachments() {
        return attachments;
    }

    /** Returns false for a database of an earlier release that is only being read. */
    boolean hasSegments() throws StoreException {
        if (!segments) {
            try (Connection connection = pool().getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT 1 WHERE to_regclass('op_segment') IS NOT NULL")) {
                segments = row.next();
            } catch (SQLException e) {
                throw new StoreException("cannot read: " + e.getMessage(), e);
            }
        }
        return segments;
    }

    /**
     * Creates or updates tables. Several services can do this at the same time.
     *
     * @param location the folder of the migrations, for example {@code classpath:org/example/migrations}
     * @param history the table that records which migrations were applied; one for each location
     */
    public void migrate(String location, String history) throws StoreException {
        migrate(flyway(schemas.history(), location, history));
    }

    private void migrate(FluentConfiguration flyway) throws StoreException {
        try {
            Migrations.apply(flyway);
        } catch (FlywayException | SQLException e) {
            throw new StoreException("cannot create or update the tables in " + name + ": " + e.getMessage(), e);
        }
    }

    private FluentConfiguration flyway(String schema, String location, String history) {
        // Building an index of a large table can take any time.
        return Flyway.configure(PostgresDatabase.class.getClassLoader())
                .dataSource((Opener) connections::openWithoutTimeout).schemas(schema).table(history)
                .locations(location).failOnMissingLocations(true).baselineOnMigrate(true).baselineVersion("0")
                .ignoreMigrationPatterns(new String[0]);
    }

    /** Returns pooled connections. */
    public DataSource pool() {
        return connections.pool();
    }

    /** Opens a connection that the caller may keep. */
    Connection connect() throws SQLException {
        return connections.open();
    }

    /** Returns false if it was opened for reading. */
    boolean isWriting() {
        return writing;
    }

    /** Returns the use of the connections, or null if the pool is an application's. */
    public @Nullable PoolUsage poolUsage() {
        return connections instanceof OwnPool own ? own.usage() : null;
    }

    @Override
    public void close() {
        attachments.close();
        connections.close();
    }
}
