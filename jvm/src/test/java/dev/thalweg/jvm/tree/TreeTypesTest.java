package dev.thalweg.jvm.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** {@code MixedTreeIT} checks derived schemas against those of Fluid's SchemaFactory. */
class TreeTypesTest {
    private sealed interface Item {}

    private record Note(@Identifier @Nullable String id, String text, List<String> votes) implements Item {}

    private record Group(String name, @TypeName("Items") List<Item> items) implements Item {}

    private enum Tide {
        LOW, HIGH
    }

    @TypeName(value = "Stop", scope = "ferry")
    private record Everything(int seats, long time, double fare, boolean open, Tide tide, Handle plan, JsonValue any,
            @StoredKey("default") Optional<String> usual, @Nullable Everything next, Map<String, List<Item>> lists) {}

    private static final TreeType<List<Item>> ITEMS = TreeTypes.array("board", "Items", Item.class);

    private static <T> TypedTree<T> tree(TreeType<T> type, T root) {
        TypedTree<T> tree = TypedTree.over(SharedTree.TYPE.create("tree", "ada"), type);
        tree.initialize(root);
        return tree;
    }

    private static Everything everything(long time, Optional<String> usual, @Nullable Everything next,
            Map<String, List<Item>> lists) {
        return new Everything(3, time, 2.5, true, Tide.HIGH, new Handle("/a/b"), JsonNull.NULL, usual, next, lists);
    }

    @Test
    void namesAreThoseOfFluid() {
        String votes = "board.Array<[\"com.fluidframework.leaf.string\"]>";
        assertThat(ITEMS.schema()).isEqualTo(new TreeSchema(FieldSchema.required("board.Items"), Map.of(
                "board.Items", new NodeSchema.ArrayNode(List.of("board.Group", "board.Note")),
                "board.Group", new NodeSchema.ObjectNode(Map.of("name", FieldSchema.required(TreeSchema.STRING),
                        "items", FieldSchema.required("board.Items"))),
                "board.Note", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(),
                        "text", FieldSchema.required(TreeSchema.STRING), "votes", FieldSchema.required(votes))),
                votes, new NodeSchema.ArrayNode(List.of(TreeSchema.STRING)))));
        assertThat(TreeTypes.of("other", Everything.class).schema().nodes()).containsKeys("ferry.Stop",
                "ferry.Map<[\"ferry.Array<[\\\"ferry.Group\\\",\\\"ferry.Note\\\"]>\"]>");
    }

    @Test
    void valuesAreReadAsTheyWereWritten() {
        Everything value = everything((1L << 53) - 1, Optional.of("north"),
                everything(-4, Optional.empty(), null, Map.of()),
                Map.of("a", List.of(new Group("g", List.of(new Note("n", "x", List.of("Ada")))))));
        TypedNode<Everything> root = tree(TreeTypes.of("ferry", Everything.class), value).root();
        assertThat(root.value()).isEqualTo(value);
        assertThat(root.node().value("default")).isEqualTo(JsonValue.of("north"));

        Everything changed = everything(1, Optional.empty(), null, Map.of("b", List.of()));
        root.update(before -> changed);
        assertThat(root.value()).isEqualTo(changed);
        assertThatThrownBy(() -> root.update(before -> everything(1L << 53, Optional.of("south"), null, Map.of())))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("2^53");
        assertThatThrownBy(() -> root.set("seats", "many")).hasMessageContaining("many is not a value of");
        assertThatThrownBy(() -> root.set("sets", 4)).hasMessage("ferry.Stop has no field \"sets\"");
        assertThat(root.value()).isEqualTo(changed);
        assertThat(root.get("next", Everything.class)).isNull();
    }

    private record Lane(@Identifier String id, List<Note> notes, Optional<Note> pinned, Map<String, Note> named) {}

    @Test
    void aNodeIsFoundByItsIdentifierAndClassAndRemovedWhereverItIs() {
        TypedNode<List<Lane>> root = tree(TreeTypes.array("board", "Lanes", Lane.class), List.of(
                new Lane("1", List.of(note("1"), note("2")), Optional.of(note("3")), Map.of("key", note("4"))),
                new Lane("2", List.of(), Optional.empty(), Map.of()))).root();
        TypedNode<Lane> first = root.find("1", Lane.class).orElseThrow();
        TypedNode<Lane> second = root.find("2", Lane.class).orElseThrow();
        TypedNode<Note> note = root.find("2", Note.class).orElseThrow();
        assertThat(note.value()).isEqualTo(note("2"));
        assertThat(root.find("3", Lane.class)).isEmpty();
        assertThat(root.find("", Note.class)).isEmpty();
        assertThat(first.find("1", Lane.class)).contains(first);

        second.array("notes", Note.class).move(0, note);
        assertThat(second.find("2", Item.class).map(TypedNode::node)).contains(note.node());
        assertThat(first.find("2", Note.class)).isEmpty();
        for (String id : List.of("1", "2", "3", "4")) {
            root.find(id, Note.class).orElseThrow().remove();
            assertThat(root.find(id, Note.class)).isEmpty();
        }
        assertThat(first.value()).isEqualTo(new Lane("1", List.of(), Optional.empty(), Map.of()));
        assertThatThrownBy(note::remove).isInstanceOf(IllegalStateException.class).hasMessageContaining("not in the");
        assertThatThrownBy(root::remove).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("required");
        assertThatThrownBy(first.array("notes", Note.class).node()::remove).hasMessageContaining("required");

        TypedNode<Note> again = first.array("notes", Note.class).add(note("2"));
        assertThat(root.find("2", Note.class)).contains(again);
        first.remove();
        assertThat(root.find("2", Note.class)).isEmpty();
        assertThat(first.find("2", Note.class)).contains(again);
    }

    private static Note note(String id) {
        return new Note(id, "Note " + id, List.of());
    }

    @Test
    void nodesKeepTheirIdentityWhenTheyAreMovedAndUpdated() {
        TypedTree<List<Item>> tree = tree(ITEMS, List.of(new Group("Later", List.of())));
        TypedArrayNode<Item> items = tree.root().array(Item.class);
        TypedNode<Note> note = items.add(new Note(null, "Paint", List.of("Ada", "Cy"))).as(Note.class);
        String id = note.value().id();
        TypedArrayNode<Item> later = items.nodes(Group.class).get(0).array("items", Item.class);
        later.move(0, note);
        TypedNode<String> vote = note.array("votes", String.class).get(1);
        List<TreeEvent> events = new ArrayList<>();
        tree.tree().subscribe(events::add);

        note.update(before -> new Note(before.id(), before.text(), List.of("Ada", "Ben", "Cy")));

        assertThat(id).hasSize(36);
        assertThat(later.get(0)).isEqualTo(note);
        assertThat(vote.node().index()).isEqualTo(2);
        assertThat(events).as("the commit, and the change of the votes").hasSize(2);
        assertThat(items.values()).containsExactly(
                new Group("Later", List.of(new Note(id, "Paint", List.of("Ada", "Ben", "Cy")))));
        assertThatThrownBy(() -> note.update(before -> new Note("other", "", List.of())))
                .hasMessageContaining("replace it in its parent");
        assertThatThrownBy(() -> later.get(0).update(before -> new Group("", List.of())))
                .hasMessageContaining("replace it in its parent");
        assertThatThrownBy(() -> note.as(Group.class)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> note.array("votes", Double.class)).hasMessageContaining("no array of");
    }

    @TypeName("Card")
    private record Card(String title) {}

    @TypeName("Card")
    private record NewCard(String title, Optional<String> owner) {}

    @Test
    void anOlderProgramKeepsTheFieldsOfANewerOne() {
        TypedTree<Card> older = tree(TreeTypes.of("board", Card.class), new Card("Paint"));
        TypedTree<NewCard> newer = TypedTree.over(older.tree(), TreeTypes.of("board", NewCard.class));
        assertThatThrownBy(() -> newer.root().set("owner", "Ada")).hasMessageContaining("no field \"owner\"");
        newer.upgradeSchema();
        newer.root().set("owner", "Ada");

        older.upgradeSchema();
        older.root().update(card -> new Card("Sand"));

        assertThat(newer.root().value()).isEqualTo(new NewCard("Sand", Optional.of("Ada")));
        assertThatThrownBy(TypedTree.over(older.tree(), TreeTypes.of("bored", Card.class))::root)
                .hasMessageEndingWith("the node has the type board.Card, but the program expects bored.Card");
    }

    @Test
    void typesThatCannotBeStoredAreNamed() {
        record Tags(Set<String> tags) {}
        record Outer(List<Tags> inner) {}
        record Both(Card one, NewCard other) {}
        record Numbered(@Identifier int id) {}
        assertThatThrownBy(() -> TreeTypes.of("a", Outer.class)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("java.util.Set<java.lang.String>", "Tags.tags");
        assertThatThrownBy(() -> TreeTypes.of("a", Both.class)).hasMessage("two different types have the name a.Card");
        assertThatThrownBy(() -> TreeTypes.of("a", Numbered.class)).hasMessageContaining("must be a String");
    }
}
