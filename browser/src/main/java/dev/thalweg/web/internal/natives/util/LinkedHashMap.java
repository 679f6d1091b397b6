package dev.thalweg.web.internal.natives.util;

import java.util.Map;

/** Equal to {@link HashMap}, which already iterates in insertion order. */
public class LinkedHashMap<K, V> extends HashMap<K, V> {
    /** Creates an empty map. */
    public LinkedHashMap() {}

    /** Creates an empty map and ignores the capacity. */
    public LinkedHashMap(int capacity) {}

    /** Creates an empty map and ignores the parameters. */
    public LinkedHashMap(int capacity, float loadFactor) {}

    /** Creates a copy. */
    public LinkedHashMap(Map<? extends K, ? extends V> map) {
        super(map);
    }
}
