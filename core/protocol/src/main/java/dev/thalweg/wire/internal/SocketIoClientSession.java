package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/**
 * The client side of a Socket.IO connection over a WebSocket as a pure state machine: it receives frames and the time,
 * and returns {@linkplain SessionStep steps}.
 *
 * <p>The owner calls {@link #received} for each frame and {@link #tick} at the {@link #deadline()}. It may send frames
 * of {@link ClientFrames} after {@link ServerEvent.Ready}. Times are in milliseconds from any fixed point and never
 * decrease. The owner limits the time for connecting: there is no deadline until the server has announced its ping
 * interval.
 */
/*
 * Any frame proves that the connection is alive, because a large upload can delay a pong.
 */
public final class SocketIoClientSession {
    /** Ends the session. The socket is closed afterwards. */
    public static final String GOODBYE = "41";

    private enum State {
        NEW, OPENED, ENTERED, CLOSED
    }

    private final JsonLimits limits;
    private State state = State.NEW;
    private SocketIoTiming timing = SocketIoTiming.DEFAULT;
    private double deadline = Double.POSITIVE_INFINITY;

    /**
     * Creates a session.
     *
     * @param limits the limits of a frame from the server
     */
    public SocketIoClientSession(JsonLimits limits) {
        this.limits = limits;
    }

    /** Returns the time by which {@link #tick} must be called. Every frame changes it. */
    public double deadline() {
        return state == State.CLOSED ? Double.POSITIVE_INFINITY : deadline;
    }

    /** Returns the timing that the server announced, or the default before that. */
    public SocketIoTiming timing() {
        return timing;
    }

    /** Records that part of a frame arrived, which also shows that the connection is alive. */
    public void progressed(double now) {
        if (state != State.NEW) {
            deadline = now + timing.pingInterval() + timing.pingTimeout();
        }
    }

    /** Closes the session if the server has not sent a ping in time. Has no effect before the deadline. */
    public List<SessionStep<ServerEvent>> tick(double now) {
        if (state == State.CLOSED || now < deadline) {
            return List.of();
        }
        return close(false, "the server was silent for " + (timing.pingInterval() + timing.pingTimeout()) + " ms");
    }

    /** Processes a text frame. */
    public List<SessionStep<ServerEvent>> received(String frame, double now) {
        if (state == State.CLOSED) {
            return List.of();
        }
        try {
            EngineIoPacket packet = EngineIoPacket.read(frame);
            progressed(now);
            return switch (packet) {
                case EngineIoPacket.Open open -> open(open, now);
                case EngineIoPacket.Close close -> close(true, "the server closed the connection");
                case EngineIoPacket.Ping ping -> List.of(
                        new SessionStep.Send<>(new EngineIoPacket.Pong(ping.data()).write()));
                case EngineIoPacket.Pong pong -> List.of();
                case EngineIoPacket.Noop noop -> List.of();
                case EngineIoPacket.Message message -> message(message.data());
            };
        } catch (ProtocolException e) {
            return close(false, e.getMessage());
        }
    }

    private List<SessionStep<ServerEvent>> open(EngineIoPacket.Open open, double now) {
        if (state != State.NEW) {
            return close(false, "the server opened twice");
        }
        state = State.OPENED;
        timing = open.timing();
        deadline = now + timing.pingInterval() + timing.pingTimeout();
        return List.of(new SessionStep.Send<>("40"));
    }

    private List<SessionStep<ServerEvent>> message(String data) throws ProtocolException {
        if (state == State.NEW) {
            return close(false, "a message before the server had opened");
        }
        SocketIoPacket packet = SocketIoPacket.read(data);
        if (!packet.namespace().equals(SocketIoPacket.MAIN)) {
            return List.of();
        }
        return switch (packet) {
            case SocketIoPacket.Connect connect -> {
                state = State.ENTERED;
                yield List.of(new SessionStep.Deliver<>(new ServerEvent.Ready()));
            }
            case SocketIoPacket.Disconnect disconnect -> close(true, "the server disconnected");
            case SocketIoPacket.Event event -> state == State.ENTERED
                    ? List.of(new SessionStep.Deliver<>(ServerEvents.read(event.arguments(), limits)))
                    : close(false, "an event before the namespace was entered");
            case SocketIoPacket.Ack ack -> List.of(
                    new SessionStep.Deliver<>(new ServerEvent.Acknowledged(ack.ackId())));
            case SocketIoPacket.ConnectError error -> close(true, "the server refused: " + reason(error));
        };
    }

    private static String reason(SocketIoPacket.ConnectError error) throws ProtocolException {
        JsonValue data = error.data().value();
        if (data instanceof JsonString string) {
            return string.value();
        }
        JsonObject object = JsonCasts.object(data, "connect error");
        String message = object.optionalString("message");
        return message == null ? "without a reason" : message;
    }

    private List<SessionStep<ServerEvent>> close(boolean orderly, String reason) {
        state = State.CLOSED;
        return List.of(new SessionStep.Close<>(orderly, reason));
    }
}
