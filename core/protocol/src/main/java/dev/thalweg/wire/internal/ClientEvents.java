package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.wire.internal.ClientEvent.SubmittedSignal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes the events of a client. */
final class ClientEvents {
    private ClientEvents() {}

    /**
     * Decodes an event.
     *
     * @param arguments  the event's array
     * @param signalsV2  whether signals are objects with a target, as negotiated in {@code connect_document}
     * @param recipients receives the recipients of each signal, in order
     * @return null for a ping, which only needs an acknowledgement
     * @throws ProtocolException if the name of the event cannot be decoded. Other faults result in
     *         {@link ClientEvent.Malformed}
     */
    static @Nullable ClientEvent read(String arguments, JsonLimits limits, boolean signalsV2,
            List<Recipients> recipients) throws ProtocolException {
        EventReader event = new EventReader(new JsonReader(arguments, limits));
        return switch (event.name()) {
            case ClientFrames.CONNECT_DOCUMENT -> connect(event);
            case ClientFrames.SUBMIT_OP -> submit(event);
            case ClientFrames.SUBMIT_SIGNAL -> signals(event, signalsV2, recipients);
            case ClientFrames.PING -> {
                event.end();
                yield null;
            }
            default -> {
                event.end();
                yield new ClientEvent.Unknown(event.name());
            }
        };
    }

    private static ClientEvent connect(EventReader event) {
        try {
            JsonValue request = event.next("a connect message").value();
            event.end();
            return new ClientEvent.Connect(ConnectRequest.read(JsonCasts.object(request, "connect message")));
        } catch (ProtocolException e) {
            return malformed(ClientEvent.Kind.CONNECT, e);
        }
    }

    private static ClientEvent submit(EventReader event) {
        try {
            String clientId = event.next("a client id").string();
            List<DocumentMessage> messages = new ArrayList<>();
            JsonReader reader = event.next("its batches");
            reader.beginArray();
            while (reader.nextElement()) {
                if (reader.peek() != '[') {
                    messages.add(DocumentMessage.read(reader));
                    continue;
                }
                reader.beginArray();
                while (reader.nextElement()) {
                    messages.add(DocumentMessage.read(reader));
                }
            }
            event.end();
            return new ClientEvent.Submit(clientId, messages);
        } catch (ProtocolException e) {
            return malformed(ClientEvent.Kind.SUBMIT, e);
        }
    }

    private static ClientEvent signals(EventReader event, boolean v2, List<Recipients> recipients) {
        try {
            String clientId = event.next("a client id").string();
            List<SubmittedSignal> signals = new ArrayList<>();
            JsonReader reader = event.next("its signals");
            reader.beginArray();
            while (reader.nextElement()) {
                if (v2 || reader.peek() != '[') {
                    signals.add(signal(reader.value(), v2, recipients));
                    continue;
                }
                reader.beginArray();
                while (reader.nextElement()) {
                    signals.add(signal(reader.value(), false, recipients));
                }
            }
            event.end();
            return new ClientEvent.Signals(clientId, signals);
        } catch (ProtocolException e) {
            return malformed(ClientEvent.Kind.SIGNALS, e);
        }
    }

    /*
     * In version 1, signals are text for all clients. An object that names recipients is treated as version 2 even if
     * the client did not negotiate it, because nobody else may receive the signal.
     */
    private static SubmittedSignal signal(JsonValue value, boolean v2, List<Recipients> recipients)
            throws ProtocolException {
        if (!v2 && !(value instanceof JsonObject object && Recipients.named(object))) {
            recipients.add(Recipients.EVERYONE);
            return new SubmittedSignal(text(value), null);
        }
        JsonObject signal = JsonCasts.object(value, "signal");
        recipients.add(Recipients.read(signal));
        JsonValue target = signal.get("targetClientId");
        // Some clients wrap the signal in an envelope that names the recipients.
        JsonObject inner = signal.get("content") == null && signal.get("signal") instanceof JsonObject wrapped
                ? wrapped
                : signal;
        return new SubmittedSignal(text(inner.require("content")), target == null || target == JsonNull.NULL
                ? null
                : JsonCasts.string(target, "targetClientId"));
    }

    /* Fluid's client closes its container if the content is not a string, so other values are converted to text. */
    private static String text(JsonValue value) {
        return value instanceof JsonString string ? string.value() : value.toJson();
    }

    private static ClientEvent malformed(ClientEvent.Kind kind, ProtocolException cause) {
        String message = cause.getMessage();
        return new ClientEvent.Malformed(kind, message == null ? "cannot be read" : message);
    }
}
