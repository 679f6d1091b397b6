package dev.thalweg.sync.internal;

import org.jspecify.annotations.Nullable;

/** A reliable, ordered connection to another peer, such as a WebRTC data channel. Its methods never call its listener. */
public interface PeerChannel {
    /** Sends a message, after the channel has opened if necessary. */
    void send(byte[] message);

    /** Returns the number of bytes that were sent but not yet passed to the network. */
    int buffered();

    /** Handles what the other end has passed to {@link Listener#signal}. It may be invalid. */
    void signal(String data);

    /** Closes the channel. */
    void close();

    /** Creates direct channels. */
    interface Factory {
        /**
         * Starts to connect.
         *
         * @param calls whether this end makes the offer
         * @return null if the platform has no direct channels
         */
        @Nullable
        PeerChannel open(boolean calls, Listener listener);
    }

    /** Receives the events of a channel. */
    interface Listener {
        /** Asks to pass data to the other end through the relay. */
        void signal(String data);

        /** The channel has opened or recovered, or else is interrupted. An interruption loses no messages. */
        void usable(boolean usable);

        /** A message has arrived. */
        void received(byte[] message);

        /** The channel has failed, or the other end has closed it. */
        void closed();
    }
}
