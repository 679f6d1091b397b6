package dev.thalweg.undo;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of edits that are undone together: a call, a transaction, a run of typing, or what the application has chosen. */
final class Step {
    /** The number of its latest transaction, or 0. */
    int transaction;
    /** Counts the edits that have joined it while it was open. The service can reject each of them by itself. */
    int turn;
    /** Whether it has been open, and has not been undone. Its acknowledged writes then replace the earlier ones. */
    boolean compacts;
    final List<Part> parts = new ArrayList<>();
    /** What the edits of an editor or a call must have in common to join this step, or null if none can. */
    @Nullable
    Object group;
    /** Whether the step is a restore of the document. */
    boolean restore;
    /** Whether the step has been undone. */
    boolean undone;
    /** Whether the step has been removed from the undo and redo stacks. */
    boolean forgotten;
    /** Whether that is final. Until then, the rollback of a transaction can bring it back. */
    boolean released;
    private int superseded;

    /**
     * Creates an empty step.
     *
     * @param transaction the number of its transaction, or 0
     */
    Step(int transaction) {
        this.transaction = transaction;
    }

    /** Returns the step of an edit that stays off the stacks. */
    static Step offStack() {
        Step step = new Step(0);
        step.forget();
        return step;
    }

    /** Notes that a later part undoes all that one would. Such parts are removed together, in constant time for each. */
    void supersede(Part part) {
        part.superseded = true;
        if (++superseded * 2 > parts.size()) {
            removeSuperseded();
        }
    }

    /** Compacts the step for the last time. Pending undos refer to its parts from now on. */
    void seal() {
        if (compacts) {
            new ArrayList<>(parts).forEach(part -> part.tracker.compact());
            removeSuperseded();
            compacts = false;
        }
    }

    private void removeSuperseded() {
        List<Part> all = new ArrayList<>(parts);
        parts.clear();
        superseded = 0;
        for (Part part : all) {
            if (part.superseded) {
                part.forget();
            } else {
                parts.add(part);
            }
        }
    }

    /** Returns whether restores have reverted all of the step. */
    boolean isBlocked() {
        for (Part part : parts) {
            if (!part.isBlocked()) {
                return false;
            }
        }
        return !parts.isEmpty();
    }

    /** Returns whether the user has edited one of some channels in this step. */
    boolean edits(List<?> channels) {
        for (Part part : parts) {
            if (channels.contains(part.tracker.channel)) {
                return !restore;
            }
        }
        return false;
    }

    /** Marks the step as removed from the undo and redo stacks and releases its parts. */
    void forget() {
        forgotten = true;
        released = true;
        compacts = false;
        parts.forEach(Part::forget);
        parts.clear();
    }
}
