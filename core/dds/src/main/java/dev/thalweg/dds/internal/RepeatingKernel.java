package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.function.Predicate;

/**
 * The kernel of a DDS in which a concurrent operation can cancel an edit, as a schema change does in a tree. The edit
 * then stays pending, and is made again when the pending operations are resubmitted.
 */
public interface RepeatingKernel extends PositionalKernel {
    /**
     * Keeps cancelled edits from now on. Without this call they are lost, as in Fluid's clients.
     *
     * @param cancelled called when pending edits were cancelled. No operation may be sent from then on until all
     *                  pending ones have been resubmitted
     */
    void keepCancelledEdits(Runnable cancelled);

    /** Returns the visible state with the types that the snapshot leaves out. */
    JsonValue typedSnapshot();

    /** Gives a submitted operation a number that only the operations of its batch have. */
    void setBatch(ChannelOperation operation, int batch);

    /** Returns whether an acknowledged operation has had no effect, and must be resubmitted before all later ones. */
    boolean mustRepeat(ChannelOperation operation);

    /**
     * Sets the form in which another client has sent a restored operation. It is acknowledged next, and need not be the
     * oldest pending one.
     */
    void sentAs(ChannelOperation operation, JsonValue contents);

    /**
     * Does a part of the work of resubmitting the pending operations, without any visible effect. The work is lost if a
     * message is processed before they are resubmitted.
     *
     * @param more receives each operation that will be resubmitted, and returns whether to continue now
     * @return false if {@code more} has, so that this method should be called again
     */
    boolean prepareResubmission(Predicate<JsonValue> more);

    /** Returns whether the operations of a resubmission are only encoded when they are read, as after a rejection. */
    boolean encodesLazily();

    /** The same as {@link dev.thalweg.dds.internal.Kernel#resubmit}. */
    ChannelOperation resubmit(ChannelOperation operation);
}
