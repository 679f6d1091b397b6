package dev.thalweg.sync.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.sync.SyncHub;
import org.jspecify.annotations.Nullable;

/**
 * A hub's side of a WebSocket, after the server has accepted its token. The server checks rates and later tokens, and
 * passes all other messages on. An invalid one ends the connection with the code 400.
 *
 * <p>Used on the thread of the hub.
 */
public interface HubConnection {
    /** The beginning of the text with which a hub agrees to binary messages. */
    String WELCOME = "{\"type\":\"welcome\"";
    /** The text with which a client checks a connection that has no heartbeats. */
    String PING = "{\"type\":\"ping\"}";
    /** The response to {@link #PING}. */
    String PONG = "{\"type\":\"pong\"}";

    /** Receives the messages for a client. After {@code closed}, the connection has left the hub. */
    interface Client extends SyncHub.Listener {
        /** Called for each binary message. */
        void told(byte[] frame);

        /** Returns the observer of this client's pushes. */
        default PushObserver pushes() {
            return PushObserver.NONE;
        }

        /** Runs a push on the thread of the hub; later if other clients have yet to read earlier ones. */
        default void whenRead(Runnable push) {
            push.run();
        }

        /**
         * Runs a task on the thread of the hub after some milliseconds, even if this client has left by then. Without
         * a delay, the hub cannot combine changes of presence.
         */
        default void schedule(int millis, Runnable task) {
            task.run();
        }
    }

    /** A binary message of a client. */
    final class Request {
        private final byte[] frame;
        private final @Nullable Failure refusal;

        /**
         * Creates a request.
         *
         * @param refusal why the server rejects it, for example because of a quota, or null
         */
        public Request(byte[] frame, @Nullable Failure refusal) {
            this.frame = frame;
            this.refusal = refusal;
        }

        /** Returns the bytes, which must not be modified. */
        public byte[] frame() {
            return frame;
        }

        /** Returns why the server rejects the request, or null. */
        public @Nullable Failure refusal() {
            return refusal;
        }
    }

    /** Returns the close code of a WebSocket whose connection has ended. */
    static short closeCode(Failure why) {
        return (short) (why.retryable() ? 1013 : why.code() == 400 ? 1007 : why.code() == 413 ? 1009 : 1003);
    }

    /**
     * Handles a text message.
     *
     * @param now milliseconds since 1970
     */
    void received(String text, double now);

    /** Handles a binary message. */
    void received(Request request);

    /** Ends the connection. Events that were received are still stored. Further calls have no effect. */
    void leave();
}
