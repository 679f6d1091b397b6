package dev.thalweg.text.internal;

import org.jspecify.annotations.Nullable;

/** The undo stack of a whole document. */
public interface DocumentUndo {
    /** Returns whether the undo managers of the text use this stack in place of their own steps. */
    boolean isShared();

    /**
     * Runs one edit of the text. In a transaction, it always belongs to the step of that.
     *
     * @param group consecutive edits with the same object are one step; null for an edit that is not recorded
     */
    void record(@Nullable Object group, Runnable edit);

    /** Returns whether there is a step to undo, or to redo. */
    boolean canRevert(boolean redo);

    /** Undoes or redoes one step, and returns whether that had an effect. */
    boolean revert(boolean redo);
}
