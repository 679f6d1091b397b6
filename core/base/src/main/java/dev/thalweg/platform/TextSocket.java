package dev.thalweg.platform;

/** A connection that transfers text messages in order, and possibly binary ones, for example a WebSocket. */
public interface TextSocket {
    /** Sends a text message. Has no effect if the socket is closed. */
    void send(String text);

    /** Returns whether this socket sends and receives binary messages. By default, it does not. */
    default boolean carriesBytes() {
        return false;
    }

    /**
     * Sends a binary message, in order with the text messages. Has no effect if the socket is closed.
     *
     * @param bytes the message, which must not be modified afterwards
     * @throws UnsupportedOperationException unless the socket {@linkplain #carriesBytes carries bytes}
     */
    default void sendBytes(byte[] bytes) {
        throw new UnsupportedOperationException("this socket carries only text");
    }

    /**
     * Returns the number of characters that were sent but not yet passed to the network, or 0 if the platform does not
     * report it.
     */
    int buffered();

    /** Closes the socket. The listener receives {@link Listener#closed} unless it already has. */
    void close();

    /** Opens sockets. */
    @FunctionalInterface
    interface Factory {
        /** Starts to connect. The listener is notified of the result, never before this method returns. */
        TextSocket open(String url, Listener listener);
    }

    /** Receives the events of a socket. */
    interface Listener {
        /** Called when the connection is open. */
        void opened();

        /** Called for each received message. */
        void received(String text);

        /**
         * Returns whether this listener handles binary messages. By default it does not, and a socket may close when it
         * receives one. Can be called on any thread.
         */
        default boolean acceptsBytes() {
            return false;
        }

        /** Called for each received binary message, if the listener {@linkplain #acceptsBytes accepts bytes}. */
        default void receivedBytes(byte[] bytes) {}

        /**
         * Called when part of a message has arrived, which may take long on a slow connection. Not all platforms report
         * this.
         */
        default void progressed() {}

        /** Called when the connection was closed or could not be opened. No other call follows. */
        void closed(int code, String reason);
    }
}
