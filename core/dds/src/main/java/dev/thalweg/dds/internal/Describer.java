package dev.thalweg.dds.internal;

import dev.thalweg.dds.SharedObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells a {@link ChangeSink} what sequenced operations do to one data structure that has no pending ones. */
public interface Describer {
    /** A kernel whose events do not say enough to describe its changes. */
    interface Source {
        /** Starts to describe the changes of the data structure that has this kernel. Called at most once. */
        Describer describe(SharedObject<?, ?> object, ChangeSink sink);
    }

    /** Returns whether an operation only holds the place of a later one, and so cannot change anything. */
    default boolean isPlaceholder(ChannelOperation operation) {
        return false;
    }

    /** Returns the label of the collection if an operation edits nothing but an interval, or else null. */
    default @Nullable String intervalLabel(ChannelOperation operation) {
        return null;
    }

    /** Returns the identifiers of the nodes above a place that {@link ChangeSink#stored} has named. */
    default List<String> identifiers(Object place) {
        return List.of();
    }

    /** Reports what has not been reported yet. Called after a batch that has an operation for the structure. */
    default void finish() {}

    /** Reports the whole content, as if one edit had added it to an empty structure. */
    void content(ChangeSink to);
}
