package dev.thalweg.dds.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of a DDS whose operations contain positions. Another replica can restore them if it shows the same
 * content, whatever its history is.
 */
public interface PositionalKernel {
    /** Rewrites the operations that were made for one state, in their order, for another one. */
    @FunctionalInterface
    interface Translation {
        /** Returns the next operation with the positions of the other state. */
        JsonValue apply(JsonValue contents) throws ProtocolException;
    }

    /** Returns a structure's state for comparisons. Unlike its snapshot, it has the types of the nodes of a tree. */
    static JsonValue comparable(SharedObject<?, ?> object) {
        return ChannelDriver.positional(object) instanceof RepeatingKernel tree ? tree.typedSnapshot()
                : object.snapshot();
    }

    /**
     * Forgets the recent edits, which contain what they have erased, if all clients have seen all of them. Otherwise
     * only the next operation would, and there may be none.
     *
     * @return whether there were such edits, so that the summary has changed
     */
    boolean forgetEdits(int minimumSequenceNumber);

    /**
     * Forgets the edits up to a sequence number, also if there are later ones. No further operation may refer to an
     * earlier state. A kernel that does so when it prepares a summary need not implement this.
     */
    default void forgetEditsUntil(int sequenceNumber) {}

    /**
     * Sets what is called when a pending edit hides what another client has inserted. The others may not take that for
     * hidden in this client's later operations, so these must wait for the acknowledgement, and be resubmitted then.
     */
    default void onHiddenInsertion(Runnable hidden) {}

    /** Begins to look for what has been deleted so far in later operations. Returns null if they cannot contain it. */
    default @Nullable RepeatedContent watchRepetitions() {
        return null;
    }

    /**
     * From now on, also resubmits the edits of content that a later pending edit removes. A store has only what is
     * resubmitted, and the service may reject the removal.
     */
    default void keepHiddenEdits() {}

    /**
     * Returns whether it is certain that the operations of a batch are far from all that other clients have removed or
     * brought back concurrently, and that the content which they bring back is far from all concurrent edits.
     */
    default boolean isApart(List<JsonValue> batch, String clientId, int reference) throws ProtocolException {
        return false;
    }

    /** Notes the present state for {@link #translationFrom}. */
    default void mark() {}

    /**
     * Compares this replica with one that was {@linkplain #mark marked} in the same state, and has applied the same
     * edits since, but in another order relative to concurrent ones.
     *
     * @return null if more differs than the order of the content
     */
    default @Nullable Translation translationFrom(PositionalKernel original) {
        return null;
    }
}
