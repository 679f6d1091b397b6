package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.http.EndpointSocket;
import dev.thalweg.server.internal.http.SocketEndpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The channels of one WebSocket: heartbeats, joining and leaving. Used on its loop only. */
final class PhoenixSocket implements SocketEndpoint.Handler {
    private static final int MAX_DEPTH = 64;
    private static final int MAX_CHANNELS = 100;
    private static final int POLICY_VIOLATION = 1008;
    /* Clients send a heartbeat every 30 seconds. */
    private static final int IDLE_MILLIS = 60_000;
    /* The id of a document may contain colons, the id of a tenant may not. */
    private static final Pattern TOPIC = Pattern.compile("document:([^:]+):(.+)", Pattern.DOTALL);

    private final EndpointSocket socket;
    private final Serializer serializer;
    private final JsonLimits limits;
    private final Map<String, DocumentChannel> channels = new HashMap<>();
    private boolean closed;

    PhoenixSocket(EndpointSocket socket, Serializer serializer) {
        this.socket = socket;
        this.serializer = serializer;
        limits = new JsonLimits(MAX_DEPTH, socket.maxPayload());
        socket.after(IDLE_MILLIS, this::checkIdle);
    }

    private void checkIdle() {
        double left = IDLE_MILLIS - socket.silence();
        if (closed) {
            return;
        }
        if (left <= 0) {
            socket.close(POLICY_VIOLATION, "No heartbeat within " + IDLE_MILLIS + " ms");
        } else {
            socket.after((long) left + 1, this::checkIdle);
        }
    }

    @Override
    public void received(String text) {
        if (serializer == Serializer.JSON) {
            attempt(() -> parse(PhoenixMessage.read(text, limits)));
        } else {
            socket.close(POLICY_VIOLATION, "Version 3.0.0 uses binary messages");
        }
    }

    @Override
    public void received(byte[] bytes) {
        if (serializer == Serializer.MESSAGE_PACK) {
            attempt(() -> parse(Serializer.unpack(bytes)));
        } else {
            socket.close(POLICY_VIOLATION, "Version 2.0.0 uses text messages");
        }
    }

    @FunctionalInterface
    private interface Step {
        void run() throws ProtocolException;
    }

    private void attempt(Step step) {
        if (closed) {
            return;
        }
        try {
            step.run();
        } catch (ProtocolException e) {
            socket.close(POLICY_VIOLATION, "Invalid message: " + e.getMessage());
        }
    }

    private void parse(PhoenixMessage message) {
        socket.parse(message.payload().text(), () -> attempt(() -> handle(message)));
    }

    private void handle(PhoenixMessage message) throws ProtocolException {
        if (message.topic().equals("phoenix")) {
            send(message.event().equals("heartbeat") ? message.ok() : message.error("unmatched topic"));
            return;
        }
        DocumentChannel channel = channels.get(message.topic());
        if (channel != null && !message.event().equals("phx_join") && isStale(message, channel)) {
            return;
        }
        switch (message.event()) {
            case "phx_join" -> join(message, channel);
            case "phx_leave" -> {
                send(message.ok());
                close(message.topic(), channel);
            }
            default -> {
                if (channel == null) {
                    send(message.error("unmatched topic"));
                } else {
                    channel.received(message.event(), message.payload());
                }
            }
        }
    }

    /* Returns whether a message was meant for an earlier join of its topic. Phoenix ignores those. */
    private static boolean isStale(PhoenixMessage message, DocumentChannel channel) {
        return message.joinRef() != null && channel.joinRef() != null && !message.joinRef().equals(channel.joinRef());
    }

    private void join(PhoenixMessage message, @Nullable DocumentChannel before) {
        Matcher topic = TOPIC.matcher(message.topic());
        if (!topic.matches()) {
            send(message.error(message.topic().startsWith("document:") ? "invalid_topic" : "unmatched topic"));
            return;
        }
        close(message.topic(), before);
        if (channels.size() >= MAX_CHANNELS) {
            send(message.error("more than " + MAX_CHANNELS + " documents"));
            return;
        }
        channels.put(message.topic(),
                new DocumentChannel(socket, serializer, message, topic.group(1), topic.group(2)));
        send(message.ok());
    }

    private void close(String topic, @Nullable DocumentChannel channel) {
        if (channel != null) {
            channels.remove(topic);
            channel.leave();
            send(new PhoenixMessage(channel.joinRef(), channel.joinRef(), topic, "phx_close", PhoenixMessage.EMPTY));
        }
    }

    private void send(PhoenixMessage message) {
        socket.send(serializer.write(message));
    }

    @Override
    public void closed() {
        closed = true;
        channels.values().forEach(DocumentChannel::leave);
        channels.clear();
    }
}
