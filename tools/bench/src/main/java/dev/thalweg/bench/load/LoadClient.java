package dev.thalweg.bench.load;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.wire.internal.ClientFrames;
import dev.thalweg.wire.internal.ServerEvent;
import dev.thalweg.wire.internal.SessionStep;
import dev.thalweg.wire.internal.SocketIoClientSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client with one socket. It checks that no operation is lost or reordered. Used on the event loop of its run only. */
final class LoadClient {
    /* The maximum number of pending operations; a power of two. */
    private static final int MOST = 1 << 16;
    private static final JsonLimits LIMITS = new JsonLimits(128, 64 * 1024 * 1024);

    private final Place place;
    private final Meter meter;
    private final ConnectRequest request;
    private final RawJson contents;
    private final SocketIoClientSession session = new SocketIoClientSession(LIMITS);
    private final Promise<Void> ready = Promise.promise();
    /* A ring, which grows with the number of pending operations. */
    private long[] due = new long[1024];
    private @Nullable WebSocket socket;
    private @Nullable String clientId;
    private int sequenceNumber;
    private int sent;
    private int returned;
    private boolean sending;
    private int window;
    private boolean closed;

    /**
     * The address of a document.
     *
     * @param ordered whether the service assigns sequence numbers
     */
    record Place(String host, int port, String tenant, String document, String token, boolean ordered) {}

    /** @param payload characters of the value that an operation sets */
    LoadClient(Place place, ConnectionMode mode, int payload, Meter meter) {
        this.place = place;
        this.meter = meter;
        Client self = new Client(mode, true, null, null, JsonObject.of("id", JsonValue.of("load")), List.of());
        request = new ConnectRequest(place.tenant(), place.document(), place.token(), self, mode,
                ConnectRequest.VERSIONS, true);
        // A set operation of a SharedMap, as a container sends it.
        contents = RawJson.of(JsonValue.of("{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":"
                + "{\"content\":{\"address\":\"_C\",\"contents\":{\"key\":\"mill-race\",\"type\":\"set\",\"value\":"
                + "{\"type\":\"Plain\",\"value\":\"" + "v".repeat(payload) + "\"}}},\"type\":\"op\"}}}"));
    }

    /** Connects; the future completes when the client can send, or receive if it is a reader. */
    Future<Void> connect(WebSocketClient client) {
        String uri = "/socket.io/?documentId=" + place.document() + "&tenantId=" + place.tenant()
                + "&EIO=4&transport=websocket";
        client.connect(place.port(), place.host(), uri).onSuccess(this::opened).onFailure(ready::tryFail);
        return ready.future();
    }

    /** Returns whether this client sends operations. */
    boolean writes() {
        return request.mode() == ConnectionMode.WRITE;
    }

    /**
     * Starts to send, or changes the way of sending.
     *
     * @param operations the number of operations to keep pending, or 0 to send only when {@link #send} is called
     */
    void begin(int operations) {
        sending = true;
        window = operations;
        for (int i = underWay(); i < operations; i++) {
            send(System.nanoTime());
        }
    }

    /** Stops sending. Pending operations are still received. */
    void end() {
        sending = false;
    }

    /** Returns whether no operations are pending. */
    boolean settled() {
        return returned == sent;
    }

    /** Returns the number of pending operations. */
    int underWay() {
        return sent - returned;
    }

    /**
     * Sends an operation.
     *
     * @param dueAt the scheduled time, from which its latency is measured
     */
    void send(long dueAt) {
        WebSocket open = socket;
        String id = clientId;
        if (!sending || open == null || id == null) {
            return;
        }
        if (underWay() >= MOST) {
            meter.fault("more than " + MOST + " operations pending: the service does not keep up");
            sending = false;
            return;
        }
        if (underWay() == due.length) {
            long[] larger = new long[2 * due.length];
            for (int csn = returned + 1; csn <= sent; csn++) {
                larger[csn & larger.length - 1] = due(csn);
            }
            due = larger;
        }
        sent++;
        due[sent & due.length - 1] = dueAt;
        open.writeTextMessage(ClientFrames.submit(id,
                List.of(new DocumentMessage(sent, sequenceNumber, MessageType.OP, contents, null, null))));
    }

    /** Returns the scheduled time of a pending operation. */
    long due(int csn) {
        return due[csn & due.length - 1];
    }

    /** Disconnects. */
    void close() {
        closed = true;
        WebSocket open = socket;
        if (open != null && !open.isClosed()) {
            open.writeTextMessage(SocketIoClientSession.GOODBYE);
            open.close();
        }
    }

    private void opened(WebSocket open) {
        socket = open;
        open.textMessageHandler(this::received);
        open.exceptionHandler(error -> lost(String.valueOf(error)));
        open.closeHandler(ended -> lost("the service closed the connection"));
    }

    private void received(String frame) {
        if (clientId != null && Deliveries.in(frame)) {
            try {
                Deliveries.visit(frame, LIMITS, this::delivered);
            } catch (ProtocolException e) {
                lost("unreadable operations: " + e.getMessage());
            }
            return;
        }
        for (SessionStep<ServerEvent> step : session.received(frame, System.nanoTime() / 1e6)) {
            switch (step) {
                case SessionStep.Send<ServerEvent> send -> write(send.frame());
                case SessionStep.Deliver<ServerEvent> deliver -> said(deliver.event());
                case SessionStep.Close<ServerEvent> close -> lost(close.reason());
            }
        }
    }

    private void said(ServerEvent event) {
        switch (event) {
            case ServerEvent.Ready entered -> write(ClientFrames.connectDocument(request));
            case ServerEvent.Success success -> {
                clientId = success.connected().clientId();
                meter.connected(success.connected().clientId(), this);
                for (SequencedMessage message : success.connected().initialMessages()) {
                    sequenceNumber = Math.max(sequenceNumber, message.sequenceNumber());
                }
                joined();
            }
            case ServerEvent.Refused refused -> lost("refused: " + refused.error().message());
            case ServerEvent.Operations early -> {
                for (SequencedMessage message : early.messages()) {
                    sequenceNumber = Math.max(sequenceNumber, message.sequenceNumber());
                }
            }
            case ServerEvent.Nacks nacks -> lost("nacked: " + nacks.nacks().getFirst().message());
            case ServerEvent.Signalled signalled -> {
            }
            case ServerEvent.Acknowledged acknowledged -> {
            }
            case ServerEvent.Unknown unknown -> {
            }
        }
    }

    private void delivered(@Nullable String sender, int csn, int sn) {
        if (place.ordered()) {
            if (sequenceNumber > 0 && sn != sequenceNumber + 1) {
                meter.fault("sequence number " + sn + " came after " + sequenceNumber);
            }
            sequenceNumber = sn;
            joined();
        }
        if (sender == null) {
            return;
        }
        meter.delivered(sender, csn);
        if (sender.equals(clientId)) {
            own(csn);
        }
    }

    private void own(int csn) {
        if (csn != returned + 1) {
            meter.fault("own operation " + csn + " came back after " + returned);
        }
        returned = csn;
        long now = System.nanoTime();
        meter.returned(now - due(csn));
        if (underWay() < window) {
            send(now);
        }
    }

    /* A writer can send when its join has been sequenced: an operation refers to a sequence number. */
    private void joined() {
        if (clientId != null && (!writes() || !place.ordered() || sequenceNumber > 0)) {
            ready.tryComplete();
        }
    }

    private void write(String frame) {
        WebSocket open = socket;
        if (open != null) {
            open.writeTextMessage(frame);
        }
    }

    private void lost(String why) {
        if (!closed) {
            closed = true;
            sending = false;
            meter.fault(why);
            ready.tryFail(why);
        }
    }
}
