package dev.thalweg.testkit.schema;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncState;
import dev.thalweg.sync.internal.SyncJson;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Random messages as the codec of their Java type writes them.
 *
 * @param name of the {@link Definition}
 * @param decoder with which the service reads the message, or null if the service sends it
 */
public record MessageCodec(String name, List<JsonObject> samples, @Nullable Decoder decoder) {
    private static final int SAMPLES = 200;

    /** Writes a message. */
    @FunctionalInterface
    private interface Encoder<T> {
        JsonValue encode(T message) throws ProtocolException;
    }

    /** Reads a message. */
    @FunctionalInterface
    public interface Decoder {
        /** Returns anything, or throws if the message is invalid. */
        Object decode(JsonObject json) throws ProtocolException;
    }

    /** Returns the codecs of all messages that are objects. */
    public static List<MessageCodec> all() {
        RandomValues random = new RandomValues(1);
        return List.of(sent(SequencedMessage.class, message -> written(message::write)),
                sent(Signal.class, Signal::toJson), sent(Nack.class, nack -> written(nack::write)),
                sent(Connected.class, Connected::toJson), sent(ConnectError.class, ConnectError::toJson),
                sent(Client.class, Client::toJson), sent(TokenClaims.class, TokenClaims::toJson),
                sent(ServiceConfiguration.class, ServiceConfiguration::toJson),
                of("DocumentMessage", DocumentMessage.class, message -> written(message::write),
                        json -> DocumentMessage.read(new JsonReader(json.toJson(), JsonLimits.DEFAULT))),
                of("ConnectRequest", ConnectRequest.class, ConnectRequest::toJson, ConnectRequest::read),
                of("SyncState", SyncState.class, SyncJson::state, null),
                of("PushResponse", PushReply.class, SyncJson::pushReply, null),
                of("PullResponse", PullReply.class, SyncJson::pullReply, null),
                of("PushRequest", SyncState.class, state -> SyncJson.push(random.kind(), "bob", List.of()),
                        json -> List.of(SyncJson.readKind(json), SyncJson.readPeer(json),
                                SyncJson.readEvents(SyncJson.readKind(json), json))),
                of("PullRequest", SyncState.class,
                        state -> SyncJson.pull(random.kind(), state.versions(), 1 + state.versions().size()),
                        json -> List.of(SyncJson.readKind(json), SyncJson.readKnown(json), SyncJson.readLimit(json))));
    }

    private static <T extends Record> MessageCodec sent(Class<T> type, Encoder<T> encoder) {
        return of(type.getSimpleName(), type, encoder, null);
    }

    private static <T extends Record> MessageCodec of(String name, Class<T> type, Encoder<T> encoder,
            @Nullable Decoder decoder) {
        RandomValues random = new RandomValues(name.hashCode());
        List<JsonObject> samples = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            try {
                samples.add((JsonObject) encoder.encode(random.create(type)));
            } catch (ProtocolException e) {
                throw new IllegalStateException(e);
            }
        }
        return new MessageCodec(name, samples, decoder);
    }

    private static JsonValue written(Consumer<JsonWriter> message) throws ProtocolException {
        JsonWriter writer = new JsonWriter();
        message.accept(writer);
        return JsonValue.parse(writer.toString());
    }

    /** Returns the members of the definition. */
    public List<JsonType.Member> members() {
        return ((JsonType.Shape) Definitions.of(name).type()).members();
    }

    /** Returns a copy of a message that lacks a member. */
    public static JsonObject without(JsonObject message, JsonType.Member member) {
        JsonObject.Builder rest = JsonObject.builder();
        for (int i = 0; i < message.size(); i++) {
            if (!message.name(i).equals(member.name())) {
                rest.put(message.name(i), message.value(i));
            }
        }
        return rest.build();
    }

    @Override
    public String toString() {
        return name;
    }
}
