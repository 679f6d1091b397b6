package dev.thalweg.jvm.internal;

import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.platform.Timers;
import java.util.HashMap;
import java.util.Map;

/** Logs the problems of a node as warnings. One that repeats, such as a wrong secret, is logged once a minute. */
public final class ReplicaNodeLog {
    private static final System.Logger LOG = SafeLog.of(ReplicaNode.class);
    private static final double REPEAT_MILLIS = 60_000;
    private static final int MAX_PROBLEMS = 1000;

    private final String node;
    private final Timers timers;
    private final Map<String, Double> logged = new HashMap<>();

    public ReplicaNodeLog(String node, Timers timers) {
        this.node = node;
        this.timers = timers;
    }

    /**
     * Logs a problem. Called on the node's thread.
     *
     * @param source the name or address of another node, or a journal stream
     */
    public void report(String source, String problem) {
        // Each attempt to connect comes from another port.
        String key = source.replaceFirst(":[0-9]+$", "") + " " + problem;
        Double last = logged.get(key);
        if (last != null && timers.now() - last < REPEAT_MILLIS) {
            return;
        }
        if (logged.size() >= MAX_PROBLEMS) {
            logged.clear();
        }
        logged.put(key, timers.now());
        LOG.log(System.Logger.Level.WARNING, "Node {0}, {1}: {2}", node, source, problem);
    }
}
