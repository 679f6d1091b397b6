package dev.thalweg.bench.entities;

import java.util.concurrent.CompletionStage;

/** Three nodes in this process, each with a connection pool and TCP connections to the others. Their entities are counters. */
public interface Nodes {
    /** The number of nodes. */
    int COUNT = 3;
    /** The connections of each node to PostgreSQL. */
    int CONNECTIONS = 5;

    /** Adds 1 to a counter. Completes when that node has stored the event. */
    CompletionStage<?> command(int node, String id);

    /** Returns how many events the nodes have stored, each counted on every node. */
    long storedEvents();
}
