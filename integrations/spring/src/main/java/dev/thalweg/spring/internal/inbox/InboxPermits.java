package dev.thalweg.spring.internal.inbox;

import dev.thalweg.spring.internal.rows.jpa.RequestConnections;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many of an inbox's statements and calls of the application's functions run at once, since each can hold a
 * connection. It also limits how many requests wait for these, and for how long. Thread-safe.
 */
/* The permits are not those of the links, because a stalled inbox would then stop all edits. */
final class InboxPermits {
    /** How long one request waits in all. */
    static final Duration MAX_WAIT = Duration.ofSeconds(4);
    /** So many requests can wait while nothing makes progress. */
    static final int MAX_WAITING = 50;

    private static final long STALL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Semaphore permits;
    private volatile long lastGranted = System.nanoTime();

    /** @param poolSize the number of connections in the application's pool */
    InboxPermits(int poolSize) {
        permits = new Semaphore(Math.max(1, poolSize / 3), true);
    }

    /** A request has waited too long, or too many are waiting. */
    static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Busy() {
            super("The database or the authorizer does not respond in time", null, false, false);
        }
    }

    /** Code of the application. */
    interface Call<T, E extends Exception> {
        T run() throws E;
    }

    private interface Wait {
        boolean succeedsWithin(long nanos) throws InterruptedException;
    }

    /** Returns a caller that waits as long as it takes. It is thread-safe. */
    Caller background() {
        return new Caller(false);
    }

    /** Returns a caller for one request, whose methods throw {@link Busy}. */
    Caller request() {
        return new Caller(true);
    }

    /** One who needs permits. */
    final class Caller {
        private final boolean isRequest;
        private final long start = System.nanoTime();
        private long remaining = MAX_WAIT.toNanos();

        private Caller(boolean isRequest) {
            this.isRequest = isRequest;
        }

        /** Runs code with a permit, on this thread, where it finds the request's login and entity manager. */
        <T, E extends Exception> T call(Call<T, E> call) throws E {
            acquire();
            try {
                return call.run();
            } finally {
                try {
                    RequestConnections.release();
                } finally {
                    release();
                }
            }
        }

        void acquire() {
            // Otherwise requests can hold all connections while each waits for a second one.
            RequestConnections.release();
            if (!isRequest) {
                permits.acquireUninterruptibly();
            } else if (isStalled() || !timed(nanos -> permits.tryAcquire(nanos, TimeUnit.NANOSECONDS))) {
                throw new Busy();
            }
            lastGranted = System.nanoTime();
        }

        /** Returns a permit. Any thread may call it. */
        void release() {
            permits.release();
        }

        /** Returns a result like {@link CompletableFuture#join}. If it comes too late, its work continues. */
        <T> T join(CompletableFuture<T> result) {
            CountDownLatch done = new CountDownLatch(1);
            var _ = result.whenComplete((value, failure) -> done.countDown());
            if (isRequest && !timed(nanos -> done.await(nanos, TimeUnit.NANOSECONDS))) {
                throw new Busy();
            }
            return result.join();
        }

        private boolean timed(Wait wait) {
            long before = System.nanoTime();
            try {
                return wait.succeedsWithin(remaining);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            } finally {
                remaining -= System.nanoTime() - before;
            }
        }

        /** Ends a request that has taken long. Call it after a failure, since each further one may take as long. */
        void failed() {
            if (isRequest && System.nanoTime() - start > MAX_WAIT.toNanos()) {
                throw new Busy();
            }
        }

        private boolean isStalled() {
            return permits.getQueueLength() >= MAX_WAITING && System.nanoTime() - lastGranted > STALL_NANOS;
        }
    }
}
