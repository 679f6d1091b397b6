package dev.thalweg.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.server.storage.internal.ObjectNames;
import dev.thalweg.storage.GitBlob;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Retention, exports and named versions must find an attachment whose id does not appear in the text of the log. */
class ObjectNamesTest {
    private static final String ID = GitBlob.of("picture").id();
    private static final String GROUP = "{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"blobAttach\"},"
            + "\"metadata\":{\"localId\":\"a\",\"blobId\":\"" + ID + "\"}}]}";
    private static final String PACKED = JsonObject.of("packedContents",
            JsonValue.of(Base64.getEncoder().encodeToString(Lz4Frame.encode(("[" + GROUP + "]").getBytes(UTF_8)))))
            .toJson();

    private final ObjectNames names = new ObjectNames();

    private static LoggedMessage message(int number, String contents) {
        return new LoggedMessage(number, false,
                JsonObject.builder().put("clientId", "ada").put("sequenceNumber", number)
                        .put("minimumSequenceNumber", 0).put("clientSequenceNumber", number)
                        .put("referenceSequenceNumber", 0)
                        .put("type", "op").put("contents", contents).put("timestamp", 1).build().toJson());
    }

    private static LoggedMessage chunk(int number, String text) {
        return message(number, JsonObject.of("type", JsonValue.of("chunkedOp"), "contents",
                JsonObject.builder().put("chunkId", number).put("totalChunks", 2).put("contents", text).build())
                .toJson());
    }

    @Test
    void findsAttachmentsInGroupsCompressedBatchesAndChunks() {
        assertThat(names.all(chunk(1, PACKED.substring(0, 30)))).isEmpty();
        assertThat(names.all(chunk(2, PACKED.substring(30)))).containsExactly(ID);
        assertThat(names.all(message(3, PACKED))).containsExactly(ID);
        assertThat(names.attachments(message(4, GROUP))).containsExactly(ID);
    }

    @Test
    void aMessageThatCannotBeDecodedStillKeepsWhatItNames() {
        LoggedMessage broken = message(1, GROUP.substring(0, GROUP.length() - 1));
        assertThat(names.attachments(broken)).isEmpty();
        assertThat(names.all(broken)).containsExactly(ID);
    }
}
