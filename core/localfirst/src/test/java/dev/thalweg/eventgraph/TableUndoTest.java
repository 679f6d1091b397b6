package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TableUndoTest {
    private final TableDocument ann = new TableDocument("ann");
    private final TableDocument bob = new TableDocument("bob");
    private final TableUndoManager undo = new TableUndoManager(ann);

    @BeforeEach
    void oneRow() throws ProtocolException {
        bob.insert("t", "r", object("{\"x\":1,\"y\":1}"));
        ann.merge(bob);
    }

    private static JsonObject object(String json) throws ProtocolException {
        return JsonCasts.object(JsonValue.parse(json), "columns");
    }

    private static JsonValue number(double value) {
        return JsonValue.of(value);
    }

    private String exchange() throws ProtocolException {
        ann.merge(TableJson.readRuns(JsonValue.parse(TableJson.runs(bob.runs()).toJson())));
        bob.merge(ann);
        assertThat(TableDocument.load("cold", ann.encode()).rows("t")).isEqualTo(ann.rows("t"))
                .isEqualTo(bob.rows("t"));
        return ann.rows("t").toString();
    }

    /** Concurrent edits: ann's is later by Lamport time and agent. */
    @Test
    void concurrentEditsWinOverUndo() throws ProtocolException {
        ann.update("t", "r", "y", number(7));
        ann.update("t", "r", "x", number(2));
        bob.update("t", "r", "x", number(9));
        undo.undo();
        assertThat(ann.rows("t")).hasToString("{r={\"x\":1,\"y\":1}}");
        assertThat(exchange()).isEqualTo("{r={\"x\":9,\"y\":1}}");
        assertThat(undo.redo()).containsExactly(new RowChange.SetCell("t", "r", "x", number(2)),
                new RowChange.SetCell("t", "r", "y", number(7)));
        assertThat(exchange()).isEqualTo("{r={\"x\":2,\"y\":7}}");
    }

    @Test
    void undoKeepsARowThatAnotherAgentHasUpdated() throws ProtocolException {
        ann.insert("t", "s", object("{\"x\":1}"));
        ann.insert("t", "u", object("{\"x\":1}"));
        exchange();
        bob.update("t", "s", "z", number(3));
        exchange();
        assertThat(undo.undo()).containsExactly(new RowChange.DeleteRow("t", "u"));
        assertThat(exchange()).isEqualTo("{r={\"x\":1,\"y\":1}, s={\"x\":1,\"z\":3}}");
    }

    /**
     * Bob's cells existed before ann inserted the row again; without that insertion, his deletion would have removed
     * them.
     */
    @Test
    void undoDeletesARowThatOnlyTheStepRestored() throws ProtocolException {
        ann.update("t", "r", "z", number(1));
        undo.stopCapturing();
        ann.insert("t", "r", object("{\"z\":2}"));
        bob.delete("t", "r");
        assertThat(exchange()).isEqualTo("{r={\"z\":2}}");
        assertThat(undo.undo()).containsExactly(new RowChange.DeleteRow("t", "r"));
        assertThat(exchange()).isEqualTo("{}");
    }

    @Test
    void restoresADeletedRowWithConcurrentUpdates() throws ProtocolException {
        ann.delete("t", "r");
        bob.update("t", "r", "y", number(2));
        assertThat(exchange()).isEqualTo("{}");
        undo.undo();
        assertThat(exchange()).isEqualTo("{r={\"x\":1,\"y\":2}}");
        assertThat(ann.writtenBy("t", "r", "y")).isEqualTo(new EventId("bob", 1));
        assertThat(ann.insertedBy("t", "r")).isEqualTo(new EventId("bob", 0));
    }

    @Test
    void doesNotRestoreCellsOfARowInsertedAgainByOthers() throws ProtocolException {
        ann.update("t", "r", "x", number(4));
        undo.stopCapturing();
        ann.delete("t", "r");
        exchange();
        bob.insert("t", "r", object("{\"z\":1}"));
        exchange();
        assertThat(undo.undo()).isEmpty();
        assertThat(exchange()).isEqualTo("{r={\"z\":1}}");
    }

    /** An undo refers to events of its own author by sequence number, and only to those on its row. */
    @Test
    void undoDoesNotAffectOtherAgents() throws ProtocolException {
        RowOperation all = new RowOperation.Undo("t", "r", 0, 1000, false);
        bob.merge(List.of(new TableRun(new EventId("eve", 0), List.of(), 1, List.of(all,
                new RowOperation.Insert("t", "s", JsonObject.EMPTY), new RowOperation.Undo("t", "r", 0, 3, false)))));
        assertThat(exchange()).isEqualTo("{r={\"x\":1,\"y\":1}, s={}}");
        assertThat(EventRun.read(DocumentKind.TABLES, TableJson.runs(ann.runs()))).hasSize(2);
        assertThat(TableJson.runs(ann.runs()).toJson())
                .contains("{\"type\":\"undo\",\"tbl\":\"t\",\"row_id\":\"r\",\"from\":0,\"to\":3}");
    }

    /** All edits of one step on a row are undone by one event. */
    @Test
    void undoesAStepWithOneEventForEachRow() {
        for (int i = 0; i < 100; i++) {
            ann.update("t", "r", "x", number(i));
            ann.insert("t", "row" + i % 2, JsonObject.of("x", number(i)));
        }
        undo.undo();
        assertThat(ann.rows("t")).hasToString("{r={\"x\":1,\"y\":1}}");
        assertThat(ann.graph().size()).isEqualTo(1 + 200 + 3);
        undo.redo();
        assertThat(ann.row("t", "r")).hasToString("{\"x\":99,\"y\":1}");
        assertThat(ann.graph().size()).isEqualTo(1 + 200 + 6);
    }
}
