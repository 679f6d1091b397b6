package dev.thalweg.container.internal.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.LossyService;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A merge is one batch, and its result is true whatever happens to its connection. */
class DraftMergeTest {
    private Rig rig = new Rig();
    private Peer ada = rig.create();
    private OpenDraft copy;
    private Peer draft;

    private void open() {
        open(null);
    }

    private void open(Integer point) {
        LoopbackLink link = rig.service.link();
        DocumentVersions versions = new DocumentVersions(rig.services(link, ContainerServices.WRITER), rig.documentId);
        RecordedOutcome<OpenDraft> opened = new RecordedOutcome<>();
        if (point == null) {
            versions.draft(Rig.SCHEMA, opened);
        } else {
            versions.draft(point, Rig.SCHEMA, opened);
        }
        rig.service.settle();
        copy = opened.get();
        draft = new Peer(link, copy.container());
        draft.container.runTransaction(() -> draft.set("weir", 4));
        draft.container.runTransaction(() -> draft.sandbags().increment(10));
    }

    private RecordedOutcome<Integer> start(boolean ifUnchanged) {
        RecordedOutcome<Integer> outcome = new RecordedOutcome<>();
        copy.merge(ifUnchanged, outcome);
        return outcome;
    }

    private RecordedOutcome<Integer> merge(boolean ifUnchanged) {
        RecordedOutcome<Integer> outcome = start(ifUnchanged);
        rig.service.advance(60_000);
        assertThat(outcome.times()).isOne();
        return outcome;
    }

    private void editElsewhere() {
        ada.set("bridge", rig.service.sequenceNumber(rig.documentId));
        rig.service.settle();
    }

    @Test
    void aMergeThatAListenerStartsHasAllEditsOfTheTurn() {
        open();
        RecordedOutcome<Integer> outcome = new RecordedOutcome<>();
        draft.sandbags().subscribe(event -> copy.merge(false, outcome));

        draft.sandbags().increment(1);
        draft.set("sluice", 2);
        rig.service.advance(60_000);

        assertThat(outcome.get()).isPositive();
        assertThat(ada.sandbags().value()).isEqualTo(11);
        assertThat(ada.get("sluice")).isEqualTo(JsonValue.of(2));
    }

    @Test
    void aDraftIsPrivateUntilItIsMergedAsOneBatch() {
        open();
        rig.service.advance(120_000);
        assertThat(rig.service.log(rig.documentId)).filteredOn(message -> message.type() == MessageType.JOIN)
                .hasSize(1);
        editElsewhere();
        assertThat(draft.get("bridge")).isNull();
        assertThatThrownBy(draft.container::connect).hasMessage("a draft connects only when it is merged");

        RecordedOutcome<Integer> merged = start(false);
        assertThatThrownBy(() -> draft.set("late", 1)).hasMessage("the draft is being merged");
        assertThatThrownBy(() -> start(false)).hasMessageContaining("being merged already");
        draft.container.signal("cursor", JsonValue.of(1));
        rig.service.settle();
        assertThat(rig.operations()).hasSize(2);
        assertThat(merged.get()).isEqualTo(rig.operations().get(1).sequenceNumber());
        assertThat(draft.container.disposed()).isTrue();
        assertThat(ada.container.quorum().members()).hasSize(1);
        Rig.assertSame(ada, draft);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatIsLostAtAnyStepChangesNothing(boolean ifUnchanged) {
        boolean interrupted = true;
        for (int steps = 0; interrupted; steps++) {
            for (boolean editsMeanwhile : List.of(false, true)) {
                rig = new Rig();
                ada = rig.create();
                open();
                RecordedOutcome<Integer> merged = start(ifUnchanged);
                for (int i = 0; i < steps; i++) {
                    rig.service.step();
                }
                interrupted = !merged.isDone();
                draft.link.cut();
                rig.service.settle();
                boolean stored = ada.get("weir") != null;
                if (editsMeanwhile) {
                    editElsewhere();
                }
                draft.link.restore();
                rig.service.advance(60_000);
                boolean expected = stored || !ifUnchanged || !editsMeanwhile;
                assertThat(merged.times()).isOne();
                assertThat(merged.failure() == null).as("after %d steps", steps).isEqualTo(expected);
                assertThat(ada.sandbags().snapshot()).isEqualTo(JsonValue.of(expected ? 10 : 0));
            }
            assertThat(steps).isLessThan(100);
        }
    }

    @Test
    void theBatchIsNotSentAgainWhileItsFirstConnectionCanStillDeliverIt() {
        List<Runnable> late = new ArrayList<>();
        onConnect((document, arguments) -> {
            DeltaListener listener = (DeltaListener) arguments[1];
            DeltaConnection connection = document.connect((ConnectionRequest) arguments[0], listener);
            return !late.isEmpty() ? connection : proxy(DeltaConnection.class, (self, method, batch) -> {
                if (method.getName().equals("submit")) {
                    late.add(() -> submit(connection, batch[0]));
                    late.add(connection::close);
                    rig.timers.schedule(0, () -> listener
                            .disconnected(Failure.temporary(0, "the network is gone")));
                }
                return null;
            });
        });
        open();
        RecordedOutcome<Integer> merged = start(false);
        rig.service.advance(4 * ContainerOptions.DEFAULT.leaveWaitMillis());
        assertThat(merged.isDone()).isFalse();
        late.forEach(Runnable::run);
        rig.service.settle();
        assertThat(rig.operations()).singleElement()
                .satisfies(batch -> assertThat(batch.sequenceNumber()).isEqualTo(merged.get()));
    }

    @Test
    void closingWhileTheBatchIsOnItsWayHasAnUnknownResult() {
        open();
        RecordedOutcome<Integer> merged = start(false);
        while (draft.container.connectionState() != ConnectionState.CONNECTED) {
            rig.service.step();
        }
        draft.container.dispose();
        assertThat(merged.requireFailure().code()).isZero();
        assertThat(merged.requireFailure().message()).contains("it is unknown whether");
    }

    @Test
    void closingAtTheAcknowledgementIsASuccess() {
        open();
        draft.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Saved) {
                draft.container.dispose();
            }
        });
        assertThat(merge(false).get()).isEqualTo(rig.operations().get(0).sequenceNumber());
    }

    @Test
    void joinsAndLeavesAreNoChanges() {
        open();
        rig.join().container.dispose();
        assertThat(merge(true).failure()).isNull();
    }

    @Test
    void aChangedDocumentFailsTheConditionEachTime() {
        open();
        editElsewhere();
        assertThat(merge(true).requireFailure().code()).isEqualTo(409);
        assertThat(merge(true).requireFailure().code()).isEqualTo(409);
        assertThat(ada.get("weir")).isNull();
        assertThat(draft.get("weir")).isEqualTo(JsonValue.of(4));

        draft.set("sluice", 2);
        assertThat(merge(false).failure()).isNull();
        assertThat(rig.operations()).hasSize(2);
        Rig.assertSame(ada, draft);
    }

    @Test
    void theServiceFindsAnEditThatTheDraftHasNotReceived() {
        open();
        RecordedOutcome<Integer> merged = start(true);
        while (draft.container.connectionState() != ConnectionState.CATCHING_UP) {
            rig.service.step();
        }
        while (draft.container.connectionState() != ConnectionState.CONNECTED) {
            rig.service.step();
        }
        draft.link.pause();
        editElsewhere();
        draft.link.resume();
        rig.service.settle();
        assertThat(merged.requireFailure().code()).isEqualTo(409);
        assertThat(rig.operations()).hasSize(1);
    }

    @Test
    void aServiceThatIgnoresTheConditionGetsNoBatch() {
        onConnect((document, arguments) -> {
            ConnectionRequest request = (ConnectionRequest) arguments[0];
            return document.connect(new ConnectionRequest(ContainerServices.WRITER, request.mode(), false),
                    (DeltaListener) arguments[1]);
        });
        open();
        assertThat(merge(true).requireFailure().code()).isEqualTo(501);
        assertThat(rig.operations()).isEmpty();
        assertThat(merge(false).failure()).isNull();
        Rig.assertSame(ada, draft);
    }

    @Test
    void aDraftOfASummaryIsMergedAfterTheNextSummary() {
        editElsewhere();
        RecordedOutcome<SummaryReport> first = summarize();
        editElsewhere();
        summarize();
        open(first.get().sequenceNumber());
        assertThat(merge(false).failure()).isNull();
        Rig.assertSame(ada, draft);
    }

    private RecordedOutcome<SummaryReport> summarize() {
        RecordedOutcome<SummaryReport> report = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, report);
        rig.service.settle();
        return report;
    }

    @Test
    void nothingIsSentAfterTheOperationsSinceThePointWereDeleted() {
        LossyService lossy = new LossyService(ada);
        rig.front = lossy::over;
        open();
        draft.container.replaceWhenOutdated(replacement -> {
            throw new AssertionError("a draft was replaced");
        });
        rig.front = link -> link;
        editElsewhere();
        lossy.deleted = summarize().get().sequenceNumber();
        assertThat(merge(false).requireFailure().code()).isEqualTo(410);
        assertThat(ada.get("weir")).isNull();
        assertThat(draft.get("weir")).isEqualTo(JsonValue.of(4));
    }

    @Test
    void nothingIsSentToAServiceThatWasRestoredToAnEarlierState() {
        LoopbackBackup backup = rig.backup();
        editElsewhere();
        open();
        ada.container.dispose();
        rig.restore(backup);
        assertThat(merge(false).requireFailure().code()).isEqualTo(410);
        assertThat(rig.operations()).noneMatch(message -> message.type() == MessageType.OP);
    }

    @Test
    void aDraftThatIsTooLargeIsNotSplit() {
        open();
        JsonValue large = JsonValue.of("m".repeat(3 << 20));
        for (int i = 0; i < 11; i++) {
            String key = "survey " + i;
            draft.container.runTransaction(() -> draft.gauges().set(key, large));
        }
        assertThat(merge(false).requireFailure().code()).isEqualTo(413);
        assertThat(rig.operations()).isEmpty();
        assertThat(draft.gauges().size()).isEqualTo(12);
    }

    @Test
    void attachmentsNeedAConnection() {
        open();
        assertThatThrownBy(() -> draft.container.uploadBlob(new byte[1], Outcome.ignored()))
                .hasMessageContaining("a draft cannot upload attachments");
    }

    @SuppressWarnings("unchecked")
    private static void submit(DeltaConnection connection, Object batch) {
        connection.submit((List<DocumentMessage>) batch);
    }

    private void onConnect(BiFunction<DocumentService, Object[], DeltaConnection> connect) {
        rig.front = link -> proxy(ServiceFactory.class, (factory, open, id) -> {
            DocumentService document = link.open((String) id[0]);
            return proxy(HistoryService.class, (self, method, arguments) -> method.getName().equals("connect")
                    ? connect.apply(document, arguments) : method.invoke(document, arguments));
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
