package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Two users remove the same letters, as text and as rows. Only the first removal can be undone, whenever that happens. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ConcurrentUndoTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Container first = rig.join().container;
    private Container second = program.container();
    private UndoRedoStackManager firstUndo;
    private UndoRedoStackManager secondUndo;

    @Parameter
    boolean reopens;

    @BeforeEach
    void fillAndDisconnect() {
        get(second, SharedString.TYPE).insertText(0, "abcde");
        SharedMatrix matrix = get(second, SharedMatrix.TYPE);
        matrix.insertCols(0, 1);
        matrix.insertRows(0, 5);
        matrix.setCells(0, 0, 1, "abcde".chars().mapToObj(letter -> JsonValue.of("" + (char) letter)).toList());
        rig.service.advance(20_000);
        second.disconnect();
        firstUndo = record(first);
        secondUndo = record(second);
    }

    private static UndoRedoStackManager record(Container container) {
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(get(container, SharedString.TYPE));
        undo.track(get(container, SharedMatrix.TYPE));
        return undo;
    }

    private static void remove(Container container, int start, int end) {
        container.runTransaction(() -> {
            get(container, SharedString.TYPE).removeText(start, end);
            get(container, SharedMatrix.TYPE).removeRows(start, end - start);
        });
    }

    private static String rows(Container container) {
        SharedMatrix matrix = get(container, SharedMatrix.TYPE);
        StringBuilder letters = new StringBuilder();
        for (int row = 0; row < matrix.rowCount(); row++) {
            letters.append(matrix.getCell(row, 0) instanceof JsonString letter ? letter.value() : ".");
        }
        return letters.toString();
    }

    private void reconnect() {
        rig.service.advance(20_000);
        if (reopens) {
            program.kill();
            second = device.open(true).container();
        } else {
            second.connect();
        }
    }

    private void assertSettlesAs(String letters) {
        rig.service.advance(20_000);
        for (Container each : List.of(first, second)) {
            assertThat(get(each, SharedString.TYPE).getText()).isEqualTo(letters);
            assertThat(rows(each)).isEqualTo(letters);
        }
    }

    @Test
    void bothUndoBeforeTheyKnowOfEachOther() {
        remove(first, 1, 3);
        firstUndo.undoOperation();
        remove(second, 1, 3);
        secondUndo.undoOperation();
        reconnect();
        assertSettlesAs("abcde");
    }

    private static void writeBetween(Container container, int position, String letter) {
        get(container, SharedString.TYPE).insertText(position, letter);
        get(container, SharedMatrix.TYPE).insertRows(position, 1);
        get(container, SharedMatrix.TYPE).setCell(position, 0, JsonValue.of(letter));
    }

    private static void replace(Container container, int position, String letter) {
        get(container, SharedString.TYPE).replaceText(position, position + 1, letter);
        get(container, SharedMatrix.TYPE).setCell(position, 0, JsonValue.of(letter));
    }

    @Test
    void anUnsentRemovalAndItsUndoCancelOut() {
        remove(second, 0, 5);
        secondUndo.undoOperation();
        writeBetween(second, 1, "y");
        replace(second, 5, "E");
        writeBetween(first, 3, "x");
        replace(first, 1, "B");
        reconnect();

        assertSettlesAs("ayBcxdE");
    }

    @Test
    void pendingEditsOfAnOriginalGoToItsCopy() {
        writeBetween(second, 2, "y");
        replace(second, 3, "C");
        remove(first, 1, 4);
        rig.service.settle();
        firstUndo.undoOperation();
        reconnect();

        assertSettlesAs("abyCde");
    }

    @Test
    void theFirstUndoesLater() {
        remove(first, 2, 3);
        remove(second, 1, 4);
        secondUndo.undoOperation();
        reconnect();
        assertSettlesAs("abde");
        firstUndo.undoOperation();
        rig.service.advance(20_000);
        assertThat(get(second, SharedString.TYPE).getText().split("", 0)).containsOnlyOnce("a", "b", "c", "d", "e");
        assertThat(rows(second).split("", 0)).containsOnlyOnce("a", "b", "c", "d", "e");
    }

    @Test
    void bothUndoAfterwards() {
        remove(first, 1, 3);
        remove(second, 1, 3);
        rig.service.settle();
        second.connect();
        assertSettlesAs("ade");
        secondUndo.undoOperation();
        assertSettlesAs("ade");
        firstUndo.undoOperation();
        assertSettlesAs("abcde");
    }

    @Test
    void aCopyOfACopyIsRemovedAsWell() {
        remove(first, 1, 3);
        remove(second, 1, 3);
        secondUndo.undoOperation();
        secondUndo.redoOperation();
        secondUndo.undoOperation();
        reconnect();
        assertSettlesAs("ade");
    }

    @Test
    void anUndoneRedoStaysRemoved() {
        remove(first, 1, 3);
        firstUndo.undoOperation();
        remove(second, 1, 3);
        secondUndo.undoOperation();
        secondUndo.redoOperation();
        rig.service.settle();
        second.connect();
        assertSettlesAs("abcde");
        secondUndo.undoOperation();
        assertSettlesAs("abcde");
    }

    @Test
    void theCopiesOfANeighbourStay() {
        remove(first, 1, 2);
        remove(second, 1, 2);
        remove(second, 1, 2);
        secondUndo.undoOperation();
        reconnect();
        assertSettlesAs("acde");
    }

    @Test
    void aWriteToARemovedCopyReturnsToItsAuthor() {
        remove(first, 1, 2);
        remove(second, 1, 2);
        secondUndo.undoOperation();
        get(second, SharedMatrix.TYPE).setCell(1, 0, JsonValue.of("B"));
        reconnect();
        List<String> returned = new ArrayList<>();
        second.onReturnedWork(work -> returned.add(rows(work.document())));
        assertSettlesAs("acde");
        assertThat(returned).containsExactly("aBcde");
    }
}
