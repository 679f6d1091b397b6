package dev.thalweg.service.internal.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node besides its address and those of the others.
 *
 * @param listening where it listens, or null for its address
 * @param heartbeatPause how long another node can be silent before it counts as unreachable
 * @param stableTime how long the set of unreachable nodes must stay the same before the majority removes them
 * @param embedded whether the node is inside an application. The database then decides instead of the majority, and a
 *                 node that was removed joins again instead of ending the process
 */
public record ClusterOptions(@Nullable InetSocketAddress listening, Duration heartbeatPause, Duration stableTime,
        boolean embedded) {
    /** Wrong suspicions lose nothing, because the database rejects writes of former owners. So the times are short. */
    public static final ClusterOptions DEFAULT = new ClusterOptions(null, Duration.ofMillis(1500),
            Duration.ofSeconds(2));

    /** Creates the options of a production service. */
    public ClusterOptions(@Nullable InetSocketAddress listening, Duration heartbeatPause, Duration stableTime) {
        this(listening, heartbeatPause, stableTime, false);
    }

    /** Returns the options of a node inside an application. A time that is null has its default. */
    public static ClusterOptions embedded(InetSocketAddress listening, @Nullable Duration heartbeatPause,
            @Nullable Duration stableTime) {
        return new ClusterOptions(listening, heartbeatPause == null ? DEFAULT.heartbeatPause : heartbeatPause,
                stableTime == null ? DEFAULT.stableTime : stableTime, true);
    }
}
