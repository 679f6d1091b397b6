package dev.thalweg.topology.internal;

import java.util.List;

/**
 * The result of a simulation.
 *
 * @param convergenceTick the first tick after the last write in which all peers had the same entries, or -1 if there
 *                        was none
 * @param totalMessages the number of messages
 * @param ticks the metrics of each tick
 */
public record SimulationResult(int convergenceTick, int totalMessages, List<TickMetrics> ticks) {
    /** Copies the list. */
    public SimulationResult {
        ticks = List.copyOf(ticks);
    }
}
