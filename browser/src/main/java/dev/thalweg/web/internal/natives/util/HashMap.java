package dev.thalweg.web.internal.natives.util;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A smaller implementation of {@link java.util.HashMap}. It iterates in insertion order, so that {@link LinkedHashMap}
 * can share it.
 */
// The signatures of java.util have no nullness annotations.
@SuppressWarnings("NullAway")
public class HashMap<K, V> extends AbstractMap<K, V> {
    /*
     * Entries are in a hash table with chaining, and in a circular, doubly linked list in insertion order. The sentinel
     * `ends` is not part of the map: its successor is the first entry, its predecessor the last. Many maps stay
     * empty, so the table is null until the first entry.
     */
    private Entry<K, V>[] table;
    private final Entry<K, V> ends = new Entry<>(null, null, 0);
    private int size;

    private static final class Entry<K, V> extends SimpleEntry<K, V> {
        /* Spares a search the other keys of its slot, and a larger table all of them. */
        private final int code;
        private @Nullable Entry<K, V> nextInSlot;
        private Entry<K, V> before = this;
        private Entry<K, V> after = this;

        Entry(K key, V value, int code) {
            super(key, value);
            this.code = code;
        }
    }

    /** Creates an empty map. */
    public HashMap() {}

    /** Creates an empty map and ignores the capacity. */
    public HashMap(int capacity) {}

    /** Creates an empty map and ignores the parameters. */
    public HashMap(int capacity, float loadFactor) {}

    /** Creates a copy. */
    public HashMap(Map<? extends K, ? extends V> map) {
        putAll(map);
    }

    /** Creates an empty map and ignores the size. */
    public static <K, V> HashMap<K, V> newHashMap(int size) {
        return new HashMap<>();
    }

    @SuppressWarnings("unchecked") // an array has no parameters
    private static <K, V> Entry<K, V>[] table(int length) {
        return (Entry<K, V>[]) new Entry<?, ?>[length];
    }

    private int slot(int code) {
        return (code ^ code >>> 16) & table.length - 1;
    }

    private @Nullable Entry<K, V> find(@Nullable Object key) {
        return size == 0 ? null : find(key, Objects.hashCode(key));
    }

    private @Nullable Entry<K, V> find(@Nullable Object key, int code) {
        Entry<K, V> entry = table[slot(code)];
        while (entry != null && (entry.code != code || !Objects.equals(entry.getKey(), key))) {
            entry = entry.nextInSlot;
        }
        return entry;
    }

    private void link(Entry<K, V> entry) {
        int slot = slot(entry.code);
        entry.nextInSlot = table[slot];
        table[slot] = entry;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return find(key) != null;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        Entry<K, V> entry = find(key);
        return entry == null ? null : entry.getValue();
    }

    @Override
    public @Nullable V put(K key, V value) {
        if (table == null) {
            table = table(8);
        }
        int code = Objects.hashCode(key);
        Entry<K, V> entry = find(key, code);
        if (entry != null) {
            return entry.setValue(value);
        }
        if (size++ == table.length) {
            table = table(2 * table.length);
            for (Entry<K, V> each = ends.after; each != ends; each = each.after) {
                link(each);
            }
        }
        entry = new Entry<>(key, value, code);
        link(entry);
        insert(entry, ends.before);
        return null;
    }

    private static <K, V> void insert(Entry<K, V> entry, Entry<K, V> previous) {
        entry.before = previous;
        entry.after = previous.after;
        previous.after.before = entry;
        previous.after = entry;
    }

    final Map.Entry<K, V> eldest() {
        return ends.after;
    }

    /** Moves the entry of a key, if there is one, to an end of the order. */
    final void move(@Nullable Object key, boolean toFront) {
        Entry<K, V> entry = find(key);
        if (entry != null) {
            entry.before.after = entry.after;
            entry.after.before = entry.before;
            insert(entry, toFront ? ends : ends.before);
        }
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        Entry<K, V> gone = find(key);
        if (gone == null) {
            return null;
        }
        size--;
        gone.before.after = gone.after;
        gone.after.before = gone.before;
        int slot = slot(gone.code);
        Entry<K, V> entry = table[slot];
        if (entry == gone) {
            table[slot] = gone.nextInSlot;
        } else {
            while (entry.nextInSlot != gone) {
                entry = entry.nextInSlot;
            }
            entry.nextInSlot = gone.nextInSlot;
        }
        return gone.getValue();
    }

    @Override
    public void clear() {
        table = null;
        size = 0;
        ends.before = ends;
        ends.after = ends;
    }

    @Override
    public Set<K> keySet() {
        return new View<>(Map.Entry::getKey) {
            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(@Nullable Object key) {
                int before = size;
                HashMap.this.remove(key);
                return size < before;
            }
        };
    }

    @Override
    public Collection<V> values() {
        return new AbstractCollection<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<V> iterator() {
                return iterate(Map.Entry::getValue, false);
            }
        };
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new View<>(entry -> entry);
    }

    /** Maps an entry to the element of a view. */
    interface Part<K, V, T> {
        T of(Map.Entry<K, V> entry);
    }

    private class View<T> extends AbstractSet<T> {
        private final Part<K, V, T> part;

        View(Part<K, V, T> part) {
            this.part = part;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<T> iterator() {
            return iterate(part, false);
        }
    }

    final <T> Iterator<T> iterate(Part<K, V, T> part, boolean backwards) {
        return new Iterator<>() {
            private Entry<K, V> at = ends;

            @Override
            public boolean hasNext() {
                return (backwards ? at.before : at.after) != ends;
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                at = backwards ? at.before : at.after;
                return part.of(at);
            }

            @Override
            public void remove() {
                HashMap.this.remove(at.getKey());
            }
        };
    }
}
