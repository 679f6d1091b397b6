package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codecs;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Each kind of document lets its application choose the steps of undo. */
class DocumentStepsTest {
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
