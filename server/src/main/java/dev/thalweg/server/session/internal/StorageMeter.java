package dev.thalweg.server.session.internal;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What one tenant has stored: the last measurement of the store, and the writes of this node since then. Thread-safe. */
/*
 * Deletions, retention and other nodes change the store without telling this object. So it trusts a measurement only for a
 * small part of the space that was free then, and measures again before it refuses a write or admits a large one. Only
 * writes cause measurements, so an idle tenant costs nothing.
 *
 * A reservation holds the read lock until its write has ended, and a measurement holds the write lock. So a measurement
 * neither misses an upload or a new document of this node, nor counts it twice. Edits never wait for the lock.
 */
public final class StorageMeter {
    private static final System.Logger LOG = SafeLog.of(StorageMeter.class);
    private static final long MIN_MARGIN = 256 * 1024;
    /* A node uses up this fraction of the free space before it measures again. */
    private static final int TRUSTED_FRACTION = 16;
    private static final long UPLOAD_AGE = TimeUnit.SECONDS.toNanos(1);
    private static final long EDIT_AGE = TimeUnit.SECONDS.toNanos(30);
    /* A measurement reads all rows of the tenant. It is not outdated before this multiple of its duration has passed. */
    private static final int AGE_FACTOR = 100;
    /* After a burst of two seconds, measuring takes at most a tenth of the time. */
    private static final int PAUSE_FACTOR = 10;
    private static final long BURST = PAUSE_FACTOR * TimeUnit.SECONDS.toNanos(2);

    /** Bytes or documents. */
    private static final class Amount {
        long measured;
        long added;
        long reserved;

        long used() {
            return measured + added + reserved;
        }

        boolean isSmall(long more, long limit) {
            return more == 0 || added + reserved + more <= (limit - measured) / TRUSTED_FRACTION;
        }
    }

    private final ManagedStore store;
    private final String tenantId;
    private final TenantLimits limits;
    private final Executor workers;
    private final LongSupplier nanos;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    /* All others are guarded by this object. */
    private final Amount bytes = new Amount();
    private final Amount documents = new Amount();
    private boolean attempted;
    private boolean scheduled;
    private long measuredAt;
    private long duration;
    private long pausedUntil;

    /**
     * @param workers threads that may block
     * @param nanos a monotonic clock
     */
    public StorageMeter(ManagedStore store, String tenantId, TenantLimits limits, Executor workers,
            LongSupplier nanos) {
        this.store = store;
        this.tenantId = tenantId;
        this.limits = limits;
        this.workers = workers;
        this.nanos = nanos;
        pausedUntil = nanos.getAsLong();
    }

    /** Returns the bytes by which edits may exceed the quota. */
    public long margin() {
        return Math.max(MIN_MARGIN, limits.get(Limit.TENANT_BYTES, tenantId) / 10);
    }

    /** Reserves space within the quota. Blocks; the thread must not have another reservation. */
    @SuppressWarnings("LockNotBeforeTry") // Closing the result releases the read lock.
    public Reservation reserve(long size, int newDocuments) {
        lock.readLock().lock();
        synchronized (this) {
            if (!isOlder(UPLOAD_AGE) && bytes.isSmall(size, maxBytes(0))
                    && documents.isSmall(newDocuments, limits.get(Limit.TENANT_DOCUMENTS, tenantId))) {
                return take(size, newDocuments);
            }
        }
        lock.readLock().unlock();
        lock.writeLock().lock();
        try {
            measureUnlessPaused();
            lock.readLock().lock();
            return take(size, newDocuments);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /* The result takes over the read lock. */
    private synchronized Reservation take(long size, int newDocuments) {
        String refusal = refusal(size, newDocuments);
        if (refusal != null) {
            return new Reservation(refusal, lock.readLock()::unlock);
        }
        addReserved(size, newDocuments);
        return new Reservation(null, () -> {
            addReserved(-size, -newDocuments);
            lock.readLock().unlock();
        });
    }

    private synchronized void addReserved(long size, int newDocuments) {
        bytes.reserved += size;
        documents.reserved += newDocuments;
    }

    /** Returns why edits of some size exceed the quota and its margin, or null if they fit. May measure the store. */
    public @Nullable String refusalOfEdits(long size) {
        long margin = margin();
        boolean trusted;
        synchronized (this) {
            trusted = attempted && bytes.isSmall(size, maxBytes(margin));
        }
        if (trusted) {
            refreshIfOld();
        } else {
            measureIfIdle();
        }
        synchronized (this) {
            // Without reservations, because an upload counts twice between its write and the end of its reservation.
            return bytes.measured + bytes.added + size <= maxBytes(margin) ? null : noSpaceFor(size);
        }
    }

    /** Returns why the quota is used up as far as this node knows, or null. Returns immediately. */
    public @Nullable String full(boolean creates) {
        refreshIfOld();
        return refusal(1, creates ? 1 : 0);
    }

    /**
     * Counts a write that has succeeded.
     *
     * @param started the time of the clock before it was made
     */
    public synchronized void add(long size, int newDocuments, long started) {
        // A measurement that ended during the write may include it.
        if (!attempted || measuredAt - started <= 0) {
            bytes.added += size;
            documents.added += newDocuments;
        }
    }

    /** Measures the store now, after the running uploads have ended. */
    public ManagedStore.Usage measure() throws StoreException {
        lock.writeLock().lock();
        long start = nanos.getAsLong();
        ManagedStore.Usage usage = null;
        try {
            usage = store.usage(tenantId);
            return usage;
        } finally {
            measured(usage, start);
            lock.writeLock().unlock();
        }
    }

    private synchronized void measured(ManagedStore.@Nullable Usage usage, long start) {
        if (usage != null) {
            // Edits that were written meanwhile may be missing until the next time.
            bytes.measured = usage.bytes();
            bytes.added = 0;
            documents.measured = usage.documents();
            documents.added = 0;
        }
        attempted = true;
        measuredAt = nanos.getAsLong();
        duration = measuredAt - start;
        pausedUntil = start + Math.max(0, pausedUntil - start) + PAUSE_FACTOR * duration;
    }

    private void measureUnlessPaused() {
        synchronized (this) {
            if (pausedUntil - nanos.getAsLong() > BURST) {
                return;
            }
        }
        try {
            var unused = measure();
        } catch (StoreException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot measure what a tenant has stored: {0}", e.getMessage());
        }
    }

    private void measureIfIdle() {
        if (lock.writeLock().tryLock()) {
            try {
                measureUnlessPaused();
            } finally {
                lock.writeLock().unlock();
            }
        }
    }

    private void refreshIfOld() {
        synchronized (this) {
            if (scheduled || !isOlder(EDIT_AGE)) {
                return;
            }
            scheduled = true;
        }
        try {
            workers.execute(() -> {
                measureIfIdle();
                synchronized (this) {
                    scheduled = false;
                }
            });
        } catch (RejectedExecutionException e) {
            // The service is stopping.
        }
    }

    private synchronized boolean isOlder(long age) {
        return !attempted || nanos.getAsLong() - measuredAt > Math.max(age, AGE_FACTOR * duration);
    }

    private long maxBytes(long margin) {
        return Math.min(limits.get(Limit.TENANT_BYTES, tenantId), Long.MAX_VALUE - margin) + margin;
    }

    private synchronized @Nullable String refusal(long size, int newDocuments) {
        if (newDocuments > 0 && documents.used() + newDocuments > limits.get(Limit.TENANT_DOCUMENTS, tenantId)) {
            return Reasons.documentsFull(tenantId, documents.used(), limits.get(Limit.TENANT_DOCUMENTS, tenantId));
        }
        return bytes.used() + size <= maxBytes(0) ? null : noSpaceFor(size);
    }

    private String noSpaceFor(long size) {
        return Reasons.storageFull(tenantId, bytes.used(), limits.get(Limit.TENANT_BYTES, tenantId), size);
    }
}
