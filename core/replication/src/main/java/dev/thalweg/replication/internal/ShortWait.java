package dev.thalweg.replication.internal;

import dev.thalweg.platform.Timers;
import java.util.function.BooleanSupplier;

/**
 * Waits a short time for other nodes, some of which may be unreachable.
 *
 * <p>Internal: this class is public only because several packages of Thalweg use it.
 */
public final class ShortWait {
    private static final double FIRST_MILLIS = 10;
    private static final double LAST_MILLIS = 640;

    private ShortWait() {}

    /**
     * Runs a task when a condition is met, or after about 1.3 seconds.
     *
     * @param isMet checked now and then at increasing intervals
     */
    public static void until(Timers timers, BooleanSupplier isMet, Runnable task) {
        until(timers, FIRST_MILLIS, isMet, task);
    }

    private static void until(Timers timers, double delay, BooleanSupplier isMet, Runnable task) {
        if (isMet.getAsBoolean() || delay > LAST_MILLIS) {
            task.run();
        } else {
            timers.schedule(delay, () -> until(timers, 2 * delay, isMet, task));
        }
    }
}
