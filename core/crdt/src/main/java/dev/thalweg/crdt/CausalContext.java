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
 * A causal context: the set of changes ({@linkplain Dot dots}) that a replica has seen. Dots are stored as ranges, so
 * the size depends on the number of replicas and gaps, not on the length of the history. Without gaps it is equivalent
 * to a version vector.
 */
public final class CausalContext implements Lattice<CausalContext> {
    /** The empty context. */
    public static final CausalContext EMPTY = new CausalContext(PersistentMap.empty());

    private static final int FEW = 4;

    private final PersistentMap<String, Ranges> seen;

    private CausalContext(PersistentMap<String, Ranges> seen) {
        this.seen = seen;
    }

    /** Returns whether a change has been seen. */
    public boolean contains(Dot dot) {
        Ranges ranges = seen.get(dot.replica());
        return ranges != null && ranges.contains(dot.counter());
    }

    /** Returns the highest counter seen of a replica, 0 if there is none. */
    public int last(String replica) {
        Ranges ranges = seen.get(replica);
        return ranges == null ? 0 : ranges.last();
    }

    /** Returns the dot for the next change of a replica. This context must contain all of its earlier changes. */
    public Dot next(String replica) {
        int last = last(replica);
        if (last == Integer.MAX_VALUE) {
            throw new IllegalStateException("replica " + replica + " has used all its dots");
        }
        return new Dot(replica, last + 1);
    }

    /** Returns a context with an additional change. */
    public CausalContext with(Dot dot) {
        Ranges one = Ranges.of(dot.counter());
        if (seen.isEmpty()) {
            return new CausalContext(PersistentMap.of(dot.replica(), one));
        }
        return new CausalContext(with(seen, dot.replica(), one));
    }

    /**
     * Returns a context of exactly these dots.
     *
     * @param dots sorted
     */
    static CausalContext of(List<Dot> dots) {
        PersistentMap<String, Ranges> seen = PersistentMap.empty();
        int from = 0;
        while (from < dots.size()) {
            String replica = dots.get(from).replica();
            int to = from + 1;
            while (to < dots.size() && dots.get(to).replica().equals(replica)) {
                to++;
            }
            seen = seen.with(replica, Ranges.of(dots, from, to));
            from = to;
        }
        return new CausalContext(seen);
    }

    /** Returns the number of replicas. */
    public int size() {
        return seen.size();
    }

    /** Returns the change in this context if there is exactly one, otherwise null. */
    @Nullable
    Dot only() {
        if (seen.size() != 1) {
            return null;
        }
        Ranges ranges = seen.valueAt(0);
        return ranges.first(0) == ranges.last() ? new Dot(seen.keyAt(0), ranges.last()) : null;
    }

    /** Returns the changes in this context, or null if there are more than a few. */
    @Nullable
    List<Dot> few() {
        Dot one = only();
        if (one != null || seen.size() > FEW) {
            return one == null ? null : List.of(one);
        }
        List<Dot> dots = new ArrayList<>(FEW);
        for (int node = 0; node < seen.size(); node++) {
            Ranges ranges = seen.valueAt(node);
            for (int i = 0; i < ranges.count(); i++) {
                if (ranges.last(i) - ranges.first(i) >= FEW - dots.size()) {
                    return null;
                }
                for (int more = ranges.last(i) - ranges.first(i); more >= 0; more--) {
                    dots.add(new Dot(seen.keyAt(node), ranges.first(i) + more));
                }
            }
        }
        return dots;
    }

    /** Returns the number of changes, at most {@link Integer#MAX_VALUE}. */
    int dots() {
        double dots = 0;
        for (PersistentMap.Entry<String, Ranges> node : seen) {
            for (int i = 0; i < node.value.count(); i++) {
                dots += node.value.last(i) - node.value.first(i) + 1.0;
            }
        }
        return (int) Math.min(dots, Integer.MAX_VALUE);
    }

    /** Returns the part of this context that concerns some replicas. */
    CausalContext of(Set<String> replicas) {
        PersistentMap<String, Ranges> left = PersistentMap.empty();
        for (String replica : replicas) {
            Ranges ranges = seen.get(replica);
            left = ranges == null ? left : left.with(replica, ranges);
        }
        return new CausalContext(left);
    }

    /** Returns the part of this context that concerns all other replicas. */
    CausalContext without(Set<String> replicas) {
        PersistentMap<String, Ranges> left = seen;
        for (String replica : replicas) {
            left = left.without(replica);
        }
        return new CausalContext(left);
    }

    PersistentMap<String, Ranges> ranges() {
        return seen;
    }

    @Override
    public CausalContext join(CausalContext other) {
        if (other.seen.size() > seen.size()) {
            return other.join(this);
        }
        PersistentMap<String, Ranges> joined = seen;
        if (other.seen.isSmall()) {
            for (int i = 0; i < other.seen.size(); i++) {
                joined = with(joined, other.seen.keyAt(i), other.seen.valueAt(i));
            }
        } else {
            for (PersistentMap.Entry<String, Ranges> theirs : other.seen) {
                joined = with(joined, theirs.key, theirs.value);
            }
        }
        return Identity.same(joined, seen) ? this : new CausalContext(joined);
    }

    private static PersistentMap<String, Ranges> with(PersistentMap<String, Ranges> seen, String replica,
            Ranges theirs) {
        return seen.change(replica, mine -> mine == null ? theirs : mine.union(theirs));
    }

    @Override
    public boolean covers(CausalContext other) {
        for (PersistentMap.Entry<String, Ranges> theirs : other.seen) {
            Ranges mine = seen.get(theirs.key);
            if (mine == null || !mine.covers(theirs.value)) {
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

    /** Returns {@code {"<replica>":[<first>,<last>,…],…}}, sorted by replica. */
    @Override
    public JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder();
        for (PersistentMap.Entry<String, Ranges> node : seen.sorted()) {
            json.put(node.key, node.value.toJson());
        }
        return json.build();
    }

    /**
     * Decodes a context.
     *
     * @param what the name of the value for the error message
     */
    public static CausalContext read(JsonValue json, String what) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, what);
        PersistentMap<String, Ranges> seen = PersistentMap.empty();
        for (int i = 0; i < object.size(); i++) {
            seen = seen.with(Replicas.read(object.name(i), what), Ranges.read(object.value(i), what + " ranges"));
        }
        return new CausalContext(seen);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof CausalContext that && seen.equals(that.seen);
    }

    @Override
    public int hashCode() {
        return seen.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toJson();
    }
}
