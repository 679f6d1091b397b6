package dev.thalweg.text;

/**
 * Undo and redo of some of this client's edits of a {@link CollaborativeText}. All edits until {@link #stopCapturing}
 * are one step, and the last 100 steps are kept. What others have written stays. An undo is an ordinary edit, whose
 * origin is this manager.
 *
 * <p>In a service document with the option {@code undoAll}, the steps are those of the document: this manager also
 * undoes edits of other structures, and its steps stay when it is closed.
 */
public interface TextUndo extends AutoCloseable {
    /** Returns whether there is a step to undo. */
    boolean canUndo();

    /** Returns whether there is a step to redo. A recorded edit removes these steps. */
    boolean canRedo();

    /** Ends the current step: later edits are undone separately. */
    void stopCapturing();

    /**
     * Undoes the latest step, and returns whether that had an effect. It has none if other edits have removed or replaced
     * all that the step did. The step is then dropped, and the next call undoes the one before it.
     *
     * @throws IllegalStateException if the text is read-only
     */
    boolean undo();

    /**
     * Redoes the step that was undone last, and returns whether the text has changed.
     *
     * @throws IllegalStateException if the text is read-only
     */
    boolean redo();

    /** Stops recording and removes all steps. */
    @Override
    void close();
}
