package dev.thalweg.wire.internal;

/**
 * An action that a session requests from its owner. The actions must be performed in order.
 *
 * @param <E> the events of the peer
 */
public sealed interface SessionStep<E> {
    /** Send a text frame. */
    record Send<E>(String frame) implements SessionStep<E> {}

    /** Process an event of the peer. */
    record Deliver<E>(E event) implements SessionStep<E> {}

    /**
     * Close the socket. The session has ended and ignores all further input.
     *
     * @param orderly whether the peer requested it, as opposed to a protocol error or a timeout
     * @param reason  the reason, for humans
     */
    record Close<E>(boolean orderly, String reason) implements SessionStep<E> {}
}
