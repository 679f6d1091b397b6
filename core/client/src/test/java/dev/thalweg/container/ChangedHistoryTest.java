package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Replacement.Cause;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Client;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients that return to a service that was restored, or whose document was deleted and created again. */
class ChangedHistoryTest {
    private final Rig rig = new Rig();
    private final Peer first = rig.create();
    private final List<Replacement> replacements = new ArrayList<>();

    /* The restored history is first shorter than the lost one, then equally long, then longer. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 12})
    void writersAndReadersContinueInTheRestoredDocument(int laterEdits) {
        Peer reader = rig.join(ContainerServices.READER);
        LoopbackBackup backup = rig.backup();
        edit(first, "lost", 6);
        away(first);
        away(reader);
        first.set("pending", 1);
        first.sandbags().increment(5);
        rig.restore(backup);
        Peer other = rig.join();
        edit(other, "later", laterEdits);

        Peer nextReader = returned(reader, Cause.RESTORED);
        Peer next = returned(first, Cause.RESTORED);
        Rig.assertSame(other, next, nextReader);
        assertThat(other.get("pending")).isEqualTo(JsonValue.of(1));
        assertThat(other.sandbags().value()).isEqualTo(5);
        assertThat(other.get("lost0")).isNull();
        assertThat(replacements.get(1).unsent()).extracting(UnsentEdit::path).containsExactly("/");
        assertThat(first.gauges().keys()).contains("lost5", "pending").doesNotContain("later0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 12})
    void nothingIsWrittenIntoASuccessor(int laterEdits) {
        edit(first, "deleted", 3);
        away(first);
        first.set("pending", 1);
        first.container.create(SharedMap.TYPE);
        rig.recreate();
        Peer other = rig.join();
        edit(other, "later", laterEdits);
        first.container.subscribe(event -> first.container.signal("secret", JsonValue.of(1)));

        Rig.assertSame(other, returned(first, Cause.RECREATED));
        assertThat(rig.operations()).hasSize(laterEdits);
        assertThat(other.events(ContainerEvent.SignalReceived.class)).isEmpty();
        assertThat(replacements.get(0).unsent()).hasSize(3).allMatch(edit -> edit.reason().contains("deleted"));
        assertThat(first.container.unsentEdits()).hasSize(2);
    }

    @Test
    void withoutAListenerTheContainerIsClosed() {
        LoopbackBackup backup = rig.backup();
        edit(first, "lost", 40);
        rig.restore(backup);
        first.set("pending", 1);
        rig.service.advance(5_000);
        assertThat(first.events(ContainerEvent.Closed.class)).singleElement()
                .satisfies(closed -> assertThat(closed.failure().code()).isEqualTo(410));
        assertThat(first.container.unsentEdits()).hasSize(1);
        assertThat(rig.operations()).isEmpty();
    }

    @Test
    void aClientThatHasSeenNothingOfWhatWasLostContinues() {
        Peer other = rig.join();
        away(first);
        first.set("pending", 1);
        LoopbackBackup backup = rig.backup();
        edit(other, "lost", 3);
        other.container.dispose();
        rig.restore(backup);
        first.container.connect();
        rig.service.settle();
        assertThat(replacements).isEmpty();
        Rig.assertSame(first, rig.join());
    }

    @Test
    void aReaderNoticesThatNoMessageIsLeft() {
        first.container.dispose();
        rig.recreate();
        LoopbackBackup empty = rig.backup();
        Peer reader = rig.join(ContainerServices.READER);
        rig.join().container.dispose();
        away(reader);
        rig.restore(empty);
        assertThat(returned(reader, Cause.RESTORED).container.sequenceNumber()).isZero();
    }

    @Test
    void aClientThatHasOnlyTheFirstSummaryRecognizesItsDocument() {
        first.container.dispose();
        rig.recreate();
        Peer early = rig.join(ContainerServices.READER);
        Peer late = rig.join(ContainerServices.READER);
        away(early);
        away(late);
        Peer writer = rig.join();
        edit(writer, "key", 2);
        summarize();
        early.container.connect();
        rig.service.advance(1_000);
        Rig.assertSame(writer, early);
        assertThat(replacements).isEmpty();

        early.container.dispose();
        writer.container.dispose();
        rig.recreate();
        returned(late, Cause.RECREATED);
    }

    @Test
    void aCreatorThatNeverConnectedDoesNotWriteIntoASuccessor() {
        first.container.dispose();
        Peer creator = rig.detached();
        creator.container.subscribe(event -> {
            if (creator.states().equals(List.of(ConnectionState.CONNECTING))) {
                creator.container.disconnect();
            }
        });
        rig.attach(creator);
        away(creator);
        creator.set("pending", 1);
        rig.recreate();
        returned(creator, Cause.RECREATED);
        assertThat(rig.operations()).isEmpty();
    }

    /* The successor has as many messages as the client has loaded, or more. No request fails, and no second passes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void theFirstConnectionDoesNotLeadIntoASuccessor(int laterEdits) {
        edit(first, "deleted", 1);
        first.container.dispose();
        LossyService slow = new LossyService(first);
        slow.connects = new ArrayList<>();
        assertThatItDoesNotWrite(load(slow, ContainerServices.WRITER), slow.connects, laterEdits);
    }

    @Test
    void theFirstConnectionOfAClientWithoutMessagesDoesNotLeadIntoASuccessor() {
        first.container.dispose();
        rig.recreate();
        LossyService slow = new LossyService(first);
        slow.connects = new ArrayList<>();
        assertThatItDoesNotWrite(load(slow, ContainerServices.WRITER), slow.connects, 1);
    }

    private void assertThatItDoesNotWrite(Peer late, List<Runnable> connects, int laterEdits) {
        late.container.replaceWhenOutdated(replacements::add);
        late.set("pending", 1);
        rig.recreate();
        Peer other = rig.join();
        edit(other, "later", laterEdits);
        other.container.dispose();
        rig.service.settle();
        while (!connects.isEmpty()) {
            connects.remove(0).run();
            rig.service.advance(2_000);
        }
        assertThat(rig.operations()).hasSize(laterEdits);
        assertThat(replacements).extracting(Replacement::cause).containsExactly(Cause.RECREATED);
    }

    @Test
    void signalsWaitUntilTheHistoryHasBeenChecked() {
        Peer other = rig.join();
        away(first);
        first.container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged changed
                    && changed.state() == ConnectionState.CATCHING_UP) {
                first.container.signal("early", JsonValue.of(1));
            }
        });
        first.container.connect();
        rig.service.advance(1_000);
        assertThat(other.events(ContainerEvent.SignalReceived.class)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDisconnectedClientUploadsBlobsOnlyToItsOwnDocument(boolean recreated) {
        away(first);
        if (recreated) {
            rig.recreate();
        }
        byte[] bytes = {1, 2, 3};
        first.container.uploadBlob(bytes, Outcome.ignored());
        rig.service.settle();
        RecordedOutcome<byte[]> read = new RecordedOutcome<>();
        rig.service.link().open(rig.documentId).readBlob(Blobs.id(bytes), read);
        rig.service.settle();
        assertThat(read.value()).isEqualTo(recreated ? null : bytes);
    }

    @Test
    void editsOfALostChannelAreReported() {
        LoopbackBackup backup = rig.backup();
        SharedMap lost = first.container.create(SharedMap.TYPE);
        away(first);
        lost.set("pending", JsonValue.of(1));
        rig.restore(backup);
        returned(first, Cause.RESTORED);
        assertThat(replacements.get(0).unsent()).extracting(UnsentEdit::path)
                .containsExactly("/", first.container.path(lost));
    }

    /* Replicas ignore a register whose timestamp is a later sequence number than its own. */
    @Test
    void aRegisterWithATimestampOfTheLostHistoryIsReported() {
        rig.types = rig.types.and(List.of(SharedOrMap.REGISTER));
        Peer writer = rig.join();
        SharedOrMap registers = writer.container.create(SharedOrMap.REGISTER);
        rig.service.settle();
        LoopbackBackup backup = rig.backup();
        edit(writer, "lost", 20);
        away(writer);
        registers.set("pending", JsonValue.of(1));
        rig.restore(backup);
        returned(writer, Cause.RESTORED);
        assertThat(replacements.get(0).unsent()).extracting(UnsentEdit::path)
                .containsExactly("/", writer.container.path(registers));
    }

    @Test
    void editsAreUnacknowledgedUntilTheReplacementHasStoredThem() {
        LoopbackBackup backup = rig.backup();
        edit(first, "lost", 2);
        away(first);
        first.set("pending", 1);
        rig.restore(backup);
        first.container.connect();
        while (rig.operations().isEmpty()) {
            assertThat(first.container.dirty()).isTrue();
            assertThat(first.container.unsentEdits()).hasSize(1);
            assertThat(rig.service.step() || rig.service.settle() > 0).isTrue();
        }
    }

    /* The record begins with exactly the next message, but belongs to another history. */
    @Test
    void deletedMessagesDoNotHideARestore() {
        LossyService record = new LossyService(first);
        Peer reader = load(record, ContainerServices.READER);
        LoopbackBackup backup = rig.backup();
        edit(first, "lost", 3);
        first.container.dispose();
        away(reader);
        rig.restore(backup);
        Peer other = rig.join();
        edit(other, "later", 6);
        summarize();
        record.deleted = reader.container.sequenceNumber();
        Rig.assertSame(other, returned(reader, Cause.OUTDATED));
    }

    @Test
    void pagesOfOneMessageSuffice() {
        LossyService record = new LossyService(first);
        record.pageSize = 1;
        Peer other = load(record, ContainerServices.WRITER);
        away(other);
        edit(first, "key", 5);
        other.container.connect();
        rig.service.settle();
        assertThat(other.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        Rig.assertSame(first, other);
    }

    private void away(Peer peer) {
        rig.service.settle();
        peer.container.replaceWhenOutdated(replacements::add);
        peer.container.disconnect();
        rig.service.settle();
    }

    private Peer returned(Peer peer, Cause cause) {
        int before = replacements.size();
        peer.container.connect();
        rig.service.advance(10_000);
        assertThat(replacements).hasSize(before + 1);
        assertThat(replacements.get(before).cause()).isEqualTo(cause);
        assertThat(peer.container.disposed()).isTrue();
        return new Peer(peer.link, replacements.get(before).container());
    }

    private void edit(Peer peer, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            peer.set(prefix + i, i);
            rig.service.settle();
        }
    }

    private void summarize() {
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        assertThat(summary.get().sequenceNumber()).isPositive();
    }

    private Peer load(LossyService record, Client client) {
        LoopbackLink link = rig.service.link();
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container.load(new ContainerServices(record.over(link), rig.timers, rig.ids, rig.types, rig.options, client),
                rig.documentId, Rig.SCHEMA, box);
        rig.service.settle();
        return new Peer(link, box.get());
    }
}
