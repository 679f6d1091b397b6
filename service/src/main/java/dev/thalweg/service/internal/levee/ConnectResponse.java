package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.http.LatestSummary;
import dev.thalweg.server.internal.session.WatershedSummaries;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The event {@code connect_document_success} with the members that Levee's clients expect. */
final class ConnectResponse {
    private static final List<String> VERSIONS = List.of("^0.1.0", "^1.0.0");
    private static final String SIGNALS = "submit_signals_v2";
    private static final Set<String> UNCHANGED = Set.of("claims", "clientId", "existing", "maxMessageSize", "mode",
            "serviceConfiguration", "initialSignals");
    private static final Set<String> SUMMARY_TYPES = Set.of(MessageType.ACCEPT.wireName(),
            MessageType.CONTROL.wireName());

    private ConnectResponse() {}

    /**
     * Converts the response of the service.
     *
     * @param response as for Socket.IO
     * @param request of the client
     * @param joined a writer's join, or null for a reader
     * @param self the client with its id, or null if it adds itself to the list
     * @param summary the latest one, or null
     */
    static JsonObject of(JsonObject response, JsonObject request, @Nullable SequencedMessage joined,
            @Nullable JsonObject self, @Nullable LatestSummary summary) {
        JsonObject.Builder builder = JsonObject.builder();
        for (String name : UNCHANGED) {
            builder.putIfPresent(name, response.get(name));
        }
        List<JsonValue> clients = new ArrayList<>();
        JsonArray others = array(response, "initialClients");
        others.values().forEach(other -> clients.add(withMode(other)));
        if (self != null) {
            clients.add(withMode(self));
        }
        JsonArray messages = array(response, "initialMessages");
        JsonValue last = messages.size() == 0 ? null : messages.get(messages.size() - 1);
        JsonValue known = last instanceof JsonObject message ? message.get("sequenceNumber") : null;
        builder.put("initialClients", new JsonArray(clients))
                .put("initialMessages", joined == null ? messages : initialMessages(messages, request, joined))
                .put("supportedVersions", JsonArray.ofStrings(VERSIONS))
                .put("supportedFeatures", JsonObject.of(SIGNALS, JsonValue.of(signals(request))))
                .put("version", version(request))
                .put("checkpointSequenceNumber",
                        joined != null ? new JsonNumber(joined.sequenceNumber())
                                : known != null ? known : new JsonNumber(0));
        if (summary != null) {
            builder.put("summaryContext", JsonObject.builder().put("handle", summary.handle())
                    .put("sequenceNumber", summary.sequenceNumber()).build());
        }
        return builder.build();
    }

    /*
     * watershed's client requests the messages before the initial ones, but skips those between them and the checkpoint.
     * There are some if others edit while it connects, or if the last message was too long to be sent along.
     */
    private static JsonArray initialMessages(JsonArray messages, JsonObject request, SequencedMessage joined) {
        try {
            int last = messages.size() == 0 ? 0 : JsonCasts.object(messages.get(messages.size() - 1), "message")
                    .integer("sequenceNumber", 0, Integer.MAX_VALUE);
            String type = Client.read(request.object("client")).type();
            if (type == null || !type.startsWith("watershed")) {
                return messages;
            }
            if (last + 1 == joined.sequenceNumber()) {
                return withSummaries(messages);
            }
            JsonWriter writer = new JsonWriter();
            joined.write(writer);
            return JsonArray.of(JsonValue.parse(writer.toString()));
        } catch (ProtocolException e) {
            throw new IllegalStateException("an invalid connection was accepted", e);
        }
    }

    /* A client that has lost its connection may still wait for the acknowledgement of its summary. */
    private static JsonArray withSummaries(JsonArray messages) throws ProtocolException {
        List<JsonValue> converted = new ArrayList<>();
        for (JsonValue each : messages.values()) {
            RawJson summary = SUMMARY_TYPES.contains(JsonCasts.object(each, "message").string("type"))
                    ? WatershedSummaries
                            .forClient(SequencedMessage.read(new JsonReader(each.toJson(), JsonLimits.DEFAULT)))
                    : null;
            converted.add(summary == null ? each : ForwardedJson.read(summary));
        }
        return new JsonArray(converted);
    }

    private static JsonArray array(JsonObject object, String name) {
        return object.get(name) instanceof JsonArray array ? array : JsonArray.EMPTY;
    }

    private static JsonValue withMode(JsonValue member) {
        try {
            JsonObject object = JsonCasts.object(member, "client");
            return object.with("mode", object.object("client").require("mode"));
        } catch (ProtocolException e) {
            throw new IllegalStateException("a client without a mode: " + member, e);
        }
    }

    private static boolean signals(JsonObject request) {
        return !(request.get("supportedFeatures") instanceof JsonObject features)
                || features.get(SIGNALS) != dev.thalweg.json.JsonBoolean.FALSE;
    }

    /* The first of the service's ranges that the client names, otherwise the first one. */
    private static String version(JsonObject request) {
        JsonArray wanted = array(request, "versions");
        String range = VERSIONS.stream().filter(each -> wanted.values().contains(new JsonString(each))).findFirst()
                .orElse(VERSIONS.get(0));
        return range.substring(1);
    }
}
