package dev.thalweg.server.internal.embedded;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes results from threads of the service to a client. They are dropped once the client's thread has ended: an
 * exception would interrupt the work that the service is doing for other clients.
 */
record ClientTimers(Timers timers) implements Timers {
    @Override
    public double now() {
        return timers.now();
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        try {
            return timers.schedule(delayMillis, task);
        } catch (RejectedExecutionException e) {
            return () -> {
            };
        }
    }
}
