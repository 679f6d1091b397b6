package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Steps of many turns, and edits that stay off the stack, in local-first documents. */
class ChosenLocalStepsTest {
    @Test
    void aTextKeepsEditsOffTheStackInTheMiddleOfAStep() {
        RichText text = new RichText(new TextHistory(new TextDocument("ann")));
        TextUndoManager undo = new TextUndoManager(text);
        undo.beginUndoStep();
        text.insert(0, "ab");
        undo.stopCapturing();
        undo.editWithoutUndo(() -> text.insert(2, "XY"));
        text.insert(4, "cd");
        text.delete(1, 4);
        text.undo(undo);
        assertThat(text.text()).isEqualTo("XY");
        undo.editWithoutUndo(() -> text.insert(0, "!"));
        assertThat(undo.canUndo()).isFalse();
        text.redo(undo);
        assertThat(text.text()).isEqualTo("!ad");
        assertThatThrownBy(() -> undo.editWithoutUndo(undo::undo)).hasMessageContaining("during editWithoutUndo");
    }

    @Test
    void aTableKeepsARowWithACellFromOffTheStack() {
        TableDocument tables = new TableDocument("ann");
        TableUndoManager undo = new TableUndoManager(tables);
        tables.insert("shapes", "square", JsonObject.of("x", JsonValue.of(0)));
        undo.beginUndoStep();
        for (int x = 1; x <= 3; x++) {
            JsonValue value = JsonValue.of(x);
            tables.update("shapes", "square", "x", value);
            undo.editWithoutUndo(() -> tables.update("shapes", "square", "stamp", value));
            undo.stopCapturing();
        }
        undo.undo();
        assertThat(tables.row("shapes", "square").get("x")).isEqualTo(JsonValue.of(0));
        undo.undo();
        assertThat(tables.row("shapes", "square").get("stamp")).isEqualTo(JsonValue.of(3));
        undo.redo();
        assertThat(tables.row("shapes", "square").get("x")).isEqualTo(JsonValue.of(3));
    }

    @Test
    void aFailedEditInAStepDoesNotReturnWithItsUndo() {
        TableDocument tables = new TableDocument("ann");
        tables.insert("shapes", "square", JsonObject.of("x", JsonValue.of(0)));
        TableUndoManager undo = new TableUndoManager(tables);
        undo.beginUndoStep();
        tables.update("shapes", "square", "x", JsonValue.of(1));
        int savepoint = undo.savepoint();
        tables.update("shapes", "square", "x", JsonValue.of(2));
        undo.editWithoutUndo(() -> tables.update("shapes", "square", "stamp", JsonValue.of(2)));
        undo.rollBack(savepoint);
        undo.undo();
        assertThat(tables.row("shapes", "square")).isEqualTo(JsonObject.of("x", JsonValue.of(0)));
        undo.redo();
        assertThat(tables.row("shapes", "square")).isEqualTo(JsonObject.of("x", JsonValue.of(1)));
    }

    @Test
    void aDraggedElementReturnsToWhereAColleagueHasPutIt() throws ProtocolException {
        ListDocument ann = new ListDocument("ann");
        ListDocument bob = new ListDocument("bob");
        ann.insert(0, List.of(JsonValue.of(0), JsonValue.of(1), JsonValue.of(2), JsonValue.of(3)));
        ListUndoManager undo = new ListUndoManager(new ListHistory(ann));
        undo.beginUndoStep();
        ann.move(0, 1);
        bob.merge(ann);
        bob.move(1, 2);
        ann.merge(bob);
        ann.move(2, 3);
        undo.editWithoutUndo(() -> ann.set(0, JsonValue.of(9)));
        undo.undo();
        assertThat(ann.toList()).hasToString("[9, 2, 0, 3]");
        assertThat(undo.canUndo()).isFalse();
    }
}
