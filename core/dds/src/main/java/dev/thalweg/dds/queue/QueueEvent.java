package dev.thalweg.dds.queue;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * A change of a {@link ConsensusQueue}. All events except {@link LocalReleased} and {@link Aborted} result from
 * sequenced operations.
 */
public sealed interface QueueEvent extends ChannelEvent {

    /**
     * An item was added to the end of the queue.
     *
     * @param returnedFrom the acquisition from which the item returned, or null for a new item
     */
    record Added(JsonValue value, @Nullable String returnedFrom, boolean local) implements QueueEvent {
        /** Returns whether this is a new item. */
        public boolean newlyAdded() {
            return returnedFrom == null;
        }
    }

    /**
     * A client acquired the first item.
     *
     * @param clientId the client, or null in a detached document
     */
    record Acquired(String acquireId, JsonValue value, @Nullable String clientId,
            boolean local) implements QueueEvent {}

    /** An item was completed and removed. */
    record Completed(String acquireId, JsonValue value, boolean local) implements QueueEvent {}

    /**
     * This client no longer has an item. Other clients may not know this yet.
     *
     * @param intentional true if it released the item, false if it lost its connection
     */
    record LocalReleased(String acquireId, JsonValue value, boolean intentional) implements QueueEvent {
        @Override
        public boolean local() {
            return true;
        }
    }

    /**
     * This client's operation had no effect: the queue was empty, or the item to complete or release had already
     * returned to the queue.
     *
     * @param operation in the format of Fluid
     */
    record Missed(JsonValue operation) implements QueueEvent {
        @Override
        public boolean local() {
            return true;
        }
    }

    /**
     * This client's operation was rolled back before it was sent.
     *
     * @param operation in the format of Fluid
     */
    record Aborted(JsonValue operation) implements QueueEvent {
        @Override
        public boolean local() {
            return true;
        }
    }
}
