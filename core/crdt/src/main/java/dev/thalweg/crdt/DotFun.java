package dev.thalweg.crdt;

import dev.thalweg.crdt.internal.Replicas;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A map from dots to values. If the same dot has two values, which only happens if a replica id was used twice, they
 * are merged.
 *
 * @param <V> the type of the values
 */
final class DotFun<V extends Lattice<V>> extends DotStore {
    final PersistentMap<Dot, V> values;

    private DotFun(PersistentMap<Dot, V> values) {
        this.values = values;
    }

    static <V extends Lattice<V>> DotFun<V> of(Dot dot, V value) {
        return new DotFun<>(PersistentMap.of(dot, value));
    }

    /** Returns the merge of all values, or null if there are none. */
    @Nullable
    V joined() {
        if (values.size() == 1) {
            return values.valueAt(0);
        }
        V joined = null;
        for (PersistentMap.Entry<Dot, V> node : values) {
            joined = joined == null ? node.value : joined.join(node.value);
        }
        return joined;
    }

    /** Returns the entries of one replica. */
    DotFun<V> of(String replica) {
        PersistentMap<Dot, V> own = PersistentMap.empty();
        for (PersistentMap.Entry<Dot, V> node : values) {
            own = node.key.replica().equals(replica) ? own.with(node.key, node.value) : own;
        }
        return new DotFun<>(own);
    }

    @Override
    boolean isEmpty() {
        return values.isEmpty();
    }

    @Override
    boolean alive() {
        return !values.isEmpty();
    }

    @Override
    int size() {
        return values.size();
    }

    @Override
    @SuppressWarnings("unchecked") // merged stores have the same type
    DotStore take(CausalContext seen, @Nullable DotStore other, CausalContext theirs, Changes changes) {
        if (other == null && values.size() == 1) {
            Dot dot = values.keyAt(0);
            if (!theirs.contains(dot)) {
                return this;
            }
            changes.dropped.add(dot);
            return new DotFun<V>(PersistentMap.empty());
        }
        PersistentMap<Dot, V> others = other == null ? PersistentMap.empty() : ((DotFun<V>) other).values;
        PersistentMap<Dot, V> joined = values;
        for (PersistentMap.Entry<Dot, V> mine : values) {
            V their = others.get(mine.key);
            if (their == null && theirs.contains(mine.key)) {
                joined = joined.without(mine.key);
                changes.dropped.add(mine.key);
            } else if (their != null && !mine.value.covers(their)) {
                joined = joined.with(mine.key, mine.value.join(their));
            }
        }
        for (PersistentMap.Entry<Dot, V> their : others) {
            if (!seen.contains(their.key)) {
                joined = joined.with(their.key, their.value);
                changes.added.add(their.key);
            }
        }
        return Identity.same(joined, values) ? this : new DotFun<>(joined);
    }

    @Override
    @SuppressWarnings("unchecked") // merged stores have the same type
    boolean isLike(DotStore other) {
        return values.isLike(((DotFun<V>) other).values, Lattice::covers);
    }

    @Override
    void collect(List<Dot> dots) {
        if (values.size() == 1) {
            dots.add(values.keyAt(0));
            return;
        }
        for (PersistentMap.Entry<Dot, V> node : values) {
            dots.add(node.key);
        }
    }

    /** {@code {"<replica>":[[<counter>,<value>],…],…}}. */
    @Override
    JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder();
        List<JsonValue> pairs = new ArrayList<>();
        String replica = "";
        for (PersistentMap.Entry<Dot, V> node : values.sorted()) {
            if (!pairs.isEmpty() && !node.key.replica().equals(replica)) {
                json.put(replica, new JsonArray(pairs));
                pairs.clear();
            }
            replica = node.key.replica();
            pairs.add(JsonArray.of(new JsonNumber(node.key.counter()), node.value.toJson()));
        }
        return pairs.isEmpty() ? json.build() : json.put(replica, new JsonArray(pairs)).build();
    }

    /** Decodes a map, or returns null if it is empty. */
    static <V extends Lattice<V>> @Nullable DotFun<V> read(JsonValue json, Lattice.Reader<V> reader, String what)
            throws ProtocolException {
        JsonObject object = JsonCasts.object(json, what);
        PersistentMap<Dot, V> values = PersistentMap.empty();
        for (int i = 0; i < object.size(); i++) {
            String replica = Replicas.read(object.name(i), what);
            JsonArray pairs = JsonCasts.array(object.value(i), what + " values");
            if (pairs.size() == 0) {
                throw new ProtocolException(what + " contains a replica without a value");
            }
            int counter = 0;
            for (JsonValue each : pairs.values()) {
                JsonArray pair = JsonCasts.array(each, what + " value");
                if (pair.size() != 2) {
                    throw new ProtocolException(what + " value must have 2 elements, had " + pair.size());
                }
                counter = DotSet.counter(pair.get(0), counter, what);
                values = values.with(new Dot(replica, counter), reader.read(pair.get(1), what + " value"));
            }
        }
        return values.isEmpty() ? null : new DotFun<>(values);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof DotFun<?> that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }
}
