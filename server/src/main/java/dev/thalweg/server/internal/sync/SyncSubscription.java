package dev.thalweg.server.internal.sync;

import dev.thalweg.sync.internal.HubConnection;

/** The subscription of a client to a local-first document. The calls of one thread are handled in order. */
public interface SyncSubscription {
    /**
     * Handles a message from the client. If it is invalid, the listener is closed with the code 400.
     *
     * @param now milliseconds since 1970
     */
    void received(String text, double now);

    /** Handles a binary message, which a client sends only if {@link SyncHost#connect} has agreed to them. */
    default void received(HubConnection.Request request) {}

    /** Called when the client starts or stops reading more slowly than others write. */
    void slow(boolean begun);

    /** Ends the subscription. Further calls have no effect. */
    void leave();
}
