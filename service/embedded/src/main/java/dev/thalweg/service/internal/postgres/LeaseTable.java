package dev.thalweg.service.internal.postgres;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The rows with which services agree on the {@link DocumentLease}, as one of them reads and writes them. Thread-safe. */
final class LeaseTable {
    /* Ends the name of a standby that has users. Earlier releases only print names. */
    private static final String ASKING = ", which asks for the documents";
    private static final String RENEW = "INSERT INTO single_service (id, name, seen, waiting)"
            + " VALUES (?, ?, clock_timestamp(), ?) ON CONFLICT (id) DO UPDATE SET name = excluded.name, seen = excluded.seen";
    private static final String SET = RENEW + ", waiting = excluded.waiting";

    /**
     * A service, or a node of a cluster.
     *
     * @param live whether it has been renewed in time
     */
    record Row(String id, String name, Instant seen, boolean live, boolean waiting, boolean asks) {}

    /**
     * All rows at one moment.
     *
     * @param others the latest first
     */
    record Rows(@Nullable Row own, List<Row> others) {
        /** Returns whether this service has claimed the lease or was handed it, even if that has expired. */
        boolean claimed() {
            return own != null && !own.waiting;
        }

        /** Returns whether it has, and that has not expired. */
        boolean held() {
            return own != null && !own.waiting && own.live;
        }

        /** Returns another service that has the lease, or null. */
        @Nullable
        Row holder(boolean evenIfExpired) {
            return others.stream().filter(row -> !row.waiting && (row.live || evenIfExpired)).findFirst().orElse(null);
        }

        /** Returns a standby that asks for the lease, or null. */
        @Nullable
        Row asker() {
            return others.stream().filter(row -> row.live && row.waiting && row.asks).findFirst().orElse(null);
        }

        boolean hasStandby() {
            return others.stream().anyMatch(row -> row.live && row.waiting);
        }
    }

    private final DataSource database;
    private final String live;
    private final String id = UUID.randomUUID().toString();
    private final String name = "process " + ProcessHandle.current().pid() + " on " + host();
    /* Guarded by this, so that no renewal follows the deletion of the row. */
    private boolean left;

    LeaseTable(DataSource database, Duration expiry) {
        this.database = database;
        live = "seen > clock_timestamp() - interval '" + expiry.toMillis() + " milliseconds'";
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "a machine without a name";
        }
    }

    Rows read() throws SQLException {
        Row own = null;
        List<Row> others = new ArrayList<>();
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement("SELECT id, name, seen, " + live
                        + ", waiting FROM single_service UNION ALL SELECT '', 'the node ' || address || ' of a cluster',"
                        + " seen, " + live + ", false FROM cluster_node ORDER BY seen DESC");
                ResultSet found = select.executeQuery()) {
            while (found.next()) {
                String named = found.getString(2);
                Row row = new Row(found.getString(1), named.replace(ASKING, ""), found.getTimestamp(3).toInstant(),
                        found.getBoolean(4), found.getBoolean(5), named.endsWith(ASKING));
                if (row.id.equals(id)) {
                    own = row;
                } else {
                    others.add(row);
                }
            }
        }
        return new Rows(own, others);
    }

    /** Deletes the rows of services that were killed long ago. */
    void deleteOld() throws SQLException {
        update("DELETE FROM single_service WHERE seen < clock_timestamp() - interval '1 hour'");
    }

    /** Renews the row as that of the holder. */
    void claim() throws SQLException {
        update(SET, id, name, false);
    }

    /**
     * Renews the row as that of a standby.
     *
     * @param withdraws false to keep a lease that has been handed over since the rows were read
     */
    void await(boolean asks, boolean withdraws) throws SQLException {
        update(withdraws ? SET : RENEW, id, asks ? name + ASKING : name, true);
    }

    /** Makes a standby the holder. Returns false if this service has lost the lease, or if that one has left. */
    boolean handTo(Row standby) throws SQLException {
        return update("UPDATE single_service SET waiting = (id = ?) WHERE id IN (?, ?) AND EXISTS (SELECT 1"
                + " FROM single_service WHERE id = ? AND NOT waiting AND " + live + ")", id, id, standby.id, id) == 2;
    }

    /** Deletes the row for good. The lease goes to a standby that asks for it, if there is one. */
    synchronized void leave() throws SQLException {
        try {
            Row asker = read().asker();
            if (asker != null) {
                var _ = handTo(asker);
            }
            update("DELETE FROM single_service WHERE id = ?", id);
        } finally {
            left = true;
        }
    }

    private synchronized int update(String sql, Object... values) throws SQLException {
        if (left) {
            return 0;
        }
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }
}
