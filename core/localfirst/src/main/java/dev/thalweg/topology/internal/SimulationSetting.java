package dev.thalweg.topology.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The peers and the length of a simulation.
 *
 * @param pings the round-trip time of each peer in milliseconds, at least 0
 * @param ticks the number of ticks; peers write in the first half
 * @param writeInterval the number of ticks between two writes of a peer, at least 1
 * @param namespaces the namespaces; each peer writes one key of its own in each
 */
public record SimulationSetting(List<Integer> pings, int ticks, int writeInterval, List<String> namespaces) {
    /** The duration of a tick in milliseconds. */
    public static final int TICK = 16;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public SimulationSetting {
        pings = List.copyOf(pings);
        namespaces = List.copyOf(namespaces);
        if (pings.isEmpty() || ticks < 1 || writeInterval < 1 || namespaces.isEmpty()) {
            throw new IllegalArgumentException(
                    "a simulation needs peers, ticks and namespaces, was " + pings.size() + ", "
                            + ticks + " and " + namespaces.size() + ", written every " + writeInterval);
        }
        for (int ping : pings) {
            if (ping < 0) {
                throw new IllegalArgumentException("a ping must be at least 0 ms, was " + ping);
            }
        }
    }

    /** Creates a setting with the same round-trip time for all peers. */
    public static SimulationSetting alike(int peers, int ping, int ticks, int writeInterval, String... namespaces) {
        return new SimulationSetting(new ArrayList<>(Collections.nCopies(peers, ping)), ticks, writeInterval,
                List.of(namespaces));
    }

    /** Returns the number of peers. */
    public int peers() {
        return pings.size();
    }
}
