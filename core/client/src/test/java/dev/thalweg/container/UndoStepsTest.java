package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.grid;
import static dev.thalweg.container.RepeatedEditsTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What belongs to one undo step, and what becomes of a step that cannot be undone. */
class UndoStepsTest {
    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE)
            .checked();
    private final Container ada = rig.create().container;
    private final Container bob = rig.join().container;
    private final UndoRedoStackManager undo = new UndoRedoStackManager(ada);

    @BeforeEach
    void fill() {
        text(bob).replaceText(0, text(bob).getLength(), "red wine");
        grid(bob).insertCols(0, 10);
        grid(bob).insertRows(0, 30);
        exchange();
        undo.track(text(ada));
        undo.track(grid(ada));
    }

    private String exchange() {
        rig.service.advance(1_000);
        assertThat(text(ada).getText()).isEqualTo(text(bob).getText());
        return text(bob).getText();
    }

    @Test
    void aReplacementIsOneStep() {
        text(ada).replaceText(0, 3, "white");
        text(ada).replaceText(6, 10, "tea");
        undo.undoOperation();
        assertThat(exchange()).isEqualTo("white wine");
        undo.undoOperation();
        assertThat(exchange()).isEqualTo("red wine");
        undo.redoOperation();
        assertThat(exchange()).isEqualTo("white wine");
    }

    @Test
    void moreCellsThanTheStackHasStepsAreOneStep() {
        JsonValue empty = grid(ada).snapshot();
        grid(ada).setCells(0, 0, 10, IntStream.range(0, 300).mapToObj(JsonValue::of).toList());
        assertThat(undo.undoOperation()).isEqualTo(new UndoOutcome(300, List.of()));
        exchange();
        assertThat(grid(bob).snapshot()).isEqualTo(empty);
        assertThat(undo.canUndo()).isFalse();
    }

    @Test
    void theDocumentHasTheStepsOfAnEditorThatKeepsItsOwn() {
        CollaborativeText text = text(ada).collaborative();
        TextUndo editor = text.undoManager(List.of("keys"));
        for (String word : List.of("yrd", "a")) {
            word.chars().forEach(key -> text.apply(List.of(new TextEdit.Insert(Character.toString(key))), "keys"));
            editor.stopCapturing();
        }
        grid(ada).setCell(0, 0, JsonValue.of(1));
        editor.undo();
        assertThat(exchange()).isEqualTo("dryred wine");
        assertThat(grid(bob).getCell(0, 0)).isEqualTo(JsonValue.of(1));
        undo.undoOperation();
        undo.undoOperation();
        assertThat(exchange()).isEqualTo("red wine");
    }

    @Test
    void aStepWithoutEffectSaysWhyAndLeavesTheStacks() {
        text(ada).insertText(0, "a ");
        text(ada).insertText(2, "dry ");
        exchange();
        text(bob).removeText(2, 6);
        exchange();
        assertThat(undo.undoOperation()).isEqualTo(
                new UndoOutcome(0, List.of(new UndoOutcome.Skipped(text(ada).id(), "text", UndoOutcome.Reason.GONE))));
        assertThat(exchange()).isEqualTo("a red wine");
        assertThat(undo.canRedo()).isFalse();
        undo.undoOperation();
        assertThat(exchange()).isEqualTo("red wine");
    }

    @Test
    void anotherManagerTakesAStructureOver() {
        UndoRedoStackManager own = new UndoRedoStackManager(ada);
        own.track(text(ada));
        text(ada).insertText(0, "a ");
        assertThat(undo.canUndo()).isFalse();
        own.undoOperation();
        assertThat(exchange()).isEqualTo("red wine");
    }
}
