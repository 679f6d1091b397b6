package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Each kind of document lets its application choose the steps of undo. */
class DocumentStepsTest {
    record Board(int x, List<String> todo, List<String> done) {}

    @AutoClose
    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient ada = service.client("Ada");

    @Test
    void aServiceDocument() {
        check(ada.open("map").join(), (map, key) -> map.set(key, JsonValue.of(1)), SharedMap::size);
    }

    @Test
    void aText() {
        check(ada.openText("text").join(), (text, letter) -> text.insert(0, letter), RichText::length);
    }

    @Test
    void aList() {
        check(ada.openList("list", Codecs.STRING).join(), (list, element) -> list.insert(0, element), TypedList::size);
    }

    @Test
    void aLateMoveLeavesTheRestOfItsStep() {
        var type = DocumentType.of(parts -> parts.tree("tree", TreeTypes.of("board", Board.class)));
        Board first = new Board(0, List.of("a", "b"), List.of());
        var hers = ada.open("board", type, tree -> tree.initialize(first)).join();
        var his = service.client("Ben").open("board", type).join();
        List<RejectedEdit> returned = new CopyOnWriteArrayList<>();
        hers.onRejectedEdit(returned::add);
        hers.beginUndoStep();
        hers.edit(tree -> tree.root().set("x", 1));
        service.settled().join();
        hers.disconnect();
        his.edit(tree -> tree.root().array("todo", String.class).remove(0));
        hers.edit(tree -> tree.root().array("done", String.class).move(0,
                tree.root().array("todo", String.class).get(0)));
        hers.edit(tree -> tree.root().set("x", 2));
        service.settled().join();
        hers.connect();
        service.settled().join();
        hers.edit(tree -> tree.root().set("x", 3));
        hers.undo();
        service.settled().join();
        assertThat(returned).extracting(RejectedEdit::code).containsExactly("late-move");
        assertThat(his.<Board>read(tree -> tree.root().value())).isEqualTo(new Board(0, List.of("b"), List.of()));
        assertThat(hers.canUndo()).isFalse();
    }

    @Test
    void aRestoreOfATreeAfterADragShowsAndIsUndone() {
        var type = DocumentType.of(parts -> parts.tree("tree", TreeTypes.of("board", Board.class)));
        var board = ada.open("board", type, tree -> tree.initialize(new Board(0, List.of(), List.of()))).join();
        int point = board.sequenceNumber();
        board.beginUndoStep();
        for (int x : List.of(1, 2, 3)) {
            board.edit(tree -> tree.root().set("x", x));
            board.synced().join();
        }
        board.endUndoStep();
        ada.restore("board", point).join();
        service.settled().join();
        for (int expected : List.of(0, 3, 0)) {
            assertThat(board.<Integer>read(tree -> tree.root().value().x())).isEqualTo(expected);
            board.undo();
        }
    }

    @Test
    void aRestoreInTheMiddleIsAStepOfItsOwn() {
        var plan = ada.open("plan").join();
        plan.beginUndoStep();
        plan.edit(map -> map.set("x", JsonValue.of(1)));
        plan.synced().join();
        int point = plan.sequenceNumber();
        plan.edit(map -> map.set("x", JsonValue.of(2)));
        plan.synced().join();
        ada.restore("plan", point).join();
        service.settled().join();
        plan.edit(map -> map.set("x", JsonValue.of(3)));
        plan.edit(map -> map.set("x", JsonValue.of(4)));
        for (String expected : List.of("1", "2", "null")) {
            plan.undo();
            assertThat(plan.<String>read(map -> String.valueOf(map.get("x")))).isEqualTo(expected);
        }
    }

    private static <T> void check(SharedDocument<T> document, BiConsumer<T, String> add, Function<T, Integer> size) {
        document.edit(value -> add.accept(value, "a"));
        document.beginUndoStep();
        document.edit(value -> add.accept(value, "b"));
        document.editWithoutUndo(value -> add.accept(value, "c"));
        assertThatThrownBy(() -> document.editWithoutUndo(value -> {
            add.accept(value, "x");
            throw new IllegalStateException("failed");
        })).hasMessageContaining("failed");
        document.synced().join();
        document.edit(value -> add.accept(value, "d"));
        document.endUndoStep();
        document.edit(value -> add.accept(value, "e"));
        document.undo();
        assertThat(document.<Integer>read(size)).isEqualTo(4);
        document.undo();
        assertThat(document.<Integer>read(size)).isEqualTo(2);
        document.editWithoutUndo(value -> add.accept(value, "f"));
        assertThat(document.redo()).isTrue();
        assertThat(document.<Integer>read(size)).isEqualTo(5);
    }
}
