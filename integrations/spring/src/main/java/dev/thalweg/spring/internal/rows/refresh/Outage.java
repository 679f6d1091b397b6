package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Logs when the reads of one link begin to fail for a transient cause, and when they succeed again. Thread-safe. */
/*
 * A write cannot tell an outage from a lock or a slow hook. Tenants can have databases of their own, so the reads of one do
 * not end the outage of another.
 */
public final class Outage {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    /* The tenant that has failed last may never be read again. */
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String prefix;
    /* Null while there is no outage. */
    private @Nullable String lastTenant;
    private long firstFailure;
    private long lastFailure;
    /* Counts the beginnings and ends. The result of a read that overlaps one of them says nothing about the time since. */
    private final AtomicInteger changes = new AtomicInteger();

    public Outage(String prefix) {
        this.prefix = prefix;
    }

    /** Runs a read, and notes whether the database has answered. */
    public <T> T watch(String tenantId, Supplier<T> read) {
        int before = changes.get();
        try {
            T result = read.get();
            succeeded(tenantId, before);
            return result;
        } catch (RuntimeException e) {
            if (Failures.isTransient(e)) {
                failed(tenantId, before, e);
            }
            throw e;
        }
    }

    public synchronized boolean isOngoing() {
        return lastTenant != null;
    }

    private synchronized void failed(String tenantId, int before, RuntimeException cause) {
        if (before != changes.get()) {
            return;
        }
        lastFailure = System.nanoTime();
        if (lastTenant == null) {
            changes.incrementAndGet();
            firstFailure = lastFailure;
            LOG.log(Level.WARNING, "The link '" + prefix + "' cannot read the rows of the tenant " + tenantId
                    + ". Until the database answers again, edits wait, and requests for tokens get 503", cause);
        }
        lastTenant = tenantId;
    }

    private synchronized void succeeded(String tenantId, int before) {
        long now = System.nanoTime();
        if (before == changes.get() && lastTenant != null
                && (lastTenant.equals(tenantId) || now - lastFailure > QUIET_NANOS)) {
            changes.incrementAndGet();
            lastTenant = null;
            LOG.log(Level.INFO, "The link '" + prefix + "' can read its rows again, "
                    + TimeUnit.NANOSECONDS.toSeconds(now - firstFailure) + " s after the first failure");
        }
    }
}
