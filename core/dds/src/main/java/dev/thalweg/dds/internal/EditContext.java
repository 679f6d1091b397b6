package dev.thalweg.dds.internal;

import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Why an edit is made. It reaches the kernel through {@link CurrentEdit}, because the public methods of the data structures
 * have no parameter for it.
 *
 * @param undoes       for an undo or a redo, the sequence number of the edit from which it has started; otherwise 0. It is
 *                     {@link Integer#MAX_VALUE} if that edit is pending. A store keeps it
 * @param reverted     the increment that is undone or redone, unless the undo comes from a store
 * @param yields       whether an undo or a redo keeps the values that have been written since. Fluid's do not
 * @param editorUndoes whether it is an undo from the own stack of an editor, which is no step of the document
 * @param names        for a restore, returns the name of an insertion at a position
 */
public record EditContext(int undoes, @Nullable Undoable reverted, boolean yields, boolean editorUndoes,
        IntFunction<@Nullable Original> names) {
    /** The member with {@link #undoes} in the operations of counters, maps and trees. */
    public static final String UNDOES = "undoes";
    /** The member of the operations of trees and matrices that were made with {@link #yields}. */
    public static final String YIELDS = "yields";

    /** An edit of the application. */
    public static final EditContext ORDINARY = new EditContext(0, null, false, false, position -> null);
    /** An undo or a redo of the document's stacks. */
    public static final EditContext YIELDING = new EditContext(0, null, true, false, ORDINARY.names);
    /** An undo from the own stack of an editor. */
    public static final EditContext EDITOR_UNDO = new EditContext(0, null, false, true, ORDINARY.names);

    /** Returns the context of the insertions of a restore. */
    public static EditContext restoring(IntFunction<@Nullable Original> names) {
        return new EditContext(0, null, false, false, names);
    }

    /** Returns the context of the undo or redo of an increment. */
    public static EditContext reverting(Undoable increment) {
        return new EditContext(increment.start(), increment, false, false, ORDINARY.names);
    }

    EditContext undoing(int sequenceNumber) {
        return sequenceNumber == undoes ? this : new EditContext(sequenceNumber, null, yields, editorUndoes, names);
    }
}
