package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kernel of a DDS whose operations can destroy the edits of other clients. */
public interface RemovingKernel {
    /** Reports the effects of a pending operation on the sequenced state. */
    void describe(ChannelOperation operation, Effects effects);

    /** Does the same for some pending operations, oldest first, as if there were no others. */
    default void describe(List<Effects.Of> pending) {
        pending.forEach(each -> describe(each.operation(), each.effects()));
    }

    /** Reports the effects of another client's operation, now or while it is applied, which happens next. */
    default void receiving(ChannelOperation operation, Effects effects) {
        describe(operation, effects);
    }

    /** Returns the content with the effects of the pending operations, or null if its snapshot has them. */
    default @Nullable JsonValue expected() {
        return null;
    }

    /** Adds the identifiers of the nodes that it has after the pending operations. */
    default void addIdentifiers(Set<String> identifiers) {}

    /** Adds the identifiers of the nodes that a pending operation puts somewhere. */
    default void addIdentifiers(ChannelOperation operation, Set<String> identifiers) {}

    /** Returns what a pending operation removes. An operation that repeats it has equal targets. */
    List<Object> targets(ChannelOperation operation);
}
