package dev.thalweg.undo;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of edits that are undone together: a call, a transaction, or a run of typing. */
final class Step {
    final int transaction;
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

    /**
     * Creates an empty step.
     *
     * @param transaction the number of its transaction, or 0
     */
    Step(int transaction) {
        this.transaction = transaction;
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
        parts.forEach(Part::forget);
        parts.clear();
    }
}
