package dev.thalweg.crdt;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An observed-remove map from strings to {@linkplain Causal causal} CRDTs: sets, flags, registers, counters
 * ({@link Resettable}) or maps. A key exists while its value has content. Removing a key resets its value as far as the
 * replica has seen it; concurrent changes of the value remain, without the removed content.
 *
 * <p>The values share the causal context of the map. Deltas can arrive in any order and need no buffering, because a
 * causal context is a set of ranges instead of a version vector. Unlike in a {@link HidingMap}, a removed key takes no
 * memory, and starts with an empty value when it is added again.
 *
 * @param <V> the type of the values
 */
public final class ORMap<V extends Causal<V>> extends Causal<ORMap<V>> {
    /* An empty value, which creates and decodes others. */
    private final V like;

    ORMap(V like, @Nullable DotStore store, CausalContext context) {
        super(store, context);
        this.like = like;
    }

    /**
     * Returns an empty map.
     *
     * @param like any value of the type that the map is to contain, for example {@link ORSet#EMPTY}
     */
    public static <V extends Causal<V>> ORMap<V> of(V like) {
        return new ORMap<>(like, null, CausalContext.EMPTY);
    }

    /** Returns the number of keys. */
    public int size() {
        return DotMap.living(store);
    }

    /** Returns whether a key exists. */
    public boolean has(String key) {
        return DotMap.get(store, key) != null;
    }

    /** Returns the keys, sorted by UTF-16 code unit. */
    public List<String> keys() {
        return DotMap.keys(store);
    }

    /**
     * Returns the value of a key with the causal context of the whole map. The value is empty if the key does not
     * exist.
     */
    public V get(String key) {
        return like.make(DotMap.get(store, key), context);
    }

    @Override
    public JsonObject value() {
        JsonObject.Builder json = JsonObject.builder();
        for (String key : keys()) {
            json.put(key, get(key).value());
        }
        return json.build();
    }

    /**
     * Changes the value of a key.
     *
     * @param change receives the result of {@link #get} and returns a delta of it
     * @return the delta
     */
    public ORMap<V> update(String key, Function<V, V> change) {
        V delta = change.apply(get(key));
        return make(DotMap.of(key, delta.store), delta.context);
    }

    /**
     * Removes a key and resets its value as far as this state has seen it.
     *
     * @return the delta
     */
    public ORMap<V> remove(String key) {
        return drop(DotMap.get(store, key));
    }

    /** Returns the keys that merging a delta can change, or may have changed if it is already merged. */
    public Set<String> affectedKeys(ORMap<V> delta) {
        return DotMap.affectedKeys(store, delta.store, delta.context);
    }

    /**
     * Removes all keys as far as this state has seen them.
     *
     * @return the delta
     */
    public ORMap<V> clear() {
        return drop(store);
    }

    @Override
    ORMap<V> make(@Nullable DotStore content, CausalContext seen) {
        return new ORMap<>(like, content, seen);
    }

    @Override
    @Nullable
    DotStore readStore(JsonValue json, String what) throws ProtocolException {
        return DotMap.read(json, like::readStore, what);
    }
}
