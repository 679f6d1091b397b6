package dev.thalweg.dds.ormap;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** A change of the visible state of a {@link SharedOrMap}. */
public sealed interface OrMapEvent extends ChannelEvent {
    /** Returns the key. */
    String key();

    /**
     * A key was added.
     *
     * @param value its count or its value; a JSON null if the value was never set
     * @param local whether this client caused the change
     */
    record Opened(String key, JsonValue value, boolean local) implements OrMapEvent {}

    /**
     * The count of a key has changed.
     *
     * @param amount   the difference; after a rollback, the negated increment
     * @param newValue the new visible count
     * @param local    whether this client caused the change
     */
    record Tallied(String key, long amount, long newValue, boolean local) implements OrMapEvent {}

    /**
     * The value of a key was set, or a write was taken back.
     *
     * @param value    a JSON null if the first value was taken back
     * @param previous the previous value, or null if it was never set
     * @param local    whether this client caused the change
     */
    record Written(String key, JsonValue value, @Nullable JsonValue previous, boolean local) implements OrMapEvent {}

    /**
     * This client's pending removal of a key has begun, or has ended without removing the key, because it was rolled
     * back or another client added the key concurrently.
     *
     * @param striking whether a removal is pending
     * @param local    whether this client caused the change
     */
    record Striking(String key, boolean striking, boolean local) implements OrMapEvent {}

    /**
     * A key was removed. Its count or value is retained in case the key is added again.
     *
     * @param local whether this client caused the change
     */
    record Removed(String key, boolean local) implements OrMapEvent {}
}
