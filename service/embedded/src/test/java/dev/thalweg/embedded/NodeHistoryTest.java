package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.remote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The changes of one node: over HTTP, and in memory. */
class NodeHistoryTest {
    private static final String ROPES = "ropes &?#/ ü";

    record Card(@Identifier String id, String title, Handle text) {}

    record Column(@Identifier String id, List<Card> cards) {}

    record Board(List<Column> columns) {}

    private record Parts(TypedTree<Board> tree, DocumentObjects objects) {
        static final DocumentType<Parts> TYPE = DocumentType
                .of(parts -> new Parts(parts.tree("board", TreeTypes.of("board", Board.class)), parts.objects()));

        TypedArrayNode<Card> cards(int column) {
            return tree.root().array("columns", Column.class).nodes(Column.class).get(column).array("cards",
                    Card.class);
        }

        void add(String id) {
            cards(0).add(new Card(id, id, objects.handle(objects.create(SharedString.TYPE))));
        }

        SharedString text(int column, int card) {
            return objects.find(tree.root().value().columns().get(column).cards().get(card).text(), SharedString.TYPE)
                    .orElseThrow();
        }

        TreeNode list(int column) {
            return ((SharedTree) objects.findPart("board").orElseThrow()).root().get("columns")
                    .get(column).get("cards");
        }
    }

    private static void edit(SharedDocument<Parts> board, Consumer<Parts> edit) {
        board.edit(edit);
        get(board.synced());
    }

    private static List<String> activity(ThalwegClient client, String node, int to) {
        return get(client.changesOfNode("plan", node, 0, to)).stream().map(edit -> edit.changes().stream()
                .map(change -> change.kind() + " " + String.join(".", change.path())).toList().toString()).toList();
    }

    private static void listsTheChangesOfOneNode(ThalwegClient client) {
        SharedDocument<Parts> board = get(client.open("plan", Parts.TYPE, first -> first.tree()
                .initialize(new Board(List.of(new Column("open", List.of()), new Column("done", List.of()))))));
        edit(board, now -> now.add(ROPES));
        edit(board, now -> now.add("tents"));
        edit(board, now -> now.text(0, 1).insertText(0, "Secret"));
        edit(board, now -> {
            now.text(0, 0).insertText(0, "Two");
            now.text(0, 1).insertText(0, "Secret");
        });
        edit(board, now -> now.list(1).move(0, now.list(0), 0, 2));
        edit(board, now -> now.list(1).remove(0, 2));
        int to = board.sequenceNumber();

        assertThat(activity(client, ROPES, to)).containsExactly("[INSERT columns.0.cards.0]",
                "[INSERT columns.0.cards.0.text]", "[MOVE columns.0.cards.0, MOVE columns.1.cards.0]",
                "[REMOVE columns.1.cards.0]");
        assertThat(activity(client, "open", to)).as("the cards that leave a column").hasSize(5).last().isEqualTo(
                "[MOVE columns.0.cards.1, MOVE columns.0.cards.0, MOVE columns.1.cards.0, MOVE columns.1.cards.1]");
        assertThat(activity(client, "done", to)).hasSize(2).first().isEqualTo(activity(client, "open", to).getLast());
        assertThat(activity(client, "unknown", to)).isEmpty();
        assertThatThrownBy(() -> activity(client, "", to)).hasMessageContaining("identifier of a node, was empty");
    }

    @Test
    void overHttp() throws Exception {
        try (EmbeddedService service = builder().inMemory().start(); ThalwegClient ada = remote(service, "ada")) {
            listsTheChangesOfOneNode(ada);
        }
    }

    @Test
    void inMemory() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            listsTheChangesOfOneNode(service.client("ada"));
        }
    }
}
