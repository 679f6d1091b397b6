package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.json.JsonObject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The copies of removed units that undos of this client have inserted, for as long as a restore can be concurrent to them.
 * Such a restore inserts the same units.
 */
public final class Reinsertions {
    /**
     * The edits that have inserted and removed the original of a copy.
     *
     * @param insertion null if the copy comes from a store
     */
    private record Origin(@Nullable Stamp insertion, Stamp removal) {}

    /**
     * What waits for a repair.
     *
     * @param own     the copies, tagged with the properties with which they were inserted
     * @param seen    the last sequence number that the restores have seen
     * @param assumed see {@link Restore#assumed}
     */
    record Doubled(Tracked own, Tracked restored, int seen, boolean assumed) {}

    private final Sequence sequence;
    /* By the insertions of the copies, oldest first. */
    private final Map<Stamp, Origin> origins = new LinkedHashMap<>();
    private @Nullable Doubled doubled;
    private @Nullable Restore latest;
    /* The order of the newest edit of a restore that has been noted. */
    private int noted;

    Reinsertions(Sequence sequence) {
        this.sequence = sequence;
    }

    void add(Run tombstone, Stamp copy) {
        forgetExpired();
        tombstone.copy = new SupersededCopies.Copy(copy, -tombstone.start);
        Stamp removal = tombstone.firstRemoval();
        if (removal != null && !copy.expired) {
            origins.put(copy, new Origin(tombstone.insertion, removal));
        }
    }

    /**
     * Notes an edit of an undo that comes from a store.
     *
     * @param removedAt see {@link dev.thalweg.dds.internal.Restores#undoes}
     */
    public void addStored(Stamp edit, int removedAt) {
        edit.undoes = removedAt;
        if (edit.edit instanceof SequenceEdit.Insert) {
            Stamp removal = new Stamp(null, 0);
            removal.sequenceNumber = removedAt;
            origins.put(edit, new Origin(null, removal));
            if (edit.size() > 0) {
                sequence.superseded.findOriginals(edit, removedAt);
            }
        }
    }

    private void forgetExpired() {
        while (!origins.isEmpty()) {
            Stamp oldest = origins.keySet().iterator().next();
            if (oldest.size() > 0) {
                break;
            }
            origins.remove(oldest);
        }
    }

    /** Returns whether no copy needs a repair, now or after a later restore. */
    public boolean isEmpty() {
        forgetExpired();
        return origins.isEmpty() && doubled == null;
    }

    /**
     * Called after each operation of a restore has been applied.
     *
     * @return whether {@link #repair} must be called once this client has caught up
     */
    public boolean received(Restore restore, int sequenceNumber) {
        if (restore != latest) {
            latest = restore;
            origins.forEach((copy, origin) -> {
                if (restore.isConcurrentTo(copy.sequenceNumber) && restore.reverts(removalOf(origin, restore))
                        && (origin.insertion != null || isShown(copy))) {
                    tag(copy, waiting(restore).own);
                }
            });
        }
        Doubled found = doubled;
        if (found == null) {
            return false;
        }
        int before = noted;
        for (int i = sequence.window.size() - 1; i >= 0; i--) {
            Stamp stamp = sequence.window.get(i);
            if (stamp.sequenceNumber != sequenceNumber || stamp.order <= before) {
                break;
            }
            noted = Math.max(noted, stamp.order);
            tag(stamp, found.restored);
        }
        return true;
    }

    /* After an undo, a redo and another undo, the restore may know only the first removal. */
    private int removalOf(Origin origin, Restore restore) {
        Origin known = origin;
        while (restore.isConcurrentTo(known.removal.sequenceNumber) && origins.containsKey(known.insertion)) {
            known = origins.getOrDefault(known.insertion, known);
        }
        return known.removal.sequenceNumber;
    }

    /* A store does not say which removed copies a later undo has replaced. */
    private static boolean isShown(Stamp copy) {
        for (Run run : copy.inOrder()) {
            if (run.shown > 0) {
                return true;
            }
        }
        return false;
    }

    private Doubled waiting(Restore restore) {
        if (doubled == null) {
            SequenceEdit insertion = new SequenceEdit.Insert(0, "", 0, JsonObject.EMPTY);
            doubled = new Doubled(Tracked.remote(sequence, insertion, false),
                    Tracked.remote(sequence, insertion, false), restore.to, restore.assumed);
        } else if (doubled.assumed && !restore.assumed) {
            doubled = new Doubled(doubled.own, doubled.restored, doubled.seen, false);
        }
        return doubled;
    }

    private static void tag(Stamp stamp, Tracked set) {
        if (stamp.edit instanceof SequenceEdit.Insert insert) {
            for (Run run : stamp.inOrder()) {
                if (set.tagOf(run) == null) {
                    set.tag(run, insert.properties());
                }
            }
        }
    }

    /**
     * Passes on each range in which restores may have doubled copies, in order.
     *
     * @param then runs afterwards, while the ranges are still valid
     */
    public void repair(Listener<DoubledRange> visitor, Runnable then) {
        Doubled found = doubled;
        doubled = null;
        latest = null;
        if (found == null) {
            then.run();
            return;
        }
        try {
            List<Run> copies = found.own.inOrder();
            copies.removeIf(run -> run.copy != null);
            Set<Run> remaining = new HashSet<>(copies);
            for (Run run : copies) {
                if (remaining.contains(run)) {
                    visitor.on(new DoubledRange(sequence, found, run, remaining));
                }
            }
            then.run();
        } finally {
            found.own.release();
            found.restored.release();
        }
    }
}
