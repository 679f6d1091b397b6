package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.service.internal.postgres.LeaseTable.Row;
import dev.thalweg.service.internal.postgres.LeaseTable.Rows;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one of the services that share a database without a cluster open documents: if possible, one that has users.
 * Thread-safe.
 */
/*
 * Each renews a row in single_service. The holder is one whose row is not waiting, or any cluster. A service claims the
 * lease with a commit and looks for others afterwards, so of two concurrent ones at least one withdraws. A lock would not
 * work through a pooler, and a paused process would keep it. A holder that was paused learns at its next renewal that it
 * has been replaced; until then, the store's fencing rejects its writes.
 *
 * A standby asks for the lease while it has users, and the holder yields only while it has none, so the lease stays where
 * it is while both have some. The holder closes its documents, and then changes both rows in one statement. So no third
 * service ever finds the lease free.
 */
public final class DocumentLease implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(DocumentLease.class);
    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration EXPIRY = RENEWAL.multipliedBy(3);
    private static final Duration IDLE = Duration.ofSeconds(10);
    /*
     * How long a service waits for the users for whom it has asked. A client pauses for up to 15 seconds, and a round-robin
     * proxy sends every other attempt elsewhere. If the lease followed each attempt, none would ever find it.
     */
    private static final Duration ARRIVAL = Duration.ofSeconds(40);

    /** The service whose documents the lease guards. */
    public interface Service {
        /** Closes all documents and opens no others, or ends that. The result completes when none is open. */
        CompletableFuture<?> standBy(boolean waits);

        /** Returns the time since the last request or connection of a user. */
        Duration idleTime();
    }

    private final LeaseTable table;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable String problem;
    /* Guarded by this, like the next two fields. */
    private @Nullable Service service;
    /* Null while the service opens documents. */
    private @Nullable CompletableFuture<?> closing;
    private boolean stopping;
    /* Times of System.nanoTime. Only the thread that renews the row uses them. */
    private long lastRenewal = System.nanoTime();
    private long patientUntil = lastRenewal;
    private @Nullable Long received;

    private DocumentLease(DataSource database) {
        table = new LeaseTable(database, EXPIRY);
    }

    /** Takes the lease, or begins to wait for it. Blocks for up to six seconds if its holder has been killed. */
    public static DocumentLease request(DataSource database) throws SQLException {
        DocumentLease lease = new DocumentLease(database);
        lease.table.deleteOld();
        Row first = lease.renew(lease.table.read());
        Row holder = first;
        // Only a row that changes belongs to a running service.
        for (long polls = EXPIRY.dividedBy(POLL); holder != null && holder.equals(first) && polls >= 0
                && lease.sleep(POLL); polls--) {
            holder = lease.renew(lease.table.read());
        }
        lease.changed(holder);
        Thread.ofPlatform().name("thalweg-lease").daemon().start(lease::keep);
        return lease;
    }

    /** Returns why this service opens no documents, for operators, or null if it has the lease. */
    public @Nullable String problem() {
        return problem;
    }

    /** Lets a service stand by, now and whenever another one has the lease. */
    public synchronized void guard(Service guarded) {
        service = guarded;
        CompletableFuture<?> done = guarded.standBy(problem != null);
        closing = problem == null ? null : done;
    }

    /** Neither asks nor yields from now on. A service that stops has no users, but still stores the edits of its jobs. */
    public synchronized void beginStop() {
        stopping = true;
    }

    private void keep() {
        Duration pause = POLL;
        while (sleep(pause)) {
            pause = POLL;
            try {
                Rows rows = table.read();
                changed(renew(rows));
                if (problem == null) {
                    yieldTo(isIdle() ? rows.asker() : null);
                    // A client gives up opening a document after three seconds, so a request must be noticed sooner.
                    pause = rows.hasStandby() && isIdle() ? POLL : RENEWAL;
                }
            } catch (SQLException e) {
                // Outages are reported by the store.
                LOG.log(System.Logger.Level.DEBUG, "The lease of the documents cannot be renewed", e);
            }
        }
    }

    /* Returns false if the lease has been closed. */
    private boolean sleep(Duration time) {
        try {
            return !closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /* Returns null if this service has the lease. */
    private @Nullable Row renew(Rows rows) throws SQLException {
        long now = System.nanoTime();
        if (problem != null && now - lastRenewal > RENEWAL.toNanos()) {
            // What has delayed this service may also have kept the holder from renewing its row.
            patientUntil = now + EXPIRY.toNanos();
        }
        Row holder = rows.holder(now - patientUntil < 0 && !rows.claimed());
        if (holder != null) {
            table.await(hasUsers(), rows.claimed());
        } else {
            table.claim();
            holder = rows.held() ? null : table.read().holder(false);
            if (holder != null) {
                table.await(hasUsers(), true);
            }
        }
        lastRenewal = now;
        return holder;
    }

    private synchronized boolean hasUsers() {
        return service != null && !stopping && service.idleTime().compareTo(IDLE) < 0;
    }

    private synchronized boolean isIdle() {
        if (service == null || stopping) {
            return false;
        }
        Duration idle = service.idleTime();
        Duration held = received == null ? ARRIVAL : Duration.ofNanos(System.nanoTime() - received);
        boolean awaitsUsers = held.compareTo(ARRIVAL) < 0 && idle.compareTo(held) > 0;
        return idle.compareTo(IDLE) >= 0 && !awaitsUsers;
    }

    /* The row is renewed while the documents close, and a user who arrives meanwhile keeps the lease here. */
    private void yieldTo(@Nullable Row asker) throws SQLException {
        if (standBy(asker != null) && table.handTo(Objects.requireNonNull(asker))) {
            changed(asker);
        }
    }

    /* Returns whether all documents are closed. */
    private synchronized boolean standBy(boolean waits) {
        if (service != null && waits == (closing == null)) {
            CompletableFuture<?> done = service.standBy(waits);
            closing = waits ? done : null;
        }
        return closing != null && closing.isDone();
    }

    private synchronized void changed(@Nullable Row holder) {
        if ((holder == null) == (problem == null)) {
            return;
        }
        received = holder == null && hasUsers() ? System.nanoTime() : null;
        var _ = standBy(holder != null);
        problem = holder == null ? null : "Another service uses this database: " + holder.name() + ". This one opens"
                + " no documents until that has stopped, or until only this one has users. To run both, set --cluster on"
                + " all. Instances of an application need the dependency dev.thalweg:thalweg-service-cluster, and without"
                + " Spring Boot a call of cluster() on the builder.";
        LOG.log(holder == null ? System.Logger.Level.INFO : System.Logger.Level.WARNING, holder == null
                ? "The other service of this database has stopped or has no users, so this one opens documents"
                : problem);
    }

    /** Lets another service continue at once. The documents must be closed. */
    @Override
    public void close() {
        closed.countDown();
        try {
            table.leave();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "The lease of the documents is left to expire", e);
        }
    }
}
