package dev.thalweg.undo;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of edits that are undone together: a call, a transaction, a run of typing, or what the application has chosen. */
/*
 * An acknowledged write to a key, a cell or a field replaces the step's previous write there, until the step is first
 * undone. Pending writes stay apart, because the service can reject each. A tree replaces them with its next edit or
 * undo. In a tree, no write is replaced across another kind of edit, or if the step has edited inside its value. In a
 * matrix, none is replaced across an edit of rows or columns.
 *
 * The undo of the acknowledged edits is one batch. The undo of each pending edit is a batch of its own, which is withdrawn
 * if the edit is rejected.
 */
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

    /**
     * Returns the parts in the order of an undo or a redo, divided into the batches of that. Each pending turn has its own: if
     * the service rejects the turn, the batch that undoes it is withdrawn as a whole.
     */
    List<List<Part>> batches(boolean revert, int oldestPending) {
        List<List<Part>> batches = new ArrayList<>();
        List<Part> batch = new ArrayList<>();
        int previous = 0;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(revert ? parts.size() - 1 - i : i);
            int number = turn > 0 && part.batch >= oldestPending ? part.batch : 0;
            if (i > 0 && number != previous) {
                batches.add(batch);
                batch = new ArrayList<>();
            }
            previous = number;
            batch.add(part);
        }
        batches.add(batch);
        return batches;
    }

    /** Moves the parts that an undo or a redo has reached to a new step, and returns that. */
    Step split(boolean revert, int count) {
        Step moved = new Step(0);
        moved.undone = revert;
        moved.turn = turn;
        List<Part> all = new ArrayList<>(parts);
        parts.clear();
        for (int i = 0; i < all.size(); i++) {
            ((revert ? i >= all.size() - count : i < count) ? moved : this).parts.add(all.get(i));
        }
        return moved;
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
