package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An author gets back the edits of a data structure whose last handle another user deletes. */
class DeletedHandleTest {
    private enum Holder {
        NODE, MOVED_NODE, KEY, CLEARED_KEY, CELL, DIRECTORY, ROW, MATRIX_CELL, REGISTER, MARKER, NESTED_MAP
    }

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device.Program program = new Device(rig, MarkedEdit.SCHEMA).open(true);
    private final Rig.Peer plain = rig.join();
    private final Container other = rig.join().container;
    private final SharedMap map = get(other, SharedMap.TYPE);
    private final SharedString description = other.create(SharedString.TYPE);
    private final Handle handle = other.handle(description);
    private final List<ReturnedWork<Container>> returned = new ArrayList<>();

    static Stream<Arguments> holders() {
        return Stream.of(Holder.values())
                .flatMap(holder -> Stream.of(Arguments.of(holder, false), Arguments.of(holder, true)));
    }

    @AfterEach
    void nothingHasFailed() {
        assertThat(program.failures).isEmpty();
        for (List<ContainerEvent> events : List.of(program.events, plain.events)) {
            assertThat(events).noneMatch(ContainerEvent.ListenerFailed.class::isInstance);
        }
    }

    @ParameterizedTest
    @MethodSource("holders")
    void theTextIsReturnedWithItsHandle(Holder holder, boolean stored) {
        Runnable deletion = store(holder);
        Container author = listening(stored);
        List<JsonValue> shown = snapshots(author);
        typeOffline(author, deletion);
        assertThat(returned).singleElement().satisfies(work -> {
            assertThat(text(work.document()).getText()).isEqualTo("Ask the roofer");
            assertThat(work.edits()).hasSize(2).allMatch(edit -> edit.path().equals(handle.path()));
            assertThat(work.reason()).isEqualTo(Reasons.placeDeleted().sentence());
            assertThat(snapshots(work.document())).isEqualTo(shown);
        });
        assertThat(description.getText()).isEqualTo("Ask the roofer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTextIsReturnedIfTheOtherUserHasEditedItFirst(boolean stored) {
        Runnable deletion = store(Holder.NODE);
        description.insertText(0, "Leak: ");
        description.getIntervalCollection("notes").add(0, 3, JsonObject.EMPTY);
        typeOffline(listening(stored), () -> {
            description.insertText(0, "Old ");
            settle();
            deletion.run();
        });
        assertThat(returned).singleElement().satisfies(work -> {
            assertThat(text(work.document()).getText()).isEqualTo("Old Leak: Ask the roofer");
            assertThat(text(work.document()).snapshot()).isEqualTo(description.snapshot());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void textThatIsOnItsWayIsReturned(boolean stored) {
        Runnable deletion = store(Holder.NODE);
        Container author = listening(stored);
        other.runTransaction(deletion);
        author.runTransaction(() -> text(author).insertText(0, "Urgent"));
        settle();
        assertThat(returned).extracting(work -> text(work.document()).getText()).containsExactly("Urgent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsReturnedWhileAHandleLeadsToTheText(boolean stored) {
        Runnable deletion = store(Holder.NODE);
        Container author = listening(stored);
        UndoRedoStackManager undo = new UndoRedoStackManager(other);
        undo.track(get(other, SharedTree.TYPE));
        typeOffline(author, () -> {
            deletion.run();
            settle();
            undo.undoOperation();
        });
        typeOffline(author, () -> {
            map.set("pinned", handle.toJson());
            settle();
            deletion.run();
        });
        typeOffline(author, () -> map.set("pinned", JsonObject.of("text", handle.toJson())));
        assertThat(returned).isEmpty();
        typeOffline(author, () -> map.delete("pinned"));
        assertThat(returned).hasSize(1);
    }

    @Test
    void theStoreKeepsTheTextOfAProgramThatHasEnded() {
        Runnable deletion = store(Holder.NODE);
        Device device = new Device(rig, MarkedEdit.SCHEMA);
        Device.Program first = device.open(true);
        first.container().disconnect();
        text(first.container()).insertText(0, "Before the flight");
        first.store();
        first.kill();
        deletion.run();
        device.open(true).container().onReturnedWork(returned::add);
        settle();
        assertThat(returned).extracting(work -> text(work.document()).getText()).containsExactly("Before the flight");
    }

    /* Stores the handle, and returns the task that deletes it. */
    private Runnable store(Holder holder) {
        JsonValue value = JsonObject.of("text", handle.toJson());
        SharedMatrix matrix = get(other, SharedMatrix.TYPE);
        matrix.insertRows(0, 1);
        matrix.insertCols(0, 1);
        TreeContent card = new TreeContent.Elements("list", List.of(TreeContent.of(handle)));
        get(other, SharedTree.TYPE).initialize(new TreeSchema(FieldSchema.required("list"),
                Map.of("list", new NodeSchema.ArrayNode(List.of(TreeSchema.HANDLE, "list")))),
                new TreeContent.Elements("list", List.of(new TreeContent.Elements("list", List.of()))));
        TreeNode root = get(other, SharedTree.TYPE).root();
        SharedDirectory directory = get(other, SharedDirectory.TYPE);
        SharedString string = get(other, SharedString.TYPE);
        Consumer<Runnable> together = other::runTransaction;
        Runnable deletion = switch (holder) {
            case NODE, MOVED_NODE -> {
                root.insert(1, List.of(card));
                yield holder == Holder.NODE ? () -> root.remove(1, 2) : () -> together.accept(() -> {
                    root.get(0).move(0, root, 1, 2);
                    root.remove(0, 1);
                });
            }
            case KEY, CLEARED_KEY -> {
                map.set("card", value);
                yield holder == Holder.KEY ? () -> map.set("card", JsonValue.of("none")) : map::clear;
            }
            case CELL -> {
                get(other, SharedCell.TYPE).set(value);
                yield get(other, SharedCell.TYPE)::delete;
            }
            case DIRECTORY -> {
                directory.createSubDirectory("cards").createSubDirectory("roof").set("card", value);
                yield () -> directory.deleteSubDirectory("cards");
            }
            case ROW, MATRIX_CELL -> {
                matrix.setCell(0, 0, value);
                yield holder == Holder.ROW ? () -> matrix.removeRows(0, 1) : () -> matrix.setCell(0, 0, null);
            }
            case REGISTER -> {
                get(other, SharedOrMap.REGISTER).set("card", value);
                yield () -> get(other, SharedOrMap.REGISTER).remove("card");
            }
            case MARKER -> {
                string.insertMarker(0, 0, JsonObject.of("card", value));
                yield () -> string.removeText(0, 1);
            }
            case NESTED_MAP -> {
                SharedMap inner = other.create(SharedMap.TYPE);
                inner.set("card", value);
                map.set("column", other.handle(inner).toJson());
                yield () -> map.delete("column");
            }
        };
        settle();
        return deletion;
    }

    private Container listening(boolean stored) {
        settle();
        Container container = stored ? program.container() : plain.container;
        container.onReturnedWork(returned::add);
        return container;
    }

    private void typeOffline(Container author, Runnable meanwhile) {
        author.disconnect();
        for (String words : List.of("Ask the", " roofer")) {
            author.runTransaction(() -> text(author).insertText(text(author).getLength(), words));
        }
        meanwhile.run();
        settle();
        author.connect();
        settle();
    }

    private SharedString text(Container container) {
        return container.channel(handle.path(), SharedString.TYPE);
    }

    private static List<JsonValue> snapshots(Container container) {
        return container.initialObjects().values().stream().map(object -> object.snapshot()).toList();
    }

    private void settle() {
        rig.service.advance(20_000);
    }
}
