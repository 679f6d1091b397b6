package dev.thalweg.dds.sequence.internal;

import java.util.Map;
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

    /** Returns the content that replaces removed units when their removal is reverted. */
    protected abstract Units copy(int start, int end);

    /** Called when the pending edits of some units have gone to those of a content from an index on. */
    protected abstract void replaced(int start, int length, Units others, int otherStart);

    /** Returns whether a unit is a pending copy of one that another client had removed first. */
    public final boolean isSuperseded(int index) {
        Run run = run(index);
        return run != null && run.superseded;
    }

    /** Lets a superseded unit stay after all, together with its neighbours in the copy. */
    public final void keep(int index) {
        for (Run run = run(index); run != null; run = run.original) {
            run.superseded = false;
        }
    }

    /** Returns whether the insertion of a unit is pending. */
    public final boolean isPending(int index) {
        Run run = run(index);
        return run != null && run.pending();
    }

    /** Returns the shown position of the pending copy of a unit, or -1 if it has none. */
    public final int pendingCopy(int index) {
        Run run = run(index);
        Run copy = run == null ? null : run.newest();
        return run == null || copy == null || copy == run || copy.shown == 0 || !copy.pending() ? -1
                : RunTree.shownBefore(copy) + index - run.start;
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
