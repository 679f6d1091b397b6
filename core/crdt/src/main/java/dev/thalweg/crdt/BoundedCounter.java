package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A counter that never falls below 0, without coordination (escrow). A replica may subtract only what it has the right
 * to. It gains rights by adding, or by a transfer from another replica.
 *
 * <p>The bound holds as long as every replica decides on the basis of a state that contains all of its own changes.
 */
public final class BoundedCounter implements Lattice<BoundedCounter> {
    /** A counter with the value 0 and without rights. */
    public static final BoundedCounter ZERO = new BoundedCounter(PNCounter.ZERO, PersistentMap.empty());

    private final PNCounter counts;

    /* The total transfers of each replica by recipient. No inner counter is empty. */
    private final PersistentMap<String, GCounter> transfers;

    private BoundedCounter(PNCounter counts, PersistentMap<String, GCounter> transfers) {
        this.counts = counts;
        this.transfers = transfers;
    }

    /**
     * Returns the sum of all additions minus the subtractions, limited to 2^53 - 1. If a state contains a subtraction
     * but not yet the additions on which it was based, the result is 0.
     */
    public double total() {
        return Math.max(0, counts.total());
    }

    /** Returns the {@linkplain #total total}. */
    @Override
    public JsonValue value() {
        return JsonValue.of(total());
    }

    /** Returns how much a replica may subtract or transfer. */
    public double rights(String replica) {
        double rights = counts.increments().count(replica) - counts.decrements().count(replica);
        for (PersistentMap.Entry<String, GCounter> from : transfers) {
            rights += from.value.count(replica);
            rights -= from.key.equals(replica) ? from.value.total() : 0;
        }
        return rights;
    }

    /**
     * Adds an amount.
     *
     * @param by an integer from 0 to 2^53 - 1
     * @return the delta
     */
    public BoundedCounter increment(String replica, double by) {
        if (!(by >= 0)) {
            throw new IllegalArgumentException("an increment must be at least 0, was " + JsonValue.of(by).toJson());
        }
        return new BoundedCounter(counts.update(replica, by), PersistentMap.empty());
    }

    /**
     * Subtracts an amount.
     *
     * @param by an integer from 0 to the replica's {@linkplain #rights rights}
     * @return the delta
     * @throws IllegalArgumentException if the amount is out of range
     */
    public BoundedCounter decrement(String replica, double by) {
        return new BoundedCounter(counts.update(replica, -requireRights(replica, by)), PersistentMap.empty());
    }

    /**
     * Transfers rights of a replica to another one.
     *
     * @param from the replica that gives up the rights; only it may call this method
     * @param by   an integer from 0 to the replica's {@linkplain #rights rights}
     * @return the delta
     * @throws IllegalArgumentException if the amount is out of range or both replicas are the same
     */
    public BoundedCounter transfer(String from, String to, double by) {
        if (from.equals(to)) {
            throw new IllegalArgumentException("a replica cannot transfer rights to itself, was " + from);
        }
        GCounter before = transfers.get(Replicas.require(from));
        GCounter delta = (before == null ? GCounter.ZERO : before).increment(to, requireRights(from, by));
        return by == 0 ? ZERO : new BoundedCounter(PNCounter.ZERO, PersistentMap.<String, GCounter>empty()
                .with(from, delta));
    }

    /**
     * Transfers all rights of replicas that have ended to their successor.
     *
     * @param ended selects them. Only one replica may take over their rights, in a state with all their changes
     * @return the delta, which is {@link #ZERO} if they have no rights
     */
    public BoundedCounter takeOver(Predicate<String> ended, String successor) {
        Map<String, Double> rights = new TreeMap<>();
        add(rights, counts.increments(), 1);
        add(rights, counts.decrements(), -1);
        for (PersistentMap.Entry<String, GCounter> from : transfers) {
            add(rights, from.value, 1);
            rights.merge(from.key, -from.value.total(), Double::sum);
        }
        rights.keySet().removeIf(replica -> replica.equals(successor) || !ended.test(replica));
        // The rights of a replica are negative if a subtraction has arrived after they were taken over.
        double left = 0;
        for (double each : rights.values()) {
            left += each;
        }
        PersistentMap<String, GCounter> delta = PersistentMap.empty();
        for (Map.Entry<String, Double> from : rights.entrySet()) {
            double amount = Math.min(left, from.getValue());
            if (amount > 0) {
                GCounter before = transfers.get(from.getKey());
                delta = delta.with(from.getKey(),
                        (before == null ? GCounter.ZERO : before).increment(successor, amount));
                left -= amount;
            }
        }
        return new BoundedCounter(PNCounter.ZERO, delta);
    }

    private static void add(Map<String, Double> sums, GCounter counter, int sign) {
        counter.replicas().forEach(replica -> sums.merge(replica, sign * counter.count(replica), Double::sum));
    }

    private double requireRights(String replica, double by) {
        if (!(by >= 0 && by <= rights(replica))) {
            double others = counts.total() - rights(replica);
            throw new IllegalArgumentException(replica + " has the right to "
                    + JsonValue.of(rights(replica)).toJson() + ", not to " + JsonValue.of(by).toJson()
                    + (by > 0 && others > 0 ? "; other replicas have the right to " + JsonValue.of(others).toJson()
                            + ". A restarted node takes over its earlier rights when all members have answered" : ""));
        }
        return by;
    }

    @Override
    public BoundedCounter join(BoundedCounter other) {
        return new BoundedCounter(counts.join(other.counts), transfers.union(other.transfers, GCounter::join));
    }

    @Override
    public boolean covers(BoundedCounter other) {
        for (PersistentMap.Entry<String, GCounter> theirs : other.transfers) {
            GCounter mine = transfers.get(theirs.key);
            if (mine == null || !mine.covers(theirs.value)) {
                return false;
            }
        }
        return counts.covers(other.counts);
    }

    /** {@code {"counts":{"n":{…},"p":{…}},"transfers":{"<from>":{"<to>":<amount>,…},…}}}. */
    @Override
    public JsonObject toJson() {
        JsonObject.Builder handed = JsonObject.builder();
        for (PersistentMap.Entry<String, GCounter> node : transfers.sorted()) {
            handed.put(node.key, node.value.toJson());
        }
        return JsonObject.builder().put("counts", counts.toJson()).put("transfers", handed.build()).build();
    }

    /**
     * Decodes a counter.
     *
     * @param what the name of the value for the error message
     */
    public static BoundedCounter read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = StrictJson.object(json, 2, what);
        JsonObject handed = JsonCasts.object(object.require("transfers"), what + ".transfers");
        PersistentMap<String, GCounter> transfers = PersistentMap.empty();
        for (int i = 0; i < handed.size(); i++) {
            String from = Replicas.read(handed.name(i), what + ".transfers");
            GCounter to = GCounter.read(handed.value(i), what + ".transfers");
            if (to.equals(GCounter.ZERO) || to.count(from) > 0) {
                throw new ProtocolException(what + ".transfers must be to others, had " + from + " to "
                        + to.toJson().toJson());
            }
            transfers = transfers.with(from, to);
        }
        return new BoundedCounter(PNCounter.read(object.require("counts"), what + ".counts"), transfers);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof BoundedCounter that && counts.equals(that.counts)
                && transfers.equals(that.transfers);
    }

    @Override
    public int hashCode() {
        return 31 * counts.hashCode() + transfers.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }
}
