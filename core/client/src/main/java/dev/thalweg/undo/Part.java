package dev.thalweg.undo;

import dev.thalweg.undo.UndoOutcome.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a step: its effect on one key, subdirectory or counter. */
abstract class Part {
    final Tracker<?> tracker;
    final String what;
    /** The number of the batch with its edit. */
    final int batch;
    /** Whether its edit, or an undo or redo of it, was withdrawn. */
    boolean withdrawn;
    /** See {@link Step#supersede}. */
    boolean superseded;

    Part(Tracker<?> tracker, String what) {
        this.tracker = tracker;
        this.what = what;
        batch = tracker.manager.submissions.current();
    }

    /**
     * Undoes the part.
     *
     * @param back receives actions that restore the tracker's state if the undo fails
     * @return why the part was skipped, or null
     */
    @Nullable
    abstract Reason revert(List<Runnable> back);

    /**
     * Redoes the part.
     *
     * @param back receives actions that restore the tracker's state if the redo fails
     * @return why the part was skipped, or null
     */
    @Nullable
    abstract Reason reapply(List<Runnable> back);

    /** Returns whether the part must leave the stacks. */
    boolean isWithdrawn() {
        return withdrawn;
    }

    /** Returns whether a restore has reverted the part. Writes to keys need not say so: they are overwritten then. */
    boolean isBlocked() {
        return false;
    }

    /** Called when the operation of a {@link PendingPart} is no longer pending, if its step {@link Step#compacts}. */
    void completed(Step step) {}

    /** Called when the part's step has been removed from the undo and redo stacks. */
    void forget() {}
}
