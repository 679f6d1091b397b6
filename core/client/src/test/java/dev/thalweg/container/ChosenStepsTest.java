package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static dev.thalweg.container.StepAuthor.root;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.StepAuthor.Place;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Steps of many turns, and edits that stay off the stack. */
class ChosenStepsTest {
    private final StepAuthor author = new StepAuthor(UndoRedoStackManager.STEPS);
    private final Container ada = author.container;
    private final UndoRedoStackManager undo = author.undo;

    private void turns(Place place, String... values) {
        for (String value : values) {
            place.write(ada, value);
            author.rig.service.advance(16);
        }
    }

    private void drag(Place place, int frames) {
        undo.beginUndoStep();
        for (int x = 1; x <= frames; x++) {
            turns(place, "x" + x);
        }
        undo.endUndoStep();
    }

    @ParameterizedTest
    @EnumSource
    void aDragIsOneStepWithOnePart(Place place) {
        turns(place, "before");
        drag(place, 300);
        assertThat(undo.undoOperation()).isEqualTo(new UndoOutcome(1, List.of()));
        assertThat(author.saved(place)).isEqualTo("before");
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("first");
        undo.redoOperation();
        undo.redoOperation();
        assertThat(author.saved(place)).isEqualTo("x300");
    }

    @Test
    void aTreeFreesTheValuesOfADragAlthoughAnEarlierStepRetainsRemovedNodes() {
        turns(Place.OBJECT, "before");
        undo.beginUndoStep();
        turns(Place.OBJECT, "early");
        TreeNode early = root(ada).get("object");
        for (int x = 0; x < 400; x++) {
            turns(Place.OBJECT, "x" + x);
            Place.MAP.write(author.colleague, "seen " + x);
        }
        assertThat(early.status()).isEqualTo(TreeNode.Status.DELETED);
        undo.undoOperation();
        assertThat(author.saved(Place.OBJECT)).isEqualTo("before");
        undo.undoOperation();
        assertThat(author.saved(Place.OBJECT)).isEqualTo("first");
    }

    @ParameterizedTest
    @EnumSource
    void anUndoEndsTheStep(Place place) {
        undo.beginUndoStep();
        turns(place, "a", "b");
        undo.undoOperation();
        turns(place, "c", "d");
        undo.endUndoStep();
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("c");
    }

    @ParameterizedTest
    @EnumSource
    void anUndoStopsAtTheValueOfAColleague(Place place) {
        undo.beginUndoStep();
        turns(place, "a", "b");
        place.write(author.colleague, "theirs");
        author.settle();
        turns(place, "c", "d");
        assertThat(undo.undoOperation()).isEqualTo(new UndoOutcome(1, List.of()));
        assertThat(author.saved(place)).isEqualTo("theirs");
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedTurnLeavesTheOthersInTheStep(Place place) {
        undo.beginUndoStep();
        for (String value : List.of("forbidden 1", "a", "forbidden 2", "b", "forbidden 3")) {
            turns(place, value);
            author.settle();
        }
        assertThat(author.saved(place)).isEqualTo("b");
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("first");
        assertThat(undo.canUndo()).isFalse();
        undo.redoOperation();
        assertThat(author.saved(place)).isEqualTo("b");
    }

    @ParameterizedTest
    @EnumSource
    void aTurnThatIsRejectedAfterTheUndoDoesNotTakeThatAlong(Place place) {
        undo.beginUndoStep();
        turns(place, "a", "b");
        ada.disconnect();
        turns(place, "c", "forbidden", "d");
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("first");
        undo.redoOperation();
        assertThat(author.saved(place)).isEqualTo("d");
    }

    @ParameterizedTest
    @EnumSource
    void aFailedEditLeavesTheStepOpen(Place place) {
        undo.beginUndoStep();
        turns(place, "a");
        assertThatThrownBy(() -> ada.runTransaction((Runnable) () -> {
            place.write(ada, "failed");
            throw new IllegalStateException();
        })).isInstanceOf(IllegalStateException.class);
        turns(place, "b");
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("first");
        assertThat(undo.canUndo()).isFalse();
    }

    @Test
    void anUndoThatFailsBetweenPendingTurnsKeepsBothHalves() {
        ada.disconnect();
        drag(Place.MAP, 3);
        var failing = get(ada, SharedMap.TYPE).subscribe(event -> {
            if (Place.MAP.read(ada).equals("x1")) {
                throw new IllegalStateException("a listener fails");
            }
        });
        assertThatThrownBy(undo::undoOperation).hasMessage("a listener fails");
        failing.cancel();
        assertThat(author.saved(Place.MAP)).isEqualTo("x2");
        undo.undoOperation();
        assertThat(author.saved(Place.MAP)).isEqualTo("first");
        undo.redoOperation();
        undo.redoOperation();
        assertThat(author.saved(Place.MAP)).isEqualTo("x3");
    }

    @Test
    void aHistoryThatSharesTheCommitsStillHasEach() {
        try (TreeHistory history = get(ada, SharedTree.TYPE).history(10)) {
            drag(Place.FIELD, 4);
            ada.editWithoutUndo(() -> Place.OBJECT.write(ada, "stamp"));
            history.undo();
            history.undo();
            assertThat(author.saved(Place.FIELD)).isEqualTo("x2");
            assertThat(author.saved(Place.OBJECT)).isEqualTo("stamp");
        }
    }

    @Test
    void theTypingOfAnEditorJoinsAnOpenStepAndItsUndoEndsThat() {
        SharedString string = get(ada, SharedString.TYPE);
        undo.trackWithEditors(string);
        CollaborativeText text = string.collaborative();
        TextUndo editor = text.undoManager(List.of("keys"));
        text.apply(List.of(new TextEdit.Insert("a")), "keys");
        undo.beginUndoStep();
        text.apply(List.of(new TextEdit.Insert("b")), "keys");
        editor.stopCapturing();
        turns(Place.MAP, "x");
        text.apply(List.of(new TextEdit.Insert("c")), "keys");
        editor.undo();
        assertThat(string.getText() + author.saved(Place.MAP)).isEqualTo("afirst");
        turns(Place.MAP, "y", "z");
        editor.undo();
        assertThat(author.saved(Place.MAP)).isEqualTo("y");
    }

    @ParameterizedTest
    @EnumSource
    void aListenerThatStampsEachChangeLeavesRedoAlone(Place place) {
        Place stamp = place == Place.FIELD ? Place.OBJECT : Place.FIELD;
        String[] seen = {"first"};
        ada.observeObjects(object -> object.subscribe(event -> {
            if (!place.read(ada).equals(seen[0])) {
                seen[0] = place.read(ada);
                ada.editWithoutUndo(() -> stamp.write(ada, "after " + seen[0]));
            }
        }));
        ada.runTransaction(() -> place.write(ada, "two"));
        turns(place, "three");
        for (String expected : List.of("two", "first")) {
            undo.undoOperation();
            assertThat(author.saved(place)).isEqualTo(expected);
            assertThat(author.saved(stamp)).isEqualTo("after " + expected);
        }
        assertThat(undo.canUndo()).isFalse();
        undo.redoOperation();
        undo.redoOperation();
        assertThat(author.saved(place)).isEqualTo("three");
    }

    @ParameterizedTest
    @EnumSource
    void anUndoKeepsAValueFromOffTheStackUnlessThatIsRejected(Place place) {
        turns(place, "a");
        ada.editWithoutUndo(() -> place.write(ada, "kept"));
        turns(place, "b");
        ada.editWithoutUndo(() -> place.write(ada, "forbidden"));
        author.settle();
        undo.undoOperation();
        assertThat(author.saved(place)).isEqualTo("kept");
        assertThat(undo.undoOperation().skipped()).extracting(UndoOutcome.Skipped::reason)
                .containsExactly(UndoOutcome.Reason.OVERWRITTEN);
        assertThat(author.saved(place)).isEqualTo("kept");
    }

    @Test
    void anUndoKeepsWhatEditsOffTheStackHavePutIntoItsContent() {
        SharedString string = get(ada, SharedString.TYPE);
        SharedOrMap tally = get(ada, SharedOrMap.TALLY);
        SharedDirectory directory = get(ada, SharedDirectory.TYPE);
        ada.runTransaction(() -> {
            string.insertText(0, "ac");
            tally.increment("votes", 1);
            get(ada, SharedCounter.TYPE).increment(1);
            directory.createSubDirectory("folder");
            Place.OBJECT.write(ada, "new");
        });
        ada.editWithoutUndo(() -> {
            string.insertText(1, "b");
            tally.increment("votes", 10);
            get(ada, SharedCounter.TYPE).increment(10);
            directory.getSubDirectory("folder").set("key", JsonValue.of(1));
            root(ada).get("object").set("key", TreeContent.of("stamp"));
        });
        undo.undoOperation();
        assertThat(List.of(author.saved(Place.OBJECT), string.getText(), tally.count("votes"),
                get(ada, SharedCounter.TYPE).value(), directory.hasSubDirectory("folder")))
                .isEqualTo(List.of("stamp", "b", 10L, 10L, true));
    }

    @Test
    void aRejectedEditOffTheStackDoesNotKeepItsObject() {
        turns(Place.OBJECT, "new");
        ada.editWithoutUndo(() -> root(ada).get("object").set("key", TreeContent.of("forbidden")));
        author.settle();
        undo.undoOperation();
        assertThat(author.saved(Place.OBJECT)).isEqualTo("first");
    }

    @Test
    void aTransactionOfATreeCannotBePartlyOffTheStack() {
        assertThatThrownBy(() -> get(ada, SharedTree.TYPE)
                .transaction(() -> ada.editWithoutUndo(() -> Place.FIELD.write(ada, "stamp"))))
                .hasMessageContaining("undone as a whole");
        assertThat(author.saved(Place.FIELD)).isEqualTo("first");
    }
}
