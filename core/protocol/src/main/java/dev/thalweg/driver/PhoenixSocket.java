package dev.thalweg.driver;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.wire.internal.ClientFrames;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket to a service with Phoenix Channels that behaves like one to a service with Socket.IO, so that
 * {@link SocketIoConnection} can use both.
 */
/*
 * A message is [joinRef, ref, topic, event, payload]. The topic names the document, which is known when the client
 * sends connect_document: that joins the topic first. Heartbeats take the place of Socket.IO's pings.
 */
final class PhoenixSocket implements TextSocket {
    private static final String PATH = "/socket/websocket?vsn=2.0.0";
    private static final int HEARTBEAT_MILLIS = 30_000;
    private static final String OPEN = "0{\"sid\":\"phoenix\",\"pingInterval\":" + HEARTBEAT_MILLIS
            + ",\"pingTimeout\":20000}";
    private static final String JOIN_REF = "1";
    private static final int PROTOCOL_ERROR = 1002;

    private final Platform platform;
    private final JsonLimits limits;
    private final Listener listener;
    private final TextSocket socket;
    private String topic = "";
    private int ref = 1;
    private boolean over;
    private @Nullable Subscription heartbeat;

    PhoenixSocket(Platform platform, DriverOptions options, String socketUrl, Listener listener) {
        this.platform = platform;
        this.listener = listener;
        limits = new JsonLimits(128, options.maxFrameLength());
        socket = platform.sockets().open(socketUrl + PATH, new Listener() {
            @Override
            public void opened() {
                listener.opened();
                listener.received(OPEN);
                beat();
            }

            @Override
            public void received(String text) {
                receive(text);
            }

            @Override
            public void progressed() {
                listener.progressed();
            }

            @Override
            public void closed(int code, String reason) {
                end(code, reason);
            }
        });
    }

    private void beat() {
        if (!over) {
            heartbeat = platform.timers().schedule(HEARTBEAT_MILLIS, () -> {
                pushHeartbeat();
                beat();
            });
        }
    }

    private void pushHeartbeat() {
        push(null, "phoenix", "heartbeat", RawJson.of(JsonObject.EMPTY));
    }

    private void end(int code, String reason) {
        if (!over) {
            over = true;
            if (heartbeat != null) {
                heartbeat.cancel();
            }
            listener.closed(code, reason);
        }
    }

    private void receive(String text) {
        if (over) {
            return;
        }
        try {
            JsonReader reader = new JsonReader(text, limits);
            reader.beginArray();
            reader.nextElement();
            reader.skip();
            reader.nextElement();
            reader.skip();
            reader.nextElement();
            String from = reader.string();
            reader.nextElement();
            String event = reader.string();
            reader.nextElement();
            if (from.equals("phoenix")) {
                // The response to a heartbeat shows that the service is alive, as its ping would.
                listener.received("2");
            } else {
                receive(event, reader);
            }
        } catch (ProtocolException e) {
            socket.close();
            end(PROTOCOL_ERROR, "invalid message: " + e.getMessage());
        }
    }

    private void receive(String event, JsonReader payload) throws ProtocolException {
        switch (event) {
            case "phx_reply" -> {
                if (payload.value() instanceof JsonObject reply && "error".equals(reply.optionalString("status"))) {
                    deliver("connect_document_error", RawJson.of(JsonObject.of("code", JsonValue.of(400), "message",
                            JsonValue.of("the topic was rejected: " + reply.require("response").toJson()))));
                }
            }
            case "phx_close", "phx_error" -> {
                socket.close();
                end(PROTOCOL_ERROR, "the service closed the channel");
            }
            case "op" -> deliver(event, new RawJson("\"\""), member(payload, event));
            case "nack" -> deliver(event, new RawJson("\"\""), member(payload, "nacks"));
            default -> deliver(event, payload.raw());
        }
    }

    private static RawJson member(JsonReader payload, String wanted) throws ProtocolException {
        RawJson found = null;
        payload.beginObject();
        for (String name = payload.nextName(); name != null; name = payload.nextName()) {
            RawJson value = payload.raw();
            found = name.equals(wanted) ? value : found;
        }
        if (found == null) {
            throw new ProtocolException("no " + wanted);
        }
        return found;
    }

    private void deliver(String event, RawJson... arguments) {
        JsonWriter writer = new JsonWriter(new StringBuilder("42")).beginArray().string(event);
        for (RawJson argument : arguments) {
            writer.raw(argument);
        }
        listener.received(writer.endArray().toString());
    }

    @Override
    public void send(String text) {
        if (text.equals(ClientFrames.ping(0))) {
            pushHeartbeat();
        } else if (text.startsWith("42")) {
            try {
                JsonReader reader = new JsonReader(text.substring(2), limits);
                reader.beginArray();
                reader.nextElement();
                String event = reader.string();
                reader.nextElement();
                RawJson first = reader.raw();
                if (reader.nextElement()) {
                    String list = event.equals("submitOp") ? "messageBatches" : "contentBatches";
                    push(JOIN_REF, topic, event, new RawJson(new JsonWriter().beginObject().name("clientId").raw(first)
                            .name(list).raw(reader.raw()).endObject().toString()));
                } else {
                    connect(event, first);
                }
            } catch (ProtocolException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        } else if (text.equals("40")) {
            platform.timers().schedule(0, () -> listener.received("40{\"sid\":\"phoenix\"}"));
        }
    }

    private void connect(String event, RawJson request) throws ProtocolException {
        if (topic.isEmpty()) {
            JsonObject document = (JsonObject) request.value();
            topic = "document:" + document.string("tenantId") + ":" + document.string("id");
            push(JOIN_REF, topic, "phx_join", RawJson.of(JsonObject.EMPTY));
        }
        push(JOIN_REF, topic, event, request);
    }

    private void push(@Nullable String joinRef, String to, String event, RawJson payload) {
        socket.send(new JsonWriter().beginArray().string(joinRef).string(String.valueOf(ref++)).string(to)
                .string(event).raw(payload).endArray().toString());
    }

    @Override
    public int buffered() {
        return socket.buffered();
    }

    @Override
    public void close() {
        socket.close();
    }
}
