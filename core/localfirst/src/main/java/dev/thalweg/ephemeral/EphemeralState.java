package dev.thalweg.ephemeral;

import java.util.Map;
import java.util.TreeMap;

/**
 * Entries and tombstones of departed peers: all of a store's, or an update. Merging is idempotent and independent of
 * the order.
 *
 * @param entries the entries by namespace and key
 * @param left the tombstones by peer: all its entries up to this clock are removed
 */
public record EphemeralState(Map<String, Map<String, EphemeralEntry>> entries, Map<String, Integer> left) {
    /** Copies the maps. */
    public EphemeralState {
        Map<String, Map<String, EphemeralEntry>> copy = new TreeMap<>();
        entries.forEach((namespace, keys) -> copy.put(namespace, copy(keys)));
        entries = copy;
        left = copy(left);
    }

    /* TeaVM's copy constructor sorts the entries in new arrays, which is slow for the few that an update has. */
    private static <V> Map<String, V> copy(Map<String, V> map) {
        Map<String, V> copy = new TreeMap<>();
        map.forEach(copy::put);
        return copy;
    }

    /** Returns whether there are no entries and no tombstones. */
    public boolean isEmpty() {
        return entries.isEmpty() && left.isEmpty();
    }
}
