package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.StoreException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** The memory that all restores and previews of a service share. Thread-safe. */
/*
 * A request learns its size only while it works. If it needs more than is free, it drops all that it has, waits for that
 * amount, and begins again. So one that waits holds neither memory nor a place among the loads, and none waits in a cycle.
 */
final class RestoreBudget {
    /**
     * Answers a request. It may be called again.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    interface Work<T> {
        T run(RestoreMemory memory) throws Refusal, ProtocolException, StoreException;
    }

    /* Small documents must not wait for large ones. Only a few requests run at a time. */
    private static final int UNCOUNTED_FRACTION = 64;
    private static final int UNITS = 4096;
    private static final int RETRY_SECONDS = 5;

    private final long limit;
    private final long unit;
    private final long waitMillis;
    private final LongConsumer changed;
    private final Semaphore free = new Semaphore(UNITS, true);

    /** @param changed receives the bytes that a request has taken, and negative ones when it gives them back */
    RestoreBudget(long limit, long waitMillis, LongConsumer changed) {
        this.limit = limit;
        this.waitMillis = waitMillis;
        this.changed = changed;
        unit = Math.ceilDiv(limit, UNITS);
    }

    /**
     * Does some work as soon as its memory is free. Blocks.
     *
     * @throws Refusal with 413 if it can never fit, and with 503 if others use the memory for too long
     */
    <T> T run(Work<T> work) throws Refusal, ProtocolException, StoreException {
        long began = System.nanoTime();
        for (int units = 0;;) {
            Share share = new Share(units);
            RestoreMemory memory = new RestoreMemory(limit, share::grow);
            try {
                return work.run(memory);
            } catch (Refusal | RestoreRefused e) {
                if (share.lacked() == 0 || memory.hasEdited()) {
                    throw e instanceof RestoreRefused refused ? History.refusal(refused.failure()) : (Refusal) e;
                }
            } finally {
                share.close();
            }
            // With only what it has lacked, it could begin again for each further item.
            units = Math.min(UNITS, share.lacked() + share.lacked() / 2);
            await(units, TimeUnit.MILLISECONDS.toNanos(waitMillis) - (System.nanoTime() - began));
        }
    }

    private void await(int units, long nanos) throws Refusal {
        if (!take(units, nanos)) {
            throw new Refusal(503,
                    "Other restores have used the memory for " + waitMillis + " ms. This one needs about "
                            + units * unit + " bytes, the limit restore-memory is " + limit,
                    RETRY_SECONDS,
                    Reasons.busy("The memory for restores is in use"));
        }
    }

    /* Requests get their memory in the order of these calls. */
    private boolean take(int units, long nanos) {
        try {
            return free.tryAcquire(units, nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** What one attempt has taken. The client of a restore can outlive its request. */
    private final class Share {
        private int units;
        private int lacked;
        private boolean closed;

        Share(int taken) {
            add(taken);
        }

        synchronized void grow(long bytes) {
            int needed = bytes <= limit / UNCOUNTED_FRACTION ? 0 : (int) Math.ceilDiv(bytes, unit);
            if (needed <= units) {
                return;
            }
            // One that has begun goes before those that wait, so that its work is not lost.
            if (closed || !(units > 0 ? free.tryAcquire(needed - units) : take(needed, 0))) {
                lacked = needed;
                throw new RestoreRefused(Failure.temporary(503,
                        "Other restores use the memory. This one may have taken effect in part; look at the history"));
            }
            add(needed - units);
        }

        /** Returns the units that it needed when it was refused, or 0. */
        synchronized int lacked() {
            return lacked;
        }

        synchronized void close() {
            closed = true;
            free.release(units);
            add(-units);
        }

        private void add(int more) {
            if (more != 0) {
                units += more;
                changed.accept(more * unit);
            }
        }
    }
}
