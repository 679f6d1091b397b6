package dev.thalweg.replication.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** PendingWrites that wait for acknowledgements, by key. */
final class PendingWrites {
    private final Map<String, List<Write>> waiting = new HashMap<>();

    private record Write(int change, PendingCall quorum) {}

    /**
     * Adds a write.
     *
     * @param change the number of the change
     */
    void add(String key, int change, PendingCall quorum) {
        waiting.computeIfAbsent(key, name -> new ArrayList<>()).add(new Write(change, quorum));
    }

    /** Called when a node has applied the changes of a key up to a number, or has found them deleted. */
    void acknowledged(String node, String key, int change, boolean deleted) {
        List<Write> writes = waiting.get(key);
        if (writes == null) {
            return;
        }
        for (Write write : new ArrayList<>(writes)) {
            if (write.change <= change) {
                write.quorum.deleted |= deleted;
                write.quorum.answered(node);
            }
        }
    }

    /** Removes the completed writes of a key. */
    void forget(String key) {
        List<Write> writes = waiting.get(key);
        if (writes != null) {
            writes.removeIf(write -> write.quorum.isOver());
            if (writes.isEmpty()) {
                waiting.remove(key);
            }
        }
    }

    /** Removes all writes. */
    void clear() {
        waiting.clear();
    }
}
