package dev.thalweg.jvm.rules;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedCell;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A document with nodes that have identifiers, nodes that have none, a map and a cell. */
record Kanban(TypedTree<Root> tree, TypedMap<Double> limits, TypedCell<String> owner, DocumentObjects objects) {
    enum Stage {
        OPEN, CLOSED
    }

    record Settings(Stage stage, String title) {}

    record Card(@Identifier String id, int points, @Nullable Handle text) {
        static Card of(String id, int points) {
            return new Card(id, points, null);
        }
    }

    record Column(@Identifier String id, List<Card> cards) {}

    record Root(Settings settings, List<Column> columns) {}

    static final DocumentType<Kanban> TYPE = DocumentType.of(parts -> new Kanban(
            parts.tree("board", TreeTypes.of("kanban", Root.class)), parts.map("limits", Codecs.NUMBER),
            parts.cell("owner", Codecs.STRING), parts.objects()));

    static final Root FIRST = new Root(new Settings(Stage.OPEN, "Sprint"), List.of(
            new Column("left", List.of(Card.of("a", 1), Card.of("b", 2))), new Column("right", List.of())));

    TypedArrayNode<Column> columns() {
        return tree.root().array("columns", Column.class);
    }

    TypedArrayNode<Card> cards(int column) {
        return columns().get(column).array("cards", Card.class);
    }
}
