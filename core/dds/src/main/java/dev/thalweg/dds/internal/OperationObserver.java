package dev.thalweg.dds.internal;

import dev.thalweg.dds.SharedObject;

/**
 * Observes the operations of a channel from submission to acknowledgement. Events do not suffice for this: an
 * acknowledgement produces no event, nor does a remote operation that a pending one overrides. Observers are notified
 * before listeners of events. An observer must not edit the channel during a call; see
 * {@link SharedObject#afterThisMessage}.
 *
 * @param <O> the operations
 */
public interface OperationObserver<O> {
    /** Called before a local operation is applied, after all checks have passed. */
    void making(O operation);

    /**
     * Called after a local operation has been applied. In a detached channel, {@link #sequenced} follows immediately.
     */
    default void made(O operation) {}

    /**
     * Called after a sequenced operation has been applied.
     *
     * @param clientId the client id of the sender, or an empty string in a detached channel
     * @param own      whether it is the oldest pending operation of this client; {@code operation} is then the object
     *                 that was passed to {@link #making}
     */
    void sequenced(O operation, String clientId, boolean own);

    /** Called after the newest pending operation has been rolled back. */
    void rolledBack(O operation);

    /**
     * Called when a pending operation is not resubmitted after a reconnect, because its target no longer exists, or
     * because the service has rejected it or an operation that it needs.
     */
    default void dropped(O operation) {}
}
