package dev.thalweg.service.internal.cluster;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;

/**
 * The address of a service for the other services of its cluster.
 *
 * @param host an address of this machine
 * @param port at which this node listens for the others
 * @param nodes addresses of nodes, each like {@code nodes.example.org:7072}; empty for those in the database
 */
public record ClusterSettings(String host, int port, List<String> nodes) {
    public ClusterSettings {
        nodes = List.copyOf(nodes);
    }

    /**
     * Returns settings from the texts that an operator has written.
     *
     * @param own for example {@code 10.0.0.1:7072} or {@code [fd00::1]:7072}
     * @param nodes see {@link #nodes}
     * @throws IllegalArgumentException if an address is invalid, or this machine does not have its own one
     */
    public static ClusterSettings of(String own, List<String> nodes) {
        return of(NodeAddress.parse("--cluster", own), nodes, ClusterOptions.DEFAULT);
    }

    /** Does the same for a node that may listen at another address than its own one. */
    public static ClusterSettings of(NodeAddress own, List<String> nodes, ClusterOptions options) {
        nodes.forEach(node -> NodeAddress.parse("--cluster-node", node));
        InetAddress address = own.resolve("--cluster");
        if (address.getHostAddress().contains("%") || address instanceof Inet6Address && address.isLinkLocalAddress()) {
            throw new IllegalArgumentException(
                    "--cluster cannot be an IPv6 address that is link-local or has a zone, was '" + own + "'");
        }
        if (address.isAnyLocalAddress() || options.listening() == null && !isLocal(address)) {
            throw new IllegalArgumentException("--cluster must be an address of this machine that the other nodes can"
                    + " reach, was '" + own + "'. If it is translated, also set --cluster-listen.");
        }
        return new ClusterSettings(address.getHostAddress(), own.port(), nodes);
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }
}
