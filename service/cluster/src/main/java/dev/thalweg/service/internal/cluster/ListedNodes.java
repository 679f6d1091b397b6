package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.TreeSet;

/** The nodes that an operator has listed. */
final class ListedNodes {
    private static final System.Logger LOG = SafeLog.of(ListedNodes.class);

    private final List<String> listed;

    /** @param listed each like {@code nodes.example.org:7072}. A name stands for all its addresses in DNS */
    ListedNodes(List<String> listed) {
        this.listed = listed;
    }

    /** Returns whether nothing is listed. */
    boolean isEmpty() {
        return listed.isEmpty();
    }

    /**
     * Looks all names up, because their addresses change when nodes are replaced. Blocks.
     *
     * @param self the address of this node, which is left out
     */
    List<String> others(String self) {
        TreeSet<String> found = new TreeSet<>();
        for (String node : listed) {
            NodeAddress name = NodeAddress.parse(node);
            try {
                for (InetAddress address : InetAddress.getAllByName(name.host())) {
                    found.add(new NodeAddress(address.getHostAddress(), name.port()).toString());
                }
            } catch (UnknownHostException e) {
                // Kubernetes adds a name when the first node is ready.
                LOG.log(System.Logger.Level.DEBUG, "{0} is unknown", node);
            }
        }
        found.remove(self);
        return List.copyOf(found);
    }
}
