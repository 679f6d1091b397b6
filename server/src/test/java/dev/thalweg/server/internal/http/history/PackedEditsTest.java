package dev.thalweg.server.internal.http.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackedEditsTest {
    private final PackedEdits edits = new PackedEdits(edit -> ((JsonObject) edit).with("pin", JsonValue.of("")));

    @Test
    void theChunksInASummaryFitThoseAfterIt() throws ProtocolException {
        add(1, "ada", 1, "{\"pin\":\"47");
        add(2, "bob", 1, "{\"pin\":\"08");
        add(3, "ada", 2, "11\",\"door\":3}");
        assertThat(edits.replacements()).containsOnlyKeys(1, 3);
        assertThat(slice(1) + slice(3)).isEqualTo("{\"pin\":\"\",\"door\":3}");
        assertThat(edits.ofSummary(pair("ada", "{\"pin\":\"47"))).isEqualTo(pair("ada", slice(1)));
    }

    @Test
    void anEditThatCannotBeDecodedStays() {
        add(1, "ada", 2, "{\"pin\":1}");
        add(2, "bob", 1, "{\"pin\"");
        add(3, "bob", 2, "]");
        edits.add("{\"type\":\"op\",\"sequenceNumber\":4,\"contents\":{\"packedContents\":\"?\"}}");
        assertThat(edits.replacements()).isEmpty();
    }

    private void add(int sequenceNumber, String clientId, int id, String slice) {
        JsonObject chunk = JsonObject.builder().put("chunkId", id).put("totalChunks", 2).put("contents", slice).build();
        edits.add(JsonObject.builder().put("type", "op").put("clientId", clientId).put("sequenceNumber", sequenceNumber)
                .put("contents", JsonObject.of("type", JsonValue.of("chunkedOp"), "contents", chunk)).build().toJson());
    }

    private String slice(int sequenceNumber) throws ProtocolException {
        return ((JsonObject) edits.replacements().get(sequenceNumber)).object("contents").object("contents")
                .string("contents");
    }

    private static JsonArray pair(String clientId, String slice) {
        return JsonArray.of(JsonValue.of(clientId), JsonArray.ofStrings(List.of(slice)));
    }
}
