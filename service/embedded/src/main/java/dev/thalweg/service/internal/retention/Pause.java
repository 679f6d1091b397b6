package dev.thalweg.service.internal.retention;

import dev.thalweg.server.storage.StoreException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Slows background work down, so that clients have most of the store's capacity, and ends it. */
public final class Pause {
    /** A request to the store. */
    @FunctionalInterface
    public interface Step<T> {
        /** Performs it. */
        @Nullable
        T run() throws StoreException;
    }

    /* One part of work is followed by three parts of rest. */
    private static final int REST = 3;
    /* Shorter rests are collected, because a thread cannot sleep for microseconds. */
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final CountDownLatch end = new CountDownLatch(1);
    private long owed;

    /**
     * Runs a step and rests in proportion to its duration.
     *
     * @throws InterruptedException if {@link #end} was called
     */
    public <T> @Nullable T after(Step<T> step) throws StoreException, InterruptedException {
        long start = System.nanoTime();
        try {
            return step.run();
        } finally {
            owed += (System.nanoTime() - start) * REST;
            if (owed >= SHORTEST_NANOS) {
                long rest = owed;
                owed = 0;
                sleep(rest);
            }
        }
    }

    /**
     * Waits.
     *
     * @throws InterruptedException if {@link #end} was called
     */
    public void sleep(long nanos) throws InterruptedException {
        if (end.await(nanos, TimeUnit.NANOSECONDS)) {
            throw new InterruptedException("the work was ended");
        }
    }

    /** Ends the work after its current step. */
    public void end() {
        end.countDown();
    }
}
