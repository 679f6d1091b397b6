package dev.thalweg.eventgraph.internal;

import java.util.HashMap;
import java.util.Map;

/**
 * A version vector that also contains the first events of one graph, in the order in which that graph received them.
 * The graph searches only its later events for those that the vector lacks, so the cost does not grow with the number
 * of agents. It must be used with one graph only, and its entries must never decrease.
 */
public final class PrefixVector extends HashMap<String, Integer> {
    private static final long serialVersionUID = 1;

    private int prefix;

    /**
     * Creates a vector.
     *
     * @param counts the number of events of each agent; may omit agents whose events are all in the prefix
     * @param prefix the number of the graph's first events that it contains
     */
    public PrefixVector(Map<String, Integer> counts, int prefix) {
        super(counts);
        this.prefix = prefix;
    }

    /** Returns the number of the graph's first events that the vector is known to contain. */
    public int prefix() {
        return prefix;
    }

    /** Called by the graph when it has found the first event that the vector lacks. */
    public void advance(int events) {
        prefix = events;
    }
}
