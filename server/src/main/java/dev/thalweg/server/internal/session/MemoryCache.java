package dev.thalweg.server.internal.session;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values up to a total size. Above it, those that were used least recently are dropped. Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values, which must not change
 */
public final class MemoryCache<K, V> {
    private record Sized<V>(V value, long bytes) {}

    private final long maxBytes;
    /* The least recently used one first. */
    private final Map<K, Sized<V>> values = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** Creates an empty cache. */
    public MemoryCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a value, or null. */
    public synchronized @Nullable V get(K key) {
        Sized<V> found = values.get(key);
        return found == null ? null : found.value();
    }

    /** Drops a value, if there is one. */
    public synchronized void remove(K key) {
        Sized<V> before = values.remove(key);
        bytes -= before == null ? 0 : before.bytes();
    }

    /** Replaces a value. One whose size in bytes exceeds the limit is not kept, and drops no other. */
    public synchronized void put(K key, V value, long size) {
        remove(key);
        if (size > maxBytes) {
            return;
        }
        values.put(key, new Sized<>(value, size));
        bytes += size;
        for (Iterator<Sized<V>> eldest = values.values().iterator(); bytes > maxBytes;) {
            bytes -= eldest.next().bytes();
            eldest.remove();
        }
    }
}
