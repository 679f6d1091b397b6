package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A grow-only counter. It stores a count for each replica; merging takes the maximum of each, and the value is the sum.
 *
 * <p>Only a replica itself may increase its count. If a replica id is used twice, increments are lost. The counts of
 * pruned replicas are combined into one.
 */
public final class GCounter implements Lattice<GCounter>, Prunable<GCounter> {
    /** A counter with the value 0. */
    public static final GCounter ZERO = new GCounter(PersistentMap.empty(), 0, 0);

    /** The maximum count of a replica and the maximum value, 2^53 - 1. */
    public static final double MAX = 9007199254740991.0;

    /*
     * If fewer than one in MANY counts change, their differences are added to the sum; otherwise it is computed again.
     */
    private static final int MANY = 8;

    private static final double WRAP = 9007199254740992.0;

    /* The sum of hundreds of counts up to the first limit and one up to the second stays below 2^53. */
    private static final double MAX_PRUNED = 1099511627776.0;
    private static final double MAX_ENDED = 4503599627370496.0;

    private final PersistentMap<String, Double> counts;

    /* The exact sum is wraps * 2^53 + rest, with rest below 2^53. It does not depend on the order of addition. */
    private final double wraps;
    private final double rest;

    private GCounter(PersistentMap<String, Double> counts, double wraps, double rest) {
        this.counts = counts;
        this.wraps = wraps;
        this.rest = rest;
    }

    /** Returns the sum of all counts, at most {@link #MAX}. */
    public double total() {
        return wraps > 0 ? MAX : rest;
    }

    /** Returns the {@linkplain #total total}. */
    @Override
    public JsonValue value() {
        return JsonValue.of(total());
    }

    /** Returns the count of a replica, 0 if there is none. */
    public double count(String replica) {
        Double count = counts.get(replica);
        return count == null ? 0 : count;
    }

    /**
     * Increments the count of a replica.
     *
     * @param by an integer from 0 to {@link #MAX}
     * @return the delta
     * @throws IllegalArgumentException if the amount is out of range or the replica's count would exceed {@link #MAX}
     */
    public GCounter increment(String replica, double by) {
        Replicas.require(replica);
        double before = count(replica);
        if (!(by >= 0) || by != Math.floor(by) || by > MAX - before) {
            throw new IllegalArgumentException("a count may be at most 2^53 - 1, so " + JsonValue.of(before).toJson()
                    + " cannot be incremented by " + JsonValue.of(by).toJson());
        }
        return by == 0 ? ZERO : ZERO.raised(replica, before + by);
    }

    /** Returns the difference of two values, exact and limited to 2^53 - 1 in both directions. */
    double minus(GCounter other) {
        // The remainders must come first: on the JavaScript target, a parenthesized sum after a plus loses its
        // parentheses.
        double difference = (rest - other.rest) + (wraps - other.wraps) * WRAP;
        return Math.max(-MAX, Math.min(MAX, difference));
    }

    @Override
    public GCounter join(GCounter other) {
        if (other.counts.size() > counts.size()) {
            return other.join(this);
        }
        if (other.counts.size() > counts.size() / MANY) {
            PersistentMap<String, Double> joined = counts.union(other.counts,
                    (mine, theirs) -> mine >= theirs ? mine : theirs);
            return Identity.same(joined, counts) ? this : of(joined);
        }
        GCounter joined = this;
        for (PersistentMap.Entry<String, Double> theirs : other.counts) {
            if (theirs.value > joined.count(theirs.key)) {
                joined = joined.raised(theirs.key, theirs.value);
            }
        }
        return joined;
    }

    @Override
    public boolean covers(GCounter other) {
        for (PersistentMap.Entry<String, Double> theirs : other.counts) {
            if (theirs.value > count(theirs.key)) {
                return false;
            }
        }
        return true;
    }

    /** Returns {@code {"<replica>":<count>,…}}, sorted by replica, with counts of at least 1. */
    @Override
    public JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder();
        for (PersistentMap.Entry<String, Double> node : counts.sorted()) {
            json.put(node.key, JsonValue.of(node.value));
        }
        return json.build();
    }

    /**
     * Decodes a counter.
     *
     * @param what the name of the value for the error message
     */
    public static GCounter read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, what);
        GCounter counter = ZERO;
        for (int i = 0; i < object.size(); i++) {
            double count = StrictJson.whole(object.value(i), what + " count", 1, MAX);
            counter = counter.raised(Replicas.read(object.name(i), what), count);
        }
        return counter;
    }

    /** Returns whether the count of a replica can be added to the combined count of pruned replicas. */
    boolean fits(String replica) {
        return count(replica) <= MAX_PRUNED && count(ENDED) <= MAX_ENDED;
    }

    /** Returns the replicas with a count, sorted, except the combined one of pruned replicas. */
    public List<String> replicas() {
        List<String> replicas = new ArrayList<>(counts.size());
        for (PersistentMap.Entry<String, Double> node : counts.sorted()) {
            if (!node.key.equals(ENDED)) {
                replicas.add(node.key);
            }
        }
        return replicas;
    }

    @Override
    public List<String> prunable() {
        List<String> replicas = replicas();
        replicas.removeIf(replica -> !fits(replica));
        return replicas;
    }

    @Override
    public JsonObject share(Set<String> replicas) {
        JsonObject.Builder json = JsonObject.builder();
        for (PersistentMap.Entry<String, Double> node : counts.sorted()) {
            if (node.key.equals(ENDED) || replicas.contains(node.key)) {
                json.put(node.key, JsonValue.of(node.value));
            }
        }
        return json.build();
    }

    @Override
    public GCounter pruned(Set<String> replicas) {
        GCounter left = ZERO;
        double ended = count(ENDED);
        for (PersistentMap.Entry<String, Double> node : counts) {
            if (replicas.contains(node.key)) {
                ended = Math.min(MAX, ended + node.value);
            } else if (!node.key.equals(ENDED)) {
                left = left.raised(node.key, node.value);
            }
        }
        return ended == 0 ? left : left.raised(ENDED, ended);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof GCounter that && counts.equals(that.counts);
    }

    @Override
    public int hashCode() {
        return counts.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }

    /* The new count must exceed the current one. */
    private GCounter raised(String replica, double count) {
        return grown(counts.with(replica, count), count - count(replica));
    }

    private GCounter grown(PersistentMap<String, Double> now, double growth) {
        boolean wrap = growth >= WRAP - rest;
        return new GCounter(now, wrap ? wraps + 1 : wraps, wrap ? growth - (WRAP - rest) : rest + growth);
    }

    private static GCounter of(PersistentMap<String, Double> counts) {
        GCounter all = ZERO;
        for (PersistentMap.Entry<String, Double> node : counts) {
            all = all.grown(counts, node.value);
        }
        return all;
    }
}
