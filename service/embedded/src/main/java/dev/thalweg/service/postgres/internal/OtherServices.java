package dev.thalweg.service.postgres.internal;

import dev.thalweg.jvm.internal.SafeLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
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
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Reports services that use the same database as this one without forming a cluster with it. */
/*
 * A service without a cluster renews a row in single_service, as nodes do in cluster_node. Only a row that changes belongs
 * to a running service: one that was killed leaves its row behind. A lock would not work through a pooler.
 */
public final class OtherServices implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(OtherServices.class);
    private static final int RENEW_SECONDS = 2;
    private static final int RECENT_SECONDS = 2 * RENEW_SECONDS;
    private static final int POLL_MILLIS = 200;
    private static final String RECENT = " seen > clock_timestamp() - interval '" + RECENT_SECONDS + " seconds'";
    private static final String SINGLE = "SELECT id, name, seen FROM single_service WHERE id <> ? AND" + RECENT;
    private static final String NODES = "SELECT address, 'node ' || address || ' of a cluster', seen"
            + " FROM cluster_node WHERE" + RECENT;

    private final DataSource database;
    private final boolean clustered;
    private final Consumer<String> report;
    private final String id = UUID.randomUUID().toString();
    private final String name = "process " + ProcessHandle.current().pid() + " on " + host();
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("thalweg-services").daemon().factory());
    private final Set<String> reported = new HashSet<>();
    /* When the other services last renewed their rows. */
    private Map<String, String> seen = Map.of();
    private boolean closed;

    private OtherServices(DataSource database, boolean clustered, Consumer<String> report) {
        this.database = database;
        this.clustered = clustered;
        this.report = report;
    }

    /**
     * Writes a warning for each service that is running now or starts later. Takes up to four seconds if another one
     * has just been active.
     *
     * @param clustered whether this service is a node of a cluster
     */
    public static OtherServices watch(DataSource database, boolean clustered) {
        return watch(database, clustered, other -> LOG.log(System.Logger.Level.WARNING, "Another service uses this"
                + " database, but is not in a cluster with this one: " + other + ". Clients of one service do not"
                + " receive the edits that clients of the other make. Stop one of them, or set --cluster on all. Instances"
                + " of an application need the dependency dev.thalweg:thalweg-service-cluster, and without Spring Boot"
                + " a call of cluster() on the builder."));
    }

    /**
     * Returns a description of each service and node that uses a database now. Takes up to four seconds if one has just
     * been active.
     */
    public static List<String> running(DataSource database) throws SQLException {
        List<String> found = new ArrayList<>();
        OtherServices others = new OtherServices(database, false, found::add);
        others.thread.shutdown();
        others.awaitCertainty();
        return found;
    }

    static OtherServices watch(DataSource database, boolean clustered, Consumer<String> report) {
        OtherServices others = new OtherServices(database, clustered, report);
        others.update("DELETE FROM single_service WHERE seen < clock_timestamp() - interval '1 hour'");
        others.renew();
        try {
            others.awaitCertainty();
        } catch (SQLException e) {
            failed(e);
        }
        var unused = others.thread.scheduleWithFixedDelay(others::check, RENEW_SECONDS, RENEW_SECONDS,
                TimeUnit.SECONDS);
        return others;
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "a machine without a name";
        }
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
        renew();
        try {
            var unused = look();
        } catch (SQLException e) {
            failed(e);
        }
    }

    private synchronized void renew() {
        if (!clustered && !closed) {
            update("INSERT INTO single_service (id, name, seen, compression, attachments)"
                    + " VALUES (?, ?, clock_timestamp(), true, true)"
                    + " ON CONFLICT (id) DO UPDATE SET seen = excluded.seen", id, name);
        }
    }

    /* Returns false if there is a row whose service may or may not be running. */
    private boolean look() throws SQLException {
        Map<String, String> now = new HashMap<>();
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection
                        .prepareStatement(clustered ? SINGLE : SINGLE + " UNION ALL " + NODES)) {
            select.setString(1, id);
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
        LOG.log(System.Logger.Level.DEBUG, "The other services of the database cannot be determined", error);
    }

    /** Removes the row of this service. */
    @Override
    public void close() {
        thread.shutdownNow();
        synchronized (this) {
            closed = true;
        }
        if (!clustered) {
            update("DELETE FROM single_service WHERE id = ?", id);
        }
    }
}
