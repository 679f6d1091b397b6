package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Copies of nodes, with the structures behind their handles. */
class NodeCopyTest {
    record Task(@Identifier String id, String title) {}

    record Card(@Identifier String id, List<Task> tasks, List<Handle> links) {}

    record Cards(List<Card> cards, Map<String, Card> templates) {}

    private static final TreeType<Task> TASK = TreeTypes.of("board", Task.class);
    private static final DocumentType<Board> TYPE = DocumentType.of(parts -> new Board(
            parts.tree("tree", TreeTypes.of("board", Cards.class), new Cards(List.of(), Map.of())),
            parts.object("labels", SharedMap.TYPE), parts.objects()));

    private record Board(TypedTree<Cards> tree, SharedMap labels, DocumentObjects objects) {
        TypedArrayNode<Card> cards() {
            return tree.root().array("cards", Card.class);
        }

        TypedNode<Card> add(Handle... links) {
            return cards().add(new Card(null, List.of(new Task(null, "Dredge")), List.of(links)));
        }

        <C extends SharedObject<?, ?>> Handle create(ChannelType<C> type, Consumer<C> fill) {
            C object = objects.create(type);
            fill.accept(object);
            return objects.handle(object);
        }

        List<Handle> links(int card) {
            return cards().get(card).value().links();
        }

        <C extends SharedObject<?, ?>> C linked(int card, int link, ChannelType<C> type) {
            return objects.find(links(card).get(link), type).orElseThrow();
        }
    }

    @AutoClose
    private final InMemoryService service = ThalwegClient.inMemory();
    private final SharedDocument<Board> ada = service.client("Ada").open("board", TYPE).join();
    private final SharedDocument<Board> ben = service.client("Ben").open("board", TYPE).join();

    private <R> R saved(Function<Board, R> read) {
        service.settled().join();
        assertThat(ada.isDirty()).isFalse();
        R value = ben.read(read);
        assertThat(ada.<R>read(read)).isEqualTo(value);
        return value;
    }

    @Test
    void aCopyIsOneEditAndOneStepWithNewIdentifiers() {
        ada.edit(board -> {
            board.add(board.create(SharedString.TYPE, text -> text.insertText(0, "Loose ladder")));
            board.add();
        });
        service.settled().join();
        List<JsonObject> edits = new ArrayList<>();
        ben.onRemoteEdit(edits::add);
        ada.edit(board -> board.cards().get(0).copy());
        List<Card> cards = saved(board -> board.cards().values());
        assertThat(edits).hasSize(1);
        assertThat(cards).extracting(Card::id).hasSize(3).doesNotHaveDuplicates();
        assertThat(cards).flatExtracting(Card::tasks).extracting(Task::id).hasSize(3).doesNotHaveDuplicates();

        ben.edit(board -> board.linked(1, 0, SharedString.TYPE).insertText(0, "Another "));
        assertThat(this.<String>saved(board -> board.linked(0, 0, SharedString.TYPE).getText()))
                .isEqualTo("Loose ladder");
        ada.undo();
        assertThat(this.<List<Card>>saved(board -> board.cards().values())).containsExactly(cards.get(0), cards.get(2));
        ada.redo();
        assertThat(this.<String>saved(board -> board.linked(1, 0, SharedString.TYPE).getText()))
                .isEqualTo("Another Loose ladder");
    }

    @Test
    void aCopyOfPendingEditsSurvivesAnUndoAndARedoOffline() {
        ada.disconnect();
        ada.edit(board -> board.add(board.create(SharedString.TYPE, text -> text.insertText(0, "Loose ladder"))));
        ada.edit(board -> board.cards().get(0).copyTo(board.cards(), 0));
        ada.undo();
        ada.redo();
        ada.connect();
        ada.synced().join();
        assertThat(this.<String>saved(board -> board.linked(0, 0, SharedString.TYPE).getText()))
                .isEqualTo("Loose ladder");
    }

    @Test
    void eachStructureIsCopiedOnceWhilePartsAndAttachmentsStay() {
        Handle picture = ada.uploadBlob(new byte[] {1}).join();
        ada.edit(board -> {
            Handle text = board.create(SharedString.TYPE, string -> string.insertText(0, "Loose ladder"));
            Handle map = board.create(SharedMap.TYPE, self -> self.set("links",
                    JsonArray.of(text.toJson(), board.objects().handle(self).toJson(), picture.toJson())));
            board.add(text, text, map, picture, board.objects().handle(board.labels())).copy();
        });
        List<Handle> original = saved(board -> board.links(0));
        List<Handle> copy = saved(board -> board.links(1));
        assertThat(copy.subList(0, 3)).doesNotContainAnyElementsOf(original).startsWith(copy.get(1));
        assertThat(copy.subList(3, 5)).isEqualTo(original.subList(3, 5));
        assertThat(this.<JsonValue>saved(board -> board.linked(1, 2, SharedMap.TYPE).get("links")))
                .isEqualTo(JsonArray.of(copy.get(0).toJson(), copy.get(2).toJson(), picture.toJson()));
    }

    @Test
    void allStructuresWithContentAreCopied() {
        JsonValue one = JsonValue.of(1);
        List<ChannelType<?>> types = List.of(SharedCell.TYPE, SharedCounter.TYPE, SharedDirectory.TYPE,
                SharedMatrix.TYPE, SharedOrMap.TALLY, SharedOrMap.REGISTER, SharedPnCounter.TYPE, SharedGCounter.TYPE,
                SharedGSet.TYPE, SharedOrSet.TYPE, SharedTwoPhaseSet.TYPE);
        ada.edit(board -> board.add(board.create(SharedCell.TYPE, cell -> cell.set(one)),
                board.create(SharedCounter.TYPE, counter -> counter.increment(-3)),
                board.create(SharedDirectory.TYPE, root -> root.createSubDirectory("a").set("b", one)),
                board.create(SharedMatrix.TYPE, matrix -> {
                    matrix.insertRows(0, 100_000);
                    matrix.insertCols(0, 1_000);
                    matrix.setCell(7, 9, one);
                }), board.create(SharedOrMap.TALLY, map -> map.increment("a", 2)),
                board.create(SharedOrMap.REGISTER, map -> map.set("a", one)),
                board.create(SharedPnCounter.TYPE, counter -> counter.update(-2)),
                board.create(SharedGCounter.TYPE, counter -> counter.increment(2)),
                board.create(SharedGSet.TYPE, set -> set.add("a")), board.create(SharedOrSet.TYPE, set -> set.add("a")),
                board.create(SharedTwoPhaseSet.TYPE, set -> set.add("a")),
                board.create(SharedTree.TYPE, tree -> TypedTree.over(tree, TASK).initialize(new Task(null, "Paint"))))
                .copy());
        for (int i = 0; i < types.size(); i++) {
            int link = i;
            assertThat(this.<JsonValue>saved(board -> board.linked(1, link, types.get(link)).snapshot()))
                    .isEqualTo(saved(board -> board.linked(0, link, types.get(link)).snapshot()));
        }
        List<Task> tasks = saved(board -> List.of(0, 1).stream()
                .map(card -> TypedTree.over(board.linked(card, 11, SharedTree.TYPE), TASK).root().value()).toList());
        assertThat(tasks).extracting(Task::title).containsExactly("Paint", "Paint");
        assertThat(tasks).extracting(Task::id).doesNotHaveDuplicates();
    }

    @Test
    void aStructureThatCannotBeCopiedIsAnErrorBeforeAnythingChanges() {
        ada.edit(board -> {
            Handle queue = board.create(ConsensusQueue.TYPE, empty -> {});
            board.add(board.create(SharedCell.TYPE, cell -> cell.set(queue.toJson())));
            board.add(new Handle("/nowhere/gone"));
        });
        service.settled().join();
        ada.edit(board -> {
            assertThatThrownBy(board.cards().get(0)::copy).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("cannot be copied").hasMessageContaining("queue");
            assertThatThrownBy(board.cards().get(1)::copy).hasMessageEndingWith("/nowhere/gone leads to nothing");
            assertThatThrownBy(board.tree().root()::copy).hasMessageContaining("is not in an array");
            assertThat(ada.isDirty()).isFalse();
        });
    }

    @Test
    void aTextLosesItsSuggestionsAndAnchors() {
        JsonObject tag = JsonObject.of("id", JsonValue.of("s"), "author", JsonValue.of("Ada"));
        JsonObject picture = JsonObject.of("$block", JsonValue.of("image"), "$.src",
                JsonValue.of(ada.uploadBlob(new byte[] {1}).join().path()));
        ada.edit(board -> board.add(board.create(SharedString.TYPE, text -> {
            text.insertText(0, "tarp", JsonObject.of("$insertion", tag));
            text.insertText(4, "tent", JsonObject.of("$deletion:Ada", tag, "bold", JsonValue.of(true)));
            text.insertMarker(8, 1, picture);
            text.getIntervalCollection("part:comments").add(4, 7, JsonObject.EMPTY);
            text.getIntervalCollection("own").add(2, 5, JsonObject.of("intervalId", JsonValue.of("first")));
        })).copy());
        assertThat(this.<List<Object>>saved(board -> {
            SharedString text = board.linked(1, 0, SharedString.TYPE);
            var own = text.getIntervalCollection("own").getIntervalById("first");
            return List.of(text.getText(), text.getPropertiesAtPosition(0), text.getPropertiesAtPosition(4),
                    text.getIntervalCollectionLabels(), own.start(), own.end());
        })).containsExactly("tent", JsonObject.of("bold", JsonValue.of(true)), picture, List.of("own"), 0, 1);
    }

    @Test
    void aCopyGoesUnderAKeyButNotIntoAnotherDocument() {
        ada.edit(board -> board.add().copyTo(board.tree().root().get("templates", Map.class), "usual"));
        assertThat(this.<String>saved(board -> board.tree().root().value().templates().get("usual").tasks().getFirst()
                .title())).isEqualTo("Dredge");
        TypedArrayNode<Card> theirs = ben.read(Board::cards);
        assertThatThrownBy(() -> ada.edit(board -> board.cards().get(0).copyTo(theirs, 0)))
                .hasMessageContaining("only within its document");
    }
}
