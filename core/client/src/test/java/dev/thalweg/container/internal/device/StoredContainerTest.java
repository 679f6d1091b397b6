package dev.thalweg.container.internal.device;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Device;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.MarkedEdit;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.Rig;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Documents in a store on the device, with a service in memory. */
class StoredContainerTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program first = device.open(true);

    private static SharedString string(Program program) {
        return get(program.container(), SharedString.TYPE);
    }

    private static SharedCounter counter(Program program) {
        return get(program.container(), SharedCounter.TYPE);
    }

    private static SharedMap map(Program program) {
        return get(program.container(), SharedMap.TYPE);
    }

    private <C extends SharedObject<?, ?>> C atService(ChannelType<C> type) {
        rig.service.advance(60_000);
        return get(rig.join().container, type);
    }

    /* Leaves an insertion, an increment and a value in the store, none of them sent. */
    private void editOfflineAndDie() {
        first.link.cut();
        string(first).insertText(0, "offline");
        counter(first).increment(2);
        map(first).set("key", JsonValue.of(1));
        first.store();
        first.kill();
    }

    private static Failure closure(Program program) {
        return program.events.stream().filter(ContainerEvent.Closed.class::isInstance)
                .map(event -> ((ContainerEvent.Closed) event).failure()).toList().getLast();
    }

    @Test
    void aStoredDocumentOpensOfflineAndSendsItsEditsLater() {
        editOfflineAndDie();
        get(rig.join().container, SharedString.TYPE).insertText(0, "online ");
        Program second = device.open(false);
        assertThat(string(second).getText()).isEqualTo("offline");
        assertThat(second.container().dirty()).isTrue();
        string(second).removeText(0, 3);
        second.link.restore();
        assertThat(atService(SharedString.TYPE).getText()).isEqualTo("lineonline ");
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(2);
    }

    @Test
    void theLastEditsSurviveLeavingAtEachMomentOfAWrite() {
        Program program = first;
        int edits = 0;
        // A page in the cache of the browser continues after it was left.
        for (boolean continues : List.of(false, true)) {
            for (int millis = 0; millis < 8; millis++) {
                program.link.cut();
                counter(program).increment(1);
                program.opened.get().whenStored(Outcome.ignored());
                rig.timers.advance(millis);
                counter(program).increment(1);
                program.leave();
                edits += 2;
                if (continues) {
                    program.store.ending = false;
                    counter(program).increment(1);
                    edits++;
                    program.store();
                }
                assertThat(program.failures).isEmpty();
                program.kill();
                program = device.open(false);
                assertThat(counter(program).value()).as("after %d ms", millis).isEqualTo(edits);
            }
        }
        program.link.restore();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(edits);
    }

    @Test
    void aTreeIsEditedOverSeveralOpenings() {
        MarkedEdit.initialize(first.container());
        rig.service.advance(1_000);
        Program program = first;
        for (String mark : List.of("a", "b", "c")) {
            program.link.cut();
            TreeNode root = get(program.container(), SharedTree.TYPE).root();
            root.add(TreeContent.of(mark));
            root.move(0, root, root.size() - 1, root.size());
            program.store();
            program.kill();
            program = device.open(false);
        }
        assertThat(get(program.container(), SharedTree.TYPE).snapshot().toJson()).isEqualTo("[\"c\",\"b\",\"a\"]");
        program.link.restore();
        assertThat(atService(SharedTree.TYPE).snapshot().toJson()).isEqualTo("[\"c\",\"b\",\"a\"]");
    }

    @Test
    void aBatchWhoseAcknowledgementWasLostIsNotSentAgain() {
        Rig.Peer other = rig.join();
        first.link.pauseDown(true);
        get(other.container, SharedString.TYPE).insertText(0, "theirs ");
        rig.service.advance(1);
        string(first).insertText(0, "ours ");
        counter(first).increment(1);
        get(first.container(), SharedClaims.TYPE).claim("seat", JsonValue.of(1), outcome -> {});
        first.store();
        rig.service.settle();
        first.kill();
        Program second = device.open(true);
        List<UnsentEdit> unsent = second.receive();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(1);
        assertThat(string(second).getText()).isEqualTo("ours theirs ");
        assertThat(get(second.container(), SharedClaims.TYPE).holder("seat")).isEqualTo(JsonValue.of(1));
        assertThat(unsent).isEmpty();
        assertThat(second.replacements).isEmpty();
    }

    @Test
    void theServiceRejectsTheBatchesOfACopyThatSendsAtTheSameTime() {
        editOfflineAndDie();
        List<Program> both = List.of(device.copy().open(false), device.open(false));
        for (Program program : both) {
            program.link.restore();
            program.container().disconnect();
            program.container().connect();
            while (program.container().connectionState() != ConnectionState.CONNECTED) {
                rig.service.step();
            }
            program.link.pause();
        }
        both.forEach(program -> program.link.resume());
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(2);
        assertThat(both).allMatch(program -> string(program).getText().equals("offline"));
        assertThat(rig.operations()).hasSize(1);
    }

    @Test
    void manyBatchesAreJoinedAndStillRecognizedByACopy() {
        first.link.cut();
        for (int i = 0; i < 1_200; i++) {
            counter(first).increment(1);
            first.container().flush();
        }
        first.store();
        Device copy = device.copy();
        counter(first).increment(1);
        first.link.restore();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(1_201);
        assertThat(rig.operations()).hasSizeLessThan(50);
        Program late = copy.open(true);
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(1_201);
        assertThat(counter(late).value()).isEqualTo(1_201);
        assertThat(late.replacements).isEmpty();
    }

    @Test
    void aBatchInChunksIsRecognized() {
        StringBuilder text = new StringBuilder();
        while (text.length() < 700_000) {
            text.append(rig.ids.uuid());
        }
        first.link.pauseDown(true);
        string(first).insertText(0, text.toString());
        first.store();
        rig.service.settle();
        first.kill();
        assertThat(rig.operations()).hasSizeGreaterThan(1).last().matches(last -> last.metadata() != null);
        device.open(true);
        assertThat(atService(SharedString.TYPE).getLength()).isEqualTo(text.length());
    }

    @Test
    void batchesOfSeveralMessagesAreRecognized() {
        Container plain = rig.detached().container;
        ContainerRuntime.of(plain).parts.metadata.load(ContainerRuntime.of(plain).parts.metadata.value()
                .with("documentSchema", JsonObject.EMPTY));
        first.kill();
        plain.attach(Outcome.ignored());
        rig.service.settle();
        LoopbackBackup backup = LoopbackBackup.of(rig.service, plain.documentId());
        plain.dispose();
        rig.restore(backup);
        Device other = new Device(rig, MarkedEdit.SCHEMA);
        Program program = other.open(true);
        program.link.pauseDown(true);
        List.of("a", "b", "c").forEach(text -> string(program).insertText(0, text));
        program.store();
        rig.service.settle();
        program.kill();
        assertThat(rig.operations()).hasSize(3);
        Program next = other.open(true);
        assertThat(atService(SharedString.TYPE).getText()).isEqualTo("cba").isEqualTo(string(next).getText());
        assertThat(next.replacements).isEmpty();
    }

    @Test
    void theEditsOfTwoTabsAreMergedOffline() {
        string(first).insertText(0, "ab");
        rig.service.advance(1_000);
        Program second = device.open(true);
        first.link.cut();
        second.link.cut();
        string(first).insertText(0, "first ");
        string(second).insertText(1, "second");
        string(second).removeText(7, 8);
        first.store();
        second.store();
        first.kill();
        second.kill();
        Program third = device.open(false);
        assertThat(string(third).getText()).isEqualTo("first asecond");
        assertThat(device.streams()).hasSize(1);
        third.link.restore();
        assertThat(atService(SharedString.TYPE).getText()).isEqualTo("first asecond");
    }

    @Test
    void twoTabsCreateAndDeleteTheSameDirectories() {
        MarkedEdit.get(first.container(), SharedDirectory.TYPE).createSubDirectory("old");
        rig.service.advance(1_000);
        List<Program> tabs = List.of(first, device.open(true));
        for (Program tab : tabs) {
            tab.link.cut();
            SharedDirectory root = MarkedEdit.get(tab.container(), SharedDirectory.TYPE);
            root.deleteSubDirectory("old");
            root.createSubDirectory("new").set("tab" + tabs.indexOf(tab), JsonValue.of(1));
            tab.store();
        }
        tabs.forEach(Program::kill);

        Program third = device.open(false);
        SharedDirectory root = MarkedEdit.get(third.container(), SharedDirectory.TYPE);
        var created = root.getSubDirectory("new");
        assertThat(created.keys()).containsExactlyInAnyOrder("tab0", "tab1");
        ChannelDriver.of(root).check();
        third.link.restore();
        rig.service.advance(20_000);
        created.set("later", JsonValue.of(1));
        assertThat(atService(SharedDirectory.TYPE).snapshot()).isEqualTo(root.snapshot());
        assertThat(root.getSubDirectory("new").keys()).hasSize(3);
        assertThat(root.hasSubDirectory("old")).isFalse();
    }

    @Test
    void anOpenTabSendsTheEditsOfOneThatWasClosedOffline() {
        Program second = device.open(false);
        editOfflineAndDie();
        second.link.restore();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(2);
        assertThat(string(second).getText()).isEqualTo("offline");
        assertThat(device.streams()).hasSize(1);
    }

    @Test
    void anEditWithAResultStaysInTheStoreUntilTheApplicationHasReceivedIt() {
        first.link.cut();
        get(first.container(), SharedClaims.TYPE).claim("seat", JsonValue.of(1), outcome -> {});
        first.store();
        first.kill();
        device.open(true).kill();
        Program failing = device.open(true);
        failing.opened.get().onUnsentEdit((edit, received) -> {
            throw new IllegalStateException("not now");
        });
        rig.service.advance(1_000);
        failing.kill();
        Program receiving = device.open(false);
        assertThat(receiving.receive()).singleElement().matches(edit -> edit.operation().toJson().contains("seat"));
        rig.service.advance(1_000);
        receiving.kill();
        assertThat(device.open(true).receive()).isEmpty();
        assertThat(atService(SharedClaims.TYPE).keys()).isEmpty();
    }

    @Test
    void aBlobIsReadFromTheStoreUntilItIsUploaded() {
        first.link.cut();
        rig.service.settle();
        RecordedOutcome<Handle> handle = new RecordedOutcome<>();
        first.container().uploadBlob(new byte[] {1, 2, 3}, handle);
        first.store();
        first.kill();
        Program second = device.open(false);
        RecordedOutcome<byte[]> local = new RecordedOutcome<>();
        second.container().readBlob(handle.get(), local);
        assertThat(local.get()).containsExactly(1, 2, 3);
        second.link.restore();
        rig.service.advance(60_000);
        RecordedOutcome<byte[]> remote = new RecordedOutcome<>();
        rig.join().container.readBlob(handle.get(), remote);
        rig.service.settle();
        assertThat(remote.get()).containsExactly(1, 2, 3);
    }

    @Test
    void afterARestoreSafeEditsAreAppliedAndTheOthersHandedOver() {
        LoopbackBackup backup = rig.backup();
        counter(first).increment(100);
        rig.service.advance(1_000);
        editOfflineAndDie();
        rig.restore(backup);
        Program second = device.open(true);
        assertThat(atService(SharedMap.TYPE).has("key")).isTrue();
        assertThat(second.replacements).singleElement().matches(next -> next.cause() == Replacement.Cause.RESTORED);
        second.kill();
        Program third = device.open(false);
        assertThat(counter(third).value()).isZero();
        assertThat(third.receive()).extracting(UnsentEdit::path).containsExactly("/",
                third.container().path(string(third)), third.container().path(counter(third)));
    }

    @Test
    void withoutAListenerTheNextOpeningContinuesWithTheNewHistory() {
        editOfflineAndDie();
        rig.recreate();
        Program second = device.open(false);
        ContainerRuntime.of(second.container()).store.onReplacement(replacement -> replacement.container().dispose());
        second.link.restore();
        rig.service.advance(60_000);
        assertThat(closure(second).code()).isEqualTo(410);
        Program third = device.open(true);
        assertThat(third.receive()).hasSize(4);
        assertThat(third.container().connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(atService(SharedMap.TYPE).size()).isZero();
    }

    @Test
    void withoutAccessEditsStayUntilTheyAreReceivedAndThenTheDocumentIsDeleted() {
        editOfflineAndDie();
        for (boolean listens : new boolean[] {false, true}) {
            Program program = device.open(false);
            assertThat(counter(program).value()).isEqualTo(2);
            List<UnsentEdit> unsent = listens ? program.receive() : List.of();
            program.link.failNextConnect(Failure.permanent(403, "Access was revoked"));
            program.link.restore();
            rig.service.advance(60_000);
            assertThat(closure(program).code()).isEqualTo(403);
            assertThat(unsent).hasSize(listens ? 3 : 0);
            assertThat(device.streams()).hasSize(listens ? 0 : 1);
        }
    }

    @Test
    void editsAreNotSentToAnotherServiceUnlessItHasTheSameDocument() {
        editOfflineAndDie();
        Device copy = device.copy();
        device.address = "http://moved";
        device.open(true).kill();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(2);
        rig.recreate();
        copy.address = "http://other";
        Program program = copy.start(true);
        rig.service.advance(1_000);
        assertThat(program.opened.requireFailure().code()).isEqualTo(412);
    }

    @Test
    void theSizeOfTheStoreFollowsTheDocument() {
        for (int i = 0; i < 600; i++) {
            map(first).set("key", JsonValue.of(i + "x".repeat(1_000)));
            rig.service.advance(100);
            assertThat(device.bytes()).isLessThan(100_000);
        }
        first.store();
        first.kill();
        assertThat(map(device.open(false)).get("key").toJson()).startsWith("\"599");
    }

    @Test
    void aProgramThatLacksAStructureCompactsWithTheSummariesOfTheService() {
        Device small = new Device(rig, ContainerSchema.builder().build());
        small.types = ChannelTypes.withoutIdCompressor(SharedMap.TYPE);
        Rig.Peer summarizer = rig.join(Rig.SUMMARIZER);
        string(first).insertText(0, "before the opening");
        rig.service.advance(1_000);
        Program program = small.open(true);
        for (int i = 0; i < 300; i++) {
            string(first).replaceText(0, string(first).getLength(), "x".repeat(1_000));
            map(program).set("key", JsonValue.of(i));
            rig.service.advance(300);
            if (i % 20 == 0) {
                summarizer.container.summarize(Outcome.ignored());
            }
        }
        program.store();
        program.kill();
        assertThat(program.failures).isEmpty();
        assertThat(small.bytes()).isLessThan(200_000);
        small.types = rig.types;
        Program next = small.open(false);
        assertThat(map(next).get("key")).isEqualTo(JsonValue.of(299));
        assertThat(string(next).getLength()).isEqualTo(1_000);
    }

    @Test
    void aFullStoreIsReportedOnceAndTheClientContinuesOnline() {
        device.full = true;
        counter(first).increment(1);
        RecordedOutcome<Boolean> stored = new RecordedOutcome<>();
        first.opened.get().whenStored(stored);
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(1);
        assertThat(stored.requireFailure().message()).contains("board", "the disk is full");
        assertThat(first.failures).hasSize(1);
        device.full = false;
        rig.service.advance(5_000);
        first.kill();
        assertThat(counter(device.open(false)).value()).isEqualTo(1);
    }

    @Test
    void editsThatNeitherTheStoreNorTheServiceHasAreALoss() {
        first.link.cut();
        device.full = true;
        counter(first).increment(1);
        first.container().dispose();
        rig.service.advance(1_000);
        assertThat(first.opened.get().loss()).isNotNull();
    }

    @Test
    void whicheverRecordIsDamagedEditsAreAppliedOnceOrHandedOver() {
        string(first).insertText(0, "sent");
        rig.service.advance(1_000);
        first.link.cut();
        for (String key : List.of("a", "b", "c")) {
            string(first).insertText(1, key.toUpperCase());
            map(first).set(key, JsonValue.of(1));
            first.store();
        }
        first.kill();
        String stream = device.streams().get(0);
        LoopbackBackup backup = rig.backup();
        List<JournalEntry> entries = device.entries(stream);
        for (int damaged = 1; damaged <= entries.size(); damaged++) {
            Device copy = device.copy();
            copy.damaged.add(stream + "#" + damaged);
            Program program = copy.open(true);
            List<UnsentEdit> unsent = program.receive();
            String all = atService(SharedString.TYPE).getText() + unsent.stream().map(UnsentEdit::operation).toList();
            assertThat(program.failures).isNotEmpty();
            // Only the edits in the damaged record itself are lost.
            int lost = damaged > entries.size() - 3 ? 1 : 0;
            assertThat(all.chars().filter(character -> "ABC".indexOf(character) >= 0)).as(all).hasSize(3 - lost)
                    .doesNotHaveDuplicates();
            assertThat(string(program).getText()).isEqualTo(atService(SharedString.TYPE).getText());
            program.kill();
            rig.restore(backup);
        }
    }

    @Test
    void aStoreIsClearedOnlyWhenItsEditsAreSent() {
        editOfflineAndDie();
        Program second = device.open(false);
        RecordedOutcome<Boolean> refused = new RecordedOutcome<>();
        second.store.requireSent(refused);
        rig.service.advance(1_000);
        assertThat(refused.requireFailure().code()).isEqualTo(409);
        second.link.restore();
        rig.service.advance(60_000);
        second.store.requireSent(Outcome.then(Outcome.ignored(), sent -> second.store.clear(Outcome.ignored())));
        rig.service.advance(1_000);
        assertThat(closure(second)).isEqualTo(DeviceStore.CLEARED);
        assertThat(device.streams()).isEmpty();
    }

    @Test
    void theLastKnownRightIsStored() {
        ContainerRuntime.of(first.container()).connection.setReadOnly(true);
        first.store();
        first.kill();
        assertThat(device.open(false).container().readOnly()).isTrue();
    }

    @Test
    void aSignatureOfAPactIsNoUnsentEdit() {
        Rig.Peer other = rig.join();
        first.link.pauseUp(true);
        get(other.container, PactMap.TYPE).set("rule", JsonValue.of(1));
        rig.service.advance(100);
        assertThat(first.container().dirty()).isTrue();
        assertThat(first.container().unsentEdits()).isEmpty();
        first.store();
        first.kill();
        Program second = device.open(true);
        List<UnsentEdit> unsent = second.receive();
        assertThat(atService(PactMap.TYPE).get("rule")).isEqualTo(JsonValue.of(1));
        assertThat(second.container().dirty()).isFalse();
        assertThat(unsent).isEmpty();
    }

    @Test
    void aRightThatWasGivenBackReplacesTheStoredOne() {
        first.link.cut();
        counter(first).increment(1);
        ContainerRuntime.of(first.container()).connection.setReadOnly(true);
        first.store();
        first.kill();
        Program second = device.open(false);
        assertThat(second.container().readOnly()).isTrue();
        assertThat(counter(second).value()).isEqualTo(1);
        second.link.restore();
        assertThat(atService(SharedCounter.TYPE).value()).isEqualTo(1);
        second.kill();
        assertThat(device.open(false).container().readOnly()).isFalse();
    }

    @Test
    void withoutAccessAnEditStaysUntilItsListenerHasFinished() {
        editOfflineAndDie();
        Program refused = device.open(false);
        List<Outcome<Boolean>> answers = new ArrayList<>();
        refused.opened.get().onUnsentEdit((edit, received) -> answers.add(received));
        refused.link.failNextConnect(Failure.permanent(403, "Access was revoked"));
        refused.link.restore();
        rig.service.advance(60_000);
        assertThat(answers).hasSize(1);
        refused.kill();
        assertThat(device.open(true).receive()).hasSize(3);
        assertThat(atService(SharedCounter.TYPE).value()).isZero();
    }
}
