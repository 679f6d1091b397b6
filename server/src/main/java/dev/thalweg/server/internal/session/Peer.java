package dev.thalweg.server.internal.session;

import java.util.List;
import java.util.function.Consumer;

/** The connection to a client. All methods except {@link #loop} are called on its own loop. */
public interface Peer {
    /** Returns the loop that handles the connection. */
    Loop loop();

    /** Sends a frame. Closes the connection when too much data has been waiting for too long. */
    void send(Frame frame);

    /**
     * Sends frames to all clients of a document that have this loop. By default, each of them gets each frame.
     *
     * @param peers these clients, which include this one
     */
    default void broadcast(List<Frame> frames, Peer[] peers) {
        for (Frame frame : frames) {
            for (Peer peer : peers) {
                peer.send(frame);
            }
        }
    }

    /**
     * Registers a listener, which is called with true when too much data waits to be sent, and with false when it has
     * been sent. By default it is never called.
     */
    default void onCongestion(Consumer<Boolean> listener) {}

    /** Stops receiving messages until {@link #continueReading}. By default it has no effect. */
    default void stopReading() {}

    /** Receives messages again. Does nothing unless {@link #stopReading} was called. */
    default void continueReading() {}

    /**
     * Closes the connection after sending the frames submitted before.
     *
     * @param reason for people
     */
    void close(String reason);
}
