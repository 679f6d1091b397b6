package dev.thalweg.ephemeral;

import dev.thalweg.ephemeral.EphemeralStore.Slot;
import java.util.HashMap;
import java.util.Map;

/** Counts the characters of a store's visible entries, in total and for each peer, and enforces limits on both. */
final class EphemeralSpace {
    /* The size of an entry besides its names and value. */
    private static final int ENTRY = 64;

    private final int max;
    private final int maxPeer;
    private final Map<String, Integer> peers = new HashMap<>();
    /* Kept because measuring a value takes as long as encoding it. */
    private final Map<Slot, Integer> sizes = new HashMap<>();
    private int total;
    private boolean closed;

    EphemeralSpace(int max, int maxPeer) {
        this.max = max;
        this.maxPeer = maxPeer;
    }

    private boolean limited() {
        return max < Integer.MAX_VALUE || maxPeer < Integer.MAX_VALUE;
    }

    private static int size(Slot slot, EphemeralEntry entry, int length) {
        return ENTRY + slot.namespace().length() + slot.key().length() + entry.peer().length() + length;
    }

    /** @param length the characters of the value's JSON */
    void add(Slot slot, EphemeralEntry entry, int length) {
        if (limited()) {
            int size = size(slot, entry, length);
            sizes.put(slot, size);
            change(entry.peer(), size);
        }
    }

    void remove(Slot slot, EphemeralEntry entry) {
        Integer size = sizes.remove(slot);
        if (size != null) {
            change(entry.peer(), -size);
        }
    }

    private void change(String peer, int by) {
        total += by;
        if (peers.merge(peer, by, Integer::sum) == 0) {
            peers.remove(peer);
        }
    }

    /** Returns the number of characters, or 0 if there is no limit. */
    int total() {
        return total;
    }

    /** Sets whether changes that take more space are rejected regardless of the limits. */
    void close(boolean value) {
        closed = value;
    }

    /** Returns the limits for an error message. */
    String describe() {
        return max + " characters, or " + maxPeer + " of one peer";
    }

    Plan plan() {
        return new Plan();
    }

    /** Checks a set of changes before they are made. */
    final class Plan {
        private final Map<String, Integer> changes = new HashMap<>();

        void add(Slot slot, EphemeralEntry entry, int length) {
            if (limited()) {
                changes.merge(entry.peer(), size(slot, entry, length), Integer::sum);
            }
        }

        void remove(Slot slot, EphemeralEntry entry) {
            if (limited()) {
                changes.merge(entry.peer(), -sizes.getOrDefault(slot, 0), Integer::sum);
            }
        }

        /** Returns whether the limits hold after the changes. Changes that free space always fit. */
        boolean fits() {
            double sum = 0;
            for (Map.Entry<String, Integer> change : changes.entrySet()) {
                sum += change.getValue();
                if (change.getValue() > 0
                        && (double) peers.getOrDefault(change.getKey(), 0) + change.getValue() > maxPeer) {
                    return false;
                }
            }
            return sum <= 0 || !closed && total + sum <= max;
        }
    }
}
