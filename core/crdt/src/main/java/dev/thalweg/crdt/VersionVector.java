package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** A version vector: the number of changes seen of each replica, if they are seen in order and without gaps. */
public final class VersionVector implements Lattice<VersionVector> {
    /** The empty vector. */
    public static final VersionVector EMPTY = new VersionVector(PersistentMap.empty());

    private final PersistentMap<String, Integer> counts;

    private VersionVector(PersistentMap<String, Integer> counts) {
        this.counts = counts;
    }

    /** The result of comparing two vectors. */
    public enum Order {
        /** Both vectors are equal. */
        EQUAL,
        /** The other vector dominates this one. */
        BEFORE,
        /** This vector dominates the other one. */
        AFTER,
        /** Each vector contains changes that the other does not. */
        CONCURRENT
    }

    /** Compares this vector with another one. */
    public Order compare(VersionVector other) {
        boolean atLeast = covers(other);
        boolean atMost = other.covers(this);
        if (atLeast) {
            return atMost ? Order.EQUAL : Order.AFTER;
        }
        return atMost ? Order.BEFORE : Order.CONCURRENT;
    }

    /** Returns the number of changes seen of a replica, from 0. */
    public int get(String replica) {
        Integer count = counts.get(replica);
        return count == null ? 0 : count;
    }

    /** Returns whether a change has been seen. */
    public boolean contains(Dot dot) {
        return get(dot.replica()) >= dot.counter();
    }

    /**
     * Returns the dot for the next change of a replica.
     *
     * @throws IllegalStateException if the replica has used all dots
     */
    public Dot next(String replica) {
        int last = get(replica);
        if (last == Integer.MAX_VALUE) {
            throw new IllegalStateException("replica " + replica + " has used all its dots");
        }
        return new Dot(replica, last + 1);
    }

    /** Returns a vector that additionally contains all changes of a replica up to a dot. */
    public VersionVector with(Dot dot) {
        return contains(dot) ? this : new VersionVector(counts.with(dot.replica(), dot.counter()));
    }

    /** Returns the greatest lower bound: the changes that both vectors contain. */
    public VersionVector meet(VersionVector other) {
        PersistentMap<String, Integer> least = PersistentMap.empty();
        for (PersistentMap.Entry<String, Integer> node : counts) {
            int count = Math.min(node.value, other.get(node.key));
            least = count == 0 ? least : least.with(node.key, count);
        }
        return new VersionVector(least);
    }

    @Override
    public VersionVector join(VersionVector other) {
        PersistentMap<String, Integer> joined = counts.union(other.counts,
                (mine, theirs) -> mine >= theirs ? mine : theirs);
        return Identity.same(joined, counts) ? this : new VersionVector(joined);
    }

    @Override
    public boolean covers(VersionVector other) {
        for (PersistentMap.Entry<String, Integer> node : other.counts) {
            if (get(node.key) < node.value) {
                return false;
            }
        }
        return true;
    }

    /** Returns the same as {@link #toJson}. */
    @Override
    public JsonValue value() {
        return toJson();
    }

    /** Returns {@code {"<replica>":<count>,…}}, sorted by replica, with counts of at least 1. */
    @Override
    public JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder();
        for (PersistentMap.Entry<String, Integer> node : counts.sorted()) {
            json.put(node.key, new JsonNumber(node.value));
        }
        return json.build();
    }

    /**
     * Decodes a vector.
     *
     * @param what the name of the value for the error message
     */
    public static VersionVector read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, what);
        PersistentMap<String, Integer> counts = PersistentMap.empty();
        for (int i = 0; i < object.size(); i++) {
            counts = counts.with(Replicas.read(object.name(i), what),
                    JsonCasts.integer(object.value(i), what + " count", 1, Integer.MAX_VALUE));
        }
        return new VersionVector(counts);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof VersionVector that && counts.equals(that.counts);
    }

    @Override
    public int hashCode() {
        return counts.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }
}
