package dev.thalweg.service.internal.levee;

import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A document of the {@link StandIn}, with Levee's rules: readers join like writers, clients describe themselves, each
 * join and leave raises the minimum sequence number to its own, and older references are still accepted.
 */
final class StandInDocument {
    private static final int INITIAL_MESSAGES = 1000;
    private static final int MAX_BATCH = 100;

    final List<JsonValue> log = new ArrayList<>();
    /** The submitted messages that are still on their way. */
    final List<Runnable> delayed = new ArrayList<>();
    /** The number of connections so far. */
    int connections;
    private final String id;
    private final Map<Channel, Member> members = new LinkedHashMap<>();
    private final Map<String, Integer> references = new HashMap<>();
    private String slow = "";
    private int minimum;

    private record Member(String clientId, JsonObject client) {}

    StandInDocument(String id) {
        this.id = id;
    }

    /** Keeps the messages of the latest connection on their way until {@link #deliver}. */
    void delay() {
        slow = "fluid_" + id + "_" + connections;
    }

    void deliver() {
        slow = "";
        delayed.forEach(Runnable::run);
        delayed.clear();
    }

    void received(Channel from, String event, JsonObject payload) throws ProtocolException {
        switch (event) {
            case "connect_document" -> connect(from, payload);
            case "submitOp" -> submit(members.get(from).clientId(), flat(payload.array("messageBatches")));
            case "submitSignal" -> {
                for (JsonObject signal : flat(payload.array("contentBatches"))) {
                    JsonObject sent = JsonObject.of("clientId", payload.require("clientId"), "content",
                            signal.require("content"));
                    members.keySet().stream().filter(to -> !to.equals(from)).forEach(to -> send(to, "signal", sent));
                }
            }
            default -> throw new ProtocolException("unknown event " + event);
        }
    }

    private static List<JsonObject> flat(JsonArray batches) {
        return batches.values().stream()
                .flatMap(each -> each instanceof JsonArray batch ? batch.values().stream() : Stream.of(each))
                .map(JsonObject.class::cast).toList();
    }

    private void connect(Channel from, JsonObject request) throws ProtocolException {
        JsonObject claims = Objects.requireNonNull(Tokens.claims(request.string("token")));
        if (!claims.string("documentId").equals(id)
                || !claims.array("scopes").strings().contains("doc:" + request.string("mode"))) {
            send(from, "connect_document_error",
                    JsonObject.builder().put("code", 403).put("message", "the token does not permit this").build());
            return;
        }
        Member member = new Member("fluid_" + id + "_" + ++connections, request.object("client"));
        send(from, "connect_document_success", JsonObject.builder().put("clientId", member.clientId())
                .put("claims", claims.with("user", JsonObject.of("id", claims.object("user").require("id"))))
                .put("mode", request.string("mode")).put("maxMessageSize", 16 << 20)
                .put("supportedFeatures", JsonObject.of("submit_signals_v2", JsonValue.of(true)))
                .put("initialClients", new JsonArray(members.values().stream().<JsonValue>map(
                        other -> JsonObject.of("clientId", JsonValue.of(other.clientId()), "client", other.client()))
                        .toList()))
                .put("initialMessages",
                        new JsonArray(log.subList(Math.max(0, log.size() - INITIAL_MESSAGES), log.size())))
                .build());
        members.put(from, member);
        system("join", JsonObject.of("clientId", JsonValue.of(member.clientId()), "detail", member.client()));
    }

    void leave(Channel channel) {
        Member member = members.remove(channel);
        if (member != null) {
            system("leave", JsonValue.of(member.clientId()));
        }
    }

    private void submit(String clientId, List<JsonObject> messages) throws ProtocolException {
        if (messages.size() > MAX_BATCH) {
            throw new ProtocolException("a batch of " + messages.size() + " messages");
        }
        for (JsonObject message : messages) {
            int reference = (int) message.number("referenceSequenceNumber");
            JsonObject.Builder kept = JsonObject.builder().put("clientId", clientId);
            // Other members, such as compression, are dropped.
            for (String name : List.of("type", "contents", "metadata", "clientSequenceNumber")) {
                kept.put(name, message.has(name) ? message.require(name) : JsonNull.NULL);
            }
            Runnable arrival = () -> {
                references.put(clientId, reference);
                minimum = Math.max(minimum, Collections.min(references.values()));
                append(kept, reference);
            };
            if (clientId.equals(slow)) {
                delayed.add(arrival);
            } else {
                arrival.run();
            }
        }
    }

    private void system(String type, JsonValue contents) {
        append(JsonObject.builder().put("clientId", JsonNull.NULL).put("clientSequenceNumber", -1).put("type", type)
                .put("contents", contents).put("data", contents.toJson()), log.size());
        minimum = log.size();
        references.clear();
        members.values().forEach(member -> references.put(member.clientId(), minimum));
    }

    private void append(JsonObject.Builder message, int reference) {
        log.add(message.put("sequenceNumber", log.size() + 1).put("minimumSequenceNumber", minimum)
                .put("referenceSequenceNumber", reference).put("timestamp", (double) System.currentTimeMillis())
                .build());
        JsonObject event = JsonObject.of("documentId", JsonValue.of(id), "op", JsonArray.of(log.getLast()));
        members.keySet().forEach(to -> send(to, "op", event));
    }

    private void send(Channel to, String event, JsonObject payload) {
        send(to, "document:fluid:" + id, event, payload);
    }

    static void send(Channel to, String topic, String event, JsonObject payload) {
        var unused = to.writeAndFlush(new TextWebSocketFrame(
                JsonArray.of(JsonNull.NULL, JsonNull.NULL, JsonValue.of(topic), JsonValue.of(event), payload)
                        .toJson()));
    }
}
