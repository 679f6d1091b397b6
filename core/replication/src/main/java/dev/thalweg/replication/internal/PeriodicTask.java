package dev.thalweg.replication.internal;

import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A task that runs until it is cancelled. The intervals are random, so that nodes do not act simultaneously.
 *
 * <p>Internal: this class is public only because several packages of Thalweg use it.
 */
public final class PeriodicTask implements Subscription {
    private final Timers timers;
    private final Ids ids;
    private final double averageMillis;
    private final Runnable task;
    private @Nullable Subscription next;
    private boolean cancelled;

    private PeriodicTask(Timers timers, Ids ids, double averageMillis, Runnable task) {
        this.timers = timers;
        this.ids = ids;
        this.averageMillis = averageMillis;
        this.task = task;
    }

    /** Schedules a task for the first time. */
    public static PeriodicTask start(Timers timers, Ids ids, double averageMillis, Runnable task) {
        PeriodicTask started = new PeriodicTask(timers, ids, averageMillis, task);
        started.schedule();
        return started;
    }

    private void schedule() {
        next = timers.schedule(averageMillis * (0.5 + ids.fraction()), () -> {
            try {
                task.run();
            } finally {
                if (!cancelled) {
                    schedule();
                }
            }
        });
    }

    @Override
    public void cancel() {
        cancelled = true;
        if (next != null) {
            next.cancel();
        }
    }
}
