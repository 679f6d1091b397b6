package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** What the service must keep: the history of the retention time, and what was removed within the grace time. */
final class Kept {
    /** Whether an erasure is running, whose first point is not known yet. */
    boolean erasing;
    /** The points that somebody has tried to name. Only these can be restored without their history. */
    final Set<Integer> named = new HashSet<>();

    private final Oracle oracle;
    /* For each time, the last sequence number. */
    private final TreeMap<Double, Integer> times = new TreeMap<>();
    private int oldest;

    Kept(Oracle oracle) {
        this.oracle = oracle;
    }

    void stored(int sequenceNumber, double time) {
        times.put(time, sequenceNumber);
    }

    /** Returns whether the service may have deleted a point. */
    boolean mayLack(int point) {
        return erasing || point < oldest;
    }

    void erased(int point) {
        oldest = Math.max(oldest, point);
    }

    /** Checks the log after the retention has run. */
    void cleaned(long now, Database database, int head) {
        // Summaries have their time in seconds.
        var expired = times.floorEntry((double) now - Node.RETENTION + 1000);
        oldest = Math.max(oldest, expired == null ? 0 : expired.getValue());
        int stored = database.contents.messages(Node.KEY, oldest, Integer.MAX_VALUE, Integer.MAX_VALUE).size();
        oracle.require(stored == head - oldest, Invariant.HISTORY_IS_KEPT,
                () -> "retention has deleted messages after " + oldest);
    }

    /** Notes that the service may collect what the document has lacked since a time. */
    void release(double time) {
        for (Oracle.Item item : oracle.items()) {
            item.collectable |= !oracle.latest().has(item.name) && item.shownAt <= time;
        }
    }

    boolean mayBeCollected(String name) {
        Oracle.Item item = oracle.item(name);
        return item != null && (item.collectable || erasing);
    }

    /** Checks the service's replica after a collection. */
    void collected(Container replica) {
        for (Oracle.Item item : oracle.items()) {
            oracle.require(item.text == null || item.collectable || View.string(replica, item.text) != null,
                    Invariant.HISTORY_IS_KEPT, () -> "the text of " + item.name + " was collected too early");
        }
    }
}
