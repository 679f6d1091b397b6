package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** Tells whether all nodes of a cluster run a release of the application with the same links. Thread-safe. */
/*
 * A node that has announced nothing counts as another release. The hash is not in cluster_node, because a node of an
 * earlier release would take it over together with the row of a killed node that had its address.
 */
public final class NodeReleases implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(NodeReleases.class);
    private static final int RENEW_SECONDS = 2;
    /* A silent node may still be running, so its own row counts for longer than its announcement. */
    private static final String ARE_EQUAL = """
            SELECT count(*) FILTER (WHERE links <> ?) = 0 AND count(*) >= (SELECT count(*) FROM cluster_node
                WHERE seen > clock_timestamp() - interval '15 seconds')
            FROM node_release WHERE seen > clock_timestamp() - interval '6 seconds'""";

    private final DataSource database;
    private final String links;
    private final String id = UUID.randomUUID().toString();
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("thalweg-release").daemon().factory());

    /** Announces a hash until this is closed. */
    public NodeReleases(DataSource database, String links) {
        this.database = database;
        this.links = links;
        update("DELETE FROM node_release WHERE seen < clock_timestamp() - interval '1 hour'");
        renew();
        var _ = thread.scheduleWithFixedDelay(this::renew, RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS);
    }

    private void renew() {
        update("INSERT INTO node_release (id, links, seen) VALUES (?, ?, clock_timestamp())"
                + " ON CONFLICT (id) DO UPDATE SET seen = excluded.seen", id, links);
    }

    /** Returns false if another release runs, or if the database cannot tell. Blocks. */
    public boolean areEqual() {
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement(ARE_EQUAL)) {
            select.setString(1, links);
            try (ResultSet row = select.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        } catch (SQLException e) {
            failed(e);
            return false;
        }
    }

    private void update(String sql, String... values) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            statement.executeUpdate();
        } catch (SQLException e) {
            failed(e);
        }
    }

    private static void failed(SQLException error) {
        // Outages are reported by the store.
        LOG.log(System.Logger.Level.DEBUG, "The releases of the nodes cannot be compared", error);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        update("DELETE FROM node_release WHERE id = ?", id);
    }
}
