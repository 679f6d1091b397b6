package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An author gets back the work that is rejected, or that arrives in a deleted place. */
class ReturnedWorkTest {
    private static final String NOTE = "WE NEED A SECOND QUOTE FOR THE ROOF";

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Rig.Peer plain = rig.join();
    private final Container other = rig.join().container;
    private final List<ReturnedWork<Container>> returned = new ArrayList<>();

    @BeforeEach
    void fill() {
        // Capital letters and their spaces are forbidden in the text.
        front.forbidden = batch -> batch.contains("forbidden") || batch.matches(".*seg\\\\\":\\\\\"[A-Z ]\\\\\".*")
                || batch.contains("lz4");
        get(other, SharedTree.TYPE).initialize(
                new TreeSchema(FieldSchema.required("list"),
                        Map.of("list", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING, "list")))),
                new TreeContent.Elements("list", List.of(new TreeContent.Elements("list", List.of()),
                        new TreeContent.Elements("list", List.of()))));
        get(other, SharedDirectory.TYPE).createSubDirectory("drafts");
        get(other, SharedMatrix.TYPE).insertRows(0, 2);
        get(other, SharedMatrix.TYPE).insertCols(0, 1);
        settle();
    }

    @AfterEach
    void nothingHasFailed() {
        assertThat(program.failures).isEmpty();
        for (List<ContainerEvent> events : List.of(program.events, plain.events)) {
            assertThat(events).noneMatch(ContainerEvent.ListenerFailed.class::isInstance);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectedTypingIsReturnedOnce(boolean stored) {
        Container author = listening(stored);
        offline(author, () -> {
            type(author, NOTE);
            list(author, 0).insert(0, List.of(TreeContent.of("tiles")));
            get(other, SharedString.TYPE).insertText(0, "done");
        });
        assertThat(text(author)).isEqualTo("done");
        assertThat(returned).singleElement().satisfies(work -> {
            assertThat(text(work.document())).contains(NOTE);
            assertThat(tree(work.document())).contains("tiles");
            assertThat(work.document().disposed()).isTrue();
            assertThat(work.reason()).isEqualTo(RejectingFront.REASON);
            assertThat(work.edits()).hasSize(NOTE.length());
        });
        assertThat(tree(other)).contains("tiles");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnedKeystrokesKeepTheirPositions(boolean stored) {
        Container author = listening(stored);
        offline(author, () -> type(author, NOTE));
        assertThat(returnedKeystrokes()).isEqualTo(NOTE);
    }

    @Test
    void keystrokesOfAnEarlierSessionKeepTheirPositions() {
        program.container().disconnect();
        type(program.container(), NOTE);
        program.store();
        program.kill();
        reopen();
        assertThat(returnedKeystrokes()).isEqualTo(NOTE);
    }

    private String returnedKeystrokes() {
        StringBuilder typed = new StringBuilder();
        for (UnsentEdit edit : returned.getFirst().edits()) {
            JsonObject insertion = (JsonObject) edit.operation();
            typed.insert((int) ((JsonNumber) insertion.get("pos1")).value(),
                    ((JsonString) insertion.get("seg")).value());
        }
        return typed.toString();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsTypedDuringARunIsReturnedToo(boolean stored) {
        Container author = listening(stored);
        boolean[] typed = {false};
        author.onRejectedEdit(edit -> {
            if (!typed[0]) {
                typed[0] = true;
                type(author, "XYZ");
            }
        });
        offline(author, () -> type(author, NOTE));
        assertThat(returned).hasSize(2);
        assertThat(text(returned.get(0).document())).isEqualTo(NOTE);
        assertThat(text(returned.get(1).document())).endsWith("XYZ");
    }

    @Test
    void aStoreKeepsTheWorkUntilItIsDismissed() {
        Container author = listening(true);
        offline(author, () -> type(author, NOTE));
        assertThat(program.store.open).allMatch(open -> open.isDirty());
        program.kill();
        Program second = reopen();
        assertThat(returned).singleElement().satisfies(work -> {
            assertThat(text(work.document())).isEqualTo(NOTE);
            assertThat(work.edits()).hasSize(NOTE.length());
        });
        returned.get(0).dismiss();
        second.store();
        second.kill();
        reopen();
        assertThat(returned).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "5, false", "12, false", "2, true", "5, true", "12, true"})
    void theWorkSurvivesTheEndOfTheProgramInTheMiddleOfARun(int rejections, boolean announced) {
        typeUntil(rejections, announced);
        reopen();
        assertThat(text(returned.get(0).document())).isEqualTo(NOTE);
        assertThat(returnedCharacters()).isEqualTo(NOTE);
    }

    @Test
    void eachRejectionOfARunStoresOnlyItsEdits() {
        get(other, SharedMap.TYPE).set("large", JsonValue.of("x".repeat(100_000)));
        settle();
        long[] before = {0};
        program.container()
                .onRejectedEdit(edit -> before[0] = program.rejected.size() == 3 ? device.written : before[0]);
        typeUntil(12, false);
        assertThat(program.rejected).hasSize(12);
        assertThat(device.written - before[0]).isBetween(1L, 100_000L);
    }

    @Test
    void laterEditsOfARunSurviveDamageToItsDocument() {
        typeUntil(5, false);
        String stream = device.streams().stream().filter(name -> name.contains("/returned/")).findFirst().orElseThrow();
        device.damaged.add(stream + "#" + device.entries(stream).getFirst().version());
        Program next = device.open(true);
        next.container().onReturnedWork(returned::add);
        settle();
        assertThat(next.failures).singleElement().asString().contains("is damaged");
        assertThat(returnedCharacters()).isEqualTo(NOTE.substring(1));
    }

    private void typeUntil(int rejections, boolean announced) {
        Container author = program.container();
        author.onRejectedEdit(edit -> {
            if (program.rejected.size() == rejections) {
                rig.timers.schedule(0, () -> {
                    if (announced) {
                        program.leave();
                    }
                    program.kill();
                });
            }
        });
        offline(author, () -> type(author, NOTE));
    }

    private String returnedCharacters() {
        return returned.stream().flatMap(work -> work.edits().stream())
                .map(edit -> ((JsonString) ((JsonObject) edit.operation()).get("seg")).value()).collect(joining());
    }

    @Test
    void theListenerForUnsentWorkReceivesItUnlessThereIsAnother() {
        List<UnsentWork<Container>> work = program.receiveWork();
        List<UnsentEdit> edits = program.receive();
        offline(program.container(), () -> type(program.container(), NOTE));
        assertThat(work).singleElement().satisfies(only -> assertThat(text(only.document())).isEqualTo(NOTE));
        assertThat(edits).isEmpty();
        program.kill();
        reopen();
        assertThat(returned).isEmpty();
    }

    @Test
    void withoutAListenerTheStoreKeepsTheLatestWorkAndCanBeCleared() {
        for (int i = 0; i < 5; i++) {
            get(program.container(), SharedMap.TYPE).set("try", JsonValue.of("forbidden " + i));
            settle();
        }
        assertThat(program.store.open).noneMatch(open -> open.isDirty());
        program.kill();
        reopen();
        assertThat(returned).extracting(work -> get(work.document(), SharedMap.TYPE).get("try")).containsExactly(
                JsonValue.of("forbidden 2"), JsonValue.of("forbidden 3"), JsonValue.of("forbidden 4"));
    }

    @Test
    void anOpeningThatSetsItsListenerLateLosesNothing() {
        Container author = listening(true);
        for (int i = 0; i < 5; i++) {
            type(author, "N");
            settle();
        }
        program.kill();
        Program silent = device.open(true);
        type(silent.container(), "O");
        settle();
        silent.kill();
        reopen();
        assertThat(returned).hasSize(6);
    }

    @Test
    void discardingDeletesTheWork() {
        offline(program.container(), () -> type(program.container(), "NO"));
        program.opened.get().discardPending(Outcome.ignored());
        settle();
        program.kill();
        reopen();
        assertThat(returned).isEmpty();
    }

    @Test
    void theWorkOfATabThatHasEndedIsReturnedInAnother() {
        Container author = listening(true);
        Program tab = device.open(false);
        type(tab.container(), NOTE);
        tab.store();
        tab.kill();
        offline(author, () -> {});
        assertThat(returned).singleElement().satisfies(work -> assertThat(text(work.document())).isEqualTo(NOTE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workThatIsRejectedAfterARestoreOfTheServiceIsReturned(boolean stored) {
        Container author = listening(stored);
        List<Container> next = new ArrayList<>();
        author.replaceWhenOutdated(replacement -> next.add(replacement.container()));
        LoopbackBackup backup = rig.backup();
        get(author, SharedMap.TYPE).set("lost", JsonValue.of(1));
        settle();
        offline(author, () -> {
            get(author, SharedMap.TYPE).set("try", JsonValue.of("forbidden"));
            rig.restore(backup);
        });
        assertThat(returned).singleElement()
                .satisfies(work -> assertThat(get(work.document(), SharedMap.TYPE).has("try")).isTrue());
        type(next.get(0), "A");
        settle();
        assertThat(returned).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void offlineWorkInARemovedNodeIsReturned(boolean stored) {
        Container author = listening(stored);
        offline(author, () -> {
            author.runTransaction(() -> list(author, 1).insert(0, List.of(TreeContent.of("gutter"))));
            author.runTransaction(() -> list(author, 0).insert(0, List.of(TreeContent.of("tiles"))));
            author.runTransaction(() -> type(author, "memo"));
            get(other, SharedTree.TYPE).root().remove(1, 2);
            settle();
            list(other, 0).insert(0, List.of(TreeContent.of("ladder")));
        });
        assertThat(tree(author)).isEqualTo(tree(other)).contains("tiles").doesNotContain("gutter");
        assertThat(returned).singleElement().satisfies(work -> {
            assertThat(tree(work.document())).contains("gutter", "tiles");
            assertThat(text(work.document())).isEqualTo("memo");
            assertThat(work.edits()).extracting(UnsentEdit::reason).containsExactly(Reasons.placeDeleted().sentence());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workThatIsOnItsWayToARemovedNodeIsReturned(boolean stored) {
        Container author = listening(stored);
        other.runTransaction(() -> get(other, SharedTree.TYPE).root().remove(1, 2));
        author.runTransaction(() -> list(author, 1).insert(0, List.of(TreeContent.of("gutter"))));
        settle();
        assertThat(returned).singleElement().satisfies(work -> assertThat(tree(work.document())).contains("gutter"));
        assertThat(tree(author)).isEqualTo(tree(other)).doesNotContain("gutter");
    }

    @Test
    void aRemovalThatAnotherTabHasStoredReturnsTheWorkWhenItIsOpened() {
        Program tab = device.open(false);
        list(tab.container(), 1).insert(0, List.of(TreeContent.of("gutter")));
        tab.store();
        tab.kill();
        get(other, SharedTree.TYPE).root().remove(1, 2);
        settle();
        program.kill();
        reopen();
        assertThat(returned).singleElement().satisfies(work -> assertThat(tree(work.document())).contains("gutter"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsReturnedIfNothingIsMissing(boolean stored) {
        Container author = listening(stored);
        UndoRedoStackManager undo = new UndoRedoStackManager(other);
        undo.track(get(other, SharedTree.TYPE));
        offline(author, () -> {
            list(author, 1).insert(0, List.of(TreeContent.of("gutter")));
            get(other, SharedTree.TYPE).root().remove(1, 2);
            settle();
            undo.undoOperation();
        });
        assertThat(tree(other)).contains("gutter");
        offline(author, () -> {
            list(author, 1).insert(0, List.of(TreeContent.of("given up")));
            get(author, SharedTree.TYPE).root().remove(1, 2);
            get(author, SharedMatrix.TYPE).setCell(0, 0, JsonValue.of(4));
            get(author, SharedMatrix.TYPE).removeRows(0, 1);
            get(other, SharedTree.TYPE).root().remove(0, 1);
            get(other, SharedMatrix.TYPE).removeRows(1, 1);
        });
        assertThat(returned).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workInADeletedDirectoryOrRowIsReturned(boolean stored) {
        Container author = listening(stored);
        offline(author, () -> {
            get(author, SharedDirectory.TYPE).getSubDirectory("drafts").set("offer", JsonValue.of("slate"));
            get(author, SharedMatrix.TYPE).setCell(1, 0, JsonValue.of("zinc"));
            get(author, SharedMatrix.TYPE).setCell(0, 0, JsonValue.of("stays"));
            get(other, SharedDirectory.TYPE).deleteSubDirectory("drafts");
            settle();
            get(other, SharedMatrix.TYPE).removeRows(1, 1);
        });
        assertThat(returned).hasSize(1);
        assertThat(returned.get(0).edits()).hasSize(2).asString().contains("slate", "zinc");
        Container document = returned.get(0).document();
        assertThat(get(document, SharedDirectory.TYPE).snapshot()).asString().contains("slate");
        assertThat(get(document, SharedMatrix.TYPE).getCell(1, 0)).isEqualTo(JsonValue.of("zinc"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedRowOrColumnIsReturnedAsItWasShown(boolean stored) {
        Container author = listening(stored);
        SharedMatrix own = get(author, SharedMatrix.TYPE);
        SharedMatrix theirs = get(other, SharedMatrix.TYPE);
        theirs.insertCols(1, 2);
        theirs.setCells(1, 0, 3, List.of(JsonValue.of("beams"), JsonValue.of(12), JsonValue.of("oak")));
        settle();
        List<JsonValue> shown = new ArrayList<>();
        offline(author, () -> {
            own.insertRows(0, 1);
            own.setCell(0, 2, JsonValue.of("pine"));
            own.setCell(2, 1, JsonValue.of(14));
            shown.add(own.snapshot());
            other.runTransaction(() -> {
                theirs.setCell(1, 0, JsonValue.of("gone"));
                theirs.removeRows(1, 1);
                theirs.removeCols(2, 1);
            });
        });
        assertThat(returned).extracting(work -> get(work.document(), SharedMatrix.TYPE).snapshot()).isEqualTo(shown);
        assertThat(own.snapshot()).isEqualTo(theirs.snapshot());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedDirectoryIsReturnedAsItWasShown(boolean stored) {
        Container author = listening(stored);
        SharedDirectory own = get(author, SharedDirectory.TYPE);
        get(other, SharedDirectory.TYPE).getSubDirectory("drafts").createSubDirectory("roof")
                .set("area", JsonValue.of(80));
        settle();
        List<JsonValue> shown = new ArrayList<>();
        offline(author, () -> {
            own.set("phase", JsonValue.of("offers"));
            own.getWorkingDirectory("/drafts/roof").set("pitch", JsonValue.of(35));
            own.getSubDirectory("drafts").createSubDirectory("cellar");
            shown.add(own.snapshot());
            get(other, SharedDirectory.TYPE).deleteSubDirectory("drafts");
        });
        assertThat(returned).extracting(work -> get(work.document(), SharedDirectory.TYPE).snapshot()).isEqualTo(shown);
    }

    @Test
    void aReleaseThatDoesNotKnowReturnedWorkLeavesItInTheStore() {
        Container author = listening(true);
        offline(author, () -> type(author, NOTE));
        program.kill();
        // Such a release rewrites or deletes the streams of the document, and reads no others.
        for (String stream : device.streams()) {
            if (stream.startsWith(DeviceStore.LOG + "doc/")) {
                device.disk.delete(stream, Outcome.ignored());
            }
        }
        RecordedOutcome<Boolean> cleared = new RecordedOutcome<>();
        new DeviceStore(device.disk, "the disk", rig.ids, new ArrayList<>()).requireSent(cleared);
        assertThat(cleared.failure().code()).isEqualTo(409);
        Program next = reopen();
        assertThat(returned).singleElement().satisfies(work -> assertThat(text(work.document())).isEqualTo(NOTE));
        returned.get(0).dismiss();
        next.store();
        assertThat(device.streams()).hasSize(1);
    }

    @Test
    void workThatIsRejectedWhileTheDiskIsFullIsStoredLater() {
        Container author = listening(true);
        device.full = true;
        offline(author, () -> type(author, NOTE));
        assertThat(program.failures).singleElement().asString().contains("the disk is full");
        program.failures.clear();
        device.full = false;
        settle();
        program.kill();
        reopen().kill();
        reopen();
        assertThat(returned).singleElement().satisfies(work -> assertThat(work.edits()).hasSize(NOTE.length()));
    }

    private Container listening(boolean stored) {
        Container container = stored ? program.container() : plain.container;
        container.onReturnedWork(returned::add);
        return container;
    }

    private Program reopen() {
        returned.clear();
        Program next = device.open(true);
        next.container().onReturnedWork(returned::add);
        settle();
        assertThat(next.failures).isEmpty();
        return next;
    }

    private void offline(Container container, Runnable edits) {
        container.disconnect();
        edits.run();
        settle();
        container.connect();
        settle();
    }

    private static void type(Container container, String keys) {
        SharedString string = get(container, SharedString.TYPE);
        for (char key : keys.toCharArray()) {
            container.runTransaction(() -> string.insertText(string.getLength(), String.valueOf(key)));
        }
    }

    private static String text(Container container) {
        return get(container, SharedString.TYPE).getText();
    }

    private static String tree(Container container) {
        return get(container, SharedTree.TYPE).snapshot().toString();
    }

    private static TreeNode list(Container container, int index) {
        return get(container, SharedTree.TYPE).root().get(index);
    }

    private void settle() {
        rig.service.advance(20_000);
    }
}
