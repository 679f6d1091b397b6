package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.addList;
import static dev.thalweg.container.RepeatedEditsTest.root;
import static dev.thalweg.container.RepeatedEditsTest.schema;
import static dev.thalweg.container.RepeatedEditsTest.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ada undoes a move after the list from which she has taken the card was removed. */
class UndoneMoveTest {
    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE)
            .checked();
    private final Container ada = rig.create().container;
    private final Container bob = rig.join().container;
    private final UndoRedoStackManager hers = new UndoRedoStackManager(ada);
    private final UndoRedoStackManager his = new UndoRedoStackManager(bob);

    UndoneMoveTest() {
        tree(ada).initialize(schema(), new TreeContent.Elements("List", List.of()));
        addList(root(ada), "a");
        addList(root(ada), "b");
        addList(root(ada), "c");
        rig.service.settle();
        hers.track(tree(ada));
        his.track(tree(bob));
    }

    private void move(int from, int to) {
        root(ada).get(to).move(0, root(ada).get(from), 0, 1);
    }

    private void removeFirstListAndUndo() {
        rig.service.settle();
        root(bob).remove(0, 1);
        rig.service.settle();
        hers.undoOperation();
    }

    private void assertSettlesAs(String json) {
        rig.service.settle();
        assertThat(tree(bob).snapshot().toJson().replace("\"", "")).isEqualTo(json);
        assertThat(tree(ada).snapshot()).isEqualTo(tree(bob).snapshot());
    }

    @Test
    void theCardStaysAndTheRedoDoesNotMoveItEither() {
        move(0, 1);
        removeFirstListAndUndo();
        assertSettlesAs("[[a,b],[c]]");
        his.undoOperation();
        rig.service.settle();
        hers.redoOperation();
        assertSettlesAs("[[],[a,b],[c]]");
    }

    @Test
    void theCardStaysWithTheHistoryOfTheTree() {
        TreeHistory history = tree(ada).history(1);
        move(0, 1);
        rig.service.settle();
        root(bob).remove(0, 1);
        rig.service.settle();
        history.undo();
        assertSettlesAs("[[a,b],[c]]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUndoOfADeletionBringsBackACardWhoseMoveWasReturned(boolean undoesOffline) {
        ada.disconnect();
        move(1, 0);
        ada.flush();
        root(ada).get(0).remove(0, 1);
        ada.flush();
        root(bob).remove(0, 1);
        rig.service.settle();
        if (undoesOffline) {
            hers.undoOperation();
        }
        ada.connect();
        rig.service.settle();
        if (!undoesOffline) {
            hers.undoOperation();
        }
        assertSettlesAs("[[b],[c]]");
    }

    @Test
    void theRestOfTheTransactionIsUndoneExceptForTheListThatHasTheCard() {
        tree(ada).transaction(() -> {
            addList(root(ada), "d");
            move(0, 3);
            move(1, 2);
        });
        removeFirstListAndUndo();
        assertSettlesAs("[[b],[c],[a,d]]");
    }

    @Test
    void theCardReturnsToAListThatTheSameUndoBringsBack() {
        tree(ada).transaction(() -> {
            move(0, 1);
            root(ada).remove(0, 1);
        });
        assertSettlesAs("[[a,b],[c]]");
        hers.undoOperation();
        assertSettlesAs("[[a],[b],[c]]");
    }
}
