package dev.thalweg.service.internal.cluster;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the cluster in the database that they share. Blocks.
 *
 * <p>Every node renews its row every two seconds. A new node joins those whose rows it sees being renewed, so a copy of
 * the database gets its own cluster.
 */
/*
 * A new node joins those in the table. Only a node that finds none creates a cluster, and the lock makes sure that there is
 * one such node. So there is one cluster even if nodes start at the same time or cannot reach each other. Only a node
 * that pauses looks like one that was killed; TableComparison finds the second cluster that can then arise.
 *
 * Every row has the credentials of the cluster. So they disappear with its last node, and return by themselves if the
 * database is restored while nodes are running.
 */
final class NodeTable {
    /**
     * A node that is running, or was killed a short time ago.
     *
     * @param seen when it last renewed its row
     * @param credentials null if its connections are not encrypted
     * @param copied whether it was last renewed in another database, or before a restart, failover or restore of this one
     */
    record Row(String address, Instant seen, @Nullable Credentials credentials, boolean copied) {}

    /** A node from the time when it joins until it is removed. It gets another number when it joins again. */
    record Incarnation(String address, long number) {
        @Override
        public String toString() {
            return address + "#" + number;
        }
    }

    private final DataSource database;
    private final String self;

    /** @param self the address of this node */
    NodeTable(DataSource database, String self) {
        this.database = database;
        this.self = self;
    }

    /**
     * Returns the other nodes. If there are none, this node is added, and has to create the cluster.
     *
     * @param waited whether running nodes have had time to renew their rows after a failure of the database
     * @param credentials of the cluster that this node would create
     */
    List<Row> othersOrAdd(boolean waited, Credentials credentials) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                statement.execute("LOCK TABLE cluster_node IN EXCLUSIVE MODE");
                if (waited) {
                    // Nodes that were killed. All others are renewed much more often.
                    statement
                            .execute("DELETE FROM cluster_node WHERE seen < clock_timestamp() - interval '15 seconds'");
                }
            }
            List<Row> others = rows(connection).stream().filter(row -> !row.address().equals(self)).toList();
            if (others.isEmpty()) {
                add(connection, credentials);
            }
            connection.commit();
            return others;
        }
    }

    /** Removes the rows of a copy that never look old: its clock is behind, or replication renews them. */
    void removeCopied() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement delete = connection.prepareStatement("DELETE FROM cluster_node WHERE"
                        + " instance <> database_instance() OR seen > clock_timestamp() + interval '5 seconds'")) {
            delete.executeUpdate();
        }
    }

    private static List<Row> rows(Connection connection) throws SQLException {
        List<Row> all = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement("SELECT address, seen, credentials,"
                + " instance <> database_instance() FROM cluster_node ORDER BY address")) {
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    String credentials = rows.getString(3);
                    all.add(new Row(rows.getString(1), rows.getTimestamp(2).toInstant(),
                            credentials == null ? null : new Credentials(credentials), rows.getBoolean(4)));
                }
            }
        }
        return all;
    }

    /** Returns the rows of all nodes, also that with the address of this one. */
    List<Row> all() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return rows(connection);
        }
    }

    /** Keeps this node in the table. Returns false if its row had to be added or replaced. */
    boolean renew(@Nullable Credentials credentials) throws SQLException {
        // Without the key, because the server can log the parameters of slow statements.
        try (Connection connection = database.getConnection();
                PreparedStatement update = connection.prepareStatement("UPDATE cluster_node SET seen ="
                        + " clock_timestamp(), instance = database_instance() WHERE address = ?"
                        + " AND sha256(convert_to(credentials, 'UTF8')) IS NOT DISTINCT FROM ?")) {
            update.setString(1, self);
            update.setBytes(2, credentials == null ? null : credentials.digest());
            boolean found = update.executeUpdate() > 0;
            if (!found) {
                add(connection, credentials);
            }
            return found;
        }
    }

    private void add(Connection connection, @Nullable Credentials credentials) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO cluster_node (address, seen,"
                + " credentials, instance) VALUES (?, clock_timestamp(), ?, database_instance())"
                + " ON CONFLICT (address) DO UPDATE SET seen = excluded.seen, credentials = excluded.credentials,"
                + " instance = excluded.instance")) {
            insert.setString(1, self);
            insert.setString(2, credentials == null ? null : credentials.encoded());
            insert.executeUpdate();
        }
    }

    /**
     * Removes nodes that this one cannot reach, unless it was removed before. It can be repeated after an error.
     *
     * @return whether this node continues
     */
    boolean removeUnlessRemoved(Incarnation own, List<Incarnation> others) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement();
                    PreparedStatement select = connection
                            .prepareStatement("SELECT 1 FROM cluster_removal WHERE node = ?");
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO cluster_removal (node, removed)"
                            + " VALUES (?, clock_timestamp()) ON CONFLICT DO NOTHING");
                    PreparedStatement delete = connection
                            .prepareStatement("DELETE FROM cluster_node WHERE address = ?")) {
                // A node that is suspended while it has the lock must not hold up the others.
                statement.execute("SET LOCAL idle_in_transaction_session_timeout = '3s';"
                        + " LOCK TABLE cluster_removal IN EXCLUSIVE MODE;"
                        + " DELETE FROM cluster_removal WHERE removed < clock_timestamp() - interval '30 days'");
                select.setString(1, own.toString());
                boolean continues;
                try (ResultSet removed = select.executeQuery()) {
                    continues = !removed.next();
                }
                for (Incarnation other : continues ? others : List.<Incarnation>of()) {
                    insert.setString(1, other.toString());
                    insert.executeUpdate();
                    delete.setString(1, other.address());
                    delete.executeUpdate();
                }
                connection.commit();
                return continues;
            }
        }
    }

    /** Removes this node. */
    void remove() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement delete = connection.prepareStatement("DELETE FROM cluster_node WHERE address = ?")) {
            delete.setString(1, self);
            delete.executeUpdate();
        }
    }
}
