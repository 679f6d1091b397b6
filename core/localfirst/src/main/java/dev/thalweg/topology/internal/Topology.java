package dev.thalweg.topology.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Determines which peers of a {@link Simulation} exchange messages. Peers are numbered from 0. */
public sealed interface Topology {
    /** Every peer sends its entries to a relay, which sends all entries to every peer. */
    record Star() implements Topology {}

    /**
     * A star whose relay sends each peer only the namespaces that it subscribes to. Peers write only to these, too.
     *
     * @param subscriptions the namespaces by peer; peers without an entry subscribe to all
     */
    record FilteredStar(Map<Integer, List<String>> subscriptions) implements Topology {
        /** Copies the lists. */
        public FilteredStar {
            Map<Integer, List<String>> copy = new HashMap<>();
            subscriptions.forEach((peer, namespaces) -> copy.put(peer, List.copyOf(namespaces)));
            subscriptions = copy;
        }
    }

    /**
     * A star in which some peers are disconnected from the relay for a while. Messages in transit arrive afterwards.
     *
     * @param from the first tick of the partition
     * @param until the first tick after it
     * @param peers the disconnected peers
     */
    record Partition(int from, int until, Set<Integer> peers) implements Topology {
        /**
         * Copies the set.
         *
         * @throws IllegalArgumentException if the ticks are out of range
         */
        public Partition {
            if (from < 0 || until < from) {
                throw new IllegalArgumentException("invalid partition from tick " + from + " until " + until);
            }
            peers = Set.copyOf(peers);
        }
    }

    /** Every peer sends its entries to every other. */
    record Mesh() implements Topology {}

    /**
     * Every peer sends its entries to some random others. A peer that receives something new forwards its entries in
     * the same tick.
     *
     * @param fanout the number of receivers, at least 1
     * @param rounds the maximum number of times that entries are forwarded in one tick
     */
    record Gossip(int fanout, int rounds) implements Topology {
        public Gossip {
            if (fanout < 1 || rounds < 0) {
                throw new IllegalArgumentException(
                        "fanout must be at least 1 and rounds at least 0, was " + fanout + " and "
                                + rounds);
            }
        }
    }
}
