package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What a rejected removal has hidden returns, also if it was never sent and the program has ended in between. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class RejectedRemovalTest {
    private static final JsonValue KEPT = JsonValue.of("kept");

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Container author = program.container();
    private final Container reader = rig.join().container;
    private final SharedMatrix matrix = get(author, SharedMatrix.TYPE);

    @Parameter
    boolean crashes;

    @BeforeEach
    void fillAndDisconnect() {
        MarkedEdit.initialize(author);
        matrix.insertRows(0, 2);
        matrix.insertCols(0, 2);
        matrix.setCell(1, 1, JsonValue.of("old"));
        get(author, SharedString.TYPE).insertText(0, "some words");
        get(author, SharedDirectory.TYPE).createSubDirectory("old");
        rig.service.advance(20_000);
        author.disconnect();
    }

    @Test
    void keepsTheWritesToARow() {
        keeps(SharedMatrix.TYPE, () -> matrix.setCell(0, 0, KEPT), () -> matrix.removeRows(0, 1));
    }

    @Test
    void keepsTheWritesToANewColumn() {
        keeps(SharedMatrix.TYPE, () -> {
            matrix.insertCols(1, 1);
            matrix.setCell(0, 1, KEPT);
        }, () -> matrix.removeCols(0, 3));
    }

    @Test
    void keepsTextFormatsAndIntervals() {
        SharedString string = get(author, SharedString.TYPE);
        keeps(SharedString.TYPE, () -> {
            string.insertText(2, "kept");
            string.annotateRange(0, 8, JsonObject.of("bold", KEPT));
            string.getIntervalCollection("notes").add(1, 9, JsonObject.of("note", KEPT));
        }, () -> string.removeText(0, 12));
    }

    @Test
    void keepsTheEntriesOfDirectories() {
        SharedDirectory root = get(author, SharedDirectory.TYPE);
        keeps(SharedDirectory.TYPE, () -> {
            root.getSubDirectory("old").set("key", KEPT);
            root.createSubDirectory("new").createSubDirectory("inner").set("key", KEPT);
        }, () -> List.of("old", "new").forEach(root::deleteSubDirectory));
    }

    @Test
    void keepsTheEntriesOfAMap() {
        SharedMap map = get(author, SharedMap.TYPE);
        keeps(SharedMap.TYPE, () -> map.set("key", KEPT), map::clear);
    }

    @Test
    void keepsTheNodesOfATree() {
        SharedTree tree = get(author, SharedTree.TYPE);
        keeps(SharedTree.TYPE, () -> tree.root().insert(0, List.of(TreeContent.of("kept"))),
                () -> tree.root().remove(0, 1));
    }

    @Test
    void keepsTheCellsOfARowWhoseRemovalWasUndoneWhileTheirColumnWasRemoved() {
        UndoRedoStackManager undo = new UndoRedoStackManager(author);
        undo.track(matrix);
        forbidden(() -> matrix.removeCols(1, 1));
        author.runTransaction(() -> matrix.removeRows(1, 1));
        undo.undoOperation();
        send();
        assertThat(get(reader, SharedMatrix.TYPE).snapshot()).asString().contains("old");
    }

    private void keeps(ChannelType<?> type, Runnable edit, Runnable removal) {
        author.runTransaction(edit);
        JsonValue expected = get(author, type).snapshot();
        forbidden(removal);
        assertThat(get(author, type).snapshot()).isNotEqualTo(expected);
        send();
        assertThat(get(reader, type).snapshot()).isEqualTo(expected);
    }

    private void forbidden(Runnable removal) {
        author.runTransaction(() -> {
            removal.run();
            get(author, SharedCell.TYPE).set(JsonValue.of("forbidden"));
        });
    }

    private void send() {
        if (crashes) {
            // The store gets the batches in the form in which they are sent, and none arrives.
            Predicate<String> rule = front.forbidden;
            front.forbidden = text -> {
                program.link.cut();
                return false;
            };
            author.connect();
            rig.service.advance(1_000);
            program.store();
            program.kill();
            front.forbidden = rule;
        } else {
            author.connect();
        }
        Program last = crashes ? device.open(true) : program;
        rig.service.advance(20_000);
        assertThat(last.rejected).hasSize(1);
    }
}
