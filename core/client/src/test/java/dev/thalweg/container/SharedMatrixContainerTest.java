package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.MatrixEvent;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedMatrixContainerTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("table", SharedMatrix.TYPE)
            .object("map", SharedMap.TYPE).build();

    private final Rig rig = new Rig(SCHEMA, SharedMatrix.TYPE, SharedMap.TYPE);
    private final Peer ada = rig.create();
    private final Peer ben = rig.join();
    private final SharedMatrix hers = table(ada);
    private final SharedMatrix his = table(ben);

    private static SharedMatrix table(Peer peer) {
        return peer.container.object("table", SharedMatrix.TYPE);
    }

    private static SharedMap map(Peer peer) {
        return peer.container.object("map", SharedMap.TYPE);
    }

    /* Rows are separated by spaces. Each cell is a letter, or a dot if it is empty. */
    private static String text(SharedMatrix matrix) {
        List<String> rows = new ArrayList<>();
        for (int row = 0; row < matrix.rowCount(); row++) {
            StringBuilder cells = new StringBuilder();
            for (int col = 0; col < matrix.colCount(); col++) {
                cells.append(matrix.getCell(row, col) instanceof JsonString letter ? letter.value() : ".");
            }
            rows.add(cells.toString());
        }
        return String.join(" ", rows);
    }

    private static void fill(SharedMatrix matrix, String text) {
        String[] rows = text.split(" ", -1);
        matrix.insertRows(0, rows.length);
        matrix.insertCols(0, rows[0].length());
        matrix.setCells(0, 0, rows[0].length(),
                Arrays.stream(text.replace(" ", "").split("", 0)).map(JsonValue::of).toList());
    }

    private static void set(SharedMatrix matrix, int row, int col, String letter) {
        matrix.setCell(row, col, JsonValue.of(letter));
    }

    private void assertSettlesAs(String text) {
        rig.service.settle();
        assertThat(text(hers)).isEqualTo(text);
        assertThat(his.snapshot()).isEqualTo(hers.snapshot());
        assertThat(ada.container.quarantined()).isEmpty();
        ChannelDriver.of(hers).check();
    }

    private UndoRedoStackManager undoFor(String text) {
        fill(hers, text);
        assertSettlesAs(text);
        UndoRedoStackManager undo = new UndoRedoStackManager(ada.container);
        undo.track(hers);
        return undo;
    }

    private String summarize() {
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
        rig.service.settle();
        return summary.get().handle();
    }

    @Test
    void editsAndThePolicyBeforeAttachingArePartOfTheFirstSummary() {
        Peer first = rig.detached();
        UndoRedoStackManager undo = new UndoRedoStackManager(first.container);
        undo.track(table(first));
        fill(table(first), "ab cd ef");
        table(first).removeCols(0, 1);
        undo.undoOperation();
        table(first).removeRows(1, 1);
        table(first).switchSetCellPolicy();
        rig.attach(first);
        SharedMatrix loaded = table(rig.join());
        assertThat(text(loaded)).isEqualTo("ab ef");
        assertThat(loaded.firstWriterWins()).isTrue();
    }

    @Test
    void invalidEditsChangeAndSendNothing() {
        UndoRedoStackManager undo = undoFor("ab cd");
        assertThatThrownBy(() -> set(hers, 2, 0, "x")).hasMessageContaining("row 2 and column 0")
                .hasMessageContaining("2 rows and 2 columns");
        assertThatThrownBy(() -> hers.getCell(0, -1)).hasMessageContaining("column -1");
        assertThatThrownBy(() -> hers.insertRows(3, 1)).hasMessage("the first row must be from 0 to 2, was 3");
        assertThatThrownBy(() -> hers.insertCols(0, -1)).hasMessageContaining("-1");
        assertThatThrownBy(() -> hers.insertCols(0, Integer.MAX_VALUE - 2)).hasMessageContaining("2147483646");
        assertThatThrownBy(() -> hers.removeCols(1, Integer.MAX_VALUE)).hasMessageContaining("from 0 to 1");
        assertThatThrownBy(() -> hers.setCells(1, 0, 1, List.of(JsonValue.of(1), JsonValue.of(2))))
                .hasMessageContaining("rows from 1 on must be from 0 to 1, was 2");
        assertThatThrownBy(() -> hers.setCells(0, 0, 2, List.of(JsonValue.of(1), JsonNull.NULL)))
                .hasMessageContaining("null");
        assertThat(ada.container.pendingCount(hers)).isZero();
        assertThat(undo.canUndo()).isFalse();
        assertSettlesAs("ab cd");
    }

    @Test
    void aHugeMatrixStoresOnlyItsFilledCells() {
        hers.insertRows(0, 2_000_000_000);
        hers.insertCols(0, 2_000_000_000);
        set(hers, 1_999_999_999, 70_000, "x");
        hers.removeRows(5, 1_000_000_000);
        rig.service.settle();
        summarize();
        assertThat(table(rig.join()).snapshot().toJson())
                .isEqualTo("{\"rowCount\":1000000000,\"colCount\":2000000000,\"cells\":[[999999999,70000,\"x\"]]}");
    }

    @Test
    void aListenerCanEditInTheMiddleOfABatch() {
        undoFor("a b");
        map(ben).subscribe(event -> {
            set(his, 2, 0, "B");
            assertThatThrownBy(() -> ben.container.runTransaction(() -> {
                his.removeRows(0, 3);
                throw new IllegalStateException("cancelled");
            })).hasMessage("cancelled");
            his.insertRows(2, 1);
            set(his, 2, 0, "n");
        });
        ada.container.runTransaction(() -> {
            hers.insertRows(0, 1);
            map(ada).set("key", JsonValue.of(1));
            hers.insertRows(0, 1);
        });
        assertSettlesAs(". . a n B");
    }

    @Test
    void listenersReceiveTheEventsOfAListenerInOrder() {
        undoFor("a");
        List<MatrixEvent> heard = new ArrayList<>();
        his.subscribe(event -> {
            if (!event.local()) {
                his.insertRows(0, 1);
            }
        });
        his.subscribe(heard::add);
        set(hers, 0, 0, "b");
        assertSettlesAs(". b");
        assertThat(heard).containsExactly(new MatrixEvent.CellChanged(0, 0, JsonValue.of("b"), false),
                new MatrixEvent.RowsChanged(0, 0, 1, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'type':2,'row':1,'col':0,'value':1}", "{'type':0,'pos1':2,'seg':[1],'target':'rows'}",
        "{'type':0,'pos1':0,'seg':1,'target':'cols'}", "{'type':2,'target':'rows'}", "{'type':0,'target':'cells'}"})
    void anOperationThatClosesFluidsClientsQuarantinesOnlyTheMatrix(String contents) {
        undoFor("a");
        submit(contents);
        assertThat(ada.container.quarantined()).hasSize(1);
        assertThat(text(hers)).isEqualTo("a");
        map(ada).set("key", JsonValue.of(1));
        rig.service.settle();
        assertThat(map(ben).get("key")).isEqualTo(JsonValue.of(1));
    }

    @Test
    void whatFluidsClientsIgnoreOrClipIsIgnoredOrClipped() {
        undoFor("a b c");
        submit("{'type':3,'target':'rows','ops':[{'type':9},{'type':0,'pos1':9,'seg':[0]},{'type':1,'pos1':7,'pos2':8},"
                + "{'type':3,'ops':[{'type':0,'pos1':-1,'seg':[1,5]}]},{'type':1,'pos1':3}]}");
        assertSettlesAs(". a b");
    }

    private void submit(String contents) {
        String path = ada.container.path(hers);
        int slash = path.lastIndexOf('/');
        rig.new Raw().submit(("{'type':'component','contents':{'address':'" + path.substring(1, slash)
                + "','contents':{'content':{'address':'" + path.substring(slash + 1) + "','contents':" + contents
                + "},'type':'op'}}}").replace('\'', '"'), null);
    }

    @Test
    void aCopyOfAVersionCanBeEditedConcurrently() {
        hers.switchSetCellPolicy();
        undoFor("ab cd ef");
        his.removeRows(1, 1);
        assertSettlesAs("ab ef");
        String version = summarize();
        RecordedOutcome<String> copied = new RecordedOutcome<>();
        new DocumentVersions(new ContainerServices(new LossyService(ada).over(rig.service.link()), rig.timers, rig.ids,
                rig.types), rig.documentId).copy(version, "copy", copied);
        rig.service.settle();
        rig.documentId = copied.get();
        SharedMatrix one = table(rig.join());
        SharedMatrix other = table(rig.join());
        one.insertRows(0, 1);
        set(other, 1, 1, "F");
        rig.service.settle();
        assertThat(text(one)).isEqualTo(".. ab eF").isEqualTo(text(other));
        assertThat(one.firstWriterWins()).isTrue();
    }

    @Test
    void aWriteThatHasLostIsNotSentAgainButOneAfterAnOwnWriteIs() {
        hers.switchSetCellPolicy();
        undoFor("ab");
        set(hers, 0, 0, "1");
        rig.service.settle();
        ada.container.disconnect();
        set(hers, 0, 0, "2");
        set(hers, 0, 1, "L");
        set(his, 0, 1, "W");
        rig.service.settle();
        ada.container.connect();
        assertSettlesAs("2W");
    }

    @Test
    void undoBringsBackRowsWithWhatOthersHaveWrittenMeanwhile() {
        UndoRedoStackManager undo = undoFor("ab cd ef");
        hers.removeRows(1, 1);
        set(his, 1, 1, "D");
        assertSettlesAs("ab ef");
        his.insertRows(1, 1);
        assertSettlesAs("ab .. ef");
        undo.undoOperation();
        assertSettlesAs("ab .. cD ef");
        set(his, 2, 0, "C");
        rig.service.settle();
        undo.redoOperation();
        assertSettlesAs("ab .. ef");
        undo.undoOperation();
        assertSettlesAs("ab .. CD ef");
    }

    @Test
    void undoOfAWriteToARemovedRowDoesNothing() {
        UndoRedoStackManager undo = undoFor("a b");
        set(hers, 0, 0, "A");
        his.removeRows(0, 1);
        assertSettlesAs("b");
        undo.undoOperation();
        assertSettlesAs("b");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aCellReturnsWhenTwoUsersUndoTheRemovalsOfItsLines(boolean rowFirst, boolean offline) {
        UndoRedoStackManager rows = undoFor("ab cd");
        UndoRedoStackManager columns = new UndoRedoStackManager(ben.container);
        columns.track(his);
        hers.removeRows(0, 1);
        assertSettlesAs("cd");
        his.removeCols(0, 1);
        assertSettlesAs("d");
        Container second = (rowFirst ? ben : ada).container;
        if (offline) {
            second.disconnect();
        }
        (rowFirst ? rows : columns).undoOperation();
        rig.service.settle();
        (rowFirst ? columns : rows).undoOperation();
        second.connect();
        assertSettlesAs("ab cd");
    }

    @Test
    void undoRestoresAWriteThatWasNeverSent() {
        UndoRedoStackManager undo = undoFor("a b");
        ada.container.disconnect();
        set(hers, 0, 0, "A");
        hers.removeRows(0, 1);
        ada.container.connect();
        assertSettlesAs("b");
        undo.undoOperation();
        assertSettlesAs("A b");
    }

    @Test
    void randomEditsAreUndoneAndRedoneStateByState() {
        UndoRedoStackManager undo = undoFor("abc def ghi");
        for (int seed = 1; seed <= 150; seed++) {
            Random random = new Random(seed);
            undo.clear();
            List<String> states = new ArrayList<>(List.of(text(hers)));
            for (int i = 0; i < 10; i++) {
                ada.container.runTransaction(() -> random.ints(1 + random.nextInt(2)).forEach(any -> edit(random)));
                states.add(text(hers));
                disturb(random);
            }
            for (int round = 0; round < 2; round++) {
                for (int i = 9; i >= 0; i--) {
                    undo.undoOperation();
                    assertThat(text(hers)).as("seed %d, undo %d", seed, i).isEqualTo(states.get(i));
                    disturb(random);
                }
                for (int i = 1; i <= 10; i++) {
                    undo.redoOperation();
                    assertThat(text(hers)).as("seed %d, redo %d", seed, i).isEqualTo(states.get(i));
                    disturb(random);
                }
            }
            ada.container.connect();
            assertSettlesAs(states.get(10));
        }
    }

    private void edit(Random random) {
        int row = random.nextInt(hers.rowCount());
        int col = random.nextInt(hers.colCount());
        int kind = random.nextInt(7);
        if (kind == 0 && hers.rowCount() < 7) {
            hers.insertRows(row + random.nextInt(2), 1 + random.nextInt(2));
        } else if (kind == 1 && hers.colCount() < 7) {
            hers.insertCols(col + random.nextInt(2), 1 + random.nextInt(2));
        } else if (kind == 2 && hers.rowCount() > 2) {
            hers.removeRows(row, Math.min(hers.rowCount() - row, 2));
        } else if (kind == 3 && hers.colCount() > 2) {
            hers.removeCols(col, Math.min(hers.colCount() - col, 2));
        } else {
            set(hers, row, col, String.valueOf((char) ('a' + random.nextInt(26))));
        }
    }

    /* The edits of the map let the minimum sequence number advance. */
    private void disturb(Random random) {
        switch (random.nextInt(6)) {
            case 0 -> ada.container.disconnect();
            case 1, 2 -> ada.container.connect();
            default -> map(ben).set("key", JsonValue.of(1));
        }
        if (random.nextBoolean()) {
            rig.service.settle();
        }
    }
}
