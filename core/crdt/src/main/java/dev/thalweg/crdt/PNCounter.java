package dev.thalweg.crdt;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A counter that can be incremented and decremented: the difference of two {@linkplain GCounter grow-only counters}.
 */
public final class PNCounter implements Lattice<PNCounter>, Prunable<PNCounter> {
    /** A counter with the value 0. */
    public static final PNCounter ZERO = new PNCounter(GCounter.ZERO, GCounter.ZERO);

    private final GCounter increments;
    private final GCounter decrements;

    private PNCounter(GCounter increments, GCounter decrements) {
        this.increments = increments;
        this.decrements = decrements;
    }

    /** Returns the increments minus the decrements, limited to 2^53 - 1 in both directions. */
    public double total() {
        return increments.minus(decrements);
    }

    /** Returns the {@linkplain #total total}. */
    @Override
    public JsonValue value() {
        return JsonValue.of(total());
    }

    /** Returns the sum of all increments as a counter. */
    public GCounter increments() {
        return increments;
    }

    /** Returns the sum of all decrements as a counter. */
    public GCounter decrements() {
        return decrements;
    }

    /**
     * Adds an amount, which may be negative.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1
     * @return the delta
     * @throws IllegalArgumentException if the amount is out of range or the replica's count would exceed 2^53 - 1
     */
    public PNCounter update(String replica, double amount) {
        return amount < 0 ? new PNCounter(GCounter.ZERO, decrements.increment(replica, -amount))
                : new PNCounter(increments.increment(replica, amount), GCounter.ZERO);
    }

    @Override
    public PNCounter join(PNCounter other) {
        return new PNCounter(increments.join(other.increments), decrements.join(other.decrements));
    }

    @Override
    public boolean covers(PNCounter other) {
        return increments.covers(other.increments) && decrements.covers(other.decrements);
    }

    /** Returns {@code {"n":<decrements>,"p":<increments>}}. */
    @Override
    public JsonObject toJson() {
        return JsonObject.builder().put("n", decrements.toJson()).put("p", increments.toJson()).build();
    }

    /**
     * Decodes a counter.
     *
     * @param what the name of the value for the error message
     */
    public static PNCounter read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = StrictJson.object(json, 2, what);
        return new PNCounter(GCounter.read(object.require("p"), what + ".p"),
                GCounter.read(object.require("n"), what + ".n"));
    }

    @Override
    public List<String> prunable() {
        TreeSet<String> replicas = new TreeSet<>(increments.replicas());
        replicas.addAll(decrements.replicas());
        replicas.removeIf(replica -> !increments.fits(replica) || !decrements.fits(replica));
        return new ArrayList<>(replicas);
    }

    @Override
    public JsonValue share(Set<String> replicas) {
        return JsonObject.builder().put("n", decrements.share(replicas)).put("p", increments.share(replicas)).build();
    }

    @Override
    public PNCounter pruned(Set<String> replicas) {
        return new PNCounter(increments.pruned(replicas), decrements.pruned(replicas));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof PNCounter that && increments.equals(that.increments)
                && decrements.equals(that.decrements);
    }

    @Override
    public int hashCode() {
        return 31 * increments.hashCode() + decrements.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }
}
