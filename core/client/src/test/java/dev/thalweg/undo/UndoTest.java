package dev.thalweg.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Unchecked;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoOutcome.Reason;
import dev.thalweg.undo.UndoOutcome.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests undo for each DDS. {@link UndoRandomTest} tests races. */
class UndoTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("directory", SharedDirectory.TYPE).object("cell", SharedCell.TYPE)
            .object("counter", SharedCounter.TYPE).object("tallies", SharedOrMap.TALLY)
            .object("registers", SharedOrMap.REGISTER).build();

    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackIds ids = new LoopbackIds(1);
    private final LoopbackService service = new LoopbackService(timers, ids, LoopbackOptions.DEFAULT);
    private final LoopbackLink myLink = service.link();
    private final Container mine = Container.create(services(myLink), SCHEMA);
    private final UndoRedoStackManager undo = new UndoRedoStackManager(mine);
    private final Container theirs;

    UndoTest() {
        RecordedOutcome<String> id = new RecordedOutcome<>();
        mine.attach(id);
        service.settle();
        RecordedOutcome<Container> other = new RecordedOutcome<>();
        Container.load(services(service.link()), id.get(), SCHEMA, other);
        service.settle();
        theirs = other.get();
        // Undo must also bring back what a removal has missed.
        Unchecked.removals(mine);
    }

    @Test
    void transactionIsOneStep() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        SharedCounter counter = mine.object("counter", SharedCounter.TYPE);
        undo.track(map);
        undo.track(counter);
        List<UndoRedoStackManager.Changed> received = new ArrayList<>();
        undo.subscribe(received::add);
        mine.runTransaction(() -> {
            map.set("a", of(1));
            counter.increment(5);
            map.set("a", of(2));
            mine.runTransaction(() -> map.set("b", of(3)));
        });
        assertThat(undo.undoOperation()).isEqualTo(new UndoOutcome(3, List.of()));
        assertThat(map.size()).isZero();
        assertThat(counter.value()).isZero();
        assertThat(undo.canUndo()).isFalse();
        service.settle();
        assertThat(undo.redoOperation().done()).isEqualTo(3);
        service.settle();
        assertThat(theirs.object("map", SharedMap.TYPE).get("a")).isEqualTo(of(2));
        assertThat(theirs.object("counter", SharedCounter.TYPE).value()).isEqualTo(5);
        assertThat(received).containsExactly(new UndoRedoStackManager.Changed(true, false),
                new UndoRedoStackManager.Changed(false, true), new UndoRedoStackManager.Changed(true, false));
        assertThat(undo.redoOperation()).isEqualTo(UndoOutcome.NOTHING);
    }

    @Test
    void skipsAndReportsOverwrittenValue() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        undo.track(map);
        mine.runTransaction(() -> {
            map.set("a", of(1));
            map.set("b", of(1));
        });
        service.settle();
        // The same value, written by the other client.
        theirs.object("map", SharedMap.TYPE).set("a", of(1));
        theirs.flush();
        service.settle();
        UndoOutcome outcome = undo.undoOperation();
        assertThat(outcome)
                .isEqualTo(new UndoOutcome(1, List.of(new Skipped(map.id(), "a", Reason.OVERWRITTEN))));
        assertThat(map.get("a")).isEqualTo(of(1));
        assertThat(map.has("b")).isFalse();
    }

    @Test
    void offlineUndoYieldsToConcurrentWrite() {
        SharedCell cell = mine.object("cell", SharedCell.TYPE);
        undo.track(cell);
        cell.set(of(1));
        cell.set(of(2));
        service.settle();
        myLink.cut();
        undo.undoOperation();
        assertThat(cell.get()).isEqualTo(of(1));
        theirs.object("cell", SharedCell.TYPE).set(of(9));
        service.settle();
        myLink.restore();
        reconnect();
        assertThat(cell.get()).isEqualTo(of(9));
        assertThat(theirs.object("cell", SharedCell.TYPE).get()).isEqualTo(of(9));
        assertThat(undo.undoOperation().skipped()).extracting(Skipped::reason).containsExactly(Reason.OVERWRITTEN);
    }

    @Test
    void undoRestoresHiddenConcurrentWrite() {
        SharedCell cell = mine.object("cell", SharedCell.TYPE);
        undo.track(cell);
        myLink.cut();
        cell.set(of(1));
        theirs.object("cell", SharedCell.TYPE).set(of(9));
        service.settle();
        myLink.restore();
        reconnect();
        assertThat(theirs.object("cell", SharedCell.TYPE).get()).isEqualTo(of(1));
        undo.undoOperation();
        assertThat(cell.get()).isEqualTo(of(9));
        undo.redoOperation();
        assertThat(cell.get()).isEqualTo(of(1));
    }

    private static void write(Container container, int value) {
        container.runTransaction(() -> {
            container.object("map", SharedMap.TYPE).set("a", of(value));
            container.object("directory", SharedDirectory.TYPE).set("a", of(value));
            container.object("cell", SharedCell.TYPE).set(of(value));
        });
    }

    private void trackWrites() {
        undo.track(mine.object("map", SharedMap.TYPE));
        undo.track(mine.object("directory", SharedDirectory.TYPE));
        undo.track(mine.object("cell", SharedCell.TYPE));
    }

    private static void assertWritten(Container container, int value) {
        assertThat(container.object("map", SharedMap.TYPE).get("a")).isEqualTo(of(value));
        assertThat(container.object("directory", SharedDirectory.TYPE).get("a")).isEqualTo(of(value));
        assertThat(container.object("cell", SharedCell.TYPE).get()).isEqualTo(of(value));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOfflineRedoKeepsWhatAnotherUserHasWrittenMeanwhile(boolean undoneOffline) {
        trackWrites();
        write(mine, 1);
        service.settle();
        if (undoneOffline) {
            myLink.cut();
        }
        undo.undoOperation();
        service.settle();
        myLink.cut();
        undo.redoOperation();
        write(theirs, 9);
        service.settle();
        List<MapEvent> events = new ArrayList<>();
        theirs.object("map", SharedMap.TYPE).subscribe(events::add);

        myLink.restore();
        reconnect();

        assertWritten(mine, 9);
        assertWritten(theirs, 9);
        assertThat(events).as("a map does not show the old values briefly").isEmpty();
    }

    /** The edits from a store are pending before there is an undo stack. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void undoKeepsAWriteThatWasPendingBeforeTracking(boolean offline) {
        myLink.cut();
        write(mine, 1);
        trackWrites();
        write(mine, 2);
        write(theirs, 9);
        service.settle();
        if (offline) {
            undo.undoOperation();
        }
        myLink.restore();
        reconnect();
        undo.undoOperation();
        service.settle();

        assertWritten(theirs, 1);
    }

    @Test
    void undoOfClearRestoresHiddenConcurrentWrites() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        undo.track(map);
        myLink.cut();
        map.clear();
        map.set("a", of(1));
        theirs.object("map", SharedMap.TYPE).set("a", of(9));
        service.settle();
        undo.undoOperation();
        myLink.restore();
        reconnect();
        assertThat(theirs.object("map", SharedMap.TYPE).has("a")).isFalse();
        undo.undoOperation();
        service.settle();
        assertThat(theirs.object("map", SharedMap.TYPE).get("a")).isEqualTo(of(9));
    }

    @Test
    void pendingClearsCoverConcurrentWrites() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        SharedMap other = theirs.object("map", SharedMap.TYPE);
        undo.track(map);
        // This client receives nothing until all four operations have been sequenced.
        myLink.pauseDown(true);
        other.set("a", of(1));
        service.settle();
        map.clear();
        service.settle();
        other.set("a", of(2));
        service.settle();
        map.clear();
        service.settle();
        myLink.pauseDown(false);
        service.settle();
        assertThat(other.has("a")).isFalse();
        undo.undoOperation();
        service.settle();
        assertThat(other.get("a")).isEqualTo(of(2));
    }

    @Test
    void undoRestoresDirectoryWithContent() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        Directory sub = root.createSubDirectory("sub");
        sub.set("k", of(1));
        sub.createSubDirectory("deep").set("a/b", of(2));
        service.settle();
        mine.disconnect();
        root.deleteSubDirectory("sub");
        // The other client's write is sequenced first, so undo restores it.
        Directory other = Objects.requireNonNull(
                theirs.object("directory", SharedDirectory.TYPE).getSubDirectory("sub"));
        other.set("theirs", of(3));
        service.settle();
        mine.connect();
        reconnect();
        assertThat(theirs.object("directory", SharedDirectory.TYPE).hasSubDirectory("sub")).isFalse();
        assertThat(undo.undoOperation().skipped()).isEmpty();
        service.settle();
        Directory back = Objects.requireNonNull(
                theirs.object("directory", SharedDirectory.TYPE).getWorkingDirectory("/sub"));
        assertThat(back.get("k")).isEqualTo(of(1));
        assertThat(back.get("theirs")).isEqualTo(of(3));
        assertThat(Objects.requireNonNull(back.getSubDirectory("deep")).get("a/b")).isEqualTo(of(2));
        // Undo the earlier steps up to the creation, which is skipped because the directory is not empty.
        assertThat(undo.undoOperation().done()).isEqualTo(1);
        assertThat(undo.undoOperation().done()).isEqualTo(1);
        assertThat(undo.undoOperation().done()).isEqualTo(1);
        assertThat(root.getWorkingDirectory("/sub/deep")).isNull();
        assertThat(undo.undoOperation().skipped())
                .containsExactly(new Skipped(root.id(), "/sub", Reason.OVERWRITTEN));
        service.settle();
        assertThat(theirs.object("directory", SharedDirectory.TYPE).snapshot()).isEqualTo(root.snapshot());
    }

    @Test
    void undoSkipsDirectoryDeletedByOtherClient() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        root.createSubDirectory("sub").set("k", of(1));
        service.settle();
        theirs.object("directory", SharedDirectory.TYPE).deleteSubDirectory("sub");
        service.settle();
        assertThat(undo.undoOperation().skipped())
                .containsExactly(new Skipped(root.id(), "/sub k", Reason.GONE));
        root.clear();
        root.set("x", of(1));
        undo.undoOperation();
        assertThat(root.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sub", "deep"})
    void aClearOfADeletedDirectoryLeavesItsSuccessorAlone(String cleared) {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        Directory sub = root.createSubDirectory("sub");
        Directory deep = sub.createSubDirectory("deep");
        service.settle();
        undo.track(root);
        mine.disconnect();
        (cleared.equals("sub") ? sub : deep).clear();
        other.deleteSubDirectory("sub");
        Directory next = other.createSubDirectory("sub");
        next.set("k", of(1));
        next.createSubDirectory("deep").set("k", of(2));
        service.settle();
        JsonValue saved = other.snapshot();
        mine.connect();
        reconnect();

        assertThat(other.snapshot()).isEqualTo(saved);
        assertThat(root.snapshot()).isEqualTo(saved);
    }

    @Test
    void undoesIncrementsOfExistingKeys() {
        SharedOrMap map = mine.object("tallies", SharedOrMap.TALLY);
        SharedOrMap other = theirs.object("tallies", SharedOrMap.TALLY);
        undo.track(map);
        map.increment("r", 5);
        service.settle();
        other.increment("r", 2);
        service.settle();
        undo.undoOperation();
        assertThat(map.count("r")).isEqualTo(2);
        undo.redoOperation();
        assertThat(map.count("r")).isEqualTo(7);
        map.remove("r");
        undo.undoOperation();
        service.settle();
        assertThat(other.count("r")).isEqualTo(7);
        other.remove("r");
        service.settle();
        assertThat(undo.undoOperation().skipped()).containsExactly(new Skipped(map.id(), "r", Reason.GONE));
        map.add("new");
        undo.undoOperation();
        service.settle();
        assertThat(other.has("new")).isFalse();
        assertThat(map.snapshot()).isEqualTo(other.snapshot());
    }

    @Test
    void undoesAResetButNoIncrementThatAnotherClientHasReset() {
        SharedOrMap map = mine.object("tallies", SharedOrMap.TALLY);
        undo.track(map);
        map.increment("r", 5);
        service.settle();
        map.reset("r");
        undo.undoOperation();
        service.settle();
        assertThat(map.count("r")).isEqualTo(5);
        theirs.object("tallies", SharedOrMap.TALLY).reset("r");
        service.settle();
        assertThat(undo.undoOperation().skipped()).containsExactly(new Skipped(map.id(), "r", Reason.OVERWRITTEN));
        assertThat(map.count("r")).isZero();
    }

    @Test
    void undoRestoresRegisterValues() {
        SharedOrMap map = mine.object("registers", SharedOrMap.REGISTER);
        SharedOrMap other = theirs.object("registers", SharedOrMap.REGISTER);
        undo.track(map);
        other.set("r", of(1));
        service.settle();
        map.set("r", of(2));
        map.remove("r");
        service.settle();
        undo.undoOperation();
        assertThat(map.register("r")).isEqualTo(of(2));
        undo.undoOperation();
        service.settle();
        assertThat(other.register("r")).isEqualTo(of(1));
        undo.redoOperation();
        service.settle();
        other.set("r", of(3));
        service.settle();
        assertThat(undo.undoOperation().skipped()).containsExactly(new Skipped(map.id(), "r", Reason.OVERWRITTEN));
        map.set("mine", of(4));
        undo.undoOperation();
        service.settle();
        assertThat(other.has("mine")).isFalse();
        assertThat(map.snapshot()).isEqualTo(other.snapshot());
    }

    @Test
    void worksWhileDetached() {
        Container detached = Container.create(services(service.link()), SCHEMA);
        UndoRedoStackManager stack = new UndoRedoStackManager(detached);
        SharedMap map = detached.object("map", SharedMap.TYPE);
        SharedOrMap registers = detached.object("registers", SharedOrMap.REGISTER);
        stack.track(map);
        stack.track(registers);
        map.set("a", of(1));
        map.clear();
        registers.set("r", of(1));
        registers.remove("r");
        stack.undoOperation();
        assertThat(registers.register("r")).isEqualTo(of(1));
        stack.undoOperation();
        stack.undoOperation();
        assertThat(map.get("a")).isEqualTo(of(1));
        stack.undoOperation();
        assertThat(map.size()).isZero();
        assertThat(registers.size()).isZero();
    }

    @Test
    void discardsOldestStepsAboveLimit() {
        UndoRedoStackManager stack = new UndoRedoStackManager(mine, 2);
        SharedMap map = mine.object("map", SharedMap.TYPE);
        Subscription tracking = stack.track(map);
        for (int i = 0; i < 4; i++) {
            map.set("a", of(i));
        }
        assertThat(stack.undoOperation().done()).isEqualTo(1);
        assertThat(stack.undoOperation().done()).isEqualTo(1);
        assertThat(stack.undoOperation()).isEqualTo(UndoOutcome.NOTHING);
        assertThat(map.get("a")).isEqualTo(of(1));
        tracking.cancel();
        assertThat(stack.redoOperation().skipped()).extracting(Skipped::reason).containsExactly(Reason.UNTRACKED);
        assertThatThrownBy(() -> new UndoRedoStackManager(mine, 0)).hasMessageContaining("was 0");
    }

    @Test
    void failedUndoChangesNothing() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        undo.track(map);
        map.set("a", of(1));
        mine.dispose();
        assertThatThrownBy(undo::undoOperation).isInstanceOf(IllegalStateException.class);
        assertThat(undo.canUndo()).isTrue();
        assertThat(map.get("a")).isEqualTo(of(1));
    }

    @Test
    void rejectsUndoDuringTransaction() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        undo.track(map);
        map.set("a", of(1));
        assertThatThrownBy(() -> mine.runTransaction(() -> {
            undo.undoOperation();
        })).isInstanceOf(IllegalStateException.class).hasMessageContaining("transaction");
        assertThatThrownBy(() -> mine.runTransaction(() -> {
            undo.redoOperation();
        })).isInstanceOf(IllegalStateException.class);
        assertThat(map.get("a")).isEqualTo(of(1));
        assertThat(undo.undoOperation().done()).isEqualTo(1);
        assertThat(map.has("a")).isFalse();
    }

    /** Undo is one batch, which can be too large even though the single edits were not. */
    @Test
    void rejectedUndoIsNotRetried() {
        boolean smaller = Objects.requireNonNull(mine.clientId())
                .compareTo(Objects.requireNonNull(theirs.clientId())) < 0;
        Container author = smaller ? theirs : mine;
        Container undoer = smaller ? mine : theirs;
        SharedMap map = undoer.object("map", SharedMap.TYPE);
        UndoRedoStackManager stack = new UndoRedoStackManager(undoer);
        stack.track(map);
        undoer.runTransaction(() -> {
            map.set("a", of(1));
            map.set("b", of(1));
        });
        service.settle();
        // The histories exist, and the other client's write is on top.
        JsonValue large = JsonValue.of("x".repeat(17 << 20));
        for (String key : List.of("a", "b")) {
            author.object("map", SharedMap.TYPE).set(key, large);
            author.flush();
            service.settle();
        }
        undoer.runTransaction(() -> {
            map.delete("a");
            map.delete("b");
        });
        service.settle();
        assertThat(map.size()).isZero();
        assertThatThrownBy(stack::undoOperation).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the batch needs");
        assertThat(map.size()).isZero();
        assertThat(stack.canUndo()).isTrue();
        assertThat(undoer.dirty()).isFalse();
    }

    @Test
    void droppedDeletionDoesNotAffectOtherPendingEdits() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        Directory gone = root.createSubDirectory("gone");
        gone.createSubDirectory("inner");
        root.createSubDirectory("sub").set("k", of(1));
        service.settle();
        mine.disconnect();
        service.settle();
        root.deleteSubDirectory("sub");
        gone.deleteSubDirectory("inner");
        other.deleteSubDirectory("gone");
        service.settle();
        // The other client's write is sequenced after the join of the reconnected client and before its operations.
        theirs.subscribe(event -> {
            if (event instanceof ContainerEvent.QuorumChanged changed && changed.present()) {
                Objects.requireNonNull(other.getSubDirectory("sub")).set("late", of(2));
                theirs.flush();
            }
        });
        mine.connect();
        reconnect();
        assertThat(other.hasSubDirectory("sub")).isFalse();
        assertThat(undo.undoOperation().skipped()).extracting(Skipped::reason).containsExactly(Reason.GONE);
        undo.undoOperation();
        service.settle();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("late")).isEqualTo(of(2));
        assertThat(other.snapshot()).isEqualTo(root.snapshot());
    }

    @Test
    void keepsWritesInDirectoryRecreatedByOtherClient() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        mine.disconnect();
        root.createSubDirectory("sub").set("k", of(1));
        other.createSubDirectory("sub").set("k", of(2));
        other.deleteSubDirectory("sub");
        service.settle();
        mine.connect();
        reconnect();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("k")).isEqualTo(of(1));
        undo.undoOperation();
        service.settle();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).has("k")).isFalse();
    }

    @Test
    void restoredDirectoryKeepsItsContent() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        root.createSubDirectory("sub").set("k", of(1));
        service.settle();
        mine.disconnect();
        service.settle();
        Objects.requireNonNull(root.getSubDirectory("sub")).set("k", of(2));
        root.deleteSubDirectory("sub");
        undo.undoOperation();
        other.deleteSubDirectory("sub");
        service.settle();
        mine.connect();
        reconnect();
        assertThat(mine.quarantined()).isEmpty();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("k")).isEqualTo(of(2));
        assertThat(other.snapshot()).isEqualTo(root.snapshot());
    }

    @Test
    void undoOfDeletionRestoresRemoteWritesBeforeIt() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        Directory theirSub = other.createSubDirectory("sub");
        theirSub.set("k", of(1));
        theirSub.set("mine", of(1));
        theirSub.set("gone", of(1));
        service.settle();
        mine.disconnect();
        service.settle();
        root.deleteSubDirectory("sub");
        undo.undoOperation();
        Objects.requireNonNull(root.getSubDirectory("sub")).set("mine", of(5));
        theirSub.set("late", of(2));
        theirSub.set("k", of(3));
        theirSub.set("mine", of(4));
        theirSub.delete("gone");
        theirSub.createSubDirectory("deep").set("late", of(6));
        service.settle();
        mine.connect();
        reconnect();
        Directory back = Objects.requireNonNull(other.getSubDirectory("sub"));
        assertThat(back.keys()).containsExactlyInAnyOrder("k", "mine", "late");
        assertThat(back.get("k")).isEqualTo(of(3));
        assertThat(back.get("late")).isEqualTo(of(2));
        assertThat(back.get("mine")).isEqualTo(of(5));
        assertThat(Objects.requireNonNull(back.getSubDirectory("deep")).get("late")).isEqualTo(of(6));
        assertThat(other.snapshot()).isEqualTo(root.snapshot());
        undo.undoOperation();
        service.settle();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("mine")).isEqualTo(of(4));
    }

    @Test
    void newDirectoryLacksRemoteWritesBeforeDeletion() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        other.createSubDirectory("sub").set("k", of(1));
        service.settle();
        mine.disconnect();
        service.settle();
        root.deleteSubDirectory("sub");
        undo.undoOperation();
        root.deleteSubDirectory("sub");
        root.createSubDirectory("sub");
        Objects.requireNonNull(other.getSubDirectory("sub")).set("k", of(3));
        service.settle();
        mine.connect();
        reconnect();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).size()).isZero();
        undo.undoOperation();
        undo.undoOperation();
        service.settle();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("k")).isEqualTo(of(3));
    }

    @Test
    void undoOfRedoneDeletionRestoresRemoteWrites() {
        SharedDirectory root = mine.object("directory", SharedDirectory.TYPE);
        SharedDirectory other = theirs.object("directory", SharedDirectory.TYPE);
        undo.track(root);
        root.createSubDirectory("sub").set("k", of(1));
        root.deleteSubDirectory("sub");
        undo.undoOperation();
        service.settle();
        mine.disconnect();
        service.settle();
        undo.redoOperation();
        Objects.requireNonNull(other.getSubDirectory("sub")).set("k", of(3));
        service.settle();
        mine.connect();
        reconnect();
        assertThat(other.hasSubDirectory("sub")).isFalse();
        undo.undoOperation();
        service.settle();
        assertThat(Objects.requireNonNull(other.getSubDirectory("sub")).get("k")).isEqualTo(of(3));
    }

    @Test
    void aRolledBackTransactionKeepsBothStacks() {
        SharedMap map = mine.object("map", SharedMap.TYPE);
        SharedCounter counter = mine.object("counter", SharedCounter.TYPE);
        UndoRedoStackManager two = new UndoRedoStackManager(mine, 2);
        two.track(map);
        two.track(counter);
        Runnable failing = () -> assertThatThrownBy(() -> mine.runTransaction(() -> {
            map.set("a", of(9));
            counter.increment(1);
            map.clear();
            throw new IllegalStateException("refused");
        })).hasMessage("refused");
        map.set("a", of(1));
        map.set("a", of(2));
        failing.run();
        two.undoOperation();
        two.undoOperation();
        assertThat(map.size()).isZero();

        failing.run();
        assertThat(two.canUndo()).isFalse();
        two.redoOperation();
        assertThat(map.get("a")).isEqualTo(of(1));
        mine.runTransaction(failing);
        two.redoOperation();
        service.settle();
        assertThat(theirs.object("map", SharedMap.TYPE).get("a")).isEqualTo(of(2));

        two.undoOperation();
        mine.runTransaction(() -> {
            counter.increment(1);
            failing.run();
        });
        failing.run();
        assertThat(two.canRedo()).as("after an edit that was not rolled back").isFalse();
    }

    private void reconnect() {
        for (int i = 0; i < 4; i++) {
            service.settle();
            service.advance(20_000);
        }
        service.settle();
    }

    private ContainerServices services(LoopbackLink link) {
        return new ContainerServices(link, timers, ids, ChannelTypes.of());
    }

    private static JsonValue of(int value) {
        return JsonValue.of(value);
    }
}
