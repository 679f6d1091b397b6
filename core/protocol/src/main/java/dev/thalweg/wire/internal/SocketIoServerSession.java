package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.internal.Recipients;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a Socket.IO connection over a WebSocket as a pure state machine: it receives frames and the time,
 * and returns {@linkplain SessionStep steps}.
 *
 * <p>The owner sends {@link #open()} first, then calls {@link #received} for each frame and {@link #tick} at the
 * {@link #deadline()}. Times are in milliseconds from any fixed point and never decrease.
 *
 * <p>Pings are sent at a fixed interval, because clients close a connection without them. Any frame counts as a
 * response, and so does any part of a frame, see {@link #active}: the pong may be queued behind a long upload.
 */
public final class SocketIoServerSession {
    /* The nesting of an event: the array, batches, messages and metadata of the runtime. Contents are text. */
    private static final int MAX_DEPTH = 64;

    private enum State {
        OPENED, ENTERED, CLOSED
    }

    private final String sid;
    private final SocketIoTiming timing;
    private final JsonLimits limits;
    private State state = State.OPENED;
    private boolean signalsV2;
    private final List<Recipients> recipients = new ArrayList<>();
    private double nextPing;
    /* When the response to the last ping is due, or infinity. */
    private double pongDue = Double.POSITIVE_INFINITY;

    /**
     * Creates a session.
     *
     * @param sid an unguessable id of the connection
     * @param now the current time
     */
    public SocketIoServerSession(String sid, SocketIoTiming timing, double now) {
        this.sid = sid;
        this.timing = timing;
        limits = new JsonLimits(MAX_DEPTH, timing.maxPayload());
        nextPing = now + timing.pingInterval();
    }

    /** Returns the first frame to send. */
    public String open() {
        return new EngineIoPacket.Open(sid, timing).write();
    }

    /** Returns the first frame for a client that uses HTTP polling and may switch to a WebSocket. */
    public String openForPolling() {
        return EngineIoPacket.writeOpen(new EngineIoPacket.Open(sid, timing), List.of("websocket"));
    }

    /** Returns the time by which {@link #tick} must be called, or infinity if the session is closed. */
    public double deadline() {
        return state == State.CLOSED ? Double.POSITIVE_INFINITY : Math.min(nextPing, pongDue);
    }

    /** Records that at least part of a frame arrived. */
    public void active(double time) {
        if (pongDue != Double.POSITIVE_INFINITY) {
            pongDue = Math.max(pongDue, time + timing.pingTimeout());
        }
    }

    /** Returns whether the session is closed. */
    public boolean closed() {
        return state == State.CLOSED;
    }

    /**
     * Returns the recipients of each signal in the last {@link ClientEvent.Signals}, in order. Valid until the next
     * frame is received.
     */
    public List<Recipients> recipients() {
        return Collections.unmodifiableList(recipients);
    }

    /**
     * Sends a ping, or closes the session if the last one was not answered in time. Has no effect before the deadline.
     */
    public List<SessionStep<ClientEvent>> tick(double now) {
        if (state == State.CLOSED || now < deadline()) {
            return List.of();
        }
        if (now >= pongDue) {
            return close(false, "no answer to a ping within " + timing.pingTimeout() + " ms");
        }
        nextPing = now + timing.pingInterval();
        pongDue = Math.min(pongDue, now + timing.pingTimeout());
        return List.of(new SessionStep.Send<>("2"));
    }

    /** Processes a text frame. */
    public List<SessionStep<ClientEvent>> received(String frame, double now) {
        if (state == State.CLOSED) {
            return List.of();
        }
        pongDue = Double.POSITIVE_INFINITY;
        if (frame.length() > timing.maxPayload()) {
            return close(false, "a frame of " + frame.length() + " characters, the limit is " + timing.maxPayload());
        }
        try {
            return switch (EngineIoPacket.read(frame)) {
                case EngineIoPacket.Close close -> close(true, "the client closed the connection");
                case EngineIoPacket.Ping ping -> List.of(
                        new SessionStep.Send<>(new EngineIoPacket.Pong(ping.data()).write()));
                case EngineIoPacket.Pong pong -> List.of();
                case EngineIoPacket.Noop noop -> List.of();
                case EngineIoPacket.Open open -> close(false, "only a server opens");
                case EngineIoPacket.Message message -> message(SocketIoPacket.read(message.data()));
            };
        } catch (ProtocolException e) {
            return close(false, e.getMessage());
        }
    }

    private List<SessionStep<ClientEvent>> message(SocketIoPacket packet) throws ProtocolException {
        if (!packet.namespace().equals(SocketIoPacket.MAIN)) {
            return elsewhere(packet);
        }
        return switch (packet) {
            case SocketIoPacket.Connect connect -> enter();
            case SocketIoPacket.Disconnect disconnect -> close(true, "the client disconnected");
            case SocketIoPacket.Event event -> state == State.ENTERED
                    ? event(event)
                    : close(false, "an event before the namespace was entered");
            case SocketIoPacket.Ack ack -> List.of();
            case SocketIoPacket.ConnectError error -> close(false, "only a server refuses to connect");
        };
    }

    private List<SessionStep<ClientEvent>> enter() {
        if (state == State.ENTERED) {
            return close(false, "the namespace was entered twice");
        }
        state = State.ENTERED;
        RawJson data = RawJson.of(JsonObject.of("sid", JsonValue.of(sid)));
        return List.of(new SessionStep.Send<>("4" + new SocketIoPacket.Connect(SocketIoPacket.MAIN, data).write()));
    }

    private static List<SessionStep<ClientEvent>> elsewhere(SocketIoPacket packet) {
        if (!(packet instanceof SocketIoPacket.Connect)) {
            return List.of();
        }
        RawJson data = RawJson.of(JsonObject.of("message", JsonValue.of("Invalid namespace")));
        return List.of(new SessionStep.Send<>("4" + new SocketIoPacket.ConnectError(packet.namespace(), data).write()));
    }

    private List<SessionStep<ClientEvent>> event(SocketIoPacket.Event packet) throws ProtocolException {
        recipients.clear();
        @Nullable
        ClientEvent event = ClientEvents.read(packet.arguments(), limits, signalsV2, recipients);
        if (event instanceof ClientEvent.Connect connect) {
            signalsV2 = connect.request().signalsV2();
        }
        if (event != null) {
            return List.of(new SessionStep.Deliver<>(event));
        }
        return packet.ackId() == SocketIoPacket.NO_ACK
                ? List.of()
                : List.of(new SessionStep.Send<>("43" + packet.ackId() + "[]"));
    }

    private List<SessionStep<ClientEvent>> close(boolean orderly, String reason) {
        state = State.CLOSED;
        return List.of(new SessionStep.Close<>(orderly, reason));
    }
}
