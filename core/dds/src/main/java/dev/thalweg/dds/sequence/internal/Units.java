package dev.thalweg.dds.sequence.internal;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of an insertion whose units have an identity: their index in it. Data can be attached to them, and
 * {@link Positions#position} finds them wherever they are.
 */
public abstract class Units {
    /* Most contents are never split, and need no map. */
    private @Nullable Run only;
    private @Nullable TreeMap<Integer, Run> runs;

    /** Creates a content that is in no sequence yet. */
    protected Units() {}

    /** Called when units have left the sequence for good. */
    protected abstract void forgotten(int start, int end);

    /** Returns whether removed units must not be forgotten yet. */
    protected abstract boolean isNeeded(int start, int end);

    /** Returns the content that replaces removed units when their removal is reverted. */
    protected abstract Units copy(int start, int end);

    /** Called when the pending edits of some units have gone to those of a content from an index on. */
    protected abstract void replaced(int start, int length, Units others, int otherStart);

    /** Returns whether a unit is a pending copy of one that another client had removed first. */
    public final boolean isSuperseded(int index) {
        Run run = run(index);
        return run != null && run.superseded;
    }

    /** Returns whether a pending undo of this client removes a unit. */
    public final boolean isBeingUndone(int index) {
        Run run = run(index);
        for (Link link = run == null ? null : run.removals; link != null; link = link.next) {
            if (link.stamp.pending() && link.stamp.undoes) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the nearest run of which a unit is a copy, or null.
     *
     * @param returning whether only runs count that an undo of this client can bring back
     */
    public final @Nullable Run originalOf(int index, boolean returning) {
        Run run = run(index);
        do {
            run = run == null ? null : run.original;
        } while (run != null && returning && !mayReturn(run));
        return run;
    }

    /** Lets a copy stay although its original was removed, together with its neighbours in the copy. */
    public final void keep(int index) {
        for (Run run = run(index); run != null; run = run.original) {
            run.superseded = false;
            run.written = true;
        }
    }

    /** Returns the run with the latest copy of a unit, or null if it has none. */
    public final @Nullable Run copyOf(int index) {
        Run run = run(index);
        return run == null || run.copy == null ? null : run.newest();
    }

    /** Returns the index of a unit in its run. */
    public final int offset(int index) {
        return index - Objects.requireNonNull(run(index)).start;
    }

    /** Returns whether a unit was inserted after a sequence number. */
    public final boolean isNewer(int index, int sequenceNumber) {
        Run run = run(index);
        return run != null && run.insertion.sequenceNumber > sequenceNumber;
    }

    /** Returns whether a unit has no copy from the time up to a sequence number. */
    public final boolean returnsAfter(int index, int sequenceNumber) {
        Run run = run(index);
        return run != null && (run.copy == null ? Stamp.PENDING : run.copy.insertion.sequenceNumber) > sequenceNumber;
    }

    /** Returns the sequence number of the removal of a unit, or the highest integer if none has been sequenced. */
    public final int removedAt(int index) {
        Run run = run(index);
        return run == null ? 0 : run.removedAt();
    }

    /** Returns whether an undo of this client can bring back a unit. */
    public final boolean mayReturn(int index) {
        Run run = run(index);
        return run != null && mayReturn(run);
    }

    private static boolean mayReturn(Run run) {
        return run.shown == 0 && !run.removedByOthers && Tracked.current(run.tags) != null;
    }

    /** Returns whether a tombstone has data that an undo in another sequence needs. */
    static boolean isNeeded(Run run) {
        return run.content instanceof Units units && units.isNeeded(run.start, run.start + run.length);
    }

    /** Notes a new run, or the second part of one. */
    static void added(Run run) {
        if (run.content instanceof Units units) {
            if (units.only == null && units.runs == null) {
                units.only = run;
                return;
            }
            if (units.runs == null) {
                units.runs = new TreeMap<>();
            }
            if (units.only != null) {
                units.runs.put(units.only.start, units.only);
                units.only = null;
            }
            units.runs.put(run.start, run);
        }
    }

    static void removed(Run run) {
        if (run.content instanceof Units units) {
            units.only = null;
            if (units.runs != null) {
                units.runs.remove(run.start);
            }
            units.forgotten(run.start, run.start + run.length);
        }
    }

    /** Returns the run with a unit, or null if it is forgotten. */
    final @Nullable Run run(int index) {
        Map.Entry<Integer, Run> entry = runs == null ? null : runs.floorEntry(index);
        Run run = entry == null ? only : entry.getValue();
        return run != null && index < run.start + run.length ? run : null;
    }
}
