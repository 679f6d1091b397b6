package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import org.jspecify.annotations.Nullable;

/** The unique id of a change: the n-th change of a replica. No two changes may have the same dot. */
public final class Dot extends DotSet implements Comparable<Dot> {
    /*
     * It is also a set that contains only itself. Most elements of maps and sets have exactly one dot and thus need no
     * further object.
     */
    private final String replica;
    private final int counter;

    /**
     * Creates a dot.
     *
     * @param replica the replica that made the change
     * @param counter the number of the change, from 1
     */
    public Dot(String replica, int counter) {
        this.replica = Replicas.require(replica);
        this.counter = counter;
        if (counter < 1) {
            throw new IllegalArgumentException("the counter of a dot must be at least 1, was " + counter);
        }
    }

    /** Returns the replica that made the change. */
    public String replica() {
        return replica;
    }

    /** Returns the number of the change, from 1. */
    public int counter() {
        return counter;
    }

    @Override
    int size() {
        return 1;
    }

    @Override
    Dot get(int place) {
        return this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Dot that && compareTo(that) == 0;
    }

    @Override
    public int compareTo(Dot other) {
        int byReplica = Identity.same(replica, other.replica) ? 0 : replica.compareTo(other.replica);
        if (byReplica != 0) {
            return byReplica;
        }
        return counter == other.counter ? 0 : counter < other.counter ? -1 : 1;
    }

    /*
     * Consecutive changes of a replica have consecutive hash codes, which keeps them close to each other in
     * PersistentMap.
     */
    @Override
    public int hashCode() {
        return counter;
    }

    @Override
    public String toString() {
        return counter + " of " + replica;
    }
}
