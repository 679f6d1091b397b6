package dev.thalweg.topology.internal;

/**
 * The metrics of one tick.
 *
 * @param tick the number of the tick, from 0
 * @param messages the number of sent messages
 * @param carried the number of entries in these
 * @param inconsistentPairs the number of pairs of peers with different entries in the namespaces that both use
 * @param entries the total number of entries of all peers
 */
public record TickMetrics(int tick, int messages, int carried, int inconsistentPairs, int entries) {}
