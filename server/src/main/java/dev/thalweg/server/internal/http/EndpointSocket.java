package dev.thalweg.server.internal.http;

import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.quota.JsonMemory;
import dev.thalweg.server.internal.http.socket.ClientPeer;
import dev.thalweg.server.internal.http.socket.SocketContext;
import dev.thalweg.server.internal.http.socket.SocketPeer;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import io.vertx.core.http.ServerWebSocket;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A WebSocket of a {@link SocketEndpoint}. Used on its loop only. */
public final class EndpointSocket {
    private static final short POLICY_VIOLATION = 1008;

    private final SocketContext context;
    private final SocketPeer peer;
    private boolean connected;
    private boolean closed;

    private EndpointSocket(SocketContext context, ServerWebSocket socket) {
        this.context = context;
        peer = ClientSocket.peer(context, socket, () -> {
        });
        // A slow client is disconnected without a message, which would be one of Socket.IO.
        peer.makeReadOnly();
    }

    static void serve(SocketContext context, ServerWebSocket socket, SocketEndpoint endpoint,
            Map<String, String> query) {
        EndpointSocket wrapped = new EndpointSocket(context, socket);
        SocketEndpoint.Handler handler = endpoint.open(wrapped, query);
        context.open().incrementAndGet();
        SocketPeer.receive(socket, wrapped.peer, context.fatal(), handler::received, handler::received, () -> {
            wrapped.closed = true;
            context.open().decrementAndGet();
            handler.closed();
        });
        int patience = context.limits().getInt(Limit.CONNECT_TIME);
        wrapped.after(patience, () -> {
            if (!wrapped.connected && !wrapped.closed) {
                wrapped.close(POLICY_VIOLATION, "No document was requested within " + patience + " ms");
            }
        });
    }

    /** Returns the loop that handles the connection. */
    public Loop loop() {
        return peer.loop();
    }

    /** Runs a task later, unless the connection has ended by then. */
    public void after(long millis, Runnable task) {
        peer.after(millis, task);
    }

    /** Returns the milliseconds since the last bytes arrived. */
    public double silence() {
        return peer.silence();
    }

    /** Returns the maximum length of a message from the client in bytes. */
    public int maxPayload() {
        return context.limits().getInt(Limit.MAX_FRAME);
    }

    /**
     * Handles a message in JSON if there is memory for its values, also for those of JSON in its strings, and otherwise
     * closes the connection.
     */
    public void parse(String message, Runnable handler) {
        context.parse(peer, JsonMemory.withStrings(message), handler);
    }

    /** Sends a frame as it is. */
    public void send(Frame frame) {
        peer.send(frame);
    }

    /**
     * Closes the connection after sending the frames submitted before.
     *
     * @param status as in the closing frame of a WebSocket
     */
    public void close(int status, String reason) {
        peer.close((short) status, reason);
    }

    /**
     * Creates a client for one document. A connection can have several.
     *
     * @param format converts what the document sends, which are frames of {@code ServerFrames}. Use {@link Frame#in} to
     *               convert a broadcast only once
     */
    public DocumentClient document(Function<Frame, List<Frame>> format) {
        return new DocumentClient(context, new DocumentPeer(format));
    }

    private final class DocumentPeer extends ClientPeer {
        private final Function<Frame, List<Frame>> format;

        DocumentPeer(Function<Frame, List<Frame>> format) {
            this.format = format;
        }

        @Override
        public Loop loop() {
            return peer.loop();
        }

        @Override
        public void send(Frame frame) {
            for (Frame converted : format.apply(frame)) {
                peer.send(converted);
            }
        }

        @Override
        public void whenDrained(Runnable task) {
            peer.whenDrained(task);
        }

        @Override
        public void onCongestion(Consumer<Boolean> listener) {
            peer.onCongestion(listener);
        }

        @Override
        public void stopReading() {
            peer.stopReading();
        }

        @Override
        public void continueReading() {
            peer.continueReading();
        }

        @Override
        public void authenticated() {
            connected = true;
            peer.authenticated();
        }

        @Override
        public double silence() {
            return peer.silence();
        }

        @Override
        public void close(short status, String reason) {
            peer.close(status, reason);
        }
    }
}
