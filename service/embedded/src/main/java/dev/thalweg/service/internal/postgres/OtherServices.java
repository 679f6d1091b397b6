package dev.thalweg.service.internal.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** Finds the services that use a database, for a command that must be alone. */
/*
 * A service without a cluster renews a row in single_service, as nodes do in cluster_node. Only a row that changes belongs
 * to a running service: one that was killed leaves its row behind.
 */
public final class OtherServices {
    private static final int RENEW_SECONDS = 2;
    private static final int RECENT_SECONDS = 2 * RENEW_SECONDS;
    private static final int POLL_MILLIS = 200;
    private static final String RECENT = " seen > clock_timestamp() - interval '" + RECENT_SECONDS + " seconds'";
    private static final String SINGLE = "SELECT id, name, seen FROM single_service WHERE" + RECENT;
    private static final String NODES = "SELECT address, 'node ' || address || ' of a cluster', seen"
            + " FROM cluster_node WHERE" + RECENT;

    private final DataSource database;
    /* The descriptions of the running services, by their ids. */
    private final Map<String, String> running = new LinkedHashMap<>();
    /* When the other services last renewed their rows. */
    private Map<String, String> seen = Map.of();

    private OtherServices(DataSource database) {
        this.database = database;
    }

    /**
     * Returns a description of each service and node that uses a database now. Takes up to four seconds if one has just
     * been active.
     */
    public static List<String> running(DataSource database) throws SQLException {
        OtherServices others = new OtherServices(database);
        others.awaitCertainty();
        return List.copyOf(others.running.values());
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

    /* Returns false if there is a row whose service may or may not be running. */
    private boolean look() throws SQLException {
        Map<String, String> now = new HashMap<>();
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement(SINGLE + " UNION ALL " + NODES)) {
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    String other = rows.getString(1);
                    String time = rows.getTimestamp(3).toInstant().toString();
                    now.put(other, time);
                    if (!seen.getOrDefault(other, time).equals(time)) {
                        running.put(other, rows.getString(2));
                    }
                }
            }
        }
        seen = now;
        return running.keySet().containsAll(now.keySet());
    }
}
