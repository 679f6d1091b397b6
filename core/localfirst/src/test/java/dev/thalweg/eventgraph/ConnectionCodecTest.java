package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.FrameCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.SyncJson;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionCodecTest {
    private static final HexFormat HEX = HexFormat.ofDelimiter(" ");

    private final FrameCodec sender = new ConnectionCodec(DocumentKind.TEXT);
    private final FrameCodec receiver = new ConnectionCodec(DocumentKind.TEXT);

    private static SyncFrame events(List<EventRun> runs) {
        return new SyncFrame(1, JsonNull.NULL, runs);
    }

    @Test
    void writesTheExampleOfTheSpecification() {
        TextDocument text = new TextDocument("al");
        text.insert(0, "Hi");
        assertThat(HEX.formatHex(sender.write(events(text.eventsFrom(0)))))
                .isEqualTo("01 00 00 12 61 6c 00 00 01 13 12 48 69");
        text.insert(2, "!");
        assertThat(HEX.formatHex(sender.write(events(text.eventsFrom(2)))))
                .isEqualTo("01 00 01 02 01 01 01 01 0d 0a 21");
    }

    @Test
    void bothSidesKeepTheSameTableWhenItOverflows() throws ProtocolException {
        Random random = new Random(1);
        JsonValue deletion = JsonValue.parse("{\"type\":\"delete\",\"pos\":70000,\"len\":9}");
        for (int i = 0; i < 2000; i++) {
            EventId parent = new EventId("p".repeat(1 + random.nextInt(300)), random.nextInt(1000));
            SyncFrame frame = events(List.of(new EventRun(new EventId("a" + random.nextInt(100), i), List.of(parent), 1,
                    9, List.of(deletion))));
            assertThat(receiver.read(sender.write(frame), 1)).isEqualTo(frame);
        }
    }

    @Test
    void transfersMarks() throws ProtocolException {
        TextDocument document = new TextDocument("al");
        RichText text = new RichText(new TextHistory(document));
        text.insert(0, "gr\u00fcn \ud83c\udf0a");
        text.mark(0, 4, "bold", JsonValue.of(true), Expand.AFTER);
        text.delete(1, 2);
        SyncFrame frame = events(document.eventsFrom(0));
        assertThat(receiver.read(sender.write(frame), 3)).isEqualTo(frame);
    }

    /* Nothing else limits the depth of a signed entry, and a hub must be able to read what it has stored. */
    @Test
    void acceptsOnlyOperationsThatCanBeReadAsJson() throws ProtocolException {
        FrameCodec codec = new ConnectionCodec(DocumentKind.SIGNED);
        List<EventRun> deepest = codec.read(nested(252), 1).runs();
        JsonObject message = JsonObject.of("events", EventRun.toJson(deepest));
        assertThat(JsonValue.parse(message.toJson(), SyncJson.LIMITS)).isEqualTo(message);
        byte[] deeper = nested(253);
        assertThatThrownBy(() -> codec.read(deeper, 1)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining("nested");
    }

    private static byte[] nested(int depth) throws ProtocolException {
        JsonValue operation = JsonValue.parse("[".repeat(depth) + "]".repeat(depth), SyncJson.LIMITS);
        return new ConnectionCodec(DocumentKind.SIGNED)
                .write(events(List.of(new EventRun(new EventId("al", 0), List.of(), 1, 1, List.of(operation)))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            01                                  | expected a value
            01 00 01 00 00 01 4b                | the number of an agent before byte 3 is above 0
            01 00 00 02 00 00 01 4b             | empty agent
            01 00 00 0a 61 00 00 00             | a run of a has no operations
            01 00 00 0a 61 00 00 03 4b 4b 4b    | at most 2 operations
            01 00 00 0a 61 00 00 01 13 0a 78    | an insertion of 2 units has 1
            01 00 00 0a 61 00 00 01 4a          | invalid operation of kind 1 on 1 units at -1
            01 00 00 0a 61 00 00 01 8b          | invalid operation of kind 2
            01 00 00 0a 61 00 00 01 0b 0a ff    | not UTF-8
            """)
    void rejectsInvalidMessages(String bytes, String message) {
        assertThatThrownBy(() -> receiver.read(HEX.parseHex(bytes), 2)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining(message);
    }
}
