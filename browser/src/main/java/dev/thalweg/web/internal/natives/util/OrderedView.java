package dev.thalweg.web.internal.natives.util;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link LinkedHashMap} in one of its two directions. */
@SuppressWarnings("NullAway") // The signatures of java.util have no nullness annotations.
final class OrderedView<K, V> extends AbstractMap<K, V> implements SequencedMap<K, V> {
    private final LinkedHashMap<K, V> map;
    private final boolean backwards;

    OrderedView(LinkedHashMap<K, V> map, boolean backwards) {
        this.map = map;
        this.backwards = backwards;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return map.containsKey(key);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return map.get(key);
    }

    @Override
    public @Nullable V put(K key, V value) {
        return map.put(key, value);
    }

    @Override
    public @Nullable V putFirst(K key, V value) {
        return backwards ? map.putLast(key, value) : map.putFirst(key, value);
    }

    @Override
    public @Nullable V putLast(K key, V value) {
        return reversed().putFirst(key, value);
    }

    @Override
    public OrderedView<K, V> reversed() {
        return new OrderedView<>(map, !backwards);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return sequencedEntrySet();
    }

    @Override
    public SequencedSet<K> sequencedKeySet() {
        return new Elements<>(Map.Entry::getKey);
    }

    @Override
    public SequencedSet<Map.Entry<K, V>> sequencedEntrySet() {
        return new Elements<>(entry -> entry);
    }

    @Override
    public SequencedCollection<V> sequencedValues() {
        return new Values();
    }

    private final class Elements<T> extends AbstractSet<T> implements SequencedSet<T> {
        private final HashMap.Part<K, V, T> part;

        Elements(HashMap.Part<K, V, T> part) {
            this.part = part;
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public Iterator<T> iterator() {
            return map.iterate(part, backwards);
        }

        @Override
        public SequencedSet<T> reversed() {
            return OrderedView.this.reversed().new Elements<>(part);
        }
    }

    private final class Values extends AbstractCollection<V> implements SequencedCollection<V> {
        @Override
        public int size() {
            return map.size();
        }

        @Override
        public Iterator<V> iterator() {
            return map.iterate(Map.Entry::getValue, backwards);
        }

        @Override
        public SequencedCollection<V> reversed() {
            return OrderedView.this.reversed().sequencedValues();
        }
    }
}
