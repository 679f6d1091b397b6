package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a rejection, undo and redo give the same states as in a document in which the edit was never made. */
class UndoAfterRejectionTest {
    private static final int LETTERS = 8;

    /** A client with an undo stack for a document of its own. */
    private static final class Author {
        final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
        final RejectingFront front = new RejectingFront(rig);
        final Device.Program program = new Device(rig, MarkedEdit.SCHEMA).open(true);
        final Container container = rig.join().container;
        final SharedMap map = get(container, SharedMap.TYPE);
        final SharedCell cell = get(container, SharedCell.TYPE);
        final SharedCounter counter = get(container, SharedCounter.TYPE);
        final SharedDirectory directory = get(container, SharedDirectory.TYPE);
        final SharedOrMap registers = get(container, SharedOrMap.REGISTER);
        final SharedString string = get(container, SharedString.TYPE);
        final IntervalCollection intervals = string.getIntervalCollection("notes");
        final SharedMatrix matrix = get(container, SharedMatrix.TYPE);
        final SharedTree tree = get(container, SharedTree.TYPE);
        final UndoRedoStackManager undo = new UndoRedoStackManager(container);

        Author() {
            tree.initialize(new TreeSchema(FieldSchema.required("fields"),
                    Map.of("fields", new NodeSchema.MapNode(List.of(TreeSchema.STRING)))),
                    new TreeContent.Fields("fields", Map.of("key", TreeContent.of("first"))));
            string.insertText(0, "abcdefgh.");
            matrix.insertRows(0, 1);
            matrix.insertCols(0, 2);
            directory.createSubDirectory("folder").set("key", JsonValue.of("first"));
            settle();
            undo.track(map);
            undo.track(cell);
            undo.track(counter);
            undo.track(directory);
            undo.track(registers);
            undo.track(string);
            undo.track(matrix);
            undo.track(tree);
            container.disconnect();
        }

        /* The flag is in no step, and makes the service reject the transaction. */
        void edit(boolean rejected, Runnable edits) {
            container.runTransaction(() -> {
                edits.run();
                if (rejected) {
                    get(container, SharedOrMap.TALLY).increment("forbidden", 1);
                }
            });
        }

        /* Writes to some of the structures, as the bits of a number say. */
        void write(int bits, int letter, String text) {
            JsonValue value = JsonValue.of(text);
            TreeNode root = tree.root();
            int at = string.getText().indexOf('a' + letter);
            int last = string.getLength() - 1;
            List<Runnable> edits = List.of(() -> map.set("key", value), () -> cell.set(value),
                    () -> counter.increment(letter + 1), () -> directory.set("key", value),
                    () -> registers.set("key", value), () -> matrix.setCell(0, letter % 2, value),
                    () -> root.set("key", TreeContent.of(text)),
                    () -> string.annotateRange(last, last + 1, JsonObject.of("style" + letter % 2, value)),
                    () -> string.removeText(Math.max(0, at), at + 1));
            map.set("step", value);
            for (int i = 0; i < edits.size(); i++) {
                if ((bits >> i & 1) == 1) {
                    edits.get(i).run();
                }
            }
        }

        void settle() {
            container.connect();
            rig.service.advance(20_000);
            assertThat(container.dirty()).isFalse();
        }

        List<JsonValue> state() {
            return Stream.of(map, cell, counter, directory, string, matrix, tree).map(object -> object.snapshot())
                    .map(state -> (JsonValue) JsonObject.of("state", state, "register",
                            JsonValue.of(String.valueOf(registers.register("key")))))
                    .toList();
        }

        /* Returns the states in which undoing everything, and then redoing it, leaves the document. */
        List<List<JsonValue>> undoAndRedo() {
            List<List<JsonValue>> states = new ArrayList<>(List.of(state()));
            while (undo.canUndo()) {
                undo.undoOperation();
                settle();
                states.add(state());
            }
            while (undo.canRedo()) {
                undo.redoOperation();
                settle();
                states.add(state());
            }
            return states;
        }
    }

    @Test
    void aRejectedUndoOfARowLeavesItsCells() {
        Author author = new Author();
        author.edit(false, () -> {
            author.matrix.insertRows(1, 1);
            author.matrix.setCell(1, 0, JsonValue.of("kept"));
        });
        author.container.connect();
        author.rig.service.advance(20_000);
        JsonValue expected = author.matrix.snapshot();

        author.container.disconnect();
        author.front.forbidden = text -> text.contains("rows");
        author.undo.undoOperation();
        assertThat(author.matrix.rowCount()).isEqualTo(1);
        author.container.connect();
        author.rig.service.advance(20_000);
        assertThat(author.matrix.snapshot()).isEqualTo(expected);
        assertThat(author.container.dirty()).isFalse();
    }

    @Test
    void randomTransactions() {
        for (int seed = 0; seed < 25; seed++) {
            Random random = new Random(seed);
            Author author = new Author();
            Author control = new Author();
            for (int step = 0; step < 6; step++) {
                int bits = random.nextInt(512);
                // Each letter is removed at most once.
                int letter = (seed + step * (seed % 2 == 0 ? 1 : LETTERS - 1)) % LETTERS;
                String text = "value " + step;
                boolean rejected = random.nextInt(3) == 0;
                author.edit(rejected, () -> author.write(bits, letter, text));
                if (!rejected) {
                    control.edit(false, () -> control.write(bits, letter, text));
                }
            }
            author.settle();
            control.settle();
            List<List<JsonValue>> expected = control.undoAndRedo();
            List<List<JsonValue>> found = author.undoAndRedo();
            assertThat(found).as("seed %d", seed).hasSameSizeAs(expected);
            for (int i = 0; i < expected.size(); i++) {
                assertThat(found.get(i)).as("seed %d, state %d", seed, i).isEqualTo(expected.get(i));
            }
        }
    }

    @Test
    void aPendingUndoDoesNotSendTheRejectedValue() {
        Author author = new Author();
        int keysCellsAndStyles = 0b10111011;
        author.edit(false, () -> author.write(keysCellsAndStyles, 0, "accepted"));
        List<JsonValue> accepted = author.state();
        author.edit(true, () -> author.write(keysCellsAndStyles, 0, "refused"));
        author.edit(false, () -> author.write(keysCellsAndStyles, 0, "undone"));
        List<JsonValue> undone = author.state();
        author.undo.undoOperation();
        author.settle();
        assertThat(author.state()).isEqualTo(accepted);
        assertThat(author.rig.operations()).asString().contains("undone").doesNotContain("refused");
        author.undo.redoOperation();
        assertThat(author.state()).isEqualTo(undone);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "20, false"})
    void anUndoFromAStoreReturnsIfItWouldSendTheRejectedValue(int laterEdits, boolean clears) {
        Rig rig = new Rig();
        RejectingFront front = new RejectingFront(rig);
        Device device = new Device(rig, Rig.SCHEMA);
        Device.Program page = device.open(true);
        SharedMap gauges = page.container().object("gauges", SharedMap.TYPE);
        gauges.set("weir", JsonValue.of("accepted"));
        rig.service.advance(1_000);
        page.container().disconnect();
        UndoRedoStackManager undo = new UndoRedoStackManager(page.container());
        undo.track(gauges);
        page.container().runTransaction(() -> {
            gauges.set("forbidden", JsonValue.of(true));
            gauges.set("weir", JsonValue.of("refused"));
            if (clears) {
                gauges.clear();
            }
        });
        page.container().runTransaction(() -> gauges.set("weir", JsonValue.of("undone")));
        undo.undoOperation();
        for (int i = 0; i < laterEdits; i++) {
            page.container().runTransaction(() -> gauges.set("dam", JsonValue.of("later")));
        }
        page.store();
        page.kill();

        Device.Program reloaded = device.open(true);
        rig.service.advance(20_000);
        assertThat(front.rejections).isPositive();
        assertThat(rig.join().get("weir")).isEqualTo(JsonValue.of("undone"));
        assertThat(reloaded.rejected).singleElement()
                .satisfies(rejected -> assertThat(rejected.edits()).hasSize(clears ? 4 : 3));
    }

    @Test
    void aPendingUndoOfARemovalBringsBackOnlyWhatWasAccepted() {
        Author author = new Author();
        List<JsonValue> first = author.state();
        author.edit(true, () -> {
            author.string.insertText(2, "refused");
            author.string.annotateRange(0, 1, JsonObject.of("style", JsonValue.of("refused")));
            author.matrix.insertRows(1, 1);
            author.matrix.setCell(1, 0, JsonValue.of("refused"));
            author.directory.getSubDirectory("folder").set("key", JsonValue.of("refused"));
            author.directory.getSubDirectory("folder").set("new", JsonValue.of("refused"));
        });
        author.edit(false, () -> {
            author.string.removeText(0, 11);
            author.matrix.removeRows(0, 2);
            author.directory.deleteSubDirectory("folder");
        });
        author.undo.undoOperation();
        author.undo.redoOperation();
        author.undo.undoOperation();
        author.settle();
        assertThat(author.state()).isEqualTo(first);
        assertThat(author.rig.operations()).asString().contains("folder").doesNotContain("refused");
        assertThat(author.front.rejections).isEqualTo(1);
        author.undo.redoOperation();
        author.settle();
        assertThat(author.string.getText()).isEqualTo("efgh.");
        assertThat(author.matrix.rowCount()).isZero();
    }

    @Test
    void editsOfTextThatAnUndoHasBroughtBackStayInItIfTheRemovalIsRejected() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            Author author = new Author();
            SharedString string = author.string;
            int keys = 1 + random.nextInt(3);
            for (int key = 0; key < keys; key++) {
                int end = 7 - 2 * key;
                author.edit(true, () -> string.removeText(end - 2, end));
            }
            for (int key = 0; key < keys; key++) {
                author.undo.undoOperation();
            }
            if (random.nextBoolean()) {
                author.undo.redoOperation();
                author.undo.undoOperation();
            }
            List<String> texts = new ArrayList<>();
            for (int step = 0; step < 4; step++) {
                int at = random.nextInt(string.getLength() - 1);
                String name = "<" + step + ">";
                texts.add(string.getText());
                author.edit(false, List.<Runnable>of(() -> string.insertText(at, name),
                        () -> string.removeText(at, at + 1),
                        () -> string.annotateRange(at, at + 2, JsonObject.of("style", JsonValue.of(name))),
                        () -> author.intervals.add(at, at + 1, JsonObject.EMPTY)).get(random.nextInt(4)));
                if (random.nextInt(4) == 0) {
                    author.undo.undoOperation();
                    texts.removeLast();
                }
            }
            JsonValue seen = string.snapshot();
            author.settle();
            assertThat(string.snapshot()).as("seed %d", seed).isEqualTo(seen);
            assertThat(get(author.program.container(), SharedString.TYPE).snapshot()).isEqualTo(string.snapshot());
            while (!texts.isEmpty()) {
                author.undo.undoOperation();
                assertThat(string.getText()).as("seed %d", seed).isEqualTo(texts.removeLast());
            }
        }
    }

    @Test
    void aRowStaysBetweenThoseThatAnUndoHasBroughtBackIfTheRemovalIsRejected() {
        Author author = new Author();
        SharedMatrix matrix = author.matrix;
        author.edit(false, () -> {
            matrix.insertRows(1, 1);
            matrix.setCell(0, 0, JsonValue.of("top"));
            matrix.setCell(1, 0, JsonValue.of("bottom"));
        });
        author.edit(true, () -> matrix.removeRows(0, 2));
        author.undo.undoOperation();
        author.edit(false, () -> {
            matrix.insertRows(1, 1);
            matrix.setCell(1, 0, JsonValue.of("middle"));
        });
        JsonValue seen = matrix.snapshot();
        author.settle();
        assertThat(author.front.rejections).isEqualTo(1);
        assertThat(get(author.program.container(), SharedMatrix.TYPE).snapshot()).isEqualTo(seen);
    }

    @Test
    void theEditAfterARejectedUndoRevertsToWhatHasStayed() {
        Author author = new Author();
        author.edit(false, () -> author.write(0b1111011, 0, "early"));
        author.edit(false, () -> author.write(0b1111011, 0, "stays"));
        author.settle();
        List<JsonValue> stays = author.state();
        author.front.forbidden = text -> text.contains("early");
        author.container.disconnect();
        author.undo.undoOperation();
        author.edit(false, () -> author.write(0b1111011, 0, "late"));
        author.settle();
        author.undo.undoOperation();
        author.settle();
        assertThat(author.state()).isEqualTo(stays);
    }

    @Test
    void aDeletedDirectoryReturnsWithoutTheRejectedValue() {
        Author author = new Author();
        List<JsonValue> first = author.state();
        author.edit(true, () -> author.directory.getSubDirectory("folder").set("key", JsonValue.of("refused")));
        author.edit(false, () -> author.directory.deleteSubDirectory("folder"));
        author.settle();
        author.undo.undoOperation();
        assertThat(author.state()).isEqualTo(first);
    }

    @Test
    void anIntervalReturnsToItsAcceptedPlaceAndProperties() {
        Author author = new Author();
        String id = author.intervals.add(0, 1, JsonObject.of("by", JsonValue.of("Ines")));
        List<JsonValue> first = author.state();
        author.edit(true, () -> {
            author.intervals.change(id, 2, 3);
            author.intervals.change(id, JsonObject.of("by", JsonValue.of("Omar")));
        });
        author.edit(false, () -> {
            author.intervals.change(id, 4, 5);
            author.intervals.change(id, JsonObject.of("by", JsonValue.of("Pia")));
        });
        author.settle();
        author.undo.undoOperation();
        assertThat(author.state()).isEqualTo(first);
    }

    @Test
    void aRejectedUploadLeavesNoHandleInAStore() {
        Author author = new Author();
        author.front.forbidden = text -> text.contains("blobAttach");
        Container stored = author.program.container();
        author.settle();
        RecordedOutcome<Handle> online = new RecordedOutcome<>();
        stored.uploadBlob(new byte[] {1}, online);
        author.settle();
        assertThat(online.failure().message()).contains(RejectingFront.REASON);

        stored.disconnect();
        RecordedOutcome<Handle> offline = new RecordedOutcome<>();
        stored.uploadBlob(new byte[] {2}, offline);
        stored.connect();
        author.settle();
        RecordedOutcome<byte[]> bytes = new RecordedOutcome<>();
        stored.readBlob(offline.get(), bytes);
        assertThat(bytes.failure().code()).isEqualTo(404);
    }
}
