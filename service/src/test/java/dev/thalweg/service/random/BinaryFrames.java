package dev.thalweg.service.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.ListDocument;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.SyncJson;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Sends randomly changed binary messages to local-first documents of all kinds. */
final class BinaryFrames {
    private BinaryFrames() {}

    /** Checks that each message gets a response or a close frame with a reason, and counts the outcomes. */
    static Map<String, Integer> send(String address, int count, int seed) throws Exception {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int i = 0; i < count;) {
            DocumentKind kind = DocumentKind.values()[i % DocumentKind.values().length];
            String token = new InsecureTokenProvider(Samples.KEY, "Ada").sign(Samples.TENANT, kind.label());
            try (FrameSocket socket = new FrameSocket(address, "/ws?peer_id=ada")) {
                socket.send(HubMessages.join(token, kind).with("binary", JsonValue.of(Frames.VERSION)).toJson());
                assertThat(socket.next("the snapshot", frame -> frame.contains("snapshot"))).isNotNull();
                for (String response = ""; response != null && i < count; i++) {
                    Random random = new Random(1_000_003L * seed + i);
                    byte[] sent = changed(new ConnectionCodec(kind).write(valid(kind, random)), random);
                    String where = "seed " + seed + ", binary frame " + i + ": " + HexFormat.of().formatHex(sent);
                    socket.send(sent);
                    if (sent.length > 0 && sent[0] == Frames.CONTINUE) {
                        // It has no response of its own.
                        socket.send(new ConnectionCodec(kind).write(pull(kind)));
                    }
                    response = socket.next(where, frame -> frame.matches("binary [234]"));
                    if (response == null) {
                        assertThat(socket.closed()).as(where).matches("(?s)1007 .+");
                    }
                    outcomes.merge("/ws " + (response == null ? "binary 1007" : response), 1, Integer::sum);
                    socket.send(new ConnectionCodec(kind).write(Frames.of(Frames.CONTINUE, JsonNull.NULL)));
                }
            }
        }
        return outcomes;
    }

    private static SyncFrame pull(DocumentKind kind) {
        return Frames.of(Frames.PULL, SyncJson.pull(kind, Map.of("ada", 2), 10));
    }

    private static SyncFrame valid(DocumentKind kind, Random random) {
        String agent = "ada" + random.nextInt(20);
        EventDocument<?> document = switch (kind) {
            case TEXT -> {
                TextDocument text = new TextDocument(agent);
                text.insert(0, "weir \ud83c\udf0a and lock");
                text.delete(1, 2);
                yield text;
            }
            case LIST -> {
                ListDocument list = new ListDocument(agent);
                list.insert(0, List.of(JsonValue.of(1.5), JsonValue.of("rope")));
                list.move(0, 1);
                yield list;
            }
            case TABLES, SIGNED -> {
                TableDocument tables = new TableDocument(agent);
                tables.insert("boats", "b1", JsonObject.of("length", JsonValue.of(9)));
                yield tables;
            }
        };
        return random.nextInt(4) == 0 ? pull(kind)
                : new SyncFrame(Frames.EVENTS, JsonNull.NULL, document.eventsFrom(0));
    }

    private static byte[] changed(byte[] valid, Random random) {
        byte[] bytes = random.nextInt(4) == 0 ? Arrays.copyOf(valid, random.nextInt(valid.length + 8)) : valid;
        for (int i = random.nextInt(3); i > 0 && bytes.length > 0; i--) {
            int at = random.nextInt(bytes.length);
            bytes[at] = (byte) (random.nextBoolean() ? random.nextInt(256) : bytes[at] ^ 1 << random.nextInt(8));
        }
        return bytes;
    }
}
