package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.platform.Outcome;

/**
 * The stored state of a document in a read-only container without a connection, which can be brought up to date at the
 * cost of the new messages.
 */
public interface LatestState {
    /** Returns the container. Dispose of it when the state is no longer needed. */
    Container container();

    /** Returns an estimate of its memory in bytes. It grows with each operation. */
    long bytes();

    /**
     * Applies all messages that the service has stored.
     *
     * @param outcome fails if a request fails, or if the service has another history than the one that was read. The
     *                document must be loaded again then
     */
    void update(Outcome<Boolean> outcome);
}
