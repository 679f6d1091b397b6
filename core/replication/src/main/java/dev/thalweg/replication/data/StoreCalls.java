package dev.thalweg.replication.data;

import dev.thalweg.platform.Outcome;

/** What the parts of a node that read and write keys by themselves need from it. */
interface StoreCalls {
    /** Returns the replica id for changes. */
    String replica();

    /**
     * Applies a change and replicates it.
     *
     * @param timeoutMillis the maximum time to wait for the other nodes
     */
    void write(Entry<?> delta, Consistency consistency, double timeoutMillis, Outcome<WriteReply> outcome);

    /** Like {@link #write(Entry, Consistency, double, Outcome)}, without waiting. */
    void write(Entry<?> delta);

    /** Merges the entries of other nodes into the local one. */
    void read(Key<?> key, Consistency consistency, double timeoutMillis, Outcome<PendingCall> outcome);
}
