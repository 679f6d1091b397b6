package dev.thalweg.topology.internal;

/**
 * A message of a simulation.
 *
 * @param from the sending peer, or {@link Simulation#RELAY}
 * @param to the receiving peer, or {@link Simulation#RELAY}
 * @param entries the number of entries in it
 * @param arrives the tick in which it arrives
 */
public record SentMessage(int from, int to, int entries, int arrives) {}
