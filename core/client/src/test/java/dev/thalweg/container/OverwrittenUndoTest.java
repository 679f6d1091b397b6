package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An undo keeps what another user has written to the same field of a tree or cell of a matrix. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class OverwrittenUndoTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new)).checked();
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Container other = rig.join().container;
    private Container own = program.container();
    private UndoRedoStackManager undo;

    @Parameter
    boolean reopens;

    @BeforeEach
    void fill() {
        get(own, SharedTree.TYPE).initialize(
                new TreeSchema(FieldSchema.required("form"),
                        Map.of("form", new NodeSchema.MapNode(List.of(TreeSchema.STRING, "form")))),
                new TreeContent.Fields("form", Map.of()));
        get(own, SharedMatrix.TYPE).insertRows(0, 1);
        get(own, SharedMatrix.TYPE).insertCols(0, 2);
        write(own, "first", "first");
        undo = new UndoRedoStackManager(own);
        undo.track(get(own, SharedTree.TYPE));
        undo.track(get(own, SharedMatrix.TYPE));
    }

    private void write(Container container, String... values) {
        container.runTransaction(() -> {
            for (int i = 0; i < values.length; i++) {
                get(container, SharedTree.TYPE).root().set("f" + i, TreeContent.of(JsonValue.of(values[i])));
                get(container, SharedMatrix.TYPE).setCell(0, i, JsonValue.of(values[i]));
            }
        });
        rig.service.advance(20_000);
    }

    private void reconnect() {
        rig.service.advance(20_000);
        if (reopens) {
            program.kill();
            own = device.open(true).container();
        } else {
            own.connect();
        }
    }

    private void assertSettlesAs(String... values) {
        rig.service.advance(20_000);
        for (Container each : List.of(own, other)) {
            for (int i = 0; i < values.length; i++) {
                assertThat(get(each, SharedTree.TYPE).root().value("f" + i)).isEqualTo(JsonValue.of(values[i]));
                assertThat(get(each, SharedMatrix.TYPE).getCell(0, i)).isEqualTo(JsonValue.of(values[i]));
            }
        }
    }

    @Test
    void skipsALaterValueAndSaysSo() {
        write(own, "mine");
        write(other, "theirs");

        UndoOutcome outcome = undo.undoOperation();

        assertThat(outcome.done()).isZero();
        assertThat(outcome.skipped()).extracting(UndoOutcome.Skipped::reason)
                .containsExactly(UndoOutcome.Reason.OVERWRITTEN, UndoOutcome.Reason.OVERWRITTEN);
        assertSettlesAs("theirs", "first");
    }

    @Test
    void doesNotUndoASkippedEditInItsRedo() {
        write(own, "mine");
        write(other, "theirs");
        undo.undoOperation();
        write(other, "mine");

        undo.redoOperation();

        assertSettlesAs("mine", "first");
    }

    @Test
    void revertsAndRepeatsTheRestOfAStep() {
        write(own, "mine", "mine");
        write(other, "theirs");

        undo.undoOperation();
        assertSettlesAs("theirs", "first");
        undo.redoOperation();
        assertSettlesAs("theirs", "mine");
    }

    @Test
    void keepsAValueThatWasWrittenAfterAnUndo() {
        write(own, "mine");
        undo.undoOperation();
        rig.service.advance(20_000);
        write(other, "theirs");

        undo.redoOperation();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void bringsBackAValueThatTheEditHasReplacedUnseen() {
        own.disconnect();
        write(own, "mine");
        write(other, "theirs");
        own.connect();
        assertSettlesAs("mine", "first");

        undo.undoOperation();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void yieldsAfterOfflineUndos() {
        write(own, "one", "one");
        write(own, "two", "two");
        own.disconnect();
        undo.undoOperation();
        undo.undoOperation();
        write(other, "theirs");
        reconnect();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void keepsAFieldThatIsWrittenWhileItIsOnItsWay() {
        write(own, "mine", "mine");
        get(other, SharedTree.TYPE).root().set("f0", TreeContent.of("theirs"));

        assertThat(undoConcurrently()).isTrue();
        assertThat(get(other, SharedTree.TYPE).root().value("f0")).isEqualTo(JsonValue.of("theirs"));
        assertThat(get(other, SharedTree.TYPE).root().value("f1")).isEqualTo(JsonValue.of("first"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void keepsACellThatIsWrittenWhileItIsOnItsWay(int newRows) {
        write(own, "mine", "mine");
        get(other, SharedMatrix.TYPE).insertRows(0, newRows);
        get(other, SharedMatrix.TYPE).setCell(newRows, 0, JsonValue.of("theirs"));

        assertThat(undoConcurrently()).isTrue();
        assertThat(get(other, SharedMatrix.TYPE).getCell(newRows, 0)).isEqualTo(JsonValue.of("theirs"));
        assertThat(get(other, SharedMatrix.TYPE).getCell(newRows, 1)).isEqualTo(JsonValue.of("first"));
    }

    @Test
    void doesNotWaitForWritesToOtherFieldsAndCells() {
        write(own, "mine");
        get(other, SharedTree.TYPE).root().set("f1", TreeContent.of("theirs"));
        get(other, SharedMatrix.TYPE).setCell(0, 1, JsonValue.of("theirs"));
        get(other, SharedMatrix.TYPE).insertCols(0, 1);
        get(other, SharedMatrix.TYPE).setCell(0, 0, JsonValue.of("new"));
        get(other, SharedMatrix.TYPE).removeCols(0, 1);

        assertThat(undoConcurrently()).isFalse();
        assertSettlesAs("first", "theirs");
    }

    /* Sends an undo directly after the other user's edits, and returns whether the service has deferred it. */
    private boolean undoConcurrently() {
        List<ContainerEvent> events = new ArrayList<>();
        own.subscribe(events::add);
        other.flush();
        undo.undoOperation();
        own.flush();
        rig.service.advance(20_000);
        return events.stream().anyMatch(ContainerEvent.Nacked.class::isInstance);
    }

    @Test
    void leavesNoTraceOfAnOfflineEditAndItsUndo() {
        own.disconnect();
        write(own, "mine", "mine");
        undo.undoOperation();
        write(other, "theirs");
        reconnect();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void sendsAnOfflineEditThatWasRedone() {
        own.disconnect();
        write(own, "mine");
        undo.undoOperation();
        undo.redoOperation();
        write(other, "theirs");
        reconnect();

        assertSettlesAs("mine", "first");
    }

    @Test
    void doesNotRedoAnUndoThatWasDropped() {
        write(own, "mine");
        own.disconnect();
        undo.undoOperation();
        write(other, "theirs");
        own.connect();
        assertSettlesAs("theirs", "first");

        undo.redoOperation();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void yieldsInARowThatAnotherUserHasBroughtBack() {
        write(own, "mine");
        own.disconnect();
        undo.undoOperation();
        UndoRedoStackManager theirs = new UndoRedoStackManager(other);
        theirs.track(get(other, SharedMatrix.TYPE));
        get(other, SharedMatrix.TYPE).removeRows(0, 1);
        theirs.undoOperation();
        write(other, "theirs");
        reconnect();

        assertSettlesAs("theirs", "first");
    }

    @Test
    void yieldsInARowWhoseRemovalWasUndoneOffline() {
        write(own, "mine");
        own.disconnect();
        get(own, SharedMatrix.TYPE).removeRows(0, 1);
        undo.undoOperation();
        undo.undoOperation();
        write(other, "theirs");
        reconnect();

        assertSettlesAs("theirs", "first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsAnObjectInWhichAnotherUserHasWritten(boolean offline) {
        get(own, SharedTree.TYPE).root().set("address", new TreeContent.Fields("form", Map.of()));
        rig.service.advance(20_000);
        if (offline) {
            own.disconnect();
        }
        get(other, SharedTree.TYPE).root().get("address").set("city", TreeContent.of("theirs"));
        rig.service.advance(20_000);

        undo.undoOperation();
        reconnect();

        rig.service.advance(20_000);
        assertThat(get(own, SharedTree.TYPE).root().get("address").value("city")).isEqualTo(JsonValue.of("theirs"));
    }

    @Test
    void staysAnUndoIfTheEditBeforeItsOwnIsRejected() {
        own.disconnect();
        write(own, "forbidden");
        write(own, "mine");
        undo.undoOperation();
        reconnect();

        assertSettlesAs("first", "first");
        assertThat(front.rejections).isOne();
    }

    @Test
    void leavesTheHistoryOfATreeAsInFluid() {
        try (TreeHistory history = get(own, SharedTree.TYPE).history(1)) {
            write(own, "mine");
            write(other, "theirs");
            history.undo();
        }

        assertThat(get(own, SharedTree.TYPE).root().value("f0")).isEqualTo(JsonValue.of("first"));
    }
}
