package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.server.internal.http.NamedSummary;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.WatershedSummaries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a document sends, converted from Socket.IO to Levee's protocol. A broadcast is converted once for all clients of
 * the same protocol version.
 *
 * @param name of the event
 * @param frames to send; none for {@link #SUCCESS}, which each client completes
 * @param subject the client that does not receive a signal: its sender, or the one that joined
 * @param joined clients that joined, with their messages
 * @param body of {@link #SUCCESS}, and of a signal with which a client joined
 */
record DocumentEvent(String name, List<Frame> frames, @Nullable String subject, Map<String, SequencedMessage> joined,
        JsonObject body) {
    static final String SUCCESS = "connect_document_success";
    static final String NACK = "nack";

    private static final String ACK = "summaryAck";
    /* Socket.IO's prefix of an event. */
    private static final int PREFIX = "42".length();

    /** Converts a frame of {@code ServerFrames}. */
    static DocumentEvent of(Frame frame, Serializer serializer, String topic) {
        String text = new String(frame.bytes(), StandardCharsets.UTF_8);
        try {
            JsonReader reader = new JsonReader(text.substring(PREFIX), JsonLimits.DEFAULT);
            reader.beginArray();
            reader.nextElement();
            String name = reader.string();
            reader.nextElement();
            return switch (name) {
                case "op" -> operations(reader, serializer, topic);
                case NACK -> {
                    reader.skip();
                    reader.nextElement();
                    yield simple(name, serializer, topic, nack(reader.raw()));
                }
                case "signal" -> signal(JsonCasts.object(reader.value(), name), serializer, topic);
                case SUCCESS -> new DocumentEvent(name, List.of(), null, Map.of(),
                        JsonCasts.object(ForwardedJson.read(reader.raw()), name));
                default -> simple(name, serializer, topic, reader.raw());
            };
        } catch (ProtocolException e) {
            throw new IllegalStateException("the service sent an invalid message to " + topic, e);
        }
    }

    private static DocumentEvent simple(String name, Serializer serializer, String topic, RawJson payload) {
        return new DocumentEvent(name, List.of(frame(serializer, topic, name, payload)), null, Map.of(),
                JsonObject.EMPTY);
    }

    /** Returns a message without a reference to a join, which clients accept in all cases. */
    static Frame frame(Serializer serializer, String topic, String event, RawJson payload) {
        return serializer.write(new PhoenixMessage(null, null, topic, event, payload));
    }

    private static DocumentEvent operations(JsonReader reader, Serializer serializer, String topic)
            throws ProtocolException {
        RawJson documentId = reader.raw();
        reader.nextElement();
        RawJson messages = reader.raw();
        // Clients of Levee receive an acknowledgement twice, also as an event of its own.
        List<Frame> acknowledgements = new ArrayList<>();
        Map<String, SequencedMessage> joined = new HashMap<>();
        boolean converts = NamedSummary.mayBeIn(messages.text()) || has(messages, MessageType.CONTROL);
        if (converts || has(messages, MessageType.JOIN) || has(messages, MessageType.SUMMARY_ACK)) {
            JsonWriter all = new JsonWriter().beginArray();
            JsonReader each = new JsonReader(messages.text(), JsonLimits.DEFAULT);
            each.beginArray();
            while (each.nextElement()) {
                RawJson raw = each.raw();
                SequencedMessage message = SequencedMessage.read(new JsonReader(raw.text(), JsonLimits.DEFAULT));
                NamedSummary summary = NamedSummary.of(message);
                if (message.type() == MessageType.JOIN && message.body() instanceof MessageBody.Join join) {
                    joined.put(join.clientId(), message);
                } else if (message.type() == MessageType.SUMMARY_ACK) {
                    acknowledgements.add(frame(serializer, topic, ACK, raw));
                } else if (summary != null) {
                    raw = WatershedSummaries.retyped(message, message.clientId(), MessageType.SUMMARIZE,
                            summary.contents());
                    acknowledgements.add(frame(serializer, topic, ACK, WatershedSummaries.retyped(message, null,
                            MessageType.SUMMARY_ACK, MessageBody.summaryAckContents(
                                    new MessageBody.SummaryAck(summary.handle(), message.sequenceNumber())))));
                } else {
                    raw = Objects.requireNonNullElse(WatershedSummaries.forClient(message), raw);
                }
                all.raw(raw);
            }
            messages = converts ? new RawJson(all.endArray().toString()) : messages;
        }
        List<Frame> frames = new ArrayList<>();
        frames.add(frame(serializer, topic, "op",
                new RawJson("{\"documentId\":" + documentId.text() + ",\"op\":" + messages.text() + "}")));
        frames.addAll(acknowledgements);
        return new DocumentEvent("op", List.copyOf(frames), null, Map.copyOf(joined), JsonObject.EMPTY);
    }

    private static boolean has(RawJson messages, MessageType type) {
        return messages.text().contains("\"type\":\"" + type.wireName() + "\"");
    }

    private static DocumentEvent signal(JsonObject event, Serializer serializer, String topic)
            throws ProtocolException {
        Signal signal = Signal.read(event);
        RawJson payload = new RawJson(new JsonWriter().beginObject().name("clientId").value(event.require("clientId"))
                .name("content").raw(SignalContent.read(signal.content())).endObject().toString());
        String subject = signal.clientId();
        JsonObject body = JsonObject.EMPTY;
        if (subject == null) {
            JsonObject own = JsonCasts.object(JsonValue.parse(signal.content()), "signal");
            if (own.string("type").equals("join")) {
                body = own.object("content");
                subject = body.string("clientId");
            }
        }
        return new DocumentEvent("signal", List.of(frame(serializer, topic, "signal", payload)), subject, Map.of(),
                body);
    }

    /* Levee's tests expect a list, its client the members of the rejection itself. */
    private static RawJson nack(RawJson nacks) throws ProtocolException {
        JsonArray list = JsonCasts.array(ForwardedJson.read(nacks), NACK);
        JsonWriter writer = new JsonWriter().beginObject().name("clientId").string("").name("nacks").value(list);
        JsonObject first = JsonCasts.object(list.get(0), NACK);
        for (int i = 0; i < first.size(); i++) {
            writer.name(first.name(i)).value(first.value(i));
        }
        return new RawJson(writer.endObject().toString());
    }
}
