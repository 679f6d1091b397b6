package dev.thalweg.web.local.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableReplicaTest {
    private final TableReplica a = new TableReplica(new TableDocument("1A-x"), Map.of());
    private final TableReplica b = new TableReplica(new TableDocument("1B-y"), Map.of());

    private static JsonValue text(String value) {
        return JsonValue.of(value);
    }

    /**
     * Delivers messages until no replica responds.
     *
     * @return the steps of each replica
     */
    private static List<List<TableReplica.Step>> talk(List<TableReplica> copies, String first, int from)
            throws ProtocolException {
        record ChangeTexts(int by, String text) {}
        List<List<TableReplica.Step>> steps = new ArrayList<>();
        copies.forEach(replica -> steps.add(new ArrayList<>()));
        Deque<ChangeTexts> said = new ArrayDeque<>(List.of(new ChangeTexts(from, first)));
        for (int messages = 0; !said.isEmpty(); messages++) {
            assertThat(messages).as("messages until all are silent").isLessThan(200);
            ChangeTexts next = said.remove();
            for (int to = 0; to < copies.size(); to++) {
                if (to != next.by()) {
                    TableReplica.Step step = copies.get(to).receive(next.text());
                    steps.get(to).add(step);
                    if (step.message() != null) {
                        said.add(new ChangeTexts(to, step.message()));
                    }
                }
            }
        }
        return steps;
    }

    private List<List<TableReplica.Step>> connectToService() throws ProtocolException {
        return talk(List.of(a, b), a.hello(), 0);
    }

    private static List<Conflict> conflicts(List<TableReplica.Step> steps) {
        List<Conflict> all = new ArrayList<>();
        steps.forEach(step -> all.addAll(step.conflicts()));
        return all;
    }

    @Test
    void replicasStartWithTheSameRows() throws ProtocolException {
        assertThat(a.digest()).isEqualTo(b.digest());
        assertThat(a.rows()).containsOnlyKeys("mill-race", "north-levee", "spillway");
        assertThat(a.pending()).isZero();
        for (TableReplica.Step step : connectToService().get(1)) {
            assertThat(step.changes()).isEmpty();
        }
    }

    /** Each edit is a separate undo step. Later edits of others are not undone. */
    @Test
    void undoesEditsOneByOne() throws ProtocolException {
        assertThat(a.canUndo()).isFalse();
        a.update("mill-race", "keeper", text("Dora"));
        a.delete("spillway");
        a.update("north-levee", "gate", text("open"));
        connectToService();
        b.update("north-levee", "gate", text("ajar"));
        connectToService();
        assertThat(a.undo(false).changes()).isEmpty();
        TableReplica.Step step = a.undo(false);
        assertThat(step.changes()).singleElement().isInstanceOf(RowChange.InsertRow.class);
        assertThat(a.isPending("spillway", "")).isTrue();
        assertThat(step.message()).isNotNull();
        assertThat(a.undo(false).changes())
                .containsExactly(new RowChange.SetCell(TableReplica.TABLE, "mill-race", "keeper", text("Ada")));
        assertThat(a.isPending("mill-race", "keeper")).isTrue();
        assertThat(a.isPending("mill-race", "level")).isFalse();
        connectToService();
        assertThat(a.pending()).isZero();
        assertThat(a.digest()).isEqualTo(b.digest());
        assertThat(a.undo(false).message()).isNull();
        assertThat(a.canUndo()).isFalse();
        assertThat(a.canRedo()).isTrue();
    }

    @Test
    void laterValueWinsAndTheConflictIsReported() throws ProtocolException {
        a.update("mill-race", "keeper", text("Dora"));
        b.update("mill-race", "keeper", text("Emil"));
        assertThat(a.isPending("mill-race", "keeper")).isTrue();
        assertThat(a.isPending("mill-race", "level")).isFalse();
        List<List<TableReplica.Step>> steps = connectToService();
        for (List<TableReplica.Step> each : steps) {
            assertThat(conflicts(each)).singleElement().isEqualTo(new Conflict(ConflictRule.LATER, "mill-race",
                    "mill-race, keeper: \"Emil\" by 1B is later than \"Dora\" by 1A, and wins."));
        }
        assertThat(steps.get(0).get(0).changes())
                .containsExactly(new RowChange.SetCell(TableReplica.TABLE, "mill-race", "keeper", text("Emil")));
        assertThat(steps.get(1)).allSatisfy(step -> assertThat(step.changes()).isEmpty());
        assertThat(a.digest()).isEqualTo(b.digest());
        assertThat(List.of(a.pending(), b.pending())).containsOnly(0);
        assertThat(a.isPending("mill-race", "keeper")).isFalse();
    }

    @Test
    void updateDoesNotRestoreADeletedRow() throws ProtocolException {
        a.delete("spillway");
        b.update("spillway", "level", text("43"));
        b.update("spillway", "level", text("44"));
        for (List<TableReplica.Step> each : connectToService()) {
            assertThat(conflicts(each)).extracting(Conflict::rule).containsOnly(ConflictRule.DELETED);
        }
        assertThat(b.rows()).doesNotContainKey("spillway");
        assertThat(a.digest()).isEqualTo(b.digest());
    }

    @Test
    void concurrentInsertionsMergeIntoOneRow() throws ProtocolException {
        a.insert("pump-house", JsonObject.of("level", text("18")));
        b.insert("pump-house", JsonObject.of("gate", text("open")));
        for (List<TableReplica.Step> each : connectToService()) {
            assertThat(conflicts(each)).extracting(Conflict::rule).containsExactly(ConflictRule.ONE_ROW);
        }
        assertThat(a.rows().get("pump-house"))
                .isEqualTo(JsonObject.builder().put("gate", "open").put("level", "18").build());
    }

    @Test
    void insertionAfterAConcurrentDeletionWins() throws ProtocolException {
        a.delete("spillway");
        b.insert("spillway", JsonObject.of("level", text("1")));
        for (List<TableReplica.Step> each : connectToService()) {
            assertThat(conflicts(each)).extracting(Conflict::rule).contains(ConflictRule.INSERTED);
        }
        assertThat(a.digest()).isEqualTo(b.digest());
    }

    @Test
    void reinsertedRowHasNoOldCells() throws ProtocolException {
        a.delete("spillway");
        b.update("spillway", "keeper", text("Emil"));
        connectToService();
        TableReplica.Step step = b.insert("spillway", JsonObject.of("level", text("1")));
        assertThat(step.changes()).containsExactly(
                new RowChange.InsertRow(TableReplica.TABLE, "spillway", JsonObject.of("level", text("1"))));
        assertThat(step.conflicts()).isEmpty();
        connectToService();
        assertThat(a.rows().get("spillway")).isEqualTo(JsonObject.of("level", text("1")));
    }

    @Test
    void thirdReplicaForwardsEvents() throws ProtocolException {
        TableReplica c = new TableReplica(new TableDocument("2A-z"), Map.of());
        a.update("mill-race", "level", text("25"));
        talk(List.of(a, c), a.hello(), 0);
        assertThat(a.pending()).isZero();
        talk(List.of(c, b), b.hello(), 1);
        assertThat(b.rows()).isEqualTo(a.rows());
    }

    @Test
    void malformedMessagesChangeNothing() {
        String before = a.digest();
        for (String bad : List.of("", "[]", "{}", "{\"type\":\"hello\"}", b.hello().replace("hello", "goodbye"),
                b.hello().replace("\"known\":{", "\"known\":{\"q\":-7,"))) {
            assertThatThrownBy(() -> a.receive(bad)).isInstanceOf(ProtocolException.class);
        }
        assertThat(a.digest()).isEqualTo(before);
    }

    @Test
    void convergesDespiteLostAndDuplicateMessages() throws ProtocolException {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            List<TableReplica> copies = new ArrayList<>();
            List<Map<String, JsonObject>> shown = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                copies.add(new TableReplica(new TableDocument(i + "-" + seed), Map.of()));
                shown.add(new TreeMap<>(copies.get(i).rows()));
            }
            for (int round = 0; round < 25; round++) {
                int by = random.nextInt(3);
                TableReplica.Step step = edit(copies.get(by), random);
                apply(step.changes(), shown.get(by));
                for (int to = 0; to < 3; to++) {
                    for (int times = to == by ? 0 : random.nextInt(3); times > 0; times--) {
                        apply(copies.get(to).receive(String.valueOf(step.message())).changes(), shown.get(to));
                    }
                }
            }
            // All replicas send a hello once no messages are lost any more.
            for (int by = 0; by < 3; by++) {
                List<List<TableReplica.Step>> steps = talk(copies, copies.get(by).hello(), by);
                for (int i = 0; i < 3; i++) {
                    for (TableReplica.Step step : steps.get(i)) {
                        apply(step.changes(), shown.get(i));
                    }
                }
            }
            for (int i = 0; i < 3; i++) {
                assertThat(copies.get(i).digest()).as("seed %d", seed).isEqualTo(copies.get(0).digest());
                assertThat(copies.get(i).pending()).as("seed %d", seed).isZero();
                assertThat(shown.get(i)).as("seed %d", seed).isEqualTo(copies.get(i).rows());
            }
        }
    }

    private static TableReplica.Step edit(TableReplica replica, Random random) {
        String row = "r" + random.nextInt(3);
        String column = "c" + random.nextInt(2);
        boolean there = replica.rows().containsKey(row);
        int what = random.nextInt(4);
        if (there && what == 0) {
            return replica.delete(row);
        }
        return there && what < 3 ? replica.update(row, column, JsonValue.of(random.nextInt(9)))
                : replica.insert(row, JsonObject.of(column, JsonValue.of(random.nextInt(9))));
    }

    /** Applies changes to a copy of the rows, and fails if a change is redundant. */
    private static void apply(List<RowChange> changes, Map<String, JsonObject> rows) {
        for (RowChange change : changes) {
            switch (change) {
                case RowChange.InsertRow insert ->
                        assertThat(rows.put(insert.row(), insert.values())).as("%s", insert).isNull();
                case RowChange.DeleteRow delete -> assertThat(rows.remove(delete.row())).as("%s", delete).isNotNull();
                case RowChange.SetCell set -> {
                    assertThat(rows).containsKey(set.row());
                    TreeMap<String, JsonValue> cells = new TreeMap<>();
                    JsonObject old = rows.get(set.row());
                    for (int i = 0; i < old.size(); i++) {
                        cells.put(old.name(i), old.value(i));
                    }
                    cells.put(set.column(), set.value());
                    JsonObject.Builder made = JsonObject.builder();
                    cells.forEach(made::put);
                    rows.put(set.row(), made.build());
                }
            }
        }
    }
}
