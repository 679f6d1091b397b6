package dev.thalweg.jvm.internal.client;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;

/** Timers that report each edit of a container, also one that it refuses. */
record EditAttempts(Timers timers, Runnable attempted) implements Timers {
    @Override
    public double now() {
        return timers.now();
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        return timers.schedule(delayMillis, task);
    }

    @Override
    public void afterTurn(Runnable task) {
        timers.afterTurn(task);
    }

    @Override
    public void requireThread() {
        timers.requireThread();
        attempted.run();
    }
}
