package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Lets only one of the services that share a database without a cluster open documents. Thread-safe. */
/*
 * Each renews a row in single_service. The holder is one whose row is not waiting, or any cluster. A service claims the
 * lease with a commit and looks for others afterwards, so of two concurrent ones at least one withdraws. A lock would not
 * work through a pooler, and a paused process would keep it. A holder that was paused learns at its next renewal that it
 * has been replaced; until then, the store's fencing rejects its writes.
 */
public final class DocumentLease implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(DocumentLease.class);
    private static final int RENEW_MILLIS = 2000;
    private static final int WAITING_MILLIS = 250;
    private static final int EXPIRY_MILLIS = 3 * RENEW_MILLIS;
    private static final String LIVE = " seen > clock_timestamp() - interval '" + EXPIRY_MILLIS + " milliseconds'";
    private static final String HOLDER = "SELECT name, seen FROM single_service WHERE id <> ? AND NOT waiting AND"
            + LIVE + " UNION ALL SELECT 'the node ' || address || ' of a cluster', seen FROM cluster_node WHERE" + LIVE
            + " ORDER BY seen DESC LIMIT 1";

    private record Holder(String name, String seen) {}

    private final DataSource database;
    private final String id = UUID.randomUUID().toString();
    private final String name = "process " + ProcessHandle.current().pid() + " on " + host();
    private final CountDownLatch closed = new CountDownLatch(1);
    /* Guards the row, so that no renewal follows its deletion. */
    private final Object row = new Object();
    private volatile @Nullable String problem;
    private Consumer<@Nullable String> listener = reason -> {};
    private boolean claimed;

    private DocumentLease(DataSource database) {
        this.database = database;
    }

    /** Takes the lease, or begins to wait for it. Blocks for up to six seconds if its holder has been killed. */
    public static DocumentLease request(DataSource database) throws SQLException {
        DocumentLease lease = new DocumentLease(database);
        lease.update("DELETE FROM single_service WHERE seen < clock_timestamp() - interval '1 hour'");
        Holder first = lease.renew();
        Holder holder = first;
        // Only a row that changes belongs to a running service.
        for (int waited = 0; holder != null && holder.equals(first) && waited <= EXPIRY_MILLIS
                && lease.sleep(WAITING_MILLIS); waited += WAITING_MILLIS) {
            holder = lease.renew();
        }
        lease.changed(holder);
        Thread.ofPlatform().name("thalweg-lease").daemon().start(lease::keep);
        return lease;
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "a machine without a name";
        }
    }

    /** Returns why this service opens no documents, for operators, or null if it has the lease. */
    public @Nullable String problem() {
        return problem;
    }

    /** Passes the {@link #problem} to a listener, now and whenever the lease is lost or taken. */
    public synchronized void follow(Consumer<@Nullable String> changes) {
        listener = changes;
        changes.accept(problem);
    }

    private void keep() {
        while (sleep(problem == null ? RENEW_MILLIS : WAITING_MILLIS)) {
            try {
                changed(renew());
            } catch (SQLException e) {
                // Outages are reported by the store.
                LOG.log(System.Logger.Level.DEBUG, "The lease of the documents cannot be renewed", e);
            }
        }
    }

    /* Returns false if the lease has been closed. */
    private boolean sleep(int millis) {
        try {
            return !closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void changed(@Nullable Holder holder) {
        if ((holder == null) == (problem == null)) {
            return;
        }
        problem = holder == null ? null : "Another service uses this database: " + holder.name + ". This one opens no"
                + " documents until that has stopped. To run both, set --cluster on all. Instances of an application"
                + " need the dependency dev.thalweg:thalweg-service-cluster, and without Spring Boot a call of"
                + " cluster() on the builder.";
        LOG.log(holder == null ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                holder == null ? "The other service of this database has stopped, so this one opens documents"
                        : problem);
        listener.accept(problem);
    }

    /* Returns null if this service has the lease. */
    private @Nullable Holder renew() throws SQLException {
        Holder holder = otherHolder();
        boolean claims = holder == null && !claimed;
        write(holder == null);
        if (claims) {
            holder = otherHolder();
            if (holder != null) {
                write(false);
            }
        }
        claimed = holder == null;
        return holder;
    }

    private @Nullable Holder otherHolder() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement(HOLDER)) {
            select.setString(1, id);
            try (ResultSet found = select.executeQuery()) {
                return found.next() ? new Holder(found.getString(1), found.getTimestamp(2).toInstant().toString())
                        : null;
            }
        }
    }

    private void write(boolean holds) throws SQLException {
        synchronized (row) {
            if (closed.getCount() > 0) {
                update("INSERT INTO single_service (id, name, seen, waiting) VALUES (?, ?, clock_timestamp(), ?)"
                        + " ON CONFLICT (id) DO UPDATE SET seen = excluded.seen, waiting = excluded.waiting", id, name,
                        !holds);
            }
        }
    }

    private void update(String sql, Object... values) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    /** Lets another service continue at once. */
    @Override
    public void close() {
        closed.countDown();
        synchronized (row) {
            try {
                update("DELETE FROM single_service WHERE id = ?", id);
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "The lease of the documents is left to expire", e);
            }
        }
    }
}
