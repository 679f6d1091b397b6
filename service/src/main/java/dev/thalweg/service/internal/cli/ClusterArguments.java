package dev.thalweg.service.internal.cli;

import dev.thalweg.service.cluster.ClusterSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of clusters. */
final class ClusterArguments {
    @Option(names = "--cluster", paramLabel = "HOST:PORT", description = "Address of this service for the other services of its cluster, which share a database. Only they may be able to reach it.")
    private @Nullable String address;

    @Option(names = "--cluster-node", paramLabel = "HOST:PORT", description = "Address of a service of the cluster, or a DNS name for the addresses of several; may be repeated.")
    private List<String> nodes = List.of();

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
            if (!nodes.isEmpty()) {
                throw new IllegalArgumentException("--cluster-node needs --cluster, the address of this service");
            }
            return null;
        }
        if (!shared) {
            throw new IllegalArgumentException(
                    "--cluster needs --database, because all services of a cluster share one");
        }
        return ClusterSettings.of(address, nodes);
    }
}
