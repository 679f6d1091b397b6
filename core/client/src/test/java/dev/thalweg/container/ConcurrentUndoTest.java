package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two users remove the same letters, as text and as rows. Only the first removal can be undone, whenever that happens. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ConcurrentUndoTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new)).checked();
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

    private static void type(Container container, int position, String letters) {
        for (int i = 0; i < letters.length(); i++) {
            get(container, SharedString.TYPE).insertText(position + i, letters.substring(i, i + 1));
            container.flush();
        }
    }

    private void assertTextSettlesAs(String text) {
        rig.service.advance(20_000);
        assertThat(List.of(first, second)).extracting(each -> get(each, SharedString.TYPE).getText())
                .containsOnly(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at once", "forwards", "backwards"})
    void textThatIsResubmittedIntoARemovedRangeReturnsToItsPlace(String how) {
        type(second, 4, "Z");
        type(second, 3, "XY");
        type(second, 1, "W");
        int steps = how.equals("at once") ? 1 : 3;
        for (int i = 0; i < steps; i++) {
            int start = how.equals("backwards") ? 3 - i : 1;
            remove(first, start, start + 3 / steps);
            first.flush();
        }
        reconnect();
        assertTextSettlesAs("aWXYZe");
        type(second, 4, "!");
        assertTextSettlesAs("aWXY!Ze");
        for (int i = 0; i < steps; i++) {
            firstUndo.undoOperation();
        }
        assertTextSettlesAs("aWbcXY!dZe");
    }

    @Test
    void aPendingUndoMakesRoomForResubmittedText() {
        second.connect();
        rig.service.settle();
        first.disconnect();
        type(first, 2, "XY");
        remove(second, 1, 4);
        rig.service.settle();
        second.disconnect();
        secondUndo.undoOperation();
        type(second, 3, "Z");
        first.connect();
        reconnect();
        assertTextSettlesAs("abXYcZde");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16})
    void resubmittedTextAndAnUndoCross(int steps) {
        type(second, 2, "XY");
        remove(first, 1, 4);
        rig.service.settle();
        second.connect();
        for (int i = 0; i < steps; i++) {
            rig.service.step();
        }
        firstUndo.undoOperation();
        first.flush();
        assertTextSettlesAs("abXYcde");
    }

    @ParameterizedTest
    @CsvSource({"1, axbcde", "2, abxcde", "4, abcdxe"})
    void aResubmittedInsertionKeepsItsSideOfALaterCopy(int position, String expected) {
        writeBetween(second, position, "x");
        remove(first, 1, 4);
        reconnect();
        assertSettlesAs("axe");
        firstUndo.undoOperation();
        assertSettlesAs(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, axbcde", "2, abxcde", "4, abcdxe"})
    void aConcurrentInsertionKeepsItsSideOfALaterCopy(int position, String expected) {
        second.connect();
        rig.service.settle();
        remove(first, 1, 4);
        first.flush();
        writeBetween(second, position, "x");
        assertSettlesAs("axe");
        firstUndo.undoOperation();
        assertSettlesAs(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16})
    void anInsertionBehindARemovalAndAnUndoCross(int steps) {
        writeBetween(second, 4, "x");
        remove(first, 1, 4);
        rig.service.settle();
        second.connect();
        for (int i = 0; i < steps; i++) {
            rig.service.step();
        }
        firstUndo.undoOperation();
        first.flush();
        assertSettlesAs("abcdxe");
    }

    @Test
    void anInsertionKeepsItsSideIfItsNeighboursStayRemoved() {
        writeBetween(second, 2, "x");
        remove(first, 1, 3);
        first.flush();
        rig.service.advance(20_000);
        remove(first, 1, 2);
        rig.service.settle();
        firstUndo.undoOperation();
        reconnect();
        assertSettlesAs("axde");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 20_000})
    void anUndoReturnsBetweenTheCopiesOfAnotherUser(int millis) {
        second.connect();
        remove(second, 2, 3);
        rig.service.advance(millis);
        remove(first, 1, 3);
        rig.service.advance(millis);
        first.runTransaction(() -> writeBetween(first, 0, "x"));
        rig.service.advance(millis);
        firstUndo.undoOperation();
        firstUndo.undoOperation();
        assertSettlesAs("abde");
        secondUndo.undoOperation();
        assertSettlesAs("abcde");
    }

    @Test
    void cancellingKeepsThePlaceOfAnEarlierPendingRemoval() {
        type(second, 5, "xyz");
        second.flush();
        get(second, SharedString.TYPE).removeText(6, 7);
        second.flush();
        second.runTransaction(() -> get(second, SharedString.TYPE).removeText(5, 7));
        secondUndo.undoOperation();
        List<String> seen = new ArrayList<>();
        first.subscribe(event -> seen.add(get(first, SharedString.TYPE).getText()));
        reconnect();
        assertTextSettlesAs("abcdexz");
        assertThat(seen).contains("abcdexyz");
    }

    @Test
    void theUndoOfAnIncrementThatWasOnItsWayGivesWayToARestore() {
        SharedCounter counter = get(second, SharedCounter.TYPE);
        secondUndo.track(counter);
        second.connect();
        rig.service.settle();
        int point = first.sequenceNumber();
        counter.increment(4);
        second.flush();
        second.disconnect();
        secondUndo.undoOperation();
        rig.service.settle();
        assertThat(get(first, SharedCounter.TYPE).value()).isEqualTo(4);
        Container restorer = rig.join(RestoreClient.of(ContainerServices.WRITER, point)).container;
        get(restorer, SharedCounter.TYPE).increment(-4);
        rig.service.settle();
        second.connect();
        rig.service.advance(20_000);
        assertThat(get(first, SharedCounter.TYPE).value()).isZero();
        assertThat(counter.value()).isZero();
    }

    @Test
    void theUndoOfAnIncrementGivesWayToARestoreThatIsUndoneAndRedone() {
        SharedCounter counter = get(first, SharedCounter.TYPE);
        firstUndo.track(counter);
        int point = first.sequenceNumber();
        counter.increment(4);
        rig.service.settle();
        Container restorer = rig.join(RestoreClient.of(ContainerServices.WRITER, point)).container;
        get(restorer, SharedCounter.TYPE).increment(-4);
        restorer.flush();
        firstUndo.undoOperation();
        first.flush();
        while (counter.value() == 0) {
            rig.service.step();
        }
        firstUndo.undoOperation();
        rig.service.advance(20_000);
        firstUndo.redoOperation();
        rig.service.advance(20_000);
        assertThat(get(restorer, SharedCounter.TYPE).value()).isZero();
        assertThat(counter.value()).isZero();
    }

    @Test
    void theUndoOfARestoreKeepsItsSideOfANeighbourWhoseRemovalWasCancelled() {
        first.disconnect();
        remove(first, 3, 4);
        firstUndo.undoOperation();
        Container adding = rig.join(RestoreClient.of(ContainerServices.WRITER, first.sequenceNumber())).container;
        writeBetween(adding, 3, "x");
        rig.service.settle();
        remove(rig.join(RestoreClient.of(ContainerServices.WRITER, first.sequenceNumber())).container, 3, 4);
        rig.service.settle();
        first.connect();
        reconnect();
        assertSettlesAs("abcde");
        firstUndo.undoOperation();
        assertSettlesAs("abcxde");
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "2, 100", "1, 20000", "2, 20000"})
    void neighboursReturnInTheirOrderIfTheEarlierRemovalIsUndoneFirst(int earlier, int millis) {
        second.connect();
        remove(second, earlier, earlier + 1);
        rig.service.advance(millis);
        remove(first, 1, 2);
        rig.service.advance(millis);
        secondUndo.undoOperation();
        rig.service.advance(millis);
        for (int round = 0; round < 3; round++) {
            firstUndo.undoOperation();
            assertSettlesAs("abcde");
            if (round > 0) {
                secondUndo.redoOperation();
                rig.service.advance(millis);
                secondUndo.undoOperation();
                assertSettlesAs("abcde");
            }
            firstUndo.redoOperation();
            rig.service.advance(millis);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPendingUndoMakesRoomForANeighbourThatWasRemovedEarlier(int earlier) {
        second.connect();
        remove(first, earlier, earlier + 1);
        rig.service.advance(20_000);
        remove(second, 1, 2);
        rig.service.advance(20_000);
        second.disconnect();
        secondUndo.undoOperation();
        firstUndo.undoOperation();
        reconnect();
        assertSettlesAs("abcde");
    }

    @Test
    void theUndoAndRedoOfANewRowNeverShowItEmpty() {
        second.runTransaction(() -> writeBetween(second, 5, "x"));
        second.flush();
        secondUndo.undoOperation();
        second.flush();
        secondUndo.redoOperation();
        List<String> seen = new ArrayList<>();
        first.subscribe(event -> seen.add(rows(first)));
        reconnect();
        assertSettlesAs("abcdex");
        assertThat(seen.subList(seen.indexOf("abcdex"), seen.size())).containsOnly("abcdex");
    }

    @Test
    void editsThatAreSentDuringARemovalAndItsUndoReachTheCopy() {
        second.connect();
        rig.service.settle();
        remove(first, 1, 4);
        first.flush();
        firstUndo.undoOperation();
        first.flush();
        writeBetween(second, 2, "x");
        replace(second, 3, "C");
        second.flush();
        assertSettlesAs("abxCde");
    }

    @Test
    void editsThatAreStoredJustBeforeARemovalReachItsUndo() {
        second.connect();
        rig.service.settle();
        writeBetween(first, 2, "x");
        replace(first, 3, "C");
        first.flush();
        remove(second, 1, 4);
        secondUndo.undoOperation();
        second.flush();
        assertSettlesAs("abxCde");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 8, 12, 200})
    void aCrashWhileARemovalAndItsUndoCancelOutDoublesNothing(int millis) {
        remove(second, 1, 4);
        second.flush();
        secondUndo.undoOperation();
        writeBetween(second, 2, "y");
        program.store();
        writeBetween(first, 3, "x");
        rig.service.settle();
        second.connect();
        for (int i = 0; i < millis; i++) {
            rig.service.advance(1);
        }
        rig.service.settle();
        program.kill();
        second = device.open(true).container();

        assertSettlesAs("abycxde");
    }

    @Test
    void theServiceDefersOnlyInsertionsWithAName() {
        remove(first, 1, 3);
        rig.service.settle();
        int removal = first.sequenceNumber();
        List<ContainerEvent> events = new ArrayList<>();
        second.subscribe(events::add);
        second.connect();
        type(second, 0, "<");
        rig.service.settle();
        firstUndo.undoOperation();
        first.flush();
        // Like the undo of an earlier release, this has no name.
        type(second, 2, "bc");
        assertTextSettlesAs("<abcbcde");
        assertThat(rig.operations()).filteredOn(message -> message.sequenceNumber() > removal)
                .anyMatch(message -> String.valueOf(message.contents()).contains("revives"));
        assertThat(events).noneMatch(ContainerEvent.Nacked.class::isInstance);

        remove(second, 0, 1);
        rig.service.settle();
        firstUndo.redoOperation();
        rig.service.settle();
        firstUndo.undoOperation();
        first.flush();
        secondUndo.undoOperation();
        second.flush();
        rig.service.advance(20_000);
        assertThat(events).anyMatch(
                event -> event instanceof ContainerEvent.Nacked nacked
                        && nacked.nack().message().equals(Reasons.outdated().sentence()));
        assertThat(second.dirty()).isFalse();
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
