package dev.thalweg.server.internal.session;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of the batches that are being decoded and checked, in all documents together. One batch at a time may
 * exceed the limit, because it could never be accepted otherwise. Thread-safe.
 */
public final class BatchMemory {
    /** Thrown when other batches occupy the memory for too long. */
    public static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Exhausted() {
            super(null, null, false, false);
        }
    }

    /* Keystrokes must not wait for large batches. */
    private static final int UNCOUNTED_BYTES = 256 * 1024;
    /* The other users of a document wait with its batch. */
    private static final int WAIT_MILLIS = 1000;

    private final long limit;
    private final AtomicLong taken = new AtomicLong();
    private final Semaphore excess = new Semaphore(1, true);

    BatchMemory(long limit) {
        this.limit = limit;
    }

    /** Returns the share of a batch, which is empty at first. */
    public Share share() {
        return new Share();
    }

    /** The memory of one batch. Used by one thread. */
    public final class Share implements AutoCloseable {
        private long bytes;
        private boolean exceeds;

        private Share() {}

        /**
         * Makes it at least as large as an estimate. Blocks.
         *
         * @throws Exhausted if that is not possible now
         */
        public void require(long estimate) {
            if (exceeds || estimate <= Math.max(bytes, UNCOUNTED_BYTES)) {
                return;
            }
            long more = estimate - bytes;
            if (taken.getAndUpdate(sum -> sum + more <= limit ? sum + more : sum) + more <= limit) {
                bytes = estimate;
                return;
            }
            try {
                exceeds = excess.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (!exceeds) {
                throw new Exhausted();
            }
            taken.addAndGet(-bytes);
            bytes = 0;
        }

        @Override
        public void close() {
            if (exceeds) {
                excess.release();
            } else if (bytes > 0) {
                taken.addAndGet(-bytes);
            }
        }
    }
}
