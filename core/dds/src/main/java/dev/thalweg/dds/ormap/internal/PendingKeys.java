package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.HidingMap;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** This client's pending operations, indexed by key. */
final class PendingKeys {
    private static final class OfKey {
        final ArrayDeque<OrMapOperation> removals = new ArrayDeque<>(2);
        int count;
    }

    private final Map<String, OfKey> keys = new HashMap<>();

    boolean has(String key) {
        return keys.containsKey(key);
    }

    int size() {
        int size = 0;
        for (OfKey ofKey : keys.values()) {
            size += ofKey.count;
        }
        return size;
    }

    void add(OrMapOperation operation) {
        OfKey ofKey = keys.computeIfAbsent(operation.key(), key -> new OfKey());
        ofKey.count++;
        if (operation instanceof OrMapOperation.Remove) {
            ofKey.removals.addLast(operation);
        }
    }

    /** Removes the oldest or the newest operation. Two operations may be equal, so they are compared by identity. */
    void remove(OrMapOperation operation) {
        OfKey ofKey = keys.get(operation.key());
        if (ofKey == null || --ofKey.count == 0) {
            keys.remove(operation.key());
        } else if (ofKey.removals.peekFirst() == operation) {
            ofKey.removals.removeFirst();
        } else if (ofKey.removals.peekLast() == operation) {
            ofKey.removals.removeLast();
        }
    }

    /** Returns whether an equal removal is pending. */
    boolean hasRemoval(OrMapOperation removal) {
        OfKey ofKey = keys.get(removal.key());
        if (ofKey != null) {
            for (OrMapOperation operation : ofKey.removals) {
                if (same(operation, removal)) {
                    return true;
                }
            }
        }
        return false;
    }

    /* Equal states have equal JSON, and there is rarely more than one removal to compare. */
    private static boolean same(OrMapOperation one, OrMapOperation other) {
        return one.toJson().toJson().equals(other.toJson().toJson());
    }

    /** Returns whether pending removals will remove a key in its current state. */
    /* A removal contains all dots that the key had then. So the newest one has all that remain of the earlier ones. */
    boolean willRemove(String key, HidingMap<OrMapValue> seen) {
        OfKey ofKey = keys.get(key);
        OrMapOperation newest = ofKey == null ? null : ofKey.removals.peekLast();
        if (newest == null) {
            return false;
        }
        List<Dot> dots = seen.dots(key);
        for (Dot dot : dots) {
            if (!newest.delta().context().contains(dot)) {
                return false;
            }
        }
        return !dots.isEmpty();
    }
}
