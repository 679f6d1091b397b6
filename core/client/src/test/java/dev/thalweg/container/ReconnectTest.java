package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReconnectTest {
    private final Rig rig = new Rig();

    @Test
    void editsOfBothSidesSurviveDisconnect() {
        Peer a = rig.create();
        Peer b = rig.join();
        String before = b.container.clientId();
        b.link.cut();
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        assertThat(b.container.clientId()).isNull();

        a.set("mill-race", 34);
        a.sandbags().increment(5);
        rig.service.settle();
        b.set("mill-race", 14);
        rig.service.settle();
        b.sandbags().increment(7);
        b.set("low-ford", 40);
        rig.service.settle();
        assertThat(b.container.pendingCount()).isEqualTo(3);
        assertThat(b.get("mill-race")).isEqualTo(JsonValue.of(14));
        rig.service.advance(30_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);

        b.link.restore();
        rig.service.advance(30_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(b.container.clientId()).isNotNull().isNotEqualTo(before);
        Rig.assertSame(a, b, rig.join());
        assertThat(a.sandbags().value()).isEqualTo(12);
        assertThat(a.get("mill-race")).isEqualTo(JsonValue.of(14));
    }

    @Test
    void reconnectPassesThroughStatesInOrder() {
        Peer a = rig.create();
        a.events.clear();
        a.link.cut();
        rig.service.settle();
        a.link.restore();
        rig.service.advance(1_000);
        assertThat(a.states()).containsExactly(ConnectionState.DISCONNECTED, ConnectionState.CONNECTING,
                ConnectionState.CATCHING_UP, ConnectionState.CONNECTED);
    }

    @Test
    void editsSequencedWithOldClientIdAreNotResubmitted() {
        Peer a = rig.create();
        Peer b = rig.join();
        String before = Objects.requireNonNull(b.container.clientId());
        b.link.pauseDown(true);
        b.sandbags().increment(5);
        rig.service.settle();
        assertThat(a.sandbags().value()).isEqualTo(5);
        assertThat(b.container.pendingCount()).isEqualTo(1);
        b.link.cut();
        b.sandbags().increment(2);
        rig.service.settle();
        b.link.pauseDown(false);
        b.link.restore();
        rig.service.advance(2_000);

        assertThat(b.events(ContainerEvent.Sequenced.class)).filteredOn(ContainerEvent.Sequenced::local)
                .extracting(event -> event.message().clientId()).contains(before);
        assertThat(a.sandbags().value()).isEqualTo(7);
        Rig.assertSame(a, b);
    }

    @Test
    void lostBatchIsResubmittedWithItsBatchId() {
        Peer a = rig.create();
        Peer b = rig.join();
        String before = Objects.requireNonNull(b.container.clientId());
        b.link.pauseUp(true);
        b.sandbags().increment(5);
        b.set("k", 1);
        rig.timers.advance(0);
        b.link.cut();
        b.link.restore();
        rig.service.advance(2_000);

        assertThat(a.sandbags().value()).isEqualTo(5);
        Rig.assertSame(a, b);
        SequencedMessage again = rig.operations().get(0);
        assertThat(Objects.requireNonNull(again.metadata()).text())
                .isEqualTo("{\"batchId\":\"" + before + "_[1]\",\"groupedOpCount\":2}");
        assertThat(Objects.requireNonNull(again.contents()).text())
                .contains("{\\\"batch\\\":true,\\\"batchId\\\":\\\"" + before + "_[1]\\\"}");
    }

    @Test
    void secondDisconnectWhileCatchingUpLosesNothing() {
        Peer a = rig.create();
        Peer b = rig.join();
        b.link.pauseUp(true);
        b.sandbags().increment(5);
        rig.timers.advance(0);
        b.link.cut();
        rig.service.settle();
        b.link.restore();
        for (int i = 0; i < 12; i++) {
            b.link.cut();
            rig.service.settle();
            b.link.restore();
            while (b.container.connectionState() == ConnectionState.DISCONNECTED) {
                rig.timers.advance(1_000);
            }
            for (int step = 0; step < i; step++) {
                rig.service.step();
            }
        }
        rig.service.advance(60_000);
        assertThat(a.sandbags().value()).isEqualTo(5);
        Rig.assertSame(a, b);
    }

    @Test
    void editDuringReconnectEventFollowsPendingEdits() {
        Peer a = rig.create();
        Peer b = rig.join();
        b.link.cut();
        rig.service.settle();
        b.set("k", 1);
        rig.service.settle();
        b.container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged changed
                    && changed.state() == ConnectionState.CONNECTED) {
                b.set("k", 2);
            }
        });
        b.link.restore();
        rig.service.advance(2_000);
        assertThat(a.get("k")).isEqualTo(JsonValue.of(2));
        Rig.assertSame(a, b);
    }

    @Test
    void editAfterDroppedOneFollowsPendingEdits() {
        Rig trees = new Rig(ContainerSchema.builder().object("tree", SharedDirectory.TYPE).build(),
                SharedDirectory.TYPE);
        SharedDirectory theirs = trees.create().container.object("tree", SharedDirectory.TYPE);
        theirs.createSubDirectory("gone");
        trees.service.settle();
        Peer b = trees.join();
        SharedDirectory tree = b.container.object("tree", SharedDirectory.TYPE);
        b.link.cut();
        trees.service.settle();
        Objects.requireNonNull(tree.getSubDirectory("gone")).set("k", JsonValue.of(1));
        tree.set("k", JsonValue.of(1));
        theirs.deleteSubDirectory("gone");
        trees.service.settle();
        ChannelDriver.observe(tree, new OperationObserver<>() {
            @Override
            public void making(DirectoryOperation operation) {}

            @Override
            public void sequenced(DirectoryOperation operation, String clientId, boolean own) {}

            @Override
            public void rolledBack(DirectoryOperation operation) {}

            @Override
            public void dropped(DirectoryOperation operation) {
                ChannelDriver.of(tree).afterThisMessage(() -> tree.set("k", JsonValue.of(2)));
            }
        });
        b.link.restore();
        trees.service.advance(2_000);
        assertThat(b.container.quarantined()).isEmpty();
        assertThat(theirs.get("k")).isEqualTo(JsonValue.of(2));
        assertThat(theirs.snapshot()).isEqualTo(tree.snapshot());
    }

    @Test
    void nackedMessageIsResubmittedOnNewConnection() {
        Peer a = rig.create();
        Peer b = rig.join();
        String before = b.container.clientId();
        b.link.refuseNext(Nack.badRequest("no", -1, null));
        b.sandbags().increment(1);
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        assertThat(b.events(ContainerEvent.Nacked.class)).hasSize(1);
        b.sandbags().increment(1);
        rig.service.advance(2_000);
        assertThat(b.container.clientId()).isNotEqualTo(before);
        assertThat(a.sandbags().value()).isEqualTo(2);
        Rig.assertSame(a, b);
    }

    @Test
    void obeysRetryAfter() {
        rig.create();
        Peer b = rig.join();
        b.link.refuseNext(Nack.throttled("slow down", 40, null));
        b.sandbags().increment(1);
        rig.service.settle();
        rig.service.advance(39_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        rig.service.advance(1_500);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(b.container.dirty()).isFalse();
    }

    @Test
    void resubmitsAfterEveryNackType() {
        for (Nack nack : List.of(Nack.invalidScope("no scope", null), Nack.limitExceeded("too much", null),
                new Nack(-1, 403, Nack.Type.BAD_REQUEST, "forbidden", 0, null), Nack.tooLarge("too large", null))) {
            Peer a = rig.create();
            Peer b = rig.join();
            b.link.refuseNext(nack);
            b.sandbags().increment(1);
            rig.service.advance(60_000);
            assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
            assertThat(a.sandbags().value()).isEqualTo(1);
        }
    }

    @Test
    void repeatedRejectionsCloseContainer() {
        Peer a = rig.create();
        Peer b = rig.join();
        for (int i = 0; i < 7; i++) {
            b.link.refuseNext(Nack.badRequest("malformed", -1, null));
        }
        b.sandbags().increment(1);
        rig.service.advance(200_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CLOSED);
        assertThat(b.events(ContainerEvent.Nacked.class)).hasSize(7);
        assertThat(b.events(ContainerEvent.Closed.class)).singleElement().satisfies(closed -> assertThat(
                closed.failure())
                .isEqualTo(Failure.permanent(400, "rejected by the service: malformed (7 times in a row)")));
        assertThat(a.sandbags().value()).isZero();
    }

    @Test
    void acknowledgementResetsRejectionCount() {
        Peer a = rig.create();
        Peer b = rig.join();
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 6; i++) {
                b.link.refuseNext(Nack.badRequest("malformed", -1, null));
            }
            b.sandbags().increment(1);
            rig.service.advance(200_000);
        }
        assertThat(a.sandbags().value()).isEqualTo(2);
        Rig.assertSame(a, b);
    }

    @Test
    void throttlingNeverClosesContainer() {
        Peer a = rig.create();
        Peer b = rig.join();
        for (int i = 0; i < 20; i++) {
            b.link.refuseNext(Nack.throttled("slow down", 1, null));
        }
        b.sandbags().increment(1);
        rig.service.advance(1_000_000);
        assertThat(a.sandbags().value()).isEqualTo(1);
        Rig.assertSame(a, b);
    }

    @Test
    void backoffGrowsUpToLimit() {
        rig.options = ContainerOptions.DEFAULT.withBackoff(100, 5_000);
        rig.create();
        Peer b = rig.join();
        b.events.clear();
        b.link.cut();
        rig.service.advance(60_000);
        List<Double> waits = b.events(ContainerEvent.ReconnectScheduled.class).stream()
                .map(ContainerEvent.ReconnectScheduled::delayMillis).toList();
        double whole = 100;
        for (double wait : waits) {
            assertThat(wait).isBetween(whole / 2, whole);
            whole = Math.min(5_000, whole * 2);
        }
        assertThat(waits).hasSizeGreaterThan(12);
        Set<Double> parts = new HashSet<>();
        waits.subList(6, waits.size()).forEach(wait -> parts.add(wait));
        assertThat(parts).hasSizeGreaterThan(3);

        // A stable connection resets the back-off; one that is lost immediately does not.
        b.link.restore();
        rig.service.advance(60_000);
        b.events.clear();
        b.link.cut();
        rig.service.settle();
        assertThat(b.events(ContainerEvent.ReconnectScheduled.class).get(0).delayMillis()).isBetween(50.0, 100.0);
    }

    @Test
    void rejectedTokenIsRefreshedLimitedTimes() {
        Peer a = rig.create();
        a.link.cut();
        rig.service.settle();
        a.link.restore();
        a.link.failNextConnect(Failure.permanent(401, "token expired"));
        rig.service.advance(2_000);
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);

        a.link.failNextConnect(Failure.permanent(401, "token expired"));
        a.link.failNextConnect(Failure.permanent(401, "token expired"));
        a.link.failNextConnect(Failure.permanent(401, "token expired"));
        a.link.cut();
        a.link.restore();
        rig.service.advance(60_000);
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CLOSED);
        assertThat(a.events(ContainerEvent.Closed.class).get(0).failure().code()).isEqualTo(401);
    }

    @Test
    void aMissingLoginAfterARevocationClosesAtOnce() {
        Peer a = rig.create();
        a.link.failNextConnect(Failure.temporary(403, "Access was revoked"));
        a.link.failNextConnect(Failure.permanent(401, "no login"));
        a.link.cut();
        a.link.restore();
        rig.service.advance(60_000);
        assertThat(a.events(ContainerEvent.Closed.class)).extracting(closed -> closed.failure().code())
                .containsExactly(401);
    }

    @Test
    void onlyRejectedNewTokensAndMissingDocumentArePermanent() {
        Peer a = rig.create();
        for (Failure failure : List.of(Failure.temporary(0, "there is no token"), Failure.temporary(404, "a proxy"),
                new Failure(401, "expired", true, 0), Failure.temporary(403, "not yours"),
                Failure.temporary(503, "busy"))) {
            a.link.cut();
            a.sandbags().increment(1);
            for (int i = 0; i < 10; i++) {
                a.link.failNextConnect(failure);
            }
            rig.service.settle();
            a.link.restore();
            rig.service.advance(5_000);
            assertThat(a.container.connectionState()).isIn(ConnectionState.DISCONNECTED, ConnectionState.CONNECTING);
            rig.service.advance(200_000);
            assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
            assertThat(a.container.dirty()).isFalse();
        }
        a.link.failNextConnect(Failure.permanent(404, "no such document"));
        a.link.cut();
        a.link.restore();
        rig.service.advance(60_000);
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void idleClientIsReadOnlyUntilNextEdit() {
        Peer a = rig.create();
        Peer b = rig.join();
        rig.service.advance(310_000);
        int before = rig.service.sequenceNumber(rig.documentId);
        rig.service.leaveIdle(300_000);
        rig.service.advance(60_000);
        // Two leaves without a join.
        assertThat(rig.service.sequenceNumber(rig.documentId)).isEqualTo(before + 2);
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(a.container.readOnly()).isFalse();
        assertThat(a.container.quorum().members()).isEmpty();
        assertThat(a.container.audience().members()).hasSize(2);

        a.sandbags().increment(1);
        rig.service.settle();
        assertThat(b.sandbags().value()).isEqualTo(1);
        assertThat(b.container.quorum().members()).containsOnlyKeys(a.container.clientId());
        Rig.assertSame(a, b);

        b.container.propose("name", JsonValue.of("Thalweg"));
        rig.service.advance(10_000);
        assertThat(rig.service.log(rig.documentId)).extracting(SequencedMessage::type).contains(MessageType.PROPOSE);
        assertThat(b.container.quorum().members()).hasSize(2);
    }

    @Test
    void editDuringIdleReconnectIsSent() {
        Peer a = rig.create();
        Peer b = rig.join();
        rig.service.advance(310_000);
        rig.service.leaveIdle(300_000);
        for (int i = 0; i < 12; i++) {
            rig.service.step();
            a.sandbags().increment(1);
            rig.timers.advance(i % 3 == 0 ? 100 : 0);
        }
        rig.service.advance(10_000);
        assertThat(b.sandbags().value()).isEqualTo(12);
        Rig.assertSame(a, b);
    }

    @Test
    void explicitDisconnectLastsUntilConnect() {
        Peer a = rig.create();
        Peer b = rig.join();
        b.container.disconnect();
        b.sandbags().increment(3);
        rig.service.advance(120_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        assertThat(b.container.dirty()).isTrue();
        assertThat(a.container.audience().members()).hasSize(1);
        b.container.connect();
        b.container.connect();
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(a.container.audience().members()).hasSize(2);
        Rig.assertSame(a, b);
    }

    @Test
    void clientsReconnectToRestartedService() {
        Peer a = rig.create();
        Peer b = rig.join();
        a.sandbags().increment(1);
        rig.timers.advance(0);
        rig.service.restart();
        b.sandbags().increment(2);
        rig.service.advance(5_000);
        assertThat(a.sandbags().value()).isEqualTo(3);
        Rig.assertSame(a, b);
    }

    @Test
    void resubmitsOnlyAfterLeaveOfOldConnection() {
        Peer a = rig.create();
        Peer b = rig.join();
        String old = Objects.requireNonNull(b.container.clientId());
        b.link.pauseUp(true);
        b.sandbags().increment(5);
        rig.timers.advance(0);
        b.link.cut();
        b.link.restore();
        rig.service.advance(2_000);
        List<SequencedMessage> log = rig.service.log(rig.documentId);
        int leave = indexOf(log, MessageType.LEAVE, old);
        int again = log.indexOf(rig.operations().get(0));
        assertThat(leave).isPositive().isLessThan(again);
        Rig.assertSame(a, b);
    }

    /**
     * The old service connection still delivers an operation after the new one is open. Only the leave shows which
     * operations were lost.
     */
    @Test
    void waitsForOperationsSequencedWithOldClientId() {
        Peer a = rig.create();
        Detour detour = new Detour(rig);
        Peer b = detour.join();
        detour.takeWithAnEditOnTheFirst(b);
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CATCHING_UP);
        b.sandbags().increment(2);
        rig.service.settle();

        detour.first.pauseUp(false);
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(a.sandbags().value()).isEqualTo(7);
        Rig.assertSame(a, b);
    }

    @Test
    void waitsForLeaveUntilTimeout() {
        Peer a = rig.create();
        Detour detour = new Detour(rig);
        Peer b = detour.join();
        detour.takeWithAnEditOnTheFirst(b);
        rig.service.advance(29_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CATCHING_UP);
        rig.service.advance(2_000);
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        Rig.assertSame(a, b);

        // If the old connection delivers the operation after the leave, the batch is a duplicate, and containers that
        // detect it close.
        detour.first.pauseUp(false);
        rig.service.settle();
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CLOSED);
        assertThat(a.sandbags().value()).isEqualTo(5);
    }

    @Test
    void unsentEditsDoNotWaitForLeave() {
        rig.create();
        Detour detour = new Detour(rig);
        Peer b = detour.join();
        detour.first.pauseUp(true);
        b.container.disconnect();
        b.sandbags().increment(5);
        detour.present = detour.second;
        b.container.connect();
        rig.service.settle();
        assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
    }

    /** A service that a client reaches over two links, one after the other. */
    private static final class Detour implements ServiceFactory {
        private final Rig rig;
        final LoopbackLink first;
        final LoopbackLink second;
        LoopbackLink present;

        Detour(Rig rig) {
            this.rig = rig;
            this.first = rig.service.link();
            this.second = rig.service.link();
            this.present = first;
        }

        /** Makes a client send an edit that the first link delays, and connect over the second one. */
        void takeWithAnEditOnTheFirst(Peer client) {
            first.pauseUp(true);
            client.sandbags().increment(5);
            rig.timers.advance(0);
            client.container.disconnect();
            present = second;
            client.container.connect();
        }

        Peer join() {
            RecordedOutcome<Container> box = new RecordedOutcome<>();
            Container.load(new ContainerServices(this, rig.timers, rig.ids, rig.types), rig.documentId, Rig.SCHEMA,
                    box);
            rig.service.settle();
            return new Peer(first, box.get());
        }

        @Override
        public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
            present.create(documentId, summary, outcome);
        }

        @Override
        public DocumentService open(String documentId) {
            return new DocumentService() {
                @Override
                public String documentId() {
                    return documentId;
                }

                @Override
                public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
                    return present.open(documentId).connect(request, listener);
                }

                @Override
                public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
                    second.open(documentId).deltas(from, to, outcome);
                }

                @Override
                public void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
                    second.open(documentId).latestSummary(outcome);
                }

                @Override
                public void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
                    second.open(documentId).uploadSummary(tree, parent, outcome);
                }

                @Override
                public void createBlob(byte[] bytes, Outcome<String> outcome) {
                    second.open(documentId).createBlob(bytes, outcome);
                }

                @Override
                public void readBlob(String id, Outcome<byte[]> outcome) {
                    second.open(documentId).readBlob(id, outcome);
                }
            };
        }
    }

    private static int indexOf(List<SequencedMessage> log, MessageType type, String clientId) {
        for (int i = 0; i < log.size(); i++) {
            if (log.get(i).type() == type && Objects.requireNonNull(log.get(i).data()).text().contains(clientId)) {
                return i;
            }
        }
        return -1;
    }
}
