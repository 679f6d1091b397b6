package dev.thalweg.server.internal.http;

import java.util.Map;

/**
 * A protocol for WebSockets of clients that edit service documents, besides Socket.IO. Added with
 * {@code ServerSettings.withSocketEndpoint}. The same limits and quotas apply.
 */
public interface SocketEndpoint {
    /**
     * Returns whether a client can connect; otherwise its handshake gets the status 403.
     *
     * @param query parameters of the URL, decoded; of several with the same name the first
     */
    boolean accepts(Map<String, String> query);

    /** Handles a new connection. Called on its loop. */
    Handler open(EndpointSocket socket, Map<String, String> query);

    /** Receives the messages of one connection. Called on its loop. */
    interface Handler {
        /** Handles a text message. */
        void received(String text);

        /** Handles a binary message. */
        void received(byte[] bytes);

        /** Called once when the connection has been closed. */
        void closed();
    }
}
