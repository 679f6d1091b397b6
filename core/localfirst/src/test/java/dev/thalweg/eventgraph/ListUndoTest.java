package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListUndoTest {
    private final ListDocument ann = new ListDocument("ann");
    private final ListDocument bob = new ListDocument("bob");
    private final ListUndoManager undo = new ListUndoManager(new ListHistory(ann));

    @BeforeEach
    void fourElements() throws ProtocolException {
        bob.insert(0, List.of(text("a"), text("b"), text("c"), text("d")));
        ann.merge(bob);
    }

    private static JsonValue text(String value) {
        return JsonValue.of(value);
    }

    private String exchange() throws ProtocolException {
        ann.merge(bob);
        bob.merge(ann);
        assertThat(ListDocument.load("cold", ann.encode()).toList()).isEqualTo(ann.toList()).isEqualTo(bob.toList());
        return ann.toList().toString();
    }

    @Test
    void restoresElementsInOrderStepByStep() {
        ListDocument list = new ListDocument("ann");
        for (int i = 0; i < 4; i++) {
            list.insert(i, JsonValue.of(i));
        }
        List<JsonValue> all = list.toList();
        ListUndoManager undo = new ListUndoManager(new ListHistory(list));
        list.delete(1, 1);
        undo.stopCapturing();
        list.delete(1, 1);
        undo.undo();
        undo.undo();
        assertThat(list.toList()).isEqualTo(all);
    }

    @Test
    void restoresADeletedElementWithItsValue() throws ProtocolException {
        ann.set(1, text("B"));
        ann.move(2, 0);
        EventId moved = ann.placedBy(0);
        undo.stopCapturing();
        ann.delete(0, 3);
        assertThat(exchange()).isEqualTo("[\"d\"]");
        assertThat(undo.undo()).hasSize(3);
        assertThat(exchange()).isEqualTo("[\"c\", \"a\", \"B\", \"d\"]");
        assertThat(ann.insertedBy(0)).isEqualTo(new EventId("bob", 2));
        assertThat(ann.placedBy(0)).isEqualTo(moved);
        assertThat(ann.setBy(2).agent()).isEqualTo("ann");
        undo.undo();
        assertThat(exchange()).isEqualTo("[\"a\", \"b\", \"c\", \"d\"]");
        assertThat(undo.canUndo()).isFalse();
        assertThat(undo.undo()).isEmpty();
        undo.redo();
        undo.redo();
        assertThat(exchange()).isEqualTo("[\"d\"]");
        assertThat(undo.canRedo()).isFalse();
    }

    /** Concurrent edits: the undo is later by Lamport time, but the old value must not win for that reason. */
    @Test
    void concurrentEditsWinOverUndo() throws ProtocolException {
        ann.set(0, text("A"));
        ann.move(3, 1);
        bob.set(0, text("bob's"));
        bob.move(3, 0);
        for (int i = 0; i < 3; i++) {
            undo.undo();
            undo.redo();
        }
        undo.undo();
        assertThat(ann.toList()).hasToString("[\"a\", \"b\", \"c\", \"d\"]");
        assertThat(exchange()).isEqualTo("[\"d\", \"bob's\", \"b\", \"c\"]");
    }

    @Test
    void undoKeepsLaterEditsOfOthers() throws ProtocolException {
        ann.insert(0, List.of(text("1"), text("2"), text("3")));
        undo.stopCapturing();
        ann.set(3, text("A"));
        undo.stopCapturing();
        ann.delete(6, 1);
        exchange();
        bob.set(3, text("bob's"));
        bob.set(1, text("two"));
        bob.move(2, 5);
        exchange();
        undo.undo();
        assertThat(exchange()).isEqualTo("[\"1\", \"two\", \"bob's\", \"b\", \"c\", \"3\", \"d\"]");
        assertThat(undo.undo()).as("a step without remaining effect").isEmpty();
        undo.undo();
        assertThat(exchange()).isEqualTo("[\"two\", \"bob's\", \"b\", \"c\", \"3\", \"d\"]");
    }

    @Test
    void undoKeepsElementsRestoredByOthers() throws ProtocolException {
        ListUndoManager bobs = new ListUndoManager(new ListHistory(bob));
        ann.delete(1, 1);
        undo.undo();
        ann.insert(2, List.of(text("new")));
        bob.delete(1, 1);
        for (int i = 0; i < 3; i++) {
            bobs.undo();
            bobs.redo();
        }
        assertThat(exchange()).isEqualTo("[\"a\", \"b\", \"new\", \"c\", \"d\"]");
        assertThat(bobs.undo()).isEmpty();
        assertThat(exchange()).isEqualTo("[\"a\", \"b\", \"new\", \"c\", \"d\"]");
    }

    @Test
    void doesNotRestoreWhatAnotherAgentDeletedToo() throws ProtocolException {
        ann.delete(0, 2);
        bob.delete(1, 2);
        assertThat(exchange()).isEqualTo("[\"d\"]");
        undo.undo();
        assertThat(exchange()).isEqualTo("[\"a\", \"d\"]");
    }

    @Test
    void undoingAMoveKeepsAnElementThatAnotherAgentDeletedConcurrently() throws ProtocolException {
        ann.move(0, 2);
        bob.delete(0, 1);
        assertThat(exchange()).isEqualTo("[\"b\", \"c\", \"a\", \"d\"]");
        undo.undo();
        assertThat(exchange()).isEqualTo("[\"a\", \"b\", \"c\", \"d\"]");
        undo.redo();
        assertThat(exchange()).isEqualTo("[\"b\", \"c\", \"a\", \"d\"]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoAgentsUndoTheirMovesOfOneElement(boolean concurrently) throws ProtocolException {
        ListUndoManager bobs = new ListUndoManager(new ListHistory(bob));
        ann.move(0, 2);
        bob.move(0, 3);
        exchange();
        undo.undo();
        if (!concurrently) {
            assertThat(exchange()).isEqualTo("[\"b\", \"c\", \"d\", \"a\"]");
        }
        bobs.undo();
        assertThat(exchange()).isEqualTo("[\"a\", \"b\", \"c\", \"d\"]");
    }

    @Test
    void limitsTheNumberOfSteps() {
        ListUndoManager two = new ListUndoManager(new ListHistory(ann), 2);
        for (int i = 0; i < 4; i++) {
            ann.set(0, JsonValue.of(i));
            two.stopCapturing();
        }
        two.undo();
        two.undo();
        assertThat(two.undo()).isEmpty();
        assertThat(ann.get(0)).isEqualTo(JsonValue.of(1));
        assertThatThrownBy(() -> new ListUndoManager(new ListHistory(ann), 0))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("was 0");
    }
}
