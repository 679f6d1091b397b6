package dev.thalweg.server.internal.http;

import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.http.socket.ClientPeer;
import dev.thalweg.server.internal.http.socket.SocketContext;
import dev.thalweg.server.internal.http.socket.SocketPeer;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.wire.internal.ClientEvent;
import dev.thalweg.wire.internal.SessionStep;
import dev.thalweg.wire.internal.SocketIoServerSession;
import dev.thalweg.wire.internal.SocketIoTiming;
import io.vertx.core.http.ServerWebSocket;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The protocol of one Fluid client: converts frames to requests to a document. Used on its loop only. */
final class ClientSocket {
    private static final short POLICY_VIOLATION = 1008;

    private final SocketContext context;
    private final ClientPeer peer;
    private final SocketIoServerSession session;
    private final DocumentClient document;
    private final double opened;
    private boolean closed;

    /**
     * @param peers creates the connection to the client; its argument must be called when this side closes the
     *              connection
     */
    ClientSocket(SocketContext context, String sid, Function<Runnable, ClientPeer> peers) {
        this.context = context;
        ResourceLimits limits = context.limits();
        opened = DocumentClient.now();
        peer = peers.apply(this::end);
        SocketIoTiming timing = new SocketIoTiming(limits.getInt(Limit.PING_INTERVAL),
                limits.getInt(Limit.PING_TIMEOUT), limits.getInt(Limit.MAX_FRAME));
        session = new SocketIoServerSession(sid, timing, opened);
        document = new DocumentClient(context, peer);
        context.open().incrementAndGet();
    }

    /** Serves a client on a WebSocket of its own. */
    static void serve(SocketContext context, ServerWebSocket socket) {
        ClientSocket client = new ClientSocket(context, UUID.randomUUID().toString(),
                end -> peer(context, socket, end));
        SocketPeer.receive(socket, client.peer, context.fatal(), client::received,
                bytes -> client.peer.close(POLICY_VIOLATION, "Binary frames are not supported"), client::end);
        client.peer.send(client.session.open());
        client.armTick();
    }

    /** Returns the connection to a client over a WebSocket. */
    static SocketPeer peer(SocketContext context, ServerWebSocket socket, Runnable end) {
        return new SocketPeer(socket, context.limits().getInt(Limit.MAX_QUEUED),
                context.budgets().limits().getInt(Limit.SLOW_READER_TIME), context.fatal(), end);
    }

    /** Serves a client that polls and may change to a WebSocket. */
    void servePolling() {
        peer.send(session.openForPolling());
        armTick();
    }

    /** Handles a packet of Engine.IO. */
    void received(String frame) {
        if (!closed) {
            context.parse(peer, frame, () -> follow(session.received(frame, DocumentClient.now())));
        }
    }

    private void follow(List<SessionStep<ClientEvent>> steps) {
        for (SessionStep<ClientEvent> step : steps) {
            switch (step) {
                case SessionStep.Send<ClientEvent> send -> peer.send(send.frame());
                case SessionStep.Deliver<ClientEvent> deliver -> handle(deliver.event());
                case SessionStep.Close<ClientEvent> close -> {
                    if (close.orderly()) {
                        peer.close((short) 1000, close.reason());
                    } else {
                        peer.close(POLICY_VIOLATION, close.reason());
                    }
                }
            }
        }
    }

    private void handle(ClientEvent event) {
        switch (event) {
            case ClientEvent.Connect connect -> connect(connect.request());
            case ClientEvent.Submit submit -> {
                DocumentConnection place = place(submit.clientId());
                if (place == null) {
                    document.refuse(Nack.badRequest("Nonexistent client", -1, null));
                } else if (!place.writes()) {
                    document.refuse(place.mayWrite()
                            ? Nack.badRequest("Readonly client", -1, null)
                            : Nack.invalidScope("Invalid scope", null));
                } else {
                    document.submit(place, submit.messages());
                }
            }
            case ClientEvent.Signals signals -> {
                DocumentConnection place = place(signals.clientId());
                if (place == null) {
                    document.refuse(Nack.badRequest("Nonexistent client", -1, null));
                } else {
                    document.signal(place, signals.contents(), session.recipients());
                }
            }
            case ClientEvent.Malformed malformed -> malformed(malformed);
            case ClientEvent.Unknown unknown -> {
                // Socket.IO ignores events without a listener.
            }
        }
    }

    private void malformed(ClientEvent.Malformed event) {
        switch (event.kind()) {
            case CONNECT -> document.refuse(new ConnectError(400, "Invalid connection message: " + event.message()));
            case SUBMIT -> document.refuse(Nack.badRequest("Invalid op message: " + event.message(), -1, null));
            case SIGNALS -> document.refuse(Nack.badRequest("Invalid signal message: " + event.message(), -1, null));
        }
    }

    private void connect(ConnectRequest request) {
        if (!request.versions().isEmpty() && request.versions().stream().noneMatch(ConnectRequest.VERSIONS::contains)) {
            document.refuse(new ConnectError(400, "Unsupported client protocol. Server: "
                    + String.join(",", ConnectRequest.VERSIONS) + ". Client: "
                    + String.join(",", request.versions())));
            return;
        }
        document.connect(request);
    }

    private @Nullable DocumentConnection place(String clientId) {
        DocumentConnection place = document.connection();
        return place != null && place.clientId().equals(clientId) ? place : null;
    }

    private void armTick() {
        double wait = session.deadline() - DocumentClient.now();
        if (document.connection() == null) {
            wait = Math.min(wait, opened + context.limits().getInt(Limit.CONNECT_TIME) - DocumentClient.now());
        }
        peer.after((long) Math.max(1, Math.min(wait, 3_600_000)), this::tick);
    }

    private void tick() {
        if (closed || session.closed()) {
            return;
        }
        if (document.connection() == null
                && DocumentClient.now() - opened >= context.limits().getInt(Limit.CONNECT_TIME)) {
            peer.close(POLICY_VIOLATION,
                    "No document was requested within " + context.limits().getInt(Limit.CONNECT_TIME) + " ms");
            return;
        }
        session.active(DocumentClient.now() - peer.silence());
        follow(session.tick(DocumentClient.now()));
        armTick();
    }

    /** Called when the client has disconnected. Further calls do nothing. */
    void end() {
        if (closed) {
            return;
        }
        closed = true;
        context.open().decrementAndGet();
        document.leave();
    }
}
