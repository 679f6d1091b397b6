package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.ClusterTimes;
import dev.thalweg.service.internal.cluster.ClusterOptions;
import dev.thalweg.service.internal.cluster.ClusterSettings;
import dev.thalweg.service.internal.cluster.NodeAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of clusters. */
final class ClusterArguments {
    @Option(names = "--cluster", paramLabel = "HOST:PORT", description = "Address of this service for the other services of its cluster, which share a database, for example 10.0.0.1:7072 or [fd00::1]:7072.")
    private @Nullable String address;

    @Option(names = "--cluster-node", paramLabel = "HOST:PORT", description = "Address of a service of the cluster, or a DNS name for the addresses of several; may be repeated.")
    private List<String> nodes = List.of();

    @Option(names = "--cluster-listen", paramLabel = "HOST:PORT", description = "Address at which this service listens for the other services, if the one that they connect to is translated, as with published ports of containers.")
    private @Nullable String listening;

    @Option(names = "--cluster-heartbeat-pause", paramLabel = "MILLISECONDS", description = "Time for which a service of the cluster can be silent before the others consider it unreachable.")
    private long heartbeatPause = ClusterOptions.DEFAULT.heartbeatPause().toMillis();

    @Option(names = "--cluster-stable-time", paramLabel = "MILLISECONDS", description = "Time for which the same services must be unreachable before the majority removes them and continues their documents.")
    private long stableTime = ClusterOptions.DEFAULT.stableTime().toMillis();

    /** Returns whether this service is a node of a cluster. */
    boolean enabled() {
        return address != null;
    }

    /**
     * Returns the configuration, or null without a cluster.
     *
     * @param shared whether the service has a database that others can use
     * @throws IllegalArgumentException if an option is invalid
     */
    @Nullable
    ClusterSettings settings(boolean shared) {
        if (address == null) {
            if (!nodes.isEmpty() || listening != null) {
                throw new IllegalArgumentException((nodes.isEmpty() ? "--cluster-listen" : "--cluster-node")
                        + " needs --cluster, the address of this service");
            }
            return null;
        }
        if (!shared) {
            throw new IllegalArgumentException(
                    "--cluster needs --database, because all services of a cluster share one");
        }
        return ClusterSettings.of(NodeAddress.parse("--cluster", address), nodes, options());
    }

    /**
     * Returns the further settings.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    ClusterOptions options() {
        NodeAddress own = listening == null ? null : NodeAddress.parse("--cluster-listen", listening);
        return new ClusterOptions(
                own == null ? null : new InetSocketAddress(own.resolve("--cluster-listen"), own.port()),
                time("--cluster-heartbeat-pause", heartbeatPause), time("--cluster-stable-time", stableTime));
    }

    private static Duration time(String option, long millis) {
        return ClusterTimes.checked(option, Duration.ofMillis(millis));
    }
}
