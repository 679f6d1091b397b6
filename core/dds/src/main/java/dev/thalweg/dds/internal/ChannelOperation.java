package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;

/** An operation of a DDS. Each DDS has a sealed family of records. */
public interface ChannelOperation {
    /** Returns the encoded operation, without the channel's envelope. */
    JsonValue toJson();

    /**
     * Returns whether the DDS submits the operation by itself, and nothing is lost if it is never sent. Such an operation
     * is not reported to the application as an unsent edit.
     */
    default boolean automatic() {
        return false;
    }

    /**
     * Returns whether a client can send the operation again after it had to load a newer state of the document, without
     * the state for which it was made. Operations whose author waits for a result cannot be sent again, because the
     * author has been told that the result is unknown.
     *
     * @param sent whether the service may have sequenced it before
     */
    default boolean repeatable(boolean sent) {
        return !sent;
    }

    /**
     * Returns whether replicas accept the operation in a document that was restored to an earlier state. They may not
     * if it contains a sequence number of the lost history.
     *
     * @param sequenceNumber the latest one of the restored document
     */
    default boolean repeatableAfterRestore(int sequenceNumber) {
        return true;
    }
}
