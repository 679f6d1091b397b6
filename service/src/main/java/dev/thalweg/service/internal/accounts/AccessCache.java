package dev.thalweg.service.internal.accounts;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.auth.TenantKeys;
import dev.thalweg.server.auth.internal.Revocations;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The keys of all tenants and all revocations in memory. Changes by this process apply immediately, those by other nodes
 * within {@value #POLL_MILLIS} ms. The known state stays valid while the database is not available.
 */
final class AccessCache implements TenantKeys, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(AccessCache.class);
    private static final int POLL_MILLIS = 250;
    /* A reload of all tenants is also the node's sign of life. */
    private static final int POLLS_PER_RELOAD = 40;
    private static final int POLLS_PER_CLEANING = 14_400;
    /* A node reports with each reload. One that has missed three is not waited for. */
    private static final int SILENCE_MILLIS = 3 * POLLS_PER_RELOAD * POLL_MILLIS;
    private static final int WAIT_MILLIS = 5000;
    private static final int WAIT_STEP_MILLIS = 25;

    private final AccountStore store;
    private final RevocationStore changes;
    private final Revocations revocations;
    private final LongSupplier oldestToken;
    private final String node = Secrets.id();
    private final ScheduledExecutorService timer;
    private volatile Map<String, List<String>> keys = Map.of();
    private volatile RevocationStore.Revisions known = new RevocationStore.Revisions(0, 0);
    private volatile boolean failing;
    /* Used by the timer only. */
    private long polls;

    /** @param oldestToken returns the time before which all tokens of sessions have expired */
    AccessCache(AccountStore store, RevocationStore changes, LongSupplier clock, LongSupplier oldestToken)
            throws SQLException {
        this.store = store;
        this.changes = changes;
        this.oldestToken = oldestToken;
        revocations = new Revocations(clock);
        refresh(true);
        timer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "thalweg-access");
            thread.setDaemon(true);
            return thread;
        });
        var _ = timer.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
        changes.onWritten(() -> tryRefresh(false));
    }

    Revocations revocations() {
        return revocations;
    }

    /* Synchronized, so that an older result never replaces a newer one. */
    private synchronized void refresh(boolean reload) throws SQLException {
        RevocationStore.Revisions latest = changes.revisions();
        if (reload || latest.keys() != known.keys()) {
            Map<String, List<String>> all = new HashMap<>();
            store.tenants().forEach(tenant -> all.put(tenant.id(), tenant.keys()));
            keys = Map.copyOf(all);
        }
        boolean changed = latest.access() != known.access();
        if (changed) {
            // A lower revision means that the accounts were replaced.
            changes.after(latest.access() < known.access() ? 0 : known.access()).forEach(revocations::add);
        }
        known = latest;
        if ((reload || changed) && changes.shared()) {
            changes.report(node, latest.access());
        }
    }

    private void tryRefresh(boolean reload) {
        try {
            refresh(reload);
            failing = false;
        } catch (SQLException | RuntimeException e) {
            if (!failing && !timer.isShutdown()) {
                LOG.log(System.Logger.Level.WARNING, "Tenants and revocations cannot be read: {0}", e.getMessage());
            }
            failing = true;
        }
    }

    private void poll() {
        boolean reload = ++polls % POLLS_PER_RELOAD == 0;
        if (reload || failing || changes.shared()) {
            tryRefresh(reload);
        }
        if (polls % POLLS_PER_CLEANING == 0) {
            store.compact();
            long before = oldestToken.getAsLong();
            revocations.forgetSessions(before);
            try {
                changes.forget(before);
            } catch (SQLException | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Old revocations cannot be deleted: {0}", e.getMessage());
            }
        }
    }

    /** Waits until all running nodes know the changes that were made so far, but at most {@value #WAIT_MILLIS} ms. */
    void awaitNodes() throws SQLException {
        refresh(false);
        long revision = known.access();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        try {
            while (changes.shared() && System.nanoTime() - end < 0 && changes.lacked(revision, SILENCE_MILLIS)) {
                Thread.sleep(WAIT_STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public List<String> of(String tenantId) {
        return keys.getOrDefault(tenantId, List.of());
    }

    @Override
    public boolean isEmpty() {
        return keys.isEmpty();
    }

    @Override
    public void close() {
        if (changes.shared() && !timer.isShutdown()) {
            // On the timer's thread, so that no report follows and an unreachable database does not delay the caller.
            timer.execute(this::leave);
        }
        timer.shutdown();
        try {
            if (!timer.awaitTermination(1, TimeUnit.SECONDS)) {
                timer.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void leave() {
        try {
            changes.removeNode(node);
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "Other nodes will wait for this one for a while", e);
        }
    }
}
