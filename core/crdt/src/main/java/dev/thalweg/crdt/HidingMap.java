package dev.thalweg.crdt;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An observed-remove map that retains removed values. Additions win over concurrent removals. A removal only hides the
 * key: when it is added again, it has its previous value, including changes that were merged meanwhile. Values are thus
 * stored permanently; an {@link ORMap} discards them.
 *
 * @param <V> the type of the values
 */
public final class HidingMap<V extends Lattice<V>> extends Causal<HidingMap<V>> {
    /*
     * A key exists while it has a dot. Adding it replaces the dots that the replica has seen by a new one; removing it
     * removes the dots that the replica has seen. Values are independent of that and are merged for each key, visible
     * or not.
     */
    private final Reader<V> values;

    private HidingMap(Reader<V> values, @Nullable DotStore store, CausalContext context) {
        super(store, context);
        this.values = values;
    }

    /**
     * Returns an empty map.
     *
     * @param values decodes the values
     */
    public static <V extends Lattice<V>> HidingMap<V> of(Reader<V> values) {
        return new HidingMap<>(values, null, CausalContext.EMPTY);
    }

    /** Returns the number of existing keys. */
    public int size() {
        return DotMap.living(store);
    }

    /** Returns whether a key exists. */
    public boolean has(String key) {
        HiddenStore<V> entry = entry(key);
        return entry != null && entry.alive();
    }

    /** Returns the value of a key, whether or not the key exists, or null if it has none. */
    public @Nullable V value(String key) {
        HiddenStore<V> entry = entry(key);
        return entry == null ? null : entry.value;
    }

    /** Returns the dots of a key, sorted. The list is empty if the key does not exist. */
    public List<Dot> dots(String key) {
        HiddenStore<V> entry = entry(key);
        return entry == null ? List.of() : DotStore.dots(entry.dots);
    }

    /** Returns the existing keys, sorted by UTF-16 code unit. */
    public List<String> keys() {
        return DotMap.keys(store);
    }

    /** Returns the number of stored keys, existing or removed. */
    public int keysKept() {
        return store == null ? 0 : store.size();
    }

    /** Returns the existing keys with their values, or null for keys without a value. */
    @Override
    public JsonObject value() {
        JsonObject.Builder json = JsonObject.builder();
        for (String key : keys()) {
            V value = value(key);
            json.put(key, value == null ? JsonNull.NULL : value.value());
        }
        return json.build();
    }

    /**
     * Adds a key, or renews an existing one so that concurrent removals do not remove it.
     *
     * @param replica the replica id. This state must contain all of its earlier changes
     * @param value   a change to merge into the value, or null
     * @return the delta
     */
    public HidingMap<V> add(String replica, String key, @Nullable V value) {
        Dot dot = context.next(replica);
        HiddenStore<V> entry = new HiddenStore<>(dot, value);
        return replace(entry(key), dot, DotMap.of(key, entry));
    }

    /**
     * Removes a key. Concurrent additions win.
     *
     * @return the delta, which is empty if the key does not exist
     */
    public HidingMap<V> remove(String key) {
        return drop(entry(key));
    }

    /** Returns the keys that merging a delta can change, or may have changed if it is already merged. */
    public Set<String> affectedKeys(HidingMap<V> delta) {
        return DotMap.affectedKeys(store, delta.store, delta.context);
    }

    /* Documents merge only deltas into this map. */
    @Override
    Differences differences() {
        return Differences.OF_DELTAS;
    }

    @Override
    HidingMap<V> make(@Nullable DotStore content, CausalContext seen) {
        return new HidingMap<>(values, content, seen);
    }

    @Override
    @Nullable
    DotStore readStore(JsonValue json, String what) throws ProtocolException {
        return DotMap.read(json, (entry, where) -> HiddenStore.read(entry, values, where), what);
    }

    @SuppressWarnings("unchecked") // contains no other types
    private @Nullable HiddenStore<V> entry(String key) {
        return (HiddenStore<V>) DotMap.get(store, key);
    }
}
