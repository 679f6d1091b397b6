package dev.thalweg.testkit.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.wire.internal.ClientFrames;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the definitions of messages with what the codecs write and read, for random messages. */
class MessagesTest {
    static List<MessageCodec> codecs() {
        return MessageCodec.all();
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void describesEverythingThatIsWritten(MessageCodec codec) {
        for (JsonObject sample : codec.samples()) {
            assertThat(Mismatch.of(sample, JsonType.ref(codec.name()))).as(sample.toJson()).isEmpty();
            assertThat(rejects(codec.decoder(), sample)).as(sample.toJson()).isFalse();
        }
    }

    /** The service needs them to read a message of a client; in its own messages it always writes them. */
    @ParameterizedTest
    @MethodSource("codecs")
    void requiresWhatIsNeeded(MessageCodec codec) {
        Map<String, Boolean> required = new LinkedHashMap<>();
        Map<String, Boolean> needed = new LinkedHashMap<>();
        for (JsonType.Member member : codec.members()) {
            required.put(member.name(), member.required());
            needed.put(member.name(), codec.decoder() == null
                    ? codec.samples().stream().allMatch(sample -> sample.has(member.name()))
                    : codec.samples().stream()
                            .anyMatch(sample -> rejects(codec.decoder(), MessageCodec.without(sample, member))));
        }
        assertThat(required).isEqualTo(needed);
    }

    private static boolean rejects(MessageCodec.@Nullable Decoder decoder, JsonObject json) {
        try {
            return decoder != null && decoder.decode(json) == null;
        } catch (ProtocolException e) {
            return true;
        }
    }

    private static void check(String frame, String type) throws ProtocolException {
        JsonValue event = JsonValue.parse(frame.substring(frame.indexOf('[')));
        assertThat(Mismatch.of(event, JsonType.ref(type))).as(frame).isEmpty();
    }

    @Test
    void describesSocketIoEvents() throws ProtocolException {
        RandomValues random = new RandomValues(2);
        check(ClientFrames.connectDocument(random.create(ConnectRequest.class)), "ClientMessage");
        check(ClientFrames.submit("c", List.of(random.create(DocumentMessage.class))), "ClientMessage");
        check(ClientFrames.signal("c", "text", "other", true), "ClientMessage");
        check(ClientFrames.signal("c", "text", null, false), "ClientMessage");
        check(ClientFrames.ping(1), "ClientMessage");
        check(ServerFrames.connectSuccess(random.create(Connected.class)), "ServerMessage");
        check(ServerFrames.connectError(random.create(ConnectError.class)), "ServerMessage");
        check(ServerFrames.operations("d", List.of(random.create(SequencedMessage.class))), "ServerMessage");
        check(ServerFrames.nack("d", List.of(random.create(Nack.class))), "ServerMessage");
        check(ServerFrames.signal(random.create(Signal.class)), "ServerMessage");
        check(ServerFrames.tokenExpiring(60), "ServerMessage");
    }

    @Test
    void describesMessagesOfLocalFirstDocuments() {
        JsonType client = JsonType.ref("SyncClientMessage");
        assertThat(Mismatch.of(HubMessages.renewingJoin("token", null), client)).isEmpty();
        assertThat(Mismatch.of(HubMessages.update("cursors", Map.of()), client)).isEmpty();
        assertThat(Mismatch.of(HubMessages.tokenExpiring(5), JsonType.ref("SyncServerMessage"))).isEmpty();
    }

    @Test
    void reportsDifferences() throws ProtocolException {
        JsonValue nack = JsonValue.parse("{\"sequenceNumber\":1.5,\"content\":{\"code\":429},\"more\":true}");
        assertThat(Mismatch.of(nack, JsonType.ref("Nack"))).containsExactlyInAnyOrder(
                ".sequenceNumber must be an integer, was 1.5", ".operation is missing", ".content.type is missing",
                ".content.message is missing", ".more is not described");
    }

    @Test
    void everyReferenceExists() {
        TreeSet<String> missing = new TreeSet<>();
        Stream.concat(Definitions.ALL.values().stream().map(Definition::type),
                Routes.ALL.stream().flatMap(route -> Stream.of(route.body(), route.response())))
                .filter(type -> type != null).flatMap(type -> type.parts().stream()).forEach(part -> {
                    if (part instanceof JsonType.Ref ref && !Definitions.ALL.containsKey(ref.name())) {
                        missing.add(ref.name());
                    }
                });
        assertThat(missing).isEmpty();
    }
}
