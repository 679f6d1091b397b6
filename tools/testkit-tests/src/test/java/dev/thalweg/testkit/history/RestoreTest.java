package dev.thalweg.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore keeps, and what it leaves out. */
class RestoreTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE)
            .object("comments", SharedMap.TYPE).object("grid", SharedMatrix.TYPE).object("tags", SharedOrSet.TYPE)
            .object("tree", SharedTree.TYPE).object("votes", SharedPnCounter.TYPE)
            .object("owners", SharedOrMap.REGISTER).build();
    private static final TreeSchema CARDS = new TreeSchema(FieldSchema.required("Cards"),
            Map.of("Cards", new NodeSchema.ArrayNode(List.of("Card")), "Card",
                    new NodeSchema.ObjectNode(Map.of("title", FieldSchema.required(TreeSchema.STRING)))));

    private final Restored document = new Restored(1);
    private final Container ada = document.create(SCHEMA, empty -> {});
    private final Container bob = document.open(SCHEMA);

    private static SharedString text(Container client) {
        return client.object("text", SharedString.TYPE);
    }

    private static TreeContent card(String title) {
        return new TreeContent.Fields("Card", Map.of("title", TreeContent.of(title)));
    }

    private static List<String> omitted(JsonObject response) throws ProtocolException {
        return response.array("omitted").strings();
    }

    /* Restores a point while Bob makes edits that the service does not know yet. */
    private void restoreDuring(int point, boolean withLog, Runnable edits) {
        document.point();
        bob.disconnect();
        edits.run();
        document.restore(point, withLog);
        bob.connect();
        document.point();
    }

    @Test
    void concurrentTypingStaysInItsPlace() {
        text(ada).insertText(0, "Meet on Monday at the old harbour.\nBring a tent.\n");
        int point = document.point();
        text(ada).replaceText(43, 47, "boat");
        text(ada).replaceText(8, 14, "Friday");
        restoreDuring(point, true, () -> text(bob).insertText(22, "very "));
        assertThat(text(ada).getText()).isEqualTo("Meet on Monday at the very old harbour.\nBring a tent.\n");
    }

    @Test
    void onlyWhatDiffersIsReplacedInALongText() {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < 6000; i++) {
            words.append("w").append(i).append(" 😀 ");
        }
        text(ada).insertText(0, words.toString());
        int point = document.point();
        // More differences than the shortest script is searched for.
        for (int i = 5999; i >= 0; i -= 6) {
            int at = words.indexOf("w" + i + " ");
            text(ada).replaceText(at, at + 1, "x");
        }
        restoreDuring(point, true, () -> text(bob).insertText(words.indexOf("w3002 ") + 1, "!"));
        assertThat(text(ada).getText()).isEqualTo(words.toString().replace("w3002 ", "w!3002 "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void concurrentEditsFollowTheirRowsAndNodes(boolean withLog) {
        SharedMatrix grid = ada.object("grid", SharedMatrix.TYPE);
        grid.insertRows(0, 1_000_000);
        grid.insertCols(0, 10_000);
        grid.setCells(0, 0, 1, List.of(JsonValue.of("a"), JsonValue.of("b"), JsonValue.of("c")));
        SharedTree tree = ada.object("tree", SharedTree.TYPE);
        tree.initialize(CARDS, new TreeContent.Elements("Cards", List.of(card("a"), card("b"), card("c"))));
        int point = document.point();
        grid.removeRows(0, 1);
        grid.insertCols(0, 1);
        tree.root().move(0, tree.root(), 2, 3);
        tree.root().remove(1, 2);

        restoreDuring(point, withLog, () -> {
            bob.object("grid", SharedMatrix.TYPE).setCell(1, 2, JsonValue.of("beside c"));
            bob.object("tree", SharedTree.TYPE).root().get(0).set("title", TreeContent.of("C"));
        });
        assertThat(grid.snapshot().toJson()).isEqualTo("""
                {"rowCount":1000000,"colCount":10000,"cells":[[0,0,"a"],[1,0,"b"],[2,0,"c"],[2,1,"beside c"]]}""");
        assertThat(tree.snapshot().toJson()).isEqualTo("""
                [{"title":"a"},{"title":"b"},{"title":"C"}]""");
    }

    @Test
    void commentsStayAndTheirAnchorsReturn() throws ProtocolException {
        SharedMap comments = ada.object("comments", SharedMap.TYPE);
        IntervalCollection anchors = text(ada).getIntervalCollection("part:comments");
        text(ada).enable(WriteOption.INTERVAL_STICKINESS);
        text(ada).insertText(0, "Pack the tent and the rope");
        String tent = anchors.add(9, Side.BEFORE, 12, Side.AFTER, JsonObject.EMPTY);
        String deleted = anchors.add(0, Side.BEFORE, 3, Side.AFTER, JsonObject.EMPTY);
        comments.set(tent, JsonValue.of("Which?"));
        int point = document.point();
        String rope = anchors.add(22, Side.BEFORE, 25, Side.AFTER, JsonObject.EMPTY);
        comments.set(rope, JsonValue.of("How long?"));
        anchors.removeIntervalById(deleted);
        text(ada).removeText(5, 18);
        document.point();

        assertThat(omitted(document.restore(point, true)))
                .containsExactly("comments: comments, which stay as they are");
        assertThat(comments.keys()).containsExactly(tent, rope);
        assertThat(anchors.intervals()).map(anchor -> text(ada).getText(anchor.start(), anchor.end() + 1))
                .containsExactly("tent", "rope");

        assertThat(omitted(document.restore(point, true, "text", "comments"))).isEmpty();
        assertThat(comments.keys()).containsExactly(tent);
        assertThat(anchors.intervals()).map(SequenceInterval::id).containsExactly(deleted, tent);
    }

    @Test
    void theResultNamesWhatIsLeftOut() throws ProtocolException {
        int point = document.point();
        ada.object("tags", SharedOrSet.TYPE).add("urgent");
        ada.object("tree", SharedTree.TYPE).initialize(CARDS, new TreeContent.Elements("Cards", List.of()));
        ada.object("votes", SharedPnCounter.TYPE).update(3);
        ada.object("owners", SharedOrMap.REGISTER).set("tent", JsonValue.of("Ada"));
        document.point();
        assertThat(omitted(document.restore(point, true))).satisfiesExactly(
                tags -> assertThat(tags).startsWith("tags: ").contains("or-set"),
                tree -> assertThat(tree).startsWith("tree: ").contains("schema"));
        assertThat(ada.object("votes", SharedPnCounter.TYPE).value()).isZero();
        assertThat(ada.object("owners", SharedOrMap.REGISTER).keys()).isEmpty();
    }

    @Test
    void partsCanBeChosenAndLaterOnesBecomeEmpty() {
        int point = document.point();
        SharedMap later = document.open(ContainerSchema.builder().object("text", SharedString.TYPE)
                .object("later", SharedMap.TYPE).build()).object("later", SharedMap.TYPE);
        later.set("key", JsonValue.of(1));
        text(ada).insertText(0, "stays");
        document.point();
        document.restore(point, true, "later");
        assertThat(later.keys()).isEmpty();
        assertThat(text(ada).getText()).isEqualTo("stays");
        assertThatThrownBy(() -> document.restore(point, true, "txet")).hasMessageContainingAll("400", "txet", "text");
    }

    @Test
    void aRejectedRestoreChangesNothing() {
        int point = document.point();
        text(ada).insertText(0, "signed");
        ada.object("comments", SharedMap.TYPE).set("key", JsonValue.of(1));
        int before = document.point();
        document.service.rule(EditRule.of(DocumentType.of(SCHEMA), id -> true, edit -> edit.reject("It is signed")));
        assertThatThrownBy(() -> document.restore(point, true)).hasMessage("403 It is signed");
        assertThat(document.editsAfter(before)).isZero();
    }
}
