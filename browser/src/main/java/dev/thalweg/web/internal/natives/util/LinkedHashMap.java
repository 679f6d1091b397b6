package dev.thalweg.web.internal.natives.util;

import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** A {@link HashMap}, which already iterates in insertion order, with the further methods of its original. */
@SuppressWarnings("NullAway") // The signatures of java.util have no nullness annotations.
public class LinkedHashMap<K, V> extends HashMap<K, V> implements SequencedMap<K, V> {
    private boolean accessOrder;

    /** Creates an empty map. */
    public LinkedHashMap() {}

    /** Creates an empty map and ignores the capacity. */
    public LinkedHashMap(int capacity) {}

    /** Creates an empty map and ignores the parameters. */
    public LinkedHashMap(int capacity, float loadFactor) {}

    /** Creates an empty map and ignores the first two parameters. */
    public LinkedHashMap(int capacity, float loadFactor, boolean accessOrder) {
        this.accessOrder = accessOrder;
    }

    /** Creates a copy. */
    public LinkedHashMap(Map<? extends K, ? extends V> map) {
        super(map);
    }

    /** Creates an empty map and ignores the size. */
    public static <K, V> LinkedHashMap<K, V> newLinkedHashMap(int size) {
        return new LinkedHashMap<>();
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        if (accessOrder) {
            move(key, false);
        }
        return super.get(key);
    }

    @Override
    public @Nullable V put(K key, V value) {
        int before = size();
        V previous = super.put(key, value);
        if (size() > before) {
            evict();
        } else if (accessOrder) {
            move(key, false);
        }
        return previous;
    }

    @Override
    public @Nullable V putFirst(K key, V value) {
        return putAtEnd(key, value, true);
    }

    @Override
    public @Nullable V putLast(K key, V value) {
        return putAtEnd(key, value, false);
    }

    private @Nullable V putAtEnd(K key, V value, boolean front) {
        int before = size();
        V previous = super.put(key, value);
        move(key, front);
        if (size() > before) {
            evict();
        }
        return previous;
    }

    private void evict() {
        Map.Entry<K, V> eldest = eldest();
        if (removeEldestEntry(eldest)) {
            remove(eldest.getKey());
        }
    }

    /** Returns whether the first entry is removed after a new one was added. */
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return false;
    }

    @Override
    public SequencedMap<K, V> reversed() {
        return new OrderedView<>(this, true);
    }

    @Override
    public SequencedSet<K> sequencedKeySet() {
        return new OrderedView<>(this, false).sequencedKeySet();
    }

    @Override
    public SequencedCollection<V> sequencedValues() {
        return new OrderedView<>(this, false).sequencedValues();
    }

    @Override
    public SequencedSet<Map.Entry<K, V>> sequencedEntrySet() {
        return new OrderedView<>(this, false).sequencedEntrySet();
    }
}
