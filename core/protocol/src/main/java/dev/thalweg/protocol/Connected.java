package dev.thalweg.protocol;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.ConnectRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * The event {@code connect_document_success}: the client has joined the document.
 *
 * @param clientId        the id of this connection; every reconnect gets a new one
 * @param claims          the content of the token
 * @param mode            the granted mode
 * @param maxMessageSize  the maximum length of a submitted message in characters
 * @param configuration   the limits of the service
 * @param initialClients  the clients that were already connected
 * @param initialMessages the latest sequenced messages, possibly none
 * @param initialSignals  signals that the service stores for new clients
 * @param version         the negotiated protocol version
 * @param signalsV2       whether the service supports targeted signals
 * @param timestamp       the time of the service in milliseconds since 1970
 */
public record Connected(
        String clientId,
        TokenClaims claims,
        ConnectionMode mode,
        int maxMessageSize,
        ServiceConfiguration configuration,
        List<Member> initialClients,
        List<SequencedMessage> initialMessages,
        List<Signal> initialSignals,
        String version,
        boolean signalsV2,
        double timestamp) {
    /**
     * A connected client.
     *
     * @param clientId the id of its connection
     * @param client   its description
     */
    public record Member(String clientId, Client client) {}

    public Connected {
        initialClients = List.copyOf(initialClients);
        initialMessages = List.copyOf(initialMessages);
        initialSignals = List.copyOf(initialSignals);
    }

    /** Decodes the event. */
    public static Connected read(JsonObject object) throws ProtocolException {
        List<Member> clients = new ArrayList<>();
        for (JsonValue value : object.optionalArray("initialClients").values()) {
            JsonObject member = JsonCasts.object(value, "initialClients");
            clients.add(new Member(member.string("clientId"), Client.read(member.object("client"))));
        }
        List<SequencedMessage> messages = new ArrayList<>();
        for (JsonValue value : object.optionalArray("initialMessages").values()) {
            messages.add(SequencedMessage.read(new JsonReader(value.toJson(), JsonLimits.DEFAULT)));
        }
        List<Signal> signals = new ArrayList<>();
        for (JsonValue value : object.optionalArray("initialSignals").values()) {
            signals.add(Signal.read(JsonCasts.object(value, "initialSignals")));
        }
        JsonObject features = object.optionalObject("supportedFeatures");
        String version = object.optionalString("version");
        String mode = object.optionalString("mode");
        JsonObject configuration = object.optionalObject("serviceConfiguration");
        return new Connected(object.string("clientId"), TokenClaims.read(object.object("claims")),
                ConnectionMode.of(mode == null ? "read" : mode),
                object.optionalInteger("maxMessageSize", 1, Integer.MAX_VALUE,
                        ServiceConfiguration.DEFAULT.maxMessageSize()),
                configuration == null ? ServiceConfiguration.DEFAULT : ServiceConfiguration.read(configuration),
                clients, messages, signals, version == null ? "" : version,
                features != null && features.optionalBool("submit_signals_v2", false),
                object.has("timestamp") ? object.number("timestamp") : 0);
    }

    /** Writes the JSON form. The contents of messages are written unchanged. */
    public void write(JsonWriter writer) {
        writer.beginObject().name("claims").value(claims.toJson()).name("clientId").string(clientId).name("existing")
                .bool(true).name("maxMessageSize").number(maxMessageSize).name("mode").string(mode.wireName())
                .name("serviceConfiguration").value(configuration.toJson()).name("initialClients").beginArray();
        for (Member member : initialClients) {
            writer.beginObject().name("clientId").string(member.clientId()).name("client")
                    .value(member.client().toJson()).endObject();
        }
        writer.endArray().name("initialMessages").beginArray();
        for (SequencedMessage message : initialMessages) {
            message.write(writer);
        }
        writer.endArray().name("initialSignals").beginArray();
        for (Signal signal : initialSignals) {
            writer.value(signal.toJson());
        }
        writer.endArray().name("supportedVersions").value(JsonArray.ofStrings(ConnectRequest.VERSIONS))
                .name("supportedFeatures").beginObject().name("submit_signals_v2").bool(signalsV2).endObject()
                .name("version").string(version).name("timestamp").number(timestamp).endObject();
    }

    /** Returns the JSON form. */
    public JsonObject toJson() throws ProtocolException {
        JsonWriter writer = new JsonWriter();
        write(writer);
        return JsonCasts.object(JsonValue.parse(writer.toString()), "connected");
    }
}
