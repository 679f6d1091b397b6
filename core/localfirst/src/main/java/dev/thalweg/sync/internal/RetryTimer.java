package dev.thalweg.sync.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryWait;
import org.jspecify.annotations.Nullable;

/** Schedules the retries of one task with exponential backoff. */
public final class RetryTimer {
    /** The longest delay of the backoff in milliseconds. */
    public static final double LONGEST_DELAY = 8_000;
    private static final double FIRST_DELAY = 250;

    private final Timers timers;
    private final Backoff backoff;
    private @Nullable Subscription pending;

    public RetryTimer(Platform platform) {
        timers = platform.timers();
        backoff = new Backoff(FIRST_DELAY, LONGEST_DELAY, platform.ids());
    }

    /** Schedules a retry in place of a pending one, after the delay that the failure requests or a longer one. */
    public void schedule(Failure failure, Runnable task) {
        cancel();
        pending = new RetryWait(timers, backoff.next(), failure, backoff, () -> {
            pending = null;
            task.run();
        });
    }

    public boolean isPending() {
        return pending != null;
    }

    public void cancel() {
        Subscription scheduled = pending;
        pending = null;
        if (scheduled != null) {
            scheduled.cancel();
        }
    }

    /** Resets the backoff after a success. */
    public void reset() {
        backoff.reset();
    }
}
