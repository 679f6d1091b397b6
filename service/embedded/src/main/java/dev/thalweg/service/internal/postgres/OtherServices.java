package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Finds the services that use a database, for a node of a cluster or for a command. */
/*
 * A service without a cluster renews a row in single_service, as nodes do in cluster_node. Only a row that changes belongs
 * to a running service: one that was killed leaves its row behind.
 */
public final class OtherServices implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(OtherServices.class);
    private static final int RENEW_SECONDS = 2;
    private static final int RECENT_SECONDS = 2 * RENEW_SECONDS;
    private static final int POLL_MILLIS = 200;
    private static final String RECENT = " seen > clock_timestamp() - interval '" + RECENT_SECONDS + " seconds'";
    private static final String SINGLE = "SELECT id, name, seen FROM single_service WHERE" + RECENT;
    private static final String NODES = "SELECT address, 'node ' || address || ' of a cluster', seen"
            + " FROM cluster_node WHERE" + RECENT;

    private final DataSource database;
    private final String query;
    private final Consumer<String> report;
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("thalweg-services").daemon().factory());
    private final Set<String> reported = new HashSet<>();
    /* When the other services last renewed their rows. */
    private Map<String, String> seen = Map.of();

    private OtherServices(DataSource database, String query, Consumer<String> report) {
        this.database = database;
        this.query = query;
        this.report = report;
    }

    /**
     * Warns a node of a cluster of each service that opens documents beside the cluster, as those of earlier releases do.
     * Others give up their {@link DocumentLease}.
     */
    public static OtherServices watch(DataSource database) {
        return watch(database,
                other -> LOG.log(System.Logger.Level.WARNING, "Another service uses this database, but is"
                        + " not in a cluster with this one: " + other
                        + ". Clients of one service do not receive the edits that"
                        + " clients of the other make. Stop that service."));
    }

    /**
     * Returns a description of each service and node that uses a database now. Takes up to four seconds if one has just
     * been active.
     */
    public static List<String> running(DataSource database) throws SQLException {
        List<String> found = new ArrayList<>();
        OtherServices others = new OtherServices(database, SINGLE + " UNION ALL " + NODES, found::add);
        others.thread.shutdown();
        others.awaitCertainty();
        return found;
    }

    static OtherServices watch(DataSource database, Consumer<String> report) {
        OtherServices others = new OtherServices(database, SINGLE + " AND NOT waiting", report);
        var _ = others.thread.scheduleWithFixedDelay(others::check, RENEW_SECONDS, RENEW_SECONDS,
                TimeUnit.SECONDS);
        return others;
    }

    private void awaitCertainty() throws SQLException {
        try {
            for (int waited = 0; !look() && waited < RECENT_SECONDS * 1000; waited += POLL_MILLIS) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while looking for other services", e);
        }
    }

    private void check() {
        try {
            var _ = look();
        } catch (SQLException e) {
            // Outages are reported by the store.
            LOG.log(System.Logger.Level.DEBUG, "The other services of the database cannot be determined", e);
        }
    }

    /* Returns false if there is a row whose service may or may not be running. */
    private boolean look() throws SQLException {
        Map<String, String> now = new HashMap<>();
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement(query)) {
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    String other = rows.getString(1);
                    String time = rows.getTimestamp(3).toInstant().toString();
                    now.put(other, time);
                    if (!seen.getOrDefault(other, time).equals(time) && reported.add(other)) {
                        report.accept(rows.getString(2));
                    }
                }
            }
        }
        seen = now;
        return reported.containsAll(now.keySet());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
