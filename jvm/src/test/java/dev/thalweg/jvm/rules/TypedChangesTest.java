package dev.thalweg.jvm.rules;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.rules.Kanban.Card;
import dev.thalweg.jvm.rules.Kanban.Column;
import dev.thalweg.jvm.rules.Kanban.Root;
import dev.thalweg.jvm.rules.Kanban.Settings;
import dev.thalweg.jvm.rules.Kanban.Stage;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.NodeChange;
import dev.thalweg.rules.NodeState;
import dev.thalweg.rules.Parent;
import dev.thalweg.rules.ValueChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule gets the values before and after an edit, however the edit has reached them. */
class TypedChangesTest {
    private volatile Consumer<Edit<Kanban>> rule = edit -> {};
    private final InMemoryService service = ThalwegClient.inMemory()
            .rule(EditRule.of(Kanban.TYPE, id -> true, edit -> rule.accept(edit)));
    private final ThalwegClient ada = service.client("Ada");
    private final SharedDocument<Kanban> document = ada
            .open("k", Kanban.TYPE, kanban -> kanban.tree().initialize(Kanban.FIRST)).join();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void aFieldChangesTheSameWhetherItOrANodeAroundItIsSet() throws Exception {
        Function<Edit<Kanban>, List<String>> stage = edit -> values(edit.changed(Settings.class, "stage", Stage.class));
        assertThat(seen(k -> k.tree().root().get("settings", Settings.class).set("stage", Stage.CLOSED), stage))
                .containsExactly("null: OPEN -> CLOSED");
        assertThat(seen(k -> k.tree().root().set("settings", new Settings(Stage.OPEN, "Sprint")), stage))
                .containsExactly("null: CLOSED -> OPEN");
        assertThat(seen(k -> setRoot(k, new Root(new Settings(Stage.CLOSED, "Sprint"), List.of())), stage))
                .containsExactly("null: OPEN -> CLOSED");
        assertThat(seen(k -> setRoot(k, new Root(new Settings(Stage.CLOSED, "Other"), List.of())), stage)).isEmpty();
        assertThat(seen(k -> k.tree().root().get("settings", Settings.class).set("stage", Stage.CLOSED), stage))
                .isEmpty();
    }

    @Test
    void aCopyWithTheSameIdentifierSucceedsTheRemovedNode() throws Exception {
        List<String> seen = seen(kanban -> {
            kanban.cards(0).node().remove(0, 2);
            kanban.cards(1).add(Card.of("a", 8));
            kanban.cards(1).add(Card.of("c", 3));
        }, edit -> values(edit.changed(Card.class, "points", Integer.class)));
        assertThat(seen).containsExactlyInAnyOrder("a: 1 -> 8", "b: 2 -> null", "c: null -> 3");
    }

    @Test
    void aNodeWithAnotherIdentifierIsRemovedAndAddedAlsoIfTheSchemaHasNone() throws Exception {
        seen(kanban -> {
            SharedTree tree = kanban.tree().tree();
            Map<String, NodeSchema> nodes = new HashMap<>(tree.schema().nodes());
            var fields = new HashMap<>(((NodeSchema.ObjectNode) nodes.get("kanban.Card")).fields());
            fields.put("id", FieldSchema.required(TreeSchema.STRING));
            nodes.put("kanban.Card", new NodeSchema.ObjectNode(fields));
            tree.upgradeSchema(new TreeSchema(tree.schema().root(), nodes));
        }, Edit::userId);
        List<String> seen = seen(kanban -> kanban.cards(0).get(0).set("id", "z"),
                edit -> values(edit.changed(Card.class, "points", Integer.class)));
        assertThat(seen).containsExactly("a: 1 -> null", "z: null -> 1");
    }

    @Test
    void aMovedNodeHasItsAncestorsBeforeAndAfter() throws Exception {
        seen(kanban -> kanban.cards(1).node().move(0, kanban.cards(0).node(), 1, 2), edit -> {
            assertThat(edit.changed(Card.class)).singleElement().satisfies(card -> {
                assertThat(card.id()).isEqualTo("b");
                assertThat(card.part()).isEqualTo("board");
                assertThat(card.moved()).isTrue();
                assertThat(card.before().path()).containsExactly("columns", "0", "cards", "1");
                assertThat(card.before().ancestor(Column.class).value()).isEqualTo(Kanban.FIRST.columns().get(0));
                assertThat(card.before().ancestor(Column.class).size("cards")).isEqualTo(2);
                assertThat(card.after().ancestor(Column.class).id()).isEqualTo("right");
                assertThat(card.after().ancestor(Column.class).size("cards")).isEqualTo(1);
                assertThat(card.after().ancestor(Settings.class)).isNull();
            });
            assertThat(edit.changed(Card.class, "points", Integer.class)).isEmpty();
            assertThat(edit.changed(Column.class)).extracting(NodeChange::id).containsOnly("left", "right");
            assertThat(edit.changed(Settings.class)).isEmpty();
            return true;
        });
    }

    @Test
    void changesOfRulesAndOfTheHistoryNameIdentifiersAndParents() throws Exception {
        int from = document.sequenceNumber();
        Consumer<List<Change>> check = changes -> {
            assertThat(changes).extracting(Change::identifiers).containsExactly(List.of("left", "b"),
                    List.of("left", "a"), List.of("right", "b"));
            assertThat(changes.get(1).oldParent()).isNull();
            assertThat(List.of(changes.get(0), changes.get(2))).allSatisfy(move -> {
                assertThat(move.oldParent()).isEqualTo(new Parent(List.of("columns", "0", "cards"), "left"));
                assertThat(move.newParent()).isEqualTo(new Parent(List.of("columns", "1", "cards"), "right"));
            });
        };
        check.accept(seen(kanban -> {
            kanban.cards(1).node().move(0, kanban.cards(0).node(), 1, 2);
            kanban.cards(0).get(0).set("points", 5);
        }, Edit::changes));
        check.accept(get(ada.changes("k", from, document.sequenceNumber())).get(0).changes());
    }

    @Test
    void anEditBehindAHandleIsOneOfTheNodeThatHasIt() throws Exception {
        seen(k -> k.cards(0).get(1).set("text", k.objects().handle(k.objects().create(SharedString.TYPE))),
                Edit::userId);
        seen(kanban -> kanban.objects().find(kanban.cards(0).get(1).value().text(), SharedString.TYPE).orElseThrow()
                .insertText(0, "x"), edit -> {
                    assertThat(edit.changes().get(0).identifiers()).containsExactly("left", "b");
                    assertThat(edit.changed(Card.class)).extracting(NodeChange::id).containsExactly("b");
                    assertThat(edit.changed(Column.class)).extracting(NodeChange::id).containsExactly("left");
                    assertThat(edit.changed(Card.class, "points", Integer.class)).isEmpty();
                    return true;
                });
    }

    @Test
    void mapsAndCellsHaveTheirFirstAndLastValue() throws Exception {
        seen(kanban -> kanban.limits().set("gone", 1.0), Edit::userId);
        seen(kanban -> {
            kanban.limits().set("left", 2.0);
            kanban.limits().set("left", 3.0);
            kanban.limits().set("brief", 4.0);
            kanban.limits().delete("brief");
            kanban.limits().delete("gone");
            kanban.owner().set("Ada");
        }, edit -> {
            assertThat(values(edit.changed("limits", Double.class))).containsExactly("left: null -> 3.0",
                    "gone: 1.0 -> null");
            assertThat(values(edit.changed("owner", String.class))).containsExactly("null: null -> Ada");
            return true;
        });
    }

    @Test
    void theContentOfANewDocumentIsAdded() throws Exception {
        List<String> seen = new ArrayList<>();
        rule = edit -> {
            seen.addAll(values(edit.changed(Card.class, "points", Integer.class)));
            seen.addAll(values(edit.changed("owner", String.class)));
        };
        get(ada.open("new", Kanban.TYPE, kanban -> {
            kanban.tree().initialize(Kanban.FIRST);
            kanban.owner().set("Ada");
        }));
        assertThat(seen).containsExactly("a: null -> 1", "b: null -> 2", "null: null -> Ada");
    }

    @Test
    void aWrongNameFailsEvenIfNothingOfItHasChanged() throws Exception {
        seen(kanban -> kanban.owner().set("Ada"), edit -> {
            assertThatThrownBy(() -> edit.changed(Card.class, "pionts", Integer.class)).hasMessageContaining("pionts");
            assertThatThrownBy(() -> edit.changed(Card.class, "points", String.class)).hasMessageContaining("String");
            assertThatThrownBy(() -> edit.changed(Kanban.class)).hasMessageContaining("Kanban");
            assertThatThrownBy(() -> edit.changed("board", Root.class)).hasMessageContaining("\"board\"");
            return true;
        });
    }

    @Test
    void valuesCannotBeReadAfterTheRule() throws Exception {
        NodeState<Card> kept = seen(kanban -> kanban.cards(0).get(0).set("points", 9),
                edit -> edit.changed(Card.class).get(0).before());
        assertThatThrownBy(kept::value).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theChangesLeadFromEachStateToTheNext(int seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < 60; round++) {
            Root before = document.read(kanban -> kanban.tree().root().value());
            Map<String, Integer> points = points(before);
            String prefix = "n" + round + "-";
            seen(kanban -> {
                kanban.owner().set(prefix);
                for (int i = random.nextInt(4); i >= 0; i--) {
                    randomEdit(kanban, random, prefix + i);
                }
            }, edit -> {
                for (var change : edit.changed(Card.class, "points", Integer.class)) {
                    assertThat(change.before()).isEqualTo(points.get(change.id())).isNotEqualTo(change.after());
                    points.compute(change.id(), (id, old) -> change.after());
                }
                edit.changed(Root.class).forEach(root -> assertThat(root.before().value()).isEqualTo(before));
                return true;
            });
            assertThat(points).isEqualTo(points(document.read(kanban -> kanban.tree().root().value())));
        }
    }

    private static void randomEdit(Kanban kanban, Random random, String id) {
        int column = random.nextInt(2);
        var cards = kanban.cards(column);
        int card = cards.size() == 0 ? -1 : random.nextInt(cards.size());
        switch (card < 0 ? 0 : random.nextInt(8)) {
            case 0, 1 -> cards.add(Card.of(id, random.nextInt(3)));
            case 2 -> cards.node().remove(card, card + 1);
            case 3 -> cards.get(card).set("points", random.nextInt(3));
            case 4 -> kanban.cards(random.nextInt(2)).node().move(0, cards.node(), card, card + 1);
            case 5 -> kanban.columns().node().move(0, kanban.columns().node(), 1, 2);
            case 6 -> {
                Column copy = kanban.columns().get(column).value();
                kanban.columns().add(new Column(copy.id(), copy.cards().subList(1, copy.cards().size())));
                kanban.cards(2).node().move(0, cards.node(), 0, 1);
                kanban.columns().node().remove(column, column + 1);
            }
            default -> setRoot(kanban, kanban.tree().root().value());
        }
    }

    private static Map<String, Integer> points(Root root) {
        Map<String, Integer> points = new HashMap<>();
        root.columns().forEach(column -> column.cards().forEach(card -> points.put(card.id(), card.points())));
        return points;
    }

    private static void setRoot(Kanban kanban, Root root) {
        kanban.tree().tree().setRoot(TreeTypes.of("kanban", Root.class).content(root));
    }

    private static <V> List<String> values(List<ValueChange<V>> changes) {
        return changes.stream().map(change -> change.id() + ": " + change.before() + " -> " + change.after()).toList();
    }

    /* Makes one edit, and returns what a function finds in the rule. */
    private <R> R seen(Consumer<Kanban> edits, Function<Edit<Kanban>, R> look) throws Exception {
        CompletableFuture<R> result = new CompletableFuture<>();
        rule = edit -> result.completeAsync(() -> look.apply(edit), Runnable::run);
        document.edit(edits::accept);
        get(service.settled());
        return get(result);
    }
}
