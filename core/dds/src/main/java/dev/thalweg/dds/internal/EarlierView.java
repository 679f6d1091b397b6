package dev.thalweg.dds.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/**
 * What a DDS has shown, with its pending operations, before a message of another client. It is created before the message
 * is applied to the DDS, read when the message is complete, and then closed. It keeps only what the message erases.
 */
public interface EarlierView {
    /** A kernel that has such views. */
    interface Source {
        /** Begins to note what the message with a sequence number erases in the DDS that has this kernel. */
        EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber);
    }

    /** Receives erased values. */
    @FunctionalInterface
    interface Erased {
        /** Called with a value, and with the one that is in its place now, if that is known. */
        void accept(JsonValue before, @Nullable JsonValue now);
    }

    /** Passes on the values that the message has deleted or replaced. Those that cannot contain a handle may be left out. */
    void findErased(Erased found);

    /** Returns a summary of a DDS with this content and no history. It may have values that the message has added. */
    SummaryNode.Tree summarize();

    /** Stops noting what is erased. */
    default void close() {}
}
