package dev.thalweg.container.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.BatchTest;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.format.MessageDecoder.Content;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that messages have the same result as if all of their text were parsed. */
class EnvelopeReaderTest {
    private static final String METADATA = "{\"batchId\":\"b\"}";
    private static final List<String> ADDRESSES = List.of("\"A\"", "\"A\"", "\"A\"", "\"_C\"", "\"AB\"", "\"\"",
            "\"\\u0041\"", "\"a\\\",\\\"contents\\\":\"", "\"水\"", " \"A\"", "7", "null");
    private static final List<String> VALUES = List.of("{\"key\":\"k\",\"type\":\"delete\"}", "{\"key\":\"k\"}",
            "{\"key\":\"l\",\"type\":\"delete\"}", "{\"batch\":true}", "{\"a\":1,\"a\":[{},2.5e3]}", "{}", "[]", "null",
            "0", "12", "\"},\\\"type\\\":\\\"op\\\"}}\"", " true");
    private static final List<String> INSERTIONS = List.of(" ", "\n", "{", "}", "[", "]", ",", ":", "\"", "\\", "0",
            "e999", "\u0001", ",\"type\":\"attach\"", ",\"type\":\"groupedBatch\"", ",\"contents\":[]",
            ",\"address\":\"B\"", ",\"marks\":{\"late\":1}", ",\"metadata\":{\"x\":1}", ",\"other\":1");

    @Test
    void agreesWithParserOnUnusualAndMalformedTexts() {
        int recognized = 0;
        int refused = 0;
        for (int seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed);
            boolean packed = random.nextInt(4) == 0;
            String text = random.nextInt(3) == 0 ? envelope(random) : group(random);
            text = packed ? "[" + text + "]" : text;
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                text = change(text, random);
            }
            String expected = parsed(text, packed);
            assertThat(decoded(text, packed)).as("seed %d: %s", seed, text).isEqualTo(expected);
            recognized += EnvelopeReader.read(text, packed, JsonObject.EMPTY) == null ? 0 : 1;
            refused += expected.startsWith("[") ? 0 : 1;
        }
        assertThat(recognized).isGreaterThan(4_000);
        assertThat(refused).isGreaterThan(4_000);
    }

    @Test
    void agreesWithParserAroundLimitOfDepth() {
        int limit = MessageBody.CONTENTS.maxDepth();
        for (int depth = limit - 12; depth <= limit + 2; depth++) {
            String deep = "[".repeat(depth) + "]".repeat(depth);
            String edit = BatchTest.component("_C", deep);
            for (String text : List.of(edit, group(member(edit)), group(deep))) {
                assertThat(decoded(text, false)).as("depth %d", depth).isEqualTo(parsed(text, false));
                assertThat(decoded("[" + text + "]", true)).as("depth %d", depth)
                        .isEqualTo(parsed("[" + text + "]", true));
            }
        }
    }

    @Test
    void recognizesWhatClientsSend() throws ProtocolException {
        Rig rig = new Rig();
        Peer a = rig.create();
        a.container.runTransaction(() -> {
            a.set("k", 1);
            a.set("l", 2);
            a.sandbags().increment(1);
        });
        a.set("k", 3);
        rig.service.settle();
        List<MessageDecoder.Envelope> envelopes = new ArrayList<>();
        for (SequencedMessage message : rig.operations()) {
            envelopes.addAll(
                    ((Content.Envelopes) MessageDecoder.decode(message, "", new ChunkReassembler())).envelopes());
        }
        assertThat(envelopes).hasSize(4).allMatch(envelope -> envelope.contents != null);
    }

    @Test
    void groupThatCannotBeParsedHasNoEffect() {
        Rig rig = new Rig();
        Peer a = rig.create();
        String whole = group(member(set("_C", "k")), member(set("_C", "l")));
        Rig.Raw raw = rig.new Raw();
        raw.submit(whole.substring(0, whole.length() - 1), null);
        raw.submit(whole + "}", null);
        raw.submit(whole.replace("\"l\"", "l"), null);
        assertThat(a.events(ContainerEvent.OperationUnreadable.class)).hasSize(3);
        assertThat(a.gauges().size()).isZero();
    }

    @Test
    void memberWithUnknownAddressDoesNotAffectOthers() {
        Rig rig = new Rig();
        Peer a = rig.create();
        rig.new Raw().submit(group(member(set("_C", "k")), member(set("_Z", "l")),
                member(set("_C", "m").replace("\"A\"", "\"Z\"")), member(set("_C", "n"))), null);
        assertThat(a.events(ContainerEvent.OperationUnreadable.class))
                .extracting(ContainerEvent.OperationUnreadable::reason)
                .containsExactly("no channel /A/_Z", "no data store Z");
        assertThat(a.gauges().keys()).containsExactly("k", "n");
    }

    private static String decoded(String text, boolean packed) {
        String contents = !packed ? text
                : "{\"packedContents\":\"" + Blobs.encode(Lz4Frame.encode(Utf8.encode(text))) + "\"}";
        SequencedMessage message = new SequencedMessage("a", 1, 0, 1, 0, MessageType.OP,
                RawJson.of(new JsonString(contents)), new RawJson(METADATA), packed ? "lz4" : null, null, 0);
        try {
            Content content = MessageDecoder.decode(message, "a", new ChunkReassembler());
            if (content instanceof Content.Undecodable undecodable) {
                return "undecodable: " + undecodable.cause().getMessage();
            }
            Content.Envelopes all = (Content.Envelopes) content;
            assertThat(all.marks().batchId()).isEqualTo("b");
            return all.envelopes().stream().map(each -> each.value() + " " + each.metadata()).toList().toString();
        } catch (ProtocolException e) {
            return "invalid: " + e.getMessage();
        }
    }

    /* The format, in terms of the general parser. */
    private static String parsed(String text, boolean packed) {
        JsonObject envelope;
        try {
            envelope = packed ? OpCompressor.envelope(text) : JsonCasts.object(DeepContents.parse(text), "contents");
        } catch (ProtocolException e) {
            return (packed ? "undecodable: " : "invalid: ") + e.getMessage();
        }
        try {
            if (!"groupedBatch".equals(envelope.optionalString("type"))) {
                return "[" + envelope + " " + METADATA + "]";
            }
            return envelope.array("contents").values().stream().map(EnvelopeReaderTest::parsed).toList().toString();
        } catch (ProtocolException e) {
            return "invalid: " + e.getMessage();
        }
    }

    private static String parsed(JsonValue member) {
        return member instanceof JsonObject object && object.has("contents")
                ? Objects.requireNonNull(object.get("contents")) + " "
                        + (object.get("metadata") instanceof JsonObject metadata ? metadata : "{}")
                : member + " {}";
    }

    private static String group(Random random) {
        String[] members = new String[random.nextInt(5)];
        for (int i = 0; i < members.length; i++) {
            members[i] = random.nextInt(8) == 0 ? pick(VALUES, random)
                    : member(envelope(random) + sometimes("metadata", random));
        }
        return group(members);
    }

    private static String envelope(Random random) {
        if (random.nextInt(8) == 0) {
            return "{\"type\":\"idAllocation\",\"contents\":" + pick(VALUES, random) + "}";
        }
        boolean usual = random.nextBoolean();
        return "{\"type\":\"component\",\"contents\":{\"address\":" + (usual ? "\"A\"" : pick(ADDRESSES, random))
                + ",\"contents\":{\"content\":{\"address\":" + (usual ? "\"_C\"" : pick(ADDRESSES, random))
                + ",\"contents\":" + pick(VALUES, random) + "},\"type\":\""
                + (random.nextInt(10) == 0 ? "attach" : "op") + "\"}}" + sometimes("marks", random) + "}";
    }

    private static String sometimes(String name, Random random) {
        return random.nextInt(4) == 0 ? ",\"" + name + "\":" + pick(VALUES, random) : "";
    }

    private static String change(String text, Random random) {
        int at = random.nextInt(text.length() + 1);
        int brace = text.indexOf('}', at);
        return switch (random.nextInt(5)) {
            case 0 -> text.substring(0, at) + text.substring(Math.min(text.length(), at + 1 + random.nextInt(3)));
            case 1 -> random.nextBoolean() ? text.substring(0, at) : text + pick(INSERTIONS, random);
            case 2 -> text.substring(0, at) + pick(INSERTIONS, random) + text.substring(at);
            // Further members are valid there.
            default -> brace < 0 ? text : text.substring(0, brace) + pick(INSERTIONS, random) + text.substring(brace);
        };
    }

    private static String pick(List<String> texts, Random random) {
        return texts.get(random.nextInt(texts.size()));
    }

    private static String group(String... members) {
        return "{\"type\":\"groupedBatch\",\"contents\":[" + String.join(",", members) + "]}";
    }

    private static String member(String envelope) {
        return "{\"contents\":" + envelope + "}";
    }

    private static String set(String channel, String key) {
        return BatchTest.component(channel,
                "{\"key\":\"" + key + "\",\"type\":\"set\",\"value\":{\"type\":\"Plain\",\"value\":1}}");
    }
}
