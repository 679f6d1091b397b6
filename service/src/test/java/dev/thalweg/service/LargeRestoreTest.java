package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.RestorePreview;
import dev.thalweg.jvm.RestoreRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large boards in a service with a heap of 256 MB. */
@Tag("slow")
class LargeRestoreTest {
    private static final DocumentType<SharedTree> TYPE = DocumentType
            .of(parts -> parts.object("tree", SharedTree.TYPE));
    private static final FieldSchema TEXT = FieldSchema.required(TreeSchema.STRING);
    private static final FieldSchema NUMBER = FieldSchema.required(TreeSchema.NUMBER);
    private static final TreeSchema BOARD = new TreeSchema(FieldSchema.required("Cards"), Map.of(
            "Cards", new NodeSchema.ArrayNode(List.of("Card")),
            "Card", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "title", TEXT, "text", TEXT,
                    "position", FieldSchema.required("Point"))),
            "Point", new NodeSchema.ObjectNode(Map.of("x", NUMBER, "y", NUMBER))));

    private static TreeContent card(int number) {
        TreeContent coordinate = TreeContent.of(number);
        return new TreeContent.Fields("Card", Map.of("id", TreeContent.of(new UUID(7, number).toString()),
                "title", TreeContent.of("Card " + number),
                "text", TreeContent.of("Dredge the lock and paint the buoys"),
                "position", new TreeContent.Fields("Point", Map.of("x", coordinate, "y", coordinate))));
    }

    /* Returns a board whose first title has been changed. */
    private static SharedDocument<SharedTree> board(ThalwegClient client, String id, int cards) {
        SharedDocument<SharedTree> board = client.open(id, TYPE, tree -> tree.initialize(BOARD,
                new TreeContent.Elements("Cards", IntStream.range(0, cards).mapToObj(LargeRestoreTest::card).toList())))
                .join();
        board.edit(tree -> tree.root().get(0).set("title", TreeContent.of("changed")));
        board.synced().join();
        return board;
    }

    @Test
    void whatFitsIsRestoredAndTheRestIsRefused(@TempDir Path folder) throws Exception {
        try (ServiceProcess service = ServiceProcess.start(Map.of(), "--port", "0", "--metrics", "off", "--data",
                folder.toString());
                ThalwegClient ada = ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"))) {
            board(ada, "huge", 50_000).close();
            assertThatThrownBy(() -> ada.restoreRequest("huge", 0).preview().join())
                    .hasMessageContainingAll("413", "restore-memory");

            board(ada, "large", 25_000);
            RestoreRequest request = ada.restoreRequest("large", 0);
            var other = request.preview();
            RestorePreview preview = request.preview().join();
            assertThat(preview.changes()).singleElement()
                    .satisfies(change -> assertThat(change.after()).isEqualTo(JsonValue.of("Card 0")));
            assertThat(other.join().digest()).isEqualTo(preview.digest());
            int point = request.confirm(preview).join().sequenceNumber();
            assertThat(ada.changes("large", point - 1, point).join()).singleElement()
                    .satisfies(edit -> assertThat(edit.changes()).hasSize(1));
        }
    }
}
