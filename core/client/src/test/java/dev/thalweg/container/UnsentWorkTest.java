package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.schema.internal.DataTypes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to stored work that the service does not take: expired logins, lost access and refused blobs. */
class UnsentWorkTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program first = device.open(true);

    private static String text(Container document) {
        return get(document, SharedString.TYPE).getText();
    }

    private Container atService() {
        rig.service.advance(60_000);
        return rig.join().container;
    }

    private void typeOffline(Program program, String text) {
        program.link.cut();
        rig.service.settle();
        get(program.container(), SharedString.TYPE).insertText(0, text);
        program.store();
    }

    private void refuse(Program program, Failure failure) {
        for (int i = 0; i < 3; i++) {
            program.link.failNextConnect(failure);
        }
        program.link.restore();
        rig.service.advance(60_000);
        assertThat(program.container().disposed()).isTrue();
    }

    private Handle attachOffline(int size) {
        first.link.cut();
        rig.service.settle();
        RecordedOutcome<Handle> handle = new RecordedOutcome<>();
        first.container().uploadBlob(new byte[size], handle);
        return handle.get();
    }

    private RecordedOutcome<byte[]> read(Container document, Handle blob) {
        RecordedOutcome<byte[]> bytes = new RecordedOutcome<>();
        document.readBlob(blob, bytes);
        rig.service.settle();
        return bytes;
    }

    private void discard(Program program) {
        RecordedOutcome<Boolean> discarded = new RecordedOutcome<>();
        program.opened.get().discardPending(discarded);
        rig.timers.advance(100);
        assertThat(discarded.get()).isTrue();
    }

    @Test
    void editsOutliveAnExpiredLogin() {
        List<UnsentEdit> unsent = first.receive();
        typeOffline(first, "train");
        refuse(first, RetryPolicy.withoutToken(Failure.permanent(401, "log in")));
        assertThat(unsent).isEmpty();
        assertThat(device.open(true).receive()).isEmpty();
        assertThat(text(atService())).isEqualTo("train");
    }

    @Test
    void editsOutliveALoginThatExpiresWhileTheDocumentIsLoadedAgain() {
        LoopbackBackup backup = rig.backup();
        get(first.container(), SharedString.TYPE).insertText(0, "lost");
        rig.service.advance(1_000);
        first.link.cut();
        get(first.container(), SharedMap.TYPE).set("key", JsonValue.of(1));
        first.store();
        rig.restore(backup);
        List<UnsentEdit> unsent = first.receive();
        first.link.restore();
        first.container().disconnect();
        first.container().connect();
        // Until the new container has taken the edit, which is still on its way then.
        while (ContainerRuntime.of(first.container()).pending.count() > 0) {
            if (!rig.service.step()) {
                rig.timers.advance(1);
            }
        }
        first.link.cut();
        refuse(first, Failure.permanent(401, "log in"));
        assertThat(unsent).isEmpty();
        device.open(true);
        assertThat(get(atService(), SharedMap.TYPE).has("key")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404})
    void withoutTheDocumentTheApplicationReceivesWhatTheUserSaw(int status) {
        get(first.container(), SharedString.TYPE).insertText(0, "sent");
        rig.service.advance(1_000);
        Handle blob = attachOffline(3);
        typeOffline(first, "offline ");
        List<UnsentWork<Container>> work = first.receiveWork();
        refuse(first, Failure.permanent(status, "no"));
        assertThat(work).hasSize(1);
        Container document = work.get(0).document();
        assertThat(text(document)).isEqualTo("offline sent");
        assertThat(read(document, blob).get()).hasSize(3);
        assertThat(work.get(0).edits()).hasSize(2);
        assertThatThrownBy(() -> get(document, SharedString.TYPE).insertText(0, "x"))
                .isInstanceOf(IllegalStateException.class);
        assertThat(device.streams()).isEmpty();
    }

    @Test
    void theDocumentStaysInTheStoreUntilTheListenerHasSucceeded() {
        typeOffline(first, "mine");
        rig.recreate();
        first.link.restore();
        rig.service.advance(60_000);
        assertThat(text(first.container())).isEmpty();
        // Large enough for a new summary.
        get(first.container(), SharedString.TYPE).insertText(0, "x".repeat(100_000));
        first.opened.get().onUnsentWork((work, received) -> received.failed(Failure.permanent(0, "not now")));
        rig.service.advance(60_000);
        first.kill();

        Program second = device.open(false);
        assertThat(second.receiveWork()).singleElement().matches(work -> text(work.document()).equals("mine"));
        second.store();
        second.kill();
        Program third = device.open(false);
        assertThat(third.receiveWork()).isEmpty();
        assertThat(third.opened.get().copy.kept).isEmpty();
    }

    @Test
    void anEditWithAResultComesWithTheCurrentDocument() {
        typeOffline(first, "kept");
        get(first.container(), SharedClaims.TYPE).claim("seat", JsonValue.of(1), outcome -> {});
        first.store();
        first.kill();
        Program second = device.open(true);
        assertThat(second.receiveWork()).singleElement().matches(work -> work.edits().size() == 1
                && text(work.document()).equals("kept") && work.document() != second.container());
    }

    @Test
    void discardingRemovesTheEditsOfThisAndOfClosedTabs() {
        get(first.container(), SharedString.TYPE).insertText(0, "sent");
        rig.service.advance(1_000);
        Program closed = device.open(true);
        typeOffline(closed, "other tab ");
        attachOffline(3);
        typeOffline(first, "this tab ");
        closed.kill();
        first.container().disconnect();
        discard(first);
        assertThat(text(first.container())).isEqualTo("sent");
        assertThat(first.container().dirty()).isFalse();
        assertThat(ContainerRuntime.of(first.container()).connection.wanted).isFalse();
        assertThat(device.streams()).hasSize(1);
        get(first.container(), SharedString.TYPE).insertText(0, "new ");
        first.store();
        first.kill();
        assertThat(device.open(true).receive()).isEmpty();
        assertThat(text(atService())).isEqualTo("new sent");
    }

    @Test
    void aDiscardedEditThatWasOnItsWayAppearsOnce() {
        first.link.pauseDown(true);
        get(first.container(), SharedString.TYPE).insertText(0, "sent");
        rig.service.settle();
        discard(first);
        first.link.resume();
        assertThat(text(atService())).isEqualTo("sent").isEqualTo(text(first.container()));
    }

    @Test
    void aClosedDocumentSaysHowToDiscard() {
        first.container().dispose();
        rig.service.advance(1_000);
        assertThatThrownBy(() -> first.opened.get().discardPending(Outcome.ignored())).hasMessageContaining("open it");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 403, 500, 507})
    void aBlobThatIsRefusedForNowIsUploadedAfterLaterEdits(int status) {
        device.refusedBlobs.put(3, Failure.temporary(status, "not now"));
        List<UnsentEdit> unsent = first.receive();
        Handle refused = attachOffline(3);
        Handle accepted = attachOffline(4);
        typeOffline(first, "later");
        first.link.restore();
        Container other = atService();
        assertThat(text(other)).isEqualTo("later");
        assertThat(read(other, accepted).get()).hasSize(4);
        assertThat(read(first.container(), refused).get()).hasSize(3);
        assertThat(first.failures).singleElement().isEqualTo(first.opened.get().refusedBlob())
                .matches(failure -> failure.code() == status && failure.message().contains(refused.path()));

        Device copy = device.copy();
        device.refusedBlobs.clear();
        rig.service.advance(300_000);
        assertThat(read(other, refused).get()).hasSize(3);
        assertThat(first.opened.get().refusedBlob()).isNull();
        assertThat(unsent).isEmpty();
        Program late = copy.open(true);
        rig.service.advance(60_000);
        assertThat(late.container().dirty()).isFalse();
        assertThat(late.receive()).isEmpty();
    }

    @Test
    void aBlobIsUploadedSoonAfterItsTenantHasFreedSpace() {
        device.refusedBlobs.put(3, Reasons.storageFull("north", 9, 10, 2).temporary(429));
        Handle blob = attachOffline(3);
        first.link.restore();
        rig.service.advance(600_000);
        assertThat(first.opened.get().refusedBlob()).isNotNull();
        device.refusedBlobs.clear();
        rig.service.advance(31_000);
        assertThat(first.opened.get().refusedBlob()).isNull();
        assertThat(read(atService(), blob).get()).hasSize(3);
    }

    @Test
    void aBlobIsUploadedWhileItsAuthorOnlyReads() {
        device.refusedBlobs.put(3, Failure.temporary(507, "full"));
        Handle blob = attachOffline(3);
        first.link.restore();
        rig.service.advance(60_000);
        rig.service.leaveIdle(1_000);
        rig.service.advance(600_000);
        assertThat(ContainerRuntime.of(first.container()).connection.sends()).as("after refused attempts").isFalse();
        device.refusedBlobs.clear();
        rig.service.advance(300_000);
        assertThat(first.opened.get().refusedBlob()).isNull();
        assertThat(read(atService(), blob).get()).hasSize(3);
    }

    @Test
    void aRefusedBlobIsUploadedByTheNextOpening() {
        device.refusedBlobs.put(3, Failure.temporary(507, "full"));
        Handle blob = attachOffline(3);
        first.link.restore();
        rig.service.advance(60_000);
        RecordedOutcome<Boolean> sent = new RecordedOutcome<>();
        first.store.requireSent(sent);
        rig.service.advance(1_000);
        assertThat(sent.requireFailure().code()).isEqualTo(409);
        first.kill();
        device.refusedBlobs.clear();
        device.open(true);
        assertThat(read(atService(), blob).get()).hasSize(3);
    }

    @Test
    void aBlobSurvivesIfItsBatchWasSentWithoutItBeforeTheRefusalWasStored() {
        device.refusedBlobs.put(3, Failure.temporary(507, "full"));
        Handle blob = attachOffline(3);
        typeOffline(first, "later");
        Device unaware = device.copy();
        first.link.restore();
        rig.service.advance(60_000);
        first.kill();
        Program second = unaware.open(false);
        second.link.restore();
        assertThat(read(atService(), blob).get()).hasSize(3);
        assertThat(text(atService())).isEqualTo("later");
        assertThat(second.receive()).isEmpty();
    }

    @Test
    void aBlobThatIsTooLargeIsReportedAndHandedOver() {
        device.refusedBlobs.put(3, Failure.temporary(413, "a proxy's page"));
        Handle blob = attachOffline(3);
        typeOffline(first, "later");
        first.link.restore();
        assertThat(text(atService())).isEqualTo("later");
        assertThat(first.failures).singleElement().matches(failure -> failure.code() == 413 && !failure.retryable());
        RecordedOutcome<Handle> online = new RecordedOutcome<>();
        first.container().uploadBlob(new byte[3], online);
        rig.service.advance(1_000);
        assertThat(online.requireFailure().code()).isEqualTo(413);
        first.kill();

        Program second = device.open(false);
        assertThat(second.opened.get().refusedBlob()).isNotNull();
        assertThat(read(second.container(), blob).get()).hasSize(3);
        UnsentWork<Container> work = second.receiveWork().get(0);
        assertThat(work.edits()).extracting(UnsentEdit::path).containsExactly(blob.path());
        assertThat(read(work.document(), blob).get()).hasSize(3);
        assertThat(second.opened.get().refusedBlob()).isNull();
    }

    @Test
    void aStoredBlobIsUploadedToARestoredDocument() {
        LoopbackBackup backup = rig.backup();
        get(first.container(), SharedString.TYPE).insertText(0, "lost");
        rig.service.advance(1_000);
        Handle blob = attachOffline(3);
        rig.restore(backup);
        first.link.restore();
        assertThat(read(atService(), blob).get()).hasSize(3);
        assertThat(first.receiveWork()).singleElement()
                .matches(work -> work.edits().size() == 1 && text(work.document()).equals("lost"));
    }

    @Test
    void aRefusedBlobIsNotUploadedToAnotherDocumentWithTheSameId() {
        device.refusedBlobs.put(3, Failure.temporary(507, "full"));
        Handle blob = attachOffline(3);
        first.link.restore();
        rig.service.advance(60_000);
        first.link.cut();
        rig.recreate();
        device.refusedBlobs.clear();
        first.link.restore();
        rig.service.advance(600_000);
        assertThat(read(atService(), blob).requireFailure().code()).isEqualTo(404);
        assertThat(first.receive()).extracting(UnsentEdit::path).contains(blob.path());
    }
}
