package dev.thalweg.sync.internal.edge;

/** A WebSocket that a runtime has accepted. Its methods do not throw, even if it is closed. */
public interface EdgeSocket {
    /** Sends a text message. */
    void send(String text);

    /** Sends a binary message. */
    void send(byte[] bytes);

    /** Closes the socket. */
    void close(int code, String reason);

    /**
     * Keeps a text for {@link EdgeService#resume} with the socket.
     *
     * @param state at most 8,000 characters; empty if the connection cannot be resumed
     */
    void save(String state);
}
