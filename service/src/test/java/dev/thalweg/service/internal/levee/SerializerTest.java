package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class SerializerTest {
    @Test
    void readsRecordedMessagePack() throws Exception {
        String[] lines = Capture.text("msgpack").split("\n");
        int compared = 0;
        for (int i = 1; i < lines.length; i++) {
            int hex = lines[i].indexOf(" hex ");
            // The capture contains only the beginning of very long messages.
            if (hex < 0 || lines[i].endsWith(">")) {
                continue;
            }
            PhoenixMessage recorded = PhoenixMessage.read(lines[i - 1].substring(lines[i - 1].indexOf('[')),
                    JsonLimits.DEFAULT);
            PhoenixMessage read = Serializer.unpack(HexFormat.of().parseHex(lines[i].substring(hex + 5)));
            assertThat(read.payload().value()).as(lines[i - 1]).isEqualTo(recorded.payload().value());
            assertThat(read.topic()).isEqualTo(recorded.topic());
            assertThat(read.event()).isEqualTo(recorded.event());
            PhoenixMessage copy = Serializer.unpack(Serializer.MESSAGE_PACK.write(recorded).bytes());
            assertThat(copy.payload().value()).isEqualTo(recorded.payload().value());
            compared++;
        }
        assertThat(compared).isEqualTo(45);
    }

    @Test
    void keepsReferencesAndNestedValues() throws Exception {
        RawJson payload = new RawJson("{\"nested\":{\"list\":[1,2.5,\"three\"],\"bool\":true},\"nothing\":null}");
        for (PhoenixMessage message : new PhoenixMessage[] {new PhoenixMessage("1", "2", "t", "e", payload),
            new PhoenixMessage(null, null, "topic", "event", PhoenixMessage.EMPTY)}) {
            PhoenixMessage copy = Serializer.unpack(Serializer.MESSAGE_PACK.write(message).bytes());
            assertThat(copy.payload().value()).isEqualTo(message.payload().value());
            assertThat(copy).usingRecursiveComparison().ignoringFields("payload").isEqualTo(message);
        }
    }

    /** A 64-bit integer would become a BigInt in the client, which then ends. */
    @Test
    void writesLargeIntegersAsFloatingPointNumbers() {
        JsonObject payload = JsonObject.of("timestamp", JsonValue.of(1798034618056.0));
        byte[] bytes = Serializer.MESSAGE_PACK.write(new PhoenixMessage(null, null, "t", "e", RawJson.of(payload)))
                .bytes();
        assertThat(HexFormat.of().formatHex(bytes)).endsWith("a974696d657374616d70cb"
                + HexFormat.of().toHexDigits(Double.doubleToLongBits(1798034618056.0)));
    }
}
