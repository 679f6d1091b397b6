package dev.thalweg.server.internal.session;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** What one tenant has stored: the last measurement of the store, and the writes of this node since then. Thread-safe. */
/*
 * Deletions, retention and other nodes change the store without telling this object. So it trusts a measurement only for a
 * small part of the space that was free then, and measures again before it refuses a write or admits a large one. Only
 * writes cause measurements, so an idle tenant costs nothing.
 *
 * A measurement waits for no write. One that overlaps it may count twice until the next measurement, but never zero times.
 * So a request is refused at once only if the measurement alone leaves no space. Otherwise it waits briefly for the open
 * reservations, and measures again.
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
    /* A request that waits occupies a thread. An upload that is still open then keeps its space. */
    private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(2);

    /** Bytes or documents. */
    private static final class Amount {
        long measured;
        long added;
        /* Of writes that the last measurement may or may not include. */
        long overlapping;
        long reserved;
        /* The part of the writes that had ended when the running measurement began. */
        private long included;

        void beginMeasurement() {
            included = added + overlapping;
        }

        void endMeasurement(long result) {
            measured = result;
            overlapping += added - included;
            added = 0;
        }

        long used() {
            return measured + added + overlapping + reserved;
        }

        long usedWithoutOverlapping() {
            return used() - overlapping;
        }

        /* Returns what leaves no space for more, without the writes that may count twice if that suffices. */
        long usedBeside(long more, long limit) {
            return measured + more > limit ? measured : used();
        }

        boolean isSmall(long more, long limit) {
            return more == 0 || used() - measured + more <= (limit - measured) / TRUSTED_FRACTION;
        }
    }

    private final ManagedStore store;
    private final String tenantId;
    private final TenantLimits limits;
    private final Executor workers;
    private final LongSupplier nanos;
    /* Held during a measurement. Edits never wait for it. */
    private final Lock measuring = new ReentrantLock();
    /* All others are guarded by this object. */
    private final Amount bytes = new Amount();
    private final Amount documents = new Amount();
    /* The reservations that were ever made, and those that have not been closed. */
    private long granted;
    private int open;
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

    /** Reserves space within the quota. Blocks. */
    public Reservation reserve(long size, int newDocuments) {
        synchronized (this) {
            if (!isOlder(UPLOAD_AGE) && bytes.isSmall(size, maxBytes(0))
                    && documents.isSmall(newDocuments, maxDocuments())) {
                return take(size, newDocuments);
            }
        }
        long end = System.nanoTime() + MAX_WAIT;
        for (boolean mayWait = true;;) {
            long ended;
            synchronized (this) {
                ended = granted - open;
            }
            measureUnlessPaused();
            synchronized (this) {
                boolean certain = ended == granted || bytes.measured + size > maxBytes(0)
                        || newDocuments > 0 && documents.measured + newDocuments > maxDocuments();
                if (certain || !mayWait || refusal(size, newDocuments, Amount::used) == null) {
                    return take(size, newDocuments);
                }
                mayWait = awaitReleases(end);
            }
        }
    }

    /* Waits until no reservation is open, and returns whether time is left. */
    private synchronized boolean awaitReleases(long end) {
        try {
            if (open > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
            return end - System.nanoTime() > 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized Reservation take(long size, int newDocuments) {
        Reason refusal = refusal(size, newDocuments, Amount::used);
        if (refusal != null) {
            return new Reservation(refusal, () -> {});
        }
        bytes.reserved += size;
        documents.reserved += newDocuments;
        granted++;
        open++;
        return new Reservation(null, () -> release(size, newDocuments));
    }

    private synchronized void release(long size, int newDocuments) {
        bytes.reserved -= size;
        documents.reserved -= newDocuments;
        if (--open == 0) {
            notifyAll();
        }
    }

    /** Returns why edits of some size exceed the quota and its margin, or null if they fit. May measure the store. */
    public @Nullable Reason refusalOfEdits(long size) {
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
    public @Nullable Reason full(boolean creates) {
        refreshIfOld();
        return refusal(1, creates ? 1 : 0, Amount::usedWithoutOverlapping);
    }

    /**
     * Counts a write that has succeeded.
     *
     * @param started the time of the clock before it was made
     */
    public synchronized void add(long size, int newDocuments, long started) {
        if (!attempted || measuredAt - started <= 0) {
            bytes.added += size;
            documents.added += newDocuments;
        } else {
            bytes.overlapping += size;
            documents.overlapping += newDocuments;
        }
    }

    /** Measures the store now. */
    public ManagedStore.Usage measure() throws StoreException {
        measuring.lock();
        try {
            return measureFrom(nanos.getAsLong());
        } finally {
            measuring.unlock();
        }
    }

    private ManagedStore.Usage measureFrom(long start) throws StoreException {
        try {
            synchronized (this) {
                bytes.beginMeasurement();
                documents.beginMeasurement();
            }
            ManagedStore.Usage usage = store.usage(tenantId);
            synchronized (this) {
                bytes.endMeasurement(usage.bytes());
                documents.endMeasurement(usage.documents());
            }
            return usage;
        } finally {
            attempted(start);
        }
    }

    private synchronized void attempted(long start) {
        attempted = true;
        measuredAt = nanos.getAsLong();
        duration = measuredAt - start;
        pausedUntil = start + Math.max(0, pausedUntil - start) + PAUSE_FACTOR * duration;
    }

    private synchronized boolean isPaused() {
        return pausedUntil - nanos.getAsLong() > BURST;
    }

    private void measureUnlessPaused() {
        measuring.lock();
        try {
            if (!isPaused()) {
                var _ = measure();
            }
        } catch (StoreException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot measure what a tenant has stored: {0}", e.getMessage());
        } finally {
            measuring.unlock();
        }
    }

    private void measureIfIdle() {
        if (measuring.tryLock()) {
            try {
                measureUnlessPaused();
            } finally {
                measuring.unlock();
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

    private long maxDocuments() {
        return limits.get(Limit.TENANT_DOCUMENTS, tenantId);
    }

    private synchronized @Nullable Reason refusal(long size, int newDocuments, ToLongFunction<Amount> used) {
        if (newDocuments > 0 && used.applyAsLong(documents) + newDocuments > maxDocuments()) {
            return Reasons.documentsFull(tenantId, documents.usedBeside(newDocuments, maxDocuments()), maxDocuments());
        }
        return used.applyAsLong(bytes) + size <= maxBytes(0) ? null : noSpaceFor(size);
    }

    private Reason noSpaceFor(long size) {
        return Reasons.storageFull(tenantId, bytes.usedBeside(size, maxBytes(0)),
                limits.get(Limit.TENANT_BYTES, tenantId), size);
    }
}
