package dev.thalweg.jvm.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Releases of a program allow more and more types in lists and maps without a {@link TypeName}. */
class AddedTypesTest {
    private static final String CARDS = "board.Array<[\"board.Card\"]>";

    private sealed interface Item {}

    private sealed interface Writing extends Item {}

    private record Card(String title) implements Writing {}

    private record Note(String text) implements Writing {}

    private record Rule(int width) implements Item {}

    @TypeName("Board")
    private record First(List<Card> todo, List<Card> done, Map<String, List<Card>> lanes) {}

    @TypeName("Board")
    private record Second(List<Writing> todo, List<Card> done, Map<String, List<Writing>> lanes) {}

    @TypeName("Board")
    private record Third(List<Item> todo, List<Writing> done, Map<String, List<Item>> lanes) {}

    private final SharedTree tree = SharedTree.TYPE.create("tree", "ada");
    private final Card card = new Card("Paint");

    private <T> TypedTree<T> release(Class<T> root) {
        return TypedTree.over(tree, TreeTypes.of("board", root));
    }

    @Test
    void eachReleaseUpgradesTheDocumentAndItsArraysKeepTheirNames() {
        release(First.class).initialize(new First(List.of(card), List.of(), Map.of("a", List.of(card))));
        TypedTree<Second> second = release(Second.class);
        var todo = second.root().array("todo", Writing.class);
        assertThat(todo.values()).containsExactly(card);
        assertThatThrownBy(() -> todo.add(new Note("Sand"))).hasMessageContaining("but not board.Note");

        second.upgradeSchema();
        TreeSchema upgraded = tree.schema();
        second.upgradeSchema();
        assertThat(tree.schema()).isSameAs(upgraded);
        assertThat(upgraded.nodes().get(CARDS))
                .isEqualTo(new NodeSchema.ArrayNode(List.of("board.Card", "board.Note")));
        Second mixed = new Second(List.of(card, new Note("Sand")), List.of(), Map.of("b", List.of(new Note("Oil"))));
        second.root().update(board -> mixed);
        assertThat(second.root().value()).isEqualTo(mixed);

        TypedTree<Third> third = release(Third.class);
        third.upgradeSchema();
        third.root().set("todo", List.of(new Rule(2)));
        assertThat(third.root().array("todo", Item.class).node().type()).isEqualTo(CARDS);
        assertThat(third.root().value().todo()).containsExactly(new Rule(2));
        TreeSchema latest = tree.schema();
        second.upgradeSchema();
        assertThat(tree.schema()).isSameAs(latest);
    }

    @Test
    void anOlderReleaseEditsADocumentThatANewerOneHasCreated() {
        release(Third.class).initialize(new Third(List.of(card), List.of(), Map.of()));
        First changed = new First(List.of(), List.of(card), Map.of("a", List.of(new Card("Sand"))));

        release(First.class).root().update(board -> changed);

        assertThat(release(First.class).root().value()).isEqualTo(changed);
    }

    @Test
    void aListOfAnotherTypeIsNoUpgrade() {
        @TypeName("Board")
        record Other(List<Note> todo, List<Note> done, Map<String, List<Note>> lanes) {}
        release(First.class).initialize(new First(List.of(card), List.of(), Map.of()));

        assertThatThrownBy(release(Other.class)::upgradeSchema).hasMessageContaining("does not allow board.Card");
        assertThatThrownBy(release(Other.class).root()::value).hasMessageContaining("the program expects board.Note");
    }
}
