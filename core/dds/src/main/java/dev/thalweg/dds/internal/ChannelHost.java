package dev.thalweg.dds.internal;

import dev.thalweg.dds.Roster;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import org.jspecify.annotations.Nullable;

/** The services a container provides to its channels. */
public interface ChannelHost {
    /**
     * Sends an operation, or queues it until the container is connected.
     *
     * @param contents  the encoded operation
     * @param operation the operation; the container passes this object back when the operation is acknowledged, rolled
     *                  back or resubmitted
     */
    void submit(JsonValue contents, ChannelOperation operation);

    /** Returns the key of the channel if it is an initial object, for messages. By default, returns null. */
    default @Nullable String key() {
        return null;
    }

    /**
     * Returns the id of the document, for messages, or null if it has none yet. By default, returns null. Not API: it is
     * public only for other packages of Thalweg.
     */
    default @Nullable String documentId() {
        return null;
    }

    /** Returns whether other clients can see the channel. Until then, operations take effect immediately. */
    boolean attached();

    /** Returns whether the present edits are no step of undo. By default, returns false. */
    default boolean offStack() {
        return false;
    }

    /** Returns whether the channel accepts edits now. */
    boolean writable();

    /** Throws an {@link IllegalStateException} with the reason if the channel is not {@link #writable}. */
    void requireWritable();

    /**
     * Checks that an operation can be submitted, before the channel's state changes.
     *
     * @throws IllegalStateException    if the channel does not accept edits; the message has the reason
     * @throws IllegalArgumentException if the contents are too large to be sent; the message has the size and the limit
     */
    default void requireWritable(JsonValue contents) {
        requireWritable();
    }

    /**
     * Returns the reference sequence number for an operation that is created now: the sequence number of the last
     * message that has been applied completely. While a grouped batch is applied, it is that of the message before the
     * batch.
     */
    int reference();

    /**
     * Returns the client id of the current connection, or null without one. It is set while missed messages are still
     * being processed. The roster contains it as soon as the client's own join has been processed.
     */
    @Nullable
    String clientId();

    /** Returns the quorum at the sequence number that is being processed, or was processed last. */
    Roster roster();

    /**
     * Runs a task after the current message, which may be a grouped batch, has been applied completely; immediately if
     * no message is being processed. Operations that the task submits refer to that message. After a reconnect, the
     * task waits until all pending operations have been resubmitted. It does not run if the channel has been closed by
     * then.
     */
    void afterMessage(Runnable work);

    /**
     * Runs a task that notifies listeners of a local edit. Their calls cannot end the batch, to which the author of the
     * edit may still add.
     */
    default void notifyOfEdit(Runnable listeners) {
        listeners.run();
    }

    /**
     * Marks the channel's summary as changed by the current message although the message is not an operation of the
     * channel. Must be called before listeners are notified of the change.
     */
    void changed();

    /**
     * Delays the following messages of the document until the result is cancelled. Does nothing by default.
     */
    default Subscription holdMessages() {
        return () -> {};
    }
}
