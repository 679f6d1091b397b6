package dev.thalweg.embedded.internal;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * When a node of a cluster is removed. Null stands for the default.
 *
 * @param heartbeatPause how long it can be silent before it counts as unreachable
 * @param stableTime how long it must then stay unreachable
 */
public record ClusterTimes(@Nullable Duration heartbeatPause, @Nullable Duration stableTime) {
    private static final long MIN_MILLIS = 1000;
    private static final long MAX_MILLIS = 600_000;

    /**
     * Returns a time that is permitted for either purpose.
     *
     * @param name for the message
     * @throws IllegalArgumentException if it is too short or too long
     */
    public static Duration checked(String name, Duration time) {
        if (time.compareTo(Duration.ofMillis(MIN_MILLIS)) < 0 || time.compareTo(Duration.ofMillis(MAX_MILLIS)) > 0) {
            throw new IllegalArgumentException(
                    name + " must be from " + MIN_MILLIS + " to " + MAX_MILLIS + " milliseconds, was "
                            + time.toMillis());
        }
        return time;
    }
}
