package dev.thalweg.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.restore.internal.RestoreMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cards of a board that have not changed cost a restore no memory, but their descriptions are restored. */
class UnchangedSubtreesTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("tree", SharedTree.TYPE).build();

    private static TreeSchema schema(FieldSchema id) {
        return new TreeSchema(FieldSchema.required("Cards"), Map.of("Cards", new NodeSchema.ArrayNode(List.of("Card")),
                "Card", new NodeSchema.ObjectNode(Map.of("id", id, "title", FieldSchema.required(TreeSchema.STRING),
                        "description", FieldSchema.optional(TreeSchema.HANDLE)))));
    }

    private static Container board(Restored document, int cards, FieldSchema id) {
        List<TreeContent> contents = IntStream.range(0, cards).<TreeContent>mapToObj(i -> new TreeContent.Fields("Card",
                Map.of("id", TreeContent.of("card-" + i), "title", TreeContent.of("Card " + i)))).toList();
        return document.create(SCHEMA, empty -> empty.object("tree", SharedTree.TYPE).initialize(schema(id),
                new TreeContent.Elements("Cards", contents)));
    }

    private static TreeNode cards(Container client) {
        return client.object("tree", SharedTree.TYPE).root();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCardOfWhichOnlyTheDescriptionHasChanged(boolean withLog) {
        Restored document = new Restored(1);
        Container ada = board(document, 3, FieldSchema.identifier());
        SharedString description = ada.create(SharedString.TYPE);
        description.insertText(0, "Use OIDC");
        cards(ada).get(1).set("description", TreeContent.of(ada.handle(description).toJson()));
        int point = document.point();
        List<TreeNode> before = cards(ada).children();

        description.insertText(4, "no ");
        document.point();
        document.restore(point, withLog);
        assertThat(description.getText()).isEqualTo("Use OIDC");

        description.removeText(0, 4);
        cards(ada).get(0).set("title", TreeContent.of("Other"));
        document.point();
        document.restore(point, withLog);
        assertThat(description.getText()).isEqualTo("Use OIDC");
        assertThat(cards(ada).children()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void theMemoryFollowsTheDifference(boolean withLog, boolean withIdentifiers) {
        FieldSchema id = withIdentifiers ? FieldSchema.identifier() : FieldSchema.required(TreeSchema.STRING);
        assertThat(bytesToRestore(3000, id, withLog)).isLessThan(bytesToRestore(30, id, withLog) * 11 / 10);
    }

    /* The copies of the document do not count here. */
    private static long bytesToRestore(int size, FieldSchema id, boolean withLog) {
        Restored document = new Restored(1);
        TreeNode cards = cards(board(document, size, id));
        int point = document.point();
        JsonValue earlier = cards.toJson();
        TreeNode moved = cards.get(size / 2);
        cards.get(1).set("title", TreeContent.of("Other"));
        cards.move(size - 1, cards, size / 2, size / 2 + 1);
        cards.remove(size / 3, size / 3 + 1);
        document.point();

        List<Long> maxima = new ArrayList<>();
        document.memory = new RestoreMemory(Integer.MAX_VALUE, maxima::add);
        document.restore(point, withLog);
        assertThat(cards.toJson()).isEqualTo(earlier);
        assertThat(cards.get(size / 2)).isSameAs(moved);
        return maxima.getLast();
    }
}
